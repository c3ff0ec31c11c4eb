# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The same targets as on a desk. Jobs with nodes take the runner's Docker when its kernel loads ip_vs; elsewhere the lab
# starts its embedded engine, without being asked.
---
name: CI

"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    # The soaks, and what changes around us: Debian's archive and the package index.
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    container: debian:bookworm
    outputs:
      quick: ${{ steps.list.outputs.quick }}
      lab: ${{ steps.list.outputs.lab }}
    steps:
      - name: Install what clones and makes
        run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates jq

      - name: Clone
        uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2

      - name: List the jobs; soaks only by schedule or by hand
        id: list
        env:
          SOAKS: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: >-
          make --silent jobs | tail --lines=1 | jq --exit-status --raw-output
          '"quick=\(.quick)", "lab=\(.lab + if env.SOAKS == "true" then .soaks else [] end)"' >>"$GITHUB_OUTPUT"

  quick:
    needs: list
    name: ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # Debian's own, as the lab installs its packages. The tests of build make namespaces.
    container: {image: "debian:bookworm", options: --privileged}
    strategy:
      fail-fast: false
      matrix:
        target: ${{ fromJSON(needs.list.outputs.quick) }}
    steps:
      - name: Install what clones and makes
        run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates

      - name: Clone
        uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2

      - name: Test
        run: make ${{ matrix.target }}

  lab:
    needs: list
    name: ${{ matrix.run }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ startsWith(matrix.run, 'soak') && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        run: ${{ fromJSON(needs.list.outputs.lab) }}
    steps:
      - name: Clone
        uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2

      - name: Load IPVS, if this kernel has it
        run: sudo modprobe ip_vs || echo "none here, the embedded engine has its own"

      - name: Test
        run: >-
          docker run --rm --privileged --network=host
          --volume=/var/run/docker.sock:/var/run/docker.sock --volume=/lib/modules:/lib/modules:ro
          --volume="$PWD:/project" --workdir=/project debian:bookworm
          sh -euc 'apt-get update; apt-get install --yes --no-install-recommends git make ca-certificates;
          make ${{ matrix.run }}'

      - name: Keep what was measured
        if: always()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: ${{ strategy.job-index }}
          path: build
          if-no-files-found: ignore
