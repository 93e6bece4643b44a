#!/bin/sh
# Writes the Java client, its messages and its bill of materials to a folder that is a Maven repository. Called by
# make library. MODULES names other modules to write instead.
#   library.sh FOLDER [OPTION OF MAVEN...]
set -eu
if [ -z "${1:-}" ]; then
  echo 'usage: library.sh FOLDER [OPTION OF MAVEN...]' >&2
  exit 2
fi
mkdir -p -- "$1"
folder=$(CDPATH='' cd -- "$1" && pwd)
shift
url=file://$(printf '%s\n' "$folder" | sed 's/%/%25/g; s/ /%20/g')
cd "$(dirname "$0")/../.."
mkdir -p target
# Outside the log, so that it is seen when Maven is fetched.
./mvnw --version >/dev/null
echo "Building the Java libraries with sources and javadoc; the log is target/library.log." >&2
deploy/local/progress.sh --log target/library.log ./mvnw deploy -T1 -Plibrary -Dtern.quick \
  -pl "${MODULES:-:tern-client,:tern-bom}" -am -Dmaven.install.skip -DdeployAtEnd "-DaltDeploymentRepository=tern::$url" "$@"
echo "The repository is $url"
