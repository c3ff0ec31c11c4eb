# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Takes a host that harms the others out of its tiers, and keeps one with outdated disks from serving."""
