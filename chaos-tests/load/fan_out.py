"""Measures the time from PutRecord to its delivery through SubscribeToShard. Used by streams.py."""

import base64
import json
import struct
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from stream_clients import RECORD_BYTES, Request, TernClient, in_parallel

RATE = 1_000
WRITERS = 16


def latencies(client: TernClient, seconds: int) -> list[float]:
    """In milliseconds, from when each record was due to be sent. Each shard's subscriber has its own node."""
    arn = client.call("DescribeStreamSummary")["StreamDescriptionSummary"]["StreamARN"]
    consumer = client.call("RegisterStreamConsumer", StreamARN=arn, ConsumerName="bench")["Consumer"]["ConsumerARN"]
    found: list[float] = []
    abandoned = threading.Event()
    subscribed = threading.Barrier(client.shards + 1, timeout=30)

    def subscribe(shard: int) -> None:
        members = {"ConsumerARN": consumer, "ShardId": f"shardId-{shard:012}", "StartingPosition": {"Type": "TRIM_HORIZON"}}
        with Request("SubscribeToShard", members).begin(client.connect(shard)) as events:
            subscribed.wait()
            while len(found) < RATE * seconds and not abandoned.is_set():
                total, headers, _ = struct.unpack(">III", events.read(12))
                payload = events.read(total - 12)[headers:-4]
                now = time.monotonic()
                for record in json.loads(payload).get("Records", []):
                    found.append((now - struct.unpack_from("d", base64.b64decode(record["Data"][:12]))[0]) * 1_000)

    def write(writer: int) -> None:
        connection = client.connect(writer)
        for number in range(writer, RATE * seconds, WRITERS):
            due = began + number / RATE
            record = {"Data": struct.pack("d", due).ljust(RECORD_BYTES), "PartitionKey": f"key-{number}"}
            request = Request("PutRecord", {"StreamName": client.stream, **record})
            time.sleep(max(0, due - time.monotonic()))
            request.send(connection)

    with ThreadPoolExecutor(client.shards) as threads:
        subscribers = [threads.submit(subscribe, shard) for shard in range(client.shards)]
        try:
            subscribed.wait()
            began = time.monotonic() + 0.1
            in_parallel(WRITERS, write)
            for subscriber in subscribers:
                subscriber.result()
        finally:
            abandoned.set()  # otherwise a failure or ctrl-C would wait five minutes for the subscriptions to end
    return sorted(found)
