#!/bin/sh
# Builds the first release from the history of this repository, once, and prints where its jar is. For make upgrade.
set -eu
cd "$(dirname "$0")/.."
folder=$PWD/target/first-release
if [ ! -e "$folder/built" ]; then
  mkdir -p "$folder"
  git archive 90938bb5 | tar -x -C "$folder"
  (cd "$folder" && ../../deploy/local/progress.sh ../../mvnw -q -P'!gates' -Dspotless.check.skip -Dmaven.test.skip package -pl broker-server/node -am >&2)
  touch "$folder/built"
fi
echo "$folder/broker-server/node/target/tern.jar"
