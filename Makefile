# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A thin face over the real commands; `make` lists them.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.PHONY: help venv up wordpress proof kills rehearse status shell down engine-up engine-down engine-status \
        readmes docs lint unit page-test sanity ee-test engine-test integration database-test \
        bench bench-ipvs bench-topology bench-faults bench-web bench-balancer bench-php bench-pages bench-backup \
        bench-visits bench-overlay bench-idle bench-runs release-check molecule molecule-all \
        again soak test jobs newcomer release clean-cache
LAB := PYTHONPATH=tests .venv/bin/python -m lab
# Those tests also look at pages in a browser.
molecule molecule-all again soak release-check page-test test: export HA_WEB_TESTS := 1
# A scenario, and at the very end what failed in it.
FAILED = build/failures/$(SCENARIO)
# Pure as well, but in a browser, or in promtool.
PAGE_TESTS := tests/unit/roles/monitor/page tests/unit/roles/monitor/prometheus
# The checks beside the scenarios.
QUICK := lint unit docs sanity page-test ee-test database-test
WITH_ENGINE := engine-test integration
# What makes the documentation; ansible-core is that of .venv.
DOCS := build/venv-docs
# A cluster to look at needs less than the tests do.
up wordpress proof kills rehearse status shell down bench-balancer jobs: export HA_WEB_ONLY_UP := 1
# The full rate of requests.
bench-faults: export HA_WEB_SOAK := 1
# The limits of make test, also for a part that runs alone.
release-check: export HA_WEB_BUSY := 1
NODE ?= lvs1
SCENARIO ?= default
RUNS ?= 5
KILL ?= keepalived
INVENTORY ?= inventories/lab

help: ## this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## /{printf "  make %-14s %s\n", $$1, $$2}' Makefile

venv:
	@tests/lab/bootstrap

up: ## a real cluster on this machine, deployed by playbooks/site.yml, with proof of failover
	@tests/lab/bootstrap "[1/5] packages   "
	@$(LAB) up

wordpress: ## WordPress on three hosts on this machine; one loses power while posts are written
	@tests/lab/bootstrap "[1/5] packages   "
	@$(LAB) wordpress

proof: venv ## the proof again, on the running cluster
	@$(LAB) proof

kills: venv ## the master director killed and restored five times; all outages
	@$(LAB) kills

rehearse: venv ## a failover rehearsed, with a report in build/rehearsals: make rehearse KILL=keepalived|interface|host
	@$(LAB) run .venv/bin/ansible-playbook -i inventories/lab playbooks/rehearse_failover.yml \
	  -e rehearse_confirm=true -e rehearse_out=build/rehearsals -e rehearse_kill=$(KILL)

status: venv ## the cluster at a glance
	@$(LAB) status

shell: venv ## a shell in a node: make shell NODE=lvs1
	@$(LAB) shell $(NODE)

down: venv ## remove the cluster and stop the embedded engine
	@$(LAB) down

engine-up: venv ## start the engine (idempotent)
	@$(LAB) engine-up

engine-down: venv ## stop the embedded engine and leave nothing behind
	@$(LAB) engine-down

engine-status: venv ## which engine, and how to reach it
	@$(LAB) engine-status

readmes: venv ## the tables of variables in the roles' READMEs, from their argument_specs
	@.venv/bin/python tests/readmes.py

docs: $(DOCS)/complete ## the documentation as a site in build/docs/html; links that lead nowhere fail
	@PATH=$(CURDIR)/$(DOCS)/bin:$(CURDIR)/.venv/bin:$$PATH PYTHONPATH=tests $(DOCS)/bin/python -m docsite.build

$(DOCS)/complete: tests/docsite/requirements.txt | venv
	@.venv/bin/python -m venv --clear $(DOCS)
	@$(DOCS)/bin/pip install --disable-pip-version-check -r $< >$(DOCS)/pip.log 2>&1 || \
	  { tail -n 15 $(DOCS)/pip.log; exit 1; }
	@touch $@

lint: venv ## ansible-lint, yamllint, ruff, mypy, spelling, licences, changelog, specs = defaults, READMEs
	@.venv/bin/python tests/lint.py

unit: venv ## the pure parts (5 minutes)
	@.venv/bin/python -m pytest --numprocesses=$$(($$(nproc) + 1)) tests/unit $(addprefix --ignore=,$(PAGE_TESTS))

page-test: venv ## the monitor's page in a browser, its alerts in promtool (3 minutes)
	@.venv/bin/python -m pytest $(PAGE_TESTS)

sanity: venv ## ansible-test's checks that need nothing but Python
	@PYTHONPATH=tests .venv/bin/python tests/sanity.py

ee-test: venv ## the execution environment without its image: its context, its packages, and the collection in them (a minute)
	@.venv/bin/python -m pytest tests/execution_environment.py

engine-test: venv ## the life of the embedded engine, beside one that may be running
	@$(LAB) build
	@PYTHONPATH=tests .venv/bin/python -m pytest tests/engine.py

integration: venv ## the modules on the real kernel, keepalived.conf in keepalived: make integration ARGS="-k scheduler"
	@$(LAB) integration $(ARGS)

database-test: venv ## imports, backups, proofs and restores on Galera members of each release: make database-test ARGS="-k view"
	@$(LAB) database $(ARGS)

bench: venv ## the cluster deployed by stock Ansible and run again, beside 0.5.0, a peer and keepalived's own times (two hours)
	@$(LAB) run .venv/bin/python -m lab.bench.site --inventory molecule/default/inventory --out build/bench-site

bench-ipvs: venv ## large IPVS tables beside ipvsadm and pyroute2: times, memory, messages (7 minutes)
	@$(LAB) bench-ipvs

bench-topology: venv ## 3,000 real servers from the inventory to keepalived's table: times, memory, growth
	@$(LAB) bench-topology

bench-faults: venv ## every fault RUNS times: median and worst outage beside the bound (an hour)
	@$(LAB) run molecule converge -s faults
	@$(LAB) run .venv/bin/python -m lab.faults --inventory molecule/faults/inventory --out build/faults --runs $(RUNS)

bench-web: venv ## what LVS, nginx, apache, PHP and TLS cost a request, as ratios; a run without changes by role (8 minutes)
	@$(LAB) run molecule converge -s web -- --extra-vars '{"ha_web_firewall": false}'
	@PYTHONPATH=tests .venv/bin/python -m lab.bench.web --inventory molecule/web/inventory --out build/bench-web

bench-balancer: venv ## what LVS costs beside HAProxy, on the cluster of make up or of INVENTORY=folder (6 minutes)
	@PYTHONPATH=tests .venv/bin/python -m lab.bench.balancer --inventory $(INVENTORY) --out build/bench-balancer

bench-php: venv ## what the opcode cache gains and costs, as ratios (6 minutes)
	@$(LAB) run molecule converge -s web
	@PYTHONPATH=tests .venv/bin/python -m lab.bench.php --inventory molecule/web/inventory --out build/bench-php

bench-pages: venv ## WordPress through the VIP, with and without its cache, beside Debian's nginx and PHP-FPM (12 minutes)
	@$(LAB) run .venv/bin/python -m lab.bench.pages --inventory tests/lab/bench/wordpress --out build/bench-pages

bench-visits: venv ## CPU time of pictures, visits, sessions and uploads on three hosts, beside one plain server (30 minutes)
	@$(LAB) run .venv/bin/python -m lab.bench.visits $(ARGS)

bench-overlay: venv ## what the overlay of rented hosts costs a visit, beside a cluster without it (an hour)
	@$(LAB) run .venv/bin/python -m lab.bench.overlay

bench-idle: venv ## CPU time and memory of our services on idle hosts, beside a release: make bench-idle ARGS="--release 0.5.0"
	@$(LAB) run .venv/bin/python -m lab.bench.idle $(ARGS)

bench-runs: venv ## site and audit without a change on three hosts, by stock Ansible, beside release 0.5.0 (30 minutes)
	@$(LAB) run .venv/bin/python -m lab.bench.runs $(ARGS)

bench-backup: venv ## import, backup, proof and restore beside the bare tools: make bench-backup ARGS="--sizes 1 --no-s3"
	@PYTHONPATH=tests:.collections .venv/bin/python -m lab.bench.backup $(ARGS)

molecule: venv ## one scenario: make molecule SCENARIO=default
	@rm -f $(FAILED); $(LAB) run molecule test -s $(SCENARIO) || { cat $(FAILED) 2>/dev/null; exit 1; }

molecule-all: venv ## all scenarios: those that take no times beside the others, where there is room
	@$(LAB) lanes

again: venv ## one test that has failed, its cluster deployed first where it is not up, and left up: make again TEST=...
	@$(LAB) again "$$TEST" $$SCENARIO

soak: venv ## repeats, long runs and variants, in parts of about an hour: make soak PART=faults
	@$(LAB) soak "$(PART)"

release-check: venv ## all scenarios, sanity, database-test, and the soaks that guard data and promises; PART=list shows what has passed
	@$(LAB) release-check $(PART)

test: venv ## all that must pass before a merge
	@echo "unit tests and the engine's life, beside each other; each is shown when it has ended"
	@$(MAKE) --no-print-directory --jobs=2 --output-sync=target unit engine-test
	@$(LAB) lanes $(addprefix --without=,database pair rented roles web) \
	  "database-test HA_WEB_RELEASE=bookworm" integration page-test lint ee-test

jobs: venv ## as JSON, what the workflows run: the checks, all scenarios, all parts of soak
	@$(LAB) jobs "$(QUICK)" "$(WITH_ENGINE)"

newcomer: ## the README's commands in a fresh clone with empty caches, timed (20 minutes)
	@python3 tests/newcomer.py

release: venv ## the version of galaxy.yml: changelog, tag, archive: make release NEXT=1.2.0
	@tests/release $(NEXT)

clean-cache: ## remove what was built and cached (kernel, images, packages, Python)
	rm -rf "$${HA_WEB_CACHE:-$${XDG_CACHE_HOME:-$$HOME/.cache}/ha-web-lab}" .venv
