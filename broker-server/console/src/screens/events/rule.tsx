// One rule: its failures, its pattern and its targets.
import { call, type EventsDescribeRuleResult, type EventsTarget, type ResourceSummary } from "../../api";
import { formatJson } from "../../json";
import { Card, Code, type Column, Facts, Loaded, Page, Table, Text } from "../../parts";
import { usePoll } from "../../poll";
import { href, useRoute } from "../../route";
import { useMay } from "../../session";
import { Counts, Failures } from "../connectors/status";
import { named, State } from "../connectors/table";
import { ruleArn } from "./arns";
import { PauseDialog } from "./editor";
import {
  DeleteDialog,
  EditButton,
  isPause,
  Missing,
  MoreMenu,
  PauseButton,
  retriesOf,
  textFacts,
  useSummary,
} from "./page";
import { RuleEditor } from "./rule-form";
import { TryEvent } from "./sample";

const ACTIONS = [
  "events:ListTargetsByRule",
  "events:PutRule",
  "events:EnableRule",
  "events:DisableRule",
  "events:RemoveTargets",
  "events:DeleteRule",
] as const;

const ROUTE: Column<EventsTarget>[] = [
  { label: "Target", kind: "wrap", cell: ({ Arn = "" }) => named(Arn) },
  { label: "Dead-letter queue", kind: "wrap", cell: ({ DeadLetterConfig }) => named(DeadLetterConfig?.Arn || "None") },
];
const SETTINGS: Column<EventsTarget>[] = [
  {
    label: "Input",
    kind: "wrap",
    hide: "narrow",
    cell: (each) => (
      <Text>{each.Input ?? each.InputPath ?? each.InputTransformer?.InputTemplate ?? "The whole event"}</Text>
    ),
  },
  { label: "Retries", hide: "medium", cell: ({ RetryPolicy }) => retriesOf(RetryPolicy) },
  { label: "ID", kind: "wrap", hide: "narrow", cell: ({ Id }) => Id },
];

type Shown = { rule: EventsDescribeRuleResult; summary?: ResourceSummary; mayReadTargets: boolean };

/** A user who may not read the inputs still sees where events go. */
function Targets({ rule: { EventBusName, Name }, summary, mayReadTargets }: Shown) {
  const { data } = usePoll("events.ListTargetsByRule", mayReadTargets ? { EventBusName, Rule: Name } : undefined);
  const routes = summary?.routes.filter(({ target }) => target);
  const rows: EventsTarget[] | undefined =
    data?.Targets ?? routes?.map((each) => ({ Arn: each.target, DeadLetterConfig: { Arn: each.deadLetterQueue } }));
  if (!rows) return null;
  return (
    <Card flush title="Targets">
      <Table
        label="Targets"
        columns={data ? [...ROUTE, ...SETTINGS] : ROUTE}
        rows={rows}
        rowKey={(each) => rows.indexOf(each)}
        empty={<p class="card-body muted">This rule has no targets, so it sends nothing.</p>}
      />
    </Card>
  );
}

function Details(shown: Shown) {
  const { rule, summary } = shown;
  const { EventPattern, EventBusName = "", Arn = "" } = rule;
  const mayTry = useMay("", ["events:ListRules"])("events:ListRules");
  return (
    <>
      {summary && <Counts resource={summary} />}
      <Failures failures={summary?.status?.failures} item="event" />
      <Targets {...shown} />
      <div class="columns">
        <Card title={EventPattern ? "Event pattern" : "Schedule"}>
          {EventPattern && <Code text={formatJson(EventPattern) ?? EventPattern} copy="Copy pattern" />}
          <Facts>
            {textFacts({
              Expression: rule.ScheduleExpression,
              Description: rule.Description,
              Role: rule.RoleArn,
              ARN: Arn,
            })}
          </Facts>
        </Card>
        {EventPattern && mayTry && <TryEvent bus={EventBusName} arn={Arn} />}
      </div>
    </>
  );
}

/** The API deletes only a rule without targets. */
async function remove(EventBusName: string, Rule: string) {
  const { Targets } = await call("events.ListTargetsByRule", { EventBusName, Rule });
  if (Targets.length) await call("events.RemoveTargets", { EventBusName, Rule, Ids: Targets.map(({ Id = "" }) => Id) });
  await call("events.DeleteRule", { EventBusName, Name: Rule });
}

function Pause({ bus, name, pauses }: { bus: string; name: string; pauses: boolean }) {
  const act = () => call(pauses ? "events.DisableRule" : "events.EnableRule", { EventBusName: bus, Name: name });
  return (
    <PauseDialog name={name} pauses={pauses} act={act}>
      Events that arrive while the rule is paused never reach its targets.
    </PauseDialog>
  );
}

export function Rule({ bus, name }: { bus: string; name: string }) {
  const { act } = useRoute().params;
  const [arn, back] = [ruleArn(bus, name), href(["buses", bus])];
  const poll = usePoll("events.DescribeRule", { EventBusName: bus, Name: name });
  const summary = useSummary(arn);
  const may = useMay(arn, ACTIONS);
  const [isMissing, paused] = [poll.error?.code.includes("NotFound"), poll.data?.State === "DISABLED"];
  const mayEdit = may("events:ListTargetsByRule", "events:PutRule");
  const mayPause = may(paused ? "events:EnableRule" : "events:DisableRule");
  const mayDelete = may("events:ListTargetsByRule", "events:RemoveTargets", "events:DeleteRule");
  const about = summary && (
    <>
      Rule <State resource={summary} />
    </>
  );
  const actions = poll.data && !isMissing && (
    <>
      {mayEdit && <EditButton />}
      {mayPause && <PauseButton noun="rule" paused={paused} />}
      <MoreMenu noun="rule" around={arn} mayDelete={mayDelete} />
    </>
  );
  return (
    <Page title={name} parent={{ label: bus, href: back }} about={about} actions={actions}>
      {isMissing ? (
        <Missing noun="rule" back={back} />
      ) : (
        <Loaded poll={poll}>
          {(rule) => <Details rule={rule} summary={summary} mayReadTargets={may("events:ListTargetsByRule")} />}
        </Loaded>
      )}
      {act === "edit" && mayEdit && <RuleEditor bus={bus} name={name} />}
      {isPause(act) && mayPause && <Pause bus={bus} name={name} pauses={act === "pause"} />}
      {act === "delete" && mayDelete && (
        <DeleteDialog noun="rule" name={name} back={back} act={() => remove(bus, name)}>
          <p>Its targets get no more events, and events that wait for delivery are discarded. This cannot be undone.</p>
        </DeleteDialog>
      )}
    </Page>
  );
}
