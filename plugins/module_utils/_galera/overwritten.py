# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Saves a database to a file before an import replaces it."""

from __future__ import annotations

import gzip
import os
import tempfile
import time

from .._atomic_write import flush, make_folder
from .export import dump
from .layout import OVERWRITTEN
from .schema import Schema
from .sql import GaleraError


def save(database: Schema) -> str:
    """Return the file."""
    saved = f"{OVERWRITTEN}/{database.name}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}.sql.gz"
    try:
        make_folder(OVERWRITTEN, 0o700)
        with tempfile.NamedTemporaryFile(dir=OVERWRITTEN, prefix=".") as file:
            with gzip.open(file.name, "wb", compresslevel=1) as packed:
                packed.writelines(dump(database))
            flush(file.name)
            os.link(file.name, saved)
        flush(OVERWRITTEN)
    except (OSError, GaleraError) as error:
        remedy = "Mend that, or drop its tables yourself."
        raise GaleraError(f"{database.name} cannot be saved in {saved}. {error}\n{remedy}") from error
    return saved
