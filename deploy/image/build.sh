#!/bin/bash
# Builds the image of a node from what `make build` built:
#   deploy/image/build.sh tern:local [base image]
# Without a base image it makes one of this machine's JDK; nothing is fetched from a registry.
# TRAINING_SECONDS, if set, is how long the JVM is trained under load.
set -euo pipefail
tag=${1:?the name for the image}
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
base=${2:-}
if [ -z "$base" ]; then
  # Another JDK or C library makes another base.
  base=tern-base:$(cat "$("$here/../local/find-jdk.sh")/release" "$here/base.sh" <(ldd --version) | cksum | cut -d ' ' -f 1)
  docker image inspect "$base" >/dev/null 2>&1 ||
    "$here/base.sh" | docker import -c 'ENV PATH=/opt/java/bin:/usr/bin' -c 'ENV LANG=C.UTF-8' - "$base" >/dev/null
fi
context=$(mktemp -d)
trap 'rm -rf "$context"' EXIT
"$here/context.sh" "$context"
# The old builder is everywhere; the new one would ask a registry for the base image.
DOCKER_BUILDKIT=0 docker build -q -t "$tag" --build-arg "BASE_IMAGE=$base" \
  --build-arg "VERSION=$("$here/../local/version.sh")" ${TRAINING_SECONDS:+--build-arg "TERN_TRAINING_SECONDS=$TRAINING_SECONDS"} \
  --build-arg "REVISION=$(git -C "$root" rev-parse HEAD 2>/dev/null || echo unknown)" "$context"
