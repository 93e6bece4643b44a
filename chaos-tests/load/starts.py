"""The rows in which nodes start: all at once, and one after another under load. Used by bench.py."""

import concurrent.futures
import contextlib
import json
import threading
import time
import urllib.request

import loads
from processes import Server

COLD_SECONDS = 10
PROBE_SECONDS = 0.5  # how often the load balancer asks each node whether it is ready
LONGEST_ROLL_SECONDS = 900
READING_SECONDS = 0.5


def cold(row, server, queue, duration):
    """A new cluster, under full load from the moment at which all its nodes are ready."""
    server.forget()
    began = time.monotonic()
    try:
        server.start()
        ready = time.monotonic()
        elections = server.elections()
        with loads.generator(row, server, queue, duration, 0) as process:
            line = loads.result(process, duration)
        return line | {
            "ready_s": ready - began,
            "first_answer_s": line["first_answer_monotonic_s"] - began,
            "elections": server.elections() - elections,
        }
    finally:
        server.kill()


def read_usage(server: Server, launched: float, ended: threading.Event) -> list[dict[str, float]]:
    """What all nodes have used since their launch, again and again until the load has ended."""
    readings = []
    while True:
        readings.append({
            "at_s": round(time.monotonic() - launched, 3),
            "cpu_s": round(server.cpu_seconds(), 3),
            "compiler_s": round(sum(node.compiler_seconds() for node in server.nodes), 3),
            "resident_mib": sum(node.resident_bytes() for node in server.nodes) // 2**20,
        })  # fmt: skip
        if ended.is_set():
            return readings
        ended.wait(READING_SECONDS)


def nearest(readings: list[dict[str, float]], at_seconds: float) -> dict[str, float]:
    return min(readings, key=lambda reading: abs(reading["at_s"] - at_seconds))


def put_alarm(url: str, name: str, queue: str) -> None:
    members = {
        "AlarmName": name, "Namespace": "AWS/SQS", "MetricName": "ApproximateAgeOfOldestMessage",
        "Dimensions": [{"Name": "QueueName", "Value": queue}], "Statistic": "Maximum", "Period": 60, "EvaluationPeriods": 5,
        "Threshold": 60, "ComparisonOperator": "GreaterThanThreshold",
    }  # fmt: skip
    headers = {"x-amz-target": "GraniteServiceVersion20100801.PutMetricAlarm", "content-type": "application/x-amz-json-1.0"}
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    direct.open(urllib.request.Request(url, json.dumps(members).encode(), headers), timeout=30).close()


def ordinary(row, server, queue, duration, alarms=0):
    """A new cluster, under a light and steady load from the moment at which all its nodes are ready."""
    server.forget()
    launched, ended = time.monotonic(), threading.Event()
    try:
        server.start()
        for number in range(alarms):
            put_alarm(server.urls[0], f"age-{number}", queue)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            readings = pool.submit(read_usage, server, launched, ended)
            try:
                line = loads.run(row, server, queue, duration, 0)
            finally:
                ended.set()
        began = line["began_monotonic_s"] - launched
        del line["timeline"][duration:]  # the few answers that came as the clock stopped
        return line | {"usage": [nearest(readings.result(), began + second) for second in range(duration + 1)]}
    finally:
        server.kill()


@contextlib.contextmanager
def load_balancer(server, pipe):
    """Tells sqsload which nodes say that they are ready. It knows nothing else of the restarts."""
    ended = threading.Event()

    def probe():
        while not ended.wait(PROBE_SECONDS):
            print("".join("1" if node.ready() else "0" for node in server.nodes), file=pipe, flush=True)

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        probing = pool.submit(probe)
        try:
            yield
        finally:
            ended.set()
        probing.result()


def rolling_restart(row, server, queue, rate, pause):
    """Each node in turn is stopped and started; the next one's turn comes when it has been ready for the pause."""
    elections, hand_overs = server.elections(), server.hand_overs()
    steps = {}  # when each ended, to be read beside the timeline
    with loads.generator(row, server, queue, LONGEST_ROLL_SECONDS, 1, "--rate", f"{rate:.0f}") as process:
        began = time.monotonic() + 1
        with load_balancer(server, process.stdin):
            time.sleep(3)
            for node in server.nodes:
                steps[f"{node.name} told to stop"] = time.monotonic() - began
                node.stop()
                node.launch()
                steps[f"{node.name} launched"] = time.monotonic() - began
                node.await_ready()
                steps[f"{node.name} ready"] = time.monotonic() - began
                time.sleep(pause)
        line = loads.result(process, 0)
    # The processes whose costs sqsload was to read have ended.
    return {name: value for name, value in line.items() if not name.startswith("server_")} | {
        "steps_s": steps,
        "elections": server.elections() - elections,
        "hand_overs": server.hand_overs() - hand_overs,
    }
