// The schedules of all groups or of one, a page at a time.
import { useRef, useState } from "preact/hooks";
import { call, type SchedulerOccurrences } from "../../api";
import { plural } from "../../format";
import {
  ActDialog,
  Button,
  Card,
  Choice,
  type Column,
  Count,
  Empty,
  Loaded,
  Notice,
  Page,
  pager,
  Status,
  Table,
  Text,
  TextField,
  Time,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, href, hrefWith, setParams, useRoute } from "../../route";
import { useMay } from "../../session";
import { Counts, Failures } from "../connectors/status";
import { ConnectorTable, ErrorLine, NAME, named, State, unlessDenied } from "../connectors/table";
import { groupArn, scheduleArn } from "./arns";
import { closeDialog } from "./editor";
import { CreateButton, DeleteDialog, Missing, MoreMenu, Search, useSearch, useSummary } from "./page";
import { GROUP_TYPE, ScheduleEditor } from "./schedule-form";

const PARENT = { label: "Schedules", href: "#/schedules" };
const VIEWS = [
  ["", "All"],
  ["failing", "Failing"],
  ["groups", "Groups"],
] as const;

const failureOf = ({ failures: [latest] }: SchedulerOccurrences) => (latest?.resolved ? undefined : latest);

export const expressionOf = ({ expression, timeZone }: SchedulerOccurrences) =>
  expression.startsWith("rate") ? expression : `${expression} in ${timeZone}`;

export function ScheduleState({ schedule }: { schedule: SchedulerOccurrences }) {
  if (failureOf(schedule)) return <Status severity="BAD">Failing</Status>;
  if (schedule.state === "Enabled") return <Status severity="WELL">Active</Status>;
  return <span class="muted">{schedule.state === "Disabled" ? "Paused" : schedule.state}</span>;
}

const columns = (withGroup: boolean): (Column<SchedulerOccurrences> | false)[] => [
  {
    label: "Name",
    kind: "wrap",
    cell: ({ groupName, name }) => (
      <a class="name" href={href(["schedules", groupName, name])}>
        {name}
      </a>
    ),
  },
  { label: "Status", cell: (each) => <ScheduleState schedule={each} /> },
  withGroup && { label: "Group", kind: "wrap", hide: "narrow", cell: ({ groupName }) => named(groupArn(groupName)) },
  { label: "Expression", kind: "wrap", hide: "medium", cell: (each) => <Text>{expressionOf(each)}</Text> },
  { label: "Target", kind: "wrap", hide: "narrow", cell: ({ targetArn }) => named(targetArn) },
  { label: "Next", kind: "number", cell: ({ nextMillis: [next] }) => (next ? <Time millis={next} /> : "–") },
];

function noteOf(schedule: SchedulerOccurrences) {
  const failure = failureOf(schedule);
  return failure && <ErrorLine text={failure.reason} millis={failure.failedMillis} />;
}

/** A token leads only forward, so it remembers where each page was reached from. */
function TokenPager({ after, next, rows, busy }: { after: string; next: string; rows: number; busy: boolean }) {
  const previous = useRef(new Map<string, string>()).current;
  function forward() {
    previous.set(next, after);
    setParams({ after: next });
  }
  return (
    <>
      <span class="muted">{plural(rows, "schedule")} on this page</span>
      <div class="row end">
        <Button small busy={!after} onClick={() => setParams({ after: previous.get(after) })}>
          {after && !previous.has(after) ? "First" : "Previous"}
        </Button>
        <Button small busy={!next || busy} onClick={forward}>
          Next
        </Button>
      </div>
    </>
  );
}

function NoSchedules({ searched, failingOnly }: { searched: boolean; failingOnly: boolean }) {
  if (searched)
    return (
      <Empty icon="search" title="No matching schedules">
        The search compares the beginning of a name, and is case-sensitive.
      </Empty>
    );
  if (failingOnly) return <Empty icon="check" title="No schedule is failing" />;
  return (
    <Empty icon="schedule" title="No schedules yet">
      A schedule sends a message at a given time or repeatedly: a reminder in three days, or a job every night.
    </Empty>
  );
}

function List({ groupName }: { groupName?: string }) {
  const { view, after = "" } = useRoute().params;
  const [namePrefix, failingOnly] = [useSearch().contains.slice(0, 64), view === "failing"];
  const poll = usePoll(
    "scheduler.ListOccurrences",
    { groupName, namePrefix, failingOnly, nextToken: after },
    { keep: true },
  );
  if (poll.error?.code.includes("NotFound")) return <Missing noun="schedule group" back={PARENT.href} />;
  return (
    <Loaded poll={poll}>
      {({ schedules, nextToken }) => (
        <Card
          flush
          footer={
            (after || nextToken) && (
              <TokenPager after={after} next={nextToken} rows={schedules.length} busy={poll.loading} />
            )
          }
        >
          <Table
            label="Schedules"
            columns={columns(!groupName)}
            rows={schedules}
            rowKey={(each) => `${each.groupName}/${each.name}`}
            note={noteOf}
            empty={!after && !nextToken && <NoSchedules searched={!!namePrefix} failingOnly={failingOnly} />}
          />
        </Card>
      )}
    </Loaded>
  );
}

/** The failing schedules may be on any page of the list. */
function FailingNotice({ groupName }: { groupName?: string }) {
  const { data } = usePoll("scheduler.ListOccurrences", { groupName, failingOnly: true });
  if (!data?.schedules.length) return null;
  const show = (
    <Button small href={hrefWith({ view: "failing", find: "", after: "" })}>
      Show failing schedules
    </Button>
  );
  return (
    <Notice tone="bad" actions={show}>
      {data.nextToken && "At least "}
      {plural(data.schedules.length, "schedule is", "schedules are")} failing.
    </Notice>
  );
}

function Groups() {
  const search = useSearch();
  const poll = usePoll("ListResources", { type: GROUP_TYPE, ...search }, { keep: true });
  const totals = ["Schedules", "Delivered", "Dead letters", "Discarded"].map((label, at): typeof NAME => ({
    label,
    kind: "number",
    hide: at ? "narrow" : undefined,
    cell: ({ status }) => <Count value={status?.totals[label]} />,
  }));
  return (
    <Loaded poll={poll}>
      {({ resources, matching, types }) => (
        <ConnectorTable
          title="Groups"
          columns={[NAME, ...totals]}
          rows={resources}
          total={matching}
          footer={pager(search.page, matching)}
          empty={unlessDenied(types, "schedule group", <Empty icon="search" title="No groups found" />)}
        />
      )}
    </Loaded>
  );
}

function NewGroup() {
  const [Name, setName] = useState("");
  async function create() {
    await call("scheduler.CreateScheduleGroup", { Name });
    go(href(["schedules", Name]), "replace");
    return `Created the group ${Name}.`;
  }
  return (
    <ActDialog title="Create group" button="Create group" act={create} onClose={closeDialog}>
      <TextField
        label="Name"
        required
        autofocus
        hint="The schedules of a group share their metrics, tags and alerts."
        value={Name}
        onChange={setName}
      />
    </ActDialog>
  );
}

function DeleteGroup({ name, schedules }: { name: string; schedules?: number }) {
  return (
    <DeleteDialog
      noun="group"
      name={name}
      back={PARENT.href}
      act={() => call("scheduler.DeleteScheduleGroup", { Name: name })}
    >
      <p>
        This deletes the group with{" "}
        <strong>{schedules === undefined ? "all its schedules" : plural(schedules, "schedule")}</strong>, discards their
        waiting occurrences, and cannot be undone.
      </p>
    </DeleteDialog>
  );
}

export function Schedules({ group }: { group?: string }) {
  const { act, view = "" } = useRoute().params;
  const summary = useSummary(group && groupArn(group));
  const mayCreate = useMay(scheduleArn(group ?? "default", "*"), ["scheduler:CreateSchedule"])(
    "scheduler:CreateSchedule",
  );
  const may = useMay(groupArn(group ?? "*"), ["scheduler:CreateScheduleGroup", "scheduler:DeleteScheduleGroup"]);
  const mayDelete = group !== "default" && may("scheduler:DeleteScheduleGroup");
  const actions = (
    <>
      {mayCreate && <CreateButton noun="schedule" />}
      {!group && may("scheduler:CreateScheduleGroup") && <CreateButton noun="group" secondary />}
      {summary && <MoreMenu noun="group" around={summary.arn} mayDelete={mayDelete} />}
    </>
  );
  return (
    <Page
      title={group ?? "Schedules"}
      parent={group ? PARENT : undefined}
      about={
        summary && (
          <>
            Group <State resource={summary} />
          </>
        )
      }
      actions={actions}
    >
      {summary && <Counts resource={summary} />}
      {!view && <FailingNotice groupName={group} />}
      <Search label={view === "groups" ? undefined : "Name begins with"}>
        <Choice
          label="Show"
          options={group ? VIEWS.slice(0, 2) : VIEWS}
          value={view}
          onChange={(next) => setParams({ view: next, after: "", page: 0 })}
        />
      </Search>
      {view === "groups" ? <Groups /> : <List groupName={group} />}
      <Failures failures={summary?.status?.failures} item="occurrence" group={group} />
      {act === "new-schedule" && mayCreate && <ScheduleEditor group={group ?? "default"} />}
      {act === "new-group" && may("scheduler:CreateScheduleGroup") && <NewGroup />}
      {act === "delete" && group && mayDelete && (
        <DeleteGroup name={group} schedules={summary?.status?.totals.Schedules} />
      )}
    </Page>
  );
}
