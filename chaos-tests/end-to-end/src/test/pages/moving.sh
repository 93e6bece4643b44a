# The migration guide there and back, while producers and consumers work. A second node, which
# requires authentication, stands for AWS.
SOURCE=http://127.0.0.1:19324
TARGET=http://127.0.0.1:9324
LAG=1s
export AWS_DEFAULT_REGION=eu-west-1
printf 'AWS_ACCESS_KEY_ID=SOURCEKEY\nAWS_SECRET_ACCESS_KEY=source-secret\n' >aws-key
terminal=source
tern serve --data source --port 19324 --admin-port 19325 --peer-port 19326 --raft-port 19327 --grpc-port 19328 \
  --account 123456789012 --region eu-west-1 --access closed --root-access-key SOURCEKEY --root-secret-key source-secret
terminal=node
tern serve --account 123456789012 --region eu-west-1 --delivery-allow 127.0.0.1
cat >source.yaml <<'END'
format: tern
queues:
  orders: {deadLetters: {queue: failed, maxReceives: 10}, tags: {team: shop}}
  failed: {}
  steps.fifo: {}
topics:
  new-orders: {subscriptions: [{queue: orders, attributes: {RawMessageDelivery: true}}]}
END
eventually tern import source.yaml --endpoint 127.0.0.1:19328 --credentials aws-key
eventually tern remote list

# begin ROLE URL NAME starts a producer or consumer, and end ROLE URL NAME stops it. None may fail.
declare -A application
begin() {
  AWS_ACCESS_KEY_ID=SOURCEKEY AWS_SECRET_ACCESS_KEY=source-secret \
    python3 "$root/chaos-tests/clients/python/migrating.py" "$@" &
  application[$*]=$!
}
end() { kill "${application[$*]}" && wait "${application[$*]}"; }

# grows FILE URL: waits for five more messages to or from there.
count() { grep -c " $2\$" "$1" || true; }
exceeds() { [ "$(count "$1" "$2")" -ge "$3" ]; }
grows() { eventually exceeds "$1" "$2" $(($(count "$1" "$2") + 5)); }
touch {orders,new-orders,steps.fifo}.{sent,received}

# producers FROM TO: deploys the producers of the standard queue and the topic with another URL.
producers() {
  begin send "$2" orders
  begin publish "$2" new-orders
  grows orders.sent "$2"
  grows new-orders.sent "$2"
  if [ -n "$1" ]; then
    end send "$1" orders
    end publish "$1" new-orders
  fi
}

producers '' $SOURCE
begin send $SOURCE steps.fifo
begin receive $SOURCE orders
begin receive $SOURCE steps.fifo
grows orders.received $SOURCE
grows steps.fifo.received $SOURCE

page docs/start/moving.md
run 1-copy-the-definitions
says 'would create'
says created
tern export | grep 'team: shop'

begin receive $TARGET orders
run 2-move-the-consumers
end receive $SOURCE orders
grows orders.received $TARGET

# A change of mind before any producer has moved, and a second attempt.
run going-back
begin receive $SOURCE orders
grows orders.received $SOURCE
run 2-move-the-consumers
end receive $SOURCE orders
grows orders.received $TARGET

producers $SOURCE $TARGET
run 4-remove-the-links
grows orders.received $TARGET

end receive $SOURCE steps.fifo
run fifo-queues
begin receive $TARGET steps.fifo
grows steps.fifo.received $TARGET
# The way back must also take messages that came by the pull link, so some stay unread.
end receive $TARGET steps.fifo
grows steps.fifo.sent $SOURCE
end send $SOURCE steps.fifo
run fifo-queues.2
begin send $TARGET steps.fifo
grows steps.fifo.sent $TARGET

begin receive $SOURCE orders
run going-back.2
begin receive $SOURCE steps.fifo
end receive $TARGET orders
grows orders.received $SOURCE
grows steps.fifo.received $SOURCE
producers $TARGET $SOURCE
end send $TARGET steps.fifo
run going-back.3
begin send $SOURCE steps.fifo
grows steps.fifo.sent $SOURCE

end send $SOURCE orders
end publish $SOURCE new-orders
end send $SOURCE steps.fifo
bodies() { cut -d ' ' -f 1 "$@"; }
nothing_is_lost() { cmp -s <(bodies orders.sent new-orders.sent | sort -u) <(bodies orders.received | sort -u); }
in_order_and_once() { cmp -s <(bodies steps.fifo.sent) <(bodies steps.fifo.received); }
eventually nothing_is_lost
eventually in_order_and_once
end receive $SOURCE orders
end receive $SOURCE steps.fifo
wc -l ./*.sent orders.received steps.fifo.received

# A second account, whose role the same key assumes.
ROLE=arn:aws:iam::111111111111:role/mover
cat >shop.yaml <<'END'
format: tern
access:
  accounts:
    "111111111111":
      roles:
        mover: {trust: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {AWS: "123456789012"}}]}, policies: [TernFullAccess]}
END
at_source() { tern "$@" --endpoint 127.0.0.1:19328 --credentials aws-key; }
at_source access apply shop.yaml
at_source queue create orders --account 111111111111
at_source queue send orders 'for the shop' --account 111111111111
tern access apply shop.yaml
run several-accounts
tern queue receive orders --wait 20s --account 111111111111 | grep 'for the shop'
