# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# What a site keeps in a vault.
lab_sessions_password: 'a "difficult" one & more=50%'
lab_control_password: 'seen & "cleared": 100%'
lab_control_secret: what the web servers tell each other by
