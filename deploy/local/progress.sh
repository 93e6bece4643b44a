#!/bin/sh
# Runs a command that is silent for long, and says that it still works: every ten seconds, later every minute.
#   progress.sh [--log FILE] COMMAND...
# With a log the output goes there; Maven's latest module is shown from it, and its end if the command fails.
log=
if [ "$1" = --log ]; then
  log=$2
  shift 2
fi
tell() {
  seconds=0
  while sleep 1 2>/dev/null && kill -0 $$ 2>/dev/null; do
    seconds=$((seconds + 1))
    [ $((seconds % (seconds > 180 ? 60 : 10))) = 0 ] || continue
    module=$(sed -n 's,^.INFO. Building .*\[\([0-9]*\)/\([0-9]*\)\]$,module \1 of \2,p' "${log:-/dev/null}" | tail -n 1)
    echo "  $seconds s: ${module:-at work}" >&2
  done
}
tell >/dev/null &
teller=$!
trap 'kill "$teller" 2>/dev/null' EXIT
trap 'exit 130' HUP INT TERM
if [ -z "$log" ]; then
  "$@"
elif ! "$@" >"$log" 2>&1; then
  grep -v '^.INFO. ' "$log" | tail -n 40 >&2
  echo "Failed; all of the output is in $log." >&2
  exit 1
fi
