"""Derives a sizing rule on three nodes, tests it, and measures the chart's three sizes. Started by `bench.sh sizes`; see README.md."""

import argparse
import dataclasses
import os
import re
import sys
import time
from pathlib import Path

import loads
import measurement
from measurement import MIB, Results, Size, Window, positive
from processes import TARGET, host_seconds, say
from rows import MANY_QUEUES, Row, row
from sizing_rule import STANDARD, SizingRule
from tern import Tern

FAN_OUT = 10
BATCH = 10
SECTOR_BYTES = 512
LEAD_IN_SECONDS = 2
CLIENT_LEAD_IN_SECONDS = 5
WARMUP_ROUND_SECONDS = 20
CARRIED = 0.9  # A run carried its load if it reached this part of its rate; random arrivals vary by a few percent.
SATURATED = 0.85  # On a machine that is this busy, waiting requests share more entries, so the load looks cheaper than it is.
ERROR_TARGET = 0.3


@dataclasses.dataclass(frozen=True)
class Kind:
    """A kind of message, and the rates at which its cost is measured."""

    name: str
    arguments: str
    rates: tuple[int, ...] = ()
    messages_a_request: int = 1

    def row(self, rate: float) -> Row:
        """Rate 0 is as fast as the senders can."""
        kept_as = f"bench-{self.name}" if "--random" in self.arguments else ""
        arguments = f"{self.arguments} --rate {round(rate / self.messages_a_request)}"
        return row(self.name, arguments, kept_as=kept_as, by_client=self.name == "java-client")

    def carried(self, line: measurement.Line) -> float:
        """The generator counts each delivery of a publish, but the rule counts publishes."""
        return line["msgs"] / line["seconds"] / (FAN_OUT if self.name == "fan-out" else 1)


KINDS = {
    kind.name: kind
    for kind in (
        Kind(STANDARD, MANY_QUEUES, (50, 150, 400)),
        Kind("fifo", f"fifo-{MANY_QUEUES} --groups 1000", (50, 150)),
        Kind("64-kib", f"{MANY_QUEUES} --body 65536", (20, 60)),
        Kind("fan-out", f"publish --conns 16 --queues {FAN_OUT}", (20, 100)),
        Kind("java-client", "cycle --messages 1000", (200, 2000)),
        Kind("batches", f"{MANY_QUEUES} --batch {BATCH}", messages_a_request=BATCH),
    )
}
UNSEEN_LOADS = [{STANDARD: 250}, {STANDARD: 60, "fifo": 40, "64-kib": 10, "fan-out": 10}]
SIZE_LOADS = {"small": (STANDARD, 200), "medium": (STANDARD, 500), "large": ("batches", 2000)}
RULE_SIZE = "medium"
COLUMNS = (
    "load", "messages/s", "cores", "compilers' cores", "busiest node's cores", "CPU ms", "entries", "fsyncs", "disk bytes",
    "bytes between nodes", "resident MiB of the largest node", "p99 of a send, ms", "failed calls", "lost",
)  # fmt: skip


def process_io(pid: int, field: str) -> int:
    return int(re.findall(rf"^{field}: (\d+)", Path(f"/proc/{pid}/io").read_text(), re.M)[0])


class Cluster:
    """Three nodes of one size, with counters for all that they use."""

    def __init__(self, size: Size, plan: argparse.Namespace, data: Path, results: Results) -> None:
        self.size = size
        self.plan = plan
        self.results = results
        self.server: Tern = size.server(plan.checkout, data)
        self.syncs = data / f"{size.name}.syncs"
        self.syncs.write_bytes(bytes(8))
        device = data.stat().st_dev
        self.disk = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat")
        for node in self.server.nodes:
            node.environment |= {"LD_PRELOAD": str(TARGET / "synccount"), "SYNC_COUNT_FILE": str(self.syncs)}

    def disk_bytes(self) -> int:
        """The device's count is preferred, because Linux may charge a process a large page for a small write."""
        if self.disk.exists():
            return int(self.disk.read_text().split()[6]) * SECTOR_BYTES
        return sum(process_io(pid, "write_bytes") for pid in self.server.pids())

    def counters(self) -> dict[str, float]:
        """The entries come from the replicas' page, because the page of metrics would cost an idle node more than its own work."""
        nodes = self.server.nodes
        return {node.name: node.cpu_seconds() - node.compiler_seconds() for node in nodes} | {
            "compilers": sum(node.compiler_seconds() for node in nodes),
            "machine": host_seconds(),
            "fsyncs": int.from_bytes(self.syncs.read_bytes(), sys.byteorder),
            "disk_bytes": self.disk_bytes(),
            "network_bytes": process_io(self.server.sidecars[0].process.pid, "rchar"),
            "entries": sum(leader["log"] for leader in self.server.leaders().values()),
        }

    def cores(self, window: Window) -> float:
        return sum(window.a_second[node.name] for node in self.server.nodes)

    def load(self, rates: dict[str, float], seconds: float) -> Window:
        rows = [KINDS[kind].row(rate) for kind, rate in rates.items()]
        lead_in = CLIENT_LEAD_IN_SECONDS if any(each.by_client for each in rows) else LEAD_IN_SECONDS
        return measurement.window(self.server, rows, lead_in if rows else loads.IDLE_LEAD_IN_SECONDS, seconds, self.counters)

    def warm_up(self, rounds: list[dict[str, float]], seconds: float) -> None:
        """Each round runs at least once, because it also creates its queues."""
        deadline = time.monotonic() + seconds
        each = min(WARMUP_ROUND_SECONDS, seconds / len(rounds) / 2)
        while rounds or deadline - time.monotonic() > LEAD_IN_SECONDS + 1:
            rates = rounds.pop(0) if rounds else {SIZE_LOADS[self.size.name][0]: 0}
            with self.results.attempt(f"warm-up of {self.size.name}"):
                window = self.load(rates, max(1, min(each, deadline - time.monotonic() - LEAD_IN_SECONDS)))
                failures = self.results.check(window.lines)
                say(f"  warming with {', '.join(rates)}: {window.rate():.0f} messages/s, compilers {window.a_second['compilers']:.2f} cores, {failures}")
            self.server.check_alive()

    def measure(self, step: str, rates: dict[str, float], seconds: float) -> tuple[dict[str, float], Window]:
        """Prints a row of COLUMNS, and returns the rates that were carried."""
        asked = {kind: max(KINDS[kind].messages_a_request, round(rate * self.plan.scale)) for kind, rate in rates.items()}
        window = self.load(asked, seconds)
        carried = {kind: KINDS[kind].carried(line) for kind, line in zip(asked, window.lines, strict=True)}
        rate, cores, failures = sum(carried.values()), self.cores(window), self.results.check(window.lines)
        resident_mib = max(node.resident_bytes() for node in self.server.nodes) // MIB
        p99 = window.p99_millis() if asked else None
        self.results.save(
            step, size=self.size.name, asked=asked, carried=carried, cores=cores, a_second=window.a_second,
            resident_mib=resident_mib, p99_millis=p99, **failures,
        )  # fmt: skip
        name = ", ".join(f"{each} {kind}" for kind, each in asked.items()) or "idle (for each second)"
        name += " (NOT carried)" if rate < CARRIED * sum(asked.values()) else ""
        name += " (machine saturated)" if window.a_second["machine"] > SATURATED * os.cpu_count() else ""
        each = {counter: value / (rate or 1) for counter, value in window.a_second.items()}
        self.results.cells(
            name, f"{rate:.0f}", f"{cores:.2f}",
            f"{window.a_second['compilers']:.2f}", f"{max(window.a_second[node.name] for node in self.server.nodes):.2f}",
            f"{1000 * cores / (rate or 1):.2f}", f"{each['entries']:.2f}", f"{each['fsyncs']:.2f}", f"{each['disk_bytes']:,.0f}",
            f"{each['network_bytes']:,.0f}", resident_mib, f"{p99:.1f}" if p99 else "-", *failures.values(),
        )  # fmt: skip
        return carried, window

    def derive_rule(self) -> SizingRule:
        """The standard rates run before and after the other kinds, so that a machine that drifts affects all kinds alike."""
        self.results.heading(*COLUMNS)
        runs: dict[tuple[str, int], list[tuple[float, float]]] = {}
        for kind in (*KINDS.values(), KINDS[STANDARD]):
            for rate in kind.rates:
                with self.results.attempt(f"{rate} {kind.name}"):
                    carried, window = self.measure("fit", {kind.name: rate}, self.plan.duration)
                    runs.setdefault((kind.name, rate), []).append((carried[kind.name], self.cores(window)))
        _, idle = self.measure("idle", {}, self.plan.duration)
        measured: dict[str, list[tuple[float, float]]] = {}
        for (name, _), pairs in runs.items():
            rates, cores = zip(*pairs, strict=True)
            measured.setdefault(name, []).append((sum(rates) / len(pairs), sum(cores) / len(pairs)))
        return SizingRule(self.cores(idle), measured)

    def test_rule(self, rule: SizingRule) -> None:
        for rates in UNSEEN_LOADS:
            with self.results.attempt("prediction"):
                self.results.heading(*COLUMNS)
                carried, window = self.measure("unseen", rates, 1.5 * self.plan.duration)
                predicted, cores = rule.predict(carried), self.cores(window)
                error, with_compilers = predicted / cores - 1, predicted / (cores + window.a_second["compilers"]) - 1
                self.results.save("prediction", predicted=predicted, cores=cores, error=error, error_with_compilers=with_compilers)
                self.results.tell(
                    f"\nThe rule predicts {predicted:.2f} cores: an error of {error:+.0%}, or {with_compilers:+.0%} "
                    f"with the compilers (target: within {ERROR_TARGET:.0%})."
                )

    def measure_size(self) -> None:
        kind, rate = SIZE_LOADS[self.size.name]
        self.results.tell(f"\n## The size {self.size.name}: three nodes, heap {self.size.heap}, memory limit {self.size.limit_bytes // MIB} MiB")
        self.results.heading(*COLUMNS)
        self.measure("size", {kind: getattr(self.plan, self.size.name) or rate}, 2.5 * self.plan.duration)


def tell_rule(rule: SizingRule, results: Results) -> None:
    results.save("rule", cores=rule.cores.points, as_standard={kind: curve.points for kind, curve in rule.as_standard.items()})
    results.tell(f"\n## The rule\n\nEach node has a fixed cost of {rule.cores.at(0) / 3:.3f} cores. Messages add, for all nodes together:\n")
    starts = [f"{rate:.0f}" for rate, _ in rule.cores.points]
    for start, end, slope in zip(starts[:-1], starts[1:], rule.cores.slopes(), strict=True):
        results.tell(f"- {1000 * slope:.2f} CPU ms for each standard message from {start} to {end} a second")
    for kind, curve in rule.as_standard.items():
        weights = " and ".join(f"{standard / rate:.2f} at {rate:.0f} a second" for rate, standard in curve.points[1:])
        results.tell(f"- {kind}: one counts as so many standard messages: {weights}")
    results.tell("\n## Loads that were not used to make the rule")


def measure_cluster(cluster: Cluster, plan: argparse.Namespace, results: Results) -> None:
    cluster.server.start()
    say(f"started {cluster.size.name}: {cluster.server.durability}")
    if cluster.size.name == RULE_SIZE:
        others = [{kind.name: plan.scale * kind.rates[-1]} for kind in KINDS.values() if kind.rates and kind.name != STANDARD]
        cluster.warm_up([{STANDARD: 0}, *others], 1.7 * plan.warmup)
        results.tell(f"\n## Costs\n\n{cluster.server.durability}.")
        results.tell(
            "Cores and CPU leave out the compilers. CPU ms, entries, fsyncs and bytes are for one message and all nodes together. "
            f"A message is sent, received and deleted, except in fan-out: there it is published to {FAN_OUT} queues and stays in them."
        )
        with results.attempt("the rule"):
            rule = cluster.derive_rule()
            tell_rule(rule, results)
            cluster.test_rule(rule)
    else:
        cluster.warm_up([{SIZE_LOADS[cluster.size.name][0]: 0}], plan.warmup)
    cluster.measure_size()


def measure(plan: argparse.Namespace, data: Path, results: Results) -> None:
    for size in [Size.read(name) for name in dict.fromkeys(plan.sizes)]:
        with results.attempt(f"the size {size.name}"):
            cluster = Cluster(size, plan, data, results)
            try:
                measure_cluster(cluster, plan, results)
            finally:
                cluster.server.kill()
                cluster.server.forget()


def main() -> int:
    parser = measurement.parser_of("sizes", __doc__)
    parser.add_argument("--sizes", nargs="+", choices=SIZE_LOADS, default=[RULE_SIZE, "large", "small"], help=f"the rule is made on {RULE_SIZE} (all)")
    parser.add_argument("--warmup", type=positive, default=70, metavar="S", help=f"of a size; {RULE_SIZE} gets 1.7 times as long (70)")
    parser.add_argument("--duration", type=positive, default=8, metavar="S", help="of a run for the rule; a size runs 2.5 times as long (8)")
    parser.add_argument("--scale", type=positive, default=1, metavar="FACTOR", help="multiplies all rates, for a faster or slower machine (1)")
    for name, (kind, rate) in SIZE_LOADS.items():
        parser.add_argument(f"--{name}", type=positive, metavar="RATE", help=f"messages a second of that size ({rate}, {kind})")
    return measurement.run(parser.parse_args(), measure)


if __name__ == "__main__":
    sys.exit(main())
