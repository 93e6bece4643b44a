import {
  Counts,
  Failures
} from "./shared-status.js";
import {
  ConnectorTable,
  Readers,
  named,
  unlessDenied
} from "./shared-table.js";
import {
  $,
  Button,
  Card,
  Empty,
  Fact,
  Facts,
  Loaded,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Status,
  Text,
  Time,
  a,
  capitalized,
  count,
  d,
  endOf,
  go,
  href,
  nameOf,
  pageOf,
  setParams,
  topologyHref,
  usePoll,
  useRoute
} from "./console.js";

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
      matching === 0 && a(Card, { children: unlessDenied(
        types,
        "connector",
        a(Empty, { icon: "connector", title: find ? "No results" : "No connectors", children: "A connector, such as a delivery stream or a webhook, moves data into or out of the cluster." })
      ) }),
      (matching > PAGE_ROWS || page > 0) && a(Pager, { page, total: matching, onChange: (next) => setParams({ page: next }) })
    ] }) })
  ] });
}
function Details({ resource }) {
  let { arn, source, targets, failureTarget, details, status } = resource, ends = { Source: [source], Destination: targets, "On failure": [failureTarget] };
  return a($, { children: [
    a(Counts, { resource }),
    a(Failures, { failures: status?.failures, item: resource.item }),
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
    ] }) })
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
  let ownPage = arn && endOf(arn).href;
  return d(() => {
    ownPage && go(ownPage, "replace");
  }, [ownPage]), ownPage ? null : arn?.startsWith("arn:") ? a(One, { arn }) : a(All, { name });
}
export {
  Connectors,
  Readers
};
