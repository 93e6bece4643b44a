#!/usr/bin/env bash
# Runs one of the programs in io.tern.chaos.run. Called by make chaos, make suite NAME=mutations and make measure NAME=recovery:
#   chaos.sh ChaosMain -Dchaos.seed=1
set -eu
cd "$(dirname "$0")/.."
# shellcheck source=chaos-tests/prepare.sh
. chaos-tests/prepare.sh
program=$1
shift
install_fault_tools
if [ "$program" = SoakMain ]; then chaos-tests/clients/install.sh; fi
start_docker
deploy/local/build.sh --tests
classes=$(class_path chaos):$PWD/chaos-tests/benchmarks/target/test-classes
mkdir -p chaos-tests/target
cd chaos-tests
java -Xmx1g "$@" -cp "$classes" "io.tern.chaos.run.$program"
