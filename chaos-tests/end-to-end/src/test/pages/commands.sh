# The examples of the commands that one node is enough for. It is closed and has a master key.
openssl rand -base64 32 >master.key
export TERN_ACCESS=closed TERN_MASTER_KEY_FILE=master.key
echo '{"cups": 2}' | tee order.json >booking.json
echo 'queues { from-elasticmq {} }' >elasticmq.conf
echo '{Local: {Queues: [{Name: from-goaws}]}, Dev: {Queues: [{Name: from-dev}]}}' >goaws.yaml
printf 'format: tern\naccess: {users: {worker: {policies: [TernReceive]}}}\n' >access.yaml

page docs/cli.md
run tern-serve
eventually grep -q "its first key" /var/log/tern/node.log
run tern-cluster-root-key
source ./output
export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
run tern-overview tern-cluster-nodes tern-cluster-partitions tern-cluster-certificates
run tern-queue-create tern-queue-list tern-queue-describe tern-queue-send tern-queue-receive
says 'one tea, please'
run tern-queue-peek tern-queue-search
says 'looked at'
tern queue create flaky --dead-letter-queue failed --max-receives 1 --visibility-timeout 0
seq 5 | tern queue send flaky
eventually sh -c 'tern queue receive flaky --max 5 && tern queue search failed | grep "found 5"'
run tern-queue-move-messages
says 'moved 2 of 2'
run tern-queue-delete-messages
says 'deleted 1 of 1'
run tern-queue-pause tern-queue-resume tern-queue-purge tern-queue-redrive tern-queue-update
run tern-queue-place tern-queue-placement
says 'placed by an operator'
run tern-queue-pin tern-queue-unpin
run tern-topic-create tern-topic-list tern-topic-describe tern-subscription-create tern-topic-publish
run tern-subscription-list tern-subscription-describe
says billing
run tern-subscription-update
says 'is updated'
run tern-topic-test
says '"kind" is "tea", not "coffee"'
run tern-topology
says billing
run tern-recording-start tern-recording-list tern-recording-stop tern-trace
says 'copies found: 0'
tern topic create ledger.fifo --content-based-deduplication --attribute 'ArchivePolicy={"MessageRetentionPeriod":1}'
tern topic publish ledger.fifo '{"customer": {"id": 17}}' --group 17
run tern-topic-search
says 'found 1'
run tern-topic-delete-message tern-subscription-delete tern-topic-delete
run tern-stream-create tern-stream-put tern-stream-update tern-stream-reshard
says '2 -> 4 -> 8 shards'
run tern-stream-list tern-stream-describe tern-stream-tail
says 'page=cart'
dynamodb() {
  curl -sSf --aws-sigv4 aws:amz:us-east-1:dynamodb --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" http://localhost:9324/ \
    -H 'Content-Type: application/x-amz-json-1.0' -H "X-Amz-Target: DynamoDB_20120810.$1" -d "{\"TableName\": \"billing\", $2}"
}
dynamodb CreateTable '"BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "leaseKey", "KeyType": "HASH"}],
  "AttributeDefinitions": [{"AttributeName": "leaseKey", "AttributeType": "S"}], "Tags": [{"Key": "tern:stream", "Value": "clicks"}]'
dynamodb PutItem '"Item": {"leaseKey": {"S": "shardId-000000000000"}, "checkpoint": {"S": "TRIM_HORIZON"}}'
run tern-stream-lag tern-stream-reset
says 'application "billing" is reset'
run tern-firehose-create tern-firehose-list tern-firehose-put tern-firehose-describe
says archive
run tern-firehose-delete
tern firehose delete click-archive
block tern-mapping-create | sed 's/count.internal/127.0.0.1/' | bash -e
run tern-mapping-list
uuid=$(grep -om1 '[0-9a-f-]\{36\}' output | sed -n 1p)
block tern-mapping-describe | sed "s/UUID/$uuid/" | bash -e
block tern-mapping-update | sed "s/UUID/$uuid/" | bash -e
block tern-mapping-delete | sed "s/UUID/$uuid/" | bash -e
tern topic create uploads
tern queue create builds
tern queue create thumbnails
run tern-webhook-create tern-webhook-list tern-webhook-update tern-webhook-rotate tern-webhook-describe
says thumbnails
run tern-webhook-delete
run tern-alarm-put tern-alarm-list tern-alarm-describe tern-alarm-disable tern-alarm-enable tern-alarm-set-state tern-alarm-delete
run tern-schedule-put tern-schedule-list tern-schedule-describe tern-schedule-disable tern-schedule-enable tern-schedule-delete tern-schedule-resume
run tern-bus-create tern-bus-put-rule tern-bus-list tern-bus-send tern-bus-describe-rule tern-bus-disable-rule tern-bus-enable-rule tern-bus-delete-rule tern-bus-delete
run tern-stream-delete
run tern-user-create tern-account-list tern-user-list tern-key-create tern-key-list tern-access-check
says allowed
run tern-key-disable tern-key-enable tern-key-delete tern-user-delete
run tern-access-apply tern-access-export tern-access-mode
AWS_ACCESS_KEY_ID=stranger tern queue send orders tea
eventually grep -q would-refuse /var/log/tern/node.log
run tern-access-suggest
says sqs:SendMessage
openssl rand -base64 32 >new.key
run tern-encryption-rotate tern-encryption-add-key tern-encryption-status
tern cluster backup after-the-new-key
run tern-encryption-retire-keys
tern queue send orders tea
run tern-queue-delete tern-queue-deleted
says orders
run tern-queue-undelete tern-queue-delete tern-queue-erase tern-audit
says DeleteQueue
run tern-import
says from-dev
run tern-export
says 'format: tern'
grep -q from-dev definitions.yaml

page docs/start/moving.md
run from-elasticmq from-goaws
says from-goaws
