"""Senders and receivers through boto3 that try every call once, until the input ends. Tells on its
output of each hundred calls, of each that failed, and at the end of all; ends with 1 if any failed.

Usage: python3 steady.py <endpoint>
"""

import sys
import threading
import time

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

SENDERS = 4
RECEIVERS = 4


class Load:
    def __init__(self, endpoint):
        self.sqs = boto3.client(
            "sqs",
            endpoint_url=endpoint,
            region_name="us-east-1",
            aws_access_key_id="test",
            aws_secret_access_key="test",
            config=Config(
                retries={"total_max_attempts": 1}, max_pool_connections=SENDERS + RECEIVERS
            ),
        )
        self.lock = threading.Lock()
        self.stopped = threading.Event()
        self.began = time.monotonic()
        self.calls = 0
        self.failed = 0

    def call(self, operation, **parameters):
        try:
            answer = getattr(self.sqs, operation)(**parameters)
        except (BotoCoreError, ClientError) as error:
            with self.lock:
                self.failed += 1
                at = time.monotonic() - self.began
                print(f"failed after {at:.1f} s: {operation}: {error!r}", flush=True)
            return {}
        with self.lock:
            self.calls += 1
            if self.calls % 100 == 0:
                print(f"calls {self.calls}", flush=True)
        return answer

    def send(self, queue):
        while not self.stopped.wait(0.02):
            self.call("send_message", QueueUrl=queue, MessageBody="tea")

    def receive(self, queue):
        while not self.stopped.is_set():
            received = self.call(
                "receive_message", QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=5
            )
            for message in received.get("Messages", []):
                self.call(
                    "delete_message", QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"]
                )


def main():
    load = Load(sys.argv[1])
    queue = load.sqs.create_queue(QueueName="steady")["QueueUrl"]
    threads = [threading.Thread(target=load.send, args=(queue,)) for _ in range(SENDERS)]
    threads += [threading.Thread(target=load.receive, args=(queue,)) for _ in range(RECEIVERS)]
    for thread in threads:
        thread.start()
    sys.stdin.read()
    load.stopped.set()
    for thread in threads:
        thread.join()
    print(f"{load.calls} calls, {load.failed} failed")
    sys.exit(1 if load.failed else 0)


main()
