#!/bin/bash
# A disposable Kubernetes with three zones, for testing the chart; see ../README.md.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
export K8S_HOME=${K8S_HOME:-${TMPDIR:-/tmp}/tern-kubernetes} MACHINES=${MACHINES:-3} VOLUMES=${VOLUMES:-40}
tools=${K8S_TOOLS:-$K8S_HOME/tools}
state=$K8S_HOME/state
export PATH=$tools/bin:$PATH:/usr/sbin KUBECONFIG=$state/kubeconfig KUBECACHEDIR=$state/cache

install() {
  if [ "$(id -u)" != 0 ] || [ ! -d /sys/fs/cgroup/memory ] || ! command -v micromamba >/dev/null; then
    echo 'This cluster needs root, version 1 control groups and micromamba. To use another one, set KUBECONFIG and IMAGE.' >&2
    exit 2
  fi
  local debian=(buildah e2fsprogs containerd runc containernetworking-plugins iptables iproute2 busybox-static openssl curl jq)
  dpkg -s "${debian[@]}" &>/dev/null || { apt-get update -qq && apt-get install -y -qq --no-install-recommends "${debian[@]}"; }
  [ -x "$tools/bin/kubelet" ] || micromamba create -q -y -p "$tools" -c conda-forge \
    kubernetes-server=1.34 kubernetes-client=1.34 kubernetes-helm etcd coredns minio-server
}

# The first process of the cluster's namespaces. Fails if the cluster is down.
first() { [ -f "$state/pid" ] && pgrep -P "$(cat "$state/pid")" -f inside.sh; }

run() {
  local pid
  pid=$(first) || { echo "The cluster is down." >&2 && exit 1; }
  nsenter -t "$pid" --net --mount --pid env -C "$PWD" TERN_OWN_KUBERNETES=1 no_proxy='*' NO_PROXY='*' "$@"
}

load() {
  for file; do
    printf '%s\n' "$state"/m*/containerd.sock | run xargs -P 0 -I {} ctr -a {} -n k8s.io images import "$file" >/dev/null
  done
}

tag() {
  for socket in "$state"/m*/containerd.sock; do run ctr -a "$socket" -n k8s.io images tag --force "$@" >/dev/null; done
}

# Copies the pods' logs until the cluster is down, because Kubernetes deletes them with the pod.
keep_logs() {
  mkdir -p "$1"
  # Hard links keep the last lines too, but need the same file system.
  local how=--link
  [ "$(stat -c %d "$1")" = "$(stat -c %d "$state")" ] || how=--update
  while [ -d "$state" ]; do
    cp -a "$how" "$state"/m*/pods/. "$1" 2>/dev/null || true
    sleep 5
  done
}

up() {
  [ ! -e "$state" ] || { echo "$state exists; run down first." >&2 && exit 1; }
  install
  mkdir -p "$state/log" && chmod 711 "$state" && touch "$state/cgroups"
  (
    # Control groups below the caller's, whose limits therefore apply to the pods too.
    while IFS=: read -r _ kind path; do
      [ -n "$kind" ] || continue
      group=/sys/fs/cgroup/${kind#name=}$path/tern-kubernetes-$$
      mkdir "$group" && echo "$group" >>"$state/cgroups"
      [ "$kind" != cpuset ] || cp "$group"/../cpuset.{cpus,mems} "$group"
      echo $BASHPID >"$group/cgroup.procs"
    done <<<"$(cat /proc/self/cgroup)"
    cd "$state"
    exec setsid unshare --net --mount --cgroup --pid --fork --mount-proc \
      env -i PATH="$PATH" HOME="$state" KUBECONFIG="$KUBECONFIG" MACHINES="$MACHINES" VOLUMES="$VOLUMES" bash "$here/inside.sh"
  ) </dev/null &>"$state/log/up" &
  echo $! >"$state/pid"
  until [ -e "$state/ready" ]; do
    kill -0 $! 2>/dev/null || { tail "$state/log/up" >&2 && down && exit 1; }
    sleep 1
  done
  load "$@"
  run kubectl get nodes
}

down() {
  [ -f "$state/cgroups" ] || return 0
  # The namespaces end with their first process, and so do their pods, mounts, bridge and rules.
  if pid=$(first); then
    kill -9 "$pid"
    while [ -e "/proc/$pid" ]; do sleep 1; done
    sleep 1
  fi
  while read -r group; do [ ! -d "$group" ] || find "$group" -depth -type d -delete; done <"$state/cgroups"
  rm -rf "$state"
}

case ${1:-} in
  install | up | load | tag | run | keep_logs | down) "$@" ;;
  *) echo "usage: cluster.sh up [IMAGE.tar...] | load IMAGE.tar... | tag IMAGE NAME... | run COMMAND... | keep_logs DIRECTORY | down | install" >&2 && exit 2 ;;
esac
