#!/bin/sh
# `make bench`: builds the load generators, then runs bench.py with the same arguments.
# Needs a C compiler, OpenSSL's headers, Python 3, Maven and JAVA_HOME with a JDK 25. See README.md, or --help.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
target=$here/target
mkdir -p "$target"

fail() {
  echo "bench: $1" >&2
  exit 2
}

command -v python3 >/dev/null || fail "python3 is needed"
[ -x "${JAVA_HOME:-}/bin/java" ] || fail "set JAVA_HOME to a JDK 25, or use: make bench"
case ${1:-} in streams | connectors | events)
  program=$1
  shift
  PYTHONDONTWRITEBYTECODE=1 exec python3 "$here/$program.py" "$@"
  ;;
esac
command -v "${CC:-cc}" >/dev/null || fail "a C compiler is needed: install one, or name it in CC"

# Compiles the folder $1, unless its program is up to date; the other arguments are for the linker.
compile() {
  name=$1
  shift
  if [ ! -x "$target/$name" ] || [ -n "$(find "$0" "$here/$name" -type f -newer "$target/$name")" ]; then
    "${CC:-cc}" -O2 -Wall -Wextra -Werror -o "$target/$name" "$here/$name"/*.c "$@"
  fi
}
compile sqsload -lssl -lcrypto -lm || fail "the load generator cannot be built; it needs the headers of OpenSSL (libssl-dev)"
compile relay -pthread || fail "the relay cannot be built"
compile synccount -shared -fPIC -ldl || fail "the counter of fsyncs cannot be built"

case ${1:-} in full_index | neighbours | scaling | small)
  program=$1
  shift
  PYTHONDONTWRITEBYTECODE=1 exec python3 "$here/$program.py" "$@"
  ;;
esac

# The one that uses the Java client. Its class path is the node's, without the logging: that would go to its output.
libraries=$here/../../broker-server/node/target/lib
[ -d "$libraries" ] || fail "build first, or use: make bench"
class_path=$target/clientload$(find "$libraries" -name '*.jar' ! -name 'logback-*' ! -name 'slf4j-*' -printf ':%p')
mkdir -p "$target/clientload"
"$JAVA_HOME/bin/javac" -Xlint:all -Werror -d "$target/clientload" -cp "$class_path" "$here"/clientload/*.java
printf '%s\n' --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  -cp "\"$class_path\"" >"$target/clientload.args"

program=bench
case ${1:-} in sizes | sweep)
  program=$1
  shift
  ;;
esac
PYTHONDONTWRITEBYTECODE=1 exec python3 "$here/$program.py" "$@"
