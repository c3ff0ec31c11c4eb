# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The command ha-web. It imports only what is asked for: most of these stay in memory, each as a process."""

from __future__ import annotations

import os
import sys

_USAGE = """usage: ha-web COMMAND [--help]

  status             show the whole cluster, and what to do about its faults
  logs               show or follow this host's logs of an application or a tier
  backup             list, make and prove backups
  updates            show this host's pending updates, or resume the weekly one
  acme               show and order certificates
  test-mail          send a mail through the relay
  test-alert         try the monitor's mail, webhook and heartbeat
  floating-address   ask the provider where it is, or take it
  accept-snapshot    declare this host's restored disks current"""

# Each is a script, or a module whose main takes the arguments.
COMMANDS = {
    "status": "status.command",
    "logs": "logs.command",
    "backup": "backup",
    "acme": "acme.commands",
    "test-mail": "mail.send_test",
    "test-alert": "monitor.trial",
    "updates": "updates.command",
    "floating-address": "floating_address.commands",
    "accept-snapshot": "quarantine.accept",
    # Internal. Most have the name of their unit.
    "cache-lock": "web.cache_lock",
    "certificates": "exporter.certificates",
    "check-tasks": "scheduler.check",
    "database-probe": "database.probe",
    "database-start": "database.start",
    "database-watcher": "database.watch",
    "disks": "exporter.disks",
    "glusterfs-watcher": "storage.bricks",
    "handover": "network/handover.sh",
    "htaccess": "exporter.htaccess",
    "ipvs-reader": "exporter.ipvs",
    "keep": "network/keep.sh",
    "keepalived-shown": "director.show",
    "keepalived-stop": "director/stop.sh",
    "local-reads": "storage.local_reads",
    "mail-queue": "mail.queue",
    "monitor-heartbeat": "monitor.heartbeat",
    "monitor-mail": "monitor.mailer",
    "monitor-webhook": "monitor.webhook",
    "nat": "network/nat.sh",
    "next-debian": "updates.next_debian",
    "notify": "exporter.notify",
    "overlay": "network/overlay.sh",
    "overlay-key": "network/overlay_key.sh",
    "purge": "scheduler.purge",
    "quarantine": "quarantine.watch",
    "queue": "web.request_queue",
    "releases": "releases.daemon",
    "report": "status.report",
    "reset": "director.reset",
    "scheduler": "scheduler.daemon",
    "shutdown": "director.shutdown",
    "sites": "exporter.sites",
    "sst-filter": "database.sst_filter",
    "steady": "status.steady",
    "storage": "storage.watch",
    "task": "scheduler.task",
    "trim-logs": "logs.trim",
    "tunnel": "network/tunnel.sh",
    "unused": "unused",
    "vrrp-guard": "director.vrrp_guard",
    "worker": "scheduler.worker",
}


def main() -> int | str | None:
    """Return the exit code, or an error. A link ha-web-NAME runs the command NAME."""
    linked = os.path.basename(sys.argv[0]).split("-", 2)[2:]
    name, *arguments = [*linked, *sys.argv[1:]] or ["help"]
    if name in ("help", "--help", "-h"):
        print(_USAGE)
        return 0
    if name not in COMMANDS:
        print(f"ha-web has no command {name!r}.\n{_USAGE}", file=sys.stderr)
        return 2
    if COMMANDS[name].endswith(".sh"):
        script = os.path.join(os.path.dirname(__file__), COMMANDS[name])
        # Python ignores SIGPIPE, which the script's pipes would inherit.
        os.execv("/usr/bin/env", ["env", "--default-signal=PIPE", script, *arguments])
    result: int | str | None = __import__(f"ha_web.{COMMANDS[name]}", fromlist=["main"]).main(*arguments)
    return result
