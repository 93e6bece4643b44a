#!/bin/bash
# Adds the remaining files of a release to the folder that has its packages. Most come from the archive, so the two cannot differ.
#   assemble.sh /FOLDER /MAVEN-REPOSITORY
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
name=tern-$("$root/deploy/local/version.sh")
archive=$root/deploy/package/archive.sh
repository=$2
cd "$1"
unpacked=$(mktemp -d)
trap 'rm -rf "$unpacked"' EXIT
tar -xf "$name.tar.gz" -C "$unpacked" --strip-components=1

cp "$unpacked"/deploy/{compose.yaml,kubernetes/install.yaml,monitoring/tern-alerts.yaml} .
for folder in "$unpacked"/{deploy/helm/tern,deploy/monitoring,proto/src/main/proto/api} "$repository/io/tern"; do cp "$unpacked/LICENSE" "$folder"; done
"$archive" "$name-chart.tgz" --exclude=examples -C "$unpacked/deploy/helm" tern
"$archive" "$name-monitoring.tar.gz" --exclude={README.md,rules.sh} -C "$unpacked/deploy" monitoring
"$archive" "$name-protos.tar.gz" -C "$unpacked/proto/src/main/proto" api
# Maven needs no metadata for a fixed version. That file has the time of the build, and would hide other versions in the same folder.
"$archive" "$name-maven.tar.gz" --exclude='maven-metadata.xml*' -C "$repository" io/tern/LICENSE io/tern/tern-{bom,client,junit,proto,testcontainers}

java -XX:TieredStopAtLevel=1 -cp "$unpacked/tern.jar" "$root/deploy/release/BillOfMaterials.java" "$root" "$unpacked" >"$name.cdx.json"
(cd "$unpacked/licences" && find . -type f ! -name INDEX.txt -printf '%P\0' | sort -z | xargs -0 tail -n +1 INDEX.txt) >THIRD-PARTY-NOTICES.txt

rm -f SHA256SUMS
files=(*)
sha256sum "${files[@]}" >SHA256SUMS
