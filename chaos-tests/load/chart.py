"""Prints an SVG chart of CPU use over the time since a start. Started by `bench.sh chart`; see README.md."""

import argparse
import itertools
import json
import math
from collections.abc import Iterator
from html import escape
from pathlib import Path

from cost_tables import Line
from warmup_tables import cores, periods

WIDTH, HEIGHT = 720, 360
LEFT, RIGHT, TOP, BOTTOM = 64, 696, 80, 304
MOST_TICKS = 10
POINTS = 30
LABELS = {"tern-3": "Tern", "rabbitmq-3": "RabbitMQ"}
DASHES = ["none", "8 5", "2 4", "10 4 2 4"]  # so that colour is not the only difference
# The chart has its own background, because a page's theme may differ from the one that the browser tells an image.
STYLE = """
text { font: 14px system-ui, sans-serif; fill: #1f2328 } .title { font-size: 16px; font-weight: 600 }
rect { fill: #fff } .grid { stroke: #d8dee4 } polyline { fill: none; stroke-width: 2.5; stroke-linejoin: round }
.s0 { stroke: #0969da } .s1 { stroke: #bc4c00 } .s2 { stroke: #656d76 } .s3 { stroke: #8250df }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 } rect { fill: #0d1117 } .grid { stroke: #30363d }
  .s0 { stroke: #58a6ff } .s1 { stroke: #f0883e } .s2 { stroke: #9198a1 } .s3 { stroke: #bc8cff }
}
"""

Points = list[tuple[float, float]]


def ticks(highest: float) -> list[float]:
    steps = (factor * 10.0**power for power in itertools.count(-2) for factor in (1, 2, 5))
    step = next(step for step in steps if step * MOST_TICKS >= highest)
    return [index * step for index in range(max(1, math.ceil(highest / step)) + 1)]


def text(x: float, y: float, words: str, anchor: str = "middle") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{escape(words)}</text>'


def curve(index: int, points: Points) -> str:
    places = " ".join(f"{x:.1f},{y:.1f}" for x, y in points)
    return f'<polyline class="s{index}" stroke-dasharray="{DASHES[index]}" points="{places}"/>'


def draw(title: str, runs: dict[str, Line]) -> Iterator[str]:
    seconds = max(len(line["usage"]) - 1 for line in runs.values())
    series = {
        label: [((start + end) / 2 / 60, cores(line, start, end)) for start, end in periods(line, math.ceil(seconds / POINTS))]
        for label, line in runs.items()
    }
    across, up = ticks(seconds / 60), ticks(max(used for points in series.values() for _, used in points))

    def place(minute: float, used: float) -> tuple[float, float]:
        return LEFT + (RIGHT - LEFT) * minute / across[-1], BOTTOM - (BOTTOM - TOP) * used / up[-1]

    yield f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}" viewBox="0 0 {WIDTH} {HEIGHT}" role="img">'
    yield f"<title>{escape(title)}</title><style>{STYLE}</style>"
    yield f'<rect width="{WIDTH}" height="{HEIGHT}" rx="6"/><text class="title" x="{LEFT}" y="28">{escape(title)}</text>'
    for used in up:
        _, y = place(0, used)
        yield f'<path class="grid" d="M{LEFT} {y:.0f}H{RIGHT}"/>' + text(LEFT - 8, y + 5, f"{used:g}", "end")
    for minute in across:
        yield text(place(minute, 0)[0], BOTTOM + 20, f"{minute:g}")
    yield text((LEFT + RIGHT) / 2, BOTTOM + 42, "Minutes of load since the start")
    yield f'<g transform="rotate(-90)">{text(-(TOP + BOTTOM) / 2, 20, "Cores, all nodes together")}</g>'
    for index, (label, points) in enumerate(series.items()):
        x = LEFT + index * (RIGHT - LEFT) / max(3, len(series))
        yield curve(index, [(x, 52), (x + 34, 52)]) + text(x + 42, 57, label, "start")
        yield curve(index, [place(*point) for point in points])
    yield "</svg>"


def main() -> None:
    parser = argparse.ArgumentParser(prog="bench.sh chart", description=__doc__)
    parser.add_argument("results", type=Path, help="such as chaos-tests/load/target/bench.jsonl")
    parser.add_argument("servers", nargs="*", metavar="SERVER[=LABEL]", default=list(LABELS), help="(tern-3 rabbitmq-3)")
    parser.add_argument("--row", choices=["ordinary", "production-cold"], default="ordinary")
    parser.add_argument("--title", default="CPU use at 200 messages a second (lower is better)")
    plan = parser.parse_args()
    try:
        lines = [json.loads(each) for each in plan.results.read_text(encoding="utf-8").splitlines()]
    except (OSError, ValueError) as error:
        parser.error(f"cannot read {plan.results}: {error}")
    found = {line["server"]: line for line in lines if line["row"] == plan.row and "usage" in line}
    runs = {}
    for server, _, label in (each.partition("=") for each in plan.servers):
        if server not in found:
            parser.error(f"{plan.results} has no run of {plan.row} on {server}")
        runs[label or LABELS.get(server, server)] = found[server]
    if len(runs) > len(DASHES):
        parser.error(f"a chart has at most {len(DASHES)} servers")
    print("\n".join(draw(plan.title, runs)))


if __name__ == "__main__":
    main()
