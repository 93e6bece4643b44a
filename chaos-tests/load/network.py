"""Puts a delay between the nodes of a Tern cluster. Used by tern.py.

All nodes have the same member list, with host names. Each JVM has its own hosts file, in which its own name is 127.0.0.1,
where it listens, and the other names are 127.0.0.2, where the relay listens on the same ports.
"""

import socket
from functools import partial
from pathlib import Path

from processes import TARGET, Node, listens

ROUND_TRIP_MICROS = 1000
RELAY_ADDRESS = "127.0.0.2"


def relay(name: str, ports: list[int]) -> Node:
    command = [str(each) for each in (TARGET / "relay", ROUND_TRIP_MICROS // 2, *ports)]
    return Node(f"{name}-relay", command, {}, partial(listens, ports[-1], RELAY_ADDRESS))


def hosts_option(folder: Path, own: str, hosts: list[str]) -> str:
    """Writes the hosts file of one node, and returns the JVM option that names it."""
    file = folder / f"{own}.hosts"
    others = " ".join(host for host in hosts if host != own)
    file.write_text(f"127.0.0.1 localhost {socket.gethostname()} {own}\n{RELAY_ADDRESS} {others}\n", encoding="utf-8")
    return f"-Djdk.net.hosts.file={file}"


def client_hosts_option(folder: Path, hosts: list[str]) -> str:
    """The same for a Java client, which learns the names from the nodes and reaches them without the relay."""
    file = folder / "client.hosts"
    file.write_text(f"127.0.0.1 localhost {socket.gethostname()} {' '.join(hosts)}\n", encoding="utf-8")
    return f"-Djdk.net.hosts.file={file}"
