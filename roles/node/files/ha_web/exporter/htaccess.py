# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes a textfile about .htaccess files that leave something open: ha-web htaccess SETTINGS TEXTFILE.

Plugins write such files long after a run has looked for them.
"""

from __future__ import annotations

import json
import re
from contextlib import suppress
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.advice import survey
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.search import UNFINISHED
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

SECONDS = 240.0
# Storage that is away for a while has findings of its own.
PATIENCE = 3
_CUT_SHORT = "ha_web_htaccess_searches_cut_short"


def main(settings: str, textfile: str) -> None:
    """Search once."""
    sites, found = survey(json.loads(Path(settings).read_text(encoding="utf-8")), SECONDS)
    in_a_row = _cut_short(textfile) + 1 if any(one.kind == UNFINISHED for one in found) else 0
    told = [one for one in found if one.kind != UNFINISHED or in_a_row >= PATIENCE]
    samples = [(advice._asdict(), 1) for site in sites for advice in site.advice(told)]
    figures = metric("ha_web_htaccess_finding", "gauge", "An .htaccess that does not work as it says.", samples)
    figures += metric(_CUT_SHORT, "gauge", "The last searches that have not come to an end.", [({}, in_a_row)])
    # It names the folders of all sites.
    replace(textfile, figures, 0o640, durable=False)


def _cut_short(textfile: str) -> int:
    with suppress(FileNotFoundError):
        if found := re.search(rf"(?m)^{_CUT_SHORT} (\d+)$", Path(textfile).read_text(encoding="utf-8")):
            return int(found[1])
    return 0
