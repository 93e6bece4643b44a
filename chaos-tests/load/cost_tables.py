"""The tables of what a message causes, and of what a stream costs a queue. Used by report.py."""

from collections import defaultdict
from statistics import median
from typing import Any

from loads import COUNTS
from rows import ALONE_ROW

Line = dict[str, Any]


def grouped(lines: list[Line], having: str) -> dict[tuple[str, str], list[Line]]:
    groups = defaultdict(list)
    for line in lines:
        if having in line:
            groups[line["row"], line["server"]].append(line)
    return dict(sorted(groups.items()))


def counts_table(_rows: object, _servers: object, lines: list[Line]) -> list[list[str]]:
    def cell(runs: list[Line], name: str, digits: int) -> str:
        values = [run["per_message"][name] for run in runs if name in run["per_message"]]
        return f"{median(values):,.{digits}f}" if values else "-"

    return [
        [*key, *(cell(runs, name, digits) for name, digits in zip(COUNTS, (2, 1, 0), strict=True))]
        for key, runs in grouped(lines, "per_message").items()
    ]


def beside_table(_rows: object, _servers: object, lines: list[Line]) -> list[list[str]]:
    def p99(runs: list[Line]) -> float:
        return median(run["send_us"]["p99"] for run in runs) / 1000

    body = []
    for (row, server), runs in grouped(lines, "stream_mb_per_s").items():
        alone = grouped(lines, "send_us").get((ALONE_ROW, server))
        body.append([
            row,
            server,
            f"{median(run['stream_mb_per_s'] for run in runs):.1f}",
            f"{p99(runs):.1f}",
            f"{p99(runs) / p99(alone):.1f}" if alone else "-",
            f"{max(run['longest_pause_s'] for run in runs) * 1000:.0f}",
        ])  # fmt: skip
    return body


SECTIONS = [
    (
        "What one message causes on all nodes together, including their background work. Other programs on the "
        "machine change these counts far less than they change the CPU time.",
        ["row", "server", "log entries", "thread wake-ups", "allocated bytes"], counts_table,
    ),
    (
        f"A queue beside a stream. Alone is the row {ALONE_ROW}.",
        ["row", "server", "stream MB/s", "p99 ms", "/ alone", "longest collector pause ms"], beside_table,
    ),
]  # fmt: skip
