# A developer with one node: programs in three languages, a second node, and what goes wrong.
page docs/cli.md
run the-command-tern
says 'one tea, please'

page README.md
run the-command
says 'one tea, please'

page docs/start/examples.md
block python | python3 - >output
says 'one tea, please'
block javascript >session.mjs
node session.mjs >output
says 'one tea, please'
block java >FirstSession.java
java -XX:TieredStopAtLevel=1 -cp "$LIBRARIES" FirstSession.java >output
says 'one tea, please'

page docs/streams/streams.md
block a-first-session throughput-limits | python3 - >output
says 'visitor-17 /checkout'

page docs/streams/lease-tables.md
block a-first-session | python3 - >output
says 'second must wait'

page docs/connectors/webhooks.md
run a-first-session
says '{"branch":"main"}'
run bucket-events
block definitions-files >webhooks.yaml
tern import webhooks.yaml | grep 'webhook *photos *created'

page docs/events/schedules.md
run a-first-session
says 'due at 20'
block definitions-files >schedules.yaml
tern import schedules.yaml | grep 'reports/nightly *created'

page docs/events/event-buses.md
run a-first-session
says 'is 30, not > 100'
says '"detail":{"total":120}'
block definitions-files >rules.yaml
tern import rules.yaml | grep 'shop/large *created'

page docs/events/alarms.md
run a-first-session
says '"NewStateValue":"ALARM"'
block definitions-files >alarms.yaml
tern import alarms.yaml | grep 'slow-jobs *created'

page docs/start/clients.md
block javascript-in-a-web-page >page.mjs
echo 'console.log(await sqs.listQueues({}))' >>page.mjs
node page.mjs >output
says /orders
block celery >tasks.py
python3 -c 'import tasks; tasks.app.send_task("brew")'
run aws-sdks-and-the-aws-cli
node -e 'new (require("@aws-sdk/client-sqs").SQS)().listQueues({}).then(console.log)' >output
says /celery

page docs/operation/troubleshooting.md
run troubleshooting
says ready
tern queue send orders 'not yet' --delay 1m
run a-queue-seems-empty
says 'not yet'
env tern serve --data ./second 2>output || true
block a-port-is-taken | grep -Ff - output
terminal=second
run a-port-is-taken.2 a-port-is-taken.3
says 'no queues'
tern queue create old --endpoint localhost:9404
tern topic create old --endpoint localhost:9404
stop second

page docs/configuration.md
block where-options-come-from >tern.properties
run where-options-come-from.2
purge='http://localhost:9400/000000000000/old?Action=PurgeQueue'
curl --fail --fail-early --silent "$purge" "$purge"
tern queue describe old --endpoint localhost:9404 | grep :eu-central-1:
tern topic list --endpoint localhost:9404 | grep 'no topics'
stop second

# Closed, so that the signature counts.
tern user create reader --policy TernFullAccess
echo dummy >secret
tern key create --user reader --access-key dummy --secret-file secret
tern access mode closed
page docs/queues/grpc.md
cp -r "$root/proto/src/main/proto/api" .
block connect sign call-an-operation produce consume >orders.mjs
node orders.mjs >output
block consume.2 | diff - output
AWS_SECRET_ACCESS_KEY=wrong node orders.mjs 2>output || true
says UNAUTHENTICATED
