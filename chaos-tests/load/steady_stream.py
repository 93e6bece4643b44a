"""Writes a stream at a fixed rate while a queue is measured. Used by loads.py."""

import contextlib
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from processes import ServerFailed
from stream_clients import NO_FAILURES, RECORD_BYTES, TernClient
from tern import Tern

SHARDS = 12
WRITERS = 3
BATCH = 500
BATCH_MEGABYTES = BATCH * RECORD_BYTES / 1e6


@contextlib.contextmanager
def steady_stream(server: Tern, name: str, megabytes_a_second: int) -> Iterator[dict[str, float]]:
    """Yields figures that are filled in at the end. Does nothing for a rate of 0."""
    figures: dict[str, float] = {}
    if not megabytes_a_second:
        yield figures
        return
    client, ended = TernClient(server, name, SHARDS, "json"), threading.Event()
    request, began = client.put(0, BATCH), time.monotonic()

    def write(writer: int) -> int:
        connection, batches = client.connect(writer), 0
        while not ended.wait(began + batches * WRITERS * BATCH_MEGABYTES / megabytes_a_second - time.monotonic()):
            if NO_FAILURES["json"] not in (answer := request.send(connection)):
                raise ServerFailed(f"records failed: {answer[:300]!r}")
            batches += 1
        return batches

    with ThreadPoolExecutor(WRITERS) as threads:
        written = threads.map(write, range(WRITERS))
        try:
            yield figures
        finally:
            ended.set()
        figures["stream_mb_per_s"] = sum(written) * BATCH_MEGABYTES / (time.monotonic() - began)
    figures["longest_pause_s"] = server.longest_pause_seconds()
    client.delete()
