# Under load: a restore to a point in time beside the original, and a rescue after the loss of two volumes.
source "$root/chaos-tests/end-to-end/src/test/pages/production.bash"
with_backups
helm install tern deploy/helm/tern -f my-values.yaml --wait --wait-for-jobs --timeout 10m
start_load
now() { date -u +%FT%T.%3NZ; }
archived_after() { tern cluster log-readers --output json | jq --arg time "$1" '(.readers[0].mark // "")[:19] > $time[:19]' | grep -x true; }
objects() {
  AWS_ACCESS_KEY_ID=test-user AWS_SECRET_ACCESS_KEY=test-password aws --endpoint-url $MINIO --region us-east-1 \
    s3api list-objects-v2 --bucket backups --prefix "${BACKUPS#*/backups/}/" --query 'Contents[].[Key,ETag]' --output text | sort
}
in_three_zones() { tern cluster nodes --output json | jq '[.nodes[].zone] | unique | length == 3' | grep -x true; }
lose() { kubectl delete persistentvolumeclaim "${@/#/data-}" --wait=false && kubectl delete pod "$@" --now; }
eventually archived_after "$(now)"
more_load
TIME=$(now)
more_load
eventually archived_after "$(now)"
objects >before

page docs/operation/kubernetes-recovery.md
run restore-into-a-new-release
pod=copy-tern-0 in_three_zones
kubectl create job --from=cronjob/copy-tern-backup refused
refused() { kubectl logs "$1" | grep 'belongs to the cluster'; }
eventually refused job/refused
eventually refused deployment/copy-tern-log-archive
kubectl delete job/refused
objects >after
# No object has changed, and the only new ones continue the original's log.
[ -z "$(comm -23 before after)" ]
diff <(cut -d/ -f3,4 before | sort -u) <(cut -d/ -f3,4 after | sort -u)
lose copy-tern-1
eventually kubectl wait pod/copy-tern-1 --for=condition=Ready
kubectl logs copy-tern-1 | grep 'the cluster exists'
client copy-tern verify "$TIME"
helm uninstall copy

more_load
lose tern-0 tern-1
stop_load
RESCUED=$BACKUPS-rescued
run rescue-from-one-volume
says 'partition 6: last entry at'
run rescue-from-one-volume.2 restore-in-place
in_three_zones
client tern verify
eventually archived_after "$(now)"
