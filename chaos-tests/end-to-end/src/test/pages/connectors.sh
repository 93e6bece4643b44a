# The first sessions of Firehose and of mappings, up to the object and the call.
PATH=$work/bin:$PATH
page docs/connectors/firehose.md
run a-first-session
block a-first-session.2 | timeout 120 python3 - >output
says "b'tea"
stop node

page docs/connectors/mappings.md
tern serve --delivery-allow 127.0.0.1
block a-first-mapping >bill.py
python3 -u bill.py >billed &
run a-first-mapping.2
eventually grep -q 'one tea, please' billed
