# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""PHP-FPM: from the variables of the role php to its packages, pools and settings."""
