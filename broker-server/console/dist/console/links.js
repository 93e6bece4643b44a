import {
  $,
  Button,
  Card,
  Count,
  Empty,
  ErrorNotice,
  Loaded,
  Page,
  Status,
  Table,
  Text,
  a,
  accountHref,
  call,
  count,
  nameOf,
  queueHref,
  sentence,
  useAct,
  useMay,
  usePoll
} from "./console.js";

var STATES = {
  RUNNING: ["WELL", "Running"],
  PAUSED: ["LOOK", "Paused"],
  UNKNOWN: ["LOOK", "Unknown"],
  FAILING: ["BAD", "Failing"],
  REJECTING: ["BAD", "Rejecting"],
  LOOP: ["BAD", "Loop"]
}, REMOTES_EVERY_MILLIS = 3e4;
function End({ link, isSource }) {
  if (!link) return null;
  if (isSource === (link.kind === "PULL")) return a(Text, { children: `${link.remote}/${nameOf(link.remoteQueue)}` });
  let queue = queueHref(link.queue);
  return a("a", { href: link.account ? accountHref(link.account, queue) : queue, children: link.queue });
}
function State({ state, problem }) {
  let [severity, word] = STATES[state];
  return a($, { children: [
    a(Status, { severity, children: word }),
    problem && a("p", { class: "hint", children: sentence(problem) })
  ] });
}
var LINKS = [
  { label: "Name", kind: "wrap", hide: "medium", cell: ({ link }) => a(Text, { children: link?.name ?? "" }) },
  { label: "From", kind: "wrap", cell: (status) => a(End, { ...status, isSource: !0 }) },
  { label: "To", kind: "wrap", cell: (status) => a(End, { ...status, isSource: !1 }) },
  { label: "State", kind: "wrap", cell: (status) => a(State, { ...status }) },
  { label: "Backlog", kind: "number", hide: "narrow", cell: ({ backlog }) => a(Count, { value: backlog }) },
  { label: "Moved", kind: "number", hide: "narrow", cell: ({ moved }) => a(Count, { value: moved }) }
], REMOTES = [
  { label: "Name", cell: ({ name }) => a(Text, { children: name }) },
  { label: "Addresses", kind: "wrap", cell: ({ urls }) => a(Text, { children: urls.join(", ") }) },
  { label: "Region", hide: "narrow", cell: ({ region }) => a(Text, { children: region }) },
  { label: "Access key", hide: "medium", cell: ({ accessKeyId }) => a(Text, { children: accessKeyId || "None" }) },
  {
    label: "Queues for topics",
    kind: "wrap",
    hide: "narrow",
    cell: ({ queueArns }) => a(Text, { children: queueArns.join(", ") || "None" })
  }
];
function Links() {
  let poll = usePoll("ListLinks", {}), remotes = usePoll("ListRemotes", {}, { everyMillis: REMOTES_EVERY_MILLIS }).data?.remotes ?? [], mayUpdate = useMay("", ["tern:UpdateLink"])("tern:UpdateLink"), { run, busy, error } = useAct(), toggle = {
    label: "Actions",
    kind: "actions",
    cell: ({ link }) => {
      if (!link) return null;
      let { name, paused } = link, update = async () => (await call("UpdateLink", { name, paused: !paused }), `Link ${name} is ${paused ? "resumed" : "paused"}.`), label = `${paused ? "Resume" : "Pause"} ${name}`;
      return a(Button, { small: !0, icon: paused ? "play" : "pause", label, disabled: busy, onClick: () => run(update) });
    }
  }, empty = a(Empty, { icon: "link", title: "No links yet", children: "A link moves messages between a queue of this cluster and a queue of AWS or of another cluster." });
  return a(Page, { title: "Links", about: poll.data && count(poll.data.links.length), children: [
    a(ErrorNotice, { error }),
    a(Loaded, { poll, children: ({ links }) => a(Card, { flush: !0, children: a(
      Table,
      {
        label: "Links",
        columns: [...LINKS, mayUpdate && toggle],
        rows: links,
        rowKey: ({ link }) => link?.name ?? "",
        empty
      }
    ) }) }),
    remotes.length > 0 && a(Card, { flush: !0, title: "Remotes", children: a(Table, { label: "Remotes", columns: REMOTES, rows: remotes, rowKey: ({ name }) => name }) }),
    a("p", { class: "hint", children: [
      "To create or delete remotes and links, use ",
      a("code", { children: "tern remote" }),
      " and ",
      a("code", { children: "tern link" }),
      "."
    ] })
  ] });
}
export {
  Links
};
