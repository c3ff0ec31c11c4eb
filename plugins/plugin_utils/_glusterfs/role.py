# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role glusterfs: its variables, the plan of a run, and the findings of an audit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._application.model import is_below
from ...module_utils._glusterfs import layout
from ...module_utils._problems import report
from .._application import uploads
from .._fields import Entry, Problems
from .._role import Role
from .._topology.storage.declared import ABSOLUTE, PATH
from .._topology.storage.paths import belongs_to_the_system
from . import audit, signs
from .plan import Plan, State, options


def configure(
    role: Role, present: Sequence[str] = (), audited: State | None = None, traces: signs.Traces | None = None
) -> dict[str, Any]:
    """``present`` are the hosts that have read their state, ``audited`` is the state of this one.

    With the ``traces`` of all hosts, the errors are the new shares of the plan that seem to have had files.
    """
    problems = Problems()
    _check_root(role, problems)
    reserve = problems.integer("glusterfs_disk_reserve", "", role["disk_reserve"], (1, 50), 5)
    storage = role.topology.get("replicated_storage", {"hosts": {}, "volumes": []})
    hosts, shares = storage["hosts"], storage["volumes"]
    if present and role.host not in hosts:
        problems.add(role.host, "is not in the group replicated_storage.", "Apply this role to its hosts only.")
    if problems.found:
        return {"errors": report(problems.found, "the settings of replicated storage", "nothing was changed")}
    if traces is not None:
        return {"errors": _lost_shares(role, traces)}
    if present:
        states = {host: role.hostvars[host]["__glusterfs_state"] for host in hosts if host in present}
        return Plan(hosts, shares, reserve, states).result()
    return {
        "errors": "",
        "allowed": sorted({*hosts.values(), *(client for one in shares for client in one["clients"])}),
        "problems": audit.problems(audited, _wanted(hosts, shares, reserve)) if audited else [],
        "management_port": layout.MANAGEMENT_PORT,
        "brick_ports": list(layout.BRICK_PORTS),
        "pending_port": layout.PENDING_PORT,
        "local_reads": layout.LOCAL_READS,
        "read_locally": _read_locally(role),
        "prefix": layout.PREFIX,
        "working_directory": layout.WORKING_DIRECTORY,
        "saved_directory": layout.SAVED_DIRECTORY,
        "run": layout.RUN,
    }


def check_cluster(role: Role, problems: Problems) -> None:
    hosts = role.topology["replicated_storage"]["hosts"]
    if len({str(role.hostvars[host].get("glusterfs_disk_reserve")) for host in hosts if host in role.hostvars}) > 1:
        remedy = "Set it once, for the group replicated_storage."
        problems.add("glusterfs_disk_reserve", "differs between the hosts, and is a setting of their volumes.", remedy)


def _read_locally(role: Role) -> list[str]:
    """VOLUME:MOUNT-POINT:LINK for each share whose files nginx may read from the brick."""
    mounts = [one for one in role.node.get("mounts", ()) if one["replicated"]]
    shares = {folder.share for one in role.applications for folder in uploads.folders(one)} if mounts else ()
    return [
        f"{layout.volume_of(one['name'])}:{one['path']}:{layout.local_copy(one['path'])}"
        for one in mounts
        if one["name"] in shares
    ]


def _lost_shares(role: Role, traces: signs.Traces) -> str:
    plan, topology = role.variable("__glusterfs_plan"), role.topology
    paths = {one["name"]: one["path"] for node in topology["nodes"].values() for one in node["mounts"]}
    new = {share: paths[share] for share in plan["new"] if share in paths}
    found = list(signs.problems(new, traces, topology["groups"], plan["new_pool"]))
    return report(found, "replicated storage", "it was not changed") if found else ""


def _check_root(role: Role, problems: Problems) -> None:
    entry = Entry(problems, "glusterfs_root", {"path": role["root"]}, ("path",))
    root = entry.match("path", PATH, "an absolute path", ABSOLUTE)
    used = [one["path"] for one in role.node.get("mounts", ())]
    used += [one["directory"] for one in role.node.get("exports", ())]
    if root and belongs_to_the_system(root):
        entry.problem(f"{root} belongs to the system.", "Choose a folder of its own: /srv/bricks.")
    elif root and (shared := [path for path in used if is_below(path, root) or is_below(root, path)]):
        entry.problem(f"{root} overlaps with the share at {shared[0]}.", "Choose a folder of its own: /srv/bricks.")


def _wanted(hosts: Mapping[str, str], shares: Sequence[Mapping[str, Any]], reserve: int) -> dict[str, dict[str, str]]:
    return {
        layout.volume_of(one["share"]): options(reserve, {*hosts.values(), *one["clients"]}, len(hosts))
        for one in shares
    }
