"""The servers under test, by name. Used by bench.py."""

import os
import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path

from jetstream import Nats
from kafka import Kafka
from processes import HERE, LOGS, Node, Server, ServerFailed, answers, fetched, java, require_free
from rabbitmq import RabbitMq
from tern import tern

FIRST_PORT = 19324  # clear of 9324 to 9350, where servers that are in use may listen
PORTS_A_SERVER = 20


def elasticmq(name, first_port, _data):
    require_free([first_port])
    url = f"http://127.0.0.1:{first_port}"
    command = [
        java(), "-Xmx8g", "-XX:+UseG1GC",
        f"-Dconfig.file={HERE / 'elasticmq.conf'}",
        "-cp", fetched("elasticmq"),
        "org.elasticmq.server.Main",
    ]  # fmt: skip
    headers = {"X-Amz-Target": "AmazonSQS.ListQueues", "Content-Type": "application/x-amz-json-1.0"}
    node = Node(name, command, {"BENCH_PORT": str(first_port)}, lambda: answers(url, b"{}", headers))
    return Server(name, "elasticmq", "memory only, 1 process", [node], [url])


def moto(name, first_port, _data):
    """The only other server with topics that runs on a laptop."""
    program = shutil.which("moto_server")
    if not program:
        raise ServerFailed("moto_server is missing. Install it with: pip install 'moto[server]'")
    require_free([first_port])
    url = f"http://127.0.0.1:{first_port}"
    command = [program, "-H", "127.0.0.1", "-p", str(first_port)]
    node = Node(name, command, {}, lambda: answers(f"{url}/moto-api/data.json"))
    return Server(name, "moto", "memory only, 1 process", [node], [url])


KINDS = {
    "elasticmq": elasticmq,
    "moto": moto,
    "rabbitmq-3": RabbitMq,
    "nats-3": Nats,
    **{
        f"kafka-{count}{suffix}": partial(Kafka, node_count=count, flush=flush)
        for count in (1, 3)
        for suffix, flush in (("", True), ("-relaxed", False))
    },
    "first-1": partial(tern, node_count=1, first=True),
    "first-3": partial(tern, node_count=3, first=True),
    "tern-1": partial(tern, node_count=1),
    "tern-3": partial(tern, node_count=3),
    "tern-3-spread": partial(tern, node_count=3, partitions=6),
    "tern-1-relaxed": partial(tern, node_count=1, relaxed=True),
    "tern-3-relaxed": partial(tern, node_count=3, relaxed=True),
    "tern-1-recording": partial(tern, node_count=1, recording=True),
    "tern-3-recording": partial(tern, node_count=3, recording=True),
    "tern-1-closed": partial(tern, node_count=1, closed=True),
    "tern-3-closed": partial(tern, node_count=3, closed=True),
    "tern-1-tls": partial(tern, node_count=1, closed=True, tls=True),
    "tern-3-tls": partial(tern, node_count=3, closed=True, tls=True),
    "tern-3-production": partial(tern, node_count=3, closed=True, tls=True, delayed=True),
    "first-3-production": partial(tern, node_count=3, closed=True, tls=True, delayed=True, first=True),
}
DEFAULT_SERVERS = ["tern-1", "tern-1-closed", "tern-1-tls", "tern-3", "elasticmq"] + [
    name for name, peer in (("rabbitmq-3", RabbitMq), ("nats-3", Nats)) if peer.is_available()
]


def with_variants(java_options: dict[str, str], checkouts: dict[str, str]) -> dict[str, Callable[..., Server]]:
    """All kinds, and KIND+NAME for each kind of Tern and each name that has JVM options or a checkout."""
    folders = {name: Path(folder).resolve() for name, folder in checkouts.items()}
    return KINDS | {
        f"{kind}+{name}": partial(make, java_options=java_options.get(name, ""), checkout=folders.get(name))
        for kind, make in KINDS.items()
        if kind.startswith(("tern", "first"))
        for name in java_options | checkouts
    }


def share_cores(nodes):
    """Nodes of a cluster get cores of their own, as many each, where that leaves one for the load."""
    cores = sorted(os.sched_getaffinity(0))[1:]
    each = len(cores) // len(nodes)
    if len(nodes) > 1 and each:
        for index, node in enumerate(nodes):
            node.cores = cores[index * each : (index + 1) * each]


def build(kinds, data_root, makers=KINDS):
    """The servers of a run, not yet started. A kind named twice runs twice: that shows the noise."""
    LOGS.mkdir(parents=True, exist_ok=True)
    built = []
    for slot, kind in enumerate(kinds):
        copies = kinds[:slot].count(kind)
        name = f"{kind}#{copies + 1}" if copies else kind
        data = data_root / name
        data.mkdir()
        built.append(makers[kind](name, FIRST_PORT + slot * PORTS_A_SERVER, data))
        share_cores(built[-1].nodes)
    return built
