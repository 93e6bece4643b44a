// Creates or edits an alarm.
import { type CloudwatchMetricAlarm, call } from "../../api";
import { duration, plural } from "../../format";
import { Notice, SelectField, Text, TextField } from "../../parts";
import { go, href } from "../../route";
import { Editor, type Form } from "./editor";
import { ArnFields, ListFields, MoreSettings } from "./fields";

export type Alarm = CloudwatchMetricAlarm;

const COMPARISONS: Record<string, string> = {
  GreaterThanThreshold: "above",
  GreaterThanOrEqualToThreshold: "at least",
  LessThanThreshold: "below",
  LessThanOrEqualToThreshold: "at most",
};
export const MISSING_DATA: Record<string, string> = {
  missing: "Counts as insufficient data",
  notBreaching: "Counts as good",
  breaching: "Counts as bad",
  ignore: "Keeps the current state",
};
export const ACTION_LISTS = {
  ALARM: "AlarmActions",
  OK: "OKActions",
  INSUFFICIENT_DATA: "InsufficientDataActions",
} as const;
const STATISTICS = ["Maximum", "Minimum", "Average", "Sum", "SampleCount"].map((each) => [each, each] as const);

/** Suggestions for each namespace: its dimension, then the metrics that are watched most often. */
const NAMESPACES = new Map([
  [
    "AWS/SQS",
    ["QueueName", "ApproximateNumberOfMessagesVisible", "ApproximateAgeOfOldestMessage", "NumberOfMessagesSent"],
  ],
  ["AWS/SNS", ["TopicName", "NumberOfNotificationsFailed", "NumberOfMessagesPublished"]],
  ["AWS/Kinesis", ["StreamName", "GetRecords.IteratorAgeMilliseconds", "IncomingRecords"]],
  ["AWS/Firehose", ["DeliveryStreamName", "DeliveryToS3.DataFreshness", "ThrottledRecords"]],
  ["AWS/Events", ["RuleName", "FailedInvocations", "MatchedEvents"]],
  ["AWS/Scheduler", ["ScheduleGroup", "TargetErrorCount", "InvocationDroppedCount"]],
  ["AWS/Lambda", ["FunctionName", "Errors", "IteratorAge"]],
]);

export const NEW_ALARM: Alarm = {
  Namespace: "AWS/SQS",
  MetricName: "ApproximateNumberOfMessagesVisible",
  Dimensions: [{ Name: "QueueName" }],
  Statistic: "Maximum",
  Period: 60,
  EvaluationPeriods: 1,
  Threshold: 0,
  ComparisonOperator: "GreaterThanThreshold",
  Metrics: [],
  AlarmActions: [""],
  OKActions: [],
  InsufficientDataActions: [],
};

/** What an alarm evaluates, whether it has one metric or metric math. */
export function watchedBy({ Metrics, Namespace, MetricName, Dimensions, Period, Statistic, Unit }: Alarm) {
  const MetricStat = { Metric: { Namespace, MetricName, Dimensions }, Period, Stat: Statistic, Unit };
  const queries: Alarm["Metrics"] = Metrics.length ? Metrics : [{ Id: "m", MetricStat }];
  const result = queries.find((each) => each.ReturnData !== false) ?? {};
  const periodSeconds =
    result.Period ?? result.MetricStat?.Period ?? Math.max(...queries.map((each) => each.MetricStat?.Period ?? 1));
  const label = result.Expression ?? `${result.MetricStat?.Stat} of ${result.MetricStat?.Metric?.MetricName}`;
  return { queries, periodSeconds, label };
}

export function conditionOf(alarm: Alarm): string {
  const { label, periodSeconds } = watchedBy(alarm);
  const { ComparisonOperator = "", Threshold, EvaluationPeriods = 1, DatapointsToAlarm = EvaluationPeriods } = alarm;
  const share = DatapointsToAlarm < EvaluationPeriods ? `${DatapointsToAlarm} of ` : "";
  return `${label} is ${COMPARISONS[ComparisonOperator]} ${Threshold} for ${share}${plural(EvaluationPeriods, "period")} of ${duration(periodSeconds)}`;
}

/** Without its state, which changes by itself. */
export async function loadAlarm(name: string): Promise<Alarm | undefined> {
  const [alarm] = (await call("DescribeAlarms", { AlarmNames: [name] })).MetricAlarms;
  return alarm && (Object.fromEntries(Object.entries(alarm).filter(([key]) => !key.includes("State"))) as Alarm);
}

function MetricFields({ form }: { form: Form<Alarm> }) {
  const { field, draft } = form;
  const [dimension, ...metrics] = NAMESPACES.get(draft.Namespace ?? "") ?? [];
  function setNamespace(namespace: string) {
    form.set("Namespace", namespace);
    const [Name, metric] = NAMESPACES.get(namespace) ?? [];
    if (form.stored || !Name || Name === draft.Dimensions[0]?.Name) return;
    form.set("MetricName", metric);
    form.set("Dimensions", [{ Name }]);
  }
  if (draft.Metrics.length)
    return (
      <Notice>
        This alarm watches{" "}
        <code>
          <Text>{watchedBy(draft).label}</Text>
        </code>
        . Its metric math is kept; to change that, use the API or a definitions file.
      </Notice>
    );
  return (
    <>
      <div class="fields">
        <TextField
          {...field("Namespace")}
          required
          suggestions={[...NAMESPACES.keys()]}
          onChange={setNamespace}
          hint="Such as AWS/SNS, AWS/Events or your own."
        />
        <TextField
          {...field("MetricName")}
          required
          suggestions={metrics}
          hint={
            <a href="manual/#/docs/events/alarms?id=metrics" target="_blank" rel="noopener">
              Available metrics
            </a>
          }
        />
      </div>
      <ListFields form={form} path="Dimensions" noun="dimension" most={30} blank={{}}>
        {(path) => (
          <div class="fields">
            <TextField
              {...field(`${path}.Name`)}
              label="Dimension"
              required
              suggestions={dimension ? [dimension] : []}
            />
            <TextField {...field(`${path}.Value`)} required />
          </div>
        )}
      </ListFields>
    </>
  );
}

function Fields({ form }: { form: Form<Alarm> }) {
  const { field, draft } = form;
  const isPlain = draft.Metrics.length === 0;
  const actions = (state: keyof typeof ACTION_LISTS) => (
    <ListFields form={form} path={ACTION_LISTS[state]} noun={`${state} action`} blank="">
      {(path) => (
        <div class="fields">
          <ArnFields form={form} path={path} kinds={["topic", "function"]} />
        </div>
      )}
    </ListFields>
  );
  return (
    <>
      <div class="fields">
        {!form.stored && <TextField {...field("AlarmName")} required autofocus />}
        <TextField
          {...field("AlarmDescription")}
          rows={form.stored?.AlarmDescription?.includes("\n") ? 3 : undefined}
        />
      </div>
      <MetricFields form={form} />
      <div class="fields">
        {isPlain && <SelectField {...field("Statistic")} options={STATISTICS} />}
        <SelectField {...field("ComparisonOperator")} options={Object.entries(COMPARISONS)} />
        <TextField {...field("Threshold")} required />
        {isPlain && <TextField {...field("Period")} required type="number" min={10} unit="seconds" />}
        <TextField {...field("EvaluationPeriods")} required type="number" min={1} />
        <TextField {...field("DatapointsToAlarm")} type="number" min={1} placeholder="All periods" />
      </div>
      {actions("ALARM")}
      {actions("OK")}
      <MoreSettings>
        <SelectField
          {...field("TreatMissingData")}
          value={draft.TreatMissingData ?? "missing"}
          options={Object.entries(MISSING_DATA)}
        />
        {actions("INSUFFICIENT_DATA")}
      </MoreSettings>
    </>
  );
}

async function save(alarm: Alarm) {
  await call("PutMetricAlarm", alarm);
  go(href(["alarms", alarm.AlarmName ?? ""]), "replace");
}

export function AlarmEditor({ name }: { name?: string }) {
  return (
    <Editor<Alarm>
      noun="alarm"
      name={name}
      defaults={name ? undefined : NEW_ALARM}
      nameOf={({ AlarmName = "" }) => AlarmName}
      load={loadAlarm}
      save={save}
    >
      {(form) => <Fields form={form} />}
    </Editor>
  );
}
