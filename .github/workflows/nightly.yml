# Every night: as many random histories as there is time for. A failed seed is in the log; it becomes a named test.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  simulate:
    runs-on: ubuntu-24.04
    container: debian:13
    timeout-minutes: 120
    steps:
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl gcc git libc6-dev make
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: "26"
      - name: 100,000 random histories
        run: make suite NAME=simulate SEEDS=100000
      - name: The real Raft layer under new seeds
        run: make suite NAME=random-raft MINUTES=15 SEED=${{ github.run_number }}000
      - name: The property tests with other input
        run: make check ARGS=-Dtern.property.seed=${{ github.run_number }}
      - name: Twenty kills of each kind
        run: make suite NAME=KillTest,FanOutTest ARGS="-Dtern.chaos.kills=20 -Dtern.chaos.fanOutKills=20"
      - name: A minute of the fuzzer for each parser
        run: make suite NAME=fuzz SECONDS=60 SEED=${{ github.run_number }}
  suite:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        suite: [connectors, recovery, streams, cluster, limits, security, clients, console, manual, packages, kills, faults, upgrade, setup, benchmarks]
    steps:
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends make gcc libc6-dev libfuse3-dev fuse3 libnetfilter-queue-dev pkg-config iptables e2fsprogs buildah prometheus libssl-dev
      - uses: actions/checkout@v4
        with:
          # Some suites build earlier releases from their commits.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: "26"
      - uses: mamba-org/setup-micromamba@v2
      - name: The suite
        run: sudo -E env "PATH=$PATH" make suite NAME=${{ matrix.suite }}
      - name: Test reports
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.suite }}
          path: target/test-results
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends make gcc libc6-dev libfuse3-dev fuse3 libnetfilter-queue-dev pkg-config iptables e2fsprogs buildah prometheus libssl-dev
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: "26"
      - uses: mamba-org/setup-micromamba@v2
      # Some steps need root, and all write to the same target folders, so all run as root.
      - name: All conformance cases on one node and on three
        run: sudo -E env "PATH=$PATH" make suite NAME=conformance
      - name: The same, of a closed cluster
        run: sudo -E env "PATH=$PATH" make suite NAME=conformance ACCESS=closed
      - name: 100,000 policies under the eyes of another evaluator
        run: sudo -E env "PATH=$PATH" make suite NAME=policies CASES=100000 SEED=${{ github.run_number }}
      - name: A million signed requests with one byte changed
        run: sudo -E env "PATH=$PATH" make suite NAME=signatures SEED=${{ github.run_number }}
      - name: Nodes that clients fill
        run: sudo -E env "PATH=$PATH" make suite NAME=fill
  chaos:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends make gcc libc6-dev libfuse3-dev fuse3 libnetfilter-queue-dev pkg-config iptables e2fsprogs
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Bugs that must be found
        run: sudo -E env "PATH=$PATH" make suite NAME=mutations
      - name: A cluster that grows and shrinks
        run: sudo -E env "PATH=$PATH" make suite NAME=membership SEED=${{ github.run_number }}
      - name: Four and a half hours of random faults
        run: sudo -E env "PATH=$PATH" make chaos SEED=${{ github.run_number }}000 SEEDS=1000 MINUTES=270
      - name: The reports
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: chaos-reports
          path: chaos-tests/target/chaos-reports
