#!/bin/sh
# Runs parsers under a fuzzer, each for so many seconds or inputs; ends with 1 at the first fault, whose input it names.
#   fuzz.sh SECONDS INPUTS SEED [PARSER...]
set -eu
cd "$(dirname "$0")"
seconds=$1 inputs=$2 seed=$3
shift 3
[ $# -gt 0 ] || set -- json query kinesis cbor cloudwatch tables jq firehose lambda schedules transformers remotes policies filters search names handles imports replies records listings events archive access
../deploy/local/build.sh --tests
export JAVA_TOOL_OPTIONS=
for parser in "$@"; do
  found=target/fuzz/$parser
  mkdir -p "$found/inputs"
  echo "$parser:"
  java -Xmx1g --enable-native-access=ALL-UNNAMED -cp "chaos/target/test-classes:$(cat chaos/target/class-path)" com.code_intelligence.jazzer.Jazzer \
    --target_class=io.tern.fuzz.Fuzz --target_args="$parser" --instrumentation_includes='io.tern.**' --custom_hook_includes=none.** \
    -seed="$seed" -runs="$inputs" -max_total_time="$seconds" -max_len=20000 -timeout=25 -rss_limit_mb=4000 \
    -artifact_prefix="$found/" "$found/inputs" "chaos/src/test/fuzz/$parser" >"$found/log" 2>&1 || { tail -40 "$found/log"; exit 1; }
  grep '^Done' "$found/log"
done
