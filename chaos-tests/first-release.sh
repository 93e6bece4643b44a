#!/bin/sh
# Builds a release from the history of this repository, once for each machine, and prints where its jar is.
#   first-release.sh [COMMIT]     90938bb5 unless another is named
set -eu
cd "$(dirname "$0")/.."
root=$PWD commit=${1:-90938bb5}
folder=${XDG_CACHE_HOME:-$HOME/.cache}/tern/releases/$commit
mkdir -p "$folder"
# Two test classes may ask for the same release at once.
exec 9>"$folder.lock"
flock 9
if [ ! -e "$folder/built" ]; then
  git archive "$commit" | tar -x -C "$folder"
  cp .mvn/jvm.config "$folder/.mvn"
  # Later releases need the jars of their tests, even if those are empty.
  case $commit in 90938bb5 | 2b34d369) skip=-Dmaven.test.skip ;; *) skip=-Dtern.quick ;; esac
  (cd "$folder" && "$root/deploy/local/progress.sh" --log "$folder/build.log" "$root/mvnw" -T 1C -P'!gates' \
    -Dspotless.check.skip "$skip" package -pl broker-server/node -am)
  touch "$folder/built"
fi
echo "$folder/broker-server/node/target/tern.jar"
