# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Debian's updates: what is pending, and how the hosts install them in turn."""
