# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The environment of an application's commands, tasks and workers."""

from __future__ import annotations

import os

from .._atomic_write import make_folder, replace
from .model import Application


def environment(application: Application, release: str, gid: int) -> dict[str, str]:
    """Return what its pages are told. Each php that a command starts also reads the settings of its pool.

    Raises:
        OSError: these cannot be written.
    """
    if not application.php_settings:
        return application.environment(release)
    folder = f"{application.gate}.php"
    make_folder(folder)
    text = "".join(f"{name} = {value}\n" for name, value in application.php_settings.items())
    replace(f"{folder}/pool.ini", text, 0o640, durable=False, owner=(os.getuid(), gid))
    # The empty name before the colon stands for PHP's own folder.
    return {"PHP_INI_SCAN_DIR": f":{folder}", **application.environment(release)}
