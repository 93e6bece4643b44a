#!/bin/bash
# Checks that a folder has exactly the files of a release, and runs the first session of its README on its archive and its jar.
#   check.sh FOLDER     under with-jdk.sh
set -euo pipefail
scripts=$(cd "$(dirname "$0")/../local" && pwd)
version=$("$scripts/version.sh")
name=tern-$version
cd "${1:?the folder of the release}"
release=$PWD

fail() {
  echo "release: $1" >&2
  exit 1
}

parts=("$name"{.jar,.tar.gz,.cdx.json,-chart.tgz} "$name"-{image,maven,monitoring,protos}.tar.gz "tern_${version}_all.deb"
  compose.yaml install.yaml tern-alerts.yaml THIRD-PARTY-NOTICES.txt)
for part in "${parts[@]}" SHA256SUMS; do [ -s "$part" ] || fail "$part is missing"; done
for file in *; do [[ " ${parts[*]} SHA256SUMS " == *" $file "* ]] || fail "$file is not part of a release"; done
sha256sum "${parts[@]}" | sort | diff - <(sort SHA256SUMS) >&2 || fail "the checksums do not match"

work=$(mktemp -d)
node=
stop() {
  if [ -n "$node" ] && kill "$node" 2>/dev/null; then wait "$node" || true; fi
  node=
}
trap 'stop; rm -rf "$work"' EXIT
cd "$work"
tar -xf "$release/$name.tar.gz"
tar -xf "$release/$name-maven.tar.gz"
if find . -name '*SNAPSHOT*' | grep . >&2; then fail "it contains a snapshot"; fi
if grep -rE --include='*.pom' '<parent>|[$][{]|SNAPSHOT' io >&2; then fail "a POM does not resolve by itself"; fi
for library in tern-{client,junit,proto,testcontainers}; do
  for ending in .pom .jar -sources.jar -javadoc.jar; do
    [ -s "io/tern/$library/$version/$library-$version$ending" ] || fail "$library-$version$ending is missing"
  done
done

# The settings of the user's own node and AWS account must not apply.
unset "${!TERN_@}" "${!AWS_@}"
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_EC2_METADATA_DISABLED=true no_proxy=localhost,127.0.0.1
session=$(awk '/^## / { inside = /A first session/ } /^```/ { code = /sh$/; next } inside && code' "$name/README.md")

# first_session COMMAND...
first_session() {
  local command=("$@") port
  port=$("$scripts/free-ports.sh")
  tern() { TERN_ENDPOINT=localhost:$((port + 4)) "${command[@]}" "$@"; }
  [ "$(tern --version)" = "tern $version" ] || fail "$* has another version"
  "$@" serve --data "$(mktemp -d "$work/data.XXXXXX")" --port "$port" --admin-port $((port + 1)) \
    --peer-port $((port + 2)) --raft-port $((port + 3)) --grpc-port $((port + 4)) >node.log 2>&1 &
  node=$!
  curl --silent --fail --output /dev/null --max-time 5 --retry 60 --retry-delay 1 --retry-connrefused "http://127.0.0.1:$((port + 1))/health/ready" ||
    fail "the node did not start: $(tail node.log)"
  eval "${session//:9324/:$port}" >session.log
  grep -q 'one tea, please' session.log || fail "the first session received no message: $(cat session.log)"
  curl --silent --show-error --fail --output /dev/null --max-time 60 "http://localhost:$((port + 1))/console/manual/README.md"
  stop
}

echo "Running the first session on the archive and on the jar." >&2
first_session env TERN_CACHE=off "$name/bin/tern"
first_session java -jar "$release/$name.jar"
