# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The database tier of the topology: its members, its VIP, and who may use it."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._misspelt import misspelt
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.declared.inventory import Inventory
from unit.support.topology_inventories import DIRECTORS, VIP, WEB, Broken, clusters_of, inventory, report_of, short

WRITER = "192.0.2.110"
HOSTS = {f"db{number}": {"ansible_host": f"192.0.2.3{number}"} for number in range(1, 6)}
SECRET = "hunter2"
SHOP = {"name": "shop", "source": "shop.zip", "database": True, "files": {".env": "DB_PASSWORD=${DB_PASSWORD}"}}
USER = 'ha_web_database_users[0] "shop"'


def members(group: str = "db1 db2 db3", groups: Any = None, hosts: Any = None, **variables: Any) -> Inventory:
    variables = {"ha_web_database_vip": WRITER, **variables}
    return short(hosts=HOSTS | (hosts or {}), groups={"database": group.split(), **(groups or {})}, **variables)


def at(vip: Any, **variables: Any) -> Inventory:
    return members(ha_web_database_vip=vip, **variables)


def arbitrated(value: Any, group: str = "db1 db2", **variables: Any) -> Inventory:
    return members(group, ha_web_database_arbitrator=value, **variables)


def user(declared: Any = ("shop", "blog"), **keys: Any) -> Inventory:
    users = [{"name": "shop", "password": SECRET, **keys}]
    return members(ha_web_databases=list(declared), ha_web_database_users=users)


def application(**keys: Any) -> Inventory:
    return members(ha_web_applications=[SHOP | keys])


def routers(declared: Inventory) -> dict[str, Any]:
    return {one.name: one for one in build(declared).virtual_routers}


@pytest.mark.parametrize(
    ("group", "arbitrator", "words"),
    [
        ("db1", None, "db1"),
        ("db1 db2", "lvs1", "db1 db2, arbitrator lvs1"),
        ("db1 db2", "db5", "db1 db2, arbitrator db5"),
        ("db1 db2 db3", None, "db1 db2 db3"),
        ("db1 db2 db3 db4", "web1", "db1 db2 db3 db4, arbitrator web1"),
        ("db1 db2 db3 db4 db5", None, "db1 db2 db3 db4 db5"),
        ("lvs1 lvs2", "web1", "lvs1 lvs2, arbitrator web1"),
        ("lvs1 web1 web2", None, "lvs1 web1 web2"),
    ],
)
def test_an_odd_number_of_votes_is_a_cluster(group: str, arbitrator: str | None, words: str) -> None:
    topology = build(arbitrated(arbitrator, group))
    assert f"database: {WRITER}:3306 on {words}" in topology.summary
    assert topology.warnings == []
    assert topology.groups["database"] == list(topology.database.members) == group.split()
    for role, hosts in (("mariadb", group.split()), ("garbd", [arbitrator] if arbitrator else [])):
        assert {name for name, node in topology.nodes.items() if role in node.roles} == set(hosts)
    assert all("keepalived" in topology.nodes[name].roles for name in group.split())
    router = topology.virtual_routers[-1]
    assert (router.own_hosts, router.preempt, router.vips) == (True, False, [f"{WRITER}/32"])


def test_three_hosts_may_do_everything() -> None:
    three = {**DIRECTORS, "lvs3": "192.0.2.13"}
    topology = build(members(" ".join(three), directors=three, web=three, ha_web_applications=[SHOP]))
    assert topology.nodes["lvs1"].tiers == ["directors", "web", "database"]
    assert [one.vips for one in topology.virtual_routers] == [[f"{VIP}/32"], [f"{WRITER}/32"]]
    assert topology.database.users[0].clients == [*three.values(), WRITER]


OWN_ROUTER = {"name": "own", "hosts": ["db4", "db5"], "vips": ["192.0.2.120"]}
NAT = {"name": "sql", "ports": [3307], "forwarding": "nat", "real_servers": ["db1:3306"], "check": "tcp"}
ERRORS = {
    "two": (members("db1 db2"), "group database: has 2 hosts", "ha_web_database_arbitrator"),
    "four": (members("db1 db2 db3 db4"), "group database: has 4 hosts", "Add a host"),
    "no members": (members(""), "the group database has no host", "Put one host into it"),
    "another group's name": (members("", {"dbservers": ["db1"]}), "has no host", "{children: {dbservers: {}}}"),
    "VIP in that group": (
        at(None, group="", groups={"db": ["db1"]}, hosts={"db1": {"ha_web_database_vip": WRITER}}),
        "has no host",
        "If db has them",
    ),
    "needless arbitrator": (arbitrated("lvs1", "db1 db2 db3"), "makes an even number", "Remove it"),
    "member arbitrates": (arbitrated("db1"), "db1 is in the group database", "Name another host"),
    "unknown arbitrator": (arbitrated("lsv1"), '"lsv1" is not one host', "Name one"),
    "two arbitrators": (arbitrated("directors"), '"directors" is not one host', "Name one"),
    "arbitrator true": (arbitrated(True), "True is not one host", "Name one"),
    "arbitrator fails": (arbitrated(Broken("x is undefined")), "its template fails", "Define what"),
    "retired arbitrator": (arbitrated("db5", groups={"retired": ["db5"]}), "db5: is in the group retired", "another"),
    "retired member": (members(groups={"retired": ["db3"]}), "db3: is in both groups", "or from database"),
    "member of IPv6": (members(hosts={"db3": {"ansible_host": "2001:db8::3"}}), "db3: needs an IPv4", "ha_web_address"),
    "member without address": (members(hosts={"db3": {}}), "db3: no IP address", "Set ha_web_address"),
    "VIP of the site": (at(VIP), f"{VIP} is the address of ha_web_vip", "Choose a free"),
    "VIP of the site, on directors": (
        arbitrated("web1", "lvs1 lvs2", ha_web_database_vip=VIP),
        "of ha_web_vip",
        "free",
    ),
    "VIP of a member": (at("192.0.2.31/24"), "is the address of db1", "moves with the writer"),
    "VIP of a web server": (at(WEB["web1"]), "is the address of web1", "members' network"),
    "VIP of a router": (at("192.0.2.120", ha_web_virtual_routers=[OWN_ROUTER]), 'routers[0] "own"', "Choose a free"),
    "VIP of the loopback": (at("127.0.0.1"), "no client can connect", "members' network"),
    "VIP of IPv6": (at("2001:db8::110"), "is an IPv6 address", "IPv4"),
    "VIP with another port": (at(f"{WRITER}:3307"), "has the port 3307", "the address alone"),
    "VIP is a network": (at("192.0.2.0/24"), "is not an IP address", "not a network"),
    "VIP is a name": (at("db.example.org"), "is not an IP address", "in numbers"),
    "VIP is true": (at(True), "is not an IP address", "in numbers"),
    "VIP is empty": (at(""), "is not an IP address", "in numbers"),
    "VIP fails": (at(Broken("x is undefined"), ha_web_databases=["shop"]), "its template fails", "Define what"),
    "VIPs differ": (members(hosts={"db2": {**HOSTS["db2"], "ha_web_database_vip": "192.0.2.111"}}), "db2 have", "once"),
    "database without VIP": (at(None, ha_web_databases=["shop"]), "has no database", "set ha_web_database_vip"),
    "application without VIP": (at(False, ha_web_applications=[SHOP]), 'applications "shop": the cluster', "Put one"),
    "arbitrator without VIP": (arbitrated("lvs1", ha_web_database_vip=None), "has no database", "Put one"),
    "balanced by NAT": (members(ha_web_virtual_services=[{"name": "web"}, NAT]), "port 3306 is", "without a virtual"),
    "the server's database": (members(ha_web_databases=["MySQL"]), "is the server's own", "Choose another"),
    "a dot": (members(ha_web_databases=["a.b"]), '"a.b" is no usable name', "letters, digits"),
    "databases as a mapping": (members(ha_web_databases={"shop": {}}), "not a list", "Write a list"),
    "twice, in another case": (members(ha_web_databases=["shop", "Shop"]), "have the same name", "its own name"),
    "encoding": (members(ha_web_databases=[{"name": "a", "encoding": "utf8"}]), "unknown key", "Write collation"),
    "state": (members(ha_web_databases=[{"name": "a", "state": "absent"}]), "unknown key", "is ever dropped"),
    "no collation": (members(ha_web_databases=[{"name": "a", "collation": "utf8"}]), "not a collation", "utf8mb4_bin"),
    "user of a wrong database": (user(["a.b"], databases="a.b"), "is no usable name", "letters, digits"),
    "user of no database": (user([]), f'{USER}: the database "shop" is not declared', "in databases: [...]"),
    "user of a misspelt one": (user(databases="Shop"), '"Shop" is not declared', "Did you mean shop?"),
    "user of all": (user(databases="*.*"), '"*.*" is not declared', "Add it to ha_web_databases"),
    "no databases": (user(databases=""), "databases is empty", "Name one"),
    "databases with privileges": (user(databases={"shop": "ALL"}), "is not a list of names", "databases: [shop]"),
    "root": (user(name="root"), "is the server's own", "Choose another"),
    "no password": (user(password=None), f"{USER}: has no password", "in quotes"),
    "a number as password": (user(password=1234), "is not text", "in quotes"),
    "pass": (user(password=None, **{"pass": SECRET}), 'unknown key "pass"', "Write password"),
    "a comma in the password": (user(password="x", **{SECRET: None}), "a key without a value", "in quotes"),
    "no space after the colon": (user(password=None, **{f"password:{SECRET}": None}), "without a value", "a space"),
    "user as text": (members(ha_web_database_users=[f"shop:{SECRET}"]), "is not a mapping", "Write {name"),
    "one user, no list": (members(ha_web_database_users={"name": "a", "password": SECRET}), "not a list", "Write a"),
    "priv": (user(priv="shop.*:ALL"), 'unknown key "priv"', "privileges: [...]"),
    "hosts": (user(hosts=["%"]), 'unknown key "hosts"', "Write clients"),
    "a privilege of the server": (user(privileges="SUPER"), 'unknown privilege "SUPER"', "Use one of"),
    "no clients": (user(clients=[]), "has no clients", "Name the hosts"),
    "empty clients": (user(clients=""), "has no clients", "Name the hosts"),
    "a wildcard": (user(clients="192.0.2.%"), '"192.0.2.%" is no host or group', "without %"),
    "a misspelt client": (user(clients=["wbe1"]), '"wbe1" is no host or group', "Write web1"),
    "host bits": (user(clients="192.0.2.5/24"), "no network", "without host bits"),
    "clients of IPv6": (user(clients="2001:db8::/64"), "is of IPv6", "IPv4 addresses"),
    "an application's user": (
        members(ha_web_applications=[SHOP], ha_web_database_users=[{"name": "shop", "password": SECRET}]),
        'have the same user "shop"',
        "are made for it",
    ),
    "the kind of database": (application(database="mysql"), "is the server's own", "the key database"),
    "a login": (application(database={"name": "a", "password": SECRET}), "neither true nor a name", "database: true"),
    "an address": (application(database=f"mysql://a:{SECRET}@db/a"), "is no usable name", "letters, digits"),
    "applications differ": (
        members(ha_web_applications=[SHOP], hosts={"web2": {"ha_web_applications": []}}),
        "have different values",
        "Set it once",
    ),
}


@pytest.mark.parametrize(("declared", "words", "remedy"), ERRORS.values(), ids=ERRORS)
def test_a_mistake_is_one_error(declared: Inventory, words: str, remedy: str) -> None:
    said = report_of(declared)
    assert said.startswith("1 error"), said
    _count, problem, advice = said.splitlines()
    assert words in problem
    assert remedy in advice
    assert SECRET not in said


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((at(vip), members()) for vip in (f"{WRITER}/24", f"{WRITER}:3306", [WRITER], f" {WRITER}\n")),
        *((at(word), at(False)) for word in ("False", "no", "off", 0)),
        *((arbitrated(host), arbitrated("lvs1")) for host in (["lvs1"], DIRECTORS["lvs1"], " lvs1 ")),
        (arbitrated("witness", groups={"witness": ["lvs1"]}), arbitrated("lvs1")),
        *((arbitrated(word, "db1"), members("db1")) for word in ("", [], False, "false", "None")),
        *(
            (members(ha_web_databases=listed), members(ha_web_databases=["shop", "blog"]))
            for listed in ("shop,blog", "[shop, blog]", [{"name": "shop"}, {"name": "blog", "collation": ""}])
        ),
        *((user(privileges=word), user()) for word in ("all", "All Privileges", ["SELECT", "ALL"])),
        *(
            (user(privileges=listed), user(privileges=["SELECT", "LOCK TABLES"]))
            for listed in ("select,lock tables", ["Select, lock_tables", "SELECT"])
        ),
        (user(databases="shop, blog"), user(databases=["shop", "blog"])),
        *((user(clients=x), user()) for x in ("web", "web1 web2", "[web1, web2]", list(WEB.values()), ["web", "web1"])),
        (user(clients="192.0.2.0/255.255.255.0"), user(clients=["192.0.2.0/24"])),
        *((application(database=word), application()) for word in ("True", "yes", 1, "1", "shop")),
        *((application(database=word), application(database=None)) for word in (False, "False", "no", 0, "", "none")),
    ],
)
def test_it_means_the_same(typed: Inventory, meant: Inventory) -> None:
    assert build(typed).as_dict() == build(meant).as_dict()


@pytest.mark.parametrize(("vip", "warnings"), [(None, 1), (False, 0)])
def test_a_group_of_the_user_is_left_alone(vip: Any, warnings: int) -> None:
    """Its two hosts need no arbitrator and no address."""
    topology = build(at(vip, group="db1 db2", hosts={"db2": {}})).as_dict()
    assert len(topology["warnings"]) == warnings
    assert {**topology, "warnings": []} == build(short()).as_dict()


def test_a_group_of_the_user_may_be_balanced_and_have_a_router() -> None:
    services = [{"name": "web"}, {"name": "sql", "ports": [3306], "real_servers": "database"}]
    own = [OWN_ROUTER | {"hosts": "database"}]
    assert not report_of(at(None, ha_web_virtual_services=services, ha_web_virtual_routers=own))


@pytest.mark.parametrize("vrid", [1, 51, 155, 156, 157, 255])
def test_no_router_shifts_the_vrid_of_another(vrid: int) -> None:
    own = {"ha_web_virtual_routers": [OWN_ROUTER], "ha_web_vrid": vrid}
    both = {name: one.vrid for name, one in routers(members(**own)).items()}
    assert len(set(both.values())) == 3
    for fewer in (members(ha_web_vrid=vrid), at(False, **own)):
        assert {name: one.vrid for name, one in routers(fewer).items()}.items() < both.items()


@pytest.mark.parametrize(("interval", "own"), [(None, 0.3), (1, 1)])
def test_adverts_are_no_faster_than_is_of_use(interval: Any, own: float) -> None:
    assert routers(members(ha_web_advert_interval=interval))["ha_web_database"].advert_int_s == own


@pytest.mark.parametrize(
    ("declared", "far"),
    [
        (at("192.0.3.110"), ["db1, db2 and db3"]),
        (at("192.0.3.110/23"), []),
        (at(f"{WRITER}/28"), ["db1, db2 and db3"]),
        (members(hosts={"db3": {"ansible_host": "198.51.100.3"}}), ["db3"]),
        (at("198.51.100.110", group="db3", hosts={"db3": {"ansible_host": "198.51.100.3"}}), []),
    ],
)
def test_members_far_from_the_vip_are_told(declared: Inventory, far: list[str]) -> None:
    assert [one.partition(":")[0] for one in build(declared).warnings] == far


@pytest.mark.parametrize(
    ("clients", "addresses"),
    [
        (None, list(WEB.values())),
        (["db5", "10.0.0.0/8", "10.1.1.1/32"], ["192.0.2.35", "10.0.0.0/8", "10.1.1.1"]),
        ("db1", ["192.0.2.31", WRITER]),
        ("192.0.2.31", ["192.0.2.31", WRITER]),
    ],
)
def test_clients_are_addresses(clients: Any, addresses: list[str]) -> None:
    topology = build(user(clients=clients))
    assert topology.database.users[0].clients == addresses
    assert not any(node.roles for name, node in topology.nodes.items() if name == "db5")
    assert SECRET not in json.dumps(topology.as_dict())


def test_ports_are_open_to_those_that_need_them() -> None:
    def opened(declared: Inventory, host: str) -> list[Any]:
        return [(x.ports, x.sources) for x in build(declared).nodes[host].openings if x.purpose == "database"]

    declared = arbitrated("lvs1", ha_web_applications=[SHOP])
    assert opened(declared, "db1") == [
        (["3306", "4567", "4568", "4444"], ["192.0.2.32", DIRECTORS["lvs1"]]),
        (["3306"], list(WEB.values())),
    ]
    assert opened(declared, "lvs1") == [(["4567"], ["192.0.2.31", "192.0.2.32"])]
    assert opened(declared, "web1") == []
    # No sources would be anyone.
    assert opened(members("db1"), "db1") == []


def test_applications_get_a_database_and_a_user() -> None:
    keys = [{"name": "my.shop"}, {"name": "b", "database": "both"}, {"name": "c", "database": "both"}]
    declared = [SHOP | one | {"server_names": f"{one['name']}.example"} for one in keys]
    found = build(
        members(ha_web_applications=declared, ha_web_databases=[{"name": "both", "collation": "UTF8MB4_BIN"}])
    )
    assert [(x.name, x.collation) for x in found.database.databases[:-1]] == [("both", "utf8mb4_bin"), ("my_shop", "")]
    assert [(x.name, x.databases) for x in found.database.users] == [
        (x, [x]) for x in ("my_shop", "both", "ha_web_sessions")
    ]


@pytest.mark.parametrize(
    ("database", "files", "words"),
    [
        (True, {}, "none of its files has ${DB_PASSWORD}"),
        (True, {".env": "DB_USERNAME=${DB_USERNAME}\nP=${DB_PASSWORD}"}, "${DB_USERNAME} in .env is not filled in"),
        (True, {".env": "H=${db_host}\nP=${DB_PASSWORD}"}, "${db_host} in .env is not filled in"),
        (True, {".env": "DB_PORT=3306\nURL=a:${DB_PASSWORD}@${DB_HOST}:${DB_PORT}"}, ""),
        (False, {"config.php": "<?php define('DB_HOST', '${DB_HOST}');"}, "Write database: true"),
        (False, {"config.php": '<?php $DB_HOST = "a"; $dsn = "${DB_HOST}";'}, ""),
        (False, {".env": "URL=mysql://${DB_USER}@${DB_HOST}"}, ""),
    ],
)
def test_placeholders_that_stay_are_told(database: bool, files: dict[str, str], words: str) -> None:
    warnings = build(application(database=database, files=files)).warnings
    assert [words in one for one in warnings] == ([True] if words else [])


def two(first: Any, second: Any, **more: Any) -> Inventory:
    a, b = {"ha_web_vip": VIP, **first}, {"ha_web_vip": "192.0.2.200", "ha_web_vrid": 61, **second}
    hosts = {"lvs1": a, "web1": a, "db1": HOSTS["db1"] | a, "lvs2": b, "web2": b, "db2": HOSTS["db2"] | b}
    return inventory(hosts=hosts | more, groups={"database": ["db1", "db2"]})


def test_each_cluster_has_its_own() -> None:
    own = {"ha_web_database_vip": WRITER, "ha_web_applications": [SHOP]}
    first, second = clusters_of(two(own, own | {"ha_web_database_vip": "192.0.2.210"}))
    assert [list(one.database.members) for one in (first, second)] == [["db1"], ["db2"]]
    assert [one.database.users[0].clients for one in (first, second)] == [[WEB["web1"]], [WEB["web2"]]]
    assert [list(one.database.members) for one in clusters_of(two(own, {}))] == [["db1"], []]
    assert f"{WRITER}: belongs to the clusters" in report_of(two(own, own))


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((f"ha_web_{x}", "ha_web_database_vip") for x in ("db_vip", "mysql_vip", "database_ip", "databse_vip")),
        *((f"ha_web_{x}", "ha_web_database_arbitrator") for x in ("arbitrator", "db_arbiter")),
        *((f"ha_web_{x}", "ha_web_database_users") for x in ("db_users", "database_user")),
        *((f"ha_web_{x}", "ha_web_databases") for x in ("database", "dbs")),
        # Of the roles with which people have made their database.
        ("mysql_users", "ha_web_database_users"),
        ("mysql_databases", "ha_web_databases"),
        ("db_vip", ""),
    ],
)
def test_guessed_names_are_told(typed: str, meant: str) -> None:
    assert [one.split()[-1] for one in misspelt([typed])] == ([f"{meant}?"] if meant else [])
