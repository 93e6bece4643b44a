#!/bin/bash
# Builds all files of a release from a clone of the last commit, checks them, and moves them to dist/release.
# Called by make release, under with-jdk.sh. It publishes nothing.
#   build.sh [OPTION OF MAVEN...]
set -euo pipefail
cd "$(dirname "$0")/../.."
result=$PWD/dist/release
version=$(deploy/local/version.sh)

fail() {
  echo "release: $1" >&2
  exit 2
}

[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || fail "$version is not the version of a release; set revision in pom.xml to three numbers"
if ! grep -qxF "version: $version" deploy/helm/tern/Chart.yaml || ! grep -q "image: tern:$version\$" deploy/kubernetes/install.yaml; then
  fail "the chart or install.yaml does not have version $version; run make manifests"
fi
changes=$(git status --porcelain --untracked-files=no)
[ -z "$changes" ] || fail "there are uncommitted changes, and a release is built from the last commit"
for program in aws buildah curl dpkg-deb sha256sum; do
  command -v $program >/dev/null || fail "$program is needed"
done

rm -rf "$result"
umask 022
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH TZ=UTC LC_ALL=C.UTF-8
work=$(mktemp -d)
trap 'echo "release: failed; the build and its logs remain in $work" >&2' EXIT
git -c advice.detachedHead=false clone --quiet --config core.autocrlf=false . "$work/source"
cd "$work/source"

echo "Building Tern $version from commit $(git rev-parse --short HEAD)." >&2
deploy/local/progress.sh --log "$work/build.log" ./mvnw package -T 1C -Prelease -Dtern.quick -pl broker-server/node -am "$@"
DIST=$work/release deploy/package/build.sh jar tar deb image
deploy/local/library.sh "$work/repository" "$@" >/dev/null
deploy/local/test-libraries.sh "$work/repository" "$@" >/dev/null
deploy/release/assemble.sh "$work/release" "$work/repository"
deploy/release/check.sh "$work/release"

mkdir -p "${result%/*}"
mv -T "$work/release" "$result"
trap - EXIT
cd "$result"
rm -rf "$work"
echo "Tern $version is in $result:"
ls -1sh
