# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Machines with a kernel each, made as Debian's installer makes a server, and reached as an operator reaches them."""
