import {
  ErrorLine,
  age,
  named
} from "./shared-table.js";
import {
  Card,
  Stat,
  Stats,
  Status,
  Table,
  a,
  capitalized,
  count,
  dateTime,
  href,
  usePoll
} from "./console.js";

var OUTCOMES = { RETRYING: "Retrying", DEAD_LETTERED: "Dead-lettered", DISCARDED: "Discarded" };
function Counts({ resource: { status, item } }) {
  if (!status) return null;
  let { backlog, oldestMillis, totals } = status;
  return a(Stats, { children: [
    backlog !== void 0 && a(
      Stat,
      {
        label: item ? `Waiting ${item}s` : "Waiting",
        note: !!oldestMillis && `the oldest for ${age(oldestMillis)}`,
        children: count(backlog)
      }
    ),
    Object.entries(totals).map(([label, value]) => a(Stat, { label, children: count(value) }, label))
  ] });
}
function outcomeOf({ outcome, resolved }) {
  return resolved ? a("span", { class: "muted", children: outcome === "RETRYING" ? "Resolved" : `${OUTCOMES[outcome]}; cause resolved` }) : a(Status, { severity: "BAD", children: OUTCOMES[outcome] });
}
function ScheduleName({ group, name }) {
  let { data } = usePoll("scheduler.ListOccurrences", { groupName: group, namePrefix: name }, { everyMillis: 0 });
  return data?.schedules.every((each) => each.name !== name) ? a("span", { class: "muted", children: [
    name,
    " (deleted)"
  ] }) : a("a", { class: "name", href: href(["schedules", group, name]), children: name });
}
function Failures({ failures, item, group }) {
  if (!failures?.length) return null;
  let columns = [
    !!group && {
      label: "Schedule",
      kind: "wrap",
      cell: ({ sender }) => sender && a(ScheduleName, { group, name: sender })
    },
    failures.some((each) => each.dueMillis) && {
      label: "Due",
      hide: group ? "narrow" : void 0,
      cell: ({ dueMillis }) => dueMillis > 0 && dateTime(dueMillis)
    },
    {
      label: "Target",
      kind: "wrap",
      hide: item === "occurrence" ? "narrow" : void 0,
      cell: ({ target }) => named(target)
    },
    { label: capitalized(item || "outcome"), kind: "wrap", cell: outcomeOf }
  ];
  return a(Card, { flush: !0, title: "Recent failures", children: a(
    Table,
    {
      label: "Recent failures",
      columns,
      rows: failures,
      rowKey: (each) => failures.indexOf(each),
      note: ({ reason, failedMillis }) => a(ErrorLine, { text: reason, millis: failedMillis })
    }
  ) });
}

export {
  Counts,
  Failures
};
