# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Renders a template for comparison, as the action template would write it. Nothing here reaches a host."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.common.text.converters import to_bytes
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, generate_ansible_template_vars, trust_as_template

_DELIMITERS = [f"{kind}_{side}_string" for kind in ("block", "variable", "comment") for side in ("start", "end")]


def render(
    templar: Templar, loader: DataLoader, source: str, arguments: Mapping[str, Any], variables: Mapping[str, Any]
) -> bytes:
    """Render the file ``source``. The lookup template lacks some options, and copies all variables at each call."""
    folders = [*variables.get("ansible_search_path", ()), loader.get_basedir(), os.path.dirname(source)]
    search_path = [path for folder in folders for path in (os.path.join(folder, "templates"), folder)]
    own = generate_ansible_template_vars(arguments["src"], source, arguments["dest"])
    if "ansible_managed" in variables:
        del own["ansible_managed"]
    overrides = {
        **{name: str(arguments[name]) for name in _DELIMITERS if name in arguments},
        "trim_blocks": boolean(arguments.get("trim_blocks", True), strict=False),
        "lstrip_blocks": boolean(arguments.get("lstrip_blocks", False), strict=False),
        "newline_sequence": str(arguments.get("newline_sequence", "\n")).replace("\\r", "\r").replace("\\n", "\n"),
    }
    text = templar.copy_with_new_env(searchpath=search_path, available_variables={**variables, **own}).template(
        trust_as_template(loader.get_text_file_contents(source)), escape_backslashes=False, overrides=overrides
    )
    encoding = arguments.get("output_encoding") or "utf-8"
    return bytes(to_bytes("" if text is None else text, encoding=encoding, errors="surrogate_or_strict"))
