"""Has a schedule and a rule each send one message. Usage: events.py ENDPOINT QUEUE_ARN"""

import os
import sys

import boto3

endpoint, queue = sys.argv[1:]
session = boto3.Session(os.environ["AWS_ACCESS_KEY_ID"], os.environ["AWS_SECRET_ACCESS_KEY"], region_name="us-east-1")
scheduler, events = (session.client(name, endpoint_url=endpoint) for name in ("scheduler", "events"))

group = scheduler.create_schedule_group(Name="boto3")["ScheduleGroupArn"]
scheduler.tag_resource(ResourceArn=group, Tags=[{"Key": key, "Value": "v"} for key in ("a", "b c", "d")])
scheduler.untag_resource(ResourceArn=group, TagKeys=["a", "b c"])
assert scheduler.list_tags_for_resource(ResourceArn=group)["Tags"] == [{"Key": "d", "Value": "v"}]
scheduler.create_schedule(
    GroupName="boto3",
    Name="daily",
    ScheduleExpression="rate(1 day)",
    FlexibleTimeWindow={"Mode": "OFF"},
    Target={"Arn": queue, "RoleArn": "arn:aws:iam::000000000000:role/unused", "Input": "scheduled"},
)
assert scheduler.get_schedule(GroupName="boto3", Name="daily")["State"] == "ENABLED"

events.put_rule(Name="boto3", EventPattern='{"source": ["boto3"]}')
put = events.put_targets(Rule="boto3", Targets=[{"Id": "q", "Arn": queue, "InputPath": "$.detail-type"}])
assert (put["FailedEntryCount"], put["FailedEntries"]) == (0, [])
assert events.list_rule_names_by_target(TargetArn=queue)["RuleNames"] == ["boto3"]
events.put_events(Entries=[{"Source": "boto3", "DetailType": "routed", "Detail": "{}"}])
