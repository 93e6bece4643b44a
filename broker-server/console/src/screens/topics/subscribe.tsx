// A new subscription.
import { useState } from "preact/hooks";
import { inSteps } from "../../act";
import { call, type SubscriptionFigures } from "../../api";
import { useEdits } from "../../edits";
import { visible } from "../../format";
import { ActDialog, Checkbox, Loaded, Notice, QueueField, SelectField, TextField } from "../../parts";
import { useLoad } from "../../poll";
import { queueArn, session, topicArn } from "../../session";
import { FilterFields, NO_FILTER } from "./filter";
import { addressOf, shortName } from "./trial";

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
  const TopicArn = topicArn(name);
  const Protocol = kind === "web" ? (to.startsWith("http:") ? "http" : "https") : kind;
  const Endpoint = kind === "sqs" ? await existing(to) : to;
  // SNS answers a repeated subscription like a new one, and keeps its settings.
  const found = await call("ListSubscriptionFigures", { topicArn: TopicArn, endpoint: addressOf(Endpoint) }).catch(
    () => undefined,
  );
  const old = found?.endpoint && found.subscriptions.find(({ protocol }) => protocol === Protocol);
  if (old)
    throw new Error(
      `${to} is already subscribed${old.filter && `, with the filter ${old.filter}`}. Use the menu of that subscription to change it.`,
    );
  const { SubscriptionArn } = await call("Subscribe", {
    TopicArn,
    Protocol,
    Endpoint,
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
  const SubscriptionArn = row.arn;
  async function load(signal?: AbortSignal) {
    const { Attributes } = await call("GetSubscriptionAttributes", { SubscriptionArn }, signal);
    const { deadLetterTargetArn = "" } = JSON.parse(Attributes.RedrivePolicy || "{}");
    return { raw: String(Attributes.RawMessageDelivery === "true"), dead: shortName(deadLetterTargetArn) };
  }
  const poll = useLoad(SubscriptionArn, load, { everyMillis: 0 });
  const { field, changed, changes, check } = useEdits(poll.data ?? { raw: "", dead: "" }, load);
  const [raw, dead] = [field("raw"), field("dead")];
  const set = (AttributeName: string, AttributeValue: string) =>
    call("SetSubscriptionAttributes", { SubscriptionArn, AttributeName, AttributeValue });
  async function save() {
    await check(() => "the subscription");
    await inSteps([
      changed("dead") && [
        "the dead-letter queue",
        async () => set("RedrivePolicy", await redrivePolicy(dead.value.trim())),
      ],
      changed("raw") && ["raw delivery", () => set("RawMessageDelivery", raw.value)],
    ]);
    return "Saved the subscription.";
  }
  return (
    <ActDialog
      title={`Edit subscription of ${to}`}
      button="Save"
      disabled={changes.length === 0}
      act={save}
      onClose={onClose}
    >
      <Loaded poll={poll}>
        {() => (
          <>
            {mayBeRaw(row.protocol.startsWith("http") ? "web" : (row.protocol as Kind)) && (
              <Checkbox {...RAW} value={raw.value === "true"} onChange={(on) => raw.onChange(String(on))} />
            )}
            <QueueField {...DEAD_LETTER_QUEUE} placeholder="None" {...dead} />
          </>
        )}
      </Loaded>
    </ActDialog>
  );
}
