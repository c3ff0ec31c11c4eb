# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a web server remembers of an application's data, and must forget after a restore or an import."""

from __future__ import annotations

import shlex
from collections.abc import Collection
from contextlib import suppress

from . import page_cache, php, secret
from .commands import Commands
from .model import Application, ReleaseError, is_below


def concern(application: Application, databases: Collection[str], folders: Collection[str]) -> bool:
    """One that declares no database may have any in its own configuration."""
    in_database = application.database in databases if application.database else bool(databases)
    return in_database or any(is_below(one, mount) for one in folders for mount in application.mounts.values())


def flush(application: Application, release: str) -> None:
    """From the inside out, so that none is filled again from another."""
    commands = Commands(secret.filled(application))
    try:
        if application.flush:
            commands.run(application.flush, release)
    except ReleaseError as error:
        raise ReleaseError(
            f"The data is in place, but the caches of {application.name} may have the former: {error}. Fix that, or "
            "its command flush, and run this again."
        ) from None
    finally:
        php.forget(application, [application.home], list(application.mounts.values()), with_data=True)
        page_cache.clear(application, release)
    if application.cache and application.purge_file:
        # For a server that is away. A share that does not work must not keep the others in maintenance.
        with suppress(ReleaseError):
            commands.run(f"timeout 10 touch {shlex.quote(application.purge_file)}", release)
