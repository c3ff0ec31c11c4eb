# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The monitor's findings by their causes, each with the command to run next."""

from __future__ import annotations

from typing import Any

from ..monitor.findings import findings
from ..monitor.findings.causes import causes
from ..monitor.findings.model import Finding, Situation, silent
from ..monitor.findings.updates import unplanned
from ..monitor.view import reach

CONTROLLER = "the controller"
_PLAYBOOK = "ansible-playbook lvs.ha_web."
# By command, the findings that it is for. It runs on their first node that answers, with the labels of their alert.
_COMMANDS = {
    "ha-web logs directors": "two_masters no_master fault vip_twice vip_nowhere stale",
    "systemctl restart keepalived": "keepalived_down vip_without_master",
    "ha-web logs": "all_down below_quorum last_server server_down",
    "ha-web logs web": "pages_failing sites_stale tasks_stalled task_late task_failed worker_down scheduler_stale",
    "ha-web logs database": "no_writer two_writers database_degraded database_stale database_lag",
    "ha-web logs storage": "storage_degraded storage_no_quorum storage_stale storage_gone",
    "gluster volume list | xargs -I % gluster volume heal % info": "storage_unhealed",
    "ha-web floating-address where": "floating_address_api floating_address_astray",
    "systemctl restart ha-web-floating-address": "floating_address_stale",
    "journalctl -p warning -n 40": "quarantined",
    "systemctl status ha-web-quarantine": "quarantine_unheard snapshots",
    "df -h": "storage_filling disk_full",
    "journalctl -k -p warning": "read_only",
    "journalctl -u ha-web-updates": "update_running update_stopped",
    "journalctl -u ha-web-releases -n 40": "wordpress_outdated wordpress_unknown",
    "ha-web updates": "update_sources updates_unknown",
    f"{_PLAYBOOK}rolling_update -e tier=all -e update_all=true": "security_updates reboot_needed",
    "timedatectl": "clock_wrong",
    "systemctl start {unit}": "unit_down",
    "journalctl -n 40 -u {unit}": "unit_restarting",
    "systemctl status ha-web-report.socket": "no_report",
    "mailq": "mail_queue_stuck",
    "systemctl start ha-web-mail": "mail_queue_down",
    "nginx -t": "certificate_not_loaded",
    "ha-web acme order": "certificate_not_renewed certificate_missing",
    "ha-web backup list": "backup_repository",
    f"{_PLAYBOOK}backups -e backup_now=true": "backup_incomplete backup_failed backup_overdue",
    f"{_PLAYBOOK}backups -e prove_now=true": "proof_overdue",
    f"{_PLAYBOOK}switchover -e back=true": "standby",
    f"{_PLAYBOOK}undrain -e node={{node}}": "drained",
    f"{_PLAYBOOK}site": "certificate_ends certificate_ended tasks_outdated maintenance_differs releases_differ"
    " updating storage_owner snapshot",
}
COMMANDS = {code: command for command, codes in _COMMANDS.items() for code in codes.split()}


def faults(situation: Situation) -> list[dict[str, Any]]:
    found = [_reworded(situation, one) for one in findings(situation)] + unplanned(situation, left_behind(situation))
    distinct = list({(one.code, one.text): one for one in found}.values())
    return [{**one.shown(), **_next(situation, one.finding)} for one in causes(situation, distinct)]


def _reworded(situation: Situation, one: Finding) -> Finding:
    """Where the monitor would speak of the node exporter."""
    for name in one.nodes[:1]:
        if list(one.alerts) == [silent(name)] and situation.seen(name).refused:
            text = f"{name} is up, but {situation.seen(name).error}."
            remedy = "If it is overloaded, wait longer with --timeout. If site has not finished there, run it."
            return one._replace(code="no_report", text=text, remedy=remedy)
    return one


def left_behind(situation: Situation) -> list[Finding]:
    """No alerts, since operators do these on purpose. Who looks at the cluster must know of them."""
    state, found = situation.state, []
    for server in (one for service in state["services"] for one in service["servers"]):
        if server["state"] in ("drained", "updating"):
            why = "is drained" if server["state"] == "drained" else "is out of the pool for an update"
            remedy = "Put it back, unless somebody is at work on it."
            found.append(
                Finding("warning", server["state"], f"{server['name']} {why}.", remedy, [], [{"node": server["name"]}])
            )
    live = {(one["application"], one["release"]) for node in state["web"] for one in node["releases"]}
    for name in sorted({name for name, release in live if any(x == name and y != release for x, y in live)}):
        text = f"The web servers have different releases of {name}."
        remedy, servers = "site gives all the one that was deployed last.", [one["name"] for one in state["web"]]
        found.append(Finding("warning", "releases_differ", text, remedy, [], suspects=servers))
    return found


def _next(situation: Situation, one: Finding) -> dict[str, str]:
    addresses = {node.name: node.address for node in situation.configuration.nodes}
    known = [name for name in one.nodes if name in addresses]
    up = [name for name in known if reach(situation.seen(name)) != "down"]
    if known and not up:
        return {"command": f"ping -c 3 {addresses[known[0]]}", "on": situation.configuration.node}
    command = COMMANDS.get(one.code, f"{_PLAYBOOK}audit").format_map(next(iter(one.alerts), {}))
    elsewhere = [node.name for node in situation.configuration.directors]
    return {"command": command, "on": CONTROLLER if command.startswith(_PLAYBOOK) else (up or elsewhere)[0]}
