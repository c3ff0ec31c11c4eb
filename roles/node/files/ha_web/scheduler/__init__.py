# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Scheduled tasks and workers on a web server."""

# How the reason begins that the monitor is given for a task that loses planned times to its own run.
STILL_RUNNING = "its last run has not ended"
