"""Tern as a server under test: this checkout, or the first release. Used by servers.py."""

import functools
import json
import os
import re
import subprocess
import urllib.request
from pathlib import Path

import network
from closing import OWNER, Closing
from processes import ROOT, Node, Server, ServerFailed, answers, java, require_free
from stream_clients import signed

JAR = "broker-server/node/target/tern.jar"
FIRST_RELEASE = os.environ.pop("TERN_FIRST_RELEASE", "")  # nodes would take it for a mistyped option
HAND_OVER = re.compile(r"handed over partition=|transfer ended ")  # by a node that leaves; by the controller
PROBE_MESSAGES = 20
FOUNDERS = 3  # Further nodes join the cluster that these have formed.
COUNTERS = {
    "commands": "tern_batcher_commands_total",
    "entries": "tern_batcher_entries_total",
    # The counter grows only at collections; what was allocated since the last one is in Eden.
    "allocated_bytes": "jvm_gc_memory_allocated_bytes_total|jvm_memory_used_bytes.*Eden",
}


def samples(metrics: str, series: str) -> list[float]:
    return [float(value) for value in re.findall(rf"^(?:{series}).* (\S+)$", metrics, re.M)]


class Tern(Server):
    """A server that can be asked about its partitions."""

    def __init__(self, admin_urls, recording, client_java_options, **server):
        super().__init__(**server)
        self.admin_urls = admin_urls
        self.recording = recording
        self.client_java_options = client_java_options

    def start(self) -> None:
        """The report names the AOT cache, because serve.sh silently leaves out one that is older than the jars."""
        super().start()
        cache = re.search(r"-XX:AOTCache=([^\0]+)", Path(f"/proc/{self.pids()[0]}/cmdline").read_text())
        note = f"; AOT cache: {Path(cache[1]).name if cache else 'none'}"
        self.durability = self.durability.removesuffix(note) + note

    def record(self, row, name):
        """Creates the row's queue or topic before the load generator does, and records it."""
        if row.has_topic():
            self.console("RecordTopic", topicArn=self.console("CreateTopic", Name=name)["TopicArn"], seconds=3600)
            return
        fifo = {"FifoQueue": "true"} if row.arguments[0].startswith("fifo") else {}
        queue = self.console("CreateQueue", QueueName=name + (".fifo" if fifo else ""), Attributes=fifo)
        self.console("RecordQueue", queueUrl=queue["QueueUrl"], seconds=3600)

    def console(self, operation, **members):
        url = self.admin_urls[0]
        headers = {"Origin": url, "Content-Type": "application/json"}
        request = urllib.request.Request(f"{url}/console/api/{operation}", json.dumps(members).encode(), headers)
        with urllib.request.urlopen(request, timeout=30) as reply:
            return json.load(reply)

    def pages(self, path):
        headers = signed("tern", b"", {}, "GET", path, tuple(OWNER.values())) if self.closing else {}
        for url in self.admin_urls:
            with urllib.request.urlopen(urllib.request.Request(url + path, headers=headers), timeout=30) as reply:
                yield reply.read().decode()

    def counters(self):
        metrics = "".join(self.pages("/metrics"))
        return super().counters() | {name: sum(samples(metrics, series)) for name, series in COUNTERS.items()}

    def longest_pause_seconds(self) -> float:
        """Of the garbage collector of any node, in about the last two minutes."""
        return max(samples("".join(self.pages("/metrics")), "jvm_gc_(?:pause|concurrent_phase_time)_seconds_max"), default=0)

    def create_queue(self, name: str) -> int:
        """Returns its partition: the one whose log has grown most after some sends."""
        queue = self.console("CreateQueue", QueueName=name)
        before = {number: leader["log"] for number, leader in self.leaders().items()}
        for _ in range(PROBE_MESSAGES):
            self.console("SendMessage", QueueUrl=queue["QueueUrl"], MessageBody="probe")
        return max((leader["log"] - before.get(number, 0), number) for number, leader in self.leaders().items())[1]

    def leaders(self):
        """By partition the replica that leads it, as /replicas shows it, with the index of its node."""
        return {
            replica["partition"]: replica | {"node": node}
            for node, page in enumerate(self.pages("/replicas"))
            for replica in json.loads(page)
            if replica["role"] == "leader"
        }

    def elections(self):
        """The terms of all partitions so far, less those that a hand-over began."""
        terms = {}
        for page in self.pages("/replicas"):
            for replica in json.loads(page):
                terms[replica["partition"]] = max(replica["term"], terms.get(replica["partition"], 0))
        return sum(terms.values()) - self.hand_overs()

    def hand_overs(self):
        return sum(len(HAND_OVER.findall(node.log.read_text(errors="replace"))) for node in self.nodes)


@functools.cache
def first_release():
    """The checkout in which the first release is built."""
    if FIRST_RELEASE:
        return Path(FIRST_RELEASE)
    jar = subprocess.check_output([ROOT / "chaos-tests/first-release.sh"], text=True).strip()
    return Path(jar.removesuffix(JAR))


def tern_command(checkout, node, cluster, data, relaxed):
    """Each version is started by its own script, as make run does it."""
    command = [
        str(checkout / "deploy/local/serve.sh"),
        "--node-id", node["id"], "--port", str(node["port"]), "--admin-port", str(node["admin"]),
        "--peer-port", str(node["peer"]), "--raft-port", str(node["raft"]), "--grpc-port", str(node["grpc"]),
        "--data", str(data / node["id"]),
    ]  # fmt: skip
    if len(cluster) > 1:
        members = [f"{n['id']}/{n['zone']}={n['host']}:{n['peer']}:{n['raft']}:{n['grpc']}" for n in cluster]
        command += ["--cluster", ",".join(members)]
    return command + ["--relaxed"] if relaxed else command


def tern(
    name, first_port, data, node_count, relaxed=False, closed=False, tls=False, first=False, recording=False,
    delayed: bool = False, checkout: Path | None = None, java_options: str = "", partitions: int = 0,
):  # fmt: skip
    differences = "".join(f"; {each}" for each in (checkout or (first and "an earlier release"), java_options) if each)
    checkout = checkout or (first_release() if first else ROOT)
    if not (checkout / JAR).exists():
        raise ServerFailed(f"{checkout / JAR} is missing. Build it with: make build")
    cluster = []
    for i in range(node_count):
        port = first_port + 5 * i
        cluster.append(
            {"id": f"n{i + 1}", "zone": "zone-" + "abc"[i % 3], "port": port}
            | {"admin": port + 1, "peer": port + 2, "raft": port + 3, "grpc": port + 4}
            | {"host": f"n{i + 1}.localhost" if delayed else "127.0.0.1"}
        )
    require_free(range(first_port, first_port + 5 * node_count))
    hosts = [member["host"] for member in cluster] if delayed else []
    closing = Closing([str(checkout / "deploy/local/tern")], data, tls, () if first else hosts) if closed else None
    closing_options = closing.options() if closing else []
    nodes = []
    for member in cluster:
        health = f"http://127.0.0.1:{member['admin']}/health/ready"
        known = cluster[:FOUNDERS] + ([] if member in cluster[:FOUNDERS] else [member])
        command = tern_command(checkout, member, known, data, relaxed) + closing_options
        command += ["--partitions", str(partitions)] if partitions else []
        options = [os.environ.get("TERN_JAVA_OPTIONS", ""), java_options]
        if delayed:
            options.append(network.hosts_option(data, member["host"], hosts))
        environment = {"PATH": f"{Path(java()).parent}:{os.environ['PATH']}", "TERN_JAVA_OPTIONS": " ".join(options)}
        nodes.append(Node(f"{name}-{member['id']}", command, environment, lambda url=health: answers(url)))
    replicas = "1 replica" if node_count == 1 else f"{node_count} replicas (a majority has it)"
    durability = f"{'page cache, no fsync' if relaxed else 'fsync'} before the acknowledgement, {replicas}"
    durability += ("; closed, encrypted at rest" if closed else "") + (", TLS" if tls else "")
    durability += f"; {network.ROUND_TRIP_MICROS / 1000:g} ms round trip between nodes" if delayed else ""
    durability += f"; --partitions {partitions}" if partitions else ""
    relays = [network.relay(name, [member[port] for member in cluster for port in ("peer", "raft")])] if delayed else []
    urls = [f"{'https' if tls else 'http'}://127.0.0.1:{member['port']}" for member in cluster]
    grpc = [f"127.0.0.1:{member['grpc']}" for member in cluster]
    return Tern(
        [f"http://127.0.0.1:{member['admin']}" for member in cluster], recording, [network.client_hosts_option(data, hosts)] if delayed else [],
        name=name, kind="tern", durability=durability + differences, sidecars=relays,
        nodes=nodes, urls=urls, grpc=grpc, closing=closing, folders=[data / member["id"] for member in cluster],
    )  # fmt: skip
