"""The rows in which nodes start: all at once, and one after another under load. Used by bench.py."""

import concurrent.futures
import contextlib
import json
import threading
import time
import urllib.request

import loads

COLD_SECONDS = 10
PROBE_SECONDS = 0.5  # how often the load balancer asks each node whether it is ready
LONGEST_ROLL_SECONDS = 900
ORDINARY_PERIODS = 10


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


def usage_by_period(server, duration, ended):
    """The CPU used in each tenth of the duration, in cores, and the resident memory of all nodes at its end."""
    periods, seconds = [], duration / ORDINARY_PERIODS
    began = last = time.monotonic()
    used = server.cpu_seconds()
    while len(periods) < ORDINARY_PERIODS and not ended.is_set():
        ended.wait(began + (len(periods) + 1) * seconds - time.monotonic())
        now, total = time.monotonic(), server.cpu_seconds()
        resident = sum(node.resident_bytes() for node in server.nodes)
        periods.append({"cores": (total - used) / (now - last), "resident_mib": resident / 2**20})
        last, used = now, total
    return periods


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
    ended = threading.Event()
    try:
        server.start()
        for number in range(alarms):
            put_alarm(server.urls[0], f"age-{number}", queue)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            periods = pool.submit(usage_by_period, server, duration, ended)
            try:
                line = loads.run(row, server, queue, duration, 0)
            finally:
                ended.set()
        return line | {"periods": periods.result()}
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
