# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A WordPress begins on one rented host and grows to three. Then its settings and hosts change, and all is removed."""

import json

import pytest
from lab import backup_server, playbook, provider
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.faults.hosts import wait_until_whole
from lab.in_nodes.provider_api import TOKEN
from lab.measure import people, status
from lab.measure.people import UPLOADS, People
from lab.measure.storage import WITHOUT_GEOREPLICATION, Storage
from lab.provider import API, FLOATING, PUBLIC, STRANGER, Provider, answers, visit
from lab.settings import REPO
from lab.tools import applications

NETWORK = """ip -brief link | grep haweb; ip rule | grep ^21; nft list tables | grep ha_web
    sysctl net.ipv4.tcp_fwmark_accept net.ipv4.fwmark_reflect | grep 1$
    ls -d /etc/wireguard/* /etc/ha-web-floating-address /usr/local/bin/ha-web* 2>/dev/null; true"""
# What newer releases of Ubuntu bring. The lab's kernel enforces no profile.
LIKE_UBUNTU = """apt-get update -qq && apt-get install -qq --no-install-recommends needrestart apparmor &&
    printf 'profile mariadbd {\\ninclude if exists <local/mariadbd>\\n}\\n' >/etc/apparmor.d/mariadbd"""
PROFILE = "apparmor_parser --skip-kernel-load --skip-cache --debug /etc/apparmor.d/mariadbd"
HOOKS = {
    "address": FLOATING,
    "where": f"curl -sSf {API}/lab | python3 -c 'import json, sys; print(json.load(sys.stdin)[\"holder\"])'",
    "assign": f"""curl -sSf {API}/lab --data '{{"holder": "'$HA_WEB_PUBLIC_ADDRESS'"}}'""",
}


def values(host):
    return {"ansible_host": f"ha-web-rented-{host}", "lab_link": int(host[-1]), "ha_web_public_address": PUBLIC[host]}


def rent(site, *hosts):
    same = {host: values(host) for host in hosts}
    site.groups |= {group: {"hosts": same} for group in ("directors", "web", "database", "replicated_storage")}
    return Cluster(site.inventory)


@pytest.fixture(scope="module")
def site():
    applications.archive("wordpress", "bookworm")
    made = EditedSite("growth", REPO / "molecule/rented/inventory/hosts.yml")
    made.variables |= {"lab_project": str(REPO)}
    made.groups["spare"] = {"hosts": {host: values(host) for host in ("host4", "host5")}}
    with made.nodes():
        del made.groups["spare"]
        provider.prepare(made.cluster)
        for host in PUBLIC:
            made.cluster.run(host, WITHOUT_GEOREPLICATION)
        made.cluster.run("host2", LIKE_UBUNTU)
        yield made


def copies(cluster):
    wait_until_whole(cluster)
    found = {host: Storage(cluster).digests(host, UPLOADS) for host in cluster.web}
    assert all(one == found[cluster.web[0]] and len(one) > 500 for one in found.values())
    return found


def servers(cluster, address):
    return {one.split()[1] for one in answers(cluster, address)}


def log_in_anew(site, cluster):
    """The newer WordPress hashes the password anew at a login, which ends the older logins."""
    cookies, _nonce = json.loads(cluster.python(cluster.client, people.PROGRAM, "login", people.address(cluster)))
    site.filled = json.dumps(json.loads(site.filled) | {"cookies": cookies})


@pytest.mark.step
def test_one_host_serves_and_says_that_it_has_no_stand_in(site):
    cluster = rent(site, "host1")
    site.run("site", "--check", "--diff")
    assert cluster.run("host1", NETWORK) == ""
    said = " ".join(site.run().split())
    assert "host1 has no stand-in as director, as server of web, as database, as storage." in said
    site.filled = cluster.python(cluster.client, people.PROGRAM, "fill", people.address(cluster), 2)
    site.upload = json.loads(site.filled)["uploads"][0]
    fill = 'for n in $(seq 20); do mkdir -p "März $n"; head -c 500k /dev/urandom | split -b 20k - "März $n/"; done'
    cluster.run(
        "host1", f"cd /srv/applications/blog/current/wp-content/uploads && runuser --user app-blog -- sh -ec '{fill}'"
    )
    status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])


def test_one_host_has_nothing_to_change_and_survives_a_reboot(site):
    cluster = Cluster(site.inventory)
    cluster.shut_down("host1")
    cluster.power_on("host1")
    cluster.wait_until_healthy(180)
    status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])
    assert not any(playbook.recap(site.run()).values())
    assert "No finding." in site.run("audit")


def test_new_hosts_that_are_far_away_or_filtered_are_refused(site):
    cluster, router = rent(site, "host1", "host2", "host3"), Provider(site.cluster)
    router.run("tc qdisc replace dev host2 root netem delay 25ms")
    try:
        with router.cut("host3", "host1"):
            said = site.refused()
    finally:
        router.run("tc qdisc delete dev host2 root")
    assert "host1 and host2: are too far apart: a round trip takes 2" in said
    assert "host1 and host3: do not reach each other by WireGuard. Open UDP port 51820" in said
    assert visit(cluster, FLOATING)[0].endswith(" host1")


@pytest.mark.step
def test_two_more_hosts_get_all_data_under_visitors(site):
    cluster = rent(site, "host1", "host2", "host3")
    with People(cluster, site.upload) as crowd:
        said = site.run()
    print(f"{len(crowd.requests)} requests, failed: {crowd.failed()}")
    assert "no stand-in" not in said
    assert crowd.losses(copies(cluster), []) == []
    assert crowd.failed() == []
    assert all(servers(cluster, one) == set(cluster.web) for one in cluster.topology["overlay"]["entrances"])


def test_changes_that_would_lose_data_are_refused(site):
    rent(site, "host1", "host2", "host3")
    assert "whose network cannot change" in site.refused(ha_web_overlay={"network": "172.29.0.0/19"})
    rent(site, "host1")
    assert "has one of three copies" in site.refused()
    site.groups["web"]["hosts"] |= {"host2": values("host2"), "renamed": values("host3")}
    number = site.cluster.topology["overlay"]["hosts"]["host3"]["number"]
    assert f"set its ha_web_overlay_number: {number}." in site.refused()
    rent(site, "host1", "host2", "host3")


def test_director_and_web_server_of_their_own_come_and_go(site):
    """Beside four directors the web server is the witness."""
    router = Provider(site.cluster)
    for group, host, more in (("web", "host4", {}), ("directors", "host5", {"keepalived_priority": 250})):
        site.groups[group]["hosts"] = {**site.groups[group]["hosts"], host: values(host) | more}
    site.run()
    router.wait_for_holder("host5")
    cluster = Cluster(site.inventory)
    assert servers(cluster, FLOATING) == servers(cluster, PUBLIC["host5"]) == set(cluster.web)
    assert TOKEN not in cluster.run("host4", "cat /etc/ha-web-floating-address/settings.json")
    site.run("uninstall", "--limit=host5", uninstall_confirm=True)
    assert router.holder() == "host1"
    site.move("retired", "host4")
    cluster = rent(site, "host1", "host2", "host3")
    site.run()
    del site.groups["retired"]
    assert [site.cluster.run(host, NETWORK) for host in ("host4", "host5")] == ["", ""]
    assert len(cluster.run("host1", "wg show hawebwg peers").split()) == 2


@pytest.mark.step
def test_first_host_dies_and_is_replaced(site):
    site.cluster.unplug("host1")
    site.cluster.kill("host1")
    Provider(site.cluster).wait_for_holder("host2")
    cluster = rent(site, "host3", "host2", "host4")
    site.run()
    copies(cluster)
    cluster.python(cluster.client, people.PROGRAM, "again", people.address(cluster), site.filled)
    assert servers(cluster, PUBLIC["host4"]) == set(cluster.web)
    assert [len(cluster.run(host, "wg show hawebwg peers").split()) for host in cluster.web] == [2, 2, 2]
    assert "No finding." in site.run("audit")


def test_wrong_token_replaces_no_working_one(site):
    wrong = {**site.variables["ha_web_floating_address"], "token": "a-wrong-token"}
    said = site.refused("site", "--tags=floating_address", "--diff", "-vvv", ha_web_floating_address=wrong)
    assert "401 unauthorized" in said
    assert "a-wrong-token" not in said
    assert TOKEN not in said
    assert site.cluster.run("host2", "ha-web floating-address where").strip() == Provider(site.cluster).holder()


def test_floating_address_is_removed_and_comes_back_by_hooks(site):
    cluster, router = Cluster(site.inventory), Provider(site.cluster)
    site.variables.pop("ha_web_floating_address", None)
    assert "several A records are no failover" in site.run("site", "--tags=floating_address")
    assert cluster.run("host2", f"grep -rls {TOKEN} /etc /var/lib/ha-web; true") == ""
    assert servers(cluster, PUBLIC["host2"]) == set(cluster.web)
    router.api(holder=STRANGER)
    site.variables["ha_web_floating_address"] = HOOKS
    assert "leads to a server outside the cluster" in " ".join(site.run("site", "--tags=floating_address").split())
    assert router.holder() == STRANGER
    cluster.run("host4", "ha-web floating-address take")
    assert servers(cluster, FLOATING) == set(cluster.web)
    router.wait_for_holder("host3")


def test_release_reaches_all_servers(site):
    site.variables["ha_web_applications"][0]["source"] = str(applications.archive("wordpress", "trixie"))
    site.run("deploy")
    for host in site.groups["web"]["hosts"]:
        assert "trixie" in site.cluster.run(host, "readlink /srv/applications/blog/current")


@pytest.mark.step
def test_port_changes_and_backups_are_added_under_visitors(site):
    cluster = Cluster(site.inventory)
    site.variables["ha_web_overlay"] = {"port": 51999}
    site.variables["ha_web_backup"] = site.variables.get("ha_web_backup") or backup_server.start(cluster)
    with People(cluster, site.upload) as crowd:
        site.run()
    assert crowd.failed() == []
    assert cluster.run("host2", "wg show hawebwg endpoints").count(":51999") == 2
    log_in_anew(site, cluster)
    backup_server.wait_for_first_backup(cluster, cluster.web)
    site.run("backups", backup_now=True, prove_now=True)
    status.wait_until(cluster, "host2", "a proved backup", lambda seen: seen["backups"]["proof"])


def test_apparmor_admits_mariadb_to_its_key(site):
    assert "/etc/ha-web-database/member." in site.cluster.run("host2", PROFILE)


def test_needrestart_defers_the_services_of_the_cluster(site):
    site.cluster.run("host2", "cd /usr/sbin && for one in keepalived mariadbd; do cp -p $one new && mv new $one; done")
    deferred = site.cluster.run("host2", "needrestart -l -r a 2>&1").partition("being deferred")[2]
    assert {"keepalived.service", "mariadb.service"} <= set(deferred.split())


@pytest.mark.step
def test_uninstall_leaves_no_network_key_or_token(site):
    site.run("uninstall", uninstall_confirm=True)
    look = f"{NETWORK}; find /etc -name 'ha-web*'"
    assert [site.cluster.run(host, look) for host in site.groups["web"]["hosts"]] == ["", "", ""]
    assert "ha-web" not in site.cluster.run("host2", PROFILE)


def test_backup_comes_back_on_one_host(site):
    cluster = rent(site, "host5")
    Provider(site.cluster).api(holder="")
    site.run("backup_restore", restore_site=True)
    cluster.python(cluster.client, people.PROGRAM, "again", people.address(cluster), site.filled)
    # The floating address is the same, so the old site goes on in the repository.
    assert "(this cluster)" in cluster.run("host5", "ha-web-backup list")
