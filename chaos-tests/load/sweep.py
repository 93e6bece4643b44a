"""Measures the server's CPU time for every feature through every interface. Started by `bench.sh sweep`; see README.md."""

import argparse
import dataclasses
import re
import shutil
import signal
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path
from statistics import median

import servers
import sweep_programs
import sweep_rows
from bench import ENDINGS, interrupt, settle, variant
from measurement import Results
from processes import TARGET, Server, ServerFailed, say
from sweep_calls import Client
from tern import Tern

ROWS = sweep_rows.ROWS | sweep_programs.ROWS
# What a server cannot avoid, beyond its calls: to copy, check and store a byte, and to handle an item, as a part of a send.
BYTE_MICROS, ITEM_SENDS = 0.003, 0.05


@dataclasses.dataclass(frozen=True)
class Cost:
    """Of one operation."""

    micros: float
    calls: float
    durable_calls: float
    bytes: float


Costs = dict[tuple[str, str], list[Cost]]  # by row and server


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench.sh sweep", description=__doc__)
    parser.add_argument("--servers", default="tern-1,tern-1-tls", metavar="SERVER[+NAME],...", help="(%(default)s)")
    parser.add_argument("--checkout", type=variant, action="append", default=[], metavar="NAME=DIR", help="for each SERVER+NAME")
    parser.add_argument("--rows", type=re.compile, default="", metavar="PATTERN", help="only the rows that contain this")
    parser.add_argument("--duration", type=float, default=0.5, metavar="S", help="of a row in one round (%(default)s)")
    parser.add_argument("--warmup", type=int, default=3, help="rounds that do not count (%(default)s)")
    parser.add_argument("--repeat", type=int, default=3, help="rounds that count; the median is shown (%(default)s)")
    parser.add_argument("--data", type=Path, default=TARGET, metavar="DIR", help="where data folders go (target/)")
    parser.add_argument("--name", default="sweep", help="of the results: target/NAME.md and NAME.jsonl")
    plan = parser.parse_args()
    plan.servers, plan.kinds = plan.servers.split(","), servers.with_variants({}, dict(plan.checkout))
    if unknown := [name for name in plan.servers if name not in plan.kinds or not name.startswith("tern")]:
        parser.error(f"not a Tern server: {', '.join(unknown)}; +NAME needs --checkout")
    if not any(map(plan.rows.search, ROWS)):
        parser.error(f"no row contains that; the rows are: {', '.join(ROWS)}")
    if plan.repeat < 1 or plan.duration <= 0 or plan.warmup < 0:
        parser.error("--repeat and --duration must be above 0, and --warmup at least 0")
    return plan


def server_seconds(server: Server) -> float:
    return server.cpu_seconds() - sum(node.compiler_seconds() for node in server.nodes)


def measure(server: Tern, row: str, seconds: float) -> Cost:
    """The time of the compiler's threads is left out."""
    clock = sweep_programs.programs_seconds if row == sweep_programs.RESTORE else lambda: server_seconds(server)
    with Client(server, f"bench-sweep-{next(sweep_rows.NUMBERS)}") as client:
        step, is_program = ROWS[row](client), row in sweep_programs.ROWS
        if is_program:
            settle(server)
        else:
            step()  # It opens the connections.
        client.calls = client.durable_calls = client.bytes = 0
        before, deadline = clock(), time.monotonic() + seconds
        operations = step()
        while not is_program and time.monotonic() < deadline:
            operations += step()
        used = (clock() - before) * 1e6
        return Cost(*(each / operations for each in (used, client.calls, client.durable_calls, client.bytes)))


def run(plan: argparse.Namespace, built: list[Tern], results: Results) -> Costs:
    """Servers take turns within each row, so that a ratio is between neighbours in time."""
    costs: Costs = defaultdict(list)
    rows = [row for row in ROWS if plan.rows.search(row) or row in (sweep_rows.SEND, sweep_rows.CALL)]
    for number in range(plan.warmup + plan.repeat):
        # Programs take seconds each, and the other rows have warmed up most of what they use.
        for row in (each for each in rows if each in sweep_rows.ROWS or number >= plan.warmup - 1):
            for server in built[number % len(built) :] + built[: number % len(built)]:
                if server.closing and row.endswith("console"):
                    continue  # The console of a closed server needs a sign-in.
                with results.attempt(f"{row} on {server.name}"):
                    cost = measure(server, row, plan.duration)
                    results.save(row, server=server.name, round=number, **dataclasses.asdict(cost))
                    say(f"{number:3} {row:34} {server.name:20} {cost.micros:10.1f} µs")
                    if number >= plan.warmup:
                        costs[row, server.name].append(cost)
                server.check_alive()
                if row in sweep_programs.ROWS:
                    settle(server)
    return costs


def report(costs: Costs, names: list[str], results: Results) -> None:
    """Rows are sorted by how far the first server is from the work that it must do."""

    def micros(row: str, server: str = names[0]) -> float:
        return median(cost.micros for cost in costs[row, server])

    def distance(row: str) -> float:
        cost, send, call = costs[row, names[0]][0], micros(sweep_rows.SEND), micros(sweep_rows.CALL)
        return micros(row) / (cost.calls * call + cost.durable_calls * (send - call) + cost.bytes * BYTE_MICROS + send * ITEM_SENDS)

    def cell(row: str, server: str) -> str:
        if not costs[row, server]:
            return ""
        ratios = [own.micros / other.micros for own, other in zip(costs[row, server.split("+")[0]], costs[row, server], strict=False)]
        compared = f"; this version {median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})" if "+" in server and ratios else ""
        return f"{micros(row, server):,.1f}{compared}"

    results.heading("row", "distance", "sends", "ns/byte", *(f"{name}, µs" for name in names))
    for row in sorted((row for row in ROWS if costs[row, names[0]]), key=distance, reverse=True):
        size = costs[row, names[0]][0].bytes
        for_a_byte = f"{1_000 * micros(row) / size:.1f}" if size > 20_000 else ""
        results.cells(row, f"{distance(row):.1f}", f"{micros(row) / micros(sweep_rows.SEND):.2f}", for_a_byte, *(cell(row, name) for name in names))


def main() -> int:
    plan = parse_arguments()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    data_root = Path(tempfile.mkdtemp(prefix="tern-bench-", dir=plan.data)).resolve()
    built, results = [], Results(plan.name)
    try:
        built = servers.build(plan.servers, data_root, plan.kinds)
        for server in built:
            for node in server.nodes:
                node.command += sweep_rows.destination().node_options()
            server.start()
            results.tell(f"- {server.name}: {server.durability}")
            with Client(server, "") as client:
                sweep_rows.create_many(client)
        report(run(plan, built, results), [server.name for server in built], results)
        return int(results.failed)
    except ServerFailed as error:
        say(f"bench: {error}")
        return 2
    except KeyboardInterrupt:
        return 130
    finally:
        for server in built:
            server.kill()
        shutil.rmtree(data_root, ignore_errors=True)


if __name__ == "__main__":
    sys.exit(main())
