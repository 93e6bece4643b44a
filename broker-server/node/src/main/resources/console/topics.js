import {
  $,
  ActDialog,
  AttributeFields,
  Badge,
  BodyField,
  Button,
  Card,
  Checkbox,
  Choice,
  Count,
  Dialog,
  Empty,
  ErrorNotice,
  FifoFields,
  Icon,
  Loaded,
  Loading,
  Menu,
  MenuItem,
  Notice,
  PAGE_ROWS,
  Page,
  Pager,
  QueueField,
  Rate,
  SearchField,
  SelectField,
  Stat,
  Stats,
  Status,
  Table,
  Text,
  TextField,
  Time,
  TypeNameDialog,
  a,
  ago,
  attributeMistake,
  call,
  clock,
  copy,
  count,
  fieldOf,
  go,
  messageBytes,
  newId,
  plural,
  queueArn,
  queueHref,
  s,
  session,
  setParams,
  toWire,
  topicArn,
  topicHref,
  topologyHref,
  useAct,
  useMay,
  usePoll,
  useRoute,
  visible,
  y
} from "./console.js";

// src/screens/topics/trial.tsx
var TYPING_MILLIS = 250, ATTRIBUTE_TYPES = ["String", "Number", "String.Array", "Binary"];
function ownQueue(endpoint) {
  let [start, , service, , account, name] = endpoint.split(":");
  return start === "arn" && service === "sqs" && account === session.account ? name : void 0;
}
var shortName = (endpoint) => ownQueue(endpoint) ?? endpoint;
function useTrial(request) {
  let key = JSON.stringify(request), [rested, setRested] = s({ key, request });
  y(() => {
    let timer = setTimeout(() => setRested({ key, request }), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [key]);
  let poll = usePoll("TestPublish", rested.request, { everyMillis: 0, keep: !0 });
  return { ...poll, loading: poll.loading || rested.key !== key };
}
function Verdict({ verdict: { gets, why, filter }, name }) {
  return a("li", { children: [
    a("span", { class: gets ? "ok" : "muted", role: "img", "aria-label": gets ? "Yes" : "No", children: a(Icon, { name: gets ? "check" : "close" }) }),
    a("b", { children: a(Text, { children: name }) }),
    a("span", { class: "muted", children: a(Text, { children: gets ? filter || "everything" : why }) })
  ] });
}
function Preview({
  trial: { data, error, loading },
  mistake = error?.message
}) {
  let shown = mistake ? void 0 : data;
  return a("section", { class: "topic-trial", "aria-label": "Who gets it", "aria-busy": loading, tabIndex: 0, children: [
    a("h3", { children: shown ? headline(shown) : "Who gets it" }),
    mistake && a("p", { class: "muted", children: a(Text, { children: mistake }) }),
    !!shown?.verdicts.length && a("ul", { class: "topic-verdicts", children: shown.verdicts.toSorted((a2, b) => Number(b.gets) - Number(a2.gets)).map((verdict, at) => a(Verdict, { verdict, name: shortName(verdict.endpoint) }, at)) }),
    shown && shown.verdicts.length < shown.subscriptions && a("p", { class: "hint", children: [
      "Only the first ",
      shown.verdicts.length,
      " are listed."
    ] })
  ] });
}
function headline({ matching, subscriptions }) {
  return subscriptions === 0 ? "Nobody gets it: the topic has no subscriptions" : `${count(matching)} of ${plural(subscriptions, "subscription")} ${matching === 1 ? "gets" : "get"} it`;
}

// src/screens/topics/filter.tsx
var NO_FILTER = { policy: "", scope: "MessageAttributes" }, SCOPES = [
  ["MessageAttributes", "On attributes"],
  ["MessageBody", "On the body"]
];
function withoutSubmit(event) {
  event.key === "Enter" && event.target instanceof HTMLInputElement && event.preventDefault();
}
function FilterFields({
  topicArn: topicArn2,
  filter,
  tries,
  onChange
}) {
  let [body, setBody] = s(""), [attributes, setAttributes] = s([]), ofBody = filter.scope === "MessageBody", tried = tries && filter.policy.trim() !== "", mistake = ofBody ? void 0 : attributeMistake(attributes), message = ofBody || mistake ? { message: body } : { messageAttributes: toWire(attributes) }, trial = useTrial(
    tried ? { topicArn: topicArn2, filterPolicy: filter.policy, filterPolicyScope: filter.scope, ...message } : void 0
  ), error = tried ? trial.error?.message.replace("Invalid parameter: ", "") : void 0, ofPolicy = error?.startsWith("Filter"), verdict = tried && !error ? trial.data?.verdicts[0] : void 0, obstacle = ofPolicy ? "Mend the policy first." : mistake ?? error;
  return a($, { children: [
    a(
      TextField,
      {
        label: "Filter policy",
        rows: 4,
        placeholder: '{"kind": ["tea", "coffee"], "amount": [{"numeric": [">", 100]}]}',
        aside: a(
          Choice,
          {
            label: "What the filter looks at",
            options: SCOPES,
            value: filter.scope,
            onChange: (scope) => onChange({ ...filter, scope })
          }
        ),
        hint: verdict ? a(Text, { children: `Means: ${verdict.filter || "everything"}` }) : "Without a policy it gets everything.",
        error: ofPolicy ? error : void 0,
        value: filter.policy,
        onChange: (policy) => onChange({ ...filter, policy })
      }
    ),
    tried && a("section", { class: "topic-trial", "aria-label": "Dry run", "aria-busy": trial.loading, onKeyDown: withoutSubmit, children: [
      a("h3", { children: [
        "Try it on a message ",
        a("span", { class: "hint", children: "Nothing is published." })
      ] }),
      ofBody ? a(TextField, { label: "Body", rows: 3, value: body, onChange: setBody }) : a(AttributeFields, { attributes, onChange: setAttributes, types: ATTRIBUTE_TYPES }),
      obstacle ? a("p", { class: "muted", children: a(Text, { children: obstacle }) }) : verdict && a("ul", { class: "topic-verdicts", children: a(Verdict, { verdict, name: verdict.gets ? "It matches" : "It does not match" }) })
    ] })
  ] });
}
async function save(topicArn2, arn, before, { policy, scope }) {
  let set = (AttributeName, AttributeValue) => call("SetSubscriptionAttributes", { SubscriptionArn: arn, AttributeName, AttributeValue });
  return policy.trim() ? before.policy && before.scope === scope ? set("FilterPolicy", policy) : (await call("TestPublish", { topicArn: topicArn2, filterPolicy: policy, filterPolicyScope: scope }), scope === "MessageBody" || !before.policy ? (await set("FilterPolicyScope", scope), set("FilterPolicy", policy)) : (await set("FilterPolicy", policy), set("FilterPolicyScope", scope))) : set("FilterPolicy", "");
}
function FilterDialog({ arn, to, onClose }) {
  let topicArn2 = arn.slice(0, arn.lastIndexOf(":")), may = useMay(topicArn2, ["sns:SetSubscriptionAttributes"]), { data, error } = usePoll("GetSubscriptionAttributes", { SubscriptionArn: arn }, { everyMillis: 0 }), stored = {
    policy: data?.Attributes.FilterPolicy ?? "",
    scope: data?.Attributes.FilterPolicyScope ?? NO_FILTER.scope
  }, [typed, setTyped] = s(), filter = typed ?? stored, frame = { title: `Filter of ${to}`, wide: !0, onClose }, fields = data ? a(FilterFields, { topicArn: topicArn2, filter, tries: !0, onChange: setTyped }) : error ? a(ErrorNotice, { error }) : a(Loading, {});
  if (!may("sns:SetSubscriptionAttributes")) return a(Dialog, { ...frame, children: fields });
  async function act() {
    return await save(topicArn2, arn, stored, filter), "Saved the filter.";
  }
  return a(ActDialog, { ...frame, button: "Save filter", disabled: !typed, act, children: [
    fields,
    stored.policy && filter.scope !== stored.scope && a("p", { class: "hint", children: "Policy and scope are saved one after the other. A message published in between may be filtered out." })
  ] });
}

// src/screens/topics/publish.tsx
var USUAL_LIMIT_BYTES = 262144, EMPTY = { body: "", subject: "", attributes: [], group: "", id: void 0 };
function usePublishing(name, byContent) {
  let [typed, setTyped] = s(EMPTY), [freshId, setFreshId] = s(newId), [receipt, setReceipt] = s(), draft = { ...typed, id: typed.id ?? (byContent ? "" : freshId) }, act = useAct();
  return { ...act, draft, set: (key) => (value) => setTyped((old) => ({ ...old, [key]: value })), publish: () => act.run(async () => {
    setReceipt(void 0);
    let mistake = attributeMistake(draft.attributes);
    if (mistake) throw new Error(mistake);
    let result = await call("Publish", {
      TopicArn: topicArn(name),
      Message: draft.body,
      Subject: draft.subject || void 0,
      MessageAttributes: toWire(draft.attributes),
      ...name.endsWith(".fifo") && {
        MessageGroupId: draft.group || void 0,
        MessageDeduplicationId: draft.id || void 0
      }
    });
    return setReceipt({ ...result, millis: Date.now() }), setFreshId(newId()), setTyped((old) => ({ ...old, id: old.id && void 0 })), `Published to ${name}.`;
  }), receipt };
}
var fieldOfPublish = (message) => message.endsWith(": Subject") ? "subject" : fieldOf(message);
function PublishDialog({ name, settings, publishes, tries, onClose }) {
  let { draft, set, publish, receipt, busy, error } = usePublishing(
    name,
    settings.ContentBasedDeduplication === "true"
  ), { body, attributes } = draft, mistake = attributeMistake(attributes), trial = useTrial(
    tries && !mistake ? { topicArn: topicArn(name), message: body, messageAttributes: toWire(attributes) } : void 0
  ), field = error?.status === 400 ? fieldOfPublish(error.message) : void 0, at = (which) => field === which ? error?.message : void 0, footer = publishes && a($, { children: [
    (!field || field === "delay") && a(ErrorNotice, { error }),
    receipt && a(Notice, { tone: "ok", children: [
      "Published at ",
      clock(receipt.millis),
      " as ",
      a("code", { children: receipt.MessageId }),
      receipt.SequenceNumber && a($, { children: [
        ", sequence ",
        a("code", { children: receipt.SequenceNumber })
      ] })
    ] }),
    a(Button, { onClick: onClose, children: receipt ? "Done" : "Cancel" }),
    a(Button, { kind: "primary", submit: !0, busy, children: "Publish" })
  ] });
  return a(
    Dialog,
    {
      wide: !0,
      title: publishes ? `Publish to ${name}` : `Try a message on ${name}`,
      footer,
      onSubmit: publishes ? publish : void 0,
      onClose,
      children: [
        publishes && a(
          TextField,
          {
            label: "Subject",
            placeholder: "Optional",
            value: draft.subject,
            onChange: set("subject"),
            error: at("subject")
          }
        ),
        a(
          BodyField,
          {
            value: body,
            onChange: set("body"),
            bytes: messageBytes(body, attributes),
            limitBytes: Number(settings.MaximumMessageSize ?? USUAL_LIMIT_BYTES),
            error: at("body")
          }
        ),
        publishes && name.endsWith(".fifo") && a(
          FifoFields,
          {
            group: draft.group,
            deduplicationId: draft.id,
            onGroup: set("group"),
            onDeduplicationId: set("id"),
            groupError: at("group"),
            deduplicationError: at("deduplicationId")
          }
        ),
        a(
          AttributeFields,
          {
            attributes,
            onChange: set("attributes"),
            types: ATTRIBUTE_TYPES,
            error: at("attributes")
          }
        ),
        tries && a(Preview, { trial, mistake })
      ]
    }
  );
}

// src/screens/topics/subscribe.tsx
var KINDS = {
  sqs: ["A queue", "Queue"],
  web: ["A web server", "URL"],
  email: ["Mail", "Address"],
  "email-json": ["Mail, as JSON", "Address"],
  sms: ["A phone", "Phone number"],
  lambda: ["A function", "ARN of the function"],
  firehose: ["A delivery stream", "ARN of the stream"],
  application: ["A device", "ARN of the device"]
}, OPTIONS = Object.entries(KINDS).map(([kind, [label]]) => [kind, label]), EMPTY2 = { kind: "sqs", to: "", dead: "", role: "", raw: !1, filter: NO_FILTER }, mayBeRaw = (kind) => ["sqs", "web", "firehose"].includes(kind);
async function existing(queue) {
  return queue.startsWith("arn:") ? queue : (await call("GetQueueUrl", { QueueName: queue }).catch((error) => {
    if (error.code === "QueueDoesNotExist") throw new Error(`There is no queue ${queue}.`);
  }), queueArn(queue));
}
async function subscribe(name, { kind, raw, filter, ...form }) {
  let [to, dead] = [form.to.trim(), form.dead.trim()], { SubscriptionArn } = await call("Subscribe", {
    TopicArn: topicArn(name),
    Protocol: kind === "web" ? to.startsWith("http:") ? "http" : "https" : kind,
    Endpoint: kind === "sqs" ? await existing(to) : to,
    Attributes: {
      ...raw && mayBeRaw(kind) && { RawMessageDelivery: "true" },
      ...filter.policy.trim() && { FilterPolicy: filter.policy, FilterPolicyScope: filter.scope },
      ...dead && { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: await existing(dead) }) },
      ...kind === "firehose" && { SubscriptionRoleArn: form.role.trim() }
    }
  });
  return SubscriptionArn?.startsWith("arn:") ? `Subscribed to ${visible(name)}.` : "Asked the endpoint to confirm.";
}
function SubscribeDialog({ name, tries, onClose }) {
  let [form, setForm] = s(EMPTY2), bound = (key) => ({
    value: form[key],
    onChange: (value) => setForm((old) => ({ ...old, [key]: value }))
  }), fifo = name.endsWith(".fifo"), fits = (queue) => fifo || !queue.endsWith(".fifo"), endpoint = { label: KINDS[form.kind][1], required: !0, autofocus: !0, ...bound("to") };
  return a(
    ActDialog,
    {
      wide: !0,
      title: `Subscribe to ${name}`,
      button: "Subscribe",
      act: () => subscribe(name, form),
      onClose,
      children: [
        a("div", { class: "fields", children: [
          a(SelectField, { label: "Deliver to", options: OPTIONS, disabled: fifo, ...bound("kind") }),
          form.kind === "sqs" ? a(QueueField, { ...endpoint, fits }) : a(TextField, { ...endpoint })
        ] }),
        form.kind === "firehose" && a(TextField, { label: "ARN of the role", required: !0, ...bound("role") }),
        mayBeRaw(form.kind) && a(
          Checkbox,
          {
            label: "Raw",
            hint: "The message as it was published, without the JSON envelope of SNS.",
            ...bound("raw")
          }
        ),
        a(FilterFields, { topicArn: topicArn(name), filter: form.filter, tries, onChange: bound("filter").onChange }),
        a(
          QueueField,
          {
            label: "Dead letters go to",
            hint: "A queue for what cannot be delivered. Without one it is lost.",
            fits,
            ...bound("dead")
          }
        )
      ]
    }
  );
}

// src/screens/topics/replay.tsx
function ReplayDialog({ arn, to, since, onClose }) {
  let [from, setFrom] = s(since), [until, setUntil] = s(""), status = usePoll("GetSubscriptionAttributes", { SubscriptionArn: arn }).data?.Attributes.ReplayStatus;
  async function replay() {
    let policy = { PointType: (await call("GetSubscriptionAttributes", { SubscriptionArn: arn })).Attributes.ReplayPolicy?.includes("PointType") ? void 0 : "Timestamp", StartingPoint: from.trim(), EndingPoint: until.trim() || void 0 };
    return await call("SetSubscriptionAttributes", {
      SubscriptionArn: arn,
      AttributeName: "ReplayPolicy",
      AttributeValue: JSON.stringify(policy)
    }), `The replay to ${to} has begun.`;
  }
  return a(ActDialog, { title: "Replay the archive", button: `Replay to ${to}`, act: replay, onClose, children: [
    a("p", { children: [
      a("b", { children: to }),
      " gets the archived messages that match its filter again, in their order."
    ] }),
    status && a(Notice, { children: [
      "The last replay: ",
      status.toLowerCase(),
      "."
    ] }),
    a(
      TextField,
      {
        label: "From",
        hint: `The archive begins at ${since}.`,
        required: !0,
        autofocus: !0,
        value: from,
        onChange: setFrom
      }
    ),
    a(TextField, { label: "Until", hint: "Empty for all up to now.", value: until, onChange: setUntil }),
    until.trim() && a(Notice, { tone: "warn", children: [
      "With an end, ",
      to,
      " gets no new messages until you replay again without one."
    ] })
  ] });
}

// src/screens/topics/subscriptions.tsx
var ACTIONS = [
  "sns:Publish",
  "sns:Subscribe",
  "sns:Unsubscribe",
  "sns:DeleteTopic",
  "sns:GetTopicAttributes",
  "sns:GetSubscriptionAttributes",
  "sns:SetSubscriptionAttributes"
];
function Target({ row }) {
  let queue = ownQueue(row.endpoint);
  return a("div", { class: "topic-target", children: [
    a(Badge, { children: row.protocol }),
    queue && !row.queueGone ? a("a", { class: "name", href: queueHref(queue), children: a(Text, { children: queue }) }) : a("span", { class: "name", children: a(Text, { children: shortName(row.endpoint) }) }),
    a("div", { class: "topic-state", children: [
      row.filter && a("p", { class: "hint only-narrow", children: a(Text, { children: row.filter }) }),
      a(State, { row })
    ] })
  ] });
}
function State({ row }) {
  if (row.queueGone)
    return a(Status, { severity: "BAD", children: [
      "The queue is gone",
      row.denied || row.deadLetterQueue && !row.deadLetterQueueGone ? "" : ", so its messages are lost"
    ] });
  if (row.unconfirmed) return a(Status, { severity: "LOOK", children: "Not confirmed yet, so it gets nothing" });
  if (!row.lastFailure) return null;
  let words = a(Text, { children: row.lastFailureDetail || row.lastFailure }), next = row.nextTryMillis;
  return row.failing ? a(Status, { severity: "LOOK", children: [
    "Failed ",
    a(Time, { millis: row.lastFailureMillis }),
    ": ",
    words,
    next > 0 && a("span", { class: "topic-next muted", children: [
      "Next try ",
      a(Time, { millis: next, children: next - Date.now() < 1e3 ? "now" : ago(next) })
    ] })
  ] }) : a("p", { class: "hint", children: [
    "Works again. Failed ",
    a(Time, { millis: row.lastFailureMillis }),
    ": ",
    words
  ] });
}
var NONE = a("span", { class: "muted", children: "–" });
function DeadLetters({ row: { deadLetterQueue: name, deadLetterQueueGone } }) {
  return name ? deadLetterQueueGone ? a(Status, { severity: "BAD", children: [
    a(Text, { children: name }),
    " is gone"
  ] }) : name.includes(":") ? a(Text, { children: name }) : a("a", { href: queueHref(name), children: a(Text, { children: name }) }) : NONE;
}
function Acts({ row, may, archivedSince, open: open2 }) {
  let changes = may("sns:SetSubscriptionAttributes");
  return a(Menu, { label: `More about ${visible(shortName(row.endpoint))}`, icon: "more", children: [
    may("sns:GetSubscriptionAttributes") && a(MenuItem, { icon: "filter", onClick: () => open2("filter"), children: changes ? "Change filter" : "Try filter" }),
    row.unconfirmed && may("sns:Subscribe") && a(MenuItem, { icon: "refresh", onClick: () => open2("confirm"), children: "Ask for confirmation again" }),
    archivedSince && changes && a(MenuItem, { icon: "redrive", onClick: () => open2("replay"), children: "Replay the archive" }),
    a(MenuItem, { icon: "copy", onClick: () => copy(row.arn), children: "Copy ARN" }),
    may("sns:Unsubscribe") && a(MenuItem, { icon: "trash", danger: !0, onClick: () => open2("remove"), children: "Unsubscribe" })
  ] });
}
function Subscriptions({
  topicArn: topicArn2,
  rows,
  ...rights
}) {
  let [chosen, setChosen] = s(), dialog = chosen && {
    row: chosen.row,
    arn: chosen.row.arn,
    to: visible(shortName(chosen.row.endpoint)),
    onClose: () => setChosen(void 0)
  }, hidden = a(Count, { value: void 0 }), filter = (row) => !row.arn || !rights.may("sns:GetSubscriptionAttributes") ? a(Text, { children: row.filter || "everything" }) : a(
    "button",
    {
      type: "button",
      class: row.filter ? "link" : "link muted",
      onClick: () => setChosen({ row, act: "filter" }),
      children: a(Text, { children: row.filter || "everything" })
    }
  );
  return a("div", { class: "topic-subscriptions", children: [
    a(
      Table,
      {
        label: "Subscriptions",
        rows,
        rowKey: (row) => row.arn || row.protocol + row.endpoint,
        empty: a(Empty, { icon: "topic", title: "Nobody gets this", children: "Messages go nowhere until a queue or an endpoint subscribes." }),
        columns: [
          { label: "To", kind: "wrap", cell: (row) => a(Target, { row }) },
          { label: "Filter", kind: "wrap", hide: "narrow", cell: (row) => row.denied ? hidden : filter(row) },
          {
            label: "Raw",
            hide: "medium",
            cell: (row) => row.denied ? hidden : row.raw ? "yes" : a("span", { class: "muted", children: "no" })
          },
          {
            label: "Dead letters go to",
            kind: "wrap",
            hide: "narrow",
            cell: (row) => row.denied ? hidden : a(DeadLetters, { row })
          },
          {
            label: "Waiting",
            kind: "number",
            cell: (row) => row.protocol === "sqs" || row.unconfirmed ? NONE : a(Count, { value: row.waiting })
          },
          {
            label: "Actions",
            kind: "actions",
            cell: (row) => row.arn && a(Acts, { row, ...rights, open: (act) => setChosen({ row, act }) })
          }
        ]
      }
    ),
    dialog && {
      filter: a(FilterDialog, { ...dialog }),
      confirm: a(AskAgain, { ...dialog, topicArn: topicArn2 }),
      replay: a(ReplayDialog, { ...dialog, since: rights.archivedSince ?? "" }),
      remove: a(Unsubscribe, { ...dialog })
    }[chosen.act]
  ] });
}
var HIDDEN_PASSWORD = ":****@";
function AskAgain({ topicArn: topicArn2, row, to, onClose }) {
  let [password, setPassword] = s("");
  async function ask() {
    return await call("Subscribe", {
      TopicArn: topicArn2,
      Protocol: row.protocol,
      Endpoint: row.endpoint.replace(HIDDEN_PASSWORD, () => `:${password}@`)
    }), `Asked ${to} to confirm.`;
  }
  return a(ActDialog, { title: "Ask for confirmation again", button: "Ask again", act: ask, onClose, children: [
    a("p", { children: [
      a("b", { children: to }),
      " gets a new link to confirm with. If none arrives, the log of the node says why; a private address must be named in ",
      a("code", { children: "--delivery-allow" }),
      "."
    ] }),
    row.endpoint.includes(HIDDEN_PASSWORD) && a(
      TextField,
      {
        label: "Password",
        hint: "As it was written in the URL. Another one makes a second subscription.",
        type: "password",
        required: !0,
        value: password,
        onChange: setPassword
      }
    )
  ] });
}
function Unsubscribe({ row, to, onClose }) {
  async function remove() {
    return await call("Unsubscribe", { SubscriptionArn: row.arn }), `Unsubscribed ${to}.`;
  }
  return a(ActDialog, { danger: !0, title: "Unsubscribe", button: `Unsubscribe ${to}`, act: remove, onClose, children: a("p", { children: [
    a("b", { children: to }),
    " gets no more messages of this topic.",
    !!row.waiting && ` This drops ${plural(row.waiting, "waiting delivery", "waiting deliveries")}.`
  ] }) });
}

// src/screens/topics/topics.tsx
var pageOf = (text) => /^\d{1,6}$/.test(text ?? "") ? Number(text) : 0, known = (topic, value) => topic.unknown ? void 0 : value;
function Trouble({ topic }) {
  return topic.denied ? a("span", { class: "muted", children: "You may not see its figures" }) : topic.unknown ? a("span", { class: "muted", children: "Its partition does not answer" }) : topic.lost ? a(Status, { severity: "BAD", children: [
    count(topic.lost),
    " lost in the last hour"
  ] }) : topic.failed ? a(Status, { severity: "LOOK", children: "Deliveries fail" }) : topic.unconfirmed ? a(Status, { severity: "LOOK", children: [
    plural(topic.unconfirmed, "subscription"),
    " not confirmed"
  ] }) : topic.subscriptions ? null : a("span", { class: "muted", children: "Nobody gets this" });
}
var COLUMNS = [
  {
    label: "Name",
    kind: "fill",
    cell: (topic) => a("div", { class: "topic-named", children: [
      a("a", { class: "name cut", href: topicHref(topic.name), children: topic.name }),
      a(Trouble, { topic })
    ] })
  },
  {
    label: "Subscriptions",
    kind: "number",
    hide: "narrow",
    cell: (topic) => a(Count, { value: topic.denied ? void 0 : topic.subscriptions })
  },
  { label: "Published", kind: "number", cell: (topic) => a(Rate, { perMinute: known(topic, topic.published) }) },
  {
    label: "Filtered out",
    kind: "number",
    hide: "narrow",
    cell: (topic) => a(Rate, { perMinute: known(topic, topic.filteredOut) })
  }
];
function Topics() {
  let { params } = useRoute(), [find, page] = [params.find ?? "", pageOf(params.page)], poll = usePoll("ListTopicFigures", { contains: find.trim(), page }, { keep: !0 }), mayCreate = useMay(topicArn("*"), ["sns:CreateTopic"])("sns:CreateTopic"), empty = find || page ? a(Empty, { icon: "search", title: "No topic matches" }) : a(Empty, { icon: "topic", title: "No topics yet", children: "A topic copies each message to the queues and endpoints that subscribe to it." });
  return a(
    Page,
    {
      title: "Topics",
      about: poll.data && count(poll.data.matching),
      actions: mayCreate && a(Button, { kind: "primary", icon: "plus", onClick: () => setParams({ act: "new" }, "replace"), children: "New topic" }),
      children: [
        a("div", { class: "row", children: a(
          SearchField,
          {
            label: "Find by name",
            value: find,
            onChange: (text) => setParams({ find: text, page: 0 }, "replace")
          }
        ) }),
        a(Loaded, { poll, children: ({ topics, matching }) => a(
          Card,
          {
            flush: !0,
            footer: (matching > PAGE_ROWS || page > 0) && a(Pager, { page, total: matching, onChange: (next) => setParams({ page: next }) }),
            children: a(Table, { label: "Topics", columns: COLUMNS, rows: topics, rowKey: (topic) => topic.name, empty })
          }
        ) }),
        mayCreate && params.act === "new" && a(NewTopic, { onClose: () => setParams({ act: "" }, "replace") })
      ]
    }
  );
}
function NewTopic({ onClose }) {
  let [typed, setTyped] = s(""), [ordered, setOrdered] = s(!1), [byContent, setByContent] = s(!1), [days, setDays] = s(""), suffixed = typed.trim().endsWith(".fifo"), fifo = ordered || suffixed, name = typed.trim() + (fifo && !suffixed ? ".fifo" : "");
  async function create() {
    let ArchivePolicy = days ? JSON.stringify({ MessageRetentionPeriod: days }) : void 0;
    return await call("CreateTopic", {
      Name: name,
      Attributes: fifo ? { FifoTopic: "true", ContentBasedDeduplication: String(byContent), ArchivePolicy } : {}
    }), onClose(), go(topicHref(name)), `Created the topic ${name}.`;
  }
  return a(ActDialog, { title: "New topic", button: "Create topic", act: create, onClose, children: [
    a(TextField, { label: "Name", hint: "Letters, digits, - and _.", required: !0, autofocus: !0, value: typed, onChange: setTyped }),
    a(
      Checkbox,
      {
        label: "FIFO",
        hint: "Keeps the order within each group and feeds queues only. The name ends with .fifo.",
        value: fifo,
        disabled: suffixed,
        onChange: setOrdered
      }
    ),
    fifo && a($, { children: [
      a(
        Checkbox,
        {
          label: "Deduplicate by content",
          hint: "The same body is taken once in five minutes.",
          value: byContent,
          onChange: setByContent
        }
      ),
      a(
        TextField,
        {
          label: "Days in the archive",
          hint: "Archived messages can be replayed. Empty for no archive.",
          type: "number",
          min: 1,
          max: 365,
          value: days,
          onChange: setDays
        }
      )
    ] })
  ] });
}

// src/screens/topics/topic.tsx
var PARENT = { label: "Topics", href: "#/topics" }, open = (act) => () => setParams({ act }, "replace"), close = open("");
function Topic({ name }) {
  let arn = topicArn(name), { params } = useRoute(), page = pageOf(params.page), poll = usePoll("ListSubscriptionFigures", { topicArn: arn, page }), may = useMay(arn, ACTIONS), topic = poll.data?.topic, attributes = usePoll("GetTopicAttributes", topic && may("sns:GetTopicAttributes") ? { TopicArn: arn } : void 0, {
    everyMillis: 0
  }).data?.Attributes ?? {};
  if (poll.error?.status === 404) return a(Gone, { name });
  let [publishes, tries] = [may("sns:Publish"), may("sns:GetSubscriptionAttributes")], actions = a($, { children: [
    (publishes || tries) && a(Button, { kind: "primary", icon: "send", onClick: open("publish"), children: publishes ? "Publish" : "Try a message" }),
    may("sns:Subscribe") && a(Button, { icon: "plus", onClick: open("subscribe"), children: "Subscribe" }),
    a(Menu, { label: "More", children: [
      a(MenuItem, { icon: "topology", onClick: () => go(topologyHref(arn)), children: "Show in the topology" }),
      a(MenuItem, { icon: "copy", onClick: () => copy(arn), children: "Copy ARN" }),
      may("sns:DeleteTopic") && a(MenuItem, { icon: "trash", danger: !0, onClick: open("delete"), children: "Delete topic" })
    ] })
  ] }), total = topic?.subscriptions ?? 0;
  return a(
    Page,
    {
      title: name,
      parent: PARENT,
      about: a(Badge, { children: name.endsWith(".fifo") ? "FIFO" : "Standard" }),
      actions,
      children: [
        a(Loaded, { poll, children: ({ subscriptions }) => a($, { children: [
          topic && a(Figures, { topic }),
          a(
            Card,
            {
              flush: !0,
              title: "Subscriptions",
              about: count(total),
              footer: (total > PAGE_ROWS || page > 0) && a(Pager, { page, total, onChange: (next) => setParams({ page: next }) }),
              children: a(
                Subscriptions,
                {
                  topicArn: arn,
                  rows: subscriptions,
                  may,
                  archivedSince: attributes.BeginningArchiveTime
                }
              )
            }
          )
        ] }) }),
        params.act === "publish" && (publishes || tries) && a(PublishDialog, { name, settings: attributes, publishes, tries, onClose: close }),
        params.act === "subscribe" && may("sns:Subscribe") && a(SubscribeDialog, { name, tries, onClose: close }),
        params.act === "delete" && may("sns:DeleteTopic") && topic && a(DeleteDialog, { topic, archived: !!attributes.BeginningArchiveTime })
      ]
    }
  );
}
function Gone({ name }) {
  return a(Page, { title: name, parent: PARENT, children: a(Card, { children: a(Empty, { icon: "topic", title: "There is no such topic", actions: a(Button, { href: PARENT.href, children: "All topics" }), children: "It was deleted, or never made." }) }) });
}
function Figures({ topic }) {
  let { failed, lost } = topic;
  return a($, { children: [
    topic.unknown && !topic.denied && a(Notice, { tone: "warn", children: "The partition of this topic does not answer, so its figures are not known." }),
    a(Stats, { children: [
      a(Stat, { label: "Published", note: !topic.unknown && `${count(topic.published)} in the last minute`, children: a(Rate, { perMinute: known(topic, topic.published) }) }),
      a(Stat, { label: "Filtered out", note: "over all subscriptions", children: a(Rate, { perMinute: known(topic, topic.filteredOut) }) }),
      a(Stat, { label: "Failed attempts", note: "in the last minute", children: failed ? a(Status, { severity: "LOOK", children: count(failed) }) : a(Count, { value: known(topic, 0) }) }),
      a(Stat, { label: "Lost", note: "in the last hour", children: lost ? a(Status, { severity: "BAD", children: count(lost) }) : a(Count, { value: known(topic, 0) }) })
    ] })
  ] });
}
function DeleteDialog({ topic: { name, arn, subscriptions }, archived }) {
  async function remove() {
    return archived && await call("SetTopicAttributes", { TopicArn: arn, AttributeName: "ArchivePolicy", AttributeValue: "{}" }), await call("DeleteTopic", { TopicArn: arn }), go(PARENT.href, "replace"), `Deleted the topic ${name}.`;
  }
  return a(
    TypeNameDialog,
    {
      title: `Delete ${name}`,
      name,
      button: `Delete ${name}${subscriptions ? ` and ${plural(subscriptions, "subscription")}` : ""}`,
      act: remove,
      onClose: close,
      children: [
        a("p", { children: "Publishers will get an error, and deliveries that still wait for an endpoint are dropped. Queues keep the messages that they have. This cannot be undone." }),
        archived && a(Notice, { tone: "warn", children: "Its archive is deleted too, with every message in it." })
      ]
    }
  );
}
export {
  FilterDialog,
  Topic,
  Topics
};
