# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The .htaccess files below a virtual host: what they deny, where they are, and what to tell of them."""
