"""The peer for streams and, with share groups, for queues: Kafka in KRaft mode on loopback. Used by servers.py and streams.py."""

import base64
import subprocess
import uuid
from functools import partial
from pathlib import Path

from processes import HERE, LOGS, Node, Server, ServerFailed, end_with_parent, fetched, java, require_free
from rabbitmq import listens

# As in Kafka's own start script; the heap is that of a Tern node.
JVM_OPTIONS = ["-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35"]


class Kafka(Server):
    """Brokers that are controllers too. With flush, each append is synced before it is acknowledged."""

    def __init__(self, name: str, first_port: int, data: Path, node_count: int, flush: bool) -> None:
        require_free(range(first_port, first_port + 2 * node_count))
        self.class_path = fetched("kafka")
        self.load: subprocess.Popen[str] | None = None
        ports = [first_port + 2 * i for i in range(node_count)]
        cluster_id = base64.urlsafe_b64encode(uuid.uuid4().bytes).decode().rstrip("=")
        nodes = []
        for number, port in enumerate(ports, 1):
            settings = {
                "process.roles": "broker,controller",
                "node.id": number,
                "controller.quorum.voters": ",".join(f"{i}@127.0.0.1:{p + 1}" for i, p in enumerate(ports, 1)),
                "controller.listener.names": "CONTROLLER",
                "listeners": f"PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{port + 1}",
                "log.dirs": data / f"n{number}",
                "min.insync.replicas": node_count // 2 + 1,
                "offsets.topic.replication.factor": node_count,
                "share.coordinator.state.topic.replication.factor": node_count,
                "share.coordinator.state.topic.min.isr": node_count // 2 + 1,
                "log.segment.delete.delay.ms": 0,
            } | ({"log.flush.interval.messages": 1} if flush else {})
            file = data / f"n{number}.properties"
            file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()), encoding="utf-8")
            command = [java(), *JVM_OPTIONS, "-cp", self.class_path]
            format_disk = ["kafka.tools.StorageTool", "format", f"--cluster-id={cluster_id}", f"--config={file}"]
            subprocess.run([*command, *format_disk], check=True, capture_output=True)
            nodes.append(Node(f"{name}-n{number}", [*command, "kafka.Kafka", str(file)], {}, partial(listens, port)))
        durability = f"acks=all, {'fsync' if flush else 'page cache, no fsync'} before the acknowledgement"
        super().__init__(name, "kafka", durability, nodes, [f"127.0.0.1:{port}" for port in ports])

    def start_stream_load(self) -> None:
        with (LOGS / f"{self.name}-load.log").open("wb") as log:
            self.load = subprocess.Popen(
                [java(), "-Xmx2g", "-XX:+UseParallelGC", "-cp", self.class_path, str(HERE / "peerload/KafkaLoad.java"), ",".join(self.urls)],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True, preexec_fn=end_with_parent,
            )  # fmt: skip

    def kill(self) -> None:
        if self.load:
            self.load.kill()
            self.load.wait()
        super().kill()

    def tell(self, *words: object) -> None:
        if not self.load:
            self.start_stream_load()
        assert self.load and self.load.stdin and self.load.stdout
        print(*words, file=self.load.stdin, flush=True)
        if self.load.stdout.readline().strip() != "done":
            raise ServerFailed(f"the load for {self.name} failed at {words}; see {LOGS / self.name}-load.log")


class KafkaClient:
    """One topic, with the methods of stream_clients.TernClient."""

    def __init__(self, server: Kafka, topic: str, shards: int) -> None:
        self.server, self.topic, self.shards = server, topic, shards
        server.tell("create", topic, shards, len(server.nodes))

    def write(self, writers: int, batch: int, batches: int) -> None:
        self.server.tell("write", self.topic, writers, batch, batches)

    def read(self, records: int) -> None:
        self.server.tell("read", self.topic, self.shards, records)

    def delete(self) -> None:
        self.server.tell("delete", self.topic)
