import {
  Body,
  envelopeOf,
  publishedIn
} from "./shared-body.js";
import {
  named
} from "./shared-table.js";
import {
  AttributeFields,
  BodyField,
  FifoFields
} from "./shared-message-fields.js";
import {
  UNLESS_DUPLICATE,
  attributeMistake,
  fieldOf,
  fromWire,
  mayBeDuplicate,
  messageBytes,
  newId,
  toWire
} from "./shared-draft.js";
import "./shared-json.js";
import {
  $,
  ActDialog,
  Badge,
  Button,
  Card,
  Checkbox,
  Choice,
  CopyButton,
  Count,
  Dialog,
  Empty,
  ErrorNotice,
  Fact,
  Facts,
  Loaded,
  Loading,
  Notice,
  PAGE_ROWS,
  QueueField,
  RateField,
  SearchField,
  SelectField,
  Table,
  Text,
  TextField,
  Time,
  _,
  a,
  ago,
  asApiError,
  bytes,
  call,
  canRedrive,
  classes,
  clock,
  count,
  d,
  duration,
  go,
  href,
  hrefWith,
  isFifo,
  moment,
  nameOf,
  plural,
  queueArn,
  queueHref,
  queueUrl,
  s,
  sentence,
  session,
  setParams,
  topicHref,
  useAct,
  useBatches,
  useFeeders,
  useLoad,
  useMay,
  usePoll,
  useQueueRights,
  useRoute,
  y
} from "./console.js";

var SNS_SENDER = "AIDATERNNOTIFICATIONS", MOST_SHOWN = 3, isOfTarget = ({ Attributes: Attributes2 }) => /^(events|scheduler)\.amazonaws\.com$/.test(Attributes2.SenderId ?? "");
function FailedTarget({ message }) {
  let text = (name) => message.MessageAttributes[name]?.StringValue ?? "", [sender, item] = text("RULE_ARN") ? ["Rule", "event"] : ["Schedule", "occurrence"];
  return a(Notice, { tone: "warn", children: a("div", { class: "stack tight", children: [
    a("strong", { children: [
      "A ",
      sender.toLowerCase(),
      " could not deliver this ",
      item,
      "."
    ] }),
    a(Facts, { children: [
      a(Fact, { label: sender, children: named(text("RULE_ARN") || text("SCHEDULE_ARN")) }),
      a(Fact, { label: "Target", children: named(text("TARGET_ARN")) }),
      a(Fact, { label: "Error", children: a(Text, { children: text("ERROR_MESSAGE") }) })
    ] })
  ] }) });
}
function FailedDelivery({ queue, message }) {
  let { SenderId, DeadLetterQueueSourceArn } = message.Attributes, feeders = useFeeders(queue);
  if (isOfTarget(message) && message.MessageAttributes.TARGET_ARN && !DeadLetterQueueSourceArn)
    return a(FailedTarget, { message });
  if (!feeders || SenderId !== SNS_SENDER || DeadLetterQueueSourceArn) return null;
  let unsubscribe = envelopeOf(message.Body ?? "")?.UnsubscribeURL, own = typeof unsubscribe == "string" && new URLSearchParams(unsubscribe.split("?")[1]).get("SubscriptionArn"), possible = feeders.filter((each) => each.subscriptionArn && (!own || each.subscriptionArn === own)), failed = possible.filter((each) => each.kind === "DEAD_LETTERS");
  return possible.length === 0 ? a(FailedMember, { messageId: message.MessageId ?? "" }) : failed.length === 0 ? null : a(Notice, { tone: "warn", children: a("div", { class: "stack tight", children: [
    a("strong", { children: possible.length === 1 ? "A subscription could not deliver this message." : "This raw message does not name its subscription. These subscriptions use this dead-letter queue:" }),
    failed.slice(0, MOST_SHOWN).map((each) => a(Subscription, { link: each }, each.subscriptionArn)),
    failed.length > MOST_SHOWN && a("p", { children: [
      "and ",
      failed.length - MOST_SHOWN,
      " more"
    ] })
  ] }) });
}
function FailedMember({ messageId }) {
  let copy = usePoll("TraceMessage", { messageId }, { everyMillis: 0 }).data?.copies[0];
  return copy?.state !== "DEAD_LETTERED" ? null : a(Notice, { tone: "warn", children: a(Text, { children: sentence(copy.reason) }) });
}
function FailedFunction({ messageId }) {
  let { data } = usePoll("TraceMessage", { messageId }, { everyMillis: 0 }), failure = data?.copies[0]?.events.findLast(({ state }) => state === "FAILED");
  return failure ? a(Notice, { tone: "warn", children: [
    "Last error: ",
    a(Text, { children: failure.reason }),
    " (",
    a(Time, { millis: failure.millis }),
    ")"
  ] }) : null;
}
function Subscription({ link: { place, subscriptionArn } }) {
  let request = useMay(place.arn, ["sns:ListSubscriptionsByTopic"])("sns:ListSubscriptionsByTopic") ? { topicArn: place.arn } : void 0, row = usePoll("ListSubscriptionFigures", request).data?.subscriptions.find(
    ({ arn }) => arn === subscriptionArn
  );
  return a(Facts, { children: [
    a(Fact, { label: "Topic", children: a("a", { href: topicHref(place.name), children: place.name }) }),
    a(Fact, { label: row ? "Endpoint" : "Subscription", children: a(Text, { children: row?.endpoint ?? subscriptionArn }) }),
    row?.queueGone && a(Fact, { label: "Status", children: "The queue does not exist" }),
    row?.lastFailure && a(Fact, { label: "Latest error", children: [
      a(Text, { children: row.lastFailureDetail || row.lastFailure }),
      " (",
      a(Time, { millis: row.lastFailureMillis }),
      !row.failing && "; the endpoint has recovered since",
      ")"
    ] })
  ] });
}

var PREVIEW_BYTES = 640, HEAVY_BYTES = 4 * 1048576, rowsOf = (messages) => messages.flatMap(
  ({ peeked, sizeBytes }) => peeked?.message ? [{ ...peeked, message: { MessageId: "", Body: "", ...peeked.message }, sizeBytes }] : []
), glance = ({ queueUrl: queueUrl2, part }, at, signal) => call("BrowseMessages", { queueUrl: queueUrl2, part, previewBytes: PREVIEW_BYTES, ...at }, signal);
async function begin(question, signal) {
  let { messages, ...answer } = await glance(question, { newestFirst: !0, maxMessages: 1 }, signal);
  return {
    ...answer,
    rows: [],
    lookedAt: 0,
    next: question.beyond ?? 0,
    newest: rowsOf(messages)[0]?.number ?? 0,
    newer: 0,
    manyNewer: !1
  };
}
async function extend(question, page, signal) {
  let { messages, ...answer } = await glance(
    question,
    { ...question, beyond: page.next, maxMessages: PAGE_ROWS - page.rows.length },
    signal
  ), rows = [...page.rows, ...rowsOf(messages)];
  return {
    ...page,
    ...answer,
    rows,
    lookedAt: page.lookedAt + answer.lookedAt,
    newest: Math.max(page.newest, ...rows.map((row) => row.number))
  };
}
async function renew(question, page, signal) {
  let numbers = page.rows.filter((row) => row.state !== "GONE").map((row) => row.number), [shown, newer] = await Promise.all([
    numbers.length ? glance(question, { numbers }, signal) : void 0,
    page.manyNewer ? void 0 : glance(question, { beyond: page.newest, previewBytes: 1 }, signal)
  ]), now = new Map(rowsOf(shown?.messages ?? []).map((row) => [row.number + row.message.MessageId, row])), { total, activeParts } = shown ?? newer ?? page;
  return {
    ...page,
    ...newer && { newer: newer.messages.length, manyNewer: newer.next > 0 },
    total,
    activeParts,
    rows: page.rows.map((row) => now.get(row.number + row.message.MessageId) ?? { ...row, state: "GONE" })
  };
}
async function filledPart(queueUrl2, parts, signal) {
  for (let part of parts)
    if ((await glance({ queueUrl: queueUrl2, part }, { numbers: [1] }, signal)).total) return part;
}
var otherParts = (page, part) => page?.activeParts.filter((each) => each !== part) ?? [], isUnfinished = (page) => page.next > 0 && page.rows.length < PAGE_ROWS;
async function fill(question, from, signal, tell) {
  let page = from ?? await begin(question, signal), isSought = (row) => row.message.MessageId === question.contains;
  do
    page = await extend(question, page, signal), tell(page);
  while (isUnfinished(page) && !document.hidden && !page.rows.some(isSought));
}
function useScan(question) {
  let key = JSON.stringify(question), [progress, setProgress] = s({ running: !0 }), scan = _({ stopper: new AbortController(), fresh: !0 }), note = (part) => setProgress((old) => ({ ...old, ...part }));
  function run(from) {
    scan.current.stopper.abort(), scan.current = { stopper: new AbortController(), fresh: !0 };
    let { signal } = scan.current.stopper;
    note({ running: !0, error: void 0 }), fill(question, from, signal, (page2) => signal.aborted || note({ key, page: page2 })).then(
      () => signal.aborted || note({ running: !1 }),
      (thrown) => signal.aborted || note({ running: !1, error: asApiError(thrown) })
    );
  }
  d(() => (run(), () => scan.current.stopper.abort()), [key]);
  let { page, running, error } = progress, current = progress.key === key;
  async function keepFresh(signal) {
    let { fresh } = scan.current;
    if (scan.current.fresh = !1, fresh) return;
    if (error || !page || !current) return run();
    let renewed = await renew(question, page, signal);
    return signal.aborted ? void 0 : page.rows.length === 0 && !question.contains && !question.state && !question.beyond && renewed.newer ? run() : note({ page: renewed });
  }
  let heavy = page && page.rows.reduce((sum, row) => sum + row.sizeBytes, 0) > HEAVY_BYTES, refused = error && error.status >= 400 && error.status < 429, poll = useLoad(running || refused ? void 0 : key, keepFresh, { everyMillis: heavy ? 6e4 : void 0 });
  function stop() {
    scan.current.stopper.abort(), note({ running: !1 });
  }
  return {
    data: current || !error ? page : void 0,
    error: error ?? poll.error,
    loading: !current,
    running,
    stop,
    refresh: () => run(),
    goOn: () => run(page)
  };
}

var MOST_SENDS = 100, draftOf = (message) => ({
  body: message?.Body ?? "",
  attributes: fromWire(message?.MessageAttributes ?? {}),
  group: message?.Attributes.MessageGroupId ?? "",
  trace: message?.Attributes.AWSTraceHeader,
  deduplicationId: newId(),
  delay: "",
  times: "1",
  lines: !1,
  keep: !0
}), bodiesOf = ({ body, lines }) => lines && body.trim() ? body.split(/\r?\n/).filter(Boolean) : [body], countOf = (draft) => bodiesOf(draft).length * (Number(draft.times) || 1);
function sendsOf(draft, fifo) {
  let length = countOf(draft), mistake = length > MOST_SENDS ? `You can send at most ${MOST_SENDS} messages at a time.` : attributeMistake(draft.attributes);
  if (mistake) throw new Error(mistake);
  let bodies = bodiesOf(draft);
  return Array.from({ length }, (_2, at) => ({
    MessageBody: bodies[at % bodies.length],
    MessageAttributes: toWire(draft.attributes),
    MessageSystemAttributes: draft.trace ? { AWSTraceHeader: { DataType: "String", StringValue: draft.trace } } : void 0,
    MessageGroupId: draft.group || void 0,
    MessageDeduplicationId: fifo && draft.deduplicationId ? draft.deduplicationId + (length > 1 ? `-${at + 1}` : "") : void 0,
    DelaySeconds: draft.delay ? Number(draft.delay) : void 0
  }));
}

var LARGEST_BYTES = 1048576;
async function newestNumber(name) {
  let request = { queueUrl: queueUrl(name), newestFirst: !0, maxMessages: 1, previewBytes: 1 }, page = await call("BrowseMessages", request).catch(() => {
  });
  return page?.parts === 1 && page.messages[0]?.peeked?.number || 0;
}
var unsent;
function useSending(name, like) {
  let key = [session.account, session.name, name, like?.MessageId].join(), [draft, setDraft] = s(() => unsent?.key === key ? unsent.draft : draftOf(like)), [sent, setSent] = s(), newest = _(draft), answeredIds = _(new Set()).current;
  function change(part) {
    newest.current = { ...newest.current, ...part }, unsent = { key, draft: newest.current }, setDraft(newest.current);
  }
  async function send(to, mayLook) {
    setSent(void 0);
    let sends = sendsOf(draft, to.endsWith(".fifo")), unsure = mayBeDuplicate(to, draft.deduplicationId), before = unsure && mayLook ? await newestNumber(to) : 0, duplicates = 0;
    for (let [at, each] of sends.entries()) {
      let last = await call("SendMessage", { ...each, QueueUrl: queueUrl(to) }), isDuplicate = answeredIds.has(last.MessageId) || Number(last.SequenceNumber) <= before;
      answeredIds.add(last.MessageId), duplicates += Number(isDuplicate), setSent({ to, count: at + 1, of: sends.length, millis: Date.now(), last, duplicates, isDuplicate, unsure });
    }
    let untouched = newest.current === draft;
    change({
      deduplicationId: draft.deduplicationId && newId(),
      ...untouched && !draft.keep && { body: "", attributes: [] }
    }), untouched && (unsent = void 0);
  }
  return { draft, change, sent, send };
}
function SendDialog({ name, like, onClose }) {
  let { draft, change, sent, send } = useSending(name, like), [to, setTo] = s(nameOf(like?.Attributes.DeadLetterQueueSourceArn ?? name)), { run, busy, error } = useAct(), mayLook = useMay(queueArn(to), ["sqs:ReceiveMessage"])("sqs:ReceiveMessage");
  d(() => {
    document.querySelector(":modal [role=alert]")?.scrollIntoView({ block: "center" });
  }, [error]);
  let field = fieldOf(error?.message), count2 = countOf(draft), footer = a($, { children: [
    a("div", { class: "message-sent", "aria-live": "polite", "aria-busy": busy, children: sent && a(SentNotice, { sent, mayLook, onLook: onClose }) }),
    !field && a(ErrorNotice, { error }),
    a("div", { class: "grow", children: a(Checkbox, { label: "Keep contents after sending", value: draft.keep, onChange: (keep) => change({ keep }) }) }),
    a(Button, { kind: "primary", icon: "send", submit: !0, busy, children: count2 > 1 ? `Send ${plural(count2, "message")}` : "Send" })
  ] });
  return a(
    Dialog,
    {
      wide: !0,
      title: `Send to ${to}`,
      onClose,
      onSubmit: () => run(() => send(to, mayLook)),
      footer,
      children: [
        like && a(Copying, { name, like, to, onChange: setTo }),
        a(Contents, { to, draft, change, errors: field ? { [field]: error?.message } : {} })
      ]
    }
  );
}
function Copying({
  name,
  like,
  to,
  onChange
}) {
  let source = nameOf(like.Attributes.DeadLetterQueueSourceArn ?? "");
  return a("div", { class: "row", children: [
    source && a(
      Choice,
      {
        label: "Send to",
        options: [
          [source, `Source queue (${source})`],
          [name, `This queue (${name})`]
        ],
        value: to,
        onChange
      }
    ),
    a("p", { class: "hint", children: "This sends a new message. The original stays in the queue." })
  ] });
}
function Contents(props) {
  let { to, draft, change, errors } = props, may = useMay(queueArn(to), ["sqs:GetQueueAttributes"]), request = { QueueUrl: queueUrl(to), AttributeNames: ["MaximumMessageSize"] }, { data } = usePoll("GetQueueAttributes", may("sqs:GetQueueAttributes") ? request : void 0, {
    everyMillis: 0
  });
  return a($, { children: [
    a("div", { class: "stack tight", children: [
      a(
        BodyField,
        {
          value: draft.body,
          onChange: (body) => change({ body }),
          error: errors.body,
          bytes: messageBytes(draft.body, draft.attributes),
          limitBytes: Number(data?.Attributes.MaximumMessageSize ?? LARGEST_BYTES)
        }
      ),
      a(
        Checkbox,
        {
          label: "Send each line as a separate message",
          value: draft.lines,
          onChange: (lines) => change({ lines })
        }
      )
    ] }),
    a(
      AttributeFields,
      {
        attributes: draft.attributes,
        onChange: (attributes) => change({ attributes }),
        error: errors.attributes
      }
    ),
    a("div", { class: "message-options", children: [
      a(Options, { ...props }),
      a(
        TextField,
        {
          label: "Copies",
          type: "number",
          min: 1,
          max: MOST_SENDS,
          hint: `1 to ${MOST_SENDS}.`,
          value: draft.times,
          onChange: (times) => change({ times })
        }
      )
    ] })
  ] });
}
function Options({ to, draft, change, errors }) {
  let onGroup = (group) => change({ group });
  return to.endsWith(".fifo") ? a(
    FifoFields,
    {
      group: draft.group,
      onGroup,
      groupError: errors.group,
      deduplicationId: draft.deduplicationId,
      onDeduplicationId: (deduplicationId) => change({ deduplicationId }),
      deduplicationError: errors.deduplicationId
    }
  ) : a("div", { class: "fields", children: [
    a(
      TextField,
      {
        label: "Delay in seconds",
        type: "number",
        min: 0,
        hint: "0 to 900. Leave empty to use the queue's delivery delay.",
        error: errors.delay,
        value: draft.delay,
        onChange: (delay) => change({ delay })
      }
    ),
    a(
      TextField,
      {
        label: "Message group ID",
        hint: "Optional. Enables fair queuing, so that a busy group does not delay other groups.",
        error: errors.group,
        value: draft.group,
        onChange: onGroup
      }
    )
  ] });
}
function SentNotice({ sent, mayLook, onLook }) {
  let { to, count: count2, of, millis, last, duplicates, isDuplicate, unsure } = sent, stored = count2 - duplicates;
  function look() {
    onLook(), go(queueHref(to, "messages", { order: "newest", q: last.MessageId, seek: !0 }));
  }
  return a(
    Notice,
    {
      tone: duplicates ? "warn" : count2 === of ? "ok" : "info",
      actions: mayLook && a(Button, { small: !0, onClick: look, children: isDuplicate ? "View earlier message" : "View message" }),
      children: [
        stored ? `Sent ${of > 1 ? `${stored} of ${of} ` : ""}at ${clock(millis)}.` : "Nothing was stored.",
        " ",
        duplicates > 0 ? `The queue dropped ${plural(duplicates, "duplicate")}.` : unsure && UNLESS_DUPLICATE,
        a("p", { class: "hint", children: [
          "Message ID ",
          last.MessageId,
          last.SequenceNumber && `, sequence number ${last.SequenceNumber}`
        ] })
      ]
    }
  );
}

function State({ row }) {
  let left = duration(Math.ceil(row.hiddenMillis / 1e3), 1);
  switch (row.state) {
    case "IN_FLIGHT":
      return a(Badge, { tone: "info", children: [
        "in flight, ",
        left
      ] });
    case "DELAYED":
      return a(Badge, { children: [
        "delayed, ",
        left
      ] });
    case "GONE":
      return a("span", { class: "message-gone", children: "removed" });
    case "VISIBLE":
    case "STATE_UNSPECIFIED":
      return a("span", { class: "muted", children: "ready" });
  }
}

var DIALOGS = { redrive: RedriveDialog, move: MoveDialog, delete: DeleteDialog }, AS_NEW = "Moved messages get a new message ID, and their receive count is reset.", SUBSCRIPTION = "the subscription", TARGET = "the failed target", isQueue = (source) => source !== SUBSCRIPTION && source !== TARGET, sourcesOf = ({ rows, forSubscriptions }) => rows.map(({ message }) => {
  let { DeadLetterQueueSourceArn = "", SenderId } = message.Attributes;
  return DeadLetterQueueSourceArn || !forSubscriptions ? nameOf(DeadLetterQueueSourceArn) : SenderId === SNS_SENDER ? SUBSCRIPTION : isOfTarget(message) ? TARGET : "";
}).filter(Boolean);
function useHasFailedTarget({ view, rows, forSubscriptions }) {
  let row = forSubscriptions ? void 0 : rows.find(({ message }) => isOfTarget(message)), request = row && { queueUrl: queueUrl(view.name), part: view.part, numbers: [row.number] }, { data } = usePoll("BrowseMessages", request, { everyMillis: 0 });
  return rowsOf(data?.messages ?? []).some(({ message }) => message.MessageAttributes.TARGET_ARN);
}
function TakeOutButtons({ what, ...given }) {
  let hasFailedTarget = useHasFailedTarget(given), selected = { ...given, forSubscriptions: given.forSubscriptions || hasFailedTarget }, [act, setAct] = s(), Asking = act && DIALOGS[act];
  return a($, { children: [
    sourcesOf(selected).length > 0 && a(Button, { small: !0, icon: "redrive", label: `Redrive ${what}`, onClick: () => setAct("redrive"), children: "Redrive" }),
    a(Button, { small: !0, icon: "arrow", label: `Move ${what}`, onClick: () => setAct("move"), children: "Move" }),
    a(Button, { small: !0, icon: "trash", label: `Delete ${what}`, onClick: () => setAct("delete"), children: "Delete" }),
    Asking && a(Asking, { ...selected, onClose: () => setAct(void 0) })
  ] });
}
async function takeOut({ view, rows, onTaken }, to, inFlight = !1) {
  let { taken, skipped } = await call("TakeOut", {
    queueUrl: queueUrl(view.name),
    part: view.part,
    to,
    inFlight,
    numbers: rows.map((row) => row.number),
    messageIds: rows.map((row) => row.message.MessageId)
  });
  return onTaken(skipped), `${skipped.length ? `${taken.length} of ` : ""}${plural(taken.length + skipped.length, "message")}`;
}
function useInFlight(selected) {
  let { rows } = selected, [inFlight, setInFlight] = s(rows.length === 1), going = rows.filter(({ state }) => inFlight || state !== "IN_FLIGHT"), left = rows.length - going.length;
  return { box: a($, { children: [
    a(
      Checkbox,
      {
        label: "Include messages in flight",
        hint: "A consumer may still be processing them.",
        value: inFlight,
        onChange: setInFlight
      }
    ),
    left > 0 && a(Notice, { tone: "warn", children: [
      plural(left, "message is", "messages are"),
      " in flight, and will stay."
    ] })
  ] }), take: (to) => takeOut({ ...selected, rows: going }, to, inFlight), none: going.length === 0, many: plural(going.length, "message") };
}
function RedriveDialog(props) {
  let sources = [...new Set(sourcesOf(props))], to = sources.length === 1 ? sources[0] : sources.every(isQueue) ? plural(sources.length, "queue") : "their sources", many = plural(sourcesOf(props).length, "message"), queues = sources.filter(isQueue).join(", ");
  return a(
    ActDialog,
    {
      title: "Redrive messages",
      button: `Redrive ${many} to ${to}`,
      onClose: props.onClose,
      act: async () => `Moved ${await takeOut(props, "source")} back to ${to}.`,
      children: [
        queues && a("p", { class: "muted", children: [
          AS_NEW,
          " In-flight messages are skipped."
        ] }),
        queues && a("p", { children: [
          "Each message returns to its source queue: ",
          a("b", { children: queues }),
          "."
        ] }),
        sources.includes(SUBSCRIPTION) && a("p", { children: "A message that a subscription could not deliver goes to that subscription again, and to no other." }),
        sources.includes(TARGET) && a("p", { children: "An event or occurrence goes to the target at which it failed, and to no other." })
      ]
    }
  );
}
function MoveDialog(props) {
  let [to, setTo] = s(""), { box, take, none, many } = useInFlight(props), { name } = props.view, fifo = name.endsWith(".fifo");
  return a(
    ActDialog,
    {
      title: "Move messages",
      button: `Move ${many}${to && ` to ${to}`}`,
      disabled: none || !/^[\w.-]+$/.test(to),
      onClose: props.onClose,
      act: async () => `Moved ${await take(queueUrl(to))} to ${to}.`,
      children: [
        a(
          QueueField,
          {
            label: "Destination queue",
            autofocus: !0,
            hint: `The name of another ${fifo ? "FIFO" : "standard"} queue.`,
            fits: (other) => other !== name && other.endsWith(".fifo") === fifo,
            value: to,
            onChange: (typed) => setTo(typed.trim())
          }
        ),
        box,
        a("p", { class: "muted", children: AS_NEW }),
        a("p", { children: [
          "This moves ",
          many,
          " from ",
          a("b", { children: name }),
          " to",
          " ",
          a("b", { children: a(Text, { children: to || "the destination queue" }) }),
          "."
        ] })
      ]
    }
  );
}
function DeleteDialog(props) {
  let { box, take, none, many } = useInFlight(props);
  return a(
    ActDialog,
    {
      danger: !0,
      title: "Delete messages",
      disabled: none,
      button: `Permanently delete ${many}`,
      onClose: props.onClose,
      act: async () => `Deleted ${await take("nowhere")}.`,
      children: [
        box,
        a("p", { children: [
          "This deletes ",
          many,
          " from ",
          a("b", { children: props.view.name }),
          " and cannot be undone."
        ] })
      ]
    }
  );
}
function Skipped({ messages, onClose }) {
  let numbers = (why) => messages.filter((each) => each.why === why).map((each) => each.number);
  return a(
    Notice,
    {
      tone: "warn",
      alert: !0,
      actions: a(Button, { small: !0, onClick: onClose, children: "Dismiss" }),
      children: [...new Set(messages.map((each) => each.why))].map((why) => a("p", { children: [
        "Skipped message ",
        numbers(why).join(", "),
        ": ",
        why,
        "."
      ] }, why))
    }
  );
}

function usePanel(number) {
  let panel = _(null);
  function close() {
    setParams({ message: 0 }), requestAnimationFrame(() => document.getElementById(`message-${number}`)?.focus());
  }
  return d(() => {
    panel.current?.focus();
    let pressed = ({ key }) => key === "Escape" && !document.querySelector(":modal, :popover-open") && close();
    return addEventListener("keydown", pressed), () => removeEventListener("keydown", pressed);
  }, []), { panel, close };
}
function useMessage({ name, part, open }) {
  let seen = _(null);
  async function load(signal) {
    let { messages } = await call("BrowseMessages", { queueUrl: queueUrl(name), part, numbers: [open] }, signal);
    return seen.current = rowsOf(messages)[0] ?? (seen.current && { ...seen.current, state: "GONE" }), seen.current;
  }
  return useLoad("message", load, { everyMillis: 0 });
}
function Detail({
  view,
  listed,
  figures,
  maySend,
  mayTake,
  onTaken
}) {
  let { name, part, open } = view, { panel, close } = usePanel(open), poll = useMessage(view), [sending, setSending] = s(!1), [skipped, setSkipped] = s([]), row = poll.data;
  function taken(left) {
    setSkipped(left), onTaken(), left.length === 0 && close();
  }
  let actions = a($, { children: [
    row && maySend && a(Button, { small: !0, icon: "send", onClick: () => setSending(!0), children: "Send again" }),
    row && mayTake && (listed ?? row).state !== "GONE" && a(
      TakeOutButtons,
      {
        what: "this message",
        view,
        rows: [{ ...row, state: (listed ?? row).state }],
        forSubscriptions: figures?.forSubscriptions,
        onTaken: taken
      }
    ),
    row && a(
      CopyButton,
      {
        icon: "link",
        label: "Copy link",
        text: new URL(queueHref(name, "messages", { part, message: open }), location.href).href
      }
    ),
    a(Button, { kind: "quiet", small: !0, icon: "close", label: "Close message", onClick: close })
  ] });
  return a("div", { class: "message-detail", ref: panel, tabIndex: -1, children: [
    a(Card, { title: `Message ${open}`, actions, children: [
      skipped.length > 0 && a(Skipped, { messages: skipped, onClose: () => setSkipped([]) }),
      a(Loaded, { poll, children: () => row ? a($, { children: [
        (figures?.takesDeadLetters || row.message.MessageAttributes.TARGET_ARN) && a(FailedDelivery, { queue: name, message: row.message }),
        row.message.Attributes.DeadLetterQueueSourceArn && a(FailedFunction, { messageId: row.message.MessageId }),
        a(Body, { body: row.message.Body, fileName: `message-${open}.txt` }, row.message.MessageId),
        a(Attributes, { row }),
        a(Past, { row: listed ?? row, trace: row.message.Attributes.AWSTraceHeader, figures })
      ] }) : a(Empty, { icon: "message", title: `Message ${open} is no longer in the queue`, children: "It was deleted or moved, or it has expired." }) })
    ] }),
    sending && row && a(SendDialog, { name, like: row.message, onClose: () => setSending(!1) })
  ] });
}
function Attributes({ row }) {
  let attributes = fromWire(row.message.MessageAttributes);
  return attributes.length === 0 ? null : a("div", { class: "stack tight", children: [
    a("h3", { children: "Attributes" }),
    a(Facts, { children: attributes.map(({ name, type, value }) => a(Fact, { label: a(Text, { children: name }), children: [
      a("code", { children: a(Text, { children: value }) }),
      " ",
      a("span", { class: "unit", children: a(Text, { children: type }) })
    ] }, name)) })
  ] });
}
function Past({ row, trace, figures }) {
  let { Attributes: known, MessageId } = row.message, source = nameOf(known.DeadLetterQueueSourceArn ?? ""), receives = Number(known.ApproximateReceiveCount), next = !source && figures?.deadLetterQueue, moments = { Sent: known.SentTimestamp, "First received": known.ApproximateFirstReceiveTimestamp }, names = {
    "Message ID": MessageId,
    "Message group ID": known.MessageGroupId,
    "Deduplication ID": known.MessageDeduplicationId,
    "Sequence number": known.SequenceNumber,
    Sender: known.SenderId === SNS_SENDER ? `SNS topic (${SNS_SENDER})` : known.SenderId,
    "Trace header": trace
  };
  return a("div", { class: "stack tight", children: [
    a("h3", { children: "Details" }),
    a(Facts, { children: [
      a(Fact, { label: "State", children: a(State, { row }) }),
      source && a(Fact, { label: "Source queue", children: a("a", { href: queueHref(source), children: source }) }),
      a(Fact, { label: "Receive count", children: next ? a($, { children: [
        count(receives),
        " of ",
        count(figures.maxReceives),
        ", then it moves to",
        " ",
        a("a", { href: queueHref(next, "messages"), children: next })
      ] }) : count(receives) }),
      Object.entries(moments).map(
        ([label, millis]) => millis && a(Fact, { label, children: [
          moment(Number(millis)),
          " ",
          a("span", { class: "unit", children: ago(Number(millis)) })
        ] }, label)
      ),
      a(Fact, { label: "History", children: a("a", { href: href(["trace", MessageId]), children: "Trace" }) }),
      a(Fact, { label: "Size", children: bytes(row.sizeBytes) }),
      Object.entries(names).map(
        ([label, text]) => text && a(Fact, { label, children: a("code", { children: a(Text, { children: text }) }) }, label)
      )
    ] })
  ] });
}

var STATES = [
  ["", "All"],
  ["VISIBLE", "Ready"],
  ["IN_FLIGHT", "In flight"],
  ["DELAYED", "Delayed"]
], whole = (text = "") => /^\d{1,15}$/.test(text) ? Number(text) : 0, viewOf = (name, params) => ({
  name,
  part: whole(params.part),
  /** The user chose the part, so it stays even if it is empty. */
  stay: !!params.stay,
  search: params.q ?? "",
  state: STATES.find(([state]) => state === params.state)?.[0] ?? "",
  newestFirst: params.order === "newest",
  /** The page begins after this number or, with `back`, ends before it. */
  from: whole(params.from),
  back: !!params.back,
  /** The number of the message that is open. */
  open: whole(params.message),
  /** Opens the first that is found, in whichever part. */
  seek: !!params.seek
}), ask = (params, how) => setParams({ from: 0, back: !1, seek: !1, ...params }, how);

function Sent({ millis }) {
  let today = moment(millis).slice(0, 10) === moment(Date.now()).slice(0, 10);
  return a(Time, { millis, children: today ? clock(millis, "millis") : moment(millis).slice(0, 16) });
}
function Preview({ body }) {
  let published = publishedIn(body);
  return a($, { children: [
    published !== void 0 && a("span", { title: "Shown without its SNS envelope", children: [
      a(Badge, { children: "SNS" }),
      " "
    ] }),
    a("code", { children: a(Text, { children: (published ?? body).replace(/[ \t\r\n]+/g, " ") }) })
  ] });
}
var columnsOf = ({ open, name }) => [
  {
    label: "No.",
    kind: "number",
    cell: ({ number }) => a("a", { class: "name", id: `message-${number}`, "aria-label": `Message ${number}`, href: hrefWith({ message: number }), children: number })
  },
  !open && {
    label: "Sent",
    hide: "narrow",
    cell: ({ message }) => a(Sent, { millis: Number(message.Attributes.SentTimestamp) })
  },
  {
    label: "State",
    cell: (row) => a("div", { class: "message-state", children: a(State, { row }) })
  },
  !open && name.endsWith(".fifo") && {
    label: "Group",
    hide: "medium",
    cell: ({ message }) => a("div", { class: "cut message-group", children: message.Attributes.MessageGroupId })
  },
  !open && {
    label: "Receives",
    kind: "number",
    hide: "narrow",
    cell: ({ message }) => a(Count, { value: Number(message.Attributes.ApproximateReceiveCount) })
  },
  !open && { label: "Size", kind: "number", hide: "narrow", cell: (row) => bytes(row.sizeBytes) },
  {
    label: "Body",
    kind: "fill",
    cell: ({ message }) => a(Preview, { body: message.Body })
  }
];
function List({
  mayTake,
  maySend,
  forSubscriptions,
  ...shown
}) {
  let { view, scan, page } = shown, [ids, setIds] = s([]), [skipped, setSkipped] = s([]), rows = page.rows.toSorted((one, other) => (one.number - other.number) * (view.newestFirst ? -1 : 1)), selected = rows.filter((row) => row.state !== "GONE" && ids.includes(row.message.MessageId)), selection = {
    keys: selected.map((row) => row.number),
    allows: (row) => row.state !== "GONE",
    onChange: (keys) => setIds(rows.filter((row) => keys.includes(row.number)).map((row) => row.message.MessageId))
  };
  function taken(left) {
    setSkipped(left), setIds([]), scan.refresh();
  }
  return a($, { children: [
    skipped.length > 0 && a(Skipped, { messages: skipped, onClose: () => setSkipped([]) }),
    page.incomplete && a(Notice, { tone: "warn", children: "This list may be incomplete because many messages were deleted recently. Try again later, or reverse the sort order." }),
    a("div", { class: "card", children: [
      (page.total > 0 || rows.length > 0) && a("header", { children: selected.length > 0 ? a($, { children: [
        a("strong", { children: [
          selected.length,
          " selected"
        ] }),
        a("div", { class: "row end", children: a(
          TakeOutButtons,
          {
            what: "selected",
            view,
            rows: selected,
            forSubscriptions,
            onTaken: taken
          }
        ) })
      ] }) : a(Tally, { ...shown }) }),
      a(
        Table,
        {
          label: "Messages",
          columns: columnsOf(view),
          rows,
          rowKey: (row) => row.number,
          current: view.open,
          selection: mayTake ? selection : void 0,
          empty: a(Nothing, { ...shown, maySend })
        }
      ),
      a(Pages, { view, rows, more: page.next > 0 && !isUnfinished(page) })
    ] })
  ] });
}
function Tally({ view, scan, page }) {
  let total = Math.max(page.total, page.lookedAt), listed = page.rows.filter((row) => row.state !== "GONE").length, some = listed < page.total ? `${count(listed)} of ` : "";
  return a($, { children: [
    a("strong", { children: view.search || view.state ? `Searched ${count(page.lookedAt)} of ${count(total)}, found ${count(page.rows.length)}` : some + plural(page.total, "message") }),
    otherParts(page, view.part).length > 0 && a("span", { class: "muted", children: "in this part of the queue" }),
    isUnfinished(page) && !scan.loading && a(Button, { small: !0, onClick: scan.running ? scan.stop : scan.goOn, children: scan.running ? "Stop" : "Continue" }),
    !view.open && a("span", { class: "end muted hide-narrow", children: "Viewing does not receive messages or change their receive count." })
  ] });
}
function Nothing({ view, page, maySend }) {
  if (page.next || page.incomplete) return a(Empty, { icon: "search", title: "Nothing found so far" });
  if (view.from)
    return a(Empty, { icon: "message", title: "No more messages", actions: a(Button, { onClick: () => ask({}), children: "First page" }) });
  let others = otherParts(page, view.part).sort((one, other) => one - other), part = others.find((each) => each > view.part) ?? others[0], elsewhere = part !== void 0 && a(Button, { onClick: () => ask({ part, stay: !0, message: 0 }), children: [
    "View part ",
    part
  ] });
  return view.search || view.state ? a(
    Empty,
    {
      icon: "search",
      title: "No matching messages",
      actions: a($, { children: [
        elsewhere,
        a(Button, { onClick: () => ask({ q: "", state: "" }), children: "Show all messages" })
      ] }),
      children: view.search && a($, { children: [
        "Search for text in bodies and attributes, or for a JSON value such as ",
        a("code", { children: "order.id = 17" }),
        ". Deleted messages cannot be found."
      ] })
    }
  ) : a(
    Empty,
    {
      icon: "message",
      title: elsewhere ? "No messages in this part" : "No messages",
      actions: elsewhere || maySend && a(Button, { icon: "send", href: hrefWith({ act: "send" }), children: "Send a message" }),
      children: "Messages appear here from when they are sent until a consumer deletes them."
    }
  );
}
function Pages({ view, rows, more }) {
  let [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last || !(more || view.from)) return null;
  let [before, after] = view.back ? [more, !0] : [view.from > 0, more];
  function turn(from, back) {
    ask({ from, back }), scrollTo(0, 0);
  }
  return a("footer", { children: [
    a("span", { class: "muted", children: [
      "No. ",
      first.number,
      " to ",
      last.number
    ] }),
    a("div", { class: "row end", children: [
      a(Button, { small: !0, busy: !before, onClick: () => turn(first.number, !0), children: view.newestFirst ? "Newer" : "Older" }),
      a(Button, { small: !0, busy: !after, onClick: () => turn(last.number, !1), children: view.newestFirst ? "Older" : "Newer" })
    ] })
  ] });
}

var ACTS = [
  ["redrive", "Redrive"],
  ["move", "Move"],
  ["delete", "Delete"]
];
function useTally(name, contains) {
  let [shown, setShown] = s({ matches: 0, lookedAt: 0 });
  async function tally(signal) {
    let sum = { matches: 0, lookedAt: 0 }, incomplete = !1;
    for (let part = 0, parts = 1; part < parts; part++) {
      let beyond = 0;
      do {
        let request = { queueUrl: queueUrl(name), part, beyond, contains, countOnly: !0 }, page = await call("BrowseMessages", request, signal);
        sum.matches += page.matches, sum.lookedAt += page.lookedAt, incomplete ||= page.incomplete, [parts, beyond] = [page.parts, page.next], setShown({ ...sum });
      } while (beyond > 0);
    }
    setShown({ ...sum, ended: incomplete ? "incomplete" : "whole" });
  }
  return y(() => {
    let stop = new AbortController();
    return tally(stop.signal).catch((thrown) => setShown((old) => ({ ...old, error: asApiError(thrown) }))), () => stop.abort();
  }, [name, contains]), shown;
}
function MatchesDialog({ name, search, figures, onClose }) {
  let [kind, setKind] = s(canRedrive(figures) ? "redrive" : "move"), [other, setOther] = s(""), [perSecond, setPerSecond] = s(""), [inFlight, setInFlight] = s(!1), { matches, lookedAt, ended, error } = useTally(name, search), batches = useBatches(name, search), inBatches = kind === "redrive" && figures?.forSubscriptions, many = plural(matches, "message");
  async function act() {
    return inBatches ? batches.run("source", Number(perSecond)) : (await call("MoveMatches", {
      queueUrl: queueUrl(name),
      where: search,
      to: { redrive: "source", move: queueUrl(other), delete: "nowhere" }[kind],
      perSecond: Number(perSecond),
      inFlight: inFlight && kind !== "redrive"
    }), `Started to ${kind} ${many}.`);
  }
  let button = {
    redrive: `Redrive ${many}`,
    move: `Move ${many}${other && ` to ${other}`}`,
    delete: `Permanently delete ${many}`
  }[kind];
  return a(
    ActDialog,
    {
      title: `All matches in ${name}`,
      button,
      danger: kind === "delete",
      disabled: ended !== "whole" || matches === 0 || kind === "move" && !other,
      act,
      onClose,
      children: [
        a("p", { children: [
          ended ? "" : "Counting… ",
          a("strong", { children: [
            count(matches),
            " of ",
            plural(lookedAt, "message")
          ] }),
          " ",
          "match",
          " ",
          a("code", { children: a(Text, { children: search }) }),
          "."
        ] }),
        a(ErrorNotice, { error }),
        ended === "incomplete" && a(Notice, { tone: "warn", children: "The count stopped at a long run of deleted messages. Try again in a few minutes." }),
        a(
          Choice,
          {
            label: "Action",
            options: ACTS.filter(([each]) => each !== "redrive" || canRedrive(figures)),
            value: kind,
            onChange: setKind
          }
        ),
        kind === "move" && a(
          QueueField,
          {
            label: "Destination queue",
            fits: (each) => each !== name && isFifo(each) === isFifo(name),
            value: other,
            onChange: (typed) => setOther(typed.trim())
          }
        ),
        a(RateField, { value: perSecond, onChange: setPerSecond }),
        kind !== "redrive" && a(
          Checkbox,
          {
            label: "Include messages in flight",
            hint: "A consumer may still be processing them.",
            value: inFlight,
            onChange: setInFlight
          }
        ),
        inBatches ? batches.shown : a("p", { class: "muted", children: "The cluster does this in the background, also to matches that arrive before you confirm. You can watch and stop it on this page." })
      ]
    }
  );
}

function Messages({ name, figures }) {
  let view = viewOf(name, useRoute().params), may = useMay(queueArn(name), ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:SendMessage"]);
  return may.known ? may("sqs:ReceiveMessage") ? a(
    Browser,
    {
      view,
      figures,
      mayTake: may("sqs:DeleteMessage"),
      maySend: may("sqs:SendMessage")
    },
    name
  ) : a(Card, { flush: !0, children: a(Empty, { icon: "lock", title: "You cannot view messages", children: session.mode === "metrics" ? a($, { children: [
    "This console shows metrics only. Start the node with ",
    a("code", { children: "--console=read-only" }),
    " to view messages."
  ] }) : a($, { children: [
    "You need the ",
    a("code", { children: "sqs:ReceiveMessage" }),
    " permission on this queue."
  ] }) }) }) : a(Loading, {});
}
function Browser({
  view,
  figures,
  mayTake,
  maySend
}) {
  let scan = useScan({
    queueUrl: queueUrl(view.name),
    part: view.part,
    contains: view.search,
    state: view.state || void 0,
    newestFirst: view.newestFirst !== view.back,
    beyond: view.from
  }), page = scan.loading ? void 0 : scan.data;
  y(() => {
    if (!view.seek || !page || scan.running) return;
    let later = page.rows.length ? [] : page.activeParts.filter((part) => part > view.part);
    ask(later.length ? { part: Math.min(...later), seek: !0 } : { message: page.rows[0]?.number }, "replace");
  }, [view.seek, page, scan.running]);
  let others = page?.total === 0 && !view.stay && !view.seek && !view.open ? otherParts(page, view.part) : [];
  return useLoad(others.length ? others.join() : void 0, async (signal) => {
    let part = await filledPart(queueUrl(view.name), others, signal);
    part !== void 0 && !signal.aborted && ask({ part }, "replace");
  }), a("div", { class: classes("messages", view.open > 0 && "with-detail"), children: [
    a(Toolbar, { view, scan, figures }),
    a("div", { class: "stack messages-list", children: a(Loaded, { poll: scan, children: (shown) => a(
      List,
      {
        view,
        scan,
        page: shown,
        mayTake,
        maySend,
        forSubscriptions: figures?.forSubscriptions
      }
    ) }) }),
    view.open > 0 && a(
      Detail,
      {
        view,
        listed: page?.rows.find((row) => row.number === view.open),
        figures,
        maySend,
        mayTake,
        onTaken: scan.refresh
      },
      `${view.part} ${view.open}`
    )
  ] });
}
function Toolbar({ view, scan, figures }) {
  let may = useQueueRights(view.name), [takesAll, setTakesAll] = s(!1), { newer = 0, manyNewer, rows = [], next } = scan.data ?? {}, parts = [view.part, ...otherParts(scan.data, view.part)].sort((one, other) => one - other);
  function refresh() {
    let onThisPage = !view.newestFirst && !view.back && !next && rows.length + newer <= PAGE_ROWS;
    newer && !onThisPage && ask({ order: "newest" }), scan.refresh();
  }
  return a("div", { class: "row messages-toolbar", children: [
    a(SearchField, { label: "Search text or path = value", value: view.search, onChange: (q) => ask({ q }, "replace") }),
    a(Choice, { label: "State", options: STATES, value: view.state, onChange: (state) => ask({ state }) }),
    a(
      SelectField,
      {
        hideLabel: !0,
        label: "Order",
        options: [
          ["", "Oldest first"],
          ["newest", "Newest first"]
        ],
        value: view.newestFirst ? "newest" : "",
        onChange: (order) => ask({ order })
      }
    ),
    parts.length > 1 && a(
      SelectField,
      {
        hideLabel: !0,
        label: "Part",
        options: parts.map((part) => [String(part), `Part ${part}`]),
        value: String(view.part),
        onChange: (part) => ask({ part: Number(part), stay: !0, message: 0 })
      }
    ),
    view.search.trim() && !view.state && may("redrive") && a(Button, { onClick: () => setTakesAll(!0), children: "All matches" }),
    takesAll && a(MatchesDialog, { name: view.name, search: view.search, figures, onClose: () => setTakesAll(!1) }),
    a("span", { class: classes("end", newer > 0 && "messages-newer"), children: a(Button, { icon: "refresh", onClick: refresh, children: newer ? `${count(newer)}${manyNewer ? "+" : ""} newer` : "Refresh" }) })
  ] });
}
export {
  Messages,
  SendDialog
};
