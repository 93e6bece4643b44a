"""Compares Tern's Kinesis streams with Kafka on this machine in one run. Started by `bench.sh streams`; see README.md."""

import argparse
import dataclasses
import json
import os
import shutil
import signal
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

import fan_out
import servers
from bench import ENDINGS, interrupt, names, settle
from kafka import Kafka, KafkaClient
from processes import TARGET, Server, ServerFailed, say
from stream_clients import RECORD_BYTES, TernClient

GIGABYTE = 1e9
Figures = dict[str, float]


@dataclasses.dataclass(frozen=True)
class Row:
    """Each round writes a new stream and reads it back."""

    shards: int
    writers: int
    batch: int
    share: float  # of --megabytes
    wires: tuple[str, ...] = ("cbor",)


ROWS = {
    "batch": Row(shards=4, writers=4, batch=500, share=1, wires=("cbor", "json")),
    "single": Row(shards=4, writers=16, batch=1, share=0.02),
    "shards-500": Row(shards=500, writers=4, batch=500, share=0.1),
}


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench.sh streams", description=__doc__)
    parser.add_argument("--servers", type=names(servers.KINDS), default="tern-1,tern-1-closed,kafka-1,kafka-1-relaxed")
    parser.add_argument("--rows", type=names(ROWS), default=",".join(ROWS), help="(%(default)s)")
    parser.add_argument("--megabytes", type=int, default=500, help="of records in one round of batch (%(default)s)")
    parser.add_argument("--warmup", type=int, default=6, help="rounds that do not count (%(default)s)")
    parser.add_argument("--repeat", type=int, default=5, help="rounds that count; the median is shown (%(default)s)")
    parser.add_argument("--fan-out", type=int, default=30, metavar="S", help="seconds of the latency run; 0 for none")
    parser.add_argument("--data", type=Path, default=TARGET, metavar="DIR", help="where data folders go (target/)")
    parser.add_argument("--name", default="streams", help="of the results: target/NAME.md and NAME.jsonl")
    return parser.parse_args()


def disk_speed(folder: Path) -> float:
    """Megabytes a second of one sequential gigabyte, with one fsync at its end."""
    block = os.urandom(1_000_000)
    with tempfile.TemporaryFile(dir=folder, buffering=0) as file:
        began = time.monotonic()
        for _ in range(1_000):
            file.write(block)
        os.fsync(file.fileno())
        return 1_000 / (time.monotonic() - began)


def counters(server: Server) -> Figures:
    written = 0
    for pid in server.pids():
        fields = dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())
        written += int(fields["write_bytes"])
    return Server.counters(server) | {"written": written}


def measure(server: Server, records: int, load: Callable[[], None]) -> Figures:
    """What the server does after the load, such as a checkpoint, counts too."""
    before, began = counters(server), time.monotonic()
    load()
    seconds = time.monotonic() - began
    settle(server)
    used = {name: value - before[name] for name, value in counters(server).items()}
    size = records * RECORD_BYTES
    return {
        "cpu": (used["cpu"] - used["compiler"]) / size * GIGABYTE,
        "compiler": used["compiler"] / used["cpu"],
        "speed": size / seconds / 1e6,
        "disk": used["written"] / size / len(server.nodes),
    }


def one_round(server: Server, row: Row, wire: str, stream: str, megabytes: int) -> dict[str, Figures]:
    client = KafkaClient(server, stream, row.shards) if isinstance(server, Kafka) else TernClient(server, stream, row.shards, wire)
    batches = max(1, round(megabytes * row.share * 1e6 / RECORD_BYTES / row.batch / row.writers))
    records = batches * row.batch * row.writers
    settle(server)
    figures = {"write": measure(server, records, partial(client.write, row.writers, row.batch, batches))}
    if row.batch > 1:
        figures["read"] = measure(server, records, partial(client.read, records))
    client.delete()
    settle(server)
    return figures


def table(results: dict[tuple[str, str, str], list[Figures]], peer: str | None) -> list[str]:
    lines = [
        f"| row | server | CPU-s/GB | of {peer or 'a peer'} | MB/s | disk bytes for each byte and replica | compiler |",
        "|---|---|---:|---:|---:|---:|---:|",
    ]
    for (row, step, server), runs in sorted(results.items()):
        middle = {name: median(run[name] for run in runs) for name in runs[0]}
        ratios = [own["cpu"] / other["cpu"] for own, other in zip(runs, results.get((row, step, peer or ""), []))]
        ratio = f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})" if ratios else ""
        disk = f"{middle['disk']:.2f}" if step == "write" else ""
        lines.append(f"| {row}, {step} | {server} | {middle['cpu']:.2f} | {ratio} | {middle['speed']:.0f} | {disk} | {middle['compiler']:.0%} |")
    return lines


def run(plan: argparse.Namespace, built: list[Server]) -> list[str]:
    """Servers take turns within each round, so that a ratio is between neighbours in time."""
    results: dict[tuple[str, str, str], list[Figures]] = defaultdict(list)
    with (TARGET / f"{plan.name}.jsonl").open("w", encoding="utf-8") as raw:
        for number in range(plan.warmup + plan.repeat):
            for name in plan.rows:
                for server in built[number % len(built) :] + built[: number % len(built)]:
                    for wire in ("",) if isinstance(server, Kafka) else ROWS[name].wires:
                        label = f"{server.name} {wire}".strip()
                        steps = one_round(server, ROWS[name], wire, f"bench-{name}-{wire}-{number}", plan.megabytes)
                        print(json.dumps({"round": number, "row": name, "server": label} | steps), file=raw, flush=True)
                        for step, figures in steps.items():
                            say(f"{number:3} {name:10} {step:5} {label:20} " + " ".join(f"{k} {v:.2f}" for k, v in figures.items()))
                            if number >= plan.warmup:
                                results[name, step, label].append(figures)
    lines = table(results, next((server.name for server in built if isinstance(server, Kafka)), None))
    for server in built:
        if isinstance(server, Kafka):
            server.kill()
    for server in built:
        if plan.fan_out and not isinstance(server, Kafka):
            lines += ["", latency(server, plan.fan_out)]
    return lines


def latency(server: Server, seconds: int) -> str:
    """The first run warms the server up."""
    for number in range(2):
        client = TernClient(server, f"bench-fan-out-{number}", 4, "json")
        found = fan_out.latencies(client, seconds)
        client.delete()
    p50, p99 = (found[int(len(found) * part)] for part in (0.5, 0.99))
    return f"{server.name}, from put to fan-out delivery at {fan_out.RATE} records a second: p50 {p50:.1f} ms, p99 {p99:.1f} ms"


def main() -> int:
    plan = parse_arguments()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    data_root = Path(tempfile.mkdtemp(prefix="tern-bench-", dir=plan.data)).resolve()
    built: list[Server] = []
    try:
        lines = [f"The disk writes {disk_speed(data_root):.0f} MB/s sequentially.", ""]
        built = servers.build(plan.servers, data_root)
        for server in built:
            server.start()
            lines.insert(-1, f"- {server.name}: {server.durability}")
        text = "\n".join(lines + run(plan, built)) + "\n"
        (TARGET / f"{plan.name}.md").write_text(text, encoding="utf-8")
        print(text)
        return 0
    except ServerFailed as error:
        say(f"bench: {error}")
        return 1
    except KeyboardInterrupt:
        return 130
    finally:
        for server in built:
            server.kill()
        shutil.rmtree(data_root, ignore_errors=True)


if __name__ == "__main__":
    sys.exit(main())
