import {
  $,
  Badge,
  Button,
  Card,
  Empty,
  Loaded,
  Notice,
  OtherAccounts,
  Page,
  Progress,
  Table,
  Text,
  a,
  asApiError,
  call,
  count,
  endOf,
  href,
  isOwn,
  moment,
  nameOf,
  plural,
  queueArn,
  queueHref,
  s,
  sentence,
  typeOf,
  y
} from "./console.js";

var TONES = {
  DELETED: "ok",
  DELIVERED: "ok",
  WAITING: "info",
  DELAYED: "info",
  IN_FLIGHT: "info",
  DEAD_LETTERED: "warn",
  FAILED: "warn",
  DROPPED: "bad",
  EXPIRED: "bad"
};
function Location({ location, part, number }) {
  let name = nameOf(location), end = endOf(location);
  if (!isOwn(location) || !end.href) return a(Text, { children: location });
  let isMessage = number && location === queueArn(name);
  return a("a", { href: isMessage ? queueHref(name, "messages", { part, message: number }) : end.href, children: a(Text, { children: end.name }) });
}
function Route({ senderArn, topicArn }) {
  return senderArn ? a("p", { class: "muted", children: [
    "from ",
    typeOf(senderArn),
    " ",
    a(Location, { location: senderArn }),
    topicArn && a($, { children: [
      " ",
      "via topic ",
      a(Location, { location: topicArn })
    ] })
  ] }) : null;
}
var columns = (label) => [
  {
    label: "Where",
    kind: "wrap",
    cell: (row) => a($, { children: [
      a(Location, { ...row }),
      "senderArn" in row && a(Route, { ...row })
    ] })
  },
  {
    label,
    cell: ({ state }) => a(Badge, { tone: TONES[state], children: state[0] + state.slice(1).toLowerCase().replace("_", " ") })
  },
  { label: "Details", kind: "wrap", cell: ({ reason }) => reason && a(Text, { children: sentence(reason) }) }
];
function useTrace(messageId) {
  let [state, setState] = s({}), [round, setRound] = s(0);
  return y(() => {
    let stopper = new AbortController(), data;
    async function search() {
      setState({});
      do
        data = await call("TraceMessage", { messageId, nextToken: data?.nextToken }, stopper.signal), setState({ data });
      while (data.nextToken);
    }
    return search().catch((thrown) => stopper.signal.aborted || setState({ data, error: asApiError(thrown) })), () => stopper.abort();
  }, [messageId, round]), { ...state, loading: !state.data, refresh: () => setRound(round + 1) };
}
function Found({ copies, warnings, lookedAt, total, nextToken, recorded, topicArn }) {
  let all = copies.flatMap((copy) => copy.events).sort((a2, b) => a2.millis - b.millis), publish = all.find(({ state }) => state === "PUBLISHED"), events = all.filter((event) => event === publish || event.state !== "PUBLISHED"), progress = nextToken ? a($, { children: [
    a(Progress, { label: "Search", value: lookedAt, max: total }),
    " Searching: ",
    count(lookedAt),
    " of ",
    count(total)
  ] }) : `Searched ${plural(lookedAt, "message")}.`;
  return a("div", { class: "stack", children: [
    warnings.map((warning) => a(Notice, { tone: "warn", children: warning }, warning)),
    a(
      Card,
      {
        flush: !0,
        title: "Copies",
        about: topicArn && a($, { children: [
          "Published to ",
          a(Location, { location: topicArn })
        ] }),
        footer: progress,
        children: a(
          Table,
          {
            label: "Copies",
            columns: [...columns("State")],
            rows: copies,
            rowKey: (copy) => copies.indexOf(copy),
            empty: a(Empty, { icon: "search", title: nextToken ? "No copy found yet" : "No copy found", children: "A trace takes the ID from SendMessage, Publish, ReceiveMessage, PutEvents or a webhook, or a schedule's execution ID." })
          }
        )
      }
    ),
    events.length > 0 && a(Card, { flush: !0, title: "Events", children: a(
      Table,
      {
        label: "Events",
        rows: events,
        rowKey: (event) => events.indexOf(event),
        columns: [{ label: "Time", hide: "narrow", cell: ({ millis }) => moment(millis) }, ...columns("Event")]
      }
    ) }),
    !recorded && a("p", { class: "hint", children: "Copies that are gone appear only if they were recorded. Start a recording in the More menu of a queue or topic." })
  ] });
}
function Trace({ id = "", totals }) {
  let poll = useTrace(id), eventId = poll.data?.eventId;
  return a(
    Page,
    {
      title: "Message trace",
      about: a(Text, { children: id }),
      actions: a(Button, { icon: "refresh", onClick: poll.refresh, children: "Search again" }),
      children: [
        eventId && eventId !== id && a(
          Notice,
          {
            actions: a(Button, { small: !0, href: href(["trace", eventId]), children: "Trace all copies" }),
            children: [
              "This message is a copy of the event ",
              a(Text, { children: eventId }),
              "."
            ]
          }
        ),
        a(Loaded, { poll, children: (result) => a(Found, { ...result }) }),
        a(OtherAccounts, { totals, what: "This search" })
      ]
    }
  );
}
export {
  Trace
};
