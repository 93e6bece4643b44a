"""Compares Tern with other brokers and with its first release on this machine in one run. Started by bench.sh; see README.md."""

import argparse
import dataclasses
import json
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

import loads
import report
import servers as servers_under_test
import starts
from processes import TARGET, ServerFailed, say
from rows import BY_NAME, ROWS, WARM_ROW, Row
from servers import DEFAULT_SERVERS, KINDS, with_variants

WARMUP_ROUND_SECONDS = 10
STILL_CHEAPER = 0.95  # a round of the warm-up costs less than this part of the one before
STILL_COMPILING = 0.02  # of a server's CPU time
LIGHT_ROLL_RATE = 200
IDLE_CORES_A_NODE = 0.1
SETTLE_STEP_SECONDS = 0.1
SETTLE_LIMIT_SECONDS = 15
ENDINGS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
RUN_FAILURES = (loads.LoadFailed, ServerFailed, subprocess.SubprocessError, OSError)


def names(choices):
    def parse(text):
        chosen = text.split(",")
        unknown = [name for name in chosen if name not in choices]
        if unknown:
            raise argparse.ArgumentTypeError(f"unknown: {', '.join(unknown)}; choose from {', '.join(choices)}")
        return chosen

    return parse


def chosen_row(text: str) -> Row:
    parts = re.fullmatch(r"([^@:]+)(?:@([^:]+))?(?::([1-9]\d*))?", text)
    if not parts:
        raise argparse.ArgumentTypeError(f"'{text}' is not ROW[@SERVER][:SECONDS]")
    [name] = names(BY_NAME)(parts[1])
    return dataclasses.replace(BY_NAME[name], only_on=parts[2] or "", seconds=int(parts[3] or 0))


def rows(text: str) -> list[Row]:
    return [chosen_row(each) for each in text.split(",")]


def variant(text: str) -> tuple[str, str]:
    parts = re.fullmatch(r"(\w[\w-]*)=(.+)", text)
    if not parts:
        raise argparse.ArgumentTypeError(f"'{text}' is not NAME=VALUE")
    return parts[1], parts[2]


def parse_arguments():
    parser = argparse.ArgumentParser(prog="bench.sh", description=__doc__)
    parser.add_argument(
        "--rows", type=rows, metavar="ROW[@SERVER][:SECONDS],...", default=[row for row in ROWS if row.by_default],
        help=f"all: {', '.join(row.name for row in ROWS)} (default: the first {sum(row.by_default for row in ROWS)})",
    )  # fmt: skip
    parser.add_argument(
        "--servers", type=lambda text: text.split(","), metavar="SERVER[+NAME],...", default=DEFAULT_SERVERS,
        help=f"of {', '.join(KINDS)} (default {','.join(DEFAULT_SERVERS)}); one named twice runs twice",
    )  # fmt: skip
    variants = {"type": variant, "action": "append", "default": []}
    parser.add_argument("--java", **variants, metavar="NAME=OPTIONS", help="more JVM options for each SERVER+NAME")
    parser.add_argument("--checkout", **variants, metavar="NAME=DIR", help="another built checkout for each SERVER+NAME")
    parser.add_argument("--duration", type=float, metavar="S", help="measured seconds of each run (5)")
    parser.add_argument("--warmup", type=float, metavar="S", help="the longest warm-up of a server (900)")
    parser.add_argument("--repeat", type=int, metavar="N", help="runs of each row; the median counts (5)")
    parser.add_argument("--cold", type=int, metavar="S", help="seconds of the first run of cold; others take 10 (60)")
    parser.add_argument("--alarms", type=int, default=0, help="alarms on the queue of ordinary, for Tern only (0)")
    parser.add_argument("--ordinary", type=int, metavar="S", help="seconds of the one run of ordinary or production-cold (600)")
    parser.add_argument("--rolls", type=int, metavar="N", default=1, help="runs of rolling-restart; all count (1)")
    parser.add_argument("--pause", type=float, metavar="S", help="between a node's ready and the next one's stop (10)")
    parser.add_argument("--quick", action="store_true", help="everything short and once: to try it, not to quote it")
    parser.add_argument("--data", type=Path, default=TARGET, metavar="DIR", help="where data folders go (target/)")
    parser.add_argument("--name", default="bench", help="of the results: target/NAME.md and NAME.jsonl (bench)")
    if parser.parse_args().quick:
        parser.set_defaults(duration=2, warmup=10, repeat=1, cold=10, ordinary=20, pause=1)
    else:
        parser.set_defaults(duration=5, warmup=900, repeat=5, cold=60, ordinary=600, pause=10)
    plan = parser.parse_args()
    if min(plan.repeat, plan.rolls, plan.duration, plan.cold, plan.ordinary) <= 0 or min(plan.warmup, plan.pause) < 0:
        parser.error("--repeat, --rolls, --duration, --cold and --ordinary must be above 0, --warmup and --pause at least 0")
    plan.kinds = with_variants(dict(plan.java), dict(plan.checkout))
    if unknown := [name for name in plan.servers if name not in plan.kinds]:
        parser.error(f"unknown: {', '.join(unknown)}; choose from {', '.join(KINDS)}; +NAME needs --java or --checkout")
    if any(row.only_on not in ("", *plan.servers) for row in plan.rows):
        parser.error("a row names a server that is not among --servers")
    chosen = [row.name for row in plan.rows]
    if "rolling-restart" in chosen and WARM_ROW not in chosen:
        parser.error(f"rolling-restart takes its rate from the row {WARM_ROW}: name that one too")
    if "rolling-restart-200" in chosen and not any(row.is_steady_load() for row in plan.rows):
        parser.error("rolling-restart-200 needs a warm server: name a row such as cycle-16 too")
    return plan


def settle(server):
    """Waits until work left over from its last run (deleted messages, compaction) is done, for a bounded time."""
    deadline = time.monotonic() + SETTLE_LIMIT_SECONDS
    while time.monotonic() < deadline:
        before = server.cpu_seconds()
        time.sleep(SETTLE_STEP_SECONDS)
        if server.cpu_seconds() - before < SETTLE_STEP_SECONDS * IDLE_CORES_A_NODE * len(server.nodes):
            return


def is_warm(before, last):
    """Judges by two rounds of the warm-up. Costs alone would not do: they can stand still while a compiler works."""
    changes = [report.cpu(b) / report.cpu(a) for a, b in zip(before, last) if a and b and report.cpu(a)]
    if not changes or median(changes) < STILL_CHEAPER:
        return False
    return median(line["compiler_share"] for line in last if line) < STILL_COMPILING


class Bench:
    """One run over all rows. Keeps every line as it comes, so a broken run leaves what it measured."""

    def __init__(self, plan, servers, raw_file):
        self.plan = plan
        self.servers = servers
        self.raw_file = raw_file
        self.lines = []
        self.warming = []  # the lines of the first warm-up of each server
        self.warmup_seconds = {}  # by server: how long so far
        self.warmups = {}  # by server: how long, in words
        self.failures = []
        self.runs = 0

    def run(self, how, row, server, repeat, *arguments):
        """Repeat 0 is the warm-up, which does not count."""
        self.runs += 1
        try:
            line = how(row, server, f"bench-{row.name}-{self.runs}", *arguments)
            if not row.restarts:
                server.check_alive()
        except RUN_FAILURES as error:
            failure = f"{row.name} on {server.name}, repeat {repeat}: {error}"
            say(f"  failed: {failure}")
            if repeat:
                self.failures.append(failure)
            return None
        line = {"row": row.name, "server": server.name, "repeat": repeat} | line
        if row.is_steady_load():
            line["warmup_s"] = round(self.warmup_seconds[server.name], 1)
            line["resident_mib"] = sum(node.resident_bytes() for node in server.nodes) // 2**20
        print(json.dumps(line), file=self.raw_file, flush=True)
        say(f"  {row.name:20} {server.name:14} {report.progress(line)}")
        if repeat:
            self.lines.append(line)
        elif server.name not in self.warmups:
            self.warming.append(line)
        return line

    def warm_up(self, server, rows_to_come):
        """With the rows that it will run, until it stops getting cheaper."""
        mix = [BY_NAME.get(row.warmed_by, row) for row in rows_to_come if row.is_steady_load() and row.runs_on(server)]
        say(f"warming {server.name}")
        began = time.monotonic()
        before, last = [], []
        while mix and time.monotonic() - began < self.plan.warmup and not is_warm(before, last):
            server.check_alive()
            seconds = max(1, min(self.plan.warmup, WARMUP_ROUND_SECONDS) / len(mix))
            before, last = last, []
            for row in mix:
                self.warmup_seconds[server.name] = time.monotonic() - began
                last.append(self.run(loads.run, row, server, 0, seconds, 0))
        self.warmup_seconds[server.name] = time.monotonic() - began
        verdict = "" if is_warm(before, last) else ", NOT yet warm"
        self.warmups.setdefault(server.name, f"{time.monotonic() - began:.0f} s{verdict}")
        settle(server)

    def turns(self, row, repeat):
        """Nobody is always first."""
        able = [server for server in self.servers if row.runs_on(server)]
        return [able[(repeat + turn) % len(able)] for turn in range(len(able))]

    def chosen(self, *row_names):
        return [row for row in self.plan.rows if row.name in row_names]

    def measure_warm(self):
        """Each repeat goes through all rows, so that rows are neighbours in time as servers are."""
        warm_rows = [row for row in self.plan.rows if not row.restarts]
        for server in self.servers:
            if any(row.runs_on(server) for row in warm_rows):
                say(f"starting {server.name}: {server.durability}")
                server.start()
                self.warm_up(server, warm_rows)
        for repeat in range(1, self.plan.repeat + 1):
            say(f"repeat {repeat}")
            for row in warm_rows:
                for server in self.turns(row, repeat):
                    seconds = row.seconds or self.plan.duration
                    self.run(loads.run, row, server, repeat, seconds, loads.lead_in_seconds(row, server))
                    settle(server)

    def measure_rolling_restarts(self):
        """Each server ends as soon as it has nothing left to do warm."""
        rolls = self.chosen("rolling-restart", "rolling-restart-200")
        for server in self.servers:
            if not any(row.runs_on(server) for row in rolls):
                server.kill()
        for server in (server for server in self.servers if server.name in self.warmups):
            runs = [(row, repeat) for row in rolls if row.runs_on(server) for repeat in range(1, self.plan.rolls + 1)]
            for index, (row, repeat) in enumerate(runs):
                light = row.name == "rolling-restart-200"
                if rate := LIGHT_ROLL_RATE if light else report.warm_rate(self.lines, server.name) / 2:
                    if index:
                        self.warm_up(server, self.plan.rows if light else self.chosen(WARM_ROW))
                    self.run(starts.rolling_restart, row, server, repeat, rate, row.seconds or self.plan.pause)
            server.kill()

    def measure_cold(self):
        for repeat in range(1, self.plan.repeat + 1):
            for row in self.chosen("cold"):
                longest = row.seconds or self.plan.cold
                seconds = longest if repeat == 1 else min(longest, starts.COLD_SECONDS)
                for server in self.turns(row, repeat):
                    self.run(starts.cold, row, server, repeat, seconds)

    def measure_ordinary(self):
        for row in self.chosen("ordinary", "production-cold"):
            for server in self.turns(row, 0):
                self.run(starts.ordinary, row, server, 1, row.seconds or self.plan.ordinary, self.plan.alarms)


def run_plan(plan, data_root):
    """Starts, warms, measures, stops. Returns the exit status."""
    servers = servers_under_test.build(plan.servers, data_root, plan.kinds)
    raw, page = TARGET / f"{plan.name}.jsonl", TARGET / f"{plan.name}.md"
    try:
        with raw.open("w", encoding="utf-8") as raw_file:
            bench = Bench(plan, servers, raw_file)
            try:
                bench.measure_warm()
                bench.measure_rolling_restarts()
                bench.measure_cold()
                bench.measure_ordinary()
            finally:
                if bench.lines:
                    text = report.render(plan, servers, bench.lines, bench.warming, bench.warmups, bench.failures, data_root)
                    page.write_text(text, encoding="utf-8")
                    print(text)
                    say(f"written: {page} and {raw}")
        return 1 if report.failed(bench.lines, bench.failures) else 0
    finally:
        for ending in ENDINGS:
            signal.signal(ending, signal.SIG_IGN)  # a second ctrl-C must not leave servers behind
        for server in servers:
            server.kill()


def interrupt(_number, _frame):
    raise KeyboardInterrupt


def main():
    plan = parse_arguments()
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    data_root = Path(tempfile.mkdtemp(prefix="tern-bench-", dir=plan.data)).resolve()
    try:
        return run_plan(plan, data_root)
    except (ServerFailed, subprocess.SubprocessError) as error:
        say(f"bench: {error}")
        return 2
    except KeyboardInterrupt:
        say("bench: interrupted; servers stopped")
        return 130
    finally:
        shutil.rmtree(data_root, ignore_errors=True)


if __name__ == "__main__":
    sys.exit(main())
