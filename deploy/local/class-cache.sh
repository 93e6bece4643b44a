#!/usr/bin/env bash
# Makes the AOT caches of the command tern and of a node: starts a node on free ports, runs each kind of
# command once, and keeps what both JVMs have loaded. Called by build.sh. Needs bash 3.2 and curl.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
target=$(cd "$here/../../broker-server/node/target" && pwd)
cache=$target/tern-command.aot
# The flags of deploy/local/tern: an archive is of no use under others.
netty=io.grpc.netty.shaded.io.netty
flags=(-XX:+IgnoreUnrecognizedVMOptions -XX:TieredStopAtLevel=1 -XX:+NeverActAsServerClassMachine -Xmx256m -XX:+UseTransparentHugePages
  -Djdk.reflect.useNativeAccessorOnly=true --sun-misc-unsafe-memory-access=allow
  "-D$netty.transport.noNative=true" "-D$netty.jfr.enabled=false" -Dpicocli.disable.closures=true)
# The settings of the user's own node are not for this one.
for name in ${!TERN_*}; do unset "$name"; done
port=$("$here/free-ports.sh")
work=$(mktemp -d "$target/training.XXXXXX")
node=
stop() {
  if [ -n "$node" ] && kill -KILL "$node" 2>/dev/null; then wait "$node" 2>/dev/null || true; fi
  rm -rf "$work"
}
trap stop EXIT
# Profiles of a start alone would make later starts compile what they need only once.
server=(java "@$target/../src/main/launch/jvm.options" -Xmx1g -Djava.library.path="$target/native" -XX:-AOTRecordTraining
  -XX:TieredStopAtLevel=1 -XX:AOTCacheOutput="$work/node" -Xlog:aot=off -jar "$target/tern.jar" serve)
"${server[@]}" --data "$work/data" --port "$port" --admin-port $((port + 1)) \
  --peer-port $((port + 2)) --raft-port $((port + 3)) --grpc-port $((port + 4)) >"$work/log" 2>&1 &
node=$!
for _ in $(seq 300); do
  if curl --noproxy '*' -fs -o /dev/null "http://127.0.0.1:$((port + 1))/health/ready"; then break; fi
  if ! kill -0 "$node" 2>/dev/null; then tail -n 5 "$work/log" >&2 && exit 1; fi
  sleep 0.2
done
command_jvm() {
  java "${flags[@]}" -Xlog:disable -XX:AOTConfiguration="$work/loaded" -cp "$(echo "$target"/lib/tern-command-*.jar)" "$@" \
    </dev/null >>"$work/log" 2>&1 || { tail -n 5 "$work/log" >&2 && exit 1; }
}
command_jvm -XX:AOTMode=record io.tern.command.CommandTraining "127.0.0.1:$((port + 4))"
# The node's JVM writes its cache as it ends, while that of the command is made.
kill "$node"
command_jvm -XX:AOTMode=create -XX:AOTCache="$work/archive"
mv "$work/archive" "$cache"
wait "$node" || true
node=
mv "$work/node" "$target/tern-start.aot"
