# The words of a walk, and the machine that it finds: reader.bash WALK FOLDER, in the root of the repository.
# Walk.java starts it in namespaces of its own; whatever it starts ends with it.
set -Eeuo pipefail
[ $$ = 1 ] || { echo 'a walk mounts over system folders: run it by WalksTest' >&2; exit 2; }
root=$PWD
work=$2
unset "${!TERN_@}" "${!AWS_@}" http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
# With UNPACKED_RELEASE, the command and the folder deploy come from that archive.
launcher=$root/deploy/local/tern
[ -z "${UNPACKED_RELEASE:-}" ] || launcher=$UNPACKED_RELEASE/bin/tern
export PATH=${launcher%/*}:$JAVA_HOME/bin:$PATH:/usr/sbin:/sbin HOME=$work AWS_EC2_METADATA_DISABLED=true
cd "$work"
ln -s "$root/chaos-tests/clients/javascript/node_modules" "${UNPACKED_RELEASE:-$root}/deploy" .
ip link show lo up | grep -q . || ip link set lo up
mount -t tmpfs none /run
mount -t tmpfs none /var/log
mkdir /var/log/tern
echo "127.0.0.1 localhost $HOSTNAME" >hosts
mount --bind hosts /etc/hosts
exec 3>&1
trap 'echo "FAILED at ${BASH_SOURCE[0]}:$LINENO: $BASH_COMMAND" >&3; tail -n 8 output /var/log/tern/* >&3' ERR

# page PATH: the page of the blocks that follow. It, block and run claim only at the start of a line.
page() { current=$1; }

# block NAME...: prints blocks.
block() {
  local name
  for name; do
    echo "$current#$name" >>used
    cat "blocks/$current#$name"
  done
}

# run NAME...: runs blocks in this shell. Every command must succeed.
run() {
  local name
  for name; do
    echo "== ${SECONDS}s $current#$name"
    block "$name" >/dev/null
    source "blocks/$current#$name" >output 2>&1 </dev/null
    head -n 20 output
  done
}

# says TEXT: the last block has printed it.
says() { grep -qF -- "$1" output; }

# eventually COMMAND...: tries until it succeeds.
eventually() {
  local end=$((SECONDS + 120))
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 0.2
  done
}

# The real command. "tern serve" gets a terminal of its own, as a reader would give it: the one named
# by $terminal. A walk with several machines defines "there" and "started" anew.
declare -A process
terminal=node
there() { exec "$@"; }
started() { eventually grep -qs 'serving node=\|^tern: ' "/var/log/tern/$terminal.log" && kill -0 "${process[$terminal]}"; }
tern() {
  if [ "$1" = serve ]; then
    rm -f "/var/log/tern/$terminal.log"
    there env JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 tern "$@" >"/var/log/tern/$terminal.log" 2>&1 &
    process[$terminal]=$!
    started
  else
    "$launcher" "$@"
  fi
}

# stop TERMINAL...: ends the nodes there.
stop() {
  local each
  for each; do kill "${process[$each]}"; done
  for each; do wait "${process[$each]}" || true; done
}

source "$root/chaos-tests/end-to-end/src/test/pages/$1.sh"
