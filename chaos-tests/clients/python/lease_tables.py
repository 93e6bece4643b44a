"""Lease tables through boto3's resource interface, which checks x-amz-crc32 and uses exact decimals.

Usage: python3 lease_tables.py <endpoint>...
"""

import itertools
import sys
import uuid
from decimal import Decimal

import boto3
from boto3.dynamodb.conditions import Attr, Key
from botocore.exceptions import ClientError

NAME = "boto3-" + uuid.uuid4().hex
LARGEST = Decimal("9" * 38)

session = boto3.Session("test", "test", region_name="us-east-1")
nodes = itertools.cycle([session.resource("dynamodb", endpoint_url=url) for url in sys.argv[1:]])


def table():
    return next(nodes).Table(NAME)


def error_of(call, **request):
    try:
        call(**request)
    except ClientError as error:
        return error.response["Error"]["Code"]
    return None


next(nodes).create_table(
    TableName=NAME,
    BillingMode="PAY_PER_REQUEST",
    AttributeDefinitions=[
        {"AttributeName": "shard", "AttributeType": "S"},
        {"AttributeName": "batch", "AttributeType": "N"},
    ],
    KeySchema=[
        {"AttributeName": "shard", "KeyType": "HASH"},
        {"AttributeName": "batch", "KeyType": "RANGE"},
    ],
).wait_until_exists()

key = {"shard": "s", "batch": 1}
item = {**key, "big": LARGEST, "set": {"a", "b"}, "doc": {"list": [None, True, b"\0\xff"], "": 0}}
assert error_of(table().put_item, Item=item) == "ValidationException"
del item["doc"][""]
table().put_item(Item=item, ConditionExpression=Attr("shard").not_exists())
assert table().get_item(Key=key)["Item"] == item
lost = error_of(table().put_item, Item=key, ConditionExpression=Attr("shard").not_exists())
assert lost == "ConditionalCheckFailedException", lost

updated = table().update_item(
    Key=key,
    UpdateExpression="ADD big :minus",
    ExpressionAttributeValues={":minus": -1},
    ReturnValues="UPDATED_NEW",
)
assert updated["Attributes"] == {"big": Decimal("9" * 37 + "8")}, updated

for batch in (10, 2, -3):
    table().put_item(Item={"shard": "s", "batch": batch})
found = table().query(KeyConditionExpression=Key("shard").eq("s") & Key("batch").gt(-3))
assert [each["batch"] for each in found["Items"]] == [1, 2, 10], found
assert table().scan(FilterExpression=Attr("set").contains("a"), Select="COUNT")["Count"] == 1

table().delete()
assert error_of(table().get_item, Key=key) == "ResourceNotFoundException"
print("lease tables work with boto3", boto3.__version__)
