# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
namespace: lvs
name: ha_web
version: 0.6.0
readme: README.md
authors:
  - The lvs.ha_web authors
description: The highly available web stack of LVS (IPVS), keepalived, nginx, apache and php, deployed and proved.
license:
  - GPL-3.0-or-later
tags: [linux, networking, infrastructure, ha, loadbalancer, lvs, ipvs, keepalived, nginx, apache, php, nfs]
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
