# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the tests of this scenario share."""

from __future__ import annotations

from lab.scenario import cluster, pytest_runtest_makereport

__all__ = ["cluster", "pytest_runtest_makereport"]
