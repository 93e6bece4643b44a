// Creates or edits an alarm on a queue, with its topic and optionally an email subscription.
import { useState } from "preact/hooks";
import { inSteps } from "../../act";
import { call } from "../../api";
import { Notice, SelectField, Text, TextField } from "../../parts";
import { usePoll } from "../../poll";
import { nameOf, session, topicArn } from "../../session";
import { type Alarm, conditionOf, loadAlarm, NEW_ALARM } from "./alarm-form";
import { kindOf } from "./arns";
import { Editor, type Form } from "./editor";
import { NameField } from "./fields";
import { changesOf } from "./settings";

type Settings = Alarm & { Email?: string };

const METRICS = { backlog: "ApproximateNumberOfMessagesVisible", age: "ApproximateAgeOfOldestMessage" };
const CHOICES = [
  ["backlog", "Messages ready"],
  ["age", "Oldest message, in seconds"],
] as const;

/** The position of the action that this dialog edits: the alarm's first topic, or a new action. */
function topicPosition(stored?: Alarm): number {
  const actions = stored?.AlarmActions ?? [];
  const at = actions.findIndex((arn) => kindOf(arn) === "topic");
  return at < 0 ? actions.length : at;
}

async function save({ Email, ...alarm }: Settings, stored?: Settings) {
  const TopicArn = alarm.AlarmActions[topicPosition(stored)] ?? "";
  const needsTopic = kindOf(TopicArn) === "topic" && (!!Email || !stored?.AlarmActions.includes(TopicArn));
  await inSteps([
    needsTopic && ["the topic", () => call("CreateTopic", { Name: nameOf(TopicArn) })],
    !!Email && ["the email address", () => call("Subscribe", { TopicArn, Protocol: "email", Endpoint: Email })],
    changesOf(stored, alarm).length > 0 && ["the alarm", () => call("PutMetricAlarm", alarm)],
  ]);
}

function Recipients({ form: { field, set, stored } }: { form: Form<Settings> }) {
  const at = topicPosition(stored);
  const topic = field(`AlarmActions.${at}`);
  const okAt = stored?.OKActions.indexOf(stored.AlarmActions[at] ?? "") ?? 0;
  const request = { contains: nameOf(topic.value).slice(0, 80) };
  const { data, loading } = usePoll("ListTopicFigures", request, { everyMillis: 0, keep: true });
  const found = data?.topics.find(({ arn }) => arn === topic.value);
  const isUnheard = data && !loading && !found?.subscriptions && !found?.denied && !field("Email").value;
  function setTopic(arn: string) {
    topic.onChange(arn);
    if (okAt >= 0) set(`OKActions.${okAt}`, arn);
  }
  return (
    <>
      <div class="fields">
        <NameField
          {...topic}
          kind="topic"
          label="Topic"
          required
          hint={<>Created if it does not exist. {isUnheard && <span class="warn">It has no subscribers yet.</span>}</>}
          onChange={setTopic}
        />
        <TextField
          {...field("Email")}
          type="email"
          hint="Optional. It is added to the topic's subscribers, and must be confirmed."
        />
      </div>
      {session.lacksMailServer && (
        <Notice tone={field("Email").value ? "warn" : "info"}>
          No mail server is configured, so an email address gets no confirmation request and no notifications. Start the
          nodes with <a href="manual/#/docs/topics/delivery?id=email-and-email-json">--smtp-host</a>.
        </Notice>
      )}
    </>
  );
}

export function NotifyDialog({ name }: { name: string }) {
  const [metric, setMetric] = useState<keyof typeof METRICS>("backlog");
  // Each metric has an alarm of its own. If that is new, it begins with what the form held.
  const [held, setHeld] = useState<Partial<Settings>>();
  function switchTo(next: typeof metric, { draft, stored }: Form<Settings>) {
    const topics = draft.AlarmActions.slice(topicPosition(stored)).slice(0, 1);
    setHeld({ Threshold: draft.Threshold, Email: draft.Email, AlarmActions: topics, OKActions: topics });
    setMetric(next);
  }
  const AlarmName = `${name}-${metric}`;
  const defaults = {
    ...NEW_ALARM,
    AlarmName,
    MetricName: METRICS[metric],
    Dimensions: [{ Name: "QueueName", Value: name }],
    AlarmActions: [topicArn("alarms")],
    OKActions: [topicArn("alarms")],
    ...held,
  };
  return (
    <Editor<Settings> noun="alarm" name={AlarmName} defaults={defaults} load={loadAlarm} save={save}>
      {(form) => (
        <>
          {form.stored && (
            <Notice>
              This alarm already exists: <Text>{conditionOf(form.stored)}</Text>. You review any changes before they are
              saved.
            </Notice>
          )}
          <div class="fields">
            <SelectField label="Metric" options={CHOICES} value={metric} onChange={(next) => switchTo(next, form)} />
            <TextField
              {...form.field("Threshold")}
              required
              hint={!form.stored && "A higher value raises the alarm."}
            />
          </div>
          <Recipients form={form} />
        </>
      )}
    </Editor>
  );
}
