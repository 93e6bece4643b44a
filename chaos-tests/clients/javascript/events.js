// Has a schedule and a rule each send one message. Usage: node events.js <endpoint> <queue ARN>
import assert from "node:assert/strict";
import { EventBridge } from "@aws-sdk/client-eventbridge";
import { Scheduler } from "@aws-sdk/client-scheduler";

const [endpoint, Arn] = process.argv.slice(2);
const credentials = { accessKeyId: process.env.AWS_ACCESS_KEY_ID, secretAccessKey: process.env.AWS_SECRET_ACCESS_KEY };
const scheduler = new Scheduler({ endpoint, region: "us-east-1", credentials });
const events = new EventBridge({ endpoint, region: "us-east-1", credentials });
const Name = "javascript";

await assert.rejects(scheduler.getSchedule({ Name }), { name: "ResourceNotFoundException" });
await scheduler.createSchedule({
  Name,
  ScheduleExpression: "rate(1 day)",
  StartDate: new Date(),
  FlexibleTimeWindow: { Mode: "OFF" },
  Target: { Arn, RoleArn: "arn:aws:iam::000000000000:role/unused", Input: "scheduled" },
});
await events.putRule({ Name, EventPattern: JSON.stringify({ source: [Name] }) });
await events.putTargets({ Rule: Name, Targets: [{ Id: "q", Arn, InputPath: "$.detail-type" }] });
await events.putEvents({ Entries: [{ Source: Name, DetailType: "routed", Detail: "{}" }] });
