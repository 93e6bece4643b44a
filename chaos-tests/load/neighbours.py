"""Measures how one queue's backlog, purge and large messages delay another queue. Started by `bench.sh neighbours`; see README.md."""

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import measurement
from measurement import Line, Results, positive
from rows import EVERYDAY, Row, row
from servers import FIRST_PORT, KINDS
from tern import Tern

LEAD_IN_SECONDS = 1
BACKLOG = "bench-backlog"
QUIET = row("quiet", EVERYDAY, kept_as="bench-quiet")
WARM_UP = row("warm-up", "cycle-batch10 --conns 8", kept_as="bench-warm-up")
LOADS = {
    "a backlog that grows": row("backlog", "send-batch10 --conns 4", kept_as=BACKLOG),
    "messages of 1,000,000 bytes, 2 a second": row("large", "pc --conns 4 --rate 2 --wait 1 --max 1 --body 1000000", kept_as="bench-large"),
    "the same from 16 senders at full speed": row("flood", "pc --conns 24 --consumers 8 --wait 1 --max 1 --body 1000000", kept_as="bench-large"),
}


def beside(server: Tern, other: Row | None, seconds: float) -> list[Line]:
    return measurement.window(server, [QUIET, *filter(None, [other])], LEAD_IN_SECONDS, seconds, dict).lines


def beside_purge(server: Tern, seconds: float) -> list[Line]:
    url = measurement.call(server, "GetQueueUrl", QueueName=BACKLOG)["QueueUrl"]
    with ThreadPoolExecutor(1) as thread:
        lines = thread.submit(beside, server, None, seconds)
        time.sleep(LEAD_IN_SECONDS + seconds / 4)
        measurement.call(server, "PurgeQueue", QueueUrl=url)
        return lines.result()


def report(results: Results, server: Tern, load: str, lines: list[Line]) -> None:
    latency, failures = lines[0]["send_us"], results.check(lines)
    others = sum(line["msgs"] for line in lines[1:])
    results.cells(server.name, load, f"{others:,}", *(f"{latency[name] / 1000:.1f}" for name in ("p50", "p99", "max")), *failures.values())
    results.save("beside", server=server.name, load=load, p99_millis=latency["p99"] / 1000, **failures)


def measure(plan: argparse.Namespace, data: Path, results: Results) -> None:
    results.heading("server", "the other queue", "its messages", "p50 of a send, ms", "p99", "slowest", "failed calls", "lost")
    for name in plan.servers.split(","):
        (data / name).mkdir()
        server = KINDS[name](name, FIRST_PORT, data / name, checkout=plan.checkout)
        try:
            server.start()
            beside(server, WARM_UP, plan.warmup)
            report(results, server, "none", beside(server, None, plan.seconds))
            for load, other in LOADS.items():
                report(results, server, load, beside(server, other, plan.seconds))
            report(results, server, "a purge of that backlog", beside_purge(server, plan.seconds))
        finally:
            server.kill()


def main() -> int:
    parser = measurement.parser_of("neighbours", __doc__)
    parser.add_argument("--servers", default="tern-3,tern-3-spread", help="one after the other (tern-3,tern-3-spread)")
    parser.add_argument("--warmup", type=positive, default=60, metavar="SECONDS", help="of full load (60)")
    parser.add_argument("--seconds", type=positive, default=10, help="of each measurement (10)")
    return measurement.run(parser.parse_args(), measure)


if __name__ == "__main__":
    sys.exit(main())
