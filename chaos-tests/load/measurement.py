"""What neighbours.py, scaling.py, sizes.py and small.py share: their options, their results, and a window in the middle of a load."""

import argparse
import contextlib
import dataclasses
import http.client
import json
import re
import signal
import ssl
import tempfile
import time
import urllib.parse
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

import loads
import report
from bench import ENDINGS, RUN_FAILURES, interrupt
from processes import LOGS, ROOT, TARGET, ServerFailed, say
from rows import Row
from servers import FIRST_PORT, KINDS
from stream_clients import signed
from tern import Tern

Line = dict[str, Any]
MIB = 2**20
CALL_ATTEMPTS = 10
STEP_FAILURES = (*RUN_FAILURES, http.client.HTTPException, ValueError, ArithmeticError)


class Results:
    """Prints and saves each result at once, so that a run that breaks leaves what it has measured."""

    def __init__(self, name: str) -> None:
        self.page, self.raw = TARGET / f"{name}.md", TARGET / f"{name}.jsonl"
        self.page.write_text("")
        self.raw.write_text("")
        self.began = time.monotonic()
        self.failed = False

    def tell(self, text: str = "") -> None:
        print(text, flush=True)
        with self.page.open("a", encoding="utf-8") as page:
            print(text, file=page)

    def heading(self, *columns: str) -> None:
        self.tell()
        self.cells(*columns)
        self.cells(*["---"] * len(columns))

    def cells(self, *cells: object) -> None:
        self.tell(f"| {' | '.join(map(str, cells))} |")

    def save(self, step: str, **figures: object) -> None:
        with self.raw.open("a", encoding="utf-8") as raw:
            print(json.dumps({"step": step, "at_s": round(time.monotonic() - self.began)} | figures), file=raw)

    def check(self, lines: Sequence[Line]) -> Line:
        """Returns the failed calls and lost messages of the generators' lines. Either fails the run."""
        if report.failed(lines, []):
            self.failed = True
            say(f"  first error: {max(line.get('first_error', '') for line in lines) or 'none'}")
        return {
            "failed_calls": sum(line["errors"] + line["entry_failures"] + line["unanswered"] for line in lines),
            "lost": sum(line.get("lost", 0) for line in lines),
        }

    @contextlib.contextmanager
    def attempt(self, step: str) -> Iterator[None]:
        """A step that breaks fails the run, but the later steps still take place."""
        try:
            yield
        except STEP_FAILURES as error:
            self.failed = True
            self.tell(f"FAILED: {step}: {error}")
            self.save(step, failure=str(error))


@dataclasses.dataclass(frozen=True)
class Size:
    """What one of the chart's values files gives a node."""

    name: str
    heap: str
    limit_bytes: int

    @staticmethod
    def read(name: str) -> "Size":
        file = ROOT / f"deploy/helm/tern/examples/{name}.yaml"
        text = file.read_text(encoding="utf-8")
        heap = re.search(r"^heap: (\d+[mg])\b", text, re.M)
        limit = re.search(r"^  limits: \{memory: (\d+)([MG])i\}", text, re.M)
        if not heap or not limit or not re.search(r"^replicas: 3\b", text, re.M):
            raise ServerFailed(f"{file} must have lines like 'replicas: 3', 'heap: 1g' and '  limits: {{memory: 3Gi}}'")
        return Size(name, heap[1], int(limit[1]) * MIB * (1024 if limit[2] == "G" else 1))

    def server(self, checkout: Path, data: Path) -> Tern:
        """Three nodes with this heap and the chart's security settings, not yet started."""
        folder = data / self.name
        folder.mkdir()
        return KINDS["tern-3-production"](self.name, FIRST_PORT, folder, checkout=checkout, java_options=f"-Xmx{self.heap}")


@dataclasses.dataclass(frozen=True)
class Window:
    """What the generators of one load reported, and by how much each counter grew in a second of that load."""

    lines: list[Line]
    a_second: dict[str, float]

    def rate(self) -> float:
        return sum(line["msgs"] / line["seconds"] for line in self.lines)

    def p99_millis(self) -> float:
        return max(line.get("send_us", {}).get("p99", 0) for line in self.lines) / 1000


def window(server: Tern, rows: Sequence[Row], lead_in: float, seconds: float, read: Callable[[], dict[str, float]]) -> Window:
    """Runs the rows side by side. The counters are read while all run, so they leave out the creation of queues and the drain."""
    with contextlib.ExitStack() as stack:
        processes = [
            stack.enter_context(loads.generator(row, server, f"bench-{row.name}-{time.monotonic_ns()}", seconds, lead_in, *own_url(row)))
            for row in rows
        ]
        time.sleep(lead_in)
        began, before = time.monotonic(), read()
        time.sleep(max(0, began + seconds - time.monotonic()))
        passed, after = time.monotonic() - began, read()
        lines = [loads.result(process, seconds) for process in processes]
    server.check_alive()
    return Window(lines, {name: (after[name] - before[name]) / passed for name in after})


def own_url(row: Row) -> Sequence[str]:
    """A row that ends with a URL goes to that node only."""
    return row.arguments[-2:] if row.arguments[-2] == "--url" else ()


def call(server: Tern, operation: str, **members: object) -> Line:
    """Calls SQS as the load's user. A failed call is tried again at the next node."""
    body = json.dumps(members).encode()
    authority = server.closing and server.closing.authority
    failure = ""
    for attempt in range(CALL_ATTEMPTS):
        address = urllib.parse.urlsplit(server.urls[attempt % len(server.urls)]).netloc
        if authority:
            connection = http.client.HTTPSConnection(address, timeout=30, context=ssl.create_default_context(cafile=authority))
        else:
            connection = http.client.HTTPConnection(address, timeout=30)
        headers = signed("sqs", body, {"content-type": "application/x-amz-json-1.0", "x-amz-target": f"AmazonSQS.{operation}"})
        try:
            with contextlib.closing(connection):
                connection.request("POST", "/", body, headers)
                answer = connection.getresponse()
                text = answer.read().decode()
            if answer.status == 200:
                return json.loads(text or "{}")
            failure = text
        except (OSError, http.client.HTTPException) as error:
            failure = str(error)
        time.sleep(1)
    raise loads.LoadFailed(f"{operation} failed: {failure}")


def positive(text: str) -> float:
    if not 0 < float(text) < float("inf"):
        raise argparse.ArgumentTypeError("must be above 0")
    return float(text)


def parser_of(program: str, description: str | None) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog=f"bench.sh {program}", description=description)
    parser.add_argument("--checkout", type=lambda text: Path(text).resolve(), default=ROOT, metavar="DIR", help="the built checkout under test (this one)")
    parser.add_argument("--data", type=Path, default=TARGET, metavar="DIR", help="where data folders go (target/)")
    parser.add_argument("--name", default=program, help=f"of the results: target/NAME.md and NAME.jsonl ({program})")
    return parser


def run(plan: argparse.Namespace, measure: Callable[[argparse.Namespace, Path, Results], None]) -> int:
    """Gives `measure` a data folder, and returns the exit status."""
    for ending in ENDINGS:
        signal.signal(ending, interrupt)
    LOGS.mkdir(parents=True, exist_ok=True)
    results = Results(plan.name)
    try:
        with tempfile.TemporaryDirectory(prefix="tern-bench-", dir=plan.data) as data:
            results.tell(f"All nodes and the load share one machine: {report.machine()}, {report.filesystem_of(data)}.")
            measure(plan, Path(data).resolve(), results)
    except STEP_FAILURES as error:
        say(f"bench: {error}")
        return 2
    except KeyboardInterrupt:
        return 130
    say(f"written after {(time.monotonic() - results.began) / 60:.1f} minutes: {results.page} and {results.raw}")
    return int(results.failed)
