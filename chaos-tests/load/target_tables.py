"""The table of Tern's targets for many queues. Used by report.py."""

from collections.abc import Iterator
from statistics import median

from cost_tables import Line, grouped
from processes import Server

PEERS = ("rabbitmq-3", "nats-3")
BASELINE = "baseline"  # the name of the variant that the row production is compared with
TWELVE_TO_ONE = 1.2
OF_CHEAPER_PEER = 0.5
OF_BASELINE = 0.7
P99_MILLIS = 10

Runs = dict[tuple[str, str], list[Line]]  # by row and server


def cost(runs: list[Line], with_compiler: bool = True) -> float:
    return median(run["server_cpu_s_per_1k_msgs"] * (1 if with_compiler else 1 - run["compiler_share"]) for run in runs)


def comparisons(runs: Runs, server: str) -> Iterator[tuple[str, tuple[str, str], float]]:
    """Each is a row of the server, the row and server that it is compared with, and the target."""
    yield "cycle-16-queues12", ("cycle-16", server), TWELVE_TO_ONE
    for row in ("cycle-16-queues12", "fan-out-raw"):
        if peers := [(row, peer) for peer in PEERS if (row, peer) in runs]:
            yield row, min(peers, key=lambda peer: cost(runs[peer])), OF_CHEAPER_PEER
    for row in ("cycle-16", "cycle-batch10-8"):
        yield row, (row, "kafka-3"), OF_CHEAPER_PEER
    if server != (baseline := f"{server.partition('+')[0]}+{BASELINE}"):
        yield "production", ("production", baseline), OF_BASELINE


def targets_table(_rows: object, servers: list[Server], lines: list[Line]) -> list[list[str]]:
    runs = grouped([line for line in lines if line.get("server_cpu_s_per_1k_msgs")], "compiler_share")
    body = []
    for server in (each.name for each in servers if each.kind == "tern" and len(each.nodes) > 1):
        for row, other, target in comparisons(runs, server):
            if (row, server) in runs and other in runs:
                ratios = [cost(runs[row, server], compiler) / cost(runs[other], compiler) for compiler in (True, False)]
                yardstick = other[0] if other[1] == server else other[1]
                body.append([f"CPU of {row} / {yardstick}", server, *(f"{each:.2f}" for each in (target, *ratios))])
        if paced := runs.get(("publish-to-receive", server)):
            p99_millis = median(run["end_to_end_us"]["p99"] for run in paced) / 1000
            body.append(["p99 ms of publish-to-receive", server, f"{P99_MILLIS:.1f}", f"{p99_millis:.1f}", "-"])
    return body


SECTION = (
    "The targets for three nodes. Ratios are between medians, and a peer is the cheaper of those that ran the row.",
    ["figure", "server", "at most", "measured", "without the compiler"],
    targets_table,
)
