"""The rows of the sweep that use HTTP. A row prepares its resources and returns a step, which returns how many operations it has made."""

import itertools
import json
import os
import re
from collections.abc import Callable
from functools import cache, partial
from typing import Any

from sweep_calls import CONNECTIONS, MARK, Client, Destination, Members, flattened

Step = Callable[[], int]
Prepare = Callable[[Client], Step]
ACCOUNT = "000000000000"
ROLE = f"arn:aws:iam::{ACCOUNT}:role/bench"
MANY, HUNDRED, RECORDS = 1_000, 100, 500
BACKLOG = 10_000
OPEN_TO_SERVICES = json.dumps(
    {"Statement": {"Effect": "Allow", "Principal": {"Service": ["sns.amazonaws.com", "events.amazonaws.com"]}, "Action": "sqs:SendMessage", "Resource": "*"}}
)  # fmt: skip
HANDLE = re.compile(rb'ReceiptHandle(?:":"|>)([^"<]+)')
NUMBERS = itertools.count()
destination = cache(Destination)


def arn(service: str, resource: str) -> str:
    return f"arn:aws:{service}:us-east-1:{ACCOUNT}:{resource}"


def url(queue_name: str) -> str:
    return f"http://localhost/{ACCOUNT}/{queue_name}"


@cache
def document(size: int) -> str:
    """About that many bytes of JSON, with accents, quotes and a line break in each item."""
    items = [{"id": i, "name": "Crème brûlée für Zoë", "note": 'a "small" <one> & more\n', "price": 4.5} for i in range(size // 103)]
    return json.dumps({"mark": MARK, "kind": "k0", "items": items}, ensure_ascii=False)


def attributes(wire: str, count: int, service: str = "sqs") -> Members:
    values = {f"name{i}": {"DataType": "String", "StringValue": f"k{i}"} for i in range(count)}
    if wire != "query":
        return {"MessageAttributes": values} if values else {}
    return {"MessageAttribute" if service == "sqs" else "MessageAttributes.entry": [{"Name": k, "Value": v} for k, v in values.items()]}


def queue(client: Client, suffix: str = "", **settings: str) -> str:
    name = client.name + suffix
    fifo = {"FifoQueue": "true"} if name.endswith(".fifo") else {}
    client.call("sqs", "CreateQueue", QueueName=name, Attributes={"Policy": OPEN_TO_SERVICES} | fifo | settings)
    client.later("sqs", "DeleteQueue", QueueUrl=url(name))
    return name


def batch(wire: str, action: str, entries: list[Members]) -> Members:
    return {f"{action}RequestEntry" if wire == "query" else "Entries": [{"Id": f"e{i}"} | each for i, each in enumerate(entries)]}


def receive(client: Client, wire: str, name: str, count: int, at_once: int = 1, **more: Any) -> list[list[str]]:
    """The receipt handles of each answer."""
    request = {"QueueUrl": url(name), "MaxNumberOfMessages": at_once, "WaitTimeSeconds": 5} | more
    request["MessageAttributeName" if wire == "query" else "MessageAttributeNames"] = ["All"]
    found: list[list[str]] = []
    while (missing := count - sum(map(len, found))) > 0:
        answers = client.each(wire, "sqs", "ReceiveMessage", [request] * max(1, min(CONNECTIONS, missing // at_once)))
        if not (handles := [[each.decode() for each in some] for some in map(HANDLE.findall, answers) if some]):
            raise ValueError(f"{missing} messages did not reach {name}")
        found += handles
    return found


def consume(client: Client, wire: str, name: str, count: int, at_once: int = 1) -> int:
    handles = [[{"ReceiptHandle": each} for each in some] for some in receive(client, wire, name, count, at_once)]
    action = "DeleteMessage" if at_once == 1 else "DeleteMessageBatch"
    client.each(wire, "sqs", action, [{"QueueUrl": url(name)} | (some[0] if at_once == 1 else batch(wire, action, some)) for some in handles])
    return count


def grouped(members: Members, is_fifo: bool, has_groups: bool = False) -> list[Members]:
    if not is_fifo and not has_groups:
        return [members] * CONNECTIONS
    return [members | {"MessageGroupId": f"g{i}"} | ({"MessageDeduplicationId": str(next(NUMBERS))} if is_fifo else {}) for i in range(CONNECTIONS)]


def send(client: Client, wire: str) -> Step:
    return repeated(wire, "sqs", "SendMessage", QueueUrl=url(queue(client)), MessageBody="x" * 256)(client)


def cycle(client: Client, wire: str, size: int = 256, count: int = 0, suffix: str = "", has_groups: bool = False, at_once: int = 1) -> Step:
    name, message = queue(client, suffix), {"MessageBody": document(size)} | attributes(wire, count)
    action = "SendMessage" if at_once == 1 else "SendMessageBatch"
    request = {"QueueUrl": url(name)} | (message if at_once == 1 else batch(wire, action, [message] * at_once))

    def step() -> int:
        client.each(wire, "sqs", action, grouped(request, suffix == ".fifo", has_groups))
        return consume(client, wire, name, CONNECTIONS * at_once, at_once)

    return step


def dead_letters(client: Client) -> Step:
    """Each message is received, released, moved by the next receive, and consumed from the dead-letter queue."""
    dead = queue(client, "-dead")
    name = queue(client, RedrivePolicy=json.dumps({"deadLetterTargetArn": arn("sqs", dead), "maxReceiveCount": 1}))
    here = {"QueueUrl": url(name)}

    def step() -> int:
        client.each("json", "sqs", "SendMessage", [here | {"MessageBody": document(256)}] * CONNECTIONS)
        handles = receive(client, "json", name, CONNECTIONS)
        client.each("json", "sqs", "ChangeMessageVisibility", [here | {"ReceiptHandle": each, "VisibilityTimeout": 0} for [each] in handles])
        client.each("json", "sqs", "ReceiveMessage", [here] * CONNECTIONS)
        return consume(client, "json", dead, CONNECTIONS)

    return step


def topic(client: Client, suffix: str = "") -> str:
    client.call("sns", "CreateTopic", Name=client.name + suffix, **entries({"FifoTopic": "true"} if suffix == ".fifo" else {}))
    client.later("sns", "DeleteTopic", TopicArn=arn("sns", client.name + suffix))
    return arn("sns", client.name + suffix)


def entries(settings: dict[str, str]) -> Members:
    return {"Attributes.entry": [{"key": key, "value": value} for key, value in settings.items()]}


def subscription(topic_arn: str, queue_name: str, **settings: str) -> Members:
    return {"TopicArn": topic_arn, "Protocol": "sqs", "Endpoint": arn("sqs", queue_name)} | entries(settings)


def publish(client: Client, is_raw: bool = True, size: int = 256, suffix: str = "", scope: str = "", at_once: int = 1) -> Step:
    """With a scope, a hundred subscriptions have filters, of which one matches."""
    name, to = queue(client, suffix), topic(client, suffix)
    key = "kind" if scope == "MessageBody" else "name0"
    filters = [{"FilterPolicy": json.dumps({key: [f"k{i}"]}), "FilterPolicyScope": scope} for i in range(HUNDRED)] if scope else [{}]
    names = [name, *(f"bench-many-{i}" for i in range(1, HUNDRED))]
    raw = str(is_raw).lower()
    client.each("query", "sns", "Subscribe", [subscription(to, each, RawMessageDelivery=raw, **own) for each, own in zip(names, filters, strict=False)])
    message = {"Message": document(size)} | attributes("query", 3 if scope else 0, "sns")
    several = {"PublishBatchRequestEntries.member": [{"Id": f"e{i}"} | message for i in range(at_once)]}
    request = {"TopicArn": to} | (message if at_once == 1 else several)

    def step() -> int:
        client.each("query", "sns", "Publish" if at_once == 1 else "PublishBatch", grouped(request, suffix == ".fifo"))
        return consume(client, "json", name, CONNECTIONS * at_once, at_once)

    return step


def delivered(produce: Step) -> Step:
    def step() -> int:
        count = produce()
        destination().take(count)
        return count

    return step


def web_subscriber(client: Client) -> Step:
    to = topic(client)
    client.call("sns", "Subscribe", TopicArn=to, Protocol="http", Endpoint=f"{destination().url}/{client.name}")
    destination().take(1)
    client.call("sns", "ConfirmSubscription", TopicArn=to, Token=json.loads(destination().last)["Token"])
    return delivered(repeated("query", "sns", "Publish", TopicArn=to, Message=document(256), times=4 * CONNECTIONS)(client))


def function(client: Client) -> Step:
    name, path = queue(client), "/2015-03-31/event-source-mappings"
    mapping = json.loads(client.call("lambda", f"POST {path}", EventSourceArn=arn("sqs", name), FunctionName="bench"))
    client.later("lambda", f"DELETE {path}/{mapping['UUID']}")
    return delivered(repeated("json", "sqs", "SendMessage", QueueUrl=url(name), MessageBody=document(256), times=4 * CONNECTIONS)(client))


def firehose(client: Client) -> Step:
    named = {"DeliveryStreamName": client.name}
    bucket = {"BucketARN": "arn:aws:s3:::bench-bucket", "RoleARN": ROLE, "BufferingHints": {"SizeInMBs": 4, "IntervalInSeconds": 0}}
    client.call("firehose", "CreateDeliveryStream", **named, ExtendedS3DestinationConfiguration=bucket)
    client.later("firehose", "DeleteDeliveryStream", **named)
    return delivered(repeated("json", "firehose", "PutRecordBatch", **named, Records=[{"Data": document(1_000).encode()}] * RECORDS, items=RECORDS)(client))


def stream(client: Client, shards: int = 4) -> Members:
    client.call("kinesis", "CreateStream", StreamName=client.name, ShardCount=shards)
    client.later("kinesis", "DeleteStream", StreamName=client.name)
    return {"StreamName": client.name}


def records() -> list[Members]:
    return [{"Data": os.urandom(1_000), "PartitionKey": f"key-{i}"} for i in range(RECORDS)]


def put_record(client: Client, wire: str) -> Step:
    return repeated(wire, "kinesis", "PutRecord", **stream(client), **records()[0])(client)


def put_records(client: Client, wire: str) -> Step:
    return repeated(wire, "kinesis", "PutRecords", **stream(client), Records=records(), times=4, items=RECORDS)(client)


def get_records(client: Client, wire: str, count: int) -> Step:
    named = stream(client, 1)
    client.call("kinesis", "PutRecords", **named, Records=records())
    start = {"ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON" if count else "LATEST"}
    iterator = json.loads(client.call("kinesis", "GetShardIterator", **named, **start))
    return repeated(wire, "kinesis", "GetRecords", **iterator, Limit=count or 1, items=count or 1)(client)


def put_events(client: Client, rules: int = 1, size: int = 256, at_once: int = 1, **target: Any) -> Step:
    """One of the rules matches."""
    name, bus = queue(client), {"EventBusName": client.name}
    client.call("events", "CreateEventBus", Name=client.name)
    client.later("events", "DeleteEventBus", Name=client.name)
    named = [bus | {"Name": f"r{i}"} for i in range(rules)]
    client.each("json", "events", "PutRule", [each | {"EventPattern": json.dumps({"detail": {"kind": [f"k{i}"]}})} for i, each in enumerate(named)])
    client.callback(client.each, "json", "events", "DeleteRule", named)
    client.call("events", "PutTargets", **bus, Rule="r0", Targets=[{"Id": "t", "Arn": arn("sqs", name)} | target])
    client.later("events", "RemoveTargets", **bus, Rule="r0", Ids=["t"])
    event = bus | {"Source": "shop", "DetailType": "order", "Detail": document(size)}
    put = repeated("json", "events", "PutEvents", Entries=[event] * at_once, items=at_once)(client)
    return lambda: consume(client, "json", name, put(), at_once)


def repeated(wire: str, service: str, action: str, times: int = CONNECTIONS, items: int = 1, **members: Any) -> Prepare:
    return lambda client: lambda: items * len(client.each(wire, service, action, [members] * times))


def in_turn(wire: str, service: str, *actions: tuple[str, Callable[[str], Members]]) -> Prepare:
    """Makes these calls for one new name on each connection. An operation is one of each."""

    def step(client: Client) -> int:
        names = [f"{client.name}-{next(NUMBERS)}" for _ in range(CONNECTIONS)]
        for action, members in actions:
            client.each(wire, service, action, [members(name) for name in names])
        return len(names)

    return lambda client: partial(step, client)


def schedule(name: str) -> Members:
    target = {"Arn": arn("sqs", "bench-many-0"), "RoleArn": ROLE}
    return {"Name": name, "ScheduleExpression": "rate(100 days)", "StartDate": 4_000_000_000, "FlexibleTimeWindow": {"Mode": "OFF"}, "Target": target}


def alarm(name: str) -> Members:
    metric = {"Namespace": "AWS/SQS", "MetricName": "NumberOfMessagesSent", "Dimensions": [{"Name": "QueueName", "Value": name}]}
    rule = {"Statistic": "Sum", "Period": 300, "EvaluationPeriods": 1, "Threshold": 1, "ComparisonOperator": "GreaterThanThreshold"}
    return {"AlarmName": name} | metric | rule


def item(name: str) -> Members:
    return {"TableName": "bench-leases", "Item": {"leaseKey": {"S": name}, "counter": {"N": "0"}, "owner": {"S": "worker"}}}


def fill(client: Client, name: str) -> None:
    request = {"QueueUrl": url(name)} | batch("json", "SendMessageBatch", [{"MessageBody": document(1_000)}] * 10)
    client.each("json", "sqs", "SendMessageBatch", [request] * (BACKLOG // 10))


def create_many(client: Client) -> None:
    """What lists and searches find. These resources stay for the whole run."""
    names = [f"bench-many-{i}" for i in range(MANY)]
    client.each("json", "sqs", "CreateQueue", [{"QueueName": name, "Attributes": {"Policy": OPEN_TO_SERVICES}} for name in names])
    client.each("query", "sns", "CreateTopic", [{"Name": name} for name in names[:HUNDRED]])
    client.each("query", "sns", "Subscribe", [subscription(arn("sns", names[0]), name) for name in names[:HUNDRED]])
    client.each("json", "events", "PutRule", [{"Name": name, "EventPattern": json.dumps({"source": [name]})} for name in names[:HUNDRED]])
    client.each("json", "monitoring", "PutMetricAlarm", [alarm(name) for name in names[:HUNDRED]])
    client.call("kinesis", "CreateStream", StreamName="bench-shards", ShardCount=HUNDRED)
    key = {"AttributeName": "leaseKey"}
    table = {"KeySchema": [key | {"KeyType": "HASH"}], "AttributeDefinitions": [key | {"AttributeType": "S"}], "BillingMode": "PAY_PER_REQUEST"}
    client.call("dynamodb", "CreateTable", TableName="bench-leases", **table)
    client.each("json", "dynamodb", "PutItem", [item(name) for name in names[:HUNDRED]])
    client.each("rest", "scheduler", "POST /schedules/{Name}", [schedule(name) for name in names[:HUNDRED]])
    client.call("sqs", "CreateQueue", QueueName="bench-backlog")
    fill(client, "bench-backlog")


def put_metrics(wire: str) -> Prepare:
    data = [{"MetricName": f"metric{i}", "Value": i} for i in range(20)]
    members = dict(flattened({"MetricData.member": data})) if wire == "query" else {"MetricData": data}
    return repeated(wire, "monitoring", "PutMetricData", Namespace="bench", **members)


ONE = {"QueueUrl": url("bench-many-0")}
LEASE = {"TableName": "bench-leases", "Key": {"leaseKey": {"S": "bench-many-0"}}}
TRANSFORMER = {"InputPathsMap": {"kind": "$.detail.kind"}, "InputTemplate": '{"kind": <kind>}'}
SEND, CALL = "send json", "GetQueueUrl json"
ROWS: dict[str, Prepare] = {
    **{f"send {wire}": partial(send, wire=wire) for wire in ("json", "query", "console")},
    **{f"GetQueueUrl {wire}": repeated(wire, "sqs", "GetQueueUrl", QueueName="bench-many-0") for wire in ("json", "query")},
    **{f"cycle {wire}": partial(cycle, wire=wire) for wire in ("json", "query")},
    **{f"cycle-attributes {wire}": partial(cycle, wire=wire, count=10) for wire in ("json", "query")},
    **{f"cycle-batch {wire}": partial(cycle, wire=wire, at_once=10) for wire in ("json", "query")},
    **{f"cycle-64k {wire}": partial(cycle, wire=wire, size=65_536) for wire in ("json", "ascii-json", "query")},
    "cycle-1m json": partial(cycle, wire="json", size=1_000_000),
    "cycle-fifo json": partial(cycle, wire="json", suffix=".fifo"),
    "cycle-fair json": partial(cycle, wire="json", has_groups=True),
    "dead-letters json": dead_letters,
    "empty-receive json": repeated("json", "sqs", "ReceiveMessage", **ONE),
    "GetQueueAttributes json": repeated("json", "sqs", "GetQueueAttributes", **ONE, AttributeNames=["All"]),
    "ListQueues-11 json": repeated("json", "sqs", "ListQueues", QueueNamePrefix="bench-many-99"),
    **{f"ListQueues-1000 {wire}": repeated(wire, "sqs", "ListQueues") for wire in ("json", "query")},
    "ListDeadLetterSourceQueues json": repeated("json", "sqs", "ListDeadLetterSourceQueues", **ONE),
    "TagQueue json": in_turn("json", "sqs", ("TagQueue", lambda name: ONE | {"Tags": {"key": name}})),
    "CreateQueue-existing json": repeated("json", "sqs", "CreateQueue", QueueName="bench-backlog"),
    "create-delete-queue json": in_turn("json", "sqs", ("CreateQueue", lambda name: {"QueueName": name}), ("DeleteQueue", lambda name: {"QueueUrl": url(name)})),
    "publish-raw query": publish,
    "publish-signed query": partial(publish, is_raw=False),
    "publish-batch query": partial(publish, at_once=10),
    "publish-fifo query": partial(publish, suffix=".fifo"),
    "publish-64k-raw query": partial(publish, size=65_536),
    "publish-64k-signed query": partial(publish, size=65_536, is_raw=False),
    "publish-100-filters query": partial(publish, scope="MessageAttributes"),
    "publish-100-body-filters query": partial(publish, scope="MessageBody", size=4_096),
    "publish-to-web query": web_subscriber,
    "ListTopics-100 query": repeated("query", "sns", "ListTopics"),
    "ListSubscriptions-100 query": repeated("query", "sns", "ListSubscriptionsByTopic", TopicArn=arn("sns", "bench-many-0")),
    "GetTopicAttributes query": repeated("query", "sns", "GetTopicAttributes", TopicArn=arn("sns", "bench-many-0")),
    "CreateTopic-existing query": repeated("query", "sns", "CreateTopic", Name="bench-many-0"),
    "queue-to-function json": function,
    **{f"PutRecord {wire}": partial(put_record, wire=wire) for wire in ("json", "cbor")},
    **{f"PutRecords-500 {wire}": partial(put_records, wire=wire) for wire in ("json", "cbor")},
    **{f"GetRecords-500 {wire}": partial(get_records, wire=wire, count=RECORDS) for wire in ("json", "cbor")},
    "GetRecords-empty cbor": partial(get_records, wire="cbor", count=0),
    "ListShards-100 cbor": repeated("cbor", "kinesis", "ListShards", StreamName="bench-shards"),
    "DescribeStreamSummary cbor": repeated("cbor", "kinesis", "DescribeStreamSummary", StreamName="bench-shards"),
    "firehose-to-bucket json": firehose,
    "event json": put_events,
    "event-batch json": partial(put_events, at_once=10),
    "event-64k json": partial(put_events, size=65_536),
    "event-100-rules json": partial(put_events, rules=HUNDRED, InputTransformer=TRANSFORMER),
    "ListRules-100 json": repeated("json", "events", "ListRules"),
    "create-delete-schedule rest": in_turn("rest", "scheduler", ("POST /schedules/{Name}", schedule), ("DELETE /schedules/{Name}", lambda name: {"Name": name})),
    "ListSchedules-100 rest": repeated("rest", "scheduler", "GET /schedules"),
    **{f"PutMetricData-20 {wire}": put_metrics(wire) for wire in ("json", "query", "cbor")},
    **{f"DescribeAlarms-50 {wire}": repeated(wire, "monitoring", "DescribeAlarms") for wire in ("query", "cbor")},
    "GetItem json": repeated("json", "dynamodb", "GetItem", **LEASE),
    "UpdateItem json": repeated("json", "dynamodb", "UpdateItem", **LEASE, UpdateExpression="ADD renewals :one", ExpressionAttributeValues={":one": {"N": "1"}}),
    "Scan-100 json": repeated("json", "dynamodb", "Scan", TableName="bench-leases"),
    "GetCallerIdentity query": repeated("query", "sts", "GetCallerIdentity"),
    **{f"{action} console": repeated("console", "", action, times=4) for action in ("GetOverview", "ListQueueFigures", "ListTopicFigures", "GetTopology", "ListResources")},
    "GetSeries console": repeated("console", "", "GetSeries", times=4, queueUrl=url("bench-backlog")),
    "BrowseMessages-50 console": repeated("console", "", "BrowseMessages", times=4, items=50, queueUrl=url("bench-backlog"), maxMessages=50),
    "metrics console": repeated("rest", "tern", "GET /metrics", times=1),
}  # fmt: skip
