"""The lines of the table, and which servers can run each. Used by bench.py."""

import dataclasses
import itertools

WARM_ROW = "send-16"  # what the rows about starts are compared with
ALONE_ROW = "pc-16-rate200"  # what the queue beside a stream is compared with
EVERYDAY = "pc --conns 16 --consumers 8 --rate 200 --wait 1 --verify"
EVERYDAY_PERF_TEST = "--producers 1 --rate 200 --confirm 8 --consumers 8 --qos 10"
FAN_OUT = "cycle --conns 16 --queues 5 --wait 1 --verify"
MANY_QUEUES = "pc --random --queues 100 --conns 132 --consumers 100 --wait 20 --verify"


@dataclasses.dataclass(frozen=True)
class Row:
    """What sqsload is asked to do, or clientload, which uses the Java client."""

    name: str
    arguments: tuple
    latency_of: str = "send"
    by_default: bool = True
    by_client: bool = False
    perf_test: str = ""  # the same load for RabbitMQ
    peers: tuple[str, ...] = ()  # "nats" or "kafka": a program in peerload/ runs the same cycle there
    at: str = ""  # "leader" or "follower": all connections go to one node
    needs_cluster: bool = False
    restarts: bool = False
    stream_megabytes: int = 0  # a second, written to a stream meanwhile
    only_on: str = ""  # the name of a server
    seconds: int = 0  # replaces the length that the options give
    warmed_by: str = ""  # the row that takes its place in the warm-up
    kept_as: str = ""  # the name of queues that stay for the next run

    def keeps_queues(self) -> bool:
        """The first calls to 100 new queues would decide the p99 of a short run."""
        return bool(self.kept_as) or self.name.startswith("production")

    def count(self, option: str) -> int:
        """The value of one of sqsload's options, or 1."""
        return int(dict(itertools.pairwise(self.arguments)).get(option, 1))

    def has_topic(self) -> bool:
        return self.is_publish() or "--topic" in self.arguments

    def is_publish(self):
        return self.arguments[0] == "publish"

    def is_prefilled(self):
        return self.arguments[0] == "receive-delete"

    def is_idle(self):
        return self.name == "idle"

    def is_steady_load(self):
        return not self.restarts and not self.is_idle()

    def runs_on(self, server):
        """ElasticMQ has no topics; moto is there for them, and would take minutes to receive."""
        if self.only_on not in ("", server.name):
            return False
        if self.is_idle():
            return True
        if self.keeps_queues():
            return server.kind == "tern"
        if self.needs_cluster or self.stream_megabytes or (self.restarts and not self.perf_test):
            return server.kind == "tern" and not server.closing and (len(server.nodes) > 1 or not self.needs_cluster)
        if self.at and server.closing and len(server.nodes) > 1:
            return False  # finding the queue's partition takes unsigned calls
        if server.kind == "rabbitmq":
            return bool(self.perf_test)
        if server.kind in ("nats", "kafka"):
            return server.kind in self.peers
        if self.by_client:
            return server.kind == "tern" and not server.sidecars  # the certificates of the first release lack the nodes' names
        if server.kind == "moto":
            return self.is_publish() or self.arguments[0] == "send"
        return server.kind != "elasticmq" or not self.has_topic()


def row(name, arguments, **others):
    return Row(name, tuple(arguments.split()), **others)


def senders(count):
    return f"--producers {count} --consumers 0 --confirm 1"


def singly(producers: int, consumers: int) -> str:
    return f"--producers {producers} --consumers {consumers} --confirm 1 --qos 1"


def pipeline(messages):
    return f"--producers 1 --consumers 1 --confirm {messages} --qos {messages} --multi-ack-every {messages // 10}"


ROWS = [
    row("send-1", "send --conns 1", at="leader", perf_test=senders(1)),
    row("send-16", "send --conns 16", perf_test=senders(16)),
    row("send-16-leader", "send --conns 16", at="leader", needs_cluster=True),
    row("send-16-follower", "send --conns 16", at="follower", needs_cluster=True),
    row("send-64", "send --conns 64"),
    row("send-batch10-8", "send-batch10 --conns 8"),
    row("cycle-16", "cycle --conns 16 --verify", perf_test=singly(8, 8), peers=("nats", "kafka")),
    row("cycle-16-queues12", "cycle --conns 16 --queues 12 --verify", perf_test=singly(12, 12), peers=("nats",)),
    row("cycle-batch10-8", "cycle-batch10 --conns 8 --verify", peers=("kafka",)),
    row("client-cycle-80", "cycle --messages 80", by_client=True, perf_test=pipeline(80)),
    row("client-cycle-1000", "cycle --messages 1000", by_client=True, perf_test=pipeline(1000)),
    row("receive-delete-8", "receive-delete --conns 8", latency_of="receive"),
    row("fifo-send-16", "fifo-send --conns 16 --groups 1000"),
    row("fifo-batch10-8", "fifo-send-batch10 --conns 8 --groups 1000"),
    row("fifo-cycle-16", "fifo-cycle --conns 16 --groups 1000 --verify"),
    row("fifo-cycle-batch10-8", "fifo-cycle-batch10 --conns 8 --groups 1000 --verify"),
    row("publish-1", "publish --conns 16 --queues 1"),
    row("publish-10", "publish --conns 16 --queues 10"),
    row("publish-10-in-3", "publish --conns 16 --queues 10 --partitions 3/6", only_on="tern-3-spread"),
    row("publish-100", "publish --conns 16 --queues 100"),
    row("publish-1000", "publish --conns 16 --queues 1000"),
    row("send-rate50", "send --conns 4 --rate 50"),
    row("publish-100-rate50", "publish --conns 4 --rate 50 --queues 100"),
    row("fan-out-raw", f"{FAN_OUT} --topic raw", perf_test=singly(3, 15), peers=("nats",)),
    row("fan-out-signed", f"{FAN_OUT} --topic signed"),
    row("publish-to-receive", f"{EVERYDAY} --queues 2 --topic raw", latency_of="end_to_end", perf_test=EVERYDAY_PERF_TEST),
    row("idle", "idle"),
    row("rolling-restart", "send --conns 256 --timeline --balanced", needs_cluster=True, restarts=True),
    row("cold", "send --conns 16 --timeline", restarts=True),
    row("send-16-rate1000", "send --conns 16 --rate 1000", by_default=False),
    row("cycle-64k-json", "cycle --conns 8 --body 65536 --json --verify", by_default=False),
    row("publish-cycle-signed", "cycle --conns 16 --queues 1 --topic signed --wait 1 --verify", by_default=False),
    row("pc-16-rate1000", "pc --conns 16 --consumers 8 --rate 1000 --wait 1 --verify", by_default=False),
    row(ALONE_ROW, EVERYDAY, by_default=False),
    row("beside-stream", EVERYDAY, by_default=False, stream_megabytes=20),
    row("in-flight-120k", "cycle --conns 16 --hold 119900", by_default=False),
    row("ordinary", f"{EVERYDAY} --timeline", by_default=False, restarts=True, perf_test=EVERYDAY_PERF_TEST),
    row("production", f"{MANY_QUEUES} --rate 200", by_default=False, warmed_by="production-full"),
    row("production-full", MANY_QUEUES, by_default=False),
    row("production-cold", f"{MANY_QUEUES} --rate 200 --timeline", by_default=False, restarts=True),
    row(
        "rolling-restart-200", f"{EVERYDAY} --conns 72 --random --timeline --balanced", by_default=False,
        needs_cluster=True, restarts=True,
    ),  # fmt: skip
]
BY_NAME = {each.name: each for each in ROWS}
