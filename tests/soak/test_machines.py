# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three stock Debian servers with a kernel each: deployed, booted, deployed again, rebooted, crashed and uninstalled.

The tests follow each other. After the deployment one host of each release in turn runs Debian's own kernel, with
AppArmor: first the monitor's, then the holder of the VIP.
"""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import pytest
from lab import playbook
from lab.engine import namespace
from lab.machines.cluster import BOOT_S, LOGS, Machines
from lab.machines.machine import GATEWAY, NETNS
from lab.report import LabError, wait_for
from lab.settings import APT_PROXY_PORT, REPO

VIP, DATABASE_VIP = "10.86.0.100", "10.86.0.110"
HOLDER, MONITOR = "host1", "host2"
LOGIN = ("--insecure", "--user", "olga:of the lab's machines")
PROBE = REPO / "plugins/module_utils/_probe.py"
SNAPSHOT = shlex.join(["python3", "-c", (REPO / "molecule/roles/files/snapshot.py").read_text(encoding="utf-8")])
# Ours, and those of Debian that the roles configure.
UNITS = "'ha-web*' 'prometheus*' 'php*-fpm.service' keepalived.service nginx.service apache2.service mariadb.service"
# On Debian 13 the first appears by itself, and the second disables itself.
NOT_OURS = r"file: (/etc/iproute2|\S+/apt-listchanges.timer) "


@contextmanager
def timed(step: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{step}: {time.monotonic() - began:.0f} s")


@pytest.fixture(scope="module")
def bare() -> Iterator[Machines]:
    made = Machines(REPO / "tests/soak/machines/hosts.yml")
    with made.installed():
        made.boot(*made.all)
        made.spare_triggers()
        yield made


@pytest.fixture(scope="module")
def found(bare: Machines) -> dict[str, set[str]]:
    """What each host has before the deployment."""
    return bare.each(lambda name: set(bare.run(name, SNAPSHOT).splitlines()))


@pytest.fixture(scope="module")
def notes() -> list[str]:
    """Those that the site has confirmed."""
    return []


@pytest.fixture(scope="module")
def machines(bare: Machines, found: dict[str, set[str]], notes: list[str]) -> Iterator[Machines]:
    with timed("deployment"):
        bare.playbook("site", log="deployment")
    post(bare, notes, "deployed")
    bare.each(bare.shut_down)
    with timed("boot"):
        bare.boot(*bare.all, own_kernel=MONITOR)
    yield bare
    for name in bare.all:
        with suppress(LabError):  # it may be what has failed
            (LOGS / f"{name}.journal.log").write_text(bare.run(name, "journalctl"), encoding="utf-8")


def get(machines: Machines, url: str, *options: str) -> Any:
    """Return the JSON at a URL; nothing if the request fails."""
    done = machines.outside("curl", "--silent", "--fail", "--noproxy", "*", "--max-time", "60", *options, url)
    return {} if done.returncode else json.loads(done.stdout)


def post(machines: Machines, notes: list[str], note: str) -> None:
    def kept() -> bool:
        page = get(machines, f"http://{VIP}/", "--data", f"note={note}")
        return bool(page) and note in page["rows"] and note in page["files"]

    wait_for(f"the site to keep the note {note}", kept, BOOT_S, every=2)
    notes.append(note)


def holders(machines: Machines, vip: str) -> list[str]:
    said = machines.each(lambda name: machines.run(name, "ip -oneline address show dev ens3"))
    return [name for name, addresses in said.items() if f" {vip}/" in addresses]


def units(machines: Machines, name: str) -> list[dict[str, str]]:
    """Return the properties of each unit of ours that systemd has loaded."""
    said = machines.run(name, f"systemctl show --all {UNITS}")
    return [dict(line.partition("=")[::2] for line in one.splitlines()) for one in said.split("\n\n")]


def logged(machines: Machines, name: str, selection: str, pattern: str) -> list[str]:
    """Return the lines that match, of a part of the journal that is not empty."""
    lines = machines.run(name, f"journalctl --quiet --output=cat {selection}").splitlines()
    assert lines, selection
    return [line for line in lines if re.search(pattern, line)]


def assert_whole(machines: Machines, notes: list[str]) -> None:
    """Each server answers at the VIP with all notes, the monitor finds nothing, and all units are up."""
    pages: dict[str, Any] = {}
    findings: list[str] = []

    def all_answer() -> bool:
        if page := get(machines, f"http://{VIP}/"):
            pages[page.pop("server")] = page
        return set(pages) == {HOLDER, MONITOR}

    def calm() -> bool:
        said = machines.run(MONITOR, "wget --quiet --output-document=- http://127.0.0.1:9443/findings || echo silent")
        findings[:] = [line for line in said.splitlines() if line.startswith(("ha_web_finding{", "silent"))]
        # No time server can be reached from here.
        findings[:] = [line for line in findings if "is not synchronised" not in line]
        return not findings

    wait_for("an answer of each server", all_answer, BOOT_S, every=1)
    assert list(pages.values()) == [{"rows": sorted(notes), "files": sorted(notes)}] * len(pages)
    try:
        wait_for("a monitor that finds nothing", calm, BOOT_S / 2, every=5)
    except LabError as error:
        pytest.fail(f"{error}: {findings}")
    assert [len(holders(machines, vip)) for vip in (VIP, DATABASE_VIP)] == [1, 1]
    for name in machines.all:
        assert not machines.run(name, "systemctl --failed --plain --no-legend"), name
        wanted = [one for one in units(machines, name) if one["UnitFileState"] == "enabled"]
        assert {"keepalived.service", "ha-web-firewall.service"} <= {one["Id"] for one in wanted}
        down = [one["Id"] for one in wanted if one["ActiveState"] != "active" and one.get("Type") != "oneshot"]
        # They run only while VRRP settings change, and for a look at updates.
        assert set(down) <= {"ha-web-vrrp-guard.service", "ha-web-updates.service"}, name
        assert not logged(machines, name, "--boot _PID=1", "ordering cycle"), name


def assert_own_kernel(machines: Machines, name: str) -> None:
    kernel = machines.run(name, "uname --kernel-release")
    print(f"{name}: debian {machines.all[name].release}, linux {kernel}")
    machines.run(name, f"test -e /boot/vmlinuz-{kernel} && aa-enabled")


def assert_sandboxed(machines: Machines, name: str, *more: str) -> None:
    running = [one for one in units(machines, name) if one["SubState"] == "running" and one.get("Type")]
    filtered = {one["Id"]: one["MainPID"] for one in running if one["SystemCallFilter"] not in ("", "~")}
    read_only = {one["Id"]: one["MainPID"] for one in running if one["ProtectSystem"] == "strict"}
    assert {"ha-web-ipvs-reader.service", "ha-web-notify.service", *more} <= set(filtered) & set(read_only)
    modes = machines.run(name, "cd /proc && grep ^Seccomp: " + " ".join(f"{pid}/status" for pid in filtered.values()))
    assert [line.split()[-1] for line in modes.splitlines()] == ["2"] * len(filtered), modes
    files = " ".join(f"/proc/{pid}/root/var/lib/written" for pid in read_only.values())
    # It is meant to fail, and its messages are counted.
    refusals = machines.run(name, f"touch {files} 2>&1 || true")
    assert refusals.count("Read-only file system") == len(read_only), refusals
    print(f"{name}: system calls filtered for {', '.join(filtered)}; read-only for {', '.join(read_only)}")
    # Killed by its filter, or never started because systemd could not set its sandbox up.
    assert not logged(machines, name, "--boot _PID=1", "status=(31/SYS|2[0-4][0-9]/[A-Z])")
    # Only servers may announce a shutdown. The firewall lets both pass: they come by the loopback.
    address = machines.all[name].address
    listen = machines.run(name, "systemctl show --value --property=Listen ha-web-drain.socket")
    port = int(listen.split()[0].rpartition(":")[2])
    assert connects(machines, name, address, port, source=address)
    assert not connects(machines, name, address, port, source="127.0.0.1")


def assert_nothing_denied(machines: Machines, name: str) -> None:
    """In no boot so far. A denial that is provoked shows that others would have been seen."""
    machines.run(name, "! aa-exec --profile=nvidia_modprobe cat /etc/hostname")
    kernel = "_TRANSPORT=kernel + _TRANSPORT=audit"
    denials = wait_for("a denial in the journal", lambda: logged(machines, name, kernel, 'apparmor="DENIED"'), 60)
    assert not [line for line in denials if 'profile="nvidia_modprobe"' not in line]


def connects(machines: Machines, name: str, address: str, port: int, *, unit: str = "", source: str = "") -> bool:
    """Tell whether a host gets a connection, from among the processes of a unit or from one of its addresses."""
    join = f"echo $$ >/sys/fs/cgroup/system.slice/{unit}/cgroup.procs" if unit else "true"
    connect = f"import socket; socket.create_connection(({address!r}, {port}), 10, ({source!r}, 0)); print('connected')"
    # A time-out is an answer. Any other error fails the assertion below.
    said = machines.run(name, f"{join} && {{ python3 -c {shlex.quote(connect)} 2>&1 || true; }}")
    assert said.endswith(("connected", "timed out")), said
    return said == "connected"


@pytest.mark.step
def test_boot_brings_all_up(machines: Machines, notes: list[str]) -> None:
    assert_own_kernel(machines, MONITOR)
    with timed("until all is whole"):
        assert_whole(machines, notes)
    assert_nothing_denied(machines, MONITOR)


def test_the_kernel_enforces_the_sandboxes(machines: Machines) -> None:
    assert_sandboxed(machines, MONITOR, "ha-web-monitor.service", "ha-web-monitor-front.service", "prometheus.service")


def test_the_monitor_reaches_the_nodes_alone(machines: Machines) -> None:
    assert get(machines, f"https://{machines.all[MONITOR].address}:9443/api/token", *LOGIN)["token"]
    assert connects(machines, MONITOR, GATEWAY, APT_PROXY_PORT)
    assert not connects(machines, MONITOR, GATEWAY, APT_PROXY_PORT, unit="ha-web-monitor.service")
    assert connects(machines, MONITOR, machines.all["host3"].address, 22, unit="ha-web-monitor.service")


def test_a_second_run_changes_nothing(machines: Machines) -> None:
    with timed("second run"):
        changed = playbook.recap(machines.playbook("site", log="second-run"))
    assert set(machines.all) <= set(changed)
    assert not any(changed.values())


@contextmanager
def visitors(samples: Path) -> Iterator[None]:
    """Ask the VIP for a page twice a second, and give each request 30 s."""
    probe = [sys.executable, "-I", str(PROBE), VIP, "80", "/static.html", "2", str(3 * BOOT_S), "30"]
    with open(samples, "wb") as output, subprocess.Popen([*namespace.inside(NETNS), *probe], stdout=output) as process:
        try:
            wait_for("the first visitors", lambda: samples.read_bytes().count(b"\n") > 5, 60)
            yield
        finally:
            process.terminate()


def test_a_reboot_costs_no_request(machines: Machines, notes: list[str]) -> None:
    samples, before = LOGS / "reboot.jsonl", machines.boot_id(MONITOR)
    with timed("reboot, until all is whole"), visitors(samples):
        machines.run(MONITOR, "systemd-run --on-active=1 --timer-property=AccuracySec=1s systemctl reboot")
        machines.wait_for_boot(MONITOR, after=before)
        post(machines, notes, "rebooted")
        assert_whole(machines, notes)
    requests = [one for one in map(json.loads, samples.read_text(encoding="utf-8").splitlines()) if "error" in one]
    print(f"{len(requests)} requests, the slowest took {max(one['took'] for one in requests):.1f} s")
    assert not [one for one in requests if one["error"]]
    # The storage watcher repeats a mount that a booting emulator was too slow for.
    assert not logged(machines, MONITOR, "--boot=-1 _PID=1", "(?<!Mounting) timed out")
    assert_nothing_denied(machines, MONITOR)


@pytest.mark.step
def test_the_other_release_boots_its_kernel(machines: Machines, notes: list[str]) -> None:
    with timed("change of kernels"):
        for name in (MONITOR, HOLDER):
            machines.shut_down(name)
            machines.boot(name, own_kernel=HOLDER)
    assert_own_kernel(machines, HOLDER)
    assert_whole(machines, notes)
    assert_sandboxed(machines, HOLDER)
    assert_nothing_denied(machines, HOLDER)


def test_the_holder_of_the_vip_crashes(machines: Machines, notes: list[str]) -> None:
    wait_for(f"the VIP on {HOLDER}", lambda: holders(machines, VIP) == [HOLDER], 120)
    before = machines.boot_id(HOLDER)
    post(machines, notes, "before-the-crash")
    with timed("rehearsal"):
        machines.playbook("rehearse_failover", "--extra-vars=rehearse_kill=host", "--extra-vars=rehearse_confirm=true")
    (file,) = (LOGS / "ha-web-rehearsal").glob("*.json")
    report = json.loads(file.read_text(encoding="utf-8"))
    print(
        f"outage {report['outage_s']} s, bound {report['bound_s']} s; {report['failed']} of {report['requests']} failed"
    )
    assert (report["verdict"], report["node"], report["holder_after"]) == ("held", HOLDER, HOLDER)
    assert "sysrq" in report["what"]
    assert "moved" in {one["event"] for one in report["events"]}
    machines.wait_for_boot(HOLDER, after=before)
    # No shutdown has left the file system in order.
    assert "recovery required" in machines.run(HOLDER, "journalctl --dmesg | grep EXT4-fs")
    post(machines, notes, "crashed")
    assert_whole(machines, notes)
    assert_nothing_denied(machines, HOLDER)


def of_kinds(snapshot: set[str], *kinds: str) -> set[str]:
    return {line for line in snapshot if line.partition(":")[0] in kinds}


def test_uninstall_leaves_the_servers_as_they_were(machines: Machines, found: dict[str, set[str]]) -> None:
    machines.spare_triggers()
    with timed("uninstall"):
        machines.playbook("uninstall", "--extra-vars=uninstall_confirm=true")
    left = machines.each(lambda name: set(machines.run(name, SNAPSHOT).splitlines()))
    assert not get(machines, f"http://{VIP}/")
    kinds = ("package", "file", "ipvs", "nft", "listens")
    # The host of the database keeps its data, and the user who owns it.
    for name in (HOLDER, MONITOR):
        assert not [line for line in of_kinds(left[name] ^ found[name], *kinds) if not re.match(NOT_OURS, line)], name
    for name in machines.all:
        assert not of_kinds(found[name] - left[name], "package"), name
        assert not [line for line in left[name] if VIP in line or DATABASE_VIP in line]
        assert not machines.run(name, "systemctl --failed --plain --no-legend"), name
    assert_nothing_denied(machines, HOLDER)
