// The settings, the access policy and the tags of a topic.
import { inSteps } from "../../act";
import { call } from "../../api";
import { useLoad } from "../../poll";
import { topicArn, useMay } from "../../session";
import { Policy, Tags } from "../queue/access";
import { type Attribute, isFifo, SWITCH } from "../queue/attributes";
import { SettingsForm } from "../queue/settings";

const ATTRIBUTES: Attribute[] = [
  {
    name: "DisplayName",
    group: "General",
    label: "Display name",
    meaning: "The sender name of emails, and the prefix of SMS messages. Up to 100 characters.",
    standard: "",
  },
  {
    name: "MaximumMessageSize",
    group: "General",
    label: "Maximum message size",
    meaning:
      "Above the default, a topic can have at most 100 subscriptions, and only of queues, functions and streams.",
    standard: "262144",
    range: [1024, 1_048_576],
    unit: "bytes",
  },
  {
    name: "DeliveryPolicy",
    group: "Delivery",
    label: "Delivery policy",
    meaning: "How failed deliveries to HTTP and HTTPS endpoints are retried, as JSON. Leave it empty for the default.",
    standard: "",
    json: true,
  },
  {
    name: "SignatureVersion",
    group: "Delivery",
    label: "Signature version",
    meaning: "The algorithm that signs notifications.",
    standard: "1",
    options: [
      ["1", "1 (SHA1withRSA)"],
      ["2", "2 (SHA256withRSA)"],
    ],
  },
  {
    name: "ContentBasedDeduplication",
    group: "FIFO",
    label: "Content-based deduplication",
    meaning: "If a message has no deduplication ID, an identical body within 5 minutes counts as a duplicate.",
    standard: "false",
    options: SWITCH,
  },
];

const setAttribute = (name: string, AttributeName: string, AttributeValue: string) =>
  call("SetTopicAttributes", { TopicArn: topicArn(name), AttributeName, AttributeValue });

const loaderOf = (name: string) => async (signal?: AbortSignal) =>
  (await call("GetTopicAttributes", { TopicArn: topicArn(name) }, signal)).Attributes;

/** SNS sets one attribute at a time. Only the node can judge these, so they come first. */
const JUDGED = ["DeliveryPolicy", "MaximumMessageSize"];

export function TopicSettings({ name }: { name: string }) {
  const may = useMay(topicArn(name), ["sns:SetTopicAttributes"]);
  async function save(changed: Record<string, string>) {
    if ([...(changed.DisplayName ?? "")].length > 100) throw new Error("A display name has up to 100 characters.");
    await inSteps(
      [...new Set([...JUDGED, ...Object.keys(changed)])].map((key) => {
        const value = changed[key];
        return value !== undefined && [key, () => setAttribute(name, key, value)];
      }),
    );
  }
  return (
    <SettingsForm
      arn={topicArn(name)}
      attributes={ATTRIBUTES.filter((each) => each.group !== (isFifo(name) ? "Delivery" : "FIFO"))}
      disabled={!may("sns:SetTopicAttributes")}
      load={loaderOf(name)}
      save={save}
    />
  );
}

export function TopicAccess({ name }: { name: string }) {
  const ResourceArn = topicArn(name);
  const may = useMay(ResourceArn, [
    "sns:SetTopicAttributes",
    "sns:ListTagsForResource",
    "sns:TagResource",
    "sns:UntagResource",
  ]);
  const tags = useLoad(may("sns:ListTagsForResource") ? name : undefined, async (signal) => {
    const answer = await call("ListTagsForResource", { ResourceArn }, signal);
    return answer.Tags.map(({ Key = "", Value = "" }): [string, string] => [Key, Value]);
  });
  return (
    <div class="columns">
      <Policy
        required
        name={name}
        load={loaderOf(name)}
        save={may("sns:SetTopicAttributes") && ((text) => setAttribute(name, "Policy", text))}
      />
      {may("sns:ListTagsForResource") && (
        <Tags
          name={name}
          poll={tags}
          add={
            may("sns:TagResource") && ((_, Key, Value) => call("TagResource", { ResourceArn, Tags: [{ Key, Value }] }))
          }
          remove={may("sns:UntagResource") && ((key) => call("UntagResource", { ResourceArn, TagKeys: [key] }))}
        />
      )}
    </div>
  );
}
