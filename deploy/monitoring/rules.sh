#!/bin/sh
# Prints the chart's alerts as a Prometheus rules file, for the job "tern".
set -eu
printf '# Each alert has a runbook in docs/operations.md.\ngroups:\n- name: tern\n  rules:\n'
sed '/^#/d; s/NODES/job="tern"/g; s/^/  /' "$(dirname "$0")/../helm/tern/alerts.yaml"
