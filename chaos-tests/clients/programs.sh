#!/bin/sh
# Chooses the first suitable python3, aws and nginx on the PATH, and prints a folder with a launcher for each.
# The first of a name may not do: a pyenv Python lacks the system's packages. The launcher of a missing program
# says what is needed, so only the tests that use it fail.
set -euf
folder=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)/target/bin
mkdir -p "$folder"

has_clients() {
  "$1" -c 'import sys, importlib.util as u; sys.exit(not all(map(u.find_spec, sys.argv[1:])))' boto3 celery pycurl pytest
}
is_version_2() { "$1" --version | grep '^aws-cli/2'; }

# choose NAME CHECK DESCRIPTION
choose() {
  line="echo 'This test needs $3 on the PATH; see CONTRIBUTING.md.' >&2; exit 127"
  for each in $search; do
    if [ "$each" != "$folder" ] && [ -x "$each/$1" ] && "$2" "$each/$1" >/dev/null 2>&1; then
      # A link would not do: Python finds its virtual environment by the path that it was started with.
      line="exec \"$each/$1\" \"\$@\""
      break
    fi
  done
  # Another JVM may be running the launcher.
  printf '#!/bin/sh\n%s\n' "$line" >"$folder/$1.$$"
  chmod +x "$folder/$1.$$"
  mv -f "$folder/$1.$$" "$folder/$1"
}

# Only root has the last two on the PATH.
search=$PATH:/usr/sbin:/sbin
IFS=:
choose python3 has_clients 'a python3 with boto3, celery, pycurl and pytest'
choose aws is_version_2 'version 2 of the AWS CLI'
choose nginx true nginx
echo "$folder"
