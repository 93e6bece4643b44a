# Links from one node to another, which is the remote "west" and requires authentication.
terminal=west
tern serve --data west --port 19324 --admin-port 19325 --grpc-port 19328 --peer-port 19326 --raft-port 19327 --access closed
eventually test -f west/root-key
cp west/root-key west-key
west() { tern "$@" --endpoint localhost:19328 --credentials west-key; }
terminal=node
tern serve --delivery-allow 127.0.0.1
for queue in orders invoices; do
  tern queue create $queue
  west queue create $queue
done
west queue create shop
west queue send orders 'one tea, please'
tern queue send invoices '3 euros'

page docs/connectors/links.md
run declare-a-remote
says us-west-2
run pull-and-push
says 'invoices is empty'
tern queue receive orders --wait 20s | grep 'one tea, please'
west queue receive invoices --wait 20s | grep '3 euros'
run many-queues-at-once
says 'is resumed'
run deliver-a-topic-to-a-remote-queue
west queue receive shop --wait 20s | grep 'tea is 3 euros'
tern queue list | grep link-shop-c60bdb5ec279

page docs/cli.md
run tern-remote-set tern-remote-list tern-link-pull tern-link-push tern-link-pause tern-link-list
says paused
run tern-link-resume tern-link-wait tern-link-delete
tern link delete invoices
tern topic delete prices
tern link wait arn:aws:sqs:us-west-2:000000000000:shop
tern link delete arn:aws:sqs:us-west-2:000000000000:shop
run tern-remote-delete
