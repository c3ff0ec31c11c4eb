# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where a web server keeps what belongs to its certificates by ACME."""

from __future__ import annotations

STATE = "/var/lib/ha-web-acme"
KEYS = f"{STATE}/keys.json"
CERTIFICATES = f"{STATE}/certificates"
CONFIGURATION = "/etc/ha-web-acme/config.json"
# Defines the variables $acme_thumbprint and $acme_issued.
NGINX_VARIABLES = "/etc/ha-web-acme/nginx/variables.conf"


def file_name(name: str) -> str:
    """Return the name of the file with a server name's chain and key."""
    return f"{name.replace('*', '_')}.pem"
