// A new subscription.
import { useState } from "preact/hooks";
import { call, type SubscriptionFigures } from "../../api";
import { visible } from "../../format";
import { ActDialog, Checkbox, Notice, QueueField, SelectField, TextField } from "../../parts";
import { queueArn, session, topicArn } from "../../session";
import { FilterFields, NO_FILTER } from "./filter";

/** What each kind is called, and what its endpoint is. */
const KINDS = {
  sqs: ["SQS queue", "Queue"],
  web: ["HTTP or HTTPS (webhook)", "URL"],
  email: ["Email", "Email address"],
  "email-json": ["Email (JSON)", "Email address"],
  sms: ["SMS", "Phone number"],
  lambda: ["Lambda function", "Function ARN"],
  firehose: ["Firehose delivery stream", "Delivery stream ARN"],
  application: ["Mobile push", "Platform endpoint ARN"],
} as const;
type Kind = keyof typeof KINDS;
const OPTIONS = Object.entries(KINDS).map(([kind, [label]]) => [kind as Kind, label] as const);
const EMPTY = { kind: "sqs" as Kind, to: "", dead: "", role: "", raw: false, filter: NO_FILTER };
const mayBeRaw = (kind: Kind) => ["sqs", "web", "firehose"].includes(kind);

/** SNS takes a queue that is not there, and a slip of the finger would lose every message. An ARN is taken as it is. */
async function existing(queue: string): Promise<string> {
  if (queue.startsWith("arn:")) return queue;
  await call("GetQueueUrl", { QueueName: queue }).catch((error) => {
    if (error.code === "QueueDoesNotExist") throw new Error(`The queue ${queue} does not exist.`);
  });
  return queueArn(queue);
}

const redrivePolicy = async (queue: string) => queue && JSON.stringify({ deadLetterTargetArn: await existing(queue) });

const RAW = {
  label: "Raw message delivery",
  hint: "Delivers the message exactly as it was published, without the SNS JSON envelope.",
};
const DEAD_LETTER_QUEUE = {
  label: "Dead-letter queue",
  hint: "Stores messages that cannot be delivered. Without one, they are lost.",
};

async function subscribe(name: string, { kind, raw, filter, ...form }: typeof EMPTY): Promise<string> {
  const [to, dead] = [form.to.trim(), form.dead.trim()];
  const { SubscriptionArn } = await call("Subscribe", {
    TopicArn: topicArn(name),
    Protocol: kind === "web" ? (to.startsWith("http:") ? "http" : "https") : kind,
    Endpoint: kind === "sqs" ? await existing(to) : to,
    Attributes: {
      ...(raw && mayBeRaw(kind) && { RawMessageDelivery: "true" }),
      ...(filter.policy.trim() && { FilterPolicy: filter.policy, FilterPolicyScope: filter.scope }),
      ...(dead && { RedrivePolicy: await redrivePolicy(dead) }),
      ...(kind === "firehose" && { SubscriptionRoleArn: form.role.trim() }),
    },
  });
  return SubscriptionArn?.startsWith("arn:")
    ? `Subscribed to ${visible(name)}.`
    : "Sent a confirmation request to the endpoint.";
}

export function SubscribeDialog({ name, tries, onClose }: { name: string; tries: boolean; onClose(): void }) {
  const [form, setForm] = useState(EMPTY);
  const bound = <K extends keyof typeof EMPTY>(key: K) => ({
    value: form[key],
    onChange: (value: (typeof EMPTY)[K]) => setForm((old) => ({ ...old, [key]: value })),
  });
  const fifo = name.endsWith(".fifo");
  const fits = (queue: string) => fifo || !queue.endsWith(".fifo");
  const endpoint = { label: KINDS[form.kind][1], required: true, autofocus: true, ...bound("to") };
  return (
    <ActDialog
      wide
      title={`Subscribe to ${name}`}
      button="Subscribe"
      act={() => subscribe(name, form)}
      onClose={onClose}
    >
      <div class="fields">
        <SelectField label="Protocol" options={OPTIONS} disabled={fifo} {...bound("kind")} />
        {form.kind === "sqs" ? <QueueField {...endpoint} fits={fits} /> : <TextField {...endpoint} />}
      </div>
      {form.kind.startsWith("email") && session.lacksMailServer && (
        <Notice tone="warn">No mail server is configured, so the address gets no confirmation request.</Notice>
      )}
      {form.kind === "firehose" && <TextField label="Subscription role ARN" required {...bound("role")} />}
      {mayBeRaw(form.kind) && <Checkbox {...RAW} {...bound("raw")} />}
      <FilterFields topicArn={topicArn(name)} filter={form.filter} tries={tries} onChange={bound("filter").onChange} />
      <QueueField {...DEAD_LETTER_QUEUE} fits={fits} {...bound("dead")} />
    </ActDialog>
  );
}

export function EditDialog({ row, to, onClose }: { row: SubscriptionFigures; to: string; onClose(): void }) {
  const [raw, setRaw] = useState(row.raw);
  const [dead, setDead] = useState(row.deadLetterQueue);
  const changesQueue = dead.trim() !== row.deadLetterQueue;
  const set = (AttributeName: string, AttributeValue: string) =>
    call("SetSubscriptionAttributes", { SubscriptionArn: row.arn, AttributeName, AttributeValue });
  async function save() {
    if (changesQueue) await set("RedrivePolicy", await redrivePolicy(dead.trim()));
    if (raw !== row.raw) await set("RawMessageDelivery", String(raw));
    return "Saved the subscription.";
  }
  return (
    <ActDialog
      title={`Edit subscription of ${to}`}
      button="Save"
      disabled={raw === row.raw && !changesQueue}
      act={save}
      onClose={onClose}
    >
      {mayBeRaw(row.protocol.startsWith("http") ? "web" : (row.protocol as Kind)) && (
        <Checkbox {...RAW} value={raw} onChange={setRaw} />
      )}
      <QueueField {...DEAD_LETTER_QUEUE} placeholder="None" value={dead} onChange={setDead} />
    </ActDialog>
  );
}
