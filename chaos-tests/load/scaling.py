"""Grows one cluster from 3 to 6 to 9 nodes, and measures how they share the work. Started by `bench.sh scaling`; see README.md."""

import argparse
import copy
import json
import os
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import median

import cgroups
import measurement
from measurement import Line, Results, Window, call, positive
from processes import Node, say
from rows import Row, row
from servers import FIRST_PORT
from tern import FOUNDERS, Tern, samples, tern

QUEUES_A_NODE = 18  # Each node's queues divide evenly among 3, 6 or 9 partitions.
FULL_LOAD = f"cycle --conns {2 * QUEUES_A_NODE} --verify"
STEADY_LOAD = f"pc --random --conns {QUEUES_A_NODE + 8} --consumers {QUEUES_A_NODE} --wait 20 --verify"
WORK = ("requests", "commands led", "entries applied", "CPU")
QUOTAS_SHARE = 0.63  # This part of the machine is for the largest cluster; the load and the compilers have the rest.
LEAD_IN_SECONDS = 3
WARMUP_ROUND_SECONDS = 30
CALM_SECONDS = 4
LONGEST_WAIT_SECONDS = 60
BUSIEST_TARGET = 1.3
SCALING_TARGET = 0.8  # Three times the nodes are to carry 2.4 times the messages.


def first_nodes(whole: Tern, count: int) -> Tern:
    server = copy.copy(whole)
    server.nodes, server.urls, server.admin_urls = whole.nodes[:count], whole.urls[:count], whole.admin_urls[:count]
    return server


def is_even(counts: Sequence[int]) -> bool:
    return max(counts) - min(counts) <= 1


def await_condition(condition: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + LONGEST_WAIT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(1)
    return True


class Stage:
    """The cluster at one size. Each node has a load generator and queues of its own, and those lie in all partitions."""

    def __init__(self, server: Tern, plan: argparse.Namespace, results: Results) -> None:
        self.server = server
        self.plan = plan
        self.results = results
        self.count = len(server.nodes)
        self.queue_urls: list[str] = []
        self.work: Line = {}
        self.throughputs: list[float] = []

    def queue_name(self, node: int) -> str:
        return f"bench-{self.count}-{node}"

    def rows(self, load: str) -> list[Row]:
        return [
            row("scaling", f"{load} --queues {QUEUES_A_NODE} --url {url}", kept_as=self.queue_name(node))
            for node, url in enumerate(self.server.urls)
        ]

    def replicas(self) -> list[list[Line]]:
        """For each node, its replicas of data partitions."""
        return [[each for each in json.loads(page) if each["partition"]] for page in self.server.pages("/replicas")]

    def layout(self) -> list[tuple[int, int]]:
        """For each node, how many replicas it holds and how many partitions it leads."""
        return [(len(held), sum(each["role"] == "leader" for each in held)) for held in self.replicas()]

    def is_balanced(self) -> bool:
        """A replica that is being moved exists twice, so the sum shows a move."""
        held, led = zip(*self.layout(), strict=True)
        return sum(held) == FOUNDERS * sum(led) and is_even(held) and is_even(led)

    def stays_balanced(self) -> bool:
        if not self.is_balanced():
            return False
        time.sleep(CALM_SECONDS)
        return self.is_balanced()

    def join(self) -> None:
        joining = [node for node in self.server.nodes if not node.process]
        for node in joining:
            node.launch()
        for node in joining:
            node.await_ready()

    def create_queues(self) -> None:
        """Queues stay where they were created, so they wait for the new partitions. Each goes to the emptiest one."""
        if not await_condition(lambda: sum(led for _, led in self.layout()) >= self.count):
            self.results.tell(f"Mind: after {LONGEST_WAIT_SECONDS} s there are still fewer partitions than nodes.")
        for node in range(self.count):
            for turn in range(QUEUES_A_NODE):
                # All generators draw the same random queue numbers, so each node's numbers begin in another partition.
                queue = (turn + node) % QUEUES_A_NODE
                self.queue_urls.append(call(self.server, "CreateQueue", QueueName=f"{self.queue_name(node)}-{queue}")["QueueUrl"])

    def delete_queues(self) -> None:
        while self.queue_urls:
            call(self.server, "DeleteQueue", QueueUrl=self.queue_urls.pop())

    def clocks(self) -> dict[str, float]:
        """Reading these costs the nodes nothing, so it takes nothing from a quota."""
        compilers = [node.compiler_seconds() for node in self.server.nodes]
        used = {f"CPU {index}": node.cpu_seconds() - compilers[index] for index, node in enumerate(self.server.nodes)}
        return used | {"compilers": sum(compilers)}

    def counters(self) -> dict[str, float]:
        counted = self.clocks() | {"entries": 0.0}
        for index, (metrics, held) in enumerate(zip(self.server.pages("/metrics"), self.replicas(), strict=True)):
            counted[f"requests {index}"] = sum(samples(metrics, "tern_requests_seconds_count"))
            counted[f"commands led {index}"] = sum(samples(metrics, "tern_batcher_commands_total"))
            counted[f"entries applied {index}"] = sum(each["applied"] for each in held)
            counted["entries"] += sum(samples(metrics, "tern_batcher_entries_total"))
        return counted

    def by_node(self, window: Window, work: str) -> list[float]:
        return [window.a_second[f"{work} {index}"] for index in range(self.count)]

    def compilers_share(self, window: Window) -> float:
        return window.a_second["compilers"] / (window.a_second["compilers"] + sum(self.by_node(window, "CPU")))

    def warm_up(self) -> None:
        """Replicas move meanwhile. A larger cluster gets longer, because its new nodes have a smaller part of the machine."""
        deadline = time.monotonic() + self.plan.warmup * (self.count / FOUNDERS) ** 0.6
        while (left := deadline - time.monotonic()) > 1:
            with self.results.attempt(f"warm-up of {self.count} nodes"):
                window = measurement.window(self.server, self.rows(FULL_LOAD), 0, min(left, WARMUP_ROUND_SECONDS), self.clocks)
                failures = self.results.check(window.lines)
                self.results.save("warm-up", nodes=self.count, rate=window.rate(), compilers=self.compilers_share(window), **failures)
                say(f"  warming {self.count} nodes: {window.rate():.0f} messages/s, compilers {self.compilers_share(window):.0%}, {failures}")
            self.server.check_alive()
        if not await_condition(self.stays_balanced):
            self.results.tell(f"Mind: {LONGEST_WAIT_SECONDS} s after the warm-up, replicas or leaders are still uneven.")

    def count_work(self) -> None:
        layout, rows = self.layout(), self.rows(f"{STEADY_LOAD} --rate {self.plan.rate}")
        window = measurement.window(self.server, rows, LEAD_IN_SECONDS, self.plan.duration, self.counters)
        work = {name: self.by_node(window, name) for name in WORK}
        self.work = self.results.check(window.lines) | {
            "busiest": {name: max(values) * self.count / sum(values) for name, values in work.items()},
            "entries_a_message": window.a_second["entries"] / window.rate(),
            "busiest_cpu_millis": 1000 * max(work["CPU"]) / window.rate(),
        }
        self.results.save("work", nodes=self.count, rate=window.rate(), layout=layout, a_second=work, **self.work)
        self.results.heading("each second", *(f"n{index + 1}" for index in range(self.count)), "the busiest node's share")
        self.results.cells("replicas held, led", *(f"{held}, {led}" for held, led in layout), "")
        for name, values in work.items():
            label, scale = ("CPU ms", 1000) if name == "CPU" else (name, 1)
            share = f"{max(values) / sum(values):.1%}, or {self.work['busiest'][name]:.2f}/{self.count}"
            self.results.cells(label, *(f"{scale * value:.0f}" for value in values), share)
        self.results.tell(
            f"\n{window.rate():.0f} messages a second, {self.work['failed_calls']} failed calls, {self.work['lost']} lost. "
            f"The CPU leaves out the compilers, which took {self.compilers_share(window):.0%}."
        )
        if self.layout() != layout:
            self.results.tell("Mind: a replica or leader moved while the work was counted.")

    def measure_throughput(self, groups: dict[Node, cgroups.Cgroup], repeat: int) -> None:
        elections = self.server.elections()
        try:
            for node in self.server.nodes:
                group = groups[node]
                (group.add if group.is_v2 or self.plan.limit_compilers else group.add_without_compilers)(node.process.pid)
                group.limit_cpu(self.plan.quota)
            window = measurement.window(self.server, self.rows(FULL_LOAD), LEAD_IN_SECONDS, self.plan.duration / 2, self.clocks)
        finally:
            for group in groups.values():
                group.limit_cpu(None)
        self.throughputs.append(window.rate())
        used = [cores / self.plan.quota for cores in self.by_node(window, "CPU")]
        busy = median(line["host_busy_cores"] for line in window.lines)
        failures = self.results.check(window.lines) | {"elections": self.server.elections() - elections}
        self.results.save("quota", nodes=self.count, rate=window.rate(), quota_used=used, host_busy_cores=busy, **failures)
        self.results.cells(
            repeat, f"{window.rate():.0f}", f"{min(used):.0%} to {max(used):.0%}", f"{window.a_second['compilers']:.2f}",
            f"{busy:.2f}", *failures.values(), " ".join(str(led) for _, led in self.layout()),
        )  # fmt: skip

    def measure(self, groups: dict[Node, cgroups.Cgroup]) -> None:
        """The work is counted first, because a quota can cause elections that leave the leaders uneven."""
        self.create_queues()
        self.warm_up()
        with self.results.attempt(f"work of {self.count} nodes"):
            self.count_work()
        if groups:
            self.results.heading(
                "run under the quota", "messages/s", "quota used", "compilers' cores", "machine's busy cores", "failed calls", "lost", "elections",
                "partitions led by each node afterwards",
            )  # fmt: skip
            for repeat in range(1, self.plan.repeat + 1):
                with self.results.attempt(f"quota on {self.count} nodes"):
                    self.measure_throughput(groups, repeat)


def summarize(stages: list[Stage], results: Results) -> None:
    results.tell("\n## Summary")
    results.heading(
        "nodes", *(f"busiest: {name}" for name in WORK), "entries a message", "the busiest node's CPU ms a message",
        "messages/s under the quota", "times three nodes",
    )  # fmt: skip
    for stage in stages:
        work, throughput = ["-"] * (len(WORK) + 2), ["-", "-"]
        if stage.work:
            work = [f"{stage.work['busiest'][name]:.2f}/{stage.count}" for name in WORK]
            work[0] += f" (target: at most {BUSIEST_TARGET} for each kind of work)" if stage is stages[-1] else ""
            work += [f"{stage.work['entries_a_message']:.2f}", f"{stage.work['busiest_cpu_millis']:.2f}"]
        if rates := stage.throughputs:
            throughput[0] = f"{median(rates):.0f} ({min(rates):.0f} to {max(rates):.0f})"
            if stage is not stages[0] and (base := stages[0].throughputs) and min(base):
                spread = f"{min(rates) / max(base):.2f} to {max(rates) / min(base):.2f}"
                throughput[1] = f"{median(rates) / median(base):.2f} ({spread}; target: {SCALING_TARGET * stage.count / FOUNDERS:.1f})"
        results.cells(stage.count, *work, *throughput)


def measure(plan: argparse.Namespace, data: Path, results: Results) -> None:
    whole = tern("scaling", FIRST_PORT, data, plan.nodes, checkout=plan.checkout)
    stages = [Stage(first_nodes(whole, count), plan, results) for count in range(FOUNDERS, plan.nodes + 1, FOUNDERS)]
    with cgroups.for_nodes(whole, "cpu") as groups:
        stages[0].server.start()
        results.tell(f"{stages[0].server.durability.rpartition('; ')[2]}. Each node brings {QUEUES_A_NODE} queues.")
        if groups:
            counted = plan.limit_compilers or groups[whole.nodes[0]].is_v2
            results.tell(f"A node's quota is {plan.quota:.2f} cores, {'with' if counted else 'without'} its compiler threads.")
        else:
            results.tell("This machine allows no CPU quota, so throughput is not measured.")
        try:
            for stage in stages:
                results.tell(f"\n## {stage.count} nodes")
                with results.attempt(f"{stage.count} nodes"):
                    stage.join()
                    stage.measure(groups)
                if stage is not stages[-1]:
                    with results.attempt(f"deleting the queues of {stage.count} nodes"):
                        stage.delete_queues()
        finally:
            summarize(stages, results)


def main() -> int:
    parser = measurement.parser_of("scaling", __doc__)
    parser.add_argument("--nodes", type=int, choices=[3, 6, 9], default=9, help="the largest size (9)")
    parser.add_argument("--warmup", type=positive, default=75, metavar="S", help="of three nodes; six get 1.5 times as long, nine twice (75)")
    parser.add_argument("--duration", type=positive, default=20, metavar="S", help="of counting the work; a run under the quota takes half (20)")
    parser.add_argument("--repeat", type=int, default=3, metavar="N", help="runs under the quota at each size (3)")
    parser.add_argument("--rate", type=positive, default=20, help="messages a second for each node while the work is counted (20)")
    parser.add_argument("--quota", type=positive, default=QUOTAS_SHARE * len(os.sched_getaffinity(0)) / 9, metavar="CORES", help="of each node (%(default).2f)")
    parser.add_argument("--limit-compilers", action="store_true", help="puts the compiler threads under the quota too, as cgroup v2 always does")
    return measurement.run(parser.parse_args(), measure)


if __name__ == "__main__":
    sys.exit(main())
