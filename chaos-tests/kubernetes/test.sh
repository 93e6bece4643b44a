#!/bin/bash
# Runs the tests on Kubernetes: on the cluster of KUBECONFIG if TERN_IMAGE is set too, and otherwise on one of its own.
#   test.sh CLASSES [options of chaos-tests/test.sh]     an empty CLASSES means all
# RELEASE names the folder of a release, whose image, chart and manifests are tested instead of those of the checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."
here=chaos-tests/kubernetes
classes=$1
shift
anywhere=KubernetesTest,UpgradePoliciesTest,ClosedReleaseTest,NetworkPolicyTest
version=$(deploy/local/version.sh)
if [ -n "${RELEASE:-}" ]; then
  export UNPACKED_RELEASE=$PWD/target/unpacked-release
  rm -rf "$UNPACKED_RELEASE"
  mkdir -p "$UNPACKED_RELEASE"
  tar -xf "$RELEASE/tern-$version.tar.gz" -C "$UNPACKED_RELEASE" --strip-components=1
fi
if [ -n "${TERN_IMAGE:-}" ]; then
  : "${KUBECONFIG:?IMAGE needs the cluster that can pull it; without IMAGE the tests start their own}"
  exec chaos-tests/test.sh --no-setup "${classes:-$anywhere}" "$@"
fi

# Nothing can be downloaded inside the cluster's network.
$here/cluster.sh install
chaos-tests/clients/install.sh
deploy/local/build.sh --tests
images=$($here/images.sh current aws-cli 3c2aeee2)
mapfile -t images <<<"$images"

$here/cluster.sh up
rm -rf target/pod-logs
$here/cluster.sh keep_logs target/pod-logs &
trap '$here/cluster.sh down; wait' EXIT
$here/cluster.sh load "${images[@]}"
$here/cluster.sh tag "docker.io/library/tern:$version" docker.io/library/tern:next "registry.example.org/tern:$version"
TERN_IMAGE=tern:$version TERN_OLD_IMAGE=tern:3c2aeee2 $here/cluster.sh run \
  chaos-tests/test.sh --no-setup "${classes:-WalksTest#kubernetes+ownKubernetes*,VanishedPodTest,$anywhere}" -Dtern.pagesOnKubernetes=true "$@"
