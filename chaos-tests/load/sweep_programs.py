"""The rows of the sweep that start a program: the command `tern`, or the Java client. Each runs once in a round."""

import json
import resource
import shutil
import subprocess
import tempfile
from functools import partial
from pathlib import Path

import loads
from closing import OWNER
from rows import row
from sweep_calls import Client
from sweep_rows import BACKLOG, MANY, Prepare, Step, arn, document, fill, queue, url

LIMIT_SECONDS = 300
CLIENT_SECONDS = 4  # The client sends little, and batches badly, while its JVM is new.


def tern(client: Client, *arguments: object, text: str = "", is_local: bool = False) -> str:
    """Runs the command of the server's own checkout."""
    server = client.server
    script = Path(server.nodes[0].command[0]).with_name("tern")
    trust = [f"--ca={server.closing.authority}"] if server.closing and server.closing.authority else []
    command = [script, *map(str, arguments), *([] if is_local else [f"--endpoint={server.grpc[0]}", *trust])]
    environment = {"PATH": server.nodes[0].environment["PATH"], "HOME": str(Path.home()), "LC_ALL": "C.UTF-8"} | OWNER
    ended = subprocess.run(command, input=text, capture_output=True, encoding="utf-8", env=environment, timeout=LIMIT_SECONDS, check=False)
    if ended.returncode:
        raise loads.LoadFailed(f"tern {arguments[0]} ended with status {ended.returncode}: {ended.stderr.strip()[-300:]}")
    return ended.stdout


def counted(client: Client, operations: int, durable_calls: float = 0, size: int = 0) -> int:
    """Notes the least work that each operation needs, because the sweep does not see a program's calls."""
    client.calls = client.durable_calls = round(durable_calls * operations)
    client.bytes = size * operations
    return operations


def command(items: int, *arguments: object, text: str = "", durable_calls: float = 0, size: int = 1_000) -> Prepare:
    def step(client: Client) -> int:
        tern(client, *arguments, text=text)
        return counted(client, items, durable_calls, size)

    return lambda client: partial(step, client)


def send_lines(client: Client) -> Step:
    return command(BACKLOG, "queue", "send", queue(client), text=f"{document(256)}\n" * BACKLOG, durable_calls=0.1)(client)


def redrive(client: Client) -> Step:
    dead = queue(client, "-dead")
    name = queue(client, RedrivePolicy=json.dumps({"deadLetterTargetArn": arn("sqs", dead), "maxReceiveCount": 1}))
    fill(client, dead)
    return command(BACKLOG, "queue", "redrive", dead, "--to", name, durable_calls=0.2)(client)


def folder(client: Client) -> Path:
    path = Path(tempfile.mkdtemp(dir=client.server.folders[0].parent))
    client.callback(shutil.rmtree, path)
    return path


def import_queues(client: Client) -> Step:
    names = [f"{client.name}-{i}" for i in range(MANY // 5)]
    file = folder(client) / "queues.yaml"
    file.write_text(json.dumps({"format": "tern", "queues": {name: {} for name in names}}), encoding="utf-8")
    client.callback(client.each, "json", "sqs", "DeleteQueue", [{"QueueUrl": url(name)} for name in names])
    return command(len(names), "import", file, durable_calls=1)(client)


def kilobytes(place: Path) -> int:
    return sum(file.stat().st_size for file in place.rglob("*")) // 1_000


def back_up(client: Client, place: Path) -> int:
    tern(client, "cluster", "backup", place)
    return counted(client, kilobytes(place), size=1_000)


def restore(client: Client) -> Step:
    place = folder(client)
    size = back_up(client, place / "backup")

    def step() -> int:
        tern(client, "cluster", "restore", place / "backup", "--data", place / "data", is_local=True)
        return counted(client, size, size=1_000)

    return step


def programs_seconds() -> float:
    """The CPU time of the programs that have ended."""
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def java_client(client: Client, arguments: str, durable_calls: float, size: int = 256) -> Step:
    load = row("sweep", f"{arguments} --body {size}", by_client=True)

    def step() -> int:
        with loads.generator(load, client.server, client.name, CLIENT_SECONDS, 0) as process:
            line = loads.result(process, CLIENT_SECONDS)
        if line["errors"] or line["lost"]:
            raise loads.LoadFailed(f"the Java client failed: {line}")
        return counted(client, line["msgs"], durable_calls, 2 * size)

    return step


RESTORE = "restore-kB command"  # No server takes part, so the command's own CPU time counts.
ROWS: dict[str, Prepare] = {
    "cycle java": partial(java_client, arguments="cycle --messages 160", durable_calls=0.3),
    "cycle-64k java": partial(java_client, arguments="cycle --messages 16", durable_calls=3, size=65_536),
    "cycle grpc": partial(java_client, arguments="calls --messages 16", durable_calls=3),
    "send-lines command": send_lines,
    "list-queues command": command(MANY, "queue", "list"),
    "peek command": command(MANY, "queue", "peek", "bench-backlog", "--max", MANY, "--output", "json"),
    "search-text command": command(BACKLOG, "queue", "search", "bench-backlog", "absent"),
    "search-path command": command(BACKLOG, "queue", "search", "bench-backlog", "kind = absent"),
    "redrive command": redrive,
    "export command": command(MANY, "export"),
    "import command": import_queues,
    "backup-kB command": lambda client: partial(back_up, client, folder(client) / "backup"),
    RESTORE: restore,
}
