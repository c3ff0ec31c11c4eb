# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Makes a host a peer by glusterd's files. GlusterFS 10 and 11 cannot hand their volumes over to each other."""

from __future__ import annotations

import shutil
import uuid
from collections.abc import Iterable, Mapping
from pathlib import Path

from .layout import PREFIX

# That of Debian 12, so that such a host can join a pool of newer ones.
_OPERATING_VERSION = 100000
_PEERS = uuid.UUID("0b7d3c0e-51f6-4c52-8a47-3a3f6de6f0b1")


def peer_id(address: str) -> str:
    """A host that is installed anew is the same peer as before."""
    return str(uuid.uuid5(_PEERS, address))


def definitions(folder: Path) -> dict[str, str]:
    """Return the files that define our volumes, by their paths. Each host makes its own volume files of them."""
    files = [*folder.glob(f"vols/{PREFIX}*/*"), *folder.glob(f"vols/{PREFIX}*/bricks/*")]
    return {
        str(file.relative_to(folder)): file.read_text(encoding="latin-1")
        for file in files
        if file.is_file() and file.suffix not in (".vol", ".tmp")
    }


def write(folder: Path, address: str, peers: Iterable[str], volumes: Mapping[str, str]) -> None:
    """Replace the host's identity, its peers and our volumes. The identity is last: it marks the work as done."""
    (folder / "glusterd.info").unlink(missing_ok=True)
    for old in (*folder.glob("peers"), *folder.glob(f"vols/{PREFIX}*")):
        shutil.rmtree(old)
    files = {
        **volumes,
        **{f"peers/{peer_id(one)}": f"uuid={peer_id(one)}\nstate=3\nhostname1={one}\n" for one in peers},
        "glusterd.info": f"UUID={peer_id(address)}\noperating-version={_OPERATING_VERSION}\n",
    }
    for name, text in files.items():
        file = folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.touch(0o600)
        file.write_text(text, encoding="latin-1")
