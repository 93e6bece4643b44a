import {
  PauseQueueDialog,
  ResumeQueueDialog
} from "./shared-pause.js";
import {
  $,
  ActDialog,
  Button,
  Card,
  Code,
  Count,
  Empty,
  Loaded,
  Menu,
  MenuItem,
  PAGE_ROWS,
  Page,
  SearchField,
  Table,
  Text,
  TextField,
  Time,
  TypeNameDialog,
  a,
  accounts,
  call,
  dateTime,
  go,
  pageOf,
  pager,
  plural,
  queueArn,
  queueHref,
  s,
  session,
  setParams,
  topicArn,
  useLoad,
  useMay,
  usePoll,
  useRoute
} from "./console.js";

function Archive({ name }) {
  let { q = "", from } = useRoute().params, arn = topicArn(name), request = { topicArn: arn, contains: q, beyond: Number(from) || 0, maxMessages: PAGE_ROWS }, poll = usePoll("SearchArchive", request, { everyMillis: 0 }), mayDelete = useMay(arn, ["sns:DeleteArchivedMessage"])("sns:DeleteArchivedMessage"), [chosen, setChosen] = s();
  return a($, { children: [
    a("div", { class: "row", children: a(
      SearchField,
      {
        label: "Search text or path = value",
        value: q,
        onChange: (typed) => setParams({ q: typed, from: 0 }, "replace")
      }
    ) }),
    a(Loaded, { poll, children: ({ messages, lookedAt, next }) => a(
      Card,
      {
        flush: !0,
        title: "Archive",
        about: `found ${messages.length} among ${plural(lookedAt, "message")}`,
        actions: next > 0 && a(Button, { small: !0, onClick: () => setParams({ from: next }), children: "Search newer messages" }),
        children: a(
          Table,
          {
            label: "Archived messages",
            rows: messages,
            rowKey: (each) => each.number,
            empty: a(Empty, { icon: "search", title: next ? "No matches so far" : "No matches" }),
            columns: [
              {
                label: "Published",
                hide: "narrow",
                cell: ({ publishedMillis }) => a(Time, { millis: publishedMillis, children: dateTime(publishedMillis) })
              },
              { label: "Group", hide: "narrow", cell: ({ group }) => a(Text, { children: group }) },
              {
                label: "Message",
                kind: "fill",
                cell: ({ message }) => a("code", { children: a(Text, { children: message.slice(0, 500) }) })
              },
              mayDelete && {
                label: "Actions",
                kind: "actions",
                cell: (each) => a(
                  Button,
                  {
                    kind: "quiet",
                    icon: "trash",
                    label: `Delete message ${each.number}`,
                    onClick: () => setChosen(each)
                  }
                )
              }
            ]
          }
        )
      }
    ) }),
    chosen && a(
      ActDialog,
      {
        danger: !0,
        title: "Delete an archived message",
        button: "Permanently delete 1 message",
        act: () => call("DeleteArchivedMessage", { topicArn: arn, number: chosen.number }).then(
          () => "Deleted the message from the archive."
        ),
        onClose: () => setChosen(void 0),
        children: [
          a(Code, { text: chosen.message }),
          a("p", { children: "No replay will deliver it. This cannot be undone. Delete its copies in the subscribed queues first." })
        ]
      }
    )
  ] });
}

var FILTERS = [
  ["resource", "Resource"],
  ["user", "User or access key"],
  ["operation", "Operation"]
];
function short(arn) {
  let [start, , , , account, ...rest] = arn.split(":");
  return start !== "arn" ? arn : rest.join(":") + (account && account !== session.account ? ` (account ${account})` : "");
}
function Audit() {
  let { params } = useRoute(), { resource, user, operation } = params, from = Number(params.from) || 0;
  async function load(signal) {
    let events = [], beyond = from;
    do {
      let request = { resource, user, operation, beyond, maxEvents: PAGE_ROWS - events.length }, page = await call("ListAuditEvents", request, signal);
      events.push(...page.events), beyond = page.next;
    } while (beyond > 0 && events.length < PAGE_ROWS);
    return { events, next: beyond };
  }
  let poll = useLoad(JSON.stringify([resource, user, operation, from]), load, { keep: !0, everyMillis: 0 });
  return a(Page, { title: "Audit", about: `the ${accounts.visited ? "account" : "cluster"}'s recent changes`, children: [
    a("div", { class: "row", children: [
      FILTERS.map(([name, label]) => a(
        SearchField,
        {
          label,
          value: params[name] ?? "",
          onChange: (typed) => setParams({ [name]: typed, from: 0 }, "replace")
        },
        name
      )),
      a("span", { class: "end", children: a(Button, { icon: "refresh", onClick: () => from ? setParams({ from: 0 }) : poll.refresh(), children: "Show newest" }) })
    ] }),
    a(Loaded, { poll, children: ({ events, next }) => a(
      Card,
      {
        flush: !0,
        footer: next > 0 && a(Button, { small: !0, onClick: () => setParams({ from: next }), children: "Older changes" }),
        children: a(
          Table,
          {
            label: "Changes",
            rows: events,
            rowKey: ({ millis, id }) => `${millis} ${id}`,
            empty: a(Empty, { icon: "search", title: "No changes found" }),
            columns: [
              { label: "Time", kind: "wrap", cell: ({ millis }) => a(Time, { millis, children: dateTime(millis) }) },
              { label: "Change", kind: "wrap", cell: (event) => a(Change, { event }) },
              { label: "User", kind: "wrap", cell: (event) => a(Caller, { event }) }
            ]
          }
        )
      }
    ) })
  ] });
}
function Change({ event: { operation, resource, details } }) {
  return a($, { children: [
    a("p", { title: resource, children: [
      a("b", { children: operation }),
      " ",
      a(Text, { children: short(resource) })
    ] }),
    a("p", { class: "hint", children: a(Text, { children: details }) })
  ] });
}
function Caller({ event: { user, accessKey, address, node } }) {
  return a($, { children: [
    a("p", { title: `${user} ${accessKey}`, children: a(Text, { children: short(user) || accessKey }) }),
    a("p", { class: "hint", title: `Answered by ${node}`, children: a(Text, { children: address }) })
  ] });
}

function DeletedQueues() {
  let poll = usePoll("ListDeletedQueues", {}), page = pageOf(useRoute().params.page), [asked, setAsked] = s();
  return a(Page, { title: "Deleted queues", parent: { label: "Queues", href: "#/queues" }, children: [
    a(Loaded, { poll, children: ({ queues }) => a(Card, { flush: !0, footer: pager(page, queues.length), children: a(
      Table,
      {
        label: "Deleted queues",
        rows: queues.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS),
        rowKey: (queue) => queue.id,
        empty: a(Empty, { icon: "queue", title: "No deleted queues are kept", children: "A queue that is deleted with messages in it is kept for a day." }),
        columns: [
          { label: "Name", kind: "fill", cell: (queue) => a("span", { class: "name", children: queue.name }) },
          { label: "Messages", kind: "number", cell: (queue) => a(Count, { value: queue.messages || void 0 }) },
          { label: "Deleted", cell: (queue) => a(Time, { millis: queue.deletedMillis }) },
          { label: "Will be erased", hide: "narrow", cell: (queue) => a(Time, { millis: queue.keptUntilMillis }) },
          session.mode === "read-write" && {
            label: "Actions",
            kind: "actions",
            cell: (queue) => a(Menu, { icon: "more", label: `Actions for ${queue.name}`, children: a(Acts, { queue, onAsk: setAsked }) })
          }
        ]
      }
    ) }) }),
    asked && a(asked.Dialog, { queue: asked.queue, onClose: () => setAsked(void 0) })
  ] });
}
function Acts({ queue, onAsk }) {
  let may = useMay(queueArn(queue.name), ["sqs:UndeleteQueue", "sqs:EraseQueue"]);
  return may.known && !may("sqs:UndeleteQueue") && !may("sqs:EraseQueue") ? a("p", { class: "muted", children: "You may neither undelete nor erase this queue." }) : a($, { children: [
    may("sqs:UndeleteQueue") && a(MenuItem, { icon: "redrive", onClick: () => onAsk({ queue, Dialog: UndeleteDialog }), children: "Undelete" }),
    may("sqs:EraseQueue") && a(MenuItem, { icon: "trash", danger: !0, onClick: () => onAsk({ queue, Dialog: EraseDialog }), children: "Erase" })
  ] });
}
function UndeleteDialog({ queue: { name, id }, onClose }) {
  let [typed, setTyped] = s(name), newName = typed.trim();
  async function act() {
    let { pause } = await call("UndeleteQueue", { queueName: name, id, newName: newName === name ? "" : newName });
    return go(queueHref(newName)), `${newName} is back${pause ? ", and is paused" : ""}.`;
  }
  return a(ActDialog, { title: `Undelete ${name}`, button: `Undelete ${name}`, disabled: !newName, act, onClose, children: [
    a("p", { children: "The queue comes back with its messages and settings. What was sent to it in the meantime does not arrive." }),
    a(
      TextField,
      {
        label: "Name",
        hint: "Change it if a new queue has taken this name.",
        autofocus: !0,
        value: typed,
        onChange: setTyped
      }
    )
  ] });
}
function EraseDialog({ queue: { name, id }, onClose }) {
  let act = () => call("EraseQueue", { queueName: name, id }).then(() => `Erased ${name}.`);
  return a(
    TypeNameDialog,
    {
      title: `Erase ${name}`,
      name,
      button: `Permanently erase ${name}`,
      act,
      onClose,
      children: a("p", { children: "This removes the deleted queue and its messages now, and cannot be undone." })
    }
  );
}
export {
  Archive,
  Audit,
  DeletedQueues,
  PauseQueueDialog,
  ResumeQueueDialog
};
