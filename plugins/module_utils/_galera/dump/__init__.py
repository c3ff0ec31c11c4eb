# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A dump as people have it, turned into one that replicates and stays within one database. No server is asked.

``survey`` reads all of it, and refuses it or plans what ``script`` then yields for MariaDB's client.
"""

from __future__ import annotations

from .definitions import Definition
from .scripting import script
from .summary import Summary
from .surveying import survey

__all__ = ["Definition", "Summary", "script", "survey"]
