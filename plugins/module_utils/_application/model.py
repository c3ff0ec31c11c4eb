# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application, and where a web server has it."""

from __future__ import annotations

from dataclasses import dataclass, field

HOMES = "/srv/applications"
GATES = "/run/ha-web-gates"
# In each release, with its real path. Apache reads it for each request to PHP.
MARK = ".ha-web-release"


class ReleaseError(Exception):
    """What cannot be done, with its remedy."""


@dataclass(frozen=True)
class Application:
    """Paths without a slash at their beginning are inside a release."""

    name: str
    home: str
    gate: str
    source: str = ""
    ref: str = ""
    server_names: list[str] = field(default_factory=list)
    public: str = ""
    front_controller: str = ""
    shared: list[str] = field(default_factory=list)
    local: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict, repr=False)
    once: str = ""
    once_back: str = ""
    once_timeout: int = 600
    hold: list[str] = field(default_factory=list)
    warm: list[str] = field(default_factory=list)
    keep: int = 3
    sessions: bool = False
    # The name of its database, and of its user there.
    database: str = ""
    extensions: list[str] = field(default_factory=list)
    # Of its virtual host and its pool of PHP, and of the topology.
    user: str = ""
    group: str = ""
    socket: str = ""
    env: dict[str, str] = field(default_factory=dict, repr=False)
    indexes: list[str] = field(default_factory=list)
    mounts: dict[str, str] = field(default_factory=dict)

    @property
    def current(self) -> str:
        return f"{self.home}/current"

    @property
    def document_root(self) -> str:
        return f"{self.current}/{self.public}".rstrip("/")

    @property
    def local_root(self) -> str:
        return f"{self.home}/local"

    @property
    def links(self) -> dict[str, str]:
        """Where the folders are that outlive a release."""
        return {**{path: f"{self.local_root}/{path}" for path in self.local}, **self.mounts}

    def folder(self, release: str) -> str:
        return f"{self.home}/releases/{release}"

    def archive(self, release: str) -> str:
        return f"{self.folder(release)}.tar.gz"

    def share(self, path: str) -> str:
        """The name of the share that holds one of its shared folders."""
        return f"{self.name}-{path.replace('/', '-')}"


@dataclass(frozen=True)
class Move:
    """Files of a folder that the inventory has given another place; ``path`` is theirs in the release from now on.

    The links ``old`` and ``new`` lead to folders that outlive a release. ``source`` and ``target`` lie in these.
    """

    path: str
    old: str
    source: str
    new: str
    target: str


def is_below(path: str, folder: str) -> bool:
    """Tell whether a path is a folder or lies in it."""
    return f"{path}/".startswith(f"{folder}/")
