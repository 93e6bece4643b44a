#!/usr/bin/env python3
"""Seconds from the downloaded file until a first message has been sent and received: Tern beside its peers, on loopback.

Needs `make package`, JAVA_HOME with a JDK 25, nats-server on the PATH, and micromamba or RABBITMQ_SCRIPTS.
Arguments choose among: jar archive elasticmq nats rabbitmq.
"""

import json
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import urllib.request
from functools import partial
from pathlib import Path

sys.dont_write_bytecode = True

from processes import HERE, LOGS, ROOT, Node, fetched, java, require_free
from rabbitmq import RabbitMq

PORT = 19424
RUNS = 3
BODY = "one tea, please"


def call_sqs(operation, **request):
    headers = {"X-Amz-Target": f"AmazonSQS.{operation}", "Content-Type": "application/x-amz-json-1.0"}
    post = urllib.request.Request(f"http://127.0.0.1:{PORT}", json.dumps(request).encode(), headers)
    with urllib.request.urlopen(post, timeout=30) as reply:
        return json.load(reply)


def by_sqs():
    url = call_sqs("CreateQueue", QueueName="orders")["QueueUrl"]
    call_sqs("SendMessage", QueueUrl=url, MessageBody=BODY)
    return call_sqs("ReceiveMessage", QueueUrl=url, WaitTimeSeconds=5)["Messages"][0]["Body"]


def by_nats():
    with socket.create_connection(("127.0.0.1", PORT), 30) as wire:
        wire.sendall(f"CONNECT {{}}\r\nSUB orders 1\r\nPUB orders {len(BODY)}\r\n{BODY}\r\n".encode())
        lines = wire.makefile()
        next(line for line in lines if line.startswith("MSG"))
        return next(lines).strip()


def by_amqp():
    """AMQP 0-9-1 without a library, whose own start would be counted."""
    with socket.create_connection(("127.0.0.1", PORT), 30) as wire:
        frames = wire.makefile("rb")

        def read():
            return frames.read(struct.unpack(">BHI", frames.read(7))[2] + 1)[:-1]

        def write(kind, channel, payload):
            wire.sendall(struct.pack(">BHI", kind, channel, len(payload)) + payload + b"\xce")

        def method(channel, number, arguments, answers=1):
            write(1, channel, struct.pack(">HH", *number) + arguments)
            return [read() for _ in range(answers)]

        wire.sendall(b"AMQP\0\0\x09\x01")
        read()
        [tune] = method(0, (10, 11), b"\0\0\0\0\x05PLAIN\0\0\0\x0c\0guest\0guest\x05en_US")  # connection.start-ok
        method(0, (10, 31), tune[4:], answers=0)  # connection.tune-ok
        method(0, (10, 40), b"\x01/\0\0")  # connection.open
        method(1, (20, 10), b"\0")  # channel.open
        method(1, (50, 10), b"\0\0\x06orders\x02\0\0\0\0")  # queue.declare, durable
        method(1, (60, 40), b"\0\0\0\x06orders\0", answers=0)  # basic.publish
        write(2, 1, struct.pack(">HHQH", 60, 0, len(BODY), 0))
        write(3, 1, BODY.encode())
        return method(1, (60, 70), b"\0\0\x06orders\x01", answers=3)[-1].decode()  # basic.get


def comes_back(client):
    try:
        return client() == BODY
    except OSError:
        return False


def node(command, client, **environment):
    return Node("first-message", list(map(str, command)), environment, partial(comes_back, client))


def newest(pattern):
    return max((ROOT / "dist").glob(pattern), key=lambda file: file.stat().st_mtime)


# Each of these returns the commands that come before the start, and the processes to start.


def jar(folder):
    command = [java(), f"-Djava.io.tmpdir={folder}", "-jar", newest("tern-*.jar"), "--port", PORT, "--data", folder / "data"]
    return [], [node(command, by_sqs)]


def archive(folder):
    unpack = ["tar", "-xf", newest("tern-*[0-9].tar.gz"), "-C", folder, "--strip-components=1"]
    command = [folder / "bin/tern", "serve", "--port", PORT, "--data", folder / "data"]
    return [unpack], [node(command, by_sqs, TERN_CACHE=str(folder / "cache"))]


def elasticmq(_folder):
    command = [java(), f"-Dconfig.file={HERE / 'elasticmq.conf'}", "-cp", fetched("elasticmq"), "org.elasticmq.server.Main"]
    return [], [node(command, by_sqs, BENCH_PORT=str(PORT))]


def nats(_folder):
    return [], [node(["nats-server", "--addr", "127.0.0.1", "--port", PORT], by_nats)]


def rabbitmq(folder):
    server = RabbitMq("first-message", PORT, folder, size=1)
    server.nodes[0].ready = partial(comes_back, by_amqp)
    return [], [server.mapper, *server.nodes]


def measure(server):
    require_free([PORT])
    with tempfile.TemporaryDirectory(dir=LOGS.parent) as folder:
        commands, nodes = server(Path(folder))
        began = time.monotonic()
        try:
            for command in commands:
                subprocess.run(command, check=True)
            for each in nodes:
                each.launch()
                each.await_ready()
            return len(commands) + 1, time.monotonic() - began
        finally:
            for each in nodes:
                each.kill()


def main():
    servers = {each.__name__: each for each in (jar, archive, elasticmq, nats, rabbitmq)}
    names = sys.argv[1:] or list(servers)
    if not set(names) <= set(servers):
        sys.exit(__doc__)
    LOGS.mkdir(parents=True, exist_ok=True)
    rounds = [[measure(servers[name]) for name in names] for _ in range(RUNS)]
    print("| Server | Commands | Median seconds | Runs |")
    for name, runs in zip(names, zip(*rounds)):
        commands, seconds = zip(*runs)
        print(f"| {name} | {commands[0]} | {statistics.median(seconds):.2f} | {' '.join(f'{each:.2f}' for each in seconds)} |")


if __name__ == "__main__":
    main()
