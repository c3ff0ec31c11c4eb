# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Newer packages reach a WordPress on three hosts: by hand, and in the weekly window."""

from __future__ import annotations

import json
import re
import time
from functools import partial

import pytest
from lab.faults.hosts import wait_until_whole
from lab.measure import people, status
from lab.measure.monitor_mail import Mailbox
from lab.measure.people import LEISURELY, People
from lab.report import LabError, wait_for
from lab.repository import PACKAGE, SOURCES, Repository
from lab.visited_site import VisitedSite

# In the order of their turns.
HOSTS = ("host3", "host2", "host1")
DAEMONS = ("keepalived", "nginx", "mariadb-server", "glusterfs-server", "prometheus-node-exporter")
BOOT = "systemctl show --property=UserspaceTimestamp"
AUTOMATIC = """apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends \\
    unattended-upgrades needrestart &&
    echo 'Unattended-Upgrade::Origins-Pattern {"l=Lab";};' >/etc/apt/apt.conf.d/51lab"""
# Health checks pass, and WordPress does not.
BREAK_PHP = """echo disable_functions=mysqli_init | tee $(ls -d /etc/php/*/fpm/conf.d)/99-lab.ini
systemctl restart 'php*-fpm.service'"""
MEND_PHP = "rm -f /etc/php/*/fpm/conf.d/99-lab.ini; systemctl restart 'php*-fpm.service'"
EXPECTED = re.compile("Security updates are pending|A reboot is needed")
NO_MIRROR = "deb [trusted=yes] copy:/srv/lab-nowhere ./"
HANG_ONCE = "test -e /var/tmp/hung || { touch /var/tmp/hung; sync; sleep 600; }"


@pytest.fixture(scope="module")
def site():
    made = VisitedSite("updates")
    del made.groups["outside"]["hosts"]["plain"]
    with made.nodes():
        made.mailbox = Mailbox(made.cluster)
        made.variables["monitor_mail"] = made.mailbox.declared
        made.deploy()
        made.cluster.run("host1", AUTOMATIC)
        for host in HOSTS:
            made.cluster.return_after_reboot(host)
            repository(made, host).create(*DAEMONS)
        yield made


def repository(site, host):
    return Repository(partial(site.cluster.run, host))


def on_all(site, script):
    return [site.cluster.run(host, script).strip() for host in HOSTS]


def versions(site, name=PACKAGE):
    return [repository(site, host).installed(name) for host in HOSTS]


def visitors(site):
    return People(site.cluster, people.first_upload(site.cluster, LEISURELY.site), LEISURELY)


def faults(site, *codes):
    """Wait until ha-web status has these; return their words."""
    seen = status.wait_until(
        site.cluster, "host1", f"the faults {codes}", lambda seen: {one["code"] for one in seen["faults"]} == set(codes)
    )
    return seen["text"]


def open_window(site, in_s=0, minutes=120):
    """Return its start. The timer does not start what has begun before it."""
    start = (int(site.cluster.run("host1", "date +%s")) + in_s) // 60 * 60
    first, last = (time.strftime("%H:%M", time.gmtime(one)) for one in (start, start + minutes * 60))
    site.variables["ha_web_update_window"] = f"{time.strftime('%a', time.gmtime(start))} {first}-{last}"
    site.run("site", "--tags=status")
    if in_s <= 0 or int(site.cluster.run("host1", "date +%s")) >= start:
        on_all(site, "systemctl start ha-web-updates")
    return start


def wait_for_state(site, host, seconds=1500, **wanted):
    def reached():
        try:
            state = json.loads(site.cluster.run(host, "cat /var/lib/ha-web/updates/state.json"))
        except LabError:  # it reboots
            return None
        assert state["phase"] != "stopped" or wanted.get("phase") == "stopped", state["problem"]
        met = (one in state[key] if key == "problem" else one == state[key] for key, one in wanted.items())
        return all(met) and state

    return wait_for(f"{wanted} on {host}", reached, seconds, every=3)


def wait_for_all(site, start):
    for host in HOSTS:
        wait_for_state(site, host, finished=start, phase="")


def test_pending_updates_are_findings_without_a_window(site):
    for host in HOSTS:
        repository(site, host).publish("2")
        repository(site, host).repack(1)
    assert all(f"{PACKAGE} mariadb-server nginx" in said for said in on_all(site, "ha-web updates"))
    assert "Security updates are pending on host1, host2, host3: glusterfs-server" in faults(site, "security_updates")


def test_unattended_upgrades_and_needrestart_leave_the_daemons_alone(site):
    run, started = partial(site.cluster.run, "host1"), "systemctl show --property=MainPID keepalived mariadb nginx"
    before = run(f"cd /usr/sbin && for one in glusterfsd mariadbd; do cp -p $one new && mv new $one; done; {started}")
    run("NEEDRESTART_MODE=a unattended-upgrade")
    assert "mariadb.service" in run("needrestart -l -r a 2>&1").partition("being deferred")[2]
    assert versions(site)[-1] == "2" and "+lab" not in versions(site, "nginx")[-1] and run(started) == before
    run("ha-web updates")
    said = faults(site, "security_updates", "reboot_needed")
    assert "A reboot is needed on host1: old code runs in gluster" in said and "glusterfsd" in said
    site.mailbox.wait_for("Security updates are pending")


def test_window_updates_and_reboots_all_hosts_and_nobody_notices(site):
    for host in HOSTS:
        repository(site, host).publish("3")
    site.cluster.run("host3", f"echo mine >/etc/{PACKAGE}.conf")
    site.cluster.run("host2", f"apt-mark hold {PACKAGE}")
    boots, start = on_all(site, BOOT), open_window(site, 120)
    with visitors(site) as users:
        wait_for_state(site, "host3", phase="leaving")
        assert "The weekly update of host3 is changing this cluster" in site.refused("site", "--tags=status")
        wait_for_all(site, start)
    print(f"{len(users.requests)} requests")
    assert users.failed() + users.losses({}, ()) == []
    assert not set(boots) & set(on_all(site, BOOT))
    assert all(one.endswith("+lab1") for name in DAEMONS for one in versions(site, name))
    assert versions(site) == ["3", "1", "3"] and on_all(site, f"cat /etc/{PACKAGE}.conf") == ["mine", "1", "3"]
    assert on_all(site, "ha-web updates reboot-reasons") == ["", "", ""]
    wait_until_whole(site.cluster)
    faults(site)
    assert [one["Subject"] for one in site.mailbox.take() if not EXPECTED.search(one["Subject"])] == []
    site.cluster.run("host2", f"apt-mark unhold {PACKAGE}")


def test_broken_package_stops_at_the_first_host_and_the_site_serves(site):
    for host in HOSTS:
        repository(site, host).publish("4", BREAK_PHP)
    before = versions(site)
    with visitors(site) as users:
        start = open_window(site)
        wait_for_state(site, "host3", phase="stopped")
        site.mailbox.wait_for("The weekly update has stopped at host3")
    print(f"{len(users.requests)} requests")
    assert users.failed() == []
    assert versions(site) == ["4", *before[1:]]
    assert "stopped at host3: blog fails at /" in faults(site, "update_stopped")
    assert "not well yet: blog fails" in site.cluster.run("host3", "! ha-web updates resume 2>&1")

    # The others go on, and one loses power in the middle of dpkg.
    for host in HOSTS:
        repository(site, host).publish("5", HANG_ONCE if host == "host2" else MEND_PHP if host == "host3" else "true")
    site.cluster.run("host3", "apt-get update -qq && apt-get install -qq -o Dpkg::Options::=--force-confold " + PACKAGE)
    site.cluster.run("host3", "ha-web updates resume")
    wait_for("dpkg at work", lambda: site.cluster.run("host2", "ls /var/tmp | grep -x hung || true"), 600, every=2)
    site.cluster.unplug("host2")
    site.cluster.power_cycle("host2")
    wait_for_all(site, start)
    assert versions(site) == ["5"] * 3 and on_all(site, "dpkg --audit") == [""] * 3
    wait_until_whole(site.cluster)
    faults(site)


def test_next_release_is_passed_over_a_lock_waited_for_and_a_failing_script_stops(site):
    run, before = partial(site.cluster.run, "host2"), versions(site, "base-files")
    repository(site, "host3").publish("13.1", name="base-files", label="Debian")
    repository(site, "host2").publish("6", "exit 1")
    lock = "import fcntl, time; fcntl.lockf(lock := open('/var/lib/dpkg/lock-frontend', 'w'), 2); time.sleep(900)"
    run("apt-get update -qq")
    run(f'systemd-run --unit=lab-lock python3 -c "{lock}"; echo "{NO_MIRROR}" >>{SOURCES}')
    open_window(site)
    wait_for_state(site, "host2", phase="", problem="Could not get lock")
    run("systemctl stop lab-lock")
    state = wait_for_state(site, "host2", phase="stopped", problem="post-installation script")
    assert "lab-nowhere" in state["refresh_error"]
    assert "sources of host3 lead to Debian 13" in faults(site, "update_sources", "update_stopped")
    assert versions(site, "base-files") == before
    assert "unfinished work" in run("! ha-web updates resume 2>&1")


def test_rolling_update_upgrades_reboots_and_ends_the_stop(site):
    site.cluster.run("host2", f"sed -i /lab-nowhere/d {SOURCES}")
    repository(site, "host2").publish("7", "touch /run/reboot-required")
    repository(site, "host3").withdraw("base-files")
    site.cluster.run("host3", "ha-web updates")
    boots = on_all(site, BOOT)
    site.run("rolling_update", tier="all", node="host2", update_all=True, update_roles=[])
    assert versions(site)[1] == "7" and [one in boots for one in on_all(site, BOOT)] == [True, False, True]
    faults(site)


def test_window_is_removed_and_uninstall_leaves_nothing(site):
    del site.variables["ha_web_update_window"]
    site.run("site", "--tags=status")
    assert not any("OnCalendar" in said for said in on_all(site, "systemctl cat ha-web-updates.timer"))
    assert "No finding." in site.run("audit")
    site.run("uninstall", uninstall_confirm=True)
    site.cluster.run("host3", "test ! -e /etc/needrestart")
    left = "find /etc/apt /etc/needrestart /etc/systemd /var/lib -path '*ha?web*update*' -o -name '*ha-web.conf'"
    assert on_all(site, f"{left} -o -name 99ha-web 2>/dev/null; true") == [""] * 3
