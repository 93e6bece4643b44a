#!/bin/bash
# Writes the images that the tests on Kubernetes use, without a registry, and prints their files.
#   images.sh NAME...     current, aws-cli, or the commit of a release
set -euo pipefail
cd "$(dirname "$0")/../.."
cache=${XDG_CACHE_HOME:-$HOME/.cache}/tern
mkdir -p "$cache/images" target
export TRAINING_SECONDS=${TRAINING_SECONDS:-0}

# The AWS CLI, under the name that the manual prints. Debian's is too old to read AWS_ENDPOINT_URL_STS.
aws_image() {
  local cli store container tool
  cli=$(chaos-tests/clients/conda.sh awscli=2.36.47)
  store=$(mktemp -d)
  tool=(buildah --root "$store/root" --runroot "$store/run" --storage-driver vfs)
  { find "$cli/lib" -name '*.so' -exec ldd "$cli/bin/python" {} + 2>/dev/null || true; } | grep -oP '\s\K/(usr/)?lib\S+' | sort -u |
    tar -chf "$store/files.tar" --hard-dereference -T - 2>/dev/null
  container=$("${tool[@]}" from scratch)
  "${tool[@]}" add -q "$container" "$store/files.tar" /
  "${tool[@]}" copy -q "$container" "$cli" /aws
  "${tool[@]}" config --entrypoint '["/aws/bin/python", "/aws/bin/aws"]' --env AWS_EC2_METADATA_DISABLED=true "$container"
  "${tool[@]}" commit -q --rm "$container" "docker-archive:$1:amazon/aws-cli:latest"
  rm -rf "$store"
}

for name; do
  file=$cache/images/$name.tar
  if [ "$name" = current ]; then
    file=$PWD/target/kubernetes-image.tar
    version=$(deploy/local/version.sh)
    if [ -n "${RELEASE:-}" ]; then
      gzip -d <"$RELEASE/tern-$version-image.tar.gz" >"$file"
    else
      deploy/image/tar.sh "$file" "tern:$version"
    fi
  elif [ ! -e "$file" ]; then
    rm -f "$file.new"
    if [ "$name" = aws-cli ]; then
      aws_image "$file.new"
    else
      chaos-tests/first-release.sh "$name"
      "$cache/releases/$name/deploy/image/tar.sh" "$file.new" "tern:$name"
    fi
    mv "$file.new" "$file"
  fi >&2
  echo "$file"
done
