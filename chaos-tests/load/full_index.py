"""Counts elections and pauses beside a backlog of millions of FIFO groups. Started by `bench.sh full_index`; see README.md."""

import argparse
import concurrent.futures
import itertools
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import loads
import report
import servers
from bench import ENDINGS, RUN_FAILURES, interrupt
from processes import TARGET, say
from rows import EVERYDAY, row
from tern import Tern, samples

FULL = 0.98  # of an earlier release, whose index is in the heap; at the limit itself, it would refuse the load
LONGEST_STEP_SECONDS = 5
STEP_BYTES_A_SECOND = 30e6  # more than a step can add, so that the last one stays below the limit
LONGEST_FILL_SECONDS = 1200


class Index:
    """Is filled with FIFO messages that each have a group, which makes the largest index."""

    def __init__(self, server: Tern, wanted: int) -> None:
        self.server = server
        self.wanted = wanted
        self.messages = 0
        self.steps = itertools.count()
        self.held = self.limit = 0.0

    def top_up(self) -> bool:
        """Returns False if it is full already."""
        self.server.check_alive()
        metrics = "".join(self.server.pages("/metrics"))
        self.held, self.limit = max(samples(metrics, "tern_index_bytes")), min(samples(metrics, "tern_index_limit_bytes"))
        if self.messages >= self.wanted or self.held >= FULL * self.limit:
            return False
        seconds = min(LONGEST_STEP_SECONDS, (self.limit - self.held) / STEP_BYTES_A_SECOND)
        command = [
            str(TARGET / "sqsload"), "fifo-send-batch10", "--url", ",".join(self.server.urls), "--queue", f"filling-{next(self.steps)}",
            "--groups", "1000000000", "--body", "64", "--conns", "64", "--warmup", "0", "--duration", str(seconds),
        ]  # fmt: skip
        with loads.running(command, stderr=subprocess.PIPE) as process:
            self.messages += loads.result(process, seconds)["msgs"]
        return True

    def __str__(self) -> str:
        return f"{self.messages:,} messages, {self.held / 2**20:,.0f} of {self.limit / 2**20:,.0f} MiB of heap for indexes"


def measure(server: Tern, messages: int, seconds: int, rate: int) -> int:
    index, at_start, deadline = Index(server, messages), server.elections(), time.monotonic() + LONGEST_FILL_SECONDS
    while index.top_up():
        say(f"{index}, elections {server.elections() - at_start}, longest pause {server.longest_pause_seconds() * 1000:.0f} ms")
        if time.monotonic() > deadline:
            raise loads.LoadFailed(f"not full after {LONGEST_FILL_SECONDS} s")
    when_full, pauses, apply_pauses = server.elections(), [0.0], []
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        load = pool.submit(loads.run, row("full-index", f"{EVERYDAY} --rate {rate}"), server, "load", seconds, 0)
        try:
            while concurrent.futures.wait([load], LONGEST_STEP_SECONDS).not_done:
                index.top_up()  # deduplication ids leave the index after five minutes
                pauses.append(server.longest_pause_seconds())
                apply_pauses += samples("".join(server.pages("/metrics")), "tern_raft_apply_longest_pause_seconds")
            elections = server.elections() - when_full
        finally:
            server.kill()
    line = load.result()
    print(f"{index}; elections while it was filled: {when_full - at_start}")
    print(f"{seconds} s of load: {elections} elections, longest collector pause {max(pauses) * 1000:.0f} ms")
    if apply_pauses:
        print(f"longest pause of an apply thread {max(apply_pauses) * 1000:.0f} ms")
    print(f"{line['msgs_per_s']:.0f} messages a second, p99 of a send {line['send_us']['p99'] / 1000:.0f} ms, {line['errors']} errors, {line['lost']} lost")
    return 1 if report.failed([line], []) else 0


def main() -> int:
    parser = argparse.ArgumentParser(prog="bench.sh full_index", description=__doc__)
    parser.add_argument("--server", choices=["tern-3", "first-3"], default="tern-3")
    parser.add_argument("--heap", default="4g", help="of each node (4g)")
    parser.add_argument("--messages", type=int, default=4_600_000, help="the size of the backlog (4600000)")
    parser.add_argument("--duration", type=int, default=600, metavar="S", help="of the load, once the index is full (600)")
    parser.add_argument("--rate", type=int, default=1000, help="messages a second (1000)")
    plan = parser.parse_args()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    with tempfile.TemporaryDirectory(prefix="tern-bench-", dir=TARGET) as data:
        [server] = servers.build([plan.server], Path(data))
        try:
            for node in server.nodes:
                node.environment["TERN_JAVA_OPTIONS"] = f"-Xmx{plan.heap}"
            server.start()
            return measure(server, plan.messages, plan.duration, plan.rate)
        except RUN_FAILURES as error:
            say(f"bench: {error}")
            return 2
        except KeyboardInterrupt:
            return 130
        finally:
            server.kill()


if __name__ == "__main__":
    sys.exit(main())
