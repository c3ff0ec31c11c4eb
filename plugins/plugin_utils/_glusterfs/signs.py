# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Whether a share that is about to get a new, empty volume has had files before."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._application.model import is_below
from ...module_utils._glusterfs.layout import volume_of
from ...module_utils._problems import Problem
from .._topology.declared.fields import names

# By host, what the module glusterfs_info returns as traces. A host that has not answered is missing.
Traces = Mapping[str, Mapping[str, Any]]
_REMEDY = (
    "Bring back a host or a disk that is missing, and check glusterfs_root and the group replicated_storage. To begin"
    ' with empty shares, add -e glusterfs_new_shares=true; to fill them, see "Getting the files out" in'
    " docs/storage.md."
)


def problems(
    new: Mapping[str, str], hosts: Traces, groups: Mapping[str, Sequence[str]], new_pool: bool
) -> Iterator[Problem]:
    """``new`` has the mount points of the shares that have no volume."""
    for share, path in new.items():
        signs = list(_of_volume(volume_of(share), hosts))
        # Otherwise it moves here from another place, and its files are copied.
        if not any(path in one["units"] for one in hosts.values()):
            signs += [*_of_share(share, path, hosts), *(_of_cluster(hosts, groups) if new_pool else ())]
        if signs:
            words = f"would begin empty, and the cluster may have had its files: {'; '.join(signs)}."
            yield Problem(f'share "{share}"', words, _REMEDY)


def _of_volume(volume: str, hosts: Traces) -> Iterator[str]:
    for host, one in hosts.items():
        mounts = {**one["mounted"], **one["units"]}
        if paths := [path for path, source in mounts.items() if source.rpartition(":")[2].strip("/") == volume]:
            yield f"{host} mounts it at {names(paths)}"
        if bricks := [path for path in one["bricks"] if posixpath.basename(path) == volume]:
            yield f"{host} has the brick {names(bricks)}"
        elif volume in one["volumes"]:
            yield f"{host} knows its volume"


def _of_share(share: str, path: str, hosts: Traces) -> Iterator[str]:
    for host, one in hosts.items():
        if path in one["mounted"]:
            yield f"{host} has {one['mounted'][path]} at {path}"
        if share in one["exports"]:
            yield f"{host} exports it by NFS"
        if any(is_below(link, path) for link in one["links"]):
            yield f"a release on {host} links to it"


def _of_cluster(hosts: Traces, groups: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """A web server that is still deployed would have the share's mount, if there had been one."""
    if any(hosts[host]["serves"] for host in groups["web"] if host in hosts):
        return
    for host, one in hosts.items():
        if one["releases"]:
            yield f"{host} has releases of {names(one['releases'])}"
        if one["databases"]:
            yield f"{host} has the database {names(one['databases'])}"
    if silent := sorted({*groups["all"], *groups["retired"]} - hosts.keys()):
        yield f"{names(silent)} could not be searched for them"
