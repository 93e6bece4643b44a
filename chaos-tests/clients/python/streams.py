"""Kinesis through boto3, one call for each line of input. ScriptStreamClient describes the lines.

Usage: python3 streams.py <endpoint>
"""

import sys

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

kinesis = boto3.client(
    "kinesis",
    endpoint_url=sys.argv[1],
    region_name="us-east-1",
    aws_access_key_id="test",
    aws_secret_access_key="test",
    config=Config(read_timeout=30, retries={"total_max_attempts": 1}),
)


def create(stream, shards):
    kinesis.create_stream(StreamName=stream, ShardCount=int(shards))
    return []


def put(stream, *words):
    pairs = (word.split(":") for word in words)
    entries = [{"PartitionKey": key, "Data": data.encode()} for key, data in pairs]
    if len(entries) == 1:
        results = [kinesis.put_record(StreamName=stream, **entries[0])]
    else:
        results = kinesis.put_records(StreamName=stream, Records=entries)["Records"]
    return ["-" if "ErrorCode" in r else f"{r['ShardId']}:{r['SequenceNumber']}" for r in results]


def iterator(stream, shard, after):
    start = {"ShardIteratorType": "TRIM_HORIZON"}
    if after != "-":
        start = {"ShardIteratorType": "AFTER_SEQUENCE_NUMBER", "StartingSequenceNumber": after}
    return [kinesis.get_shard_iterator(StreamName=stream, ShardId=shard, **start)["ShardIterator"]]


def records(token):
    page = kinesis.get_records(ShardIterator=token)
    children = [":".join([c["ShardId"], *c["ParentShards"]]) for c in page.get("ChildShards", [])]
    return [
        page.get("NextShardIterator", "-"),
        page["MillisBehindLatest"],
        ",".join(children) or "-",
        *(f"{r['SequenceNumber']}:{r['PartitionKey']}:{r['Data'].decode()}" for r in page["Records"]),
    ]


CALLS = {"create": create, "put": put, "iterator": iterator, "records": records}

for line in sys.stdin:
    name, *arguments = line.split()
    try:
        print("ok", *CALLS[name](*arguments), flush=True)
    except (BotoCoreError, ClientError) as error:
        print("error", *str(error).split(), flush=True)
