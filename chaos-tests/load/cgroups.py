"""Limits on the CPU or memory of one node, with cgroup v1 or v2. Used by scaling.py and small.py."""

import contextlib
import os
from collections.abc import Iterator
from pathlib import Path

from processes import Node, Server, say

PERIOD_MICROS = 50_000  # A throttled node waits for the next period, which must be far below the election timeout.


class Cgroup:
    """A cgroup that this program has created. The program changes no other."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir()
        self.folder = folder
        self.is_v2 = (folder / "cgroup.controllers").exists()

    def write(self, file: str, value: object) -> None:
        (self.folder / file).write_text(str(value))

    def fields(self, file: str) -> dict[str, int]:
        return {name: int(value) for name, value in map(str.split, (self.folder / file).read_text().splitlines())}

    def add(self, pid: int) -> None:
        self.write("cgroup.procs", pid)

    def add_without_compilers(self, pid: int) -> None:
        """Only v1 takes single threads. A thread that starts later is in the cgroup of the thread that started it."""
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # Threads end at any time.
                if "CompilerThre" not in (thread / "comm").read_text():
                    self.write("tasks", thread.name)

    def limit_cpu(self, cores: float | None) -> None:
        """None lifts the limit."""
        micros = round(cores * PERIOD_MICROS) if cores else None
        if self.is_v2:
            self.write("cpu.max", f"{micros or 'max'} {PERIOD_MICROS}")
        else:
            self.write("cpu.cfs_period_us", PERIOD_MICROS)
            self.write("cpu.cfs_quota_us", micros or -1)

    def limit_memory(self, limit_bytes: int) -> None:
        """The cgroup gets no swap, like a pod."""
        self.write("memory.max" if self.is_v2 else "memory.limit_in_bytes", limit_bytes)
        swap, value = ("memory.swap.max", 0) if self.is_v2 else ("memory.memsw.limit_in_bytes", limit_bytes)
        if (self.folder / swap).exists():
            self.write(swap, value)

    def anonymous_bytes(self) -> int:
        """The memory that Linux cannot reclaim. The page cache fills the rest of any limit."""
        return self.fields("memory.stat")["anon" if self.is_v2 else "rss"]

    def oom_kills(self) -> int:
        return self.fields("memory.events" if self.is_v2 else "memory.oom_control")["oom_kill"]


def parent_folder(controller: str) -> Path:
    """Where new cgroups go: below this process's own, or beside it in v2, where a cgroup with processes can limit no children."""
    memberships = [line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines()]
    own = {name: path for _, names, path in memberships for name in names.split(",")}
    for mount in map(str.split, Path("/proc/self/mountinfo").read_text().splitlines()):
        root, point, kind, options = mount[3], Path(mount[4]), mount[-3], mount[-1].split(",")
        if kind == "cgroup" and controller in options:
            return point / os.path.relpath(own[controller], root)
        if kind == "cgroup2" and controller not in own:
            folder = point / os.path.relpath(own[""], root)
            for candidate in (folder, folder.parent):
                offered = candidate / "cgroup.subtree_control"
                if offered.exists() and controller in offered.read_text().split():
                    return candidate
    raise OSError(f"no cgroup offers the controller {controller}")


@contextlib.contextmanager
def for_nodes(server: Server, controller: str) -> Iterator[dict[Node, Cgroup]]:
    """Gives a cgroup for each node, or none if the machine allows none. At the end it kills the server and removes them."""
    created: dict[Node, Cgroup] = {}
    try:
        try:
            for node in server.nodes:
                created[node] = Cgroup(parent_folder(controller) / f"tern-bench-{os.getpid()}-{node.name}")
        except OSError as error:
            say(f"bench: cannot create a cgroup: {error}")
        yield created if len(created) == len(server.nodes) else {}
    finally:
        server.kill()
        for cgroup in created.values():
            try:
                cgroup.folder.rmdir()
            except OSError as error:
                say(f"bench: cannot remove a cgroup: {error}")
