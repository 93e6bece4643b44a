import {
  $,
  Badge,
  Card,
  Count,
  Empty,
  Loaded,
  Notice,
  PAGE_ROWS,
  Page,
  Progress,
  SearchField,
  Status,
  Table,
  Text,
  a,
  accountHref,
  bytes,
  call,
  count,
  pageOf,
  pager,
  plural,
  rate,
  session,
  setParams,
  useLoad,
  useRoute
} from "./console.js";

var EVERY_MILLIS = 15e3, NEAR_LIMIT = 0.8, URGENCY = { BAD: 0, LOOK: 1, WELL: 2 };
async function load(signal) {
  let all = await call("ListAccounts", {}, signal);
  for (; all.next; ) {
    let page = await call("ListAccounts", { after: all.next }, signal);
    all.accounts.push(...page.accounts), all.incomplete ||= page.incomplete, all.next = page.next;
  }
  let rows = all.accounts.map((each) => ({ ...each, id: each.account?.id ?? "", name: each.account?.name ?? "" })).sort((a2, b) => URGENCY[a2.severity] - URGENCY[b.severity] || (a2.name || a2.id).localeCompare(b.name || b.id));
  return { ...all, rows };
}
var USAGE = [
  ["Resources", (row) => [row.resources, row.account?.maxResources], count],
  ["Queue size", (row) => [row.queueBytes, row.account?.maxBytes], bytes],
  ["Stream size", (row) => [row.streamBytes, row.account?.maxStreamBytes], bytes],
  ["Calls/s", (row) => [row.recentRequests / 60, row.account?.callsPerSecond], (value) => rate(value * 60)],
  ["Bytes/s", (row) => [row.recentRequestBytes / 60, row.account?.bytesPerSecond], bytes]
], COLUMNS = [
  { label: "Account", kind: "wrap", cell: (row) => a(Name, { row }) },
  ...USAGE.map(
    ([label, of, format]) => ({
      label,
      kind: "number",
      cell(row) {
        let [used, limit] = of(row);
        if (!limit) return a(Count, { value: used, format });
        let tone = used >= NEAR_LIMIT * limit ? "warn" : void 0;
        return a($, { children: [
          a("p", { children: [
            format(used),
            " ",
            a("span", { class: "muted", children: [
              "of ",
              format(limit)
            ] })
          ] }),
          a(Progress, { label, value: used, max: limit, tone })
        ] });
      }
    })
  ),
  { label: "Requests", kind: "number", cell: (row) => a(Count, { value: row.requests }) },
  {
    label: "Throttled",
    kind: "number",
    cell: ({ throttled, recentThrottled }) => a($, { children: [
      a(Count, { value: throttled }),
      recentThrottled > 0 && a("p", { class: "hint", children: [
        count(recentThrottled),
        " last minute"
      ] })
    ] })
  }
];
function Name({ row: { id, name, severity, sentence, queues, messages, removed } }) {
  let isHome = id === session.account, label = a(Text, { children: name || id });
  return a("div", { class: "overview-why accounts-name", children: [
    a(Status, { severity }),
    a("div", { children: [
      removed && !queues ? label : a("a", { class: "name", href: isHome ? "#/" : accountHref(id), children: label }),
      " ",
      isHome && a(Badge, { children: "Yours" }),
      " ",
      removed && a(Badge, { children: "Not declared" }),
      a("p", { class: "hint", children: [
        name && `${id} · `,
        plural(queues, "queue"),
        ", ",
        plural(messages, "message")
      ] }),
      a("p", { class: "muted", children: a(Text, { children: sentence }) })
    ] })
  ] });
}
function Accounts() {
  let { params } = useRoute(), poll = useLoad("accounts", load, { everyMillis: EVERY_MILLIS }), page = pageOf(params.page), find = params.find?.trim().toLowerCase() ?? "", found = poll.data?.rows.filter(({ id, name }) => `${id} ${name}`.toLowerCase().includes(find)) ?? [];
  return a(Page, { title: "Accounts", about: poll.data && count(found.length), children: [
    a("div", { class: "row", children: a(
      SearchField,
      {
        label: "Search by name or ID",
        value: params.find ?? "",
        onChange: (typed) => setParams({ find: typed, page: 0 }, "replace")
      }
    ) }),
    a(Loaded, { poll, children: ({ countsCalls, incomplete }) => a($, { children: [
      incomplete && a(Notice, { tone: "warn", children: "A partition is not responding, so some figures are too low." }),
      !countsCalls && a(Notice, { children: "Calls are counted and limited only while authentication is required." }),
      a(Card, { flush: !0, footer: pager(page, found.length), children: a("div", { class: "overview-list", children: a(
        Table,
        {
          label: "Accounts",
          columns: COLUMNS,
          rows: found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS),
          rowKey: ({ id }) => id,
          empty: a(Empty, { icon: "search", title: "No matching accounts" })
        }
      ) }) })
    ] }) }),
    a("p", { class: "hint", children: [
      "Rates are averages of the last minute. Requests and throttled requests are totals that never restart. To set",
      " ",
      a("a", { href: "manual/#/docs/operation/teams", children: "an account's limits" }),
      ", use ",
      a("code", { children: "tern access apply" }),
      "."
    ] })
  ] });
}
export {
  Accounts
};
