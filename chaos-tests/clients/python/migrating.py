"""One producer or consumer of the migration guide's application. It works until SIGTERM, and finishes
its current message then. Any failed call ends it with an error.

Usage: python3 migrating.py send|publish|receive <endpoint> <queue or topic>

A producer appends what was acknowledged to the file <name>.sent, and a consumer what it has received
to <name>.received, with its endpoint.
"""

import os
import signal
import sys
import time

import boto3
from botocore.config import Config

role, endpoint, name = sys.argv[1:]
stopped = []
signal.signal(signal.SIGTERM, lambda *_: stopped.append(True))
client = boto3.client(
    "sns" if role == "publish" else "sqs", endpoint_url=endpoint, config=Config(retries={"total_max_attempts": 1})
)
queue = None if role == "publish" else client.get_queue_url(QueueName=name)["QueueUrl"]


def log(kind, body):
    with open(f"{name}.{kind}", "a") as file:
        file.write(f"{body} {endpoint}\n")


def produce(body):
    if role == "publish":
        client.publish(TopicArn=f"arn:aws:sns:eu-west-1:123456789012:{name}", Message=body)
    elif name.endswith(".fifo"):
        client.send_message(QueueUrl=queue, MessageBody=body, MessageGroupId="one", MessageDeduplicationId=body)
    else:
        client.send_message(QueueUrl=queue, MessageBody=body)
    log("sent", body)
    time.sleep(0.2)


def consume():
    for message in client.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=1).get("Messages", []):
        log("received", message["Body"])
        client.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])


number = 0
while not stopped:
    number += 1
    if role == "receive":
        consume()
    else:
        produce(f"{os.getpid()}-{number}")
