"""Measures Firehose into a local MinIO, and the delay of function calls. Started by `bench.sh connectors`; see README.md."""

import argparse
import http.client
import http.server
import json
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from statistics import median
from typing import Any
from urllib.parse import urlsplit

import servers
from bench import ENDINGS, interrupt, names, settle
from processes import ROOT, TARGET, Node, Server, ServerFailed, answers, require_free, say
from stream_clients import RECORD_BYTES, TernClient, in_parallel, signed

MINIO = "minio-server=2025.01.20.14.49.07"
STORE_PORT = servers.FIRST_PORT - 1
STORE_KEY = ("bench", "the-secret-of-the-bench")
ARN = "arn:aws:{}:us-east-1:000000000000:{}"
SHARDS, WRITERS, BATCH = 4, 4, 500  # as the row "batch" of streams.py
BUFFER = {"SizeInMBs": 16, "IntervalInSeconds": 1}
LEAST_SHARE = 0.5
RATE, SENDERS = 200, 8
MOST_P99_MILLIS = 30
PATIENCE_SECONDS = 300
POLL_SECONDS = 0.1
ROWS = ["firehose", "function"]


def parse_arguments() -> argparse.Namespace:
    kinds = [name for name in servers.KINDS if re.fullmatch(r"tern-\d(-relaxed)?", name)]
    parser = argparse.ArgumentParser(prog="bench.sh connectors", description=__doc__)
    parser.add_argument("--servers", type=names(kinds), default="tern-1", help="(%(default)s)")
    parser.add_argument("--rows", type=names(ROWS), default=",".join(ROWS), help="(%(default)s)")
    parser.add_argument("--megabytes", type=int, default=500, help="of records in one round of firehose (%(default)s)")
    parser.add_argument("--duration", type=int, default=30, metavar="S", help="of one round of function (%(default)s)")
    parser.add_argument("--warmup", type=int, default=3, help="rounds that do not count (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5, help="rounds that count; the median is shown (%(default)s)")
    parser.add_argument("--data", type=Path, default=TARGET, metavar="DIR", help="where data folders go (target/)")
    parser.add_argument("--name", default="connectors", help="of the results: target/NAME.md and NAME.jsonl")
    plan = parser.parse_args()
    if min(plan.megabytes, plan.duration, plan.repeat) < 1 or plan.warmup < 0:
        parser.error("--megabytes, --duration and --repeat must be above 0, and --warmup at least 0")
    return plan


def connect(url: str) -> http.client.HTTPConnection:
    return http.client.HTTPConnection(urlsplit(url).netloc, timeout=60)


def ask(connection: http.client.HTTPConnection, method: str, path: str, body: bytes, headers: dict[str, str]) -> bytes:
    connection.request(method, path, body, headers)
    answer = connection.getresponse()
    text = answer.read()
    if answer.status >= 300:
        raise ServerFailed(f"{method} {headers.get('x-amz-target', path)} failed with {answer.status}: {text[:300]!r}")
    return text


def call(connection: http.client.HTTPConnection, target: str, **members: Any) -> Any:
    headers = {"content-type": f"application/x-amz-json-{'1.0' if 'SQS' in target else '1.1'}", "x-amz-target": target}
    return json.loads(ask(connection, "POST", "/", json.dumps(members).encode(), headers) or "{}")


def wait_until(what: str, holds) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise ServerFailed(f"after {PATIENCE_SECONDS} s, {what}")
        time.sleep(POLL_SECONDS)


class Store(Node):
    """MinIO with one drive, on the disk of the nodes."""

    url = f"http://127.0.0.1:{STORE_PORT}"

    def __init__(self, folder: Path) -> None:
        require_free([STORE_PORT])
        installed = subprocess.check_output([ROOT / "chaos-tests/clients/conda.sh", MINIO], text=True).strip()
        command = [f"{installed}/bin/minio", "server", f"--address=127.0.0.1:{STORE_PORT}", f"--certs-dir={folder}/certs", f"{folder}/objects"]
        environment = dict(zip(("MINIO_ROOT_USER", "MINIO_ROOT_PASSWORD"), STORE_KEY))
        environment |= {"MINIO_UPDATE": "off", "MINIO_BROWSER": "off", "MINIO_CALLHOME_ENABLE": "off"}
        super().__init__("minio", command, environment, lambda: answers(f"{self.url}/minio/health/cluster"))

    def ask(self, method: str, path: str, **more: str) -> str:
        headers = signed("s3", b"", {name.replace("_", "-"): value for name, value in more.items()}, method, path, STORE_KEY)
        return ask(connect(self.url), method, path, b"", headers).decode()

    def stored_bytes(self, bucket: str) -> int:
        """One page has 1,000 objects, which is 16 GB."""
        return sum(map(int, re.findall(r"<Size>(\d+)</Size>", self.ask("GET", f"/{bucket}"))))


class Function(http.server.ThreadingHTTPServer):
    """Answers the Invoke API at once, and notes how long ago each message of a call was due to be sent."""

    request_queue_size = 128

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_POST(self) -> None:
            event = self.rfile.read(int(self.headers["content-length"]))
            now = time.monotonic()
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nnull")
            for record in json.loads(event)["Records"]:
                self.server.millis.setdefault(record["messageId"], (now - float(record["body"])) * 1_000)

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.millis: dict[str, float] = {}
        threading.Thread(target=self.serve_forever, daemon=True).start()


def firehose_round(server: Server, store: Store, name: str, megabytes: int) -> dict[str, float]:
    """Writes a stream alone, and then one that Firehose reads. The second clock runs until the bucket has everything."""
    batches = max(1, round(megabytes * 1e6 / RECORD_BYTES / BATCH / WRITERS))
    size = batches * BATCH * WRITERS * RECORD_BYTES
    alone = TernClient(server, f"{name}-alone", SHARDS, "cbor")
    began = time.monotonic()
    alone.write(WRITERS, BATCH, batches)
    write_seconds = time.monotonic() - began
    alone.delete()
    settle(server)

    client, role = TernClient(server, name, SHARDS, "cbor"), "arn:aws:iam::000000000000:role/bench"
    store.ask("PUT", f"/{name}")
    call(
        client.connect(0), "Firehose_20150804.CreateDeliveryStream", DeliveryStreamName=name, DeliveryStreamType="KinesisStreamAsSource",
        KinesisStreamSourceConfiguration={"KinesisStreamARN": ARN.format("kinesis", f"stream/{name}"), "RoleARN": role},
        ExtendedS3DestinationConfiguration={"BucketARN": f"arn:aws:s3:::{name}", "RoleARN": role, "BufferingHints": BUFFER},
    )  # fmt: skip
    began = time.monotonic()
    client.write(WRITERS, BATCH, batches)
    beside_seconds = time.monotonic() - began
    wait_until("the bucket still lacks records", lambda: store.stored_bytes(name) >= size)
    seconds = time.monotonic() - began
    if (stored := store.stored_bytes(name)) != size:
        raise ServerFailed(f"{size} bytes were written, and the bucket has {stored}")
    call(client.connect(0), "Firehose_20150804.DeleteDeliveryStream", DeliveryStreamName=name)
    client.delete()
    store.ask("DELETE", f"/{name}", x_minio_force_delete="true")
    settle(server)
    speeds = {"alone": write_seconds, "beside": beside_seconds, "delivered": seconds}
    return {key: size / each / 1e6 for key, each in speeds.items()} | {"share": write_seconds / seconds}


def function_round(server: Server, function: Function, name: str, seconds: int) -> dict[str, float]:
    """A mapping with the default settings. Each message counts from when it was due to be sent."""
    control = connect(server.urls[0])
    queue = call(control, "AmazonSQS.CreateQueue", QueueName=name)["QueueUrl"]
    mapping = {"EventSourceArn": ARN.format("sqs", name), "FunctionName": "bench"}
    path, headers = "/2015-03-31/event-source-mappings", {"content-type": "application/json"}
    body = json.dumps(mapping).encode()
    uuid = json.loads(ask(control, "POST", path, body, signed("lambda", body, headers, "POST", path)))["UUID"]
    call(control, "AmazonSQS.SendMessage", QueueUrl=queue, MessageBody="0")
    wait_until("the mapping has not begun", lambda: function.millis)
    function.millis.clear()
    began = time.monotonic() + 0.1

    def send(sender: int) -> None:
        connection = connect(server.urls[sender % len(server.urls)])
        for number in range(sender, RATE * seconds, SENDERS):
            due = began + number / RATE
            time.sleep(max(0, due - time.monotonic()))
            call(connection, "AmazonSQS.SendMessage", QueueUrl=queue, MessageBody=str(due).ljust(256))

    in_parallel(SENDERS, send)
    wait_until("the function still lacks messages", lambda: len(function.millis) >= RATE * seconds)
    found = sorted(function.millis.values())
    function.millis.clear()
    control = connect(server.urls[0])
    ask(control, "DELETE", f"{path}/{uuid}", b"", signed("lambda", b"", {}, "DELETE", f"{path}/{uuid}"))
    call(control, "AmazonSQS.DeleteQueue", QueueUrl=queue)
    return {"p50": found[len(found) // 2], "p99": found[int(len(found) * 0.99)], "max": found[-1]}


def summary(row: str, server: Server, rounds: list[dict[str, float]]) -> str:
    middle = {key: median(each[key] for each in rounds) for key in rounds[0]}
    judged = "share" if row == "firehose" else "p99"
    spread = f"{min(each[judged] for each in rounds):.2f} to {max(each[judged] for each in rounds):.2f}"
    if row == "firehose":
        return (
            f"| firehose | {server.name} | {middle['share']:.2f} of the write rate ({spread}) | at least {LEAST_SHARE} | "
            f"MB/s: written alone {middle['alone']:.0f}, written beside Firehose {middle['beside']:.0f}, in the bucket {middle['delivered']:.0f} |"
        )
    return (
        f"| function | {server.name} | p99 {middle['p99']:.1f} ms ({spread}) | below {MOST_P99_MILLIS} ms | "
        f"{RATE} messages a second: p50 {middle['p50']:.1f} ms, slowest {middle['max']:.0f} ms |"
    )


def run(plan: argparse.Namespace, built: list[Server], store: Store | None, function: Function) -> list[str]:
    lines = ["| row | server | median (range) | goal | details |", "|---|---|---|---|---|"]
    with (TARGET / f"{plan.name}.jsonl").open("w", encoding="utf-8") as raw:
        for server in built:
            for node in server.nodes:
                node.command += [
                    f"--firehose-store={Store.url}", "--firehose-store-buckets=bench-*", f"--delivery-access-key={STORE_KEY[0]}",
                    f"--delivery-secret-key={STORE_KEY[1]}", f"--lambda-url=http://127.0.0.1:{function.server_port}",
                ]  # fmt: skip
            server.start()
            for row in plan.rows:
                rounds = []
                for number in range(plan.warmup + plan.repeat):
                    name = f"bench-{row}-{number}"
                    if row == "firehose":
                        rounds.append(firehose_round(server, store, name, plan.megabytes))
                    else:
                        rounds.append(function_round(server, function, name, plan.duration))
                    print(json.dumps({"round": number, "row": row, "server": server.name} | rounds[-1]), file=raw, flush=True)
                    say(f"{number:3} {row:9} {server.name:14} " + " ".join(f"{key} {value:.2f}" for key, value in rounds[-1].items()))
                lines.append(summary(row, server, rounds[plan.warmup :]))
            server.kill()
    return lines


def main() -> int:
    plan = parse_arguments()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    sys.setswitchinterval(0.0005)  # otherwise a thread could wait 5 ms for the interpreter
    data_root = Path(tempfile.mkdtemp(prefix="tern-bench-", dir=plan.data)).resolve()
    built, store = [], None
    try:
        built = servers.build(plan.servers, data_root)
        if "firehose" in plan.rows:
            store = Store(data_root)
            store.launch()
            store.await_ready()
        text = "\n".join(run(plan, built, store, Function())) + "\n"
        (TARGET / f"{plan.name}.md").write_text(text, encoding="utf-8")
        print(text)
        return 0
    except (ServerFailed, subprocess.SubprocessError) as error:
        say(f"bench: {error}")
        return 1
    except KeyboardInterrupt:
        return 130
    finally:
        for each in filter(None, [*built, store]):
            each.kill()
        shutil.rmtree(data_root, ignore_errors=True)


if __name__ == "__main__":
    sys.exit(main())
