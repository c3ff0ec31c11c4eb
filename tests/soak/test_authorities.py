# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Orders at a CA that offers unknown challenges or is slow, with uacme and pebble of each release. It needs no node."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from lab import chroot
from lab.settings import IN_NODES, RELEASES

EXPECTED = {
    **{f"{label}.example.test": "issued" for label in ("unknown-0", "unknown-1", "unknown-19", "slow-90")},
    "unknown-99.example.test": "the CA lists a challenge first that uacme cannot read",
}


@pytest.mark.parametrize("release", RELEASES)
def test_orders(release: str, tmp_path: Path) -> None:
    with (tmp_path / "said").open("wb") as output:
        code = chroot.run(release, ["python3", "-P", str(IN_NODES / "odd_authority.py"), *EXPECTED], output)
    said = (tmp_path / "said").read_text()
    assert code == 0, said
    assert json.loads(said.splitlines()[-1]) == EXPECTED
