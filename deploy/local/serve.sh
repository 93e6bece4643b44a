#!/bin/sh
# Serves one node from this checkout; options go to "tern serve". Called by make run, which puts --welcome first:
# then the node prints its URLs and what to try.
root=$(cd "$(dirname "$0")/../.." && pwd)
options=$root/broker-server/node/src/main/launch/jvm.options
target=$root/broker-server/node/target
more=${TERN_JAVA_OPTIONS:-}
# These are for the scripts; the node would take them for mistyped options.
unset TERN_JAVA_OPTIONS TERN_JDK TERN_JDK_MIRROR TERN_JDK_FOLDERS TERN_MAVEN TERN_MAVEN_MIRROR
welcome=false
if [ "${1:-}" = --welcome ]; then
  welcome=true
  shift
fi
set -f
# shellcheck disable=SC2086 # a list of words
set -- $more -jar "$target/tern.jar" serve "$@"
# What node-cache.sh has made, else what class-cache.sh has, unless a jar was built since.
for cache in "$target/tern.aot" "$target/tern-start.aot"; do
  if [ -f "$cache" ] && [ -z "$(find "$target/tern.jar" "$target/lib" -name '*.jar' -newer "$cache")" ]; then
    set -- -XX:AOTCache="$cache" "$@"
    break
  fi
done
# A machine has other things to do: the heap gets no share of its memory, as in a container, but this much.
exec java "@$options" -Xmx1g -Djava.library.path="$target/native" -Dtern.welcome="$welcome" "$@"
