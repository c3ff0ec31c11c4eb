# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
breaking_changes:
  - >-
    Only InnoDB tables take rows. ``site`` converts those of MyISAM, Aria, ``MEMORY`` and CSV, and sends their rows to
    all members. It needs all members for that, and clients wait for each table while it is copied. It stops, with the
    remedy, where members have different rows, and at a ``MERGE`` table or one with triggers. The members then restart
    in turn.
  - >-
    A table that a client creates with another engine becomes InnoDB, in WordPress at once and otherwise after a
    moment in which it refuses rows. Write ``ENGINE=InnoDB`` in other applications' installers and migrations.
  - Back up after the upgrade. Earlier backups still restore, but have only six digits of each ``FLOAT``.
minor_changes:
  - >-
    A backup has a checksum of each table, from the moment of its rows. Verification fails where a restored table has
    another, and a restore warns.
  - mariadb, garbd - when memory runs out, the kernel ends other programs than the database.
bugfixes:
  - Rows of MyISAM, Aria, ``MEMORY`` and CSV tables no longer stay on the member that wrote them.
  - >-
    Backups, and the dump before an import, bring every value back bit for bit. That was not so for ``FLOAT``, for
    some characters of Asian encodings, and for an ``ENUM`` without a value.
  - >-
    Where the disks of all members fill at once, the database keeps its quorum, and all members return when there is
    room. It no longer needs ``database_recover``.
  - >-
    The database returns by itself when MariaDB has crashed on all members. For that ``stack_trace`` is off, so the log
    no longer has a backtrace.
