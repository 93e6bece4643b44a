#!/bin/sh
# Has a schedule and a rule each send one message. Usage: events.sh ENDPOINT QUEUE_ARN, with a key in the environment.
set -eu
endpoint=$1
queue=$2
aws() { command aws --endpoint-url "$endpoint" --region us-east-1 "$@"; }

aws scheduler create-schedule --name cli --schedule-expression 'rate(1 day)' --flexible-time-window Mode=OFF \
  --target "Arn=$queue,RoleArn=arn:aws:iam::000000000000:role/unused,Input=scheduled"
aws events put-rule --name cli --event-pattern '{"source": ["cli"]}'
aws events put-targets --rule cli --targets "Id=q,Arn=$queue,InputPath=\$.detail-type"
aws events put-events --entries '[{"Source": "cli", "DetailType": "routed", "Detail": "{}"}]'
