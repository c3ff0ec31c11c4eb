# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The service by which releases travel between web servers, and by which a dashboard makes them."""
