# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""All programs that the collection runs on its nodes. commands.py lists them."""
