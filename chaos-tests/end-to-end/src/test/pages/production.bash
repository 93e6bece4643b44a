# What the walks on the tests' own Kubernetes share: production's Secrets and values, and load from the JavaScript SDK.
source "$root/chaos-tests/end-to-end/src/test/pages/namespace.bash"
trap 'code=$?; [ $code = 0 ] || { kubectl get pods -o wide; kubectl logs -l app.kubernetes.io/name=tern --prefix --tail 15; } >&3 || true; remove' EXIT
page docs/operation/kubernetes.md
run gitops
kubectl label namespace tern pod-security.kubernetes.io/enforce=restricted
kubectl create secret generic bucket --from-literal=AWS_ACCESS_KEY_ID=test-user --from-literal=AWS_SECRET_ACCESS_KEY=test-password
MINIO=http://10.244.0.1:9000
BACKUPS=$MINIO/backups/$RANDOM/tern
cp deploy/helm/tern/examples/gitops.yaml my-values.yaml
cat >>my-values.yaml <<END
zones: {spread: Required}
stop: {noticeSeconds: 3}
definitions:
  queues: {orders: {}, orders.fifo: {}, copies: {}}
  topics: {news: {subscriptions: [{queue: copies, attributes: {RawMessageDelivery: true}}]}}
  streams: {clicks: {shards: 2}}
END
# Several clusters share few cores, where the optimizing compiler would only delay them.
with_backups() {
  cat >>my-values.yaml <<END
backup: {enabled: true, archiveLog: true, bucket: "$BACKUPS", secret: bucket}
patches: {statefulSet: {spec: {template: {spec: {containers: [{name: tern, env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}]}]}}}}}
END
}

tern() { kubectl exec "${pod:-tern-0}" -c tern -- tern "$@"; }
secret() { kubectl get secret "$1" --output "jsonpath={.data.$2}" | base64 --decode; }
# client SERVICE ARGUMENT...: runs ledger.mjs against that release.
client() {
  secret "$1-clients-tls" 'ca\.crt' >"$1.crt"
  NODE_EXTRA_CA_CERTS=$1.crt AWS_ACCESS_KEY_ID=$(secret tern-root access-key) AWS_SECRET_ACCESS_KEY=$(secret tern-root secret-key) \
    node --no-warnings "$root/chaos-tests/clients/javascript/ledger.mjs" "https://$1.tern:9324" "${@:2}"
}
acknowledged() { [ "$(wc -l <ledger)" -gt "$1" ]; }
more_load() { eventually acknowledged $(($(wc -l <ledger) + 40)); }
start_load() {
  touch ledger sending
  client tern send &
  load=$!
  more_load
}
stop_load() { rm sending && wait "$load"; }
nodes() { kubectl get pods --selector app.kubernetes.io/component=node --output "jsonpath={.items[*]$1}"; }
back_up() { kubectl create job --from=cronjob/tern-backup "$1" && kubectl wait "job/$1" --for=condition=complete --timeout=5m; }
