"""Writes to and reads from a Kinesis stream of Tern, in JSON or CBOR. Used by streams.py and connectors.py.

Request bodies are prepared before the clock starts and answers are searched, not parsed, so that
the load leaves the machine to the server.
"""

import base64
import hashlib
import hmac
import http.client
import json
import os
import re
import struct
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import urlsplit

from processes import Server, ServerFailed

RECORD_BYTES = 1_000
DIFFERENT_BATCHES = 8
DIFFERENT_RECORDS = 256
READERS = 4
CONTENT_TYPES = {"json": "application/x-amz-json-1.1", "cbor": "application/x-amz-cbor-1.1"}
NO_FAILURES = {"json": b'"FailedRecordCount":0', "cbor": b"FailedRecordCount\x00"}
CAUGHT_UP = {"json": b'"MillisBehindLatest":0', "cbor": b"MillisBehindLatest\x00"}
NEXT_ITERATOR = re.compile(rb"NextShardIterator.{1,3}?(AAAAAAAAAA[A-Za-z0-9+/=]+?)(?:\"|rMillisBehind)", re.S)


def cbor(value: Any) -> bytes:
    """As the Java SDK writes it: maps and lists have no length."""
    if isinstance(value, dict):
        return b"\xbf" + b"".join(cbor(key) + cbor(each) for key, each in value.items()) + b"\xff"
    if isinstance(value, list):
        return b"\x9f" + b"".join(map(cbor, value)) + b"\xff"
    if isinstance(value, int):
        return struct.pack(">BI", 26, value)
    major, content = (0x40, value) if isinstance(value, bytes) else (0x60, value.encode())
    return (bytes([major + len(content)]) if len(content) < 24 else struct.pack(">BH", major + 25, len(content))) + content


def signed(service: str, body: bytes, given: dict[str, str], method="POST", path="/", credentials=("test", "test")) -> dict[str, str]:
    """The headers with those of Signature Version 4."""
    now, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(body).hexdigest()
    own = {"host": "localhost", "x-amz-date": now} | ({"x-amz-content-sha256": digest} if service == "s3" else {})
    headers = dict(sorted((given | own).items()))
    names, scope = ";".join(headers), f"{now[:8]}/us-east-1/{service}/aws4_request"
    lines = "".join(f"{name}:{value}\n" for name, value in headers.items())
    canonical = f"{method}\n{path}\n\n{lines}\n{names}\n{digest}"
    key = f"AWS4{credentials[1]}".encode()
    for part in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}"]:
        key = hmac.digest(key, part.encode(), "sha256")
    return headers | {"authorization": f"AWS4-HMAC-SHA256 Credential={credentials[0]}/{scope}, SignedHeaders={names}, Signature={key.hex()}"}


class Request:
    """A signed request that can be sent any number of times."""

    def __init__(self, action: str, members: dict[str, Any], wire: str = "json") -> None:
        self.action = action
        self.body = cbor(members) if wire == "cbor" else json.dumps(members, default=lambda data: base64.b64encode(data).decode()).encode()
        self.headers = signed("kinesis", self.body, {"content-type": CONTENT_TYPES[wire], "x-amz-target": f"Kinesis_20131202.{action}"})

    def begin(self, connection: http.client.HTTPConnection) -> http.client.HTTPResponse:
        connection.request("POST", "/", self.body, self.headers)
        answer = connection.getresponse()
        if answer.status != 200:
            raise ServerFailed(f"{self.action} failed with {answer.status}: {answer.read()[:300]!r}")
        return answer

    def send(self, connection: http.client.HTTPConnection) -> bytes:
        return self.begin(connection).read()


def in_parallel(count: int, job: Callable[[int], Any]) -> list[Any]:
    with ThreadPoolExecutor(count) as threads:
        return list(threads.map(job, range(count)))


class TernClient:
    """One stream. Connections go to all nodes in turn, as behind a load balancer."""

    def __init__(self, server: Server, stream: str, shards: int, wire: str) -> None:
        self.server, self.stream, self.shards, self.wire = server, stream, shards, wire
        self.call("CreateStream", ShardCount=shards)

    def connect(self, number: int) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(urlsplit(self.server.urls[number % len(self.server.urls)]).netloc, timeout=60)

    def call(self, action: str, **members: Any) -> Any:
        return json.loads(Request(action, {"StreamName": self.stream, **members}).send(self.connect(0)) or "{}")

    def put(self, first_key: int, batch: int) -> Request:
        records = [{"Data": os.urandom(RECORD_BYTES), "PartitionKey": f"key-{first_key + i}"} for i in range(batch)]
        if batch == 1:
            return Request("PutRecord", {"StreamName": self.stream, **records[0]}, self.wire)
        return Request("PutRecords", {"StreamName": self.stream, "Records": records}, self.wire)

    def write(self, writers: int, batch: int, batches: int) -> None:
        """Each writer waits for the acknowledgement of a batch before it sends the next."""
        requests = [self.put(i * batch, batch) for i in range(DIFFERENT_RECORDS if batch == 1 else DIFFERENT_BATCHES)]

        def write_some(writer: int) -> None:
            connection = self.connect(writer)
            for i in range(batches):
                answer = requests[(writer + i) % len(requests)].send(connection)
                if batch > 1 and NO_FAILURES[self.wire] not in answer:
                    raise ServerFailed(f"records failed: {answer[:300]!r}")

        in_parallel(writers, write_some)

    def read(self, records: int) -> None:
        def read_some(reader: int) -> int:
            connection = self.connect(reader)
            return sum(self.read_shard(connection, shard) for shard in range(reader, self.shards, READERS))

        if (found := sum(in_parallel(READERS, read_some))) != records:
            raise ServerFailed(f"{records} records were written and {found} read")

    def read_shard(self, connection: http.client.HTTPConnection, shard: int) -> int:
        start = {"StreamName": self.stream, "ShardId": f"shardId-{shard:012}", "ShardIteratorType": "TRIM_HORIZON"}
        iterator = json.loads(Request("GetShardIterator", start).send(connection))["ShardIterator"]
        found = 0
        while True:
            answer = Request("GetRecords", {"ShardIterator": iterator}, self.wire).send(connection)
            found += answer.count(b"ApproximateArrivalTimestamp")
            following = NEXT_ITERATOR.search(answer[-1_000:])
            if not following or CAUGHT_UP[self.wire] in answer[-100:]:
                return found
            iterator = following[1].decode()

    def delete(self) -> None:
        self.call("DeleteStream", EnforceConsumerDeletion=True)
