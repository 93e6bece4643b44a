import {
  formatJson
} from "./shared-json.js";
import {
  $,
  Badge,
  Button,
  Card,
  Code,
  Dialog,
  ErrorNotice,
  Loaded,
  Notice,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Table,
  Tabs,
  Text,
  TextField,
  Time,
  a,
  bytes,
  call,
  count,
  duration,
  href,
  principalName,
  s,
  useAct,
  usePoll
} from "./console.js";

function TwoLines({ first, second }) {
  return a($, { children: [
    a(Text, { children: first }),
    a("p", { class: "hint", children: a(Text, { children: second }) })
  ] });
}
var COLUMNS = [
  {
    label: "Caller",
    kind: "wrap",
    cell: ({ principal, accessKey, address }) => a(
      TwoLines,
      {
        first: principalName(principal) || "Not authenticated",
        second: [accessKey, address].filter(Boolean).join(" from ")
      }
    )
  },
  {
    label: "Request",
    kind: "wrap",
    cell: ({ action, resource }) => a(TwoLines, { first: action || "–", second: resource })
  },
  {
    label: "Reason",
    kind: "wrap",
    cell: ({ reason, enforced }) => a($, { children: [
      a(Text, { children: reason }),
      " ",
      !enforced && a(Badge, { children: "Logged only" })
    ] })
  },
  { label: "Node", hide: "medium", cell: ({ node }) => a(Text, { children: node }) },
  { label: "Count", kind: "number", hide: "narrow", cell: (request) => count(request.count) },
  { label: "Last seen", kind: "number", cell: ({ lastMillis }) => a(Time, { millis: Math.min(lastMillis, Date.now()) }) }
];
function Denied() {
  return a(Loaded, { poll: usePoll("ListDeniedRequests", {}), children: ({ requests }) => a(
    Card,
    {
      flush: !0,
      title: "Denied requests",
      about: "the latest 100 since the nodes started; the audit log has older ones",
      children: a(
        Table,
        {
          label: "Denied requests",
          columns: COLUMNS,
          rows: requests,
          rowKey: (request) => requests.indexOf(request),
          empty: a("p", { class: "card-body muted", children: "No requests have been denied." })
        }
      )
    }
  ) });
}
var ACTIONS = [
  "sqs:SendMessage",
  "sqs:ReceiveMessage",
  "sqs:DeleteMessage",
  "sqs:PurgeQueue",
  "sns:Publish",
  "sns:Subscribe"
];
function Check({ users }) {
  let [request, setRequest] = s({ principal: "", action: "", resource: "", sourceIp: "" }), [result, setResult] = s(), { run, busy, error, clearError } = useAct(), bound = (key) => ({
    value: request[key],
    onChange(value) {
      setRequest({ ...request, [key]: value.trim() }), setResult(void 0), clearError();
    }
  });
  function submit(event) {
    event.preventDefault(), run(async () => setResult(await call("CheckAccess", request)));
  }
  return a(Card, { title: "Check permissions", about: "Evaluates the policies without making the request.", children: a("form", { class: "stack", onSubmit: submit, children: [
    a("div", { class: "fields", children: [
      a(TextField, { label: "User or ARN", required: !0, suggestions: users.slice(0, 100), ...bound("principal") }),
      a(TextField, { label: "Action", required: !0, placeholder: "sqs:SendMessage", suggestions: ACTIONS, ...bound("action") }),
      a(TextField, { label: "Queue, topic or ARN", required: !0, ...bound("resource") }),
      a(TextField, { label: "Source IP address", placeholder: "Optional", ...bound("sourceIp") })
    ] }),
    a("div", { children: a(Button, { kind: "primary", submit: !0, busy, children: "Check" }) }),
    a(ErrorNotice, { error }),
    result && a(Notice, { alert: !0, tone: result.allowed ? "ok" : "bad", children: [
      a("strong", { children: result.allowed ? "Allowed" : "Denied" }),
      a("p", { children: a(Text, { children: result.reason }) }),
      result.decidedBy && a("p", { children: [
        "Decided by: ",
        a(Text, { children: result.decidedBy })
      ] })
    ] })
  ] }) });
}

function Listing({
  title,
  rows,
  columns,
  none
}) {
  let [find, setFind] = s(""), [page, setPage] = s(0), matches = (row) => Object.values(Object(row)).join(`
`).toLowerCase().includes(find.trim().toLowerCase()), found = rows.filter(matches), shown = found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS);
  function search(text) {
    setFind(text), setPage(0);
  }
  return a(
    Card,
    {
      flush: !0,
      title,
      about: String(found.length),
      actions: rows.length > 0 && a(SearchField, { label: `Search ${title.toLowerCase()}`, value: find, onChange: search }),
      footer: (found.length > PAGE_ROWS || page > 0) && a(Pager, { page, total: found.length, onChange: setPage }),
      children: a(
        Table,
        {
          label: title,
          columns,
          rows: shown,
          rowKey: (row) => shown.indexOf(row),
          empty: a("p", { class: "card-body muted", children: rows.length ? "No results." : none })
        }
      )
    }
  );
}
var inAccount = (name, account) => account ? `${name} (account ${account})` : name, NAME = {
  label: "Name",
  kind: "wrap",
  cell: ({ name, account }) => a("span", { class: "name", children: a(Text, { children: inAccount(name, account) }) })
};
function names(label, of, hide) {
  return { label, kind: "wrap", hide, cell: (row) => a(Text, { children: of(row).filter(Boolean).join(", ") || "–" }) };
}
var RATE_LIMIT = names(
  "Rate limit",
  ({ callsPerSecond, bytesPerSecond }) => [
    callsPerSecond ? `${count(callsPerSecond)} calls/s` : "",
    bytesPerSecond ? `${bytes(bytesPerSecond)}/s` : ""
  ],
  "narrow"
);
function Document({ title, text }) {
  let [open, setOpen] = s(!1);
  return a($, { children: [
    a("button", { type: "button", class: "link", "aria-label": `View ${title}`, onClick: () => setOpen(!0), children: "View JSON" }),
    open && a(Dialog, { wide: !0, title, onClose: () => setOpen(!1), children: a(Code, { text: formatJson(text) ?? text, copy: "Copy policy" }) })
  ] });
}
function Users({ declared: { users, groups, keys } }) {
  let keysOf = (name, account) => keys.filter((key) => key.user === name && key.account === account);
  return a($, { children: [
    a(
      Listing,
      {
        title: "Users",
        rows: users,
        none: "No users yet.",
        columns: [
          NAME,
          names("Policies", (user) => user.policies),
          names("Groups", (user) => user.groups, "narrow"),
          names("Permissions boundary", (user) => [user.boundary], "narrow"),
          RATE_LIMIT,
          {
            label: "Access keys",
            kind: "number",
            hide: "narrow",
            cell: (user) => keysOf(user.name, user.account).length
          }
        ]
      }
    ),
    groups.length > 0 && a(
      Listing,
      {
        title: "Groups",
        rows: groups,
        none: "",
        columns: [NAME, names("Policies", (group) => group.policies)]
      }
    )
  ] });
}
var when = (seconds, otherwise) => seconds ? a(Time, { millis: seconds * 1e3 }) : a("span", { class: "muted", children: otherwise });
function Keys({ declared: { keys } }) {
  return a(
    Listing,
    {
      title: "Access keys",
      rows: keys,
      none: "No access keys yet.",
      columns: [
        names("Access key ID", (key) => [key.id]),
        names("User", (key) => [inAccount(key.user || "Account owner", key.account)]),
        { label: "Status", cell: (key) => key.disabled ? a(Badge, { children: "Disabled" }) : a(Badge, { tone: "ok", children: "Active" }) },
        { label: "Created", hide: "narrow", cell: (key) => when(key.made, "–") },
        { label: "Last used", cell: (key) => when(key.lastUsed, "Never") }
      ]
    }
  );
}
function Roles({ declared: { roles, providers } }) {
  return a($, { children: [
    a(
      Listing,
      {
        title: "Roles",
        rows: roles,
        none: "No roles yet.",
        columns: [
          NAME,
          names("Policies", (role) => role.policies),
          { label: "Maximum session", hide: "narrow", cell: (role) => duration(role.longestSeconds || 3600) },
          RATE_LIMIT,
          {
            label: "Trust policy",
            cell: (role) => a(Document, { title: `Trust policy of ${role.name}`, text: role.trust })
          }
        ]
      }
    ),
    providers.length > 0 && a(
      Listing,
      {
        title: "OIDC identity providers",
        rows: providers,
        none: "",
        columns: [
          names("Name", (provider) => [provider.name]),
          names("Issuer", (provider) => [provider.issuer]),
          names("Audiences", (provider) => provider.audiences, "narrow")
        ]
      }
    )
  ] });
}
function Policies({ declared: { policies, users, groups, roles } }) {
  let holders = [...users, ...groups, ...roles], attached = (name, account) => holders.filter((holder) => holder.account === account && holder.policies.includes(name)).length;
  return a(
    Listing,
    {
      title: "Policies",
      rows: policies,
      none: "No custom policies yet. The built-in policies, such as TernSend, TernReceive and TernReadOnly, are always available.",
      columns: [
        NAME,
        { label: "Attachments", kind: "number", cell: (policy) => attached(policy.name, policy.account) },
        { label: "Document", cell: (policy) => a(Document, { title: `Policy ${policy.name}`, text: policy.document }) }
      ]
    }
  );
}

var TABS = [
  ["", "Users"],
  ["keys", "Access keys"],
  ["roles", "Roles"],
  ["policies", "Policies"],
  ["denied", "Denied requests"],
  ["check", "Check permissions"]
], LISTS = { "": Users, keys: Keys, roles: Roles, policies: Policies }, EVERY_MILLIS = 3e4, WARNINGS_SHOWN = 10;
function Access({ tab }) {
  let poll = usePoll("DescribeAccess", {}, { everyMillis: EVERY_MILLIS }), shown = TABS.find(([each]) => each === tab)?.[0] ?? "", tabs = TABS.map(([each, label]) => ({
    label,
    href: href(["access", each].filter(Boolean)),
    current: each === shown
  })), List = shown === "denied" || shown === "check" ? void 0 : LISTS[shown];
  return a(Page, { title: "Access", about: poll.data?.mode === "CLOSED" && a(Badge, { tone: "ok", children: "Authentication required" }), children: [
    a(Loaded, { poll, children: ({ mode, declared, warnings }) => a($, { children: [
      mode !== "CLOSED" && a(Notice, { tone: "warn", children: [
        a("strong", { children: "Authentication is not required, and policies are not enforced." }),
        a("p", { children: [
          mode === "LOG" && "Requests that would be denied are recorded, but allowed. ",
          "To require authentication, run ",
          a("code", { children: "tern access mode closed" }),
          "."
        ] })
      ] }),
      warnings.length > 0 && a(Notice, { tone: "warn", children: [
        warnings.slice(0, WARNINGS_SHOWN).map((warning) => a("p", { children: a(Text, { children: warning }) }, warning)),
        warnings.length > WARNINGS_SHOWN && a("p", { children: [
          "and ",
          warnings.length - WARNINGS_SHOWN,
          " more warnings"
        ] })
      ] }),
      a(Tabs, { label: "Access", tabs }),
      List && declared && a(List, { declared }),
      shown === "denied" && a(Denied, {}),
      shown === "check" && a(Check, { users: declared?.users.map((user) => user.name) ?? [] })
    ] }) }),
    a("p", { class: "hint", children: [
      "This page is read-only. To make changes, use ",
      a("code", { children: "tern user" }),
      ", ",
      a("code", { children: "tern key" }),
      " or",
      " ",
      a("code", { children: "tern access apply" }),
      "."
    ] })
  ] });
}
export {
  Access
};
