# Installing, and each way to upgrade, on the Kubernetes of KUBECONFIG. Its machines must have an image of Tern under
# the names that the pages print.
source "$root/chaos-tests/end-to-end/src/test/pages/namespace.bash"
versions() { [ "$(kubectl get pod -l app.kubernetes.io/component=node -o 'jsonpath={..spec.containers[0].image}')" = "$*" ]; }
# serves IMAGE...: these nodes run, and have the message that was sent at the beginning.
serves() {
  kubectl rollout status statefulset/tern
  eventually versions "$@"
  tern queue peek orders | grep kept
}
back() {
  helm upgrade tern deploy/helm/tern -f my-values.yaml --set replicas=0
  eventually versions
  helm upgrade tern deploy/helm/tern -f my-values.yaml
  serves "$image"{,,}
}

page docs/operation/kubernetes.md
run with-helm with-helm.2
says /orders
run probes
kill $!
run zones
says tern-2
kubectl create secret generic shop --from-literal=secret-key="$(openssl rand -hex 20)"
small >my-values.yaml
block users-and-keys >>my-values.yaml

page docs/operation/upgrades.md
run before-you-upgrade
tern queue send orders kept

page docs/security/console-access.md
block on-kubernetes >forward.sh
bash forward.sh >/dev/null &
eventually curl --silent http://localhost:9325/health/ready
CONSOLE_AWS=http://localhost:9324 CONSOLE_ADMIN=http://localhost:9325 node "$root/chaos-tests/clients/console/forwarded.mjs"

page docs/operation/upgrades.md
run all-at-once
serves tern:next{,,}
has() { tern access export | grep "$1"; }
eventually has TERNSHOP000000000001
small >my-values.yaml
back
run traffic-splitting
serves "$image" "$image" tern:next
run rolling
serves tern:next{,,}
back
run rolling-with-an-additional-batch
serves tern:next{,,}
back
run immutable immutable.2
serves tern:next{,,}
helm uninstall tern

echo 'replicas: 1' >>my-values.yaml
page docs/operation/kubernetes.md
block authenticate-pods-with-oidc >>my-values.yaml
helm install blue deploy/helm/tern -f my-values.yaml
page docs/operation/upgrades.md
block bluegreen | kubectl apply -f -
run bluegreen.2 bluegreen.3
leads_to() { [ "$(kubectl get endpointslice -l kubernetes.io/service-name=queues -o 'jsonpath={..targetRef.name}')" = "$1" ]; }
eventually leads_to green-tern-0
tern() { kubectl exec green-tern-0 -- tern "$@"; }
eventually has shop:worker
remove

page docs/operation/kubernetes.md
run without-helm
kubectl rollout status statefulset/tern
