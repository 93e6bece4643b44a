"""Calls services that Tern lacks, one for each error format: other_services.py ENDPOINT"""
import sys

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError


def client(service):
    return boto3.client(service, endpoint_url=sys.argv[1], region_name="us-east-1",
                        config=Config(s3={"addressing_style": "path"}))


def refused(call, code, *texts):
    try:
        call()
    except ClientError as error:
        found = error.response["Error"]
        assert found["Code"] == code and all(text in found["Message"] for text in texts), found
        assert error.response["ResponseMetadata"]["RetryAttempts"] == 0, error.response
    else:
        raise AssertionError(f"no error that says {texts}")


def missing(service, call, code):
    refused(lambda: call(client(service)), code, f"'{service}', which Tern does not have", "kinesis")


missing("logs", lambda logs: logs.describe_log_groups(), "UnknownOperationException")
missing("apigateway", lambda apis: apis.get_rest_apis(), "UnknownOperationException")
missing("ses", lambda ses: ses.list_identities(), "InvalidAction")
missing("route53", lambda dns: dns.list_hosted_zones(), "InvalidAction")
missing("s3", lambda s3: s3.put_object(Bucket="shop", Key="orders/1", Body=b"tea"), "NotImplemented")

cloudwatch = client("cloudwatch")
cloudwatch.put_metric_data(Namespace="shop", MetricData=[{"MetricName": "Orders", "Values": [1, 2, 3, 4]}] * 1000)
assert cloudwatch.list_metrics(Namespace="shop")["Metrics"] == [{"Namespace": "shop", "MetricName": "Orders", "Dimensions": []}]
refused(cloudwatch.list_dashboards, "InvalidAction", "Tern does not support ListDashboards")
print("all errors name their cause")
