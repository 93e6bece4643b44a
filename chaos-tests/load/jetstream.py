"""The other peer that replicates: three nodes of NATS JetStream that sync each write, all on loopback. Used by servers.py."""

import json
import os
import re
import shutil
import subprocess
from functools import partial
from pathlib import Path

from processes import Node, Server, ServerFailed, answers, fetched, require_free

NODES = 3
PORTS_A_NODE = 3  # for clients, the other nodes, and monitoring
OLDEST = (2, 10)  # Earlier versions cannot sync each write.


def installed() -> tuple[str, str] | None:
    """The program and its version, if that is recent enough. Debian puts it where only root's PATH finds it."""
    program = shutil.which("nats-server", path=f"{os.environ['PATH']}:/usr/sbin")
    version = program and re.search(r"(\d+)\.(\d+)\S*", subprocess.check_output([program, "--version"], text=True))
    return (program, version[0]) if version and (int(version[1]), int(version[2])) >= OLDEST else None


class Nats(Server):
    """A cluster whose streams NatsLoad creates."""

    @staticmethod
    def is_available() -> bool:
        return installed() is not None

    def __init__(self, name: str, first_port: int, data: Path) -> None:
        if not (found := installed()):
            raise ServerFailed(f"{name} needs nats-server {OLDEST[0]}.{OLDEST[1]} or newer on the PATH")
        program, version = found
        ports = range(first_port, first_port + NODES * PORTS_A_NODE, PORTS_A_NODE)
        require_free(range(ports.start, ports.stop))
        self.class_path = fetched("jnats")
        routes = [f"nats://127.0.0.1:{port + 1}" for port in ports]
        nodes = []
        for number, port in enumerate(ports, 1):
            settings = {
                "server_name": f"n{number}",
                "listen": f"127.0.0.1:{port}",
                "cluster": {"name": "bench", "listen": f"127.0.0.1:{port + 1}", "routes": routes},
                "http": f"127.0.0.1:{port + 2}",
                "jetstream": {"store_dir": str(data / f"n{number}"), "sync_interval": "always"},
            }
            file = data / f"n{number}.conf"
            file.write_text(json.dumps(settings, indent=2, ensure_ascii=False), encoding="utf-8")
            ready = partial(answers, f"http://127.0.0.1:{port + 2}/healthz")
            nodes.append(Node(f"{name}-n{number}", [program, "--config", str(file)], {}, ready))
        durability = f"sync_interval: always, streams of {NODES} replicas (a majority has it); NATS {version}"
        super().__init__(name, "nats", durability, nodes, [f"nats://127.0.0.1:{port}" for port in ports])
