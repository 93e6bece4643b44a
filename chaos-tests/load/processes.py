"""What all servers under test share: processes that start, are accounted for, and end with the bench."""

import contextlib
import ctypes
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from pathlib import Path
from xml.etree import ElementTree

from compilers import CompilerClock

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
TARGET = HERE / "target"
LOGS = TARGET / "logs"
START_LIMIT_SECONDS = 120
STOP_LIMIT_SECONDS = 40
READY_PAUSE_SECONDS = 0.05
PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None)


class ServerFailed(Exception):
    """A server did not start, or ended by itself."""


def say(text):
    print(text, file=sys.stderr, flush=True)


def java():
    return str(Path(os.environ["JAVA_HOME"]) / "bin/java")


def end_with_parent():
    """Runs in the child: even a killed bench.py leaves no server behind."""
    LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def cpu_seconds(pid):
    """From the clock of that process: the ticks in /proc are too coarse for one that is idle."""
    clock = ctypes.c_int()
    return 0.0 if LIBC.clock_getcpuclockid(pid, ctypes.byref(clock)) else time.clock_gettime(clock.value)


def host_seconds():
    """What all programs of the machine have used."""
    user, nice, system, _, _, irq, soft_irq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + irq + soft_irq) / os.sysconf("SC_CLK_TCK")


class Node:
    """One server process on this machine."""

    def __init__(self, name, command, environment, ready):
        self.name = name
        self.command = command
        self.environment = environment
        self.ready = ready  # no arguments; true once the node answers
        self.log = LOGS / f"{name}.log"
        self.log.write_bytes(b"")
        self.cores = os.sched_getaffinity(0)
        self.cgroup = None  # The process starts in this cgroup, if there is one.
        self.process = None
        self.compilers = None

    def prepare_child(self):
        end_with_parent()
        os.sched_setaffinity(0, self.cores)
        if self.cgroup:
            self.cgroup.add(os.getpid())

    def launch(self):
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                self.command,
                env={**os.environ, **self.environment},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,  # so that ctrl-C reaches bench.py alone, which stops all in order
                preexec_fn=self.prepare_child,
            )
        self.compilers = CompilerClock(self.process)

    def check_alive(self):
        if self.process.poll() is not None:
            tail = self.log.read_text(errors="replace")[-1500:]
            raise ServerFailed(f"{self.name} ended with status {self.process.returncode}; {self.log}:\n{tail}")

    def await_ready(self, pause_seconds=READY_PAUSE_SECONDS):
        deadline = time.monotonic() + START_LIMIT_SECONDS
        while not self.ready():
            self.check_alive()
            if time.monotonic() > deadline:
                raise ServerFailed(f"{self.name} was not ready after {START_LIMIT_SECONDS} s; see {self.log}")
            time.sleep(pause_seconds)

    def cpu_seconds(self):
        return cpu_seconds(self.process.pid)

    def compiler_seconds(self):
        """What the compiler threads of a JVM have used."""
        return self.compilers.seconds()

    def wake_ups(self) -> int:
        """How often its present threads have gone to sleep, and so had to be woken."""
        count = 0
        for status in Path(f"/proc/{self.process.pid}/task").glob("*/status"):
            with contextlib.suppress(OSError):
                count += sum(map(int, re.findall(r"^voluntary_ctxt_switches:\s+(\d+)", status.read_text(), re.M)))
        return count

    def resident_bytes(self):
        return int(Path(f"/proc/{self.process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")

    def stop(self):
        """As an operator does."""
        self.process.terminate()
        self.process.wait(STOP_LIMIT_SECONDS)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()


class Server:
    """One side of the comparison: one node or several that form one service."""

    def __init__(self, name, kind, durability, nodes, urls, grpc=(), closing=None, folders=(), sidecars=()):
        self.name = name
        self.kind = kind
        self.durability = durability
        self.nodes = nodes
        self.urls = urls
        self.grpc = grpc  # where the Java client connects to
        self.closing = closing
        self.folders = folders  # where the nodes store their data
        self.sidecars = sidecars  # processes that the nodes need, and whose CPU is not counted

    def start(self):
        for sidecar in self.sidecars:
            sidecar.launch()
            sidecar.await_ready()
        for node in self.nodes:
            node.launch()
        for node in self.nodes:
            node.await_ready()
        if self.closing:
            self.closing.declare_user(self.grpc[0])

    def client_environment(self):
        """Load generators learn here whom to trust."""
        authority = self.closing and self.closing.authority
        return {**os.environ, "SSL_CERT_FILE": str(authority), "TERN_CA": str(authority)} if authority else None

    def kill(self):
        """Nobody needs its data, so nobody waits for an orderly end."""
        for node in (*self.nodes, *self.sidecars):
            node.kill()

    def forget(self):
        """The next start is that of a new cluster."""
        for folder in self.folders:
            shutil.rmtree(folder, ignore_errors=True)

    def counters(self):
        """What is read before and after each run, by name."""
        return {
            "cpu": self.cpu_seconds(),
            "compiler": sum(node.compiler_seconds() for node in self.nodes),
            "wake_ups": sum(node.wake_ups() for node in self.nodes),
        }

    def check_alive(self):
        for node in (*self.nodes, *self.sidecars):
            node.check_alive()

    def pids(self):
        return [node.process.pid for node in self.nodes]

    def cpu_seconds(self):
        return sum(node.cpu_seconds() for node in self.nodes)


def answers(url, body=None, headers=None):
    """True when the URL answers 200."""
    request = urllib.request.Request(url, data=body, headers=headers or {})
    try:
        with urllib.request.urlopen(request, timeout=2) as reply:
            return reply.status == 200
    except (urllib.error.URLError, OSError):
        return False


def listens(port: int, host: str = "127.0.0.1") -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((host, port)) == 0


def require_free(ports):
    for port in ports:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError as error:
                raise ServerFailed(f"port {port} is taken: {error}") from error


def fetched(name):
    """The class path of NAME-pom.xml, in the version that it or the parent pom names; fetched once."""
    pom = HERE / f"{name}-pom.xml"
    own, parent = ElementTree.parse(pom), ElementTree.parse(ROOT / "pom.xml")
    paths = (f"{{*}}properties/{{*}}{each}.version" for each in (name, "maven-dependency-plugin"))
    version, plugin = (own.findtext(path) or parent.findtext(path) for path in paths)
    folder = TARGET / name
    complete = folder / f".complete-{version}"
    if not complete.exists():
        say(f"fetching {name} {version}")
        shutil.rmtree(folder, ignore_errors=True)
        command = [
            os.environ.get("MVN", "mvn"), "-q", "-B", "-f", str(pom), f"-D{name}.version={version}",
            f"org.apache.maven.plugins:maven-dependency-plugin:{plugin}:copy-dependencies",
            "-DincludeScope=runtime", f"-DoutputDirectory={folder}",
        ]  # fmt: skip
        subprocess.run(command, stdout=sys.stderr, check=True)
        complete.touch()
    return str(folder / "*")
