// All alarms, and one alarm with its chart, its settings and its history.
import { type CloudwatchAlarmHistoryItem, type CloudwatchMetricDataQuery, call, type ResourceSummary } from "../../api";
import { count, dateTime, withOwnTimes } from "../../format";
import { Card, type Column, Empty, Fact, Facts, Loaded, Notice, Page, pager, Table, Text, Time } from "../../parts";
import { usePoll } from "../../poll";
import { useRoute } from "../../route";
import { useMay } from "../../session";
import { Failures } from "../connectors/status";
import { ALARM_COLUMNS, ConnectorTable, named, State, unlessDenied } from "../connectors/table";
import { AlarmChart } from "./alarm-chart";
import {
  ACTION_LISTS,
  AlarmEditor,
  conditionOf,
  type Alarm as Described,
  loadAlarm,
  MISSING_DATA,
  watchedBy,
} from "./alarm-form";
import { alarmArn } from "./arns";
import { PauseDialog } from "./editor";
import {
  CreateButton,
  DeleteDialog,
  EditButton,
  isPause,
  Missing,
  MoreMenu,
  PauseButton,
  Search,
  textFacts,
  useSearch,
  useSummary,
} from "./page";

const PARENT = { label: "Alarms", href: "#/alarms" };
const HISTORY_ROWS = 50;

export function Alarms() {
  const { act } = useRoute().params;
  const search = useSearch();
  const poll = usePoll("ListResources", { type: "AWS::CloudWatch::Alarm", ...search }, { keep: true });
  const mayCreate = useMay(alarmArn("*"), ["cloudwatch:PutMetricAlarm"])("cloudwatch:PutMetricAlarm");
  const empty = search.contains ? (
    <Empty icon="search" title="No matching alarms" />
  ) : (
    <Empty icon="alarm" title="No alarms yet">
      An alarm notifies a topic when a metric crosses a threshold. To watch a queue, choose Notify me on its page.
    </Empty>
  );
  return (
    <Page
      title="Alarms"
      about={poll.data && count(poll.data.matching)}
      actions={mayCreate && <CreateButton noun="alarm" />}
    >
      <Search />
      <Loaded poll={poll}>
        {({ resources, matching, types }) => (
          <ConnectorTable
            title="Alarms"
            hideTitle
            columns={ALARM_COLUMNS}
            rows={resources}
            footer={pager(search.page, matching)}
            empty={unlessDenied(types, "alarm", empty)}
          />
        )}
      </Loaded>
      {act === "new-alarm" && mayCreate && <AlarmEditor />}
    </Page>
  );
}

const HISTORY: Column<CloudwatchAlarmHistoryItem>[] = [
  { label: "Time", cell: ({ Timestamp = 0 }) => <Time millis={Timestamp * 1000} /> },
  { label: "What happened", kind: "wrap", cell: ({ HistorySummary = "" }) => <Text>{HistorySummary}</Text> },
];

function History({ name }: { name?: string }) {
  const poll = usePoll("DescribeAlarmHistory", {
    AlarmName: name,
    MaxRecords: HISTORY_ROWS,
    ScanBy: "TimestampDescending",
  });
  return (
    <Card flush title="History" about={poll.data?.NextToken && `the latest ${HISTORY_ROWS} entries`}>
      <Loaded poll={poll}>
        {({ AlarmHistoryItems: rows }) => (
          <Table label="History" columns={HISTORY} rows={rows} rowKey={(each) => rows.indexOf(each)} />
        )}
      </Loaded>
    </Card>
  );
}

function wordsOf({ Expression, MetricStat }: CloudwatchMetricDataQuery): string {
  const { Namespace, MetricName, Dimensions = [] } = MetricStat?.Metric ?? {};
  return (
    Expression ??
    [`${Namespace} ${MetricName}`, ...Dimensions.map(({ Name, Value }) => `${Name} = ${Value}`)].join(", ")
  );
}

type Shown = { alarm: Described; summary?: ResourceSummary };

function Settings({ alarm, summary }: Shown) {
  const metrics = watchedBy(alarm).queries.map((each) => [alarm.Metrics.length ? each.Id : "Metric", wordsOf(each)]);
  return (
    <Card title="Settings">
      <Facts>
        {textFacts({
          Description: alarm.AlarmDescription,
          Condition: conditionOf(alarm),
          ...Object.fromEntries(metrics),
        })}
        {summary?.source.startsWith("arn:") && <Fact label="Watches">{named(summary.source)}</Fact>}
        {Object.entries(ACTION_LISTS).map(
          ([state, list]) =>
            alarm[list].length > 0 && (
              <Fact key={state} label={`On ${state}`}>
                {alarm[list].map(named)}
              </Fact>
            ),
        )}
        {textFacts({ "Missing data": MISSING_DATA[alarm.TreatMissingData ?? "missing"], ARN: alarm.AlarmArn })}
      </Facts>
    </Card>
  );
}

function Details({ alarm, summary }: Shown) {
  const { StateValue, StateReason = "", StateTransitionedTimestamp: sinceSeconds } = alarm;
  const mayChart = useMay("", ["cloudwatch:GetMetricData"])("cloudwatch:GetMetricData");
  const may = useMay(alarm.AlarmArn ?? "", ["cloudwatch:DescribeAlarmHistory"]);
  const problem = summary?.status?.severity === "LOOK" && summary.status.reason;
  return (
    <>
      <Notice tone={StateValue === "ALARM" || problem ? "warn" : StateValue === "OK" ? "ok" : "info"}>
        <strong>
          {StateValue} {!!sinceSeconds && `since ${dateTime(sinceSeconds * 1000)}`}
        </strong>
        <p>
          <Text>{withOwnTimes(problem || StateReason)}</Text>
        </p>
      </Notice>
      <Failures failures={summary?.status?.failures} item="notification" />
      {mayChart && <AlarmChart alarm={alarm} />}
      <div class="columns">
        <Settings alarm={alarm} summary={summary} />
        {may("cloudwatch:DescribeAlarmHistory") && <History name={alarm.AlarmName} />}
      </div>
    </>
  );
}

function Pause({ name, pauses }: { name: string; pauses: boolean }) {
  async function act() {
    await call(pauses ? "DisableAlarmActions" : "EnableAlarmActions", { AlarmNames: [name] });
    // CloudWatch ignores the names that it does not know.
    if (!(await loadAlarm(name))) throw new Error(`The alarm ${name} does not exist.`);
  }
  return (
    <PauseDialog name={`the actions of ${name}`} path="Actions" pauses={pauses} act={act}>
      While its actions are paused, the alarm still changes its state, but does not notify its topics and functions.
    </PauseDialog>
  );
}

const ACTIONS = [
  "cloudwatch:PutMetricAlarm",
  "cloudwatch:EnableAlarmActions",
  "cloudwatch:DisableAlarmActions",
  "cloudwatch:DeleteAlarms",
] as const;

export function Alarm({ name }: { name: string }) {
  const { act } = useRoute().params;
  const poll = usePoll("DescribeAlarms", { AlarmNames: [name] });
  const [alarm, summary] = [poll.data?.MetricAlarms[0], useSummary(alarmArn(name))];
  const may = useMay(alarmArn(name), ACTIONS);
  const mayPause = may(alarm?.ActionsEnabled ? "cloudwatch:DisableAlarmActions" : "cloudwatch:EnableAlarmActions");
  const actions = alarm && (
    <>
      {may("cloudwatch:PutMetricAlarm") && <EditButton />}
      {mayPause && <PauseButton noun="actions" paused={!alarm.ActionsEnabled} />}
      <MoreMenu noun="alarm" around={alarmArn(name)} mayDelete={may("cloudwatch:DeleteAlarms")} />
    </>
  );
  return (
    <Page title={name} parent={PARENT} about={summary && <State resource={summary} />} actions={actions}>
      <Loaded poll={poll}>
        {() => (alarm ? <Details alarm={alarm} summary={summary} /> : <Missing noun="alarm" back={PARENT.href} />)}
      </Loaded>
      {act === "edit" && may("cloudwatch:PutMetricAlarm") && <AlarmEditor name={name} />}
      {isPause(act) && mayPause && <Pause name={name} pauses={act === "pause"} />}
      {act === "delete" && may("cloudwatch:DeleteAlarms") && (
        <DeleteDialog
          noun="alarm"
          name={name}
          back={PARENT.href}
          act={() => call("DeleteAlarms", { AlarmNames: [name] })}
        >
          <p>
            This deletes the alarm with its history and its waiting notifications, and cannot be undone. Its topics are
            kept.
          </p>
        </DeleteDialog>
      )}
    </Page>
  );
}
