// The totals and the recent failures of anything that delivers.
import type { DeliveryFailure, ResourceSummary } from "../../api";
import { capitalized, count, dateTime } from "../../format";
import { Card, type Column, Stat, Stats, Status, Table } from "../../parts";
import { usePoll } from "../../poll";
import { href } from "../../route";
import { age, ErrorLine, named } from "./table";

const OUTCOMES = { RETRYING: "Retrying", DEAD_LETTERED: "Dead-lettered", DISCARDED: "Discarded" };

export function Counts({ resource: { status, item } }: { resource: ResourceSummary }) {
  if (!status) return null;
  const { backlog, oldestMillis, totals } = status;
  return (
    <Stats>
      {backlog !== undefined && (
        <Stat
          label={item ? `Waiting ${item}s` : "Waiting"}
          note={!!oldestMillis && `the oldest for ${age(oldestMillis)}`}
        >
          {count(backlog)}
        </Stat>
      )}
      {Object.entries(totals).map(([label, value]) => (
        <Stat key={label} label={label}>
          {count(value)}
        </Stat>
      ))}
    </Stats>
  );
}

function outcomeOf({ outcome, resolved }: DeliveryFailure) {
  if (!resolved) return <Status severity="BAD">{OUTCOMES[outcome]}</Status>;
  return <span class="muted">{outcome === "RETRYING" ? "Resolved" : `${OUTCOMES[outcome]}; cause resolved`}</span>;
}

/** A failure outlasts its schedule. */
function ScheduleName({ group, name }: { group: string; name: string }) {
  const { data } = usePoll("scheduler.ListOccurrences", { groupName: group, namePrefix: name }, { everyMillis: 0 });
  if (data?.schedules.every((each) => each.name !== name)) return <span class="muted">{name} (deleted)</span>;
  return (
    <a class="name" href={href(["schedules", group, name])}>
      {name}
    </a>
  );
}

/** With a schedule group, each failure links to its schedule. */
export function Failures({ failures, item, group }: { failures?: DeliveryFailure[]; item: string; group?: string }) {
  if (!failures?.length) return null;
  const columns: (Column<DeliveryFailure> | false)[] = [
    !!group && {
      label: "Schedule",
      kind: "wrap",
      cell: ({ sender }) => sender && <ScheduleName group={group} name={sender} />,
    },
    failures.some((each) => each.dueMillis) && {
      label: "Due",
      hide: group ? "narrow" : undefined,
      cell: ({ dueMillis }) => dueMillis > 0 && dateTime(dueMillis),
    },
    {
      label: "Target",
      kind: "wrap",
      hide: item === "occurrence" ? "narrow" : undefined,
      cell: ({ target }) => named(target),
    },
    { label: capitalized(item || "outcome"), kind: "wrap", cell: outcomeOf },
  ];
  return (
    <Card flush title="Recent failures">
      <Table
        label="Recent failures"
        columns={columns}
        rows={failures}
        rowKey={(each) => failures.indexOf(each)}
        note={({ reason, failedMillis }) => <ErrorLine text={reason} millis={failedMillis} />}
      />
    </Card>
  );
}
