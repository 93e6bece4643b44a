"""Measures what the console's first screens cost a node with very many queues. Linux only.

A viewer asks as the list of queues does: every five seconds for the overview and for a sorted page.
"""

import argparse
import asyncio
import collections
import contextlib
import http.client
import json
import pathlib
import statistics
import subprocess
import tempfile
import time

NODE = pathlib.Path(__file__).resolve().parents[2] / "broker-server" / "node"
CONNECTIONS = 256
EVERY_SECONDS = 5
VIEW = [("GetOverview", {}), ("ListQueueFigures", {"sort": "WAITING"})]
# By the start of a thread's name. All work for a request is done by the first two.
THREADS = {"figures": "answers", "vert.x": "answers", "readings": "readings", "C1 ": "compiler", "C2 ": "compiler", "GC ": "collector"}


def start(options, data):
    ports = [f"--{name}={options.port + i}" for i, name in enumerate(["port", "admin-port", "peer-port", "raft-port", "grpc-port"])]
    java = ["java", f"@{NODE}/src/main/launch/jvm.options", f"-Xmx{options.heap}", "-jar", f"{NODE}/target/tern.jar"]
    with open(NODE / "target" / "viewer.log", "w") as log:
        node = subprocess.Popen([*java, "serve", f"--data={data}", *ports], stdout=log, stderr=log)
    while node.poll() is None:
        time.sleep(0.5)
        with contextlib.suppress(OSError), contextlib.closing(admin(options)) as connection:
            connection.request("GET", "/health/ready")
            if connection.getresponse().status == 200:
                return node
    raise SystemExit(f"the node ended: see {log.name}")


def admin(options):
    return http.client.HTTPConnection("127.0.0.1", options.port + 1, timeout=30)


async def call_all(port, queries):
    async def call_some():
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        for query in queries:
            writer.write(f"GET /?{query} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\n\r\n".encode())
            answer = await reader.readuntil(b"Response>")
            assert b"HTTP/1.1 200" in answer, answer
        writer.close()

    await asyncio.gather(*(call_some() for _ in range(CONNECTIONS)))


def create(options):
    asyncio.run(call_all(options.port, (f"Action=CreateQueue&QueueName=customer-orders-{n}" for n in range(options.queues))))


def fill(options):
    chosen = range(0, options.queues, options.queues // options.filled)
    sends = (f"Action=SendMessage&MessageBody=tea&QueueUrl=customer-orders-{n}" for n in chosen for _ in range(1 + n % 3))
    asyncio.run(call_all(options.port, sends))


def ask(connection, operation, request):
    """Milliseconds and bytes of an answer, not compressed."""
    headers = {"Content-Type": "application/json", "Origin": f"http://127.0.0.1:{connection.port}"}
    began = time.perf_counter()
    connection.request("POST", f"/console/api/{operation}", json.dumps(request).encode(), headers)
    answer = connection.getresponse()
    body = answer.read()
    assert answer.status == 200, body
    return 1000 * (time.perf_counter() - began), len(body)


def tell(what, answers):
    millis = [each for each, _ in answers]
    print(f"{what:44} median {statistics.median(millis):5.1f} ms, most {max(millis):5.1f} ms, {max(size for _, size in answers):,} bytes")


def thread_nanos(pid):
    nanos = {}
    for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(OSError):
            name = (thread / "comm").read_text()
            kind = next((kind for begin, kind in THREADS.items() if name.startswith(begin)), "others")
            nanos[thread.name, kind] = int((thread / "schedstat").read_text().split()[0])
    return nanos


@contextlib.contextmanager
def processor(what, pid):
    before, began = thread_nanos(pid), time.monotonic_ns()
    yield
    shares = collections.Counter()
    for thread, nanos in thread_nanos(pid).items():
        shares[thread[1]] += 100 * (nanos - before.get(thread, 0)) / (time.monotonic_ns() - began)
    print(f"{what}, % of a core:", ", ".join(f"{kind} {share:.3f}" for kind, share in sorted(shares.items())))


def idle(options):
    with processor("nobody looks", options.pid):
        time.sleep(options.seconds)


def look(options):
    connection = admin(options)
    for operation, request in VIEW:
        tell(f"{operation}, on opening", [ask(connection, operation, request)])
    answers = collections.defaultdict(list)
    with processor("one looks", options.pid):
        for turn in range(options.seconds // EVERY_SECONDS):
            time.sleep(EVERY_SECONDS)
            # They take turns at being the one that finds a new reading.
            answers[VIEW[turn % 2][0]].append(ask(connection, *VIEW[turn % 2]))
            ask(connection, *VIEW[1 - turn % 2])
    for operation, first in answers.items():
        tell(f"{operation}, first after a reading", first)


def repeat(options):
    """As many answers as a viewer gets in an hour; after them most of the code is compiled."""
    connection = admin(options)
    for operation, request in VIEW:
        tell(f"{operation}, repeated", [ask(connection, operation, request) for _ in range(720)])
    tell("a new search among the names", [ask(connection, "ListQueueFigures", {"contains": f"-{n}"}) for n in range(20)])
    tell("the last page", [ask(connection, "ListQueueFigures", {"sort": "WAITING", "page": options.queues // 100 - 1}) for _ in range(20)])


def main():
    steps = {step.__name__: step for step in [create, fill, idle, look, repeat]}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--queues", type=int, default=100_000)
    parser.add_argument("--filled", type=int, default=1_000, help="queues that get messages")
    parser.add_argument("--heap", default="1g")
    parser.add_argument("--port", type=int, default=19424, help="the first of five")
    parser.add_argument("--seconds", type=int, default=50, help="of each step that measures the processor")
    parser.add_argument("--steps", default="create,fill,idle,look,repeat,look")
    parser.add_argument("--pid", type=int, help="of a node that runs on these ports, in place of a new one")
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        if not options.pid:
            node = start(options, cleanup.enter_context(tempfile.TemporaryDirectory()))
            cleanup.callback(node.wait)
            cleanup.callback(node.kill)
            options.pid = node.pid
        for step in options.steps.split(","):
            steps[step](options)


if __name__ == "__main__":
    main()
