// The ARNs of resources in the account and region of the session.
import { session } from "../../session";

const arnOf = (service: string, resource: string) =>
  `arn:aws:${service}:${session.region}:${session.account}:${resource}`;

export const groupArn = (name: string) => arnOf("scheduler", `schedule-group/${name}`);
export const scheduleArn = (group: string, name: string) => arnOf("scheduler", `schedule/${group}/${name}`);
export const busArn = (name: string) => arnOf("events", `event-bus/${name}`);
export const ruleArn = (bus: string, name: string) =>
  arnOf("events", `rule/${bus === "default" ? "" : `${bus}/`}${name}`);
export const alarmArn = (name: string) => arnOf("cloudwatch", `alarm:${name}`);

/** The kinds of targets. Tern cannot list functions, so they have no resource type. */
export const KINDS = {
  queue: { service: "sqs", prefix: "", type: "AWS::SQS::Queue" },
  topic: { service: "sns", prefix: "", type: "AWS::SNS::Topic" },
  stream: { service: "kinesis", prefix: "stream/", type: "AWS::Kinesis::Stream" },
  bus: { service: "events", prefix: "event-bus/", type: "AWS::Events::EventBus" },
  "delivery stream": { service: "firehose", prefix: "deliverystream/", type: "AWS::KinesisFirehose::DeliveryStream" },
  function: { service: "lambda", prefix: "function:", type: "" },
};
export type Kind = keyof typeof KINDS;
export const ALL_KINDS = Object.keys(KINDS) as Kind[];

export const prefixOf = (kind: Kind) => arnOf(KINDS[kind].service, KINDS[kind].prefix);
export const kindOf = (arn: string) => ALL_KINDS.find((kind) => arn.startsWith(prefixOf(kind)));

/** "queue orders". Any other text stays as it is. */
export function shortArn(text: string): string {
  const kind = kindOf(text);
  return kind ? `${kind} ${text.slice(prefixOf(kind).length)}` : text;
}
