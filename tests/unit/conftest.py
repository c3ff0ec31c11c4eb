# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What all unit tests share."""

from __future__ import annotations

import os
import shutil

import pytest
from hypothesis import HealthCheck, settings
from lab.settings import BYTECODE_CACHE

# No test of ours is about time, and machines are noisy.
settings.register_profile("patient", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("patient")


@pytest.fixture(scope="session", autouse=True)
def bytecode_cache(tmp_path_factory):
    """For the many runs of Ansible."""
    shutil.copy(BYTECODE_CACHE, folder := tmp_path_factory.mktemp("bytecode"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PYTHONPATH", str(folder), prepend=os.pathsep)
        yield
