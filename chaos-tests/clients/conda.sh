#!/bin/sh
# Installs one conda-forge package for the tests, once for each machine, and prints its folder.
# Usage: conda.sh NAME=VERSION. Exits with 3 if micromamba is not installed.
set -eu
folder="${XDG_CACHE_HOME:-$HOME/.cache}/tern/conda/$(printf %s "$1" | tr = -)"
mkdir -p "$(dirname "$folder")"
# Two test classes may ask for the same package at once.
exec 9>"$folder.lock"
flock 9
if [ ! -f "$folder.installed" ]; then
  if ! command -v micromamba >/dev/null; then
    echo "please install micromamba: this test needs $1 from conda-forge" >&2
    exit 3
  fi
  rm -rf "$folder"
  micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "$1" >&2
  touch "$folder.installed"
fi
echo "$folder"
