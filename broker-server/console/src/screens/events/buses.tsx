// All event buses with their rules, and one bus.
import { call, type EventsDescribeEventBusResult, type ResourceSummary } from "../../api";
import {
  Button,
  Card,
  type Column,
  Empty,
  Facts,
  Loaded,
  Notice,
  PAGE_ROWS,
  Page,
  pager,
  Table,
  Text,
  TextField,
} from "../../parts";
import { useLoad, usePoll } from "../../poll";
import { go, href, useRoute } from "../../route";
import { useMay } from "../../session";
import { SendersWarning } from "../connectors/senders";
import { ConnectorTable, NAME, named, unlessDenied, WAITING } from "../connectors/table";
import { busArn, KINDS, ruleArn } from "./arns";
import { Editor, openDialog, unlessMissing } from "./editor";
import { CreateButton, DeleteDialog, EditButton, Missing, MoreMenu, Search, textFacts, useSearch } from "./page";
import { RuleEditor } from "./rule-form";
import { SendEventDialog } from "./sample";

const PARENT = { label: "Buses", href: "#/buses" };
const RULE_TYPE = "AWS::Events::Rule";

const isScheduled = ({ source }: ResourceSummary) => !source.startsWith("arn:");

const RULE_COLUMNS: Column<ResourceSummary>[] = [
  NAME,
  {
    label: "Pattern or schedule",
    kind: "wrap",
    hide: "narrow",
    cell: (rule) => <Text>{isScheduled(rule) ? rule.source : (rule.routes[0]?.condition ?? "")}</Text>,
  },
  { label: "Targets", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
  WAITING,
];

/** Scheduled rules belong to the default bus without having it as their source, so its rules are picked from all. */
async function listRules(bus: string | undefined, search: object, signal: AbortSignal) {
  const list = (source?: string) => call("ListResources", { type: RULE_TYPE, source, ...search }, signal);
  if (bus !== "default") return { ...(await list(bus && busArn(bus))), lacksScheduled: false };
  const all = await list();
  if (all.matching > PAGE_ROWS) return { ...(await list(busArn(bus))), lacksScheduled: true };
  const resources = all.resources.filter(({ name }) => !name.includes("/"));
  return { ...all, resources, matching: resources.length, lacksScheduled: false };
}

function Rules({ bus }: { bus?: string }) {
  const search = useSearch();
  const poll = useLoad(JSON.stringify(search), (signal) => listRules(bus, search, signal), { keep: true });
  const empty = search.contains ? (
    <Empty icon="search" title="No matching rules" />
  ) : (
    <Empty icon="filter" title="No rules yet">
      A rule sends the events that match its pattern to up to five targets. A bus drops events that match no rule.
    </Empty>
  );
  return (
    <Loaded poll={poll}>
      {({ resources, matching, types, lacksScheduled }) => (
        <>
          <ConnectorTable
            title="Rules"
            columns={RULE_COLUMNS}
            rows={bus ? resources.map((each) => ({ ...each, name: each.name.replace(/.*\//, "") })) : resources}
            total={matching}
            footer={pager(search.page, matching)}
            empty={unlessDenied(types, "rule", empty)}
          />
          {lacksScheduled && (
            <p class="hint">
              Rules that run on a schedule are in <a href={PARENT.href}>the list of all rules</a>.
            </p>
          )}
        </>
      )}
    </Loaded>
  );
}

function BusEditor({ name }: { name?: string }) {
  async function save(bus: EventsDescribeEventBusResult) {
    await call(name ? "events.UpdateEventBus" : "events.CreateEventBus", bus);
    go(href(["buses", bus.Name ?? ""]), "replace");
  }
  return (
    <Editor<EventsDescribeEventBusResult>
      noun="bus"
      name={name}
      defaults={name ? undefined : {}}
      load={(Name) => call("events.DescribeEventBus", { Name }).catch(unlessMissing)}
      save={save}
    >
      {({ field }) => (
        <>
          {!name && <TextField {...field("Name")} required autofocus />}
          <TextField {...field("Description")} />
        </>
      )}
    </Editor>
  );
}

const BUS_COLUMNS: Column<string>[] = [
  {
    label: "Bus",
    kind: "wrap",
    cell: (name) => (
      <a class="name" href={href(["buses", name])}>
        {name}
      </a>
    ),
  },
  { label: "ARN", kind: "wrap", hide: "narrow", cell: (name) => <span class="muted">{busArn(name)}</span> },
];

function BusTable() {
  const { contains } = useSearch();
  const { data } = usePoll("ListResources", { type: KINDS.bus.type, contains }, { keep: true });
  // The default bus exists before it is stored.
  const implied = "default".includes(contains.toLowerCase()) ? ["default"] : [];
  const names = [...new Set([...implied, ...(data?.resources ?? []).map(({ name }) => name)])];
  if (!data || names.length === 0) return null;
  return (
    <Card flush footer={data.matching > PAGE_ROWS && "Search to find the other buses."}>
      <Table label="Buses" columns={BUS_COLUMNS} rows={names} rowKey={(name) => name} />
    </Card>
  );
}

function useMayCreateRule(bus: string) {
  const needs = ["events:DescribeRule", "events:PutRule", "events:PutTargets"];
  return useMay(ruleArn(bus, "*"), needs)(...needs);
}

export function Buses() {
  const { act } = useRoute().params;
  const mayCreate = useMay(busArn("*"), ["events:CreateEventBus"])("events:CreateEventBus");
  const mayCreateRule = useMayCreateRule("default");
  const actions = (
    <>
      {mayCreateRule && <CreateButton noun="rule" />}
      {mayCreate && <CreateButton noun="bus" secondary />}
    </>
  );
  return (
    <Page title="Buses" actions={actions}>
      <Search label="Search buses and rules" />
      <BusTable />
      <Rules />
      {act === "new-bus" && mayCreate && <BusEditor />}
      {act === "new-rule" && mayCreateRule && <RuleEditor bus="default" />}
    </Page>
  );
}

function DeleteBus({ name }: { name: string }) {
  const hasRules = !!usePoll("ListResources", { type: RULE_TYPE, source: busArn(name), withoutStatus: true }).data
    ?.matching;
  return (
    <DeleteDialog
      noun="bus"
      name={name}
      back={PARENT.href}
      disabled={hasRules}
      act={() => call("events.DeleteEventBus", { Name: name })}
    >
      <p>Events that are sent to a deleted bus are accepted and dropped. This cannot be undone.</p>
      {hasRules && <Notice tone="bad">Delete the rules of this bus first.</Notice>}
      <SendersWarning arn={busArn(name)} />
    </DeleteDialog>
  );
}

export function Bus({ name }: { name: string }) {
  const { act } = useRoute().params;
  const arn = busArn(name);
  const may = useMay(arn, [
    "events:DescribeEventBus",
    "events:UpdateEventBus",
    "events:DeleteEventBus",
    "events:PutEvents",
  ]);
  const { data, error } = usePoll(
    "events.DescribeEventBus",
    may("events:DescribeEventBus") ? { Name: name } : undefined,
  );
  const [mayCreateRule, mayDelete] = [useMayCreateRule(name), name !== "default" && may("events:DeleteEventBus")];
  if (error?.code.includes("NotFound"))
    return (
      <Page title={name} parent={PARENT}>
        <Missing noun="bus" back={PARENT.href} />
      </Page>
    );
  const actions = (
    <>
      {may("events:PutEvents") && (
        <Button kind="primary" icon="send" onClick={openDialog("send")}>
          Send event
        </Button>
      )}
      {mayCreateRule && <CreateButton noun="rule" secondary />}
      <MoreMenu noun="bus" around={arn} mayDelete={mayDelete} />
    </>
  );
  return (
    <Page title={name} parent={PARENT} actions={actions}>
      <Search label="Search rules" />
      <Rules bus={name} />
      <Card title="Settings" actions={may("events:UpdateEventBus") && <EditButton />}>
        <Facts>{textFacts({ Description: data?.Description, Policy: data?.Policy, ARN: arn })}</Facts>
      </Card>
      {act === "send" && may("events:PutEvents") && <SendEventDialog bus={name} />}
      {act === "new-rule" && mayCreateRule && <RuleEditor bus={name} />}
      {act === "edit" && may("events:UpdateEventBus") && <BusEditor name={name} />}
      {act === "delete" && mayDelete && <DeleteBus name={name} />}
    </Page>
  );
}
