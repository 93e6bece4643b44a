"""Turns the measured lines into tables. Used by bench.py."""

import datetime
import os
import platform
import shlex
import subprocess
import sys
from statistics import median

import cost_tables
import target_tables
import warmup_tables
from rows import WARM_ROW
from starts import COLD_SECONDS
from warmup_tables import SLOW_SECOND_MILLIS, slow_seconds

HEADINGS = [
    "row", "server", "messages/s", "p50 ms", "p99 ms",
    "CPU-s/1k msgs", "commands/entry", "CPU spread", "compiler", "others' cores",
]  # fmt: skip
HTTP_CYCLES = ["cycle-16", "cycle-batch10-8"]  # what the Java client's cycles are compared with
NOISY_CORES = 0.3


def latency(row, line):
    return line.get(f"{row.latency_of}_us", {"p50": 0, "p99": 0})


def others_cores(line):
    return max(0.0, line["host_busy_cores"] - line["server_cores"] - line["client_cores"])


def has_failures(line):
    """Whether a request failed or an acknowledged message did not come back."""
    return any(line[key] for key in ("errors", "entry_failures", "unanswered")) or line.get("lost", 0) > 0


def cpu(line):
    return line["server_cpu_s_per_1k_msgs"]


def rate(line):
    return line["msgs_per_s"]


def select(lines, row_name, server_name):
    return [line for line in lines if line["row"] == row_name and line["server"] == server_name]


def warm_rate(lines, server_name):
    return median([rate(line) for line in select(lines, WARM_ROW, server_name)] or [0])


def progress(line):
    """A run in a few words."""
    if "node_cores" in line:
        return "  ".join(f"{cores:.1%}" for cores in line["node_cores"])
    cost = f"  {cpu(line):.4f} CPU-s/1k  others {others_cores(line):.2f}" if "server_cores" in line else ""
    compiler = f"  compiler {line['compiler_share']:.0%}" if "compiler_share" in line else ""
    return f"{rate(line):>8,.0f}/s{cost}{compiler}"


def ratios(lines, baseline, figure=cpu):
    """The ratio of each repeat to the baseline's neighbouring run of the same repeat."""
    base = {line["repeat"]: figure(line) for line in baseline}
    return [figure(line) / base[line["repeat"]] for line in lines if base.get(line["repeat"])]


def table_row(row, server, lines):
    if not lines:
        return [row.name, server, "failed"] + [""] * (len(HEADINGS) - 3)
    costs = [cpu(line) for line in lines]
    cost = median(costs)
    commands = [line["commands_per_entry"] for line in lines if "commands_per_entry" in line]
    mark = " !" if any(map(has_failures, lines)) else ""
    return [
        row.name,
        server,
        f"{median(map(rate, lines)):,.0f}{mark}",
        f"{median(latency(row, line)['p50'] for line in lines) / 1000:.2f}",
        f"{median(latency(row, line)['p99'] for line in lines) / 1000:.2f}",
        f"{cost:.4f}",
        f"{median(commands):.1f}" if commands else "-",
        f"{(max(costs) - min(costs)) / cost * 100:.0f} %" if cost else "-",
        f"{median(line['compiler_share'] for line in lines) * 100:.0f} %",
        f"{median(others_cores(line) for line in lines):.2f}",
    ]


def table(rows, servers, lines):
    return [table_row(r, s.name, select(lines, r.name, s.name)) for r in rows for s in servers if r.runs_on(s)]


PUBLISH_HEADINGS = [
    "row", "server", "publishes/s", "deliveries/s", "CPU-s/1k deliveries", "answer p50 ms", "answer p99 ms",
    "p50 / plain send",
]  # fmt: skip


def publish_table(rows, servers, lines):
    """What publishers see. The plain send is the row of the same rate, where there is one."""
    body = []
    for row in (r for r in rows if r.is_publish()):
        for server in (s for s in servers if row.runs_on(s)):
            of_server = [line for line in lines if line["server"] == server.name]
            of_row = [line for line in of_server if line["row"] == row.name]
            if not of_row:
                continue
            plain = [line for line in of_server if line.get("rate") == of_row[0]["rate"] > 0 and line["mode"] == "send"]
            p50 = median(latency(row, line)["p50"] for line in of_row)
            ratio = f"{p50 / median(latency(row, line)['p50'] for line in plain):.2f}" if plain else "-"
            body.append([
                row.name,
                server.name,
                f"{median(line['publishes_per_s'] for line in of_row):,.0f}",
                f"{median(line['msgs_per_s'] for line in of_row):,.0f}",
                f"{median(cpu(line) for line in of_row):.4f}",
                f"{p50 / 1000:.2f}",
                f"{median(latency(row, line)['p99'] for line in of_row) / 1000:.2f}",
                ratio,
            ])  # fmt: skip
    return body


STREAM_HEADINGS = ["row", "server", "messages per CPU-s", *(f"/ {name}" for name in HTTP_CYCLES)]


def stream_table(rows, servers, lines):
    """How many times the messages of HTTP a CPU-second carries when the Java client brings them."""
    body = []
    for row in (r for r in rows if r.by_client):
        for server in (s for s in servers if row.runs_on(s)):
            of_server = [line for line in lines if line["server"] == server.name]
            of_row = [line for line in of_server if line["row"] == row.name and cpu(line)]
            if not of_row:
                continue
            compared = [ratios([l for l in of_server if l["row"] == name], of_row) for name in HTTP_CYCLES]
            body.append([
                row.name,
                server.name,
                f"{median(1000 / cpu(line) for line in of_row):,.0f}",
                *(f"{median(each):.1f}" if each else "-" for each in compared),
            ])  # fmt: skip
    return body


RATIO_HEADINGS = ["row", "server / yardstick", "CPU a message", "lowest", "highest", "messages/s"]


def yardsticks(server):
    """Plain Tern is compared with its peers and its past; a variant or a second copy with the plain one."""
    size = len(server.nodes)
    if "#" in server.name:
        return [server.name.partition("#")[0]]
    if "+" in server.name:
        return [server.name.partition("+")[0], f"rabbitmq-{size}", f"nats-{size}"]
    if server.name == f"tern-{size}":
        return [f"rabbitmq-{size}", f"nats-{size}", f"kafka-{size}", f"first-{size}", "elasticmq", "moto"]
    return [f"tern-{size}", server.name.replace("tern", "first")] if server.name.startswith("tern") else []


def ratio_table(rows, servers, lines):
    pairs = [
        (name, server.name, other, select(lines, name, other))
        for server in servers
        for other in yardsticks(server)
        for name in dict.fromkeys(row.name for row in rows)
    ]
    pairs += [("send-16-follower", s.name, "at its leader", select(lines, "send-16-leader", s.name)) for s in servers]
    body = []
    for row_name, server_name, yardstick, baseline in pairs:
        own = select(lines, row_name, server_name)
        if costs := ratios(own, baseline):
            figures = median(costs), min(costs), max(costs), median(ratios(own, baseline, rate) or [0])
            body.append([row_name, f"{server_name} / {yardstick}", *(f"{figure:.2f}" for figure in figures)])
    return body


IDLE_HEADINGS = ["row", "server", "% of a core, each node"]


def idle_table(_rows, servers, lines):
    body = []
    for server in servers:
        if runs := [line["node_cores"] for line in select(lines, "idle", server.name)]:
            body.append(["idle", server.name, ", ".join(f"{median(node) * 100:.1f}" for node in zip(*runs))])
    return body


COLD_HEADINGS = [
    "row", "server", "runs", "ready s", "first answer s", "messages/s", "/ warm", "p50 ms", "errors", "elections",
]  # fmt: skip


def cold_table(_rows, servers, lines):
    body = []
    for server in servers:
        all_runs, warm = select(lines, "cold", server.name), warm_rate(lines, server.name)
        longest = max((round(line["seconds"]) for line in all_runs), default=0)
        for seconds in sorted({min(COLD_SECONDS, longest), longest} - {0}):
            runs = [line for line in all_runs if round(line["seconds"]) >= seconds]
            windows = [line["timeline"][:seconds] for line in runs]
            cold_rate = median(sum(second["n"] for second in window) for window in windows) / seconds
            body.append([
                f"cold, first {seconds} s",
                server.name,
                len(runs),
                *(f"{median(line[key] for line in runs):.2f}" for key in ("ready_s", "first_answer_s")),
                f"{cold_rate:,.0f}",
                f"{cold_rate / warm:.2f}" if warm else "-",
                f"{median(window[-1]['p50_so_far'] for window in windows) / 1000:.1f}",
                *(sum(line[key] for line in runs) for key in ("errors", "elections")),
            ])  # fmt: skip
    return body


ROLLING_HEADINGS = [
    "row", "server", "offered/s", "answered/s", "p50 ms", "worst second's p99 ms", "slow seconds", "errors",
    "hand-overs", "elections",
]  # fmt: skip


def rolling_table(_rows, _servers, lines):
    body = []
    for line in (line for line in lines if "steps_s" in line):
        seconds = line["timeline"]
        body.append([
            line["row"],
            line["server"],
            f"{line['rate']:,}",
            f"{rate(line):,}",
            f"{seconds[-1]['p50_so_far'] / 1000:.1f}",
            f"{max(second['p99'] for second in seconds) / 1000:,.0f}",
            f"{slow_seconds(seconds)} of {len(seconds)}",
            line["errors"] + line["unanswered"],
            line["hand_overs"],
            line["elections"],
        ])  # fmt: skip
    return body


ORDINARY_HEADINGS = [
    "row", "server", "messages/s", "% of a core", "first minute", "last minute", "compiler", "resident MiB",
    "p99 ms", "median second's", "worst second's", "slow seconds", "others' cores",
]  # fmt: skip


def ordinary_table(_rows, _servers, lines):
    body = []
    for line in (line for line in lines if "usage" in line):
        minutes = [warmup_tables.cores(line, *period) for period in warmup_tables.periods(line)]
        millis = [second["p99"] / 1000 for second in line["timeline"]]
        body.append([
            f"{line['row']}, {line['seconds']:.0f} s",
            line["server"],
            f"{rate(line):,.0f}{' !' if has_failures(line) else ''}",
            *(f"{cores * 100:.0f}" for cores in (line["server_cores"], minutes[0], minutes[-1])),
            f"{line['compiler_share'] * 100:.0f} %",
            f"{max(reading['resident_mib'] for reading in line['usage']):,.0f}",
            "-" if line["mode"] == "perf-test" else f"{line['send_us']['p99'] / 1000:.1f}",
            f"{median(millis):.1f}",
            f"{max(millis):,.0f}",
            slow_seconds(line["timeline"]),
            f"{others_cores(line):.2f}",
        ])  # fmt: skip
    return body


def markdown_table(headings, body):
    widths = [max(len(str(line[i])) for line in [headings, *body]) for i in range(len(headings))]

    def text(cells):
        padded = [
            str(cell).ljust(widths[i]) if i < 2 else str(cell).rjust(widths[i]) for i, cell in enumerate(cells)
        ]
        return "| " + " | ".join(padded) + " |"

    rule = "| " + " | ".join("-" * w if i < 2 else "-" * (w - 1) + ":" for i, w in enumerate(widths)) + " |"
    return "\n".join([text(headings), rule, *map(text, body)])


def problems(lines, failures):
    """What makes a figure doubtful, one sentence each."""
    found = list(failures)
    for line in lines:
        where = f"{line['row']} on {line['server']}, repeat {line['repeat']}"
        for key in ("errors", "entry_failures", "unanswered", "duplicates", "lost"):
            if line.get(key):
                found.append(f"{where}: {key} {line[key]}. {line.get('first_error', '')}".strip())
        if line["ended_early"] and line["seconds"] < 1:
            found.append(f"{where}: the queue was empty after {line['seconds']} s, too short to trust.")
    noisy = sum(others_cores(line) > NOISY_CORES for line in lines if "server_cores" in line)
    if noisy:
        found.append(
            f"{noisy} of {len(lines)} runs had other work using more than {NOISY_CORES} cores: "
            "trust the ratio before the CPU, and the CPU before messages/s."
        )
    return found


def failed(lines, failures):
    """Then the run as a whole does not pass."""
    return bool(failures) or any(map(has_failures, lines))


def filesystem_of(path):
    """The type of the file system that holds path; on tmpfs an fsync costs nothing and proves nothing."""
    answer = subprocess.run(["df", "--output=fstype", str(path)], capture_output=True, text=True, check=False)
    return (answer.stdout.split() or ["an unknown file system"])[-1]


def machine():
    model = "unknown CPU"
    with open("/proc/cpuinfo", encoding="utf-8") as info:
        for line in info:
            if line.startswith("model name"):
                model = line.partition(":")[2].strip()
                break
    memory_gib = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return f"{os.cpu_count()} x {model}, {memory_gib:.0f} GiB, Linux {platform.release()}"


SECTIONS = [
    (
        "CPU-s/1k msgs: CPU seconds of all processes of the server for 1,000 messages. CPU spread: highest minus "
        "lowest run, over the median. compiler: its share of that CPU. p50 and p99: of the send request, "
        "in receive-delete of the receive request, and in publish-to-receive from a publish to its receive. In that row "
        "and the fan-outs, a message is a publish. !: requests failed, so the figures of that line do not count.",
        HEADINGS, table,
    ),
    ("Ratios between neighbouring runs, and their median.", RATIO_HEADINGS, ratio_table),
    target_tables.SECTION,
    (
        "Topics: publish-N has N queues subscribed; in the tables above its message is a delivery, and the clock "
        "runs until the last one. ElasticMQ has no topics; moto has.",
        PUBLISH_HEADINGS, publish_table,
    ),
    (
        "The Java client: messages sent, received and deleted for each CPU-second of the server, and how many "
        "times those of the other cycles that is.",
        STREAM_HEADINGS, stream_table,
    ),
    ("Without load.", IDLE_HEADINGS, idle_table),
    (
        f"After a start, under the load of {WARM_ROW}. Ready and first answer: since the processes were launched. "
        "Elections: terms that no hand-over began; like errors, of the whole of all runs.",
        COLD_HEADINGS, cold_table,
    ),
    (
        f"A rolling restart under load. A slow second has a p99 of {SLOW_SECOND_MILLIS} ms "
        "or more, counted from when each request was due, or no answer at all.",
        ROLLING_HEADINGS, rolling_table,
    ),
    (
        "Ordinary use after a start. CPU and memory are sums over all nodes; the CPU includes the compiler, and the "
        "memory is the highest reading. p99 is that of a send: over the whole run, which PerfTest does not "
        f"report, and within single seconds. A slow second has a p99 of {SLOW_SECOND_MILLIS} ms or more, or no answer.",
        ORDINARY_HEADINGS, ordinary_table,
    ),
    warmup_tables.MINUTES_SECTION,
    *cost_tables.SECTIONS,
]  # fmt: skip


def highest_memory(lines, server):
    """The sum over the server's nodes, which is read after each run that follows its warm-up."""
    readings = [line["resident_mib"] for line in lines if line["server"] == server and "resident_mib" in line]
    return f"{max(readings):,}" if readings else "-"


def render(plan, servers, lines, warming, warmups, failures, data_root):
    """The whole report as Markdown."""
    now = datetime.datetime.now(datetime.timezone.utc)
    parts = [
        "# Tern benchmark",
        f"{now:%Y-%m-%d %H:%M} UTC. {machine()}. Data on {filesystem_of(data_root)}. Body 256 bytes. "
        f"Rows of {plan.duration:g} s unless the command says otherwise, median of {plan.repeat}.",
        f'    make bench ARGS="{shlex.join(sys.argv[1:])}"',
        markdown_table(
            ["server", "durability", "warm-up", "highest resident MiB"],
            [[s.name, s.durability, warmups.get(s.name, "-"), highest_memory(lines, s.name)] for s in servers],
        ),
    ]
    steady_rows = [row for row in plan.rows if row.is_steady_load()]
    for legend, headings, make_body in SECTIONS:
        if body := make_body(steady_rows, servers, lines):
            parts += [legend, markdown_table(headings, body)]
    if body := warmup_tables.stages_table(warming, lines):
        parts += [warmup_tables.STAGES_LEGEND, markdown_table(warmup_tables.STAGES_HEADINGS, body)]
    if doubts := problems(lines, failures):
        parts.append("Mind:\n\n" + "\n".join(f"- {doubt}" for doubt in doubts))
    return "\n\n".join(parts) + "\n"
