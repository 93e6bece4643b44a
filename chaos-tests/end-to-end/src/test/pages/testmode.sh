# A node in test mode, and its control calls.
page docs/testing/test-mode.md
run start-a-node
eventually grep -q '"endpoint"' /var/log/tern/node.log
run control-calls
says '"body":"tea","state":"visible"'

curl --silent --fail http://127.0.0.1:9324/ --data 'Action=CreateQueue&QueueName=orders'
page docs/cli.md
run tern-test-advance tern-test-clock
says '1800000 ms ahead'
run tern-test-peek
says 'no messages'
run tern-test-sms tern-test-emails tern-test-reset
