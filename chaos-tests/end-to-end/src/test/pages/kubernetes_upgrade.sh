# Under load: an upgrade from the last release that is undone, repeated and finalized. Then every machine loses its volume.
source "$root/chaos-tests/end-to-end/src/test/pages/production.bash"
with_backups
git -C "$root" archive 3c2aeee2:deploy/helm tern | tar -x
helm install tern ./tern -f my-values.yaml --set image.tag=3c2aeee2 --wait --wait-for-jobs --timeout 10m
start_load
has_level() { tern cluster status --output json | jq ".logic $1" | grep -x true; }

page docs/operation/upgrades.md
echo 'options: {manual-finalize: true}' >>my-values.yaml
run keep-rollback-possible
says 'waits for "tern cluster finalize": safe defaults'
[ "$(nodes .spec.containers[0].image)" = "$(echo tern:next{,,})" ]
back_up upgraded
has_level '== 33'
run keep-rollback-possible.2
[ "$(nodes .spec.containers[0].image)" = "$(echo tern:3c2aeee2{,,})" ]
back_up rolled-back
run keep-rollback-possible keep-rollback-possible.3
has_level '> 33'

page docs/operation/kubernetes.md
block replace-a-machine-and-its-disk >/dev/null
for POD in tern-0 tern-1 tern-2; do
  MACHINE=$(kubectl get pod $POD --output 'jsonpath={.spec.nodeName}')
  run replace-a-machine-and-its-disk
done
kubectl rollout status statefulset/tern
more_load
stop_load
client tern verify
back_up replaced
page docs/operation/production.md
run check-a-running-cluster
