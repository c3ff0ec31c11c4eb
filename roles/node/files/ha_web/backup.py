# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The command ha-web backup. Its code is that of the module backup."""

from __future__ import annotations

from ansible_collections.lvs.ha_web.plugins.module_utils._backup import program


def main(*arguments: str) -> int:
    return program.main(list(arguments))
