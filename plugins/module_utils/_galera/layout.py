# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Where a member of the database keeps things, and its ports."""

from __future__ import annotations

CLIENT_PORT = 3306
# Replication, transfer of the transactions that a member has missed (IST), and of all data (SST).
MEMBER_PORTS = (4567, 4568, 4444)

DATA = "/var/lib/mysql"
SOCKET = "/run/mysqld/mysqld.sock"
PROVIDER = "/usr/lib/galera/libgalera_smm.so"
FOLDER = "/etc/ha-web-database"
RUN = "/run/ha-web-database"
# What the programs of a member know of the cluster.
MEMBER = f"{FOLDER}/member.json"
SECRETS = {"secret": f"{FOLDER}/secret", "key": f"{FOLDER}/member.key", "certificate": f"{FOLDER}/member.crt"}
# Which passwords were renewed; a copy of what the database says.
RENEWALS = f"{FOLDER}/renewals.json"
# keepalived gives the VIP only to a member where this holds 0.
TRACK_FILE = f"{RUN}/unfit"
# The next start founds the cluster, and removes this file.
BOOTSTRAP = f"{RUN}/bootstrap"
# For a minute from its creation the member does not take the VIP.
STANDBY = f"{RUN}/standby"
# Why the server has not started yet.
WAITING = f"{RUN}/waiting"
FIGURES = f"{RUN}/database.prom"
# The addresses that may connect.
FILTER = f"{FOLDER}/filter.nft"
ARBITRATOR = "/etc/ha-web-garbd"
# What an import has replaced. It is the user's, and nothing here deletes it.
OVERWRITTEN = "/var/backups/ha-web"

# The collection's own database, and the user as which members ask each other.
OWN_DATABASE = "ha_web"
MEMBER_USER = "ha_web_member"
IMPORT_USER = "ha_web_import"
# Begins the name of the database that a dump is loaded into, and of the user who does that.
STAGING = "ha_web_staging_"
# Where web servers claim scheduled tasks, as a user of the same name.
SCHEDULER_DATABASE = "ha_web_scheduler"
# The same for PHP's sessions.
SESSIONS_DATABASE = "ha_web_sessions"
NOT_BACKED_UP = (SCHEDULER_DATABASE, SESSIONS_DATABASE)
# Backups are made as this user. A dump has the routines only if it can read their table.
BACKUP_USER, ROUTINES = "ha_web_backup", "mysql.proc"
SYSTEM_DATABASES = ("mysql", "sys", "performance_schema", "information_schema")
# In wsrep_mode. A member then refuses to change rows that Galera would not replicate, except in temporary tables.
ONLY_INNODB = "DISALLOW_LOCAL_GTID"
# Begins the line of a dump that has a table's name and checksum, as JSON.
CHECKSUM_MARK = b"-- Table, rows and checksum: "
# Engines whose rows are elsewhere, and in no dump.
WITHOUT_ROWS = ("MRG_MYISAM", "MERGE", "FEDERATED", "BLACKHOLE", "CONNECT", "SPIDER", "SPHINX", "OQGRAPH")
