# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what exporters say, through the service and the rules, to the names and labels that users route by."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from ha_web.monitor.alerts import exposition
from ha_web.monitor.configuration import Configuration
from ha_web.monitor.view import Scrapes
from unit.roles.monitor.prometheus.test_prometheus import RULES, TESTS, run
from unit.roles.monitor.service import test_monitor_backups as backups
from unit.roles.monitor.service import test_monitor_database as database
from unit.roles.monitor.service import test_monitor_floating_address as floating
from unit.roles.monitor.service import test_monitor_quarantine as quarantine
from unit.roles.monitor.service import test_monitor_storage as storage
from unit.roles.monitor.service import test_monitor_updates as updates
from unit.roles.monitor.service.cluster import MASTER, NOW, VIP, WEB, configuration, seen, well
from unit.roles.monitor.service.test_monitor_acme import CERTIFICATES
from unit.roles.monitor.service.test_monitor_sites import VISITS
from unit.roles.monitor.service.test_monitor_state import FOUND
from unit.roles.monitor.service.test_monitor_tasks import SITUATIONS

LVS1, LVS2, WEB1, WEB2, STORE1 = (
    f"node={name} job=node instance=10.0.0.{number}:9100"
    for name, number in {"lvs1": 11, "lvs2": 12, "web1": 21, "web2": 22, "store1": 31}.items()
)
ADDRESS = f"router=main vip={VIP}"
# Of situations in FOUND, where the service has a quorum of 2: all alerts, each with its severity and its labels.
ALERTS = {
    "all is well": [],
    "standby": [],
    "both masters": ["TwoMasters critical router=main", f"VipTwice critical {ADDRESS}"],
    "nobody is master": ["NoMaster critical router=main", f"VipNowhere critical {ADDRESS}"],
    "killed keepalived leaves the VIP": [
        f"VipTwice critical {ADDRESS}",
        f"VipWithoutMaster critical {LVS1} {ADDRESS} interface=eth0",
        f"KeepalivedDown critical {LVS1} part=vrrp",
        f"KeepalivedDown critical {LVS1} part=checkers",
    ],
    "fault": [f"RouterFault critical {LVS1} router=main state=fault"],
    "tables differ": [f"TablesDiffer critical service=web endpoint={VIP}:80/tcp server=web1 address=10.0.0.21:80"],
    "stale notify file of the master": [f"Stale warning {LVS1} unit=ha-web-notify"],
    "stale table": [f"Stale warning {LVS2} unit=ha-web-ipvs-reader"],
    "server down for the backup": ["ServerDown warning service=web server=web2"],
    "last server": ["LastServer warning service=web", "BelowQuorum critical service=web"],
    "all drained": ["NoServer critical service=web"],
    "storage gone": [f"StorageGone critical {WEB2} path=/srv/www"],
    "share of another user": ["StorageOwner warning path=/srv/www"],
    "director silent": [f"NodeDown critical {LVS2}"],
    "director dead": [f"NodeDown critical {LVS2}"],
    "exporter of the master dead": [f"NodeDown critical {LVS1}"],
    "web node dead": [f"NodeDown critical {WEB1}"],
    "storage silent": [f"NodeDown critical {STORE1}"],
    "unit stopped": [f"UnitDown critical {STORE1} unit=nfs-server"],
    "unit in a loop": [f"UnitDown critical {WEB1} unit=ha-web-keep"],
    "nginx exporter dead": ["ExporterDown warning node=web1 job=nginx instance=10.0.0.21:9113"],
    "/var/log full": [f"DiskFull warning {WEB1} path=/var/log"],
    "read-only": [f"ReadOnly critical {WEB1} path=/var"],
    "full OPcache": [f"OpcacheFull warning {WEB1}"],
    "clocks that differ": [f"ClockWrong warning {LVS2}"],
    "certificate ends": [f"CertificateExpires warning {WEB1} path=/c.pem"],
    "certificate ended": [
        f"CertificateExpires warning {WEB1} path=/c.pem",
        f"CertificateEnded critical {WEB1} path=/c.pem",
    ],
}
DB2 = "node=db2 job=node instance=192.0.2.32:9100"
# The same of a database with three members.
DATABASE_ALERTS = {
    "all is well": [],
    "stopped everywhere": ["DatabaseNoWriter critical"],
    "two writers": ["DatabaseTwoWriters critical"],
    "member stopped": ["DatabaseDegraded warning"],
    "host gone": ["DatabaseDegraded warning", f"NodeDown critical {DB2}"],
    "lag": [f"DatabaseLag warning {DB2}"],
    "old figures": [f"Stale warning {DB2} unit=ha-web-database-watcher"],
}
LATER = {"share of another user": "16m"}
STORAGE_ALERTS = {
    "a brick has ended": ["StorageDegraded warning"],
    "two are gone": ["StorageNoQuorum critical", "NodeDown critical node=store1 job=node instance=192.0.2.31:9100"],
    "a file": ["StorageUnhealed warning"],
    "a disk fills": ["StorageFilling warning node=store3 job=node instance=192.0.2.33:9100"],
}
SITE_ALERTS = {
    "all fail": ["PagesFailing critical site=blog"],
    "maintenance": [],
    "open folder": ["HtaccessIgnored warning site=blog"],
    "old WordPress": ["WordpressOutdated warning site=blog"],
    "no way to wordpress.org": ["WordpressUnknown warning site=blog"],
    "half in maintenance": ["MaintenanceDiffers warning site=blog"],
}
TASK_ALERTS = {
    "failed": ["TaskFailed warning task=blog:cron"],
    "late": ["TaskLate warning task=blog:cron"],
    "nobody runs it": ["TasksStalled warning task=blog:cron"],
    "one is outdated": [f"TasksOutdated warning {WEB1}"],
    "a worker fails": [f"WorkerDown warning {WEB1} worker=blog:queue"],
}
BACKUP_ALERTS = {
    "all is well": [],
    "MyISAM": ["BackupIncomplete warning cause=engine"],
    "proof overdue": ["BackupProofOverdue warning"],
    "wrong password": [
        "BackupRepository warning cause=password",
        "BackupFailed warning kind=backup",
        "BackupOverdue critical",
    ],
}
ACME_ALERTS = {
    "two failures": ["CertificateNotRenewed warning name=www.example.org"],
    "expired": [
        "CertificateNotRenewed warning name=www.example.org",
        "CertificateMissing critical name=www.example.org",
    ],
    "not loaded": [f"CertificateNotLoaded warning {WEB1}"],
}
FLOATING_ALERTS = {"unassigned": ["FloatingAddressAstray critical"], "no API": ["FloatingAddressApi warning"]}
UPDATE_ALERTS = {
    "pending": [f"SecurityUpdates warning {WEB1}", f"RebootNeeded warning {WEB1}"],
    "stopped": [f"UpdateStopped warning {WEB1}"],
    "next release": [f"UpdateSources warning {WEB1}"],
    "no mirror": [f"UpdatesUnknown warning {WEB1}"],
    "rebooting": [],
}
QUARANTINE_ALERTS = {
    "sick": [f"Quarantined warning {WEB1}"],
    "snapshot": [f"Snapshot warning {WEB1}"],
    "snapshots": ["Snapshots critical"],
}
MAIL_ALERTS = {"stopped": ["MailQueueStuck warning", f"MailQueueDown warning {WEB1}"]}
CHANNEL_ALERTS = {
    "all fail": [
        *(f"{name}Failing warning {node}" for name in ("Mail", "Webhook") for node in (LVS1, LVS2)),
        f"HeartbeatFailing warning {LVS2}",
        "HeartbeatStopped critical",
    ]
}


def sample(alert: str) -> dict[str, object]:
    name, severity, *labels = alert.split()
    quoted = re.sub(r"=(\S+)", r'="\1",', f"alertname=HaWeb{name} severity={severity} {' '.join(labels)}")
    return {"labels": f"{{{quoted}}}", "value": 1}


@pytest.mark.parametrize("name", ALERTS)
def test_what_fires(tmp_path: Path, name: str) -> None:
    cluster = configuration(tmp_path)
    cluster = replace(cluster, services=(replace(cluster.services[0], quorum=2),))
    fires(tmp_path, cluster, {**well(), **FOUND[name][0]}, ALERTS[name], LATER.get(name, "30s"))


@pytest.mark.parametrize("name", DATABASE_ALERTS)
def test_what_fires_for_the_database(tmp_path: Path, name: str) -> None:
    scrapes = {**well(), **database.nodes(**{**database.THREE, **database.FOUND[name][0]})}
    fires(tmp_path, database.configured(tmp_path, *database.THREE), scrapes, DATABASE_ALERTS[name])


@pytest.mark.parametrize("name", STORAGE_ALERTS)
def test_what_fires_for_replicated_storage(tmp_path: Path, name: str) -> None:
    hosts = dict.fromkeys(storage.HOSTS, storage.replica()) | storage.FOUND[name][0]
    fires(tmp_path, storage.replicated(tmp_path), {**well(), **database.nodes(**hosts)}, STORAGE_ALERTS[name])


@pytest.mark.parametrize("name", SITE_ALERTS)
def test_what_fires_for_sites(tmp_path: Path, name: str) -> None:
    scrapes = {**well(), **database.nodes(web1=VISITS[name][0], web2=VISITS[name][1])}
    fires(tmp_path, configuration(tmp_path), scrapes, SITE_ALERTS[name], after="45s")


@pytest.mark.parametrize("name", TASK_ALERTS)
def test_what_fires_for_tasks(tmp_path: Path, name: str) -> None:
    fires(tmp_path, configuration(tmp_path), {**well(), **SITUATIONS[name][0]}, TASK_ALERTS[name])


@pytest.mark.parametrize("name", BACKUP_ALERTS)
def test_what_fires_for_backups(tmp_path: Path, name: str) -> None:
    scrapes = {**well(), **database.nodes(web1=backups.FOUND[name][0], web2=backups.FOUND[name][1])}
    fires(tmp_path, configuration(tmp_path), scrapes, BACKUP_ALERTS[name])


@pytest.mark.parametrize("name", ACME_ALERTS)
def test_what_fires_for_certificates_by_acme(tmp_path: Path, name: str) -> None:
    scrapes = {**well(), **database.nodes(web1=CERTIFICATES[name][0], web2=CERTIFICATES[name][1])}
    fires(tmp_path, configuration(tmp_path), scrapes, ACME_ALERTS[name])


@pytest.mark.parametrize("name", FLOATING_ALERTS)
def test_what_fires_for_the_floating_address(tmp_path: Path, name: str) -> None:
    cluster = configuration(tmp_path, floating_address=floating.ADDRESS)
    fires(tmp_path, cluster, {**well(), **floating.changes(name)}, FLOATING_ALERTS[name])


@pytest.mark.parametrize("name", QUARANTINE_ALERTS)
def test_what_fires_for_the_quarantine(tmp_path: Path, name: str) -> None:
    fires(tmp_path, configuration(tmp_path), {**well(), **quarantine.changes(name)}, QUARANTINE_ALERTS[name])


@pytest.mark.parametrize("name", UPDATE_ALERTS)
def test_what_fires_for_updates(tmp_path: Path, name: str) -> None:
    fires(tmp_path, configuration(tmp_path), {**well(), **updates.FOUND[name][0]}, UPDATE_ALERTS[name])


def test_what_fires_for_mail_webhook_and_heartbeat(tmp_path: Path) -> None:
    mail = {"to": ["ops@example.org"], "sender": "", "relay": "mail", "port": 25, "url": ""}
    cluster = configuration(tmp_path, mail=mail, webhook={"url": ""}, heartbeat={"interval": 60, "visits": []})
    stopped = f'ha_web_heartbeat_ready_timestamp_seconds {NOW}\nha_web_heartbeat_stopped{{cause="none"}} 1\n'
    fires(tmp_path, cluster, {**well(), ("lvs1", "node"): seen(MASTER.text() + stopped)}, CHANNEL_ALERTS["all fail"])


def test_what_fires_for_the_mail_queue(tmp_path: Path) -> None:
    stopped = f'ha_web_mail_queue_running 0\nha_web_mail_queue_oldest_timestamp_seconds{{reason=""}} {NOW - 600}\n'
    fires(tmp_path, configuration(tmp_path), {**well(), ("web1", "node"): seen(WEB + stopped)}, MAIL_ALERTS["stopped"])


def fires(tmp_path: Path, cluster: Configuration, scrapes: Scrapes, alerts: list[str], after: str = "30s") -> None:
    lines = exposition(cluster, scrapes, NOW).decode().splitlines()
    series = [line.removesuffix(" 1.0") for line in lines if not line.startswith("#")]
    firing = 'sum without (alertstate, code) (ALERTS{alertstate="firing"})'
    test = {
        "interval": "10s",
        "input_series": [{"series": one, "values": "1x100"} for one in (*series, 'up{node="web1", job="nginx"}')],
        "promql_expr_test": [
            {"expr": firing, "eval_time": "10s"},
            {"expr": firing, "eval_time": after, "exp_samples": [sample(one) for one in alerts]},
        ],
    }
    file = tmp_path / "test.yml"
    file.write_text(yaml.safe_dump({"rule_files": [str(RULES)], "evaluation_interval": "15s", "tests": [test]}))
    run("test", "rules", file)


def test_each_alert_is_seen_to_fire_and_is_in_the_manual() -> None:
    names = set(re.findall(r"alert: (\w+)", RULES.read_text()))
    tables = (
        ALERTS,
        DATABASE_ALERTS,
        STORAGE_ALERTS,
        SITE_ALERTS,
        TASK_ALERTS,
        BACKUP_ALERTS,
        ACME_ALERTS,
        FLOATING_ALERTS,
        QUARANTINE_ALERTS,
        UPDATE_ALERTS,
        CHANNEL_ALERTS,
        MAIL_ALERTS,
    )
    here = {f"HaWeb{one.split()[0]}" for table in tables for alerts in table.values() for one in alerts}
    assert names == here | set(re.findall(r'alertname="(\w+)"', TESTS.read_text()))
    assert names == set(re.findall(r"HaWeb\w+", (RULES.parents[3] / "roles/monitor/README.md").read_text()))
