# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The list of what a role puts on a node: how it is read, and what site, audit and uninstall take from it."""
