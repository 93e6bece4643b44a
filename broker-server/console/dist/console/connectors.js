import {
  $,
  Button,
  Card,
  ConnectorTable,
  Empty,
  Fact,
  Facts,
  Loaded,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Stat,
  Stats,
  Status,
  Table,
  Text,
  TextField,
  Time,
  a,
  age,
  capitalized,
  count,
  go,
  href,
  nameOf,
  named,
  pageOf,
  resourceHref,
  s,
  setParams,
  topologyHref,
  usePoll,
  useRoute
} from "./console.js";

var SCHEDULE_COLUMNS = [
  { label: "Name", kind: "wrap", cell: ({ name }) => a(Text, { children: name }) },
  { label: "Expression", kind: "wrap", hide: "narrow", cell: (each) => `${each.expression} in ${each.timeZone}` },
  { label: "Target", kind: "wrap", hide: "medium", cell: ({ targetArn }) => named(targetArn) },
  {
    label: "Next, in your time zone",
    kind: "wrap",
    cell: ({ state, nextMillis }) => nextMillis.length ? nextMillis.slice(0, 3).map((at) => a("p", { children: new Date(at).toLocaleString() }, at)) : state
  }
];
function Schedules({ groupName }) {
  let [page, setPage] = s({ namePrefix: "", nextToken: "" }), poll = usePoll("scheduler.ListOccurrences", { groupName, ...page }, { keep: !0 });
  return a(Card, { title: "Schedules", children: [
    a(
      SearchField,
      {
        label: "Name begins with",
        value: page.namePrefix,
        onChange: (namePrefix) => setPage({ namePrefix, nextToken: "" })
      }
    ),
    a(Loaded, { poll, children: ({ schedules, nextToken }) => a($, { children: [
      a(Table, { label: "Schedules", columns: SCHEDULE_COLUMNS, rows: schedules, rowKey: (each) => each.name }),
      (nextToken || page.nextToken) && a(Button, { onClick: () => setPage({ ...page, nextToken }), children: nextToken ? "Next page" : "First page" })
    ] }) })
  ] });
}
function TestEvent({ eventBusName }) {
  let [event, setEvent] = s({ source: "", detailType: "", detail: "{}" }), poll = usePoll("events.ExplainEvent", { eventBusName, ...event }, { everyMillis: 0 }), field = (key, label, rows) => a(TextField, { label, rows, value: event[key], onChange: (text) => setEvent({ ...event, [key]: text }) });
  return a(Card, { title: "Test an event", about: "Nothing is sent", children: a("div", { class: "stack", children: [
    field("source", "Event source"),
    field("detailType", "Detail type"),
    field("detail", "Detail", 4),
    a(Loaded, { poll, children: ({ rules }) => a(Facts, { children: rules.map(({ name, arn, reason }) => a(Fact, { label: reason ? "No match" : "Matches", children: [
      a("a", { href: resourceHref(arn), children: name }),
      a("p", { class: "hint", children: a(Text, { children: reason }) })
    ] }, arn)) }) })
  ] }) });
}

var PARENT = { label: "Connectors", href: "#/connectors" };
function All({ name = "" }) {
  let { params } = useRoute(), [find, page] = [params.find ?? name, pageOf(params.page)], poll = usePoll("ListResources", { connectorsOnly: !0, contains: find.trim(), page }, { keep: !0 }), search = (text) => name ? go(href(["connectors"], { find: text })) : setParams({ find: text, page: 0 }, "replace");
  return a(Page, { title: "Connectors", about: poll.data && count(poll.data.matching), children: [
    a("div", { class: "row", children: a(SearchField, { label: "Search by name", value: find, onChange: search }) }),
    a(Loaded, { poll, children: ({ resources, types, matching }) => a($, { children: [
      types.map(({ type, noun }) => a(
        ConnectorTable,
        {
          title: `${capitalized(noun)}s`,
          rows: resources.filter((each) => each.type === type)
        },
        type
      )),
      matching === 0 && a(Card, { children: a(Empty, { icon: "connector", title: find ? "No results" : "No connectors", children: "A connector, such as a delivery stream or a webhook, moves data into or out of the cluster." }) }),
      (matching > PAGE_ROWS || page > 0) && a(Pager, { page, total: matching, onChange: (next) => setParams({ page: next }) })
    ] }) })
  ] });
}
function Counts({ status: { backlog, oldestMillis, totals } }) {
  return a(Stats, { children: [
    backlog !== void 0 && a(Stat, { label: "Waiting", note: !!oldestMillis && `the oldest for ${age(oldestMillis)}`, children: count(backlog) }),
    Object.entries(totals).map(([label, value]) => a(Stat, { label, children: count(value) }, label))
  ] });
}
function Details({
  resource: { type, name, arn, source, targets, failureTarget, details, status }
}) {
  let bus = [arn, source].find((each) => each.includes(":event-bus/")), ends = { Source: [source], Destination: targets, "On failure": [failureTarget] };
  return a($, { children: [
    status && a(Counts, { status }),
    a(Card, { title: "Details", children: a(Facts, { children: [
      status?.lastError && a(Fact, { label: "Last error", children: [
        a(Text, { children: status.lastError }),
        a("p", { class: "hint", children: status.lastErrorMillis > 0 && a(Time, { millis: status.lastErrorMillis }) })
      ] }),
      Object.entries(ends).map(
        ([label, addresses]) => addresses[0] && a(Fact, { label, children: addresses.map(named) }, label)
      ),
      !!status?.lastDeliveryMillis && a(Fact, { label: "Last delivery", children: a(Time, { millis: status.lastDeliveryMillis }) }),
      Object.entries({ Reason: status?.reason !== status?.lastError && status?.reason, ...details, ARN: arn }).map(
        ([label, text]) => text && a(Fact, { label, children: a(Text, { children: text }) }, label)
      )
    ] }) }),
    type === "AWS::Scheduler::ScheduleGroup" && a(Schedules, { groupName: name }),
    bus && a(TestEvent, { eventBusName: bus })
  ] });
}
function One({ arn }) {
  let poll = usePoll("ListResources", { arn }), found = poll.data?.resources[0], about = found && a($, { children: [
    capitalized(found.noun),
    found.status && a(Status, { severity: found.status.severity, children: found.status.state })
  ] }), missing = a(Card, { children: a(Empty, { icon: "search", title: "Resource not found", actions: a(Button, { href: PARENT.href, children: "Show all" }), children: "It may have been deleted, or the link may be for another cluster or account." }) }), actions = found?.status && a(Button, { icon: "topology", href: topologyHref(arn), children: "Show in topology" });
  return a(Page, { title: found?.name ?? nameOf(arn), parent: found?.status && PARENT, about, actions, children: a(Loaded, { poll, children: () => found ? a(Details, { resource: found }) : missing }) });
}
function Connectors({ arn, name }) {
  return arn?.startsWith("arn:") ? a(One, { arn }) : a(All, { name });
}
export {
  Connectors
};
