"""The tables of how the cost changes with the time since a start. Used by report.py."""

from collections.abc import Iterator
from statistics import median

from cost_tables import Line, grouped

SLOW_SECOND_MILLIS = 100
EARLY_SECONDS = 60
EARLY_RUNS = 2


def slow_seconds(timeline: list[Line]) -> int:
    return sum(second.get("n") == 0 or second["p99"] >= SLOW_SECOND_MILLIS * 1000 for second in timeline)


def periods(line: Line, seconds: int = 60) -> Iterator[tuple[int, int]]:
    """The first and the last reading of each period, of which the last one may be shorter."""
    last = len(line["usage"]) - 1
    return ((start, min(start + seconds, last)) for start in range(0, last, seconds))


def cores(line: Line, start: int, end: int) -> float:
    before, after = line["usage"][start], line["usage"][end]
    return (after["cpu_s"] - before["cpu_s"]) / (after["at_s"] - before["at_s"]) if after != before else 0


def minutes(line: Line) -> Iterator[list[str]]:
    usage, timeline = line["usage"], line["timeline"]
    first = usage[0]
    yield [
        f"start, {first['at_s']:.0f} s", f"{first['cpu_s'] / first['at_s']:.2f}", "-",
        *[f"{first['compiler_s']:.1f}"] * 2, f"{first['resident_mib']:,.0f}", "-", "-", "-",
    ]  # fmt: skip
    for start, end in periods(line):
        yield [
            f"{start} to {end}",
            f"{cores(line, start, end):.2f}",
            f"{cores(line, 0, end):.2f}",
            f"{usage[end]['compiler_s'] - usage[start]['compiler_s']:.1f}",
            f"{usage[end]['compiler_s']:.1f}",
            f"{usage[end]['resident_mib']:,.0f}",
            f"{median([second['p99'] for second in timeline[start:end]] or [0]) / 1000:.1f}",
            str(slow_seconds(timeline[start:end])),
            str(slow_seconds(timeline[:end])),
        ]


def minutes_table(_rows: object, _servers: object, lines: list[Line]) -> list[list[str]]:
    return [[line["row"], line["server"], *cells] for line in lines if "usage" in line for cells in minutes(line)]


def cost(runs: list[Line]) -> float:
    return median(run["server_cpu_s_per_1k_msgs"] for run in runs)


def stages_table(warming: list[Line], lines: list[Line]) -> list[list[str]]:
    """The early runs are part of the warm-up: during a pause for other servers' turns, the compiler would catch up."""
    early = grouped([line for line in warming if line["warmup_s"] >= EARLY_SECONDS], "warmup_s")
    final = grouped(lines, "warmup_s")
    body = []
    for (row, server), last_runs in final.items():
        peer = final.get((row, "rabbitmq-3"))
        for runs in filter(None, (early.get((row, server), [])[:EARLY_RUNS], last_runs)):
            body.append([
                row,
                server,
                " and ".join(dict.fromkeys(f"{run['warmup_s']:.0f}" for run in runs)),
                f"{median(run['msgs_per_s'] for run in runs):,.0f}",
                f"{cost(runs):.4f}",
                f"{median(run['compiler_share'] for run in runs) * 100:.0f} %",
                f"{cost(runs) / cost(peer):.2f}" if peer else "-",
            ])  # fmt: skip
    return body if early.keys() & final.keys() else []


STAGES_LEGEND = (
    f"The cost in the first {EARLY_RUNS} runs after {EARLY_SECONDS} s of warm-up, and after all of it, with the compiler "
    "included. The ratio is to RabbitMQ's median after all of its warm-up."
)
STAGES_HEADINGS = ["row", "server", "after warm-up of s", "messages/s", "CPU-s/1k msgs", "compiler", "/ rabbitmq-3"]
MINUTES_SECTION = (
    "Each minute of load. The start lasts from the launch until the load begins. It counts in the compiler's sum so far, "
    "but not in the mean of the cores so far.",
    [
        "row", "server", "seconds", "cores", "so far", "compiler CPU-s", "so far", "resident MiB",
        "median second's p99 ms", "slow seconds", "so far",
    ],
    minutes_table,
)  # fmt: skip
