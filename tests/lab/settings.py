# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the lab is made of and where it keeps things: the one place for each of these facts."""

from __future__ import annotations

import os
from pathlib import Path

REPO = Path(__file__).resolve().parents[2]
BUILD = REPO / "build"
IN_NODES = REPO / "tests/lab/in_nodes"
BYTECODE_CACHE = IN_NODES / "sitecustomize.py"

# Built once and kept between runs, clones and branches.
CACHE = Path(
    os.environ.get("HA_WEB_CACHE") or Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ha-web-lab"
)
# Another name gives a second embedded engine beside the first (the engine's own test does so).
NAME = os.environ.get("HA_WEB_LAB", "ha-web-lab")
SECOND = f"{NAME}-two"  # what needs no times, beside the first: commands/lanes.py
# Of the running embedded engine: sockets, logs, process ids.
RUN = Path("/run", NAME)

# Debian's archive; empty: the one that this machine's apt uses.
MIRROR = os.environ.get("HA_WEB_MIRROR", "")

# `make up` needs nodes of one release, with all packages; the tests need more.
ONLY_UP = bool(os.environ.get("HA_WEB_ONLY_UP"))
# Of `make soak`: as many requests as show what is rare.
SOAK = bool(os.environ.get("HA_WEB_SOAK"))
# Whether times are held against the product's bounds. Elsewhere tests assert what happens, with limits that a busy
# machine meets: so many seconds beyond a bound, and so many times as long a wait.
EXACT = (SOAK or ONLY_UP) and not os.environ.get("HA_WEB_BUSY")
SLACK_S, WAIT_FACTOR = (0, 1) if EXACT else (3, 3)

# The nodes' Debian releases: those with even numbers run the second one, unless one release is wanted for all.
RELEASES = tuple(os.environ.get("HA_WEB_RELEASE", "bookworm" if ONLY_UP else "bookworm trixie").split())
# What images hold: only a minimal installation, or what the roles install as well.
KINDS = ("stack",) if ONLY_UP else ("stack", "bare")

# Of the embedded engine's kernel. That of Debian 13 is half as fast, and does not load the rebuilt nftables.
KERNEL_RELEASE = "sid"
GUEST_RELEASE = "trixie"
GUEST_DISK_GIB = 24
GUEST_MEMORY_MIB = (3072, int(os.environ.get("HA_WEB_MEMORY", "8192")))  # least and most
# A busy machine must not look like an outage: the embedded engine goes before all others.
ENGINE_NICENESS = -10
# The one core that it runs on; empty: uml.pin chooses.
ENGINE_CORE = os.environ.get("HA_WEB_CORE", "")
# Nodes share that core. Under load they need more than Ansible's 10 s to log in and to start sudo or Python.
LOGIN_TIMEOUT_S = 60

# The lab's own network namespace; nothing of this is routed on the machine itself.
NETNS = NAME
TAP = "hwtap0"
TAP_ADDRESS = "10.87.0.1"
GUEST_ADDRESS = "10.87.0.2"
NODE_NETWORKS = "10.88.0.0/14"
DOCKER_PORT = 2375
APT_PROXY_PORT = 3142  # in the namespace
APT_CACHE_PORT = int(os.environ.get("HA_WEB_APT_CACHE_PORT", "13142"))  # on the machine's loopback

# Forwarded from the machine's loopback to the cluster's VIP, for a browser.
BROWSER_PORT = int(os.environ.get("HA_WEB_BROWSER_PORT", "8088"))

FREE_DISK_GIB = 8

# Packages of a node: bare is what a minimal installation has; stack adds what the roles install,
# for scenarios whose subject is not the installation.
NODE_BARE = (
    "systemd-sysv",
    "dbus",
    "iproute2",
    "python3",
    "python3-apt",
    "ca-certificates",
    "procps",
    "kmod",
    "curl",
)
NODE_STACK = (
    "ipvsadm",
    "keepalived",
    "nginx-light",
    "apache2",
    "ssl-cert",
    "php-fpm",
    "php-apcu",
    "php-redis",
    "php-memcached",
    *("php-mysql", "php-curl", "php-gd", "php-imagick", "php-intl", "php-mbstring", "php-xml", "php-zip"),
    "redis-server",
    "memcached",
    "nfs-kernel-server",
    "glusterfs-server",
    "mariadb-server",
    "mariadb-backup",
    "galera-arbitrator-4",
    "python3-pymysql",
    "nftables",
    "wireguard-tools",
    "tcpdump",
    "prometheus",
    "prometheus-node-exporter",
    "prometheus-nginx-exporter",
    "prometheus-apache-exporter",
    "python3-flask",
    "gunicorn",
    "python3-prometheus-client",
    "logrotate",
    *("restic", "zstd", "uacme", "pebble"),
    *("openssh-server", "sudo"),
)
