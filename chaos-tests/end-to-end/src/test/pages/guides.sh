# The guides to queues and topics, on one node.
tern serve

page docs/queues/queues.md
run send-receive-and-delete
says 'one tea'
run visibility-timeouts-and-delays
says 'a tea for later'
run fifo-queues
[ "$(grep -ow 'soup\|cake' output | xargs)" = 'soup cake' ]
run dead-letter-queues
is_dead_lettered() { tern queue peek failed >output && says 'dead letter from work'; }
eventually is_dead_lettered
run redrive
says 'a broken cup'

page docs/operation/on-call.md
run stop-repair-and-undo
both_have_failed() { tern queue search unpaid >output && says 'found 2'; }
eventually both_have_failed
run pause-a-queue replay-some-of-the-dead-letters
says 'moved 1 message'
eventually sh -c 'tern queue search payments | grep "found 1"'
run undelete-a-queue
says 'is back'
is_audited() { run who-changed-what && says UndeleteQueue; }
run who-changed-what
eventually is_audited

page docs/topics/topics.md
run fan-out
[ "$(grep -c 'a cup of tea' output)" = 2 ]
run filters
says 'a plantation'
run failed-deliveries
tern queue delete shipping
tern topic publish new-orders 'a lost parcel'
tern queue receive undelivered --wait 20s >output
says 'a lost parcel'
run fifo-topics-and-replay
says 'room 7'

page docs/operation/message-trace.md
run an-example
says '"amount" is 3, not > 100'
says 'received by'
run events-schedules-and-alarms
says 'rule book'

stop node
tern serve --access closed --data teams-data
export TERN_CREDENTIALS=$PWD/teams-data/root-key
eventually test -s "$TERN_CREDENTIALS"
page docs/operation/teams.md
block declare-a-team >teams.yaml
run declare-a-team.2
says '0 of 1000'
run work-in-a-teams-account
says ActInAccount
