// Creates or edits an alarm on a queue, with its topic and optionally an email subscription.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { Notice, SelectField, Text, TextField } from "../../parts";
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
  if (kindOf(TopicArn) === "topic" && (Email || !stored?.AlarmActions.includes(TopicArn)))
    await call("CreateTopic", { Name: nameOf(TopicArn) });
  if (Email) await call("Subscribe", { TopicArn, Protocol: "email", Endpoint: Email.trim() });
  if (changesOf(stored, alarm).length > 0) await call("PutMetricAlarm", alarm);
}

function Recipients({ form: { field, set, stored } }: { form: Form<Settings> }) {
  const at = topicPosition(stored);
  const topic = field(`AlarmActions.${at}`);
  const okAt = stored?.OKActions.indexOf(stored.AlarmActions[at] ?? "") ?? 0;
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
          hint="Created if it does not exist."
          onChange={setTopic}
        />
        <TextField
          {...field("Email")}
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
  const AlarmName = `${name}-${metric}`;
  const defaults = {
    ...NEW_ALARM,
    AlarmName,
    MetricName: METRICS[metric],
    Dimensions: [{ Name: "QueueName", Value: name }],
    AlarmActions: [topicArn("alarms")],
    OKActions: [topicArn("alarms")],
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
            <SelectField label="Metric" options={CHOICES} value={metric} onChange={setMetric} />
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
