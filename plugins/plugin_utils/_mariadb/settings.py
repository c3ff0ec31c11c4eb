# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The settings of a member: those that the cluster needs, those sized for the host, and the user's."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ...module_utils._galera.layout import DATA, ONLY_INNODB, PROVIDER, SECRETS
from .._fields import Problems, escaped, quote_name
from .._sizing import buffer_pool_mib, database_connections

CLUSTER_NAME = "ha_web"
_NAME = re.compile(r"[a-z][a-z0-9_]*")
_PREFIXES = re.compile(r"^(loose_|skip_|disable_|enable_)+")
_OPTION = re.compile(r"[a-z_]+(\.[a-z_0-9]+)*")
_OURS = "Remove it: the role sets it."
_UNSAFE = "Remove it: with it a member could lose data, or serve outside the cluster."
_REFUSED = {
    **dict.fromkeys(("wsrep_on", "wsrep_provider", "wsrep_cluster_name", "wsrep_cluster_address"), _OURS),
    **dict.fromkeys(("wsrep_node_name", "wsrep_node_address", "wsrep_node_incoming_address"), _OURS),
    **dict.fromkeys(("wsrep_sst_donor", "wsrep_sst_method", "port", "socket", "user"), _OURS),
    **dict.fromkeys(("wsrep_new_cluster", "wsrep_start_position", "wsrep_recover"), _UNSAFE),
    "datadir": "Remove it, and mount the disk at /var/lib/mysql.",
    "wsrep_provider_options": "Write them in mariadb_galera_options.",
}
_REFUSED_OPTIONS = {
    **dict.fromkeys(("pc.bootstrap", "pc.ignore_sb", "pc.ignore_quorum", "pc.weight"), _UNSAFE),
    **dict.fromkeys(("socket.ssl", "socket.ssl_key", "socket.ssl_cert", "socket.ssl_ca", "socket.dynamic"), _OURS),
}


def for_cluster(topology: Mapping[str, Any], memory_mib: int, beside_php: bool) -> dict[str, str]:
    """Return the settings that depend on the host and on the applications."""
    return {
        "innodb_buffer_pool_size": f"{buffer_pool_mib(memory_mib, beside_php)}M",
        "max_connections": str(database_connections(topology)),
    }


def transport(problems: Problems, timeout: Any, key: str, certificate: str) -> dict[str, str]:
    """Galera's options that an arbitrator has as well."""
    suspect_timeout = problems.seconds("mariadb_suspect_timeout", "", timeout, (1, 60), 3)
    return {
        "evs.keepalive_period": f"PT{suspect_timeout / 5:g}S",
        "evs.inactive_check_period": "PT0.1S",
        "evs.join_retrans_period": "PT0.25S",
        # Below the suspect timeout: a dead link is bypassed before its ends evict each other and break the quorum.
        "gmcast.peer_timeout": f"PT{suspect_timeout * 0.6:g}S",
        "evs.suspect_timeout": f"PT{suspect_timeout:g}S",
        "evs.inactive_timeout": f"PT{max(15, 3 * suspect_timeout):g}S",
        "socket.ssl": "yes",
        "socket.ssl_key": key,
        "socket.ssl_cert": certificate,
        "socket.ssl_ca": certificate,
    }


def joined(options: Mapping[str, str]) -> str:
    return ";".join(f"{name}={value}" for name, value in options.items())


def settings(
    problems: Problems, role: Mapping[str, Any], host: str, address: str, sized: Mapping[str, str]
) -> dict[str, str]:
    """Return the lines of the option file, their values as it must have them."""
    options = transport(problems, role["suspect_timeout"], SECRETS["key"], SECRETS["certificate"])
    options |= _given(problems, "mariadb_galera_options", role["galera_options"], _OPTION, _REFUSED_OPTIONS)
    own = {
        "datadir": DATA,
        "bind_address": "0.0.0.0",
        "skip_name_resolve": "ON",
        **sized,
        "max_allowed_packet": "64M",
        # The rows and sessions that a dead web server has locked are free after 15 s.
        "tcp_keepalive_time": "3",
        "tcp_keepalive_interval": "3",
        "tcp_keepalive_probes": "4",
        # A session that turned it off alone would create a wide table that the others refuse, and be voted out.
        "innodb_strict_mode": "OFF",
        # A client that connects while a crash is reported begins a shutdown, which forgets who was in the cluster.
        "stack_trace": "OFF",
        "character_set_server": "utf8mb4",
        "collation_server": "utf8mb4_general_ci",
        # Since 11.5 a table would get another collation than on older members.
        "loose_character_set_collations": "utf8mb4=utf8mb4_general_ci,utf8mb3=utf8mb3_general_ci",
        "ssl_key": SECRETS["key"],
        "ssl_cert": SECRETS["certificate"],
        "binlog_format": "ROW",
        # Otherwise only an administrator could create triggers and functions. That guards replication by statement.
        "log_bin_trust_function_creators": "ON",
        "innodb_autoinc_lock_mode": "2",
        "wsrep_on": "ON",
        "wsrep_provider": PROVIDER,
        "wsrep_provider_options": joined(options),
        # With that plugin of MariaDB 11 the watcher could not change one of them.
        "loose_plugin_wsrep_provider": "OFF",
        "wsrep_cluster_name": CLUSTER_NAME,
        "wsrep_node_name": host,
        "wsrep_node_address": address,
        "wsrep_node_incoming_address": address,
        # Unlike rsync it lets the donor serve meanwhile.
        "wsrep_sst_method": "mariabackup",
        "wsrep_sst_auth": "mysql:",
    }
    given = _given(problems, "mariadb_settings", role["settings"], _NAME, _REFUSED)
    if given.get("character_set_server", "utf8mb4").lower() != "utf8mb4":
        del own["collation_server"]
    own |= given
    # Not REPLICATE_MYISAM, which loses the rows of prepared statements. STRICT_REPLICATION and enforce_storage_engine
    # refuse work on temporary tables.
    own["wsrep_mode"] = ",".join(filter(None, [given.get("wsrep_mode"), ONLY_INNODB]))
    return {name: value if re.fullmatch(r"[\w./-]+", value) else escaped(value) for name, value in own.items()}


def _given(
    problems: Problems, variable: str, values: Mapping[str, Any], form: re.Pattern[str], refused: Mapping[str, str]
) -> dict[str, str]:
    found = {}
    for written, value in (values or {}).items():
        name = str(written).strip().lower().lstrip("-").replace("-", "_")
        text = ("ON" if value else "OFF") if isinstance(value, bool) else "ON" if value is None else str(value)
        if remedy := refused.get(_PREFIXES.sub("", name)):
            problems.add(variable, f"{name} cannot be set here.", remedy)
        elif not form.fullmatch(name):
            problems.add(variable, f"{quote_name(written)} is not the name of a setting.", "Write {name: value}.")
        elif isinstance(value, (list, dict)) or not text.isprintable() or (form is _OPTION and ";" in text):
            problems.add(variable, f"{name} is not one value on one line.", "Write it as in MariaDB's manual.")
        else:
            found[name] = text
    return found
