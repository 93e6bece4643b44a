// A new subscription.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { visible } from "../../format";
import { ActDialog, Checkbox, QueueField, SelectField, TextField } from "../../parts";
import { queueArn, topicArn } from "../../session";
import { FilterFields, NO_FILTER } from "./filter";

/** What each kind is called, and what its endpoint is. */
const KINDS = {
  sqs: ["A queue", "Queue"],
  web: ["A web server", "URL"],
  email: ["Mail", "Address"],
  "email-json": ["Mail, as JSON", "Address"],
  sms: ["A phone", "Phone number"],
  lambda: ["A function", "ARN of the function"],
  firehose: ["A delivery stream", "ARN of the stream"],
  application: ["A device", "ARN of the device"],
} as const;
type Kind = keyof typeof KINDS;
const OPTIONS = Object.entries(KINDS).map(([kind, [label]]) => [kind as Kind, label] as const);
const EMPTY = { kind: "sqs" as Kind, to: "", dead: "", role: "", raw: false, filter: NO_FILTER };
const mayBeRaw = (kind: Kind) => ["sqs", "web", "firehose"].includes(kind);

/** SNS takes a queue that is not there, and a slip of the finger would lose every message. An ARN is taken as it is. */
async function existing(queue: string): Promise<string> {
  if (queue.startsWith("arn:")) return queue;
  await call("GetQueueUrl", { QueueName: queue }).catch((error) => {
    if (error.code === "QueueDoesNotExist") throw new Error(`There is no queue ${queue}.`);
  });
  return queueArn(queue);
}

async function subscribe(name: string, { kind, raw, filter, ...form }: typeof EMPTY): Promise<string> {
  const [to, dead] = [form.to.trim(), form.dead.trim()];
  const { SubscriptionArn } = await call("Subscribe", {
    TopicArn: topicArn(name),
    Protocol: kind === "web" ? (to.startsWith("http:") ? "http" : "https") : kind,
    Endpoint: kind === "sqs" ? await existing(to) : to,
    Attributes: {
      ...(raw && mayBeRaw(kind) && { RawMessageDelivery: "true" }),
      ...(filter.policy.trim() && { FilterPolicy: filter.policy, FilterPolicyScope: filter.scope }),
      ...(dead && { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: await existing(dead) }) }),
      ...(kind === "firehose" && { SubscriptionRoleArn: form.role.trim() }),
    },
  });
  return SubscriptionArn?.startsWith("arn:") ? `Subscribed to ${visible(name)}.` : "Asked the endpoint to confirm.";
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
        <SelectField label="Deliver to" options={OPTIONS} disabled={fifo} {...bound("kind")} />
        {form.kind === "sqs" ? <QueueField {...endpoint} fits={fits} /> : <TextField {...endpoint} />}
      </div>
      {form.kind === "firehose" && <TextField label="ARN of the role" required {...bound("role")} />}
      {mayBeRaw(form.kind) && (
        <Checkbox
          label="Raw"
          hint="The message as it was published, without the JSON envelope of SNS."
          {...bound("raw")}
        />
      )}
      <FilterFields topicArn={topicArn(name)} filter={form.filter} tries={tries} onChange={bound("filter").onChange} />
      <QueueField
        label="Dead letters go to"
        hint="A queue for what cannot be delivered. Without one it is lost."
        fits={fits}
        {...bound("dead")}
      />
    </ActDialog>
  );
}
