// Creates an alarm on a queue, its topic, and optionally an email subscription.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { ActDialog, SelectField, TextField } from "../../parts";

const METRICS = { backlog: "ApproximateNumberOfMessagesVisible", age: "ApproximateAgeOfOldestMessage" };

export function NotifyDialog({ name, onClose }: { name: string; onClose(): void }) {
  const [metric, setMetric] = useState<keyof typeof METRICS>("backlog");
  const [above, setAbove] = useState("0");
  const [topic, setTopic] = useState("alarms");
  const [email, setEmail] = useState("");
  const AlarmName = `${name}-${metric}`;
  async function act() {
    if (!/^\d+$/.test(above)) throw new Error("The threshold must be a whole number.");
    const { TopicArn = "" } = await call("CreateTopic", { Name: topic });
    if (email) await call("Subscribe", { TopicArn, Protocol: "email", Endpoint: email });
    await call("PutMetricAlarm", {
      AlarmName,
      Namespace: "AWS/SQS",
      MetricName: METRICS[metric],
      Dimensions: [{ Name: "QueueName", Value: name }],
      Statistic: "Maximum",
      Period: 60,
      EvaluationPeriods: 1,
      Threshold: Number(above),
      ComparisonOperator: "GreaterThanThreshold",
      AlarmActions: [TopicArn],
      OKActions: [TopicArn],
    });
    return `Saved the alarm ${AlarmName}.`;
  }
  return (
    <ActDialog title={`Alarm ${AlarmName}`} button="Save alarm" act={act} onClose={onClose}>
      <div class="fields">
        <SelectField
          label="Metric"
          value={metric}
          onChange={setMetric}
          options={[
            ["backlog", "Messages ready"],
            ["age", "Oldest message, in seconds"],
          ]}
        />
        <TextField label="Above" required autofocus value={above} onChange={setAbove} />
        <TextField label="Topic" required hint="Created if it does not exist." value={topic} onChange={setTopic} />
        <TextField label="Email" hint="Optional. It must be confirmed." value={email} onChange={setEmail} />
      </div>
    </ActDialog>
  );
}
