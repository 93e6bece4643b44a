import {
  $,
  Badge,
  Card,
  Count,
  Empty,
  Status,
  Table,
  Text,
  Time,
  a,
  count,
  duration,
  endOf,
  isOwn,
  resourceHref,
  usePoll,
  withOwnTimes
} from "./console.js";

var age = (millis) => duration(millis / 1e3);
function named(address) {
  let { name, href } = endOf(address), isForeign = href && !isOwn(address), text = a(Text, { children: isForeign ? address : name });
  return a("p", { children: href && !isForeign ? a("a", { href, children: text }) : text }, address);
}
function unlessDenied(types, noun, empty) {
  return types.some((type) => type.mayList && (noun === "connector" ? type.hasWork : type.noun === noun)) ? empty : a(Empty, { icon: "lock", title: `You do not have permission to list ${noun}s`, children: [
    "Ask your cluster administrator for it. The ",
    a("code", { children: "TernReadOnly" }),
    " policy includes it."
  ] });
}
function ErrorLine({ text, millis }) {
  return a($, { children: [
    a(Text, { children: withOwnTimes(text) }),
    " ",
    millis > 0 && a($, { children: [
      "(",
      a(Time, { millis }),
      ")"
    ] })
  ] });
}
function State({ resource: { status, details } }) {
  if (!status) return null;
  let { severity, state } = status, idle = details.State === "Disabled" ? "Paused" : state === "INSUFFICIENT_DATA" && state;
  return a($, { children: [
    idle && severity === "WELL" ? a("span", { class: "muted", children: idle }) : a(Status, { severity, children: state }),
    details.Actions === "Disabled" && a(Badge, { children: "Actions paused" })
  ] });
}
function noteOf({ status }) {
  let fails = status?.severity === "BAD", text = status?.reason || fails && status.lastError;
  return text && a(ErrorLine, { text, millis: fails ? status.lastErrorMillis : 0 });
}
var NAME = {
  label: "Name",
  kind: "wrap",
  cell: (resource) => a("div", { class: "topic-named", children: [
    a("a", { class: "name", href: resourceHref(resource.arn), children: a(Text, { children: resource.name }) }),
    a(State, { resource })
  ] })
}, WAITING = {
  label: "Waiting",
  kind: "number",
  cell: ({ status }) => status?.backlog === void 0 ? "–" : a(Count, { value: status.backlog })
}, ALARM_COLUMNS = [
  NAME,
  { label: "Watches", kind: "wrap", hide: "medium", cell: ({ source }) => named(source) },
  {
    label: "Condition",
    kind: "wrap",
    hide: "narrow",
    cell: ({ routes, details }) => a(Text, { children: routes[0]?.condition ?? details.Condition ?? "" })
  },
  { label: "Notifies", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) }
], COLUMNS = [
  NAME,
  { label: "Source", kind: "wrap", hide: "medium", cell: ({ source }) => named(source) },
  { label: "Destination", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
  WAITING,
  {
    label: "Lag",
    kind: "number",
    hide: "narrow",
    cell: ({ status }) => status?.oldestMillis ? age(status.oldestMillis) : "–"
  },
  {
    label: "Last delivery",
    kind: "number",
    hide: "narrow",
    cell: ({ status }) => !!status?.lastDeliveryMillis && a(Time, { millis: status.lastDeliveryMillis })
  }
];
function ConnectorTable({ title, hideTitle, rows, total, columns = COLUMNS, footer, empty }) {
  return rows.length === 0 && !empty ? null : a(Card, { flush: !0, title: hideTitle ? void 0 : title, about: !!total && count(total), footer, children: a("div", { class: "topic-subscriptions", children: a(Table, { label: title, columns, note: noteOf, empty, rows, rowKey: (each) => each.arn }) }) });
}
function Readers({ source }) {
  let { data } = usePoll("ListResources", { source }), all = data?.resources ?? [], alarms = all.filter(({ noun }) => noun === "alarm");
  return a($, { children: [
    a(ConnectorTable, { title: "Alarms", columns: ALARM_COLUMNS, rows: alarms }),
    a(
      ConnectorTable,
      {
        title: "Consuming connectors",
        rows: all.filter((each) => !alarms.includes(each)),
        total: data && data.matching - alarms.length
      }
    )
  ] });
}

export {
  age,
  named,
  unlessDenied,
  ErrorLine,
  State,
  NAME,
  WAITING,
  ALARM_COLUMNS,
  ConnectorTable,
  Readers
};
