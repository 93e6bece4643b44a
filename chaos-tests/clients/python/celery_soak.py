"""Celery with its default settings, for the soak. Both roles end when their input does.

Usage: python3 celery_soak.py send|work <endpoint> <queue>
"send" makes a task of each line, and answers "sent" or the error. "work" prints each task's text.
"""

import os
import signal
import sys
import threading
from urllib.parse import urlsplit

from celery import Celery

role, url, queue = sys.argv[1:]
endpoint = urlsplit(url)
key = os.environ["AWS_ACCESS_KEY_ID"] + ":" + os.environ["AWS_SECRET_ACCESS_KEY"]
app = Celery("soak", broker=f"sqs://{key}@{endpoint.netloc}//")
app.conf.update(
    task_default_queue=queue,
    broker_transport_options={"region": os.environ["AWS_REGION"], "is_secure": endpoint.scheme == "https"},
)


@app.task(name="note")
def note(text: str) -> None:
    # The worker redirects sys.stdout to its log.
    os.write(1, f"{text}\n".encode())


def send() -> None:
    for line in sys.stdin:
        try:
            note.delay(line.strip())
            print("sent", flush=True)
        except Exception as error:
            print(repr(error), flush=True)


def stop_after_input() -> None:
    os.read(0, 1)
    os.kill(os.getpid(), signal.SIGTERM)


if role == "send":
    send()
else:
    threading.Thread(target=stop_after_input, daemon=True).start()
    app.worker_main(["--quiet", "worker"])
