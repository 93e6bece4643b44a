"""Calls in every HTTP protocol of a Tern server, and a destination for its deliveries. Used by the sweep."""

import base64
import contextlib
import http.server
import json
import socket
import ssl
import threading
from collections.abc import Iterator, Sequence
from typing import Any
from urllib.parse import urlencode, urlsplit

from processes import ServerFailed
from stream_clients import cbor, signed
from tern import Tern

CONNECTIONS = 16
PATIENCE_SECONDS = 60
MARK = "sweep-mark"  # Each message has it once, so that the destination can count messages.
TARGETS = {
    "sqs": "AmazonSQS", "kinesis": "Kinesis_20131202", "firehose": "Firehose_20150804", "events": "AWSEvents",
    "dynamodb": "DynamoDB_20120810", "monitoring": "GraniteServiceVersion20100801",
}  # fmt: skip
VERSIONS = {"sqs": "2012-11-05", "sns": "2010-03-31", "monitoring": "2010-08-01", "sts": "2011-06-15", "iam": "2010-05-08"}
READS = ("Get", "List", "Describe", "Browse", "Scan", "Test", "Trace")
Members = dict[str, Any]


def flattened(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    """The fields of the Query protocol. A key names its list's wrapper itself, as in `MetricData.member`."""
    if isinstance(value, dict | list):
        for key, each in value.items() if isinstance(value, dict) else enumerate(value, 1):
            yield from flattened(each, f"{path}.{key}" if path else key)
    else:
        yield path, value


def as_json(members: Members, is_ascii: bool = False) -> bytes:
    return json.dumps(members, ensure_ascii=is_ascii, default=lambda data: base64.b64encode(data).decode()).encode()


class Connection:
    """Reads an answer with as little work as possible, so that the load leaves the machine to the server."""

    def __init__(self, url: str, authority: str | None) -> None:
        address = urlsplit(url)
        self.socket = socket.create_connection((address.hostname, address.port), PATIENCE_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if address.scheme == "https":
            self.socket = ssl.create_default_context(cafile=authority).wrap_socket(self.socket, server_hostname="localhost")
        self.input = self.socket.makefile("rb")

    def answer(self) -> bytes:
        status, length, body = self.input.readline(), None, b""
        while line := self.input.readline().strip().lower():
            if line.startswith(b"content-length:"):
                length = int(line[15:])
        if length is None:
            while size := int(self.input.readline(), 16):
                body += self.input.read(size + 2)[:-2]
            self.input.readline()
        else:
            body = self.input.read(length)
        if b" 20" not in status:
            raise ServerFailed(f"{status.decode().strip()}: {body[:400]!r}")
        return body


class Client(contextlib.ExitStack):
    """Sends requests on all its connections at once and then reads the answers, so every server gets equal batches."""

    def __init__(self, server: Tern, name: str) -> None:
        super().__init__()
        self.server, self.name = server, name
        self.pools: dict[bool, list[Connection]] = {}
        self.callback(lambda: [each.socket.close() for pool in self.pools.values() for each in pool])
        self.calls = self.durable_calls = self.bytes = 0

    def connections(self, is_admin: bool) -> list[Connection]:
        if is_admin not in self.pools:
            urls = self.server.admin_urls if is_admin else self.server.urls
            authority = self.server.closing and self.server.closing.authority
            self.pools[is_admin] = [Connection(urls[i % len(urls)], authority and str(authority)) for i in range(CONNECTIONS)]
        return self.pools[is_admin]

    def encoded(self, wire: str, service: str, action: str, members: Members) -> bytes:
        """For the REST protocol, the action is a method and a path, which may name members in braces."""
        method, path, body = "POST", "/", b""
        headers = {"x-amz-target": f"{TARGETS.get(service)}.{action}"}
        match wire:
            case "json" | "ascii-json":
                body = as_json(members, wire == "ascii-json")
                headers["content-type"] = f"application/x-amz-json-{'1.1' if service in ('kinesis', 'firehose', 'events') else '1.0'}"
            case "cbor" if service == "kinesis":
                body, headers["content-type"] = cbor(members), "application/x-amz-cbor-1.1"
            case "cbor":
                body, path = cbor(members), f"/service/{TARGETS[service]}/operation/{action}"
                headers = {"content-type": "application/cbor", "smithy-protocol": "rpc-v2-cbor"}
            case "query":
                body = urlencode([("Action", action), ("Version", VERSIONS[service]), *flattened(members)]).encode()
                headers = {"content-type": "application/x-www-form-urlencoded"}
            case "rest":
                method, path = action.format(**members).split()
                others = {key: value for key, value in members.items() if f"{{{key}}}" not in action}
                body, headers = as_json(others) if others else b"", {"content-type": "application/json"}
            case "console":
                body, path, admin = as_json(members), f"/console/api/{action}", self.server.admin_urls[0]
                headers = {"content-type": "application/json", "origin": admin, "host": urlsplit(admin).netloc}
        headers = headers if wire == "console" else signed(service, body, headers, method, path)
        lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        return f"{method} {path} HTTP/1.1\r\n{lines}content-length: {len(body)}\r\n\r\n".encode() + body

    def each(self, wire: str, service: str, action: str, requests: Sequence[Members]) -> list[bytes]:
        """A request that is listed several times is encoded once."""
        encoded = {key: self.encoded(wire, service, action, each) for key, each in {id(each): each for each in requests}.items()}
        connections, answers = self.connections(wire == "console" or service == "tern"), []
        for first in range(0, len(requests), CONNECTIONS):
            turn = [encoded[id(each)] for each in requests[first : first + CONNECTIONS]]
            for connection, request in zip(connections, turn, strict=False):
                connection.socket.sendall(request)
            try:
                answers += [connection.answer() for connection in connections[: len(turn)]]
            except ServerFailed as error:
                self.pools.clear()  # The other connections have unread answers.
                raise ServerFailed(f"{action} failed with {error}") from error
            self.bytes += sum(map(len, turn))
        self.bytes += sum(map(len, answers))
        self.calls += len(requests)
        self.durable_calls += 0 if action.startswith((*READS, "GET")) else len(requests)
        return answers

    def call(self, service: str, action: str, **members: Any) -> bytes:
        """One call in the service's usual protocol."""
        wire = "rest" if " " in action else "json" if service in TARGETS else "query"
        return self.each(wire, service, action, [members])[0]

    def later(self, service: str, action: str, **members: Any) -> None:
        """Makes the call when the row has ended."""
        self.callback(self.call, service, action, **members)


class Destination(http.server.ThreadingHTTPServer):
    """A subscriber, a function and a bucket that accept everything, and count the messages in it."""

    request_queue_size = 1_024

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True
        server: "Destination"

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers.get("content-length", 0)))
            self.wfile.write(b'HTTP/1.1 200 OK\r\nETag: "1"\r\nContent-Length: 0\r\n\r\n')
            with self.server.changed:
                self.server.last = body
                self.server.messages += max(1, body.count(MARK.encode()))
                self.server.changed.notify_all()

        do_PUT = do_POST

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.changed = threading.Condition()
        self.messages = 0
        self.last = b""
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def node_options(self) -> list[str]:
        return [
            "--delivery-allow=127.0.0.1", f"--lambda-url={self.url}", f"--firehose-store={self.url}",
            "--firehose-store-buckets=bench-*", "--delivery-access-key=bench", "--delivery-secret-key=bench",
        ]  # fmt: skip

    def take(self, messages: int) -> None:
        """Waits until that many more have come."""
        with self.changed:
            if not self.changed.wait_for(lambda: self.messages >= messages, PATIENCE_SECONDS):
                raise ServerFailed(f"only {self.messages} of {messages} messages were delivered")
            self.messages -= messages
