# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The steps of an audit, kept until the host is asked about all roles at once.

They hold the contents of all files. As variables, Ansible would copy those for each task.
"""

from __future__ import annotations

import os
import pickle
from collections.abc import Sequence
from dataclasses import replace
from tempfile import NamedTemporaryFile

from ansible import constants

from .model import Step


def put(steps: Sequence[Step]) -> str:
    """Return their name in the run's private folder, which Ansible removes."""
    with NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, prefix="steps-", delete=False) as file:
        pickle.dump([replace(step, variables={}) for step in steps], file)
    return os.path.basename(file.name)


def take(name: str) -> list[Step]:
    """Return them, and remove their file: it may hold secrets."""
    path = os.path.join(constants.DEFAULT_LOCAL_TMP, os.path.basename(name))
    with open(path, "rb") as file:
        os.remove(path)
        return list(pickle.load(file))
