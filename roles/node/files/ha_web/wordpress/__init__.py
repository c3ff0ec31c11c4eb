# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""WordPress' security releases and pending updates. The service ha-web-releases runs this, as root."""
