# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
namespace: lvs
name: ha_web
version: 0.7.0
readme: README.md
authors:
  - The lvs.ha_web authors
description: A highly available WordPress or PHP site on three Debian hosts, rented or your own, with LVS and
  keepalived, nginx, Apache, MariaDB Galera, replicated storage, HTTPS, mail, backups, updates and a monitor.
license:
  - GPL-3.0-or-later
tags: [linux, networking, infrastructure, database, storage, ha, loadbalancer, lvs, ipvs, keepalived, nginx, apache,
       php, wordpress, mariadb, galera, nfs, glusterfs, backup]
# Galaxy requires one. This one is a placeholder: set it before the first publication.
repository: https://github.com/lvs/ha_web
build_ignore:
  # The project's own: the lab, its tests and its tools.
  - .ansible-lint
  - .ci
  - .collections
  - .config
  - .github
  - .gitignore
  - .yamllint
  - LICENSES
  - Makefile
  - REUSE.toml
  - ansible.cfg
  - changelogs
  - docs/architecture.md
  - docs/developing.md
  - inventories/lab
  - inventories/wordpress
  - molecule
  - pyproject.toml
  - requirements.txt
  - requirements.yml
  - tests
  # What they leave behind.
  - .ansible
  - .cache
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - .venv
  - build
  - "*.tar.gz"
  - "**/__pycache__"
