#!/bin/bash
# Writes the image of a node to a file, from what `make build` built, without a Docker daemon:
#   deploy/image/tar.sh tern.tar tern:local [base image]
# `docker load`, `podman load` and `ctr image import` read it. Needs buildah, and the rights to use it.
# Without a base image it makes one of this machine's JDK; nothing is fetched from a registry.
# TRAINING_SECONDS, if set, is how long the JVM is trained under load.
set -euo pipefail
file=${1:?the file to write}
tag=${2:?the name for the image}
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
base=${3:-}
command -v buildah >/dev/null || { echo "tar.sh: buildah is needed" >&2 && exit 2; }
store=$(mktemp -d)
trap 'rm -rf "$store"' EXIT
# A store of its own, without mounts: it works in a container too.
tool=(buildah --root "$store/root" --runroot "$store/run" --storage-driver vfs)
if [ -z "$base" ]; then
  base=localhost/tern-base
  "$here/base.sh" >"$store/base.tar"
  container=$("${tool[@]}" from scratch)
  "${tool[@]}" add -q "$container" "$store/base.tar" / >/dev/null
  "${tool[@]}" config --env PATH=/opt/java/bin:/usr/bin --env LANG=C.UTF-8 "$container"
  "${tool[@]}" commit -q --rm "$container" "$base" >/dev/null
fi
"$here/context.sh" "$store/context"
echo "Training the JVM of the image: ${TRAINING_SECONDS:-40} seconds of load, plus about a minute for setup." >&2
# OCI's own format knows no health checks.
"${tool[@]}" build -q --isolation chroot --format docker -t "$tag" \
  --build-arg "BASE_IMAGE=$base" --build-arg "REVISION=$(git -C "$root" rev-parse HEAD 2>/dev/null || echo unknown)" \
  --build-arg "VERSION=$("$here/../local/version.sh")" ${TRAINING_SECONDS:+--build-arg "TERN_TRAINING_SECONDS=$TRAINING_SECONDS"} \
  "$store/context" >/dev/null
rm -f "$file"
"${tool[@]}" push -q "$tag" "docker-archive:$file:$tag"
