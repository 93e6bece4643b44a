"""Measures how late schedules are, and the CPU of an event beside that of a Publish. Started by `bench.sh events`."""

import argparse
import json
import signal
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from urllib.parse import urlencode

import servers
from bench import ENDINGS, interrupt
from connectors import ARN, PATIENCE_SECONDS, RATE, SENDERS, ask, call, connect
from processes import TARGET, Server, ServerFailed, say
from stream_clients import in_parallel

DETAIL = json.dumps({"total": 120, "note": "x" * 230})
FORM = {"content-type": "application/x-www-form-urlencoded"}
Request = tuple[bytes, dict[str, str]]


def sns(action: str, **members: str) -> Request:
    return urlencode({"Action": action, "Version": "2010-03-31"} | members).encode(), FORM


def prepare(server: Server) -> dict[str, Request]:
    """Each of the requests puts one message into the same queue."""
    control, queue, topic = connect(server.urls[0]), ARN.format("sqs", "routed"), ARN.format("sns", "routed")
    call(control, "AmazonSQS.CreateQueue", QueueName="routed")
    ask(control, "POST", "/", *sns("CreateTopic", Name="routed"))
    ask(control, "POST", "/", *sns("Subscribe", TopicArn=topic, Protocol="sqs", Endpoint=queue))
    requests = {"publish": sns("Publish", TopicArn=topic, Message=DETAIL)}
    for rules in (1, 300):
        bus = f"rules-{rules}"
        call(control, "AWSEvents.CreateEventBus", Name=bus)
        for name in (f"type-{number}" for number in range(rules)):
            pattern = {"source": ["till"], "detail-type": [name], "detail": {"total": [{"numeric": [">", 100]}]}}
            call(control, "AWSEvents.PutRule", EventBusName=bus, Name=name, EventPattern=json.dumps(pattern))
            call(control, "AWSEvents.PutTargets", EventBusName=bus, Rule=name, Targets=[{"Id": "q", "Arn": queue}])
        entry = {"EventBusName": bus, "Source": "till", "DetailType": "type-0", "Detail": DETAIL}
        requests[bus] = json.dumps({"Entries": [entry]}).encode(), {"x-amz-target": "AWSEvents.PutEvents"}
    return requests


def cpu_micros(server: Server, request: Request, calls: int) -> float:
    def send(sender: int) -> None:
        connection = connect(server.urls[sender % len(server.urls)])
        for _ in range(sender, calls, SENDERS):
            ask(connection, "POST", "/", *request)

    before = server.cpu_seconds()
    in_parallel(SENDERS, send)
    return (server.cpu_seconds() - before) * 1e6 / calls


def lateness(server: Server, name: str, seconds: int) -> list[float]:
    """Milliseconds from each occurrence until a consumer has its message, sorted."""
    queue = call(connect(server.urls[0]), "AmazonSQS.CreateQueue", QueueName=name)["QueueUrl"]
    # Consumers begin when they have created their schedules, which must be before the first is due.
    first, count = time.time() + 5 + seconds * 1.5, RATE * seconds
    late: list[float] = []

    def work(worker: int) -> None:
        connection = connect(server.urls[worker % len(server.urls)])
        for number in range(worker, count, SENDERS):
            due = round(first + number / RATE, 3)
            target = {"Arn": ARN.format("sqs", name), "RoleArn": "arn:aws:iam::000000000000:role/bench", "Input": str(due)}
            schedule = {"ScheduleExpression": "rate(1 day)", "StartDate": due, "FlexibleTimeWindow": {"Mode": "OFF"}, "Target": target}
            ask(connection, "POST", f"/schedules/{name}-{number}", json.dumps(schedule).encode(), {})
        while len(late) < count and time.time() < first + seconds + PATIENCE_SECONDS:
            got = call(connection, "AmazonSQS.ReceiveMessage", QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=1, VisibilityTimeout=3600)
            late.extend([(time.time() - float(each["Body"])) * 1e3 for each in got.get("Messages", [])])

    in_parallel(SENDERS, work)
    if len(late) != count:
        raise ServerFailed(f"{len(late)} messages came for {count} occurrences")
    return sorted(late)


def measure(server: Server, plan: argparse.Namespace) -> None:
    requests = prepare(server)
    rounds = []
    for _ in range(plan.warmup + plan.repeat):
        rounds.append({row: round(cpu_micros(server, request, plan.calls)) for row, request in requests.items()})
        say(str(rounds[-1]))
    counts = call(connect(server.urls[0]), "AmazonSQS.GetQueueAttributes", QueueUrl="/000000000000/routed", AttributeNames=["All"])
    print(f"{counts['Attributes']['ApproximateNumberOfMessages']} messages of {len(rounds) * len(requests) * plan.calls} calls")
    for row in requests:
        print(f"{server.name} {row}: {median(each[row] for each in rounds[plan.warmup :])} µs of server CPU for a call")
    for name in ("warm-up", "lateness"):
        late = lateness(server, name, plan.duration)
        print(f"{server.name} {name} at {RATE}/s: p50 {median(late):.1f} ms, p99 {late[len(late) * 99 // 100]:.1f} ms, least {late[0]:.1f} ms")


def main() -> None:
    parser = argparse.ArgumentParser(prog="bench.sh events", description=__doc__)
    parser.add_argument("--server", choices=["tern-1", "tern-3"], default="tern-3", help="(%(default)s)")
    parser.add_argument("--calls", type=int, default=4_000, help="of each kind in one round (%(default)s)")
    parser.add_argument("--warmup", type=int, default=5, help="rounds that do not count (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5, help="rounds that count; the median is shown (%(default)s)")
    parser.add_argument("--duration", type=int, default=15, metavar="S", help="in which schedules fire (%(default)s)")
    plan = parser.parse_args()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    sys.setswitchinterval(0.0005)  # otherwise a thread could wait 5 ms for the interpreter
    with tempfile.TemporaryDirectory(prefix="tern-bench-", dir=TARGET) as folder:
        (server,) = servers.build([plan.server], Path(folder).resolve())
        try:
            server.start()
            measure(server, plan)
        finally:
            server.kill()


if __name__ == "__main__":
    main()
