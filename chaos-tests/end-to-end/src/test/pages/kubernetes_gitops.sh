# Rendered manifests that are applied twice, heavy load at the default memory limit, and the Jobs of a Helm release.
source "$root/chaos-tests/end-to-end/src/test/pages/production.bash"
page docs/operation/kubernetes.md
block gitops >/dev/null
run gitops.2
kubectl wait jobs --all --for=condition=complete --timeout=5m
start_load
state() {
  kubectl get secrets --output 'jsonpath={.items[*].metadata.resourceVersion}'
  kubectl get statefulset/tern --output 'jsonpath={.status.updateRevision}'
  nodes .metadata.uid
}
before=$(state)
run gitops.2
[ "$(state)" = "$before" ]

[ "$(nodes .spec.containers[0].resources.limits.memory)" = '3Gi 3Gi 3Gi' ]
client tern flood 120
[ "$(nodes .status.containerStatuses[0].restartCount)" = '0 0 0' ]
[ "$(state)" = "$before" ]
stop_load
client tern verify
kubectl delete statefulset/tern

one() {
  helm upgrade --install one deploy/helm/tern --wait --wait-for-jobs --set replicas=1,stop.noticeSeconds=0 \
    --set "definitions.queues.orders.attributes.VisibilityTimeout=$1" "${@:2}"
}
pod=one-tern-0
one 60
kubectl delete persistentvolumeclaim data-$pod --wait=false
kubectl delete pod $pod
one 60
tern queue list | grep orders
kubectl delete statefulset/one-tern --cascade=orphan
one 60 --set storage.size=30Gi
if one 99999 --set storage.size=30Gi --timeout 1m; then false; fi
kubectl get jobs --output 'jsonpath={..reason}' | grep PodFailurePolicy
