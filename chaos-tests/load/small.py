"""Runs the small size within its memory limit, with a backlog, a backup and a restart. Started by `bench.sh small`; see README.md."""

import argparse
import contextlib
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import mean, median

import cgroups
import loads
import measurement
import starts
from measurement import MIB, Line, Results, Size, call, positive
from processes import Node
from rows import BY_NAME, row
from tern import Tern

PRODUCTION = BY_NAME["production"]
BACKLOG = "bench-backlog"
BACKLOG_BODY_BYTES = 2048
# These are parts of the whole time. The backup, the restart and the drain take what they need, and the load goes on for the rest.
WARMUP_PART, UNDISTURBED_PART, FILL_PART, LONGEST_DRAIN_PART = 0.15, 0.25, 0.15, 0.25
STEP_SECONDS = 60
LEAD_IN_SECONDS = loads.MANY_QUEUES_LEAD_IN_SECONDS
LONGEST_STEP_SECONDS = 900
READING_SECONDS = 0.25


class Memory:
    """The most memory that any node has had since the last question."""

    def __init__(self, nodes: list[Node], groups: dict[Node, cgroups.Cgroup]) -> None:
        self.nodes = nodes
        self.groups = groups
        self.readings: list[tuple[int, int]] = []

    def read(self) -> None:
        for node in self.nodes:
            with contextlib.suppress(OSError):  # A node may be restarting.
                self.readings.append((node.resident_bytes(), self.groups[node].anonymous_bytes() if self.groups else 0))

    @contextlib.contextmanager
    def watched(self) -> Iterator[None]:
        ended = threading.Event()

        def watch() -> None:
            while not ended.wait(READING_SECONDS):
                self.read()

        watcher = threading.Thread(target=watch)
        watcher.start()
        try:
            yield
        finally:
            ended.set()
            watcher.join()

    def peaks(self) -> Line:
        self.read()
        readings, self.readings = self.readings, []
        resident, anonymous = (max(each) // MIB for each in zip((0, 0), *readings, strict=True))
        return {"resident_mib": resident, "anonymous_mib": anonymous}

    def oom_kills(self) -> int:
        return sum(group.oom_kills() for group in self.groups.values())


class Run:
    """The row `production` in steps. Each step has a generator of its own, which verifies its messages."""

    def __init__(self, server: Tern, memory: Memory, plan: argparse.Namespace, data: Path, results: Results) -> None:
        self.server = server
        self.memory = memory
        self.plan = plan
        self.data = data
        self.results = results
        self.seconds = 60 * plan.minutes
        self.began = time.monotonic()
        self.steps: list[Line] = []
        self.ended_nodes = 0
        self.backlog: Line = {}

    def revive(self) -> None:
        """A node that has ended by itself is counted and started again, as Kubernetes would."""
        for node in self.server.nodes:
            if node.process.poll() is not None:
                self.ended_nodes += 1
                self.results.tell(f"FAILED: {node.name} ended with status {node.process.returncode}; see {node.log}")
                node.launch()
                node.await_ready()

    def step(self, name: str, load: Callable[[], Line]) -> None:
        with self.results.attempt(name):
            self.revive()
            began, pids, compiled = time.monotonic(), self.server.pids(), self.compiler_seconds()
            line = load()
            same_nodes = pids == self.server.pids() and all(node.process.poll() is None for node in self.server.nodes)
            step = {
                "seconds": round(line["seconds"]), "rate": line["msgs_per_s"],
                "cores": line["server_cores"] if same_nodes else None,
                "compilers_cores": round((self.compiler_seconds() - compiled) / (time.monotonic() - began), 2) if same_nodes else None,
                "p50_millis": line.get("send_us", {}).get("p50", 0) / 1000, "p99_millis": line.get("send_us", {}).get("p99", 0) / 1000,
            } | self.memory.peaks() | self.results.check([line])  # fmt: skip
            self.steps.append(step | {"name": name})
            self.results.save(name, **step)
            self.results.cells(name, *("-" if value is None else value for value in step.values()))

    def compiler_seconds(self) -> float:
        return sum(node.compiler_seconds() for node in self.server.nodes)

    def steady(self, name: str, seconds: float, row_name: str = PRODUCTION.name) -> None:
        """Runs nothing but the row, in steps of about a minute."""
        count = max(1, round(seconds / STEP_SECONDS))
        each = max(1, seconds / count - LEAD_IN_SECONDS)

        def load() -> Line:
            with loads.generator(BY_NAME[row_name], self.server, "", each, LEAD_IN_SECONDS) as process:
                return loads.result(process, each)

        for _ in range(count):
            self.step(name, load)

    def beside(self, name: str, action: Callable[[], None]) -> None:
        """Runs the row for as long as the action takes, behind a load balancer. No call is tried again."""

        def load() -> Line:
            with loads.generator(PRODUCTION, self.server, "", 2 * LONGEST_STEP_SECONDS, LEAD_IN_SECONDS, "--balanced") as process:
                with starts.load_balancer(self.server, process.stdin):
                    time.sleep(2 * LEAD_IN_SECONDS)
                    with self.results.attempt(name):
                        action()
                return loads.result(process, 0)

        self.step(name, load)

    def on_backlog(self, arguments: str, seconds: float) -> Line:
        backlog = row("backlog", f"{arguments} --body {BACKLOG_BODY_BYTES}", kept_as=BACKLOG)
        with loads.generator(backlog, self.server, "", seconds, 0) as process:
            line = loads.result(process, seconds)
        self.backlog["failed_calls"] = self.backlog.get("failed_calls", 0) + self.results.check([line])["failed_calls"]
        return line

    def stored_messages(self) -> int:
        url = call(self.server, "GetQueueUrl", QueueName=BACKLOG)["QueueUrl"]
        counts = call(self.server, "GetQueueAttributes", QueueUrl=url, AttributeNames=["ApproximateNumberOfMessages"])
        return int(counts["Attributes"]["ApproximateNumberOfMessages"])

    def fill(self) -> None:
        seconds = FILL_PART * self.seconds
        line = self.on_backlog(f"send-batch10 --conns 8 --rate {self.plan.backlog / 10 / seconds}", seconds)
        # The generator does not count the sends that were under way when its clock stopped.
        self.backlog["messages"] = max(line["msgs"], self.stored_messages())

    def back_up(self) -> None:
        closing, folder = self.server.closing, self.data / "backup"
        endpoints = ",".join(self.server.grpc)
        closing.run(
            "cluster", "backup", str(folder), f"--endpoint={endpoints}", f"--ca={closing.authority}",
            limit_seconds=LONGEST_STEP_SECONDS, java_options=self.server.client_java_options,
        )  # fmt: skip
        self.backlog["backup_bytes"] = sum(file.stat().st_size for file in folder.rglob("*") if file.is_file())

    def restart(self) -> None:
        node = self.server.nodes[-1]
        node.stop()
        node.launch()
        node.await_ready()
        time.sleep(min(STEP_SECONDS / 2, self.seconds / 20))

    def drain(self) -> None:
        """To this generator all messages are foreign, because another one sent them."""
        seconds = min(LONGEST_STEP_SECONDS, LONGEST_DRAIN_PART * self.seconds)
        self.backlog["received"] = self.on_backlog("receive-delete --conns 8 --prefill 0", seconds)["foreign"]
        self.backlog["left"] = self.stored_messages()
        self.backlog["lost"] = max(0, self.backlog.get("messages", 0) - self.backlog["received"] - self.backlog["left"])

    def go(self) -> None:
        self.results.heading(
            "step", "seconds", "messages/s", "cores", "of them the compilers'", "p50 of a send, ms", "p99",
            "peak resident MiB of a node", "peak anonymous MiB", "failed calls", "lost",
        )  # fmt: skip
        self.steady("warm-up at full load", WARMUP_PART * self.seconds * 2 / 3, PRODUCTION.warmed_by)
        self.steady("warm-up", WARMUP_PART * self.seconds / 3)
        self.steady("undisturbed", UNDISTURBED_PART * self.seconds)
        self.beside("filling the backlog", self.fill)
        self.beside("backup", self.back_up)
        self.beside("restart", self.restart)
        self.beside("draining the backlog", self.drain)
        if (left := self.began + self.seconds - time.monotonic()) > 2 * LEAD_IN_SECONDS:
            self.steady("afterwards", left)
        self.revive()

    def summarize(self, size: Size) -> None:
        totals = {name: sum(step.get(name, 0) for step in (*self.steps, self.backlog)) for name in ("failed_calls", "lost")}
        peaks = {name: max((step[name] for step in self.steps), default=0) for name in ("resident_mib", "anonymous_mib")}
        kills = self.memory.oom_kills()
        self.results.failed |= bool(kills or self.ended_nodes or totals["lost"])
        self.results.save("summary", oom_kills=kills, ended_nodes=self.ended_nodes, backlog=self.backlog, **totals, **peaks)
        tell = self.results.tell
        tell(f"\n## Summary of {(time.monotonic() - self.began) / 60:.1f} minutes\n")
        tell(f"- Peak of a node: {peaks['resident_mib']} MiB resident, with mapped files. The limit is {size.limit_bytes // MIB} MiB.")
        if self.memory.groups:
            tell(f"- Peak of a node's anonymous memory: {peaks['anonymous_mib']} MiB. OOM kills: {kills}.")
        tell(f"- Nodes that ended by themselves: {self.ended_nodes}. Failed calls: {totals['failed_calls']}. Lost messages: {totals['lost']}.")
        tell(f"- Backlog, in messages of {BACKLOG_BODY_BYTES} bytes: {', '.join(f'{name} {count:,}' for name, count in self.backlog.items())}.")
        if calm := [step for step in self.steps if step["name"] == "undisturbed" and step["cores"] is not None]:
            cores, compilers, p99s = ([step[name] for step in calm] for name in ("cores", "compilers_cores", "p99_millis"))
            tell(f"- Undisturbed and warm: {mean(cores):.2f} cores for three nodes, of which the compilers took {mean(compilers):.2f}.")
            tell(f"- p99 of a send then: {median(p99s):.1f} ms in the median step ({min(p99s):.1f} to {max(p99s):.1f}).")


def measure(plan: argparse.Namespace, data: Path, results: Results) -> None:
    size = Size.read("small")
    server = size.server(plan.checkout, data)
    with cgroups.for_nodes(server, "memory") as groups:
        for node, group in groups.items():
            group.limit_memory(size.limit_bytes)
            node.cgroup = group
        server.start()
        results.tell(f"{server.durability}.")
        results.tell(f"Each node is limited to {size.limit_bytes // MIB} MiB." if groups else "This machine allows no memory limit, so none is enforced.")
        memory = Memory(server.nodes, groups)
        run = Run(server, memory, plan, data, results)
        try:
            with memory.watched():
                run.go()
        finally:
            run.summarize(size)


def main() -> int:
    parser = measurement.parser_of("small", __doc__)
    parser.add_argument("--minutes", type=positive, default=20, help="the length of the run (20)")
    parser.add_argument("--backlog", type=positive, metavar="MESSAGES", help=f"of {BACKLOG_BODY_BYTES} bytes each (30,000 for each minute)")
    plan = parser.parse_args()
    plan.backlog = plan.backlog or 30_000 * plan.minutes
    return measurement.run(plan, measure)


if __name__ == "__main__":
    sys.exit(main())
