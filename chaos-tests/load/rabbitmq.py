"""The peer that replicates: three nodes of RabbitMQ with quorum queues, all on loopback. Used by servers.py."""

import os
import re
import secrets
import shutil
import subprocess
from functools import partial
from pathlib import Path

from processes import ROOT, START_LIMIT_SECONDS, Node, Server, ServerFailed, end_with_parent, fetched, listens, require_free

PACKAGE = "rabbitmq-server=4.2.5"
NAMES = [f"bench{number}@localhost" for number in (1, 2, 3)]


def install() -> tuple[Path, str]:
    """Returns the folder of RabbitMQ's scripts, and a PATH that has its Erlang."""
    if named := os.environ.get("RABBITMQ_SCRIPTS"):
        return Path(named), os.environ["PATH"]
    prefix = Path(subprocess.check_output([ROOT / "chaos-tests/clients/conda.sh", PACKAGE], text=True).strip())
    return prefix / "lib/rabbitmq/sbin", f"{prefix / 'bin'}:{os.environ['PATH']}"


class RabbitMq(Server):
    """A cluster with a port mapper, a cookie and folders of its own."""

    @staticmethod
    def is_available() -> bool:
        return bool(os.environ.get("RABBITMQ_SCRIPTS") or shutil.which("micromamba"))

    def __init__(self, name, first_port, data, size=len(NAMES)):
        self.scripts, path = install()
        if not (self.scripts / "rabbitmq-server").exists():
            raise ServerFailed(f"rabbitmq-server is not in {self.scripts}")
        self.names = NAMES[:size]
        ports = [first_port + 2 * i for i in range(size)]
        mapper_port = ports[-1] + 2
        require_free(range(first_port, mapper_port + 1))
        self.perf_test = fetched("perf-test")
        cookie = data / ".erlang.cookie"
        cookie.write_text(secrets.token_hex(16))
        cookie.chmod(0o400)
        self.environment = {
            "HOME": str(data),
            "PATH": path,
            "LC_ALL": "C.UTF-8",
            "ERL_EPMD_ADDRESS": "127.0.0.1",
            "ERL_EPMD_PORT": str(mapper_port),
            "ERL_AFLAGS": "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
            "RABBITMQ_CONF_ENV_FILE": str(data / "none"),
        }
        self.mapper = Node(f"{name}-epmd", ["epmd"], self.environment, partial(listens, mapper_port))
        nodes = [self.node(f"{name}-n{i + 1}", NAMES[i], port, data / f"n{i + 1}") for i, port in enumerate(ports)]
        durability = "fsync before the confirm, quorum queues of 3 replicas (a majority has it)"
        urls = [f"amqp://127.0.0.1:{port}" for port in ports]
        folders = [node.environment["RABBITMQ_MNESIA_BASE"] for node in nodes]
        super().__init__(name, "rabbitmq", durability, nodes, urls, folders=folders, sidecars=[self.mapper])

    def node(self, name, erlang_name, port, folder):
        folder.mkdir()
        settings = [
            f"listeners.tcp.1 = 127.0.0.1:{port}",
            "cluster_formation.peer_discovery_backend = classic_config",
            *(f"cluster_formation.classic_config.nodes.{i} = {each}" for i, each in enumerate(self.names, 1)),
        ]
        (folder / "rabbitmq.conf").write_text("\n".join(settings) + "\n")
        environment = self.environment | {
            "RABBITMQ_NODENAME": erlang_name,
            "RABBITMQ_DIST_PORT": str(port + 1),
            "RABBITMQ_CONFIG_FILE": str(folder / "rabbitmq.conf"),
            "RABBITMQ_ADVANCED_CONFIG_FILE": str(folder / "advanced.config"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(folder / "plugins"),
            "RABBITMQ_MNESIA_BASE": str(folder / "data"),
            "RABBITMQ_LOG_BASE": str(folder),
            "RABBITMQ_LOGS": "-",
            "RABBITMQ_SCHEDULER_BUSY_WAIT_THRESHOLD": "none",  # spinning would count as work
            "RABBITMQ_SCHEDULER_BIND_TYPE": "u",  # else the first schedulers of all nodes share the first core
            "RUNNING_UNDER_SYSTEMD": "true",  # the script then becomes the server, instead of its parent
        }
        return Node(name, [str(self.scripts / "rabbitmq-server")], environment, partial(listens, port))

    def start(self):
        super().start()
        self.control("await_online_nodes", str(len(self.names)))
        version = re.search(r"RabbitMQ \S+ on Erlang \S+", self.nodes[0].log.read_text(errors="replace"))
        if version and version[0] not in self.durability:
            self.durability += f"; {version[0]}"

    def delete_queues(self) -> None:
        """All in one call, because each call starts an Erlang VM."""
        self.control("eval", '[{ok, _} = rabbit_amqqueue:delete(Q, false, false, <<"bench">>) || Q <- rabbit_amqqueue:list()].')

    def control(self, *arguments):
        subprocess.run(
            [self.scripts / "rabbitmqctl", "--node", NAMES[0], *arguments], env=os.environ | self.environment,
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True, timeout=START_LIMIT_SECONDS,
            preexec_fn=end_with_parent,
        )  # fmt: skip
