#!/bin/sh
# Serves one node from this checkout; options go to "tern serve". Called by make run.
root=$(cd "$(dirname "$0")/../.." && pwd)
flags=$(tr '\n' ' ' <"$root/broker-server/node/src/main/launch/jvm.options")
target=$root/broker-server/node/target
set -- -jar "$target/tern.jar" serve "$@"
# What node-cache.sh has made, unless a jar was built since.
if [ -f "$target/tern.aot" ] && [ -z "$(find "$target/tern.jar" "$target/lib" -name '*.jar' -newer "$target/tern.aot")" ]; then
  set -- -XX:AOTCache="$target/tern.aot" "$@"
fi
# A machine has other things to do: the heap gets no share of its memory, as in a container, but this much.
# The flags are a list of words.
# shellcheck disable=SC2086
exec java $flags -Xmx1g "$@"
