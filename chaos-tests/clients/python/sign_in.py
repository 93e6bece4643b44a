"""Sends one message with the key "test". Says "sent", or what was raised and the error's code.

Usage: python3 sign_in.py BOTO3_SQS|BOTO3_SNS|CELERY|CLI <endpoint> <secret>
"""

import os
import re
import subprocess
import sys
from urllib.parse import urlsplit

import boto3
from botocore.exceptions import ClientError
from celery import Celery

BODY = "one tea + milk, 100% für dich"


def send(client: str, endpoint: str, secret: str) -> str:
    os.environ.update(AWS_ACCESS_KEY_ID="test", AWS_SECRET_ACCESS_KEY=secret, AWS_DEFAULT_REGION="us-east-1")
    queue = f"{endpoint}/000000000000/signed"
    if client == "BOTO3_SQS":
        boto3.client("sqs", endpoint_url=endpoint).send_message(QueueUrl=queue, MessageBody=BODY)
    elif client == "BOTO3_SNS":
        topic = "arn:aws:sns:us-east-1:000000000000:signed"
        boto3.client("sns", endpoint_url=endpoint).publish(TopicArn=topic, Message=BODY)
    elif client == "CELERY":
        app = Celery(broker=f"sqs://test:{secret}@{urlsplit(endpoint).netloc}//")
        app.conf.update(task_default_queue="signed", broker_transport_options={"region": "us-east-1", "is_secure": False})
        app.send_task("note", [BODY], retry=False)
    else:
        line = ["--endpoint-url", endpoint, "sqs", "send-message", "--queue-url", queue, "--message-body", BODY]
        done = subprocess.run(["aws", *line], capture_output=True, text=True, check=False)
        if done.returncode:
            return " ".join([f"exit-{done.returncode}", *re.findall(r"An error occurred \((\w+)\)", done.stderr)])
    return "sent"


try:
    print(send(*sys.argv[1:]))
except ClientError as refusal:
    print(type(refusal).__name__, refusal.response["Error"]["Code"])
