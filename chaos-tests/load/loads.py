"""One run of one row on one server that is up. Each returns a line with the names that sqsload prints."""

import contextlib
import json
import math
import re
import subprocess
import time
from statistics import mean, median
from typing import Any

from jetstream import Nats
from kafka import Kafka
from processes import HERE, TARGET, Server, cpu_seconds, end_with_parent, host_seconds, java, say
from rows import Row
from steady_stream import steady_stream

# With its second compiler a generator's JVM would take a core from the server for longer than a run lasts.
GENERATOR_JVM = ["-XX:TieredStopAtLevel=1", "-XX:+UseParallelGC", "-Xmx1g"]
LEAD_IN_SECONDS = 0.5  # a fresh queue settles; the server itself is warm by then
JVM_LEAD_IN_SECONDS = 3  # a generator that has just started batches badly
MANY_QUEUES_LEAD_IN_SECONDS = 2  # all connections begin at once
IDLE_LEAD_IN_SECONDS = 4  # Ratis has a timer for each append, which runs out three seconds after the load
PREFILL_A_SECOND = 40_000  # messages loaded for each second of receive-delete; it may end early
SLOWEST_RUN_SECONDS = 300  # beyond its duration: prefill, drain
COUNTS = ("entries", "wake_ups", "allocated_bytes")
NO_FAILURES = {"errors": 0, "entry_failures": 0, "unanswered": 0, "ended_early": 0}


class LoadFailed(Exception):
    """A load generator could not measure."""


def lead_in_seconds(row, server):
    if row.keeps_queues():
        return MANY_QUEUES_LEAD_IN_SECONDS
    return JVM_LEAD_IN_SECONDS if row.by_client or server.kind in ("rabbitmq", "nats", "kafka") else LEAD_IN_SECONDS


def run(row, server, queue, duration, lead_in):
    if row.is_idle():
        return idle(server, duration)
    if server.kind == "tern" and server.recording:
        server.record(row, queue)
    before = server.counters()
    if server.kind == "rabbitmq":
        line = perf_test(row, server, queue, duration, lead_in)
    elif server.kind in ("nats", "kafka"):
        line = peer_load(row, server, queue, duration, lead_in)
    elif row.at and len(server.nodes) > 1:
        line = at_one_node(row, server, queue, duration, lead_in)
    else:
        with steady_stream(server, queue, row.stream_megabytes) as stream, generator(row, server, queue, duration, lead_in) as process:
            line = result(process, duration + lead_in)
        line |= stream
    used = {name: value - before[name] for name, value in server.counters().items()}
    if used.get("entries"):
        line["commands_per_entry"] = used["commands"] / used["entries"]
    if messages := line["msgs_per_s"] * (line["seconds"] + lead_in):
        line["per_message"] = {name: used[name] / messages for name in COUNTS if name in used}
    return line | {"compiler_share": used["compiler"] / used["cpu"]}


@contextlib.contextmanager
def running(command, **options):
    with subprocess.Popen(
        command, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, preexec_fn=end_with_parent, **options
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def generator(row, server, queue, duration, lead_in, *more):
    """Starts sqsload or clientload; of an option that is given again in `more`, that value counts."""
    if row.by_client:
        program, urls = [java(), *GENERATOR_JVM, *server.client_java_options, f"@{TARGET / 'clientload.args'}", "clientload.ClientLoad"], server.grpc
    else:
        program, urls = [str(TARGET / "sqsload")], server.urls
    if row.keeps_queues():
        queue = row.kept_as or "bench-kept"
    command = [
        *program, *row.arguments, "--url", ",".join(urls), "--queue", queue,
        "--pid", ",".join(map(str, server.pids())), "--duration", str(duration), "--warmup", str(lead_in), *more,
    ]  # fmt: skip
    if not row.by_client and not row.keeps_queues():
        command.append("--delete-after")
    if row.is_prefilled() and not row.keeps_queues():
        command += ["--prefill", str(int((duration + lead_in) * PREFILL_A_SECOND))]
    return running(command, stderr=subprocess.PIPE, env=server.client_environment())


def result(process, seconds):
    """Ends the input of a generator, and waits for what it reports."""
    output, complaints = process.communicate(timeout=seconds + SLOWEST_RUN_SECONDS)
    if process.returncode not in (0, 1) or not output:
        raise LoadFailed(complaints.strip() or f"the load generator ended with status {process.returncode}")
    if complaints:
        say("  " + complaints.strip())
    return json.loads(output)


def at_one_node(row, server, queue, duration, lead_in):
    """Only at the queue's leader, or at a follower. The logs show afterwards whether it was so."""
    partition = server.create_queue(queue)
    before = server.leaders().get(partition)
    if not before:
        raise LoadFailed("the queue's partition has no leader")
    url = server.urls[(before["node"] + (row.at == "follower")) % len(server.urls)]
    with generator(row, server, queue, duration, lead_in, "--url", url) as process:
        line = result(process, duration + lead_in)
    after = server.leaders().get(partition)
    if not after or after["term"] != before["term"] or after["log"] - before["log"] < line["msgs"] // line["conns"]:
        raise LoadFailed("the leader changed, or the queue was in another partition")
    return line


def idle(server, duration):
    time.sleep(IDLE_LEAD_IN_SECONDS)
    began, before = time.monotonic(), [node.cpu_seconds() for node in server.nodes]
    time.sleep(duration)
    seconds = time.monotonic() - began
    cores = [(node.cpu_seconds() - used) / seconds for node, used in zip(server.nodes, before)]
    return NO_FAILURES | {"seconds": seconds, "node_cores": cores}


def read_clocks(server: Server, process: subprocess.Popen[str]) -> tuple[float, ...]:
    """For a generator that does not read them itself."""
    return time.monotonic(), server.cpu_seconds(), cpu_seconds(process.pid), host_seconds()


def costs(rate: float, first: tuple[float, ...], last: tuple[float, ...]) -> dict[str, float]:
    """What a line says about the time between two readings of the clocks."""
    seconds, server_seconds, client_seconds, busy_seconds = (b - a for a, b in zip(first, last, strict=True))
    return NO_FAILURES | {
        "rate": 0,
        "began_monotonic_s": first[0],
        "seconds": seconds,
        "msgs_per_s": rate,
        "server_cpu_s_per_1k_msgs": 1000 * server_seconds / (rate * seconds),
        "server_cores": server_seconds / seconds,
        "client_cores": client_seconds / seconds,
        "host_busy_cores": busy_seconds / seconds,
    }


def peer_load(row: Row, server: Nats | Kafka, name: str, duration: float, lead_in: float) -> dict[str, Any]:
    """The program prints a line when its window opens, and its figures when it closes."""
    if isinstance(server, Kafka):
        program, shape = "ShareLoad", [10 if "batch10" in row.name else 1]
    else:
        program, shape = "NatsLoad", ["fan-out" if row.has_topic() else "queues", row.count("--queues")]
    command = [
        java(), *GENERATOR_JVM, "-cp", server.class_path, HERE / f"peerload/{program}.java", ",".join(server.urls), name,
        *shape, row.count("--conns"), lead_in, duration,
    ]  # fmt: skip
    with running(list(map(str, command)), stderr=subprocess.PIPE) as process:
        (_, first), (figures, last) = [(process.stdout.readline(), read_clocks(server, process)) for _ in range(2)]
        complaints = process.communicate(timeout=SLOWEST_RUN_SECONDS)[1]
    if process.returncode:
        raise LoadFailed(f"{program} ended with status {process.returncode}: {complaints.strip()}")
    line = json.loads(figures)
    return costs(line["msgs_per_s"], first, last) | line


def perf_test_queues(row: Row, name: str) -> list[str]:
    count = row.count("--queues")
    if count == 1:
        return ["--queue", name]
    exchange = ["--exchange", name, "--type", "fanout"] if row.has_topic() else []
    return ["--queue-pattern", f"{name}-%d", "--queue-pattern-from", "1", "--queue-pattern-to", str(count), *exchange]


def perf_test(row, server, queue, duration, lead_in):
    """PerfTest prints a line each second. The window lies between two of them, and clocks are read as they come."""
    skipped, counted = max(1, math.ceil(lead_in)), math.ceil(duration)
    # A queue is led where it was declared. One or two connections go there: RabbitMQ's best case.
    urls = server.urls[:1] if row.at or row.by_client else server.urls
    command = [
        java(), *GENERATOR_JVM, "-Duser.language=en", "-cp", server.perf_test, "com.rabbitmq.perf.PerfTest",
        "--uris", ",".join(urls), *perf_test_queues(row, queue), "--quorum-queue", "--flag", "persistent", "--size", "256",
        "--time", str(skipped + counted + 5), *row.perf_test.split(),
    ]  # fmt: skip
    seconds, clocks, text = [], [], ""
    with running(command, stderr=subprocess.STDOUT) as process:
        while len(seconds) < skipped + counted:
            last, text = text, process.stdout.readline()
            if not text:
                raise LoadFailed(f"PerfTest ended early: {last}")
            if "confirmed:" in text:
                seconds.append(text)
                clocks.append(read_clocks(server, process))
    server.delete_queues()
    return perf_test_line(row, "".join(seconds[skipped:]), clocks[skipped - 1], clocks[-1])


def perf_test_latencies(text: str, kind: str) -> list[dict[str, int]]:
    """Of each second. PerfTest prints the least, the median, and the 75th, 95th and 99th percentile."""
    seconds = (list(map(int, each.split("/"))) for each in re.findall(rf"{kind} latency: ([\d/]+)", text))
    return [{"p50": each[1], "p99": each[4]} for each in seconds]


def perf_test_line(row: Row, text: str, first: tuple[float, ...], last: tuple[float, ...]) -> dict[str, Any]:
    rates = {
        name: mean(map(float, found))
        for name in ("confirmed", "received", "nacked")
        if (found := re.findall(rf"{name}: ([\d.]+) msg/s", text))
    }
    if row.has_topic():
        rates["received"] /= row.count("--queues")
    # Its consumers may fall behind its producers: a message that was only sent is half a cycle.
    rate = mean(rates[name] for name in ("confirmed", "received") if name in rates)
    if not rate:
        raise LoadFailed("RabbitMQ confirmed nothing")
    line = costs(rate, first, last)
    for name, kind in (("send_us", "confirm"), ("end_to_end_us", "consumer")):
        if latencies := perf_test_latencies(text, kind):
            line[name] = {key: median(each[key] for each in latencies) for key in ("p50", "p99")}
    return line | {
        "mode": "perf-test",
        "perf_test_per_s": rates,
        "errors": math.ceil(rates["nacked"] * line["seconds"]),
        "timeline": perf_test_latencies(text, "confirm"),
    }
