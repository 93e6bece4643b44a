"""The CPU time of a JVM's just-in-time compilers. Used by processes.py."""

import contextlib
import os
import subprocess
import threading
import time
from pathlib import Path

READ_EVERY_SECONDS = 2


class CompilerClock:
    """A JVM ends spare compiler threads when they are idle, and Linux then forgets their time. So this keeps reading it."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self.process = process
        self.nanos: dict[str, int] = {}  # by thread
        self.others: set[str] = set()
        self.lock = threading.Lock()
        threading.Thread(target=self.watch, daemon=True).start()

    def watch(self) -> None:
        while self.process.returncode is None:
            time.sleep(READ_EVERY_SECONDS)
            self.seconds()

    def seconds(self) -> float:
        """Since the launch."""
        tasks = Path(f"/proc/{self.process.pid}/task")
        with self.lock:
            with contextlib.suppress(OSError):  # the process may have ended
                threads = set(os.listdir(tasks))
                self.others &= threads
                for thread in threads - self.others:
                    self.read(tasks / thread)
            return sum(self.nanos.values()) / 1e9

    def read(self, thread: Path) -> None:
        with contextlib.suppress(OSError):  # threads end at any time
            name = (thread / "comm").read_text().strip()
            if "CompilerThre" in name:
                self.nanos[thread.name] = int((thread / "schedstat").read_text().split()[0])
            elif name != "java":  # which may not have named itself yet
                self.others.add(thread.name)
