# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Writes when each of nginx's certificates ends, and that of the monitor: ha-web certificates TEXTFILE."""

from __future__ import annotations

import calendar
import glob
import subprocess
import time

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

_FILES = ("/etc/nginx/tls/*", "/etc/ha-web-monitor/tls/certificate.pem")


def expiry(path: str) -> int | None:
    """None for a file without a certificate."""
    command = ["openssl", "x509", "-in", path, "-noout", "-enddate"]
    said = subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()
    return calendar.timegm(time.strptime(said, "notAfter=%b %d %H:%M:%S %Y GMT")) if said else None


def text() -> str:
    paths = (path for pattern in _FILES for path in sorted(glob.glob(pattern)))
    samples = [({"path": path}, end) for path in paths if (end := expiry(path))]
    return metric("ha_web_certificate_expiry_timestamp_seconds", "gauge", "When a certificate ends.", samples)


def main(textfile: str) -> None:
    replace(textfile, text(), durable=False)
