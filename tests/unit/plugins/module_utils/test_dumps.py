# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which names are taken for those of dumps."""

from __future__ import annotations

import re
from random import Random
from uuid import UUID

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._htaccess.dumps import DUMPS


def is_closed(name: str) -> bool:
    return bool(re.search(DUMPS, f"/wp-content/uploads/2027/01/{name}", re.IGNORECASE))


@pytest.mark.parametrize(
    "name", ["db", "db2", "db2backup", "db20270108120000", "db2027-dec", "db-2027-01-08-1200-dec", "db20270108T120000"]
)
def test_archive_of_a_database_is_closed(name: str) -> None:
    assert is_closed(f"{name}.zip")


def test_upload_that_is_named_by_a_hash_is_served() -> None:
    random = Random(1)
    hashes = [f"{begin:02x}{random.randbytes(31).hex()}" for begin in (*range(256), *[0xDB] * 256)]
    names = [name for one in hashes for name in (one[:32], one[:40], one, str(UUID(one[:32])))]
    assert [name for name in names for end in ("zip", "gz", "jpg", "pdf") if is_closed(f"{name}.{end}")] == []
    assert not is_closed("db3b476f7c6413dd.zip")
