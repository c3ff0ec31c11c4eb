# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where modules run: on any POSIX system, on Linux, or with its IPVS."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
attributes:
  platform:
    description: Supported platforms.
    support: full
    platforms: posix
"""

    LINUX = r"""
attributes:
  platform:
    description: Supported platforms.
    support: full
    platforms: linux
"""

    IPVS = r"""
options: {}
requirements:
  - Linux with IPVS (module C(ip_vs)) on the host; root, or CAP_NET_ADMIN over the network namespace
"""
