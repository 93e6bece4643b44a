"""SubscribeToShard with boto3, over chunked HTTP/1.1: fan_out.py ENDPOINT CONSUMER_ARN, for an empty stream named boto3."""
import datetime
import sys

import boto3
from botocore.exceptions import EventStreamError

endpoint, consumer = sys.argv[1:]
kinesis = boto3.client(
    "kinesis", endpoint_url=endpoint, region_name="us-east-1", aws_access_key_id="test", aws_secret_access_key="test")

sent = [{"PartitionKey": "key-%d" % i, "Data": bytes(range(i))} for i in range(200)]
assert kinesis.put_records(StreamName="boto3", Records=sent)["FailedRecordCount"] == 0
now = datetime.datetime.now(datetime.timezone.utc)
start = {"Type": "AT_TIMESTAMP", "Timestamp": now - datetime.timedelta(hours=1)}
events = iter(kinesis.subscribe_to_shard(
    ConsumerARN=consumer, ShardId="shardId-000000000000", StartingPosition=start)["EventStream"])

received = []
while len(received) < len(sent):
    received += next(events)["SubscribeToShardEvent"]["Records"]
assert [{"PartitionKey": each["PartitionKey"], "Data": each["Data"]} for each in received] == sent
assert abs(received[0]["ApproximateArrivalTimestamp"] - now) < datetime.timedelta(minutes=10)

kinesis.deregister_stream_consumer(ConsumerARN=consumer)
try:
    list(events)
    sys.exit("the subscription of a deregistered consumer ended without an error")
except EventStreamError as error:
    assert error.response["Error"]["Code"] == "ResourceNotFoundException", error.response
