import {
  AttributeFields,
  BodyField,
  FifoFields
} from "./shared-message-fields.js";
import {
  UNLESS_DUPLICATE,
  attributeMistake,
  fieldOf,
  mayBeDuplicate,
  messageBytes,
  newId,
  toWire
} from "./shared-draft.js";
import {
  PauseDialog,
  ResumeDialog
} from "./shared-pause.js";
import {
  useEdits
} from "./shared-edits.js";
import "./shared-json.js";
import {
  $,
  ActDialog,
  Badge,
  Button,
  Card,
  Charts,
  Checkbox,
  Choice,
  Code,
  Count,
  Dialog,
  Empty,
  ErrorNotice,
  Fact,
  Facts,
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
  RATES,
  Rate,
  RecordDialog,
  SearchField,
  SelectField,
  SendersWarning,
  Stat,
  Stats,
  Status,
  Table,
  Tabs,
  Text,
  TextField,
  Time,
  TypeNameDialog,
  _,
  a,
  ago,
  call,
  clock,
  copy,
  count,
  dateTime,
  go,
  href,
  hrefWith,
  inSteps,
  isApplication,
  lazy,
  pageOf,
  plural,
  queueArn,
  queueHref,
  s,
  session,
  setParams,
  topicArn,
  topicHref,
  topologyHref,
  useAct,
  useLoad,
  useMay,
  usePoll,
  useRoute,
  visible,
  y
} from "./console.js";

var TYPING_MILLIS = 250, ATTRIBUTE_TYPES = ["String", "Number", "String.Array", "Binary"];
function ownQueue(endpoint) {
  let [start, , service, , account, name] = endpoint.split(":");
  return start === "arn" && service === "sqs" && account === session.account ? name : void 0;
}
var addressOf = (typed = "") => /^[+\d\s()-]+$/.test(typed) ? typed.replace(/[^+\d]/g, "") : typed.trim(), shortName = (endpoint) => ownQueue(endpoint) ?? endpoint;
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
    a("span", { class: "muted", children: a(Text, { children: gets ? filter || "all messages" : why }) })
  ] });
}
function Preview({
  trial: { data, error, loading },
  mistake = error?.message
}) {
  let shown = mistake ? void 0 : data;
  return a("section", { class: "topic-trial", "aria-label": "Delivery preview", "aria-busy": loading, tabIndex: 0, children: [
    a("h3", { children: shown ? headline(shown) : "Delivery preview" }),
    mistake && a("p", { class: "muted", children: a(Text, { children: mistake }) }),
    !!shown?.verdicts.length && a("ul", { class: "topic-verdicts", children: shown.verdicts.toSorted((a2, b) => Number(b.gets) - Number(a2.gets)).map((verdict, at) => a(Verdict, { verdict, name: shortName(verdict.endpoint) }, at)) }),
    shown && shown.verdicts.reduce((sum, each) => sum + (each.subscribers || 1), 0) < shown.subscriptions && a("p", { class: "hint", children: [
      "Only the first ",
      shown.verdicts.length,
      " are listed."
    ] })
  ] });
}
function headline({ matching, subscriptions }) {
  return subscriptions === 0 ? "This topic has no subscriptions" : `${count(matching)} of ${plural(subscriptions, "subscription")} will receive this message`;
}

var NO_FILTER = { policy: "", scope: "MessageAttributes" }, SCOPES = [
  ["MessageAttributes", "Message attributes"],
  ["MessageBody", "Message body"]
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
  ), error = tried ? trial.error?.message.replace("Invalid parameter: ", "") : void 0, ofPolicy = error?.startsWith("Filter"), verdict = tried && !error ? trial.data?.verdicts[0] : void 0, obstacle = ofPolicy ? "Fix the filter policy first." : mistake ?? error;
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
            label: "Filter policy scope",
            options: SCOPES,
            value: filter.scope,
            onChange: (scope) => onChange({ ...filter, scope })
          }
        ),
        hint: verdict ? a(Text, { children: `Matches: ${verdict.filter || "all messages"}` }) : "Without a filter policy, the subscription receives all messages.",
        error: ofPolicy ? error : void 0,
        value: filter.policy,
        onChange: (policy) => onChange({ ...filter, policy })
      }
    ),
    tried && a("section", { class: "topic-trial", "aria-label": "Filter test", "aria-busy": trial.loading, onKeyDown: withoutSubmit, children: [
      a("h3", { children: [
        "Test with a sample message ",
        a("span", { class: "hint", children: "Nothing is published." })
      ] }),
      ofBody ? a(TextField, { label: "Body", rows: 3, value: body, onChange: setBody }) : a(AttributeFields, { attributes, onChange: setAttributes, types: ATTRIBUTE_TYPES }),
      obstacle ? a("p", { class: "muted", children: a(Text, { children: obstacle }) }) : verdict && a("ul", { class: "topic-verdicts", children: a(Verdict, { verdict, name: verdict.gets ? "Match" : "No match" }) })
    ] })
  ] });
}
async function save(topicArn2, arn, before, { policy, scope }) {
  let set = (AttributeName, AttributeValue) => call("SetSubscriptionAttributes", { SubscriptionArn: arn, AttributeName, AttributeValue });
  if (!policy.trim()) return set("FilterPolicy", "");
  if (before.policy && before.scope === scope) return set("FilterPolicy", policy);
  await call("TestPublish", { topicArn: topicArn2, filterPolicy: policy, filterPolicyScope: scope });
  let steps = [
    ["the scope", () => set("FilterPolicyScope", scope)],
    policy !== before.policy && ["the policy", () => set("FilterPolicy", policy)]
  ];
  return inSteps(scope === "MessageBody" || !before.policy ? steps : steps.toReversed());
}
var textOf = ({ policy, scope }) => JSON.stringify({ policy, scope });
function FilterDialog({ arn, to, onClose }) {
  let topicArn2 = arn.slice(0, arn.lastIndexOf(":")), may = useMay(topicArn2, ["sns:SetSubscriptionAttributes"]);
  async function load(signal) {
    let { Attributes } = await call("GetSubscriptionAttributes", { SubscriptionArn: arn }, signal), { FilterPolicy: policy = "", FilterPolicyScope: scope = NO_FILTER.scope } = Attributes;
    return { filter: textOf({ policy, scope }) };
  }
  let { data, error } = useLoad(arn, load, { everyMillis: 0 }), shown = data ?? { filter: textOf(NO_FILTER) }, { field, changes, check } = useEdits(shown, load), { value, onChange } = field("filter"), [stored, filter] = [JSON.parse(shown.filter), JSON.parse(value)], frame = { title: `Filter policy for ${to}`, wide: !0, onClose }, fields = data ? a(FilterFields, { topicArn: topicArn2, filter, tries: !0, onChange: (next) => onChange(textOf(next)) }) : error ? a(ErrorNotice, { error }) : a(Loading, {});
  if (!may("sns:SetSubscriptionAttributes")) return a(Dialog, { ...frame, children: fields });
  async function act() {
    return await check(() => "the filter"), await save(topicArn2, arn, stored, filter), "Saved the filter.";
  }
  return a(ActDialog, { ...frame, button: "Save filter", disabled: changes.length === 0, act, children: [
    fields,
    stored.policy && filter.scope !== stored.scope && a("p", { class: "hint", children: "The policy and its scope are saved in two steps. A message published in between may be filtered out." })
  ] });
}

var arnOf = (application) => application.PlatformApplicationArn ?? "", nameIn = (arn) => arn.slice(arn.indexOf("/") + 1), isAboutEvents = ({ sentence }) => sentence.includes("event-topic");
async function enable(EndpointArn) {
  return await call("SetEndpointAttributes", { EndpointArn, Attributes: { Enabled: "true" } }), "Enabled the device.";
}
var columns = (failing) => [
  {
    label: "Application",
    kind: "wrap",
    cell: (each) => {
      let trouble = failing.find(({ about }) => about === arnOf(each));
      return a("div", { class: "row", children: [
        a("span", { class: "name", children: nameIn(arnOf(each)) }),
        trouble && a(Status, { severity: "LOOK", children: isAboutEvents(trouble) ? "Events are waiting" : "Paused" })
      ] });
    }
  },
  { label: "Authentication", hide: "narrow", cell: (each) => each.Attributes.AuthenticationMethod },
  {
    label: "Certificate expires",
    hide: "narrow",
    cell: (each) => each.Attributes.AppleCertificateExpiryDate?.slice(0, 10)
  },
  {
    label: "Devices",
    cell: (each) => a(Button, { small: !0, icon: "search", onClick: () => setParams({ find: arnOf(each) }, "replace"), children: "Find" })
  }
];
function Push() {
  let { params } = useRoute(), poll = usePoll("ListPlatformApplications", { NextToken: params.after || void 0 }), seesAlerts = useMay("", ["sqs:ListQueues", "tern:DescribeCluster"])("sqs:ListQueues", "tern:DescribeCluster"), failing = (usePoll("GetOverview", seesAlerts ? {} : void 0).data?.conditions ?? []).filter(({ name, about }) => name === "TernDestinationFailing" && isApplication(about)), empty = a(Empty, { icon: "topic", title: "No push applications yet", children: "An application holds the key with which Tern reaches an app's devices." });
  return a(Page, { title: "Push applications", parent: { label: "Topics", href: "#/topics" }, children: [
    failing.filter((each) => !isAboutEvents(each)).map((each) => a(Paused, { condition: each }, each.about)),
    a(Loaded, { poll, children: ({ PlatformApplications, NextToken }) => a(Card, { flush: !0, footer: NextToken && a(Button, { href: hrefWith({ after: NextToken }), children: "Next page" }), children: a(
      Table,
      {
        label: "Applications",
        columns: columns(failing),
        rows: PlatformApplications,
        rowKey: arnOf,
        empty
      }
    ) }) }),
    params.find && a(FindDevice, { application: params.find, onClose: () => setParams({ find: "" }, "replace") })
  ] });
}
function Paused({ condition: { about, sentence, sinceMillis } }) {
  let command = [
    `aws --endpoint-url ${session.awsUrl} --region ${session.region} sns set-platform-application-attributes`,
    `--platform-application-arn ${about}`,
    "--attributes file://attributes.json"
  ];
  return a(Notice, { tone: "warn", children: a("div", { class: "stack", children: [
    a("p", { children: [
      a("b", { children: [
        nameIn(about),
        " is paused."
      ] }),
      " ",
      a(Text, { children: sentence.replace(about, "its devices") }),
      " This began",
      " ",
      a(Time, { millis: sinceMillis }),
      ". A test push to one of its devices shows the provider's answer."
    ] }),
    a("p", { children: [
      "If the provider refuses the key, put ",
      a("a", { href: "manual/#/docs/topics/push", children: "a new one" }),
      " into the application's attribute ",
      a("code", { children: "PlatformCredential" }),
      ". The waiting notifications are then sent."
    ] }),
    a(Code, { text: command.join(` \\
  `), copy: `Copy the command that sets the key of ${nameIn(about)}` })
  ] }) });
}
function FindDevice({ application, onClose }) {
  let [token, setToken] = s(""), [device, setDevice] = s(), { run, busy, error } = useAct(), find = () => run(
    async () => setDevice(await call("FindEndpoint", { platformApplicationArn: application, token: token.trim() }))
  ), footer = a($, { children: [
    a(ErrorNotice, { error }),
    a(Button, { submit: !0, busy, children: "Find device" })
  ] });
  return a(Dialog, { title: `Find a device of ${nameIn(application)}`, onClose, onSubmit: find, footer, children: [
    a(
      TextField,
      {
        label: "Device token",
        required: !0,
        autofocus: !0,
        value: token,
        onChange: (text) => {
          setToken(text), setDevice(void 0);
        }
      }
    ),
    device && (device.endpointArn ? a(Device, { device, onChange: setDevice }) : a("p", { role: "status", children: "No endpoint has this token." }))
  ] });
}
function Device({ device, onChange }) {
  let { endpointArn, enabled, customUserData } = device, [message, setMessage] = s("A test from Tern"), [result, setResult] = s(), { run, busy, error } = useAct(), enabling = useAct(), may = useMay(endpointArn, ["sns:Publish", "sns:SetEndpointAttributes"]), send = () => run(async () => {
    setResult(void 0);
    let answer = await call("TestPush", { targetArn: endpointArn, message });
    setResult(answer), onChange({ ...device, enabled: !answer.disabled });
  }), turnOn = () => enabling.run(async () => {
    let done = await enable(endpointArn);
    return setResult(void 0), onChange({ ...device, enabled: !0 }), done;
  });
  return a($, { children: [
    a(Code, { text: endpointArn, copy: "Copy the endpoint's ARN" }),
    a(Facts, { children: [
      a(Fact, { label: "State", children: enabled ? "Enabled" : a(Status, { severity: "LOOK", children: "Disabled" }) }),
      customUserData && a(Fact, { label: "User data", children: a(Text, { children: customUserData }) })
    ] }),
    !enabled && a(
      Notice,
      {
        tone: "warn",
        actions: may("sns:SetEndpointAttributes") && a(Button, { small: !0, busy: enabling.busy, onClick: turnOn, children: "Enable device" }),
        children: "Publishing to this device fails, and topics skip it. If its token is dead, the next push disables it again."
      }
    ),
    a(ErrorNotice, { error: enabling.error }),
    may("sns:Publish") && a($, { children: [
      a(
        TextField,
        {
          label: "Message",
          hint: "A text, or the platform's payload as a JSON object. The device really gets it.",
          rows: 2,
          value: message,
          onChange: setMessage
        }
      ),
      a("div", { class: "row", children: a(Button, { kind: "primary", busy, onClick: send, children: "Send test push" }) }),
      a(ErrorNotice, { error }),
      a("p", { role: "status", children: result && a($, { children: [
        a(Verdict2, { result }),
        " ",
        a(Text, { children: result.answer })
      ] }) })
    ] })
  ] });
}
function Verdict2({ result: { accepted, disabled } }) {
  return accepted ? disabled ? a(Status, { severity: "LOOK", children: "The device is disabled, so only this test reached the provider" }) : a(Status, { severity: "WELL", children: "Accepted" }) : a(Status, { severity: "BAD", children: "Not accepted" });
}

var COUNTS = [
  ["Delivered", "delivered", void 0],
  ["Waiting", "waiting", "narrow"],
  ["Failed", "failed", void 0],
  ["Retried", "retried", "narrow"]
];
function published({ publishedMillis, messageId }) {
  let time = a(Time, { millis: publishedMillis });
  return session.mode === "metrics" ? time : a("a", { href: href(["trace", messageId]), children: time });
}
function Broadcasts({ lists }) {
  let rows = lists.flatMap(({ endpoint, broadcasts }) => broadcasts.map((each) => ({ ...each, list: endpoint }))).sort((a2, b) => b.publishedMillis - a2.publishedMillis);
  return rows.length === 0 ? null : a(Card, { flush: !0, title: "Recent broadcasts", children: a(
    Table,
    {
      label: "Recent broadcasts",
      rows,
      rowKey: (row) => row.messageId + row.list,
      columns: [
        { label: "Published", cell: published },
        {
          label: "To",
          kind: "wrap",
          cell: ({ list, paused }) => paused ? a(Status, { severity: "LOOK", children: [
            list,
            ": paused"
          ] }) : list
        },
        ...COUNTS.map(([label, key, hide]) => ({
          label,
          hide,
          kind: "number",
          cell: (row) => count(row[key])
        }))
      ]
    }
  ) });
}

function Failures({ failures }) {
  return a(Card, { flush: !0, title: "Recent failures", children: a(
    Table,
    {
      label: "Recent failures",
      rows: failures,
      rowKey: (row) => row.endpoint,
      empty: a("p", { class: "charts-none muted", children: "No failure is known." }),
      columns: [
        { label: "Endpoint", kind: "wrap", cell: (row) => a(Text, { children: row.endpoint }) },
        {
          label: "Last error",
          kind: "wrap",
          cell: (row) => a(Status, { severity: "LOOK", children: [
            row.retrying ? "Retrying" : "Failed",
            " ",
            a(Time, { millis: row.failedMillis }),
            ":",
            " ",
            a(Text, { children: row.detail || row.failure }),
            row.recovered && a("span", { class: "muted", children: " (a later message has arrived)" })
          ] })
        }
      ]
    }
  ) });
}

var USUAL_LIMIT_BYTES = 262144, EMPTY = { body: "", subject: "", attributes: [], group: "", id: void 0 };
function usePublishing(name, byContent) {
  let [typed, setTyped] = s(EMPTY), [freshId, setFreshId] = s(newId), [receipt, setReceipt] = s(), answeredIds = _(new Set()).current, draft = { ...typed, id: typed.id ?? (byContent ? "" : freshId) }, act = useAct();
  return { ...act, draft, set: (key) => (value) => setTyped((old) => ({ ...old, [key]: value })), publish: () => act.run(async () => {
    setReceipt(void 0);
    let mistake = attributeMistake(draft.attributes);
    if (mistake) throw new Error(mistake);
    let unsure = mayBeDuplicate(name, draft.id), result = await call("Publish", {
      TopicArn: topicArn(name),
      Message: draft.body,
      Subject: draft.subject || void 0,
      MessageAttributes: toWire(draft.attributes),
      ...name.endsWith(".fifo") && {
        MessageGroupId: draft.group || void 0,
        MessageDeduplicationId: draft.id || void 0
      }
    }), isDuplicate = answeredIds.has(result.MessageId);
    return answeredIds.add(result.MessageId), setReceipt({ ...result, millis: Date.now(), isDuplicate, unsure }), setFreshId(newId()), setTyped((old) => ({ ...old, id: old.id && void 0 })), isDuplicate ? "The topic dropped a duplicate." : `Published to ${name}.`;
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
    receipt && a(
      Notice,
      {
        tone: receipt.isDuplicate ? "warn" : "ok",
        actions: a(Button, { small: !0, href: href(["trace", receipt.MessageId ?? ""]), children: "Trace message" }),
        children: [
          receipt.isDuplicate ? "Dropped as a duplicate of" : `Published at ${clock(receipt.millis)} with`,
          " message ID",
          " ",
          a("code", { children: receipt.MessageId }),
          receipt.SequenceNumber && a($, { children: [
            ", sequence number ",
            a("code", { children: receipt.SequenceNumber })
          ] }),
          receipt.unsure && !receipt.isDuplicate && a("p", { class: "hint", children: UNLESS_DUPLICATE })
        ]
      }
    ),
    a(Button, { onClick: onClose, children: receipt ? "Done" : "Cancel" }),
    a(Button, { kind: "primary", submit: !0, busy, children: "Publish" })
  ] });
  return a(
    Dialog,
    {
      wide: !0,
      title: publishes ? `Publish to ${name}` : `Test filters of ${name}`,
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

var KINDS = {
  sqs: ["SQS queue", "Queue"],
  web: ["HTTP or HTTPS (webhook)", "URL"],
  email: ["Email", "Email address"],
  "email-json": ["Email (JSON)", "Email address"],
  sms: ["SMS", "Phone number"],
  lambda: ["Lambda function", "Function ARN"],
  firehose: ["Firehose delivery stream", "Delivery stream ARN"],
  application: ["Mobile push", "Platform endpoint ARN"]
}, OPTIONS = Object.entries(KINDS).map(([kind, [label]]) => [kind, label]), EMPTY2 = { kind: "sqs", to: "", dead: "", role: "", raw: !1, filter: NO_FILTER }, mayBeRaw = (kind) => ["sqs", "web", "firehose"].includes(kind);
async function existing(queue) {
  return queue.startsWith("arn:") ? queue : (await call("GetQueueUrl", { QueueName: queue }).catch((error) => {
    if (error.code === "QueueDoesNotExist") throw new Error(`The queue ${queue} does not exist.`);
  }), queueArn(queue));
}
var redrivePolicy = async (queue) => queue && JSON.stringify({ deadLetterTargetArn: await existing(queue) }), RAW = {
  label: "Raw message delivery",
  hint: "Delivers the message exactly as it was published, without the SNS JSON envelope."
}, DEAD_LETTER_QUEUE = {
  label: "Dead-letter queue",
  hint: "Stores messages that cannot be delivered. Without one, they are lost."
};
async function subscribe(name, { kind, raw, filter, ...form }) {
  let [to, dead] = [form.to.trim(), form.dead.trim()], TopicArn = topicArn(name), Protocol = kind === "web" ? to.startsWith("http:") ? "http" : "https" : kind, Endpoint = kind === "sqs" ? await existing(to) : to, found = await call("ListSubscriptionFigures", { topicArn: TopicArn, endpoint: addressOf(Endpoint) }).catch(
    () => {
    }
  ), old = found?.endpoint && found.subscriptions.find(({ protocol }) => protocol === Protocol);
  if (old)
    throw new Error(
      `${to} is already subscribed${old.filter && `, with the filter ${old.filter}`}. Use the menu of that subscription to change it.`
    );
  let { SubscriptionArn } = await call("Subscribe", {
    TopicArn,
    Protocol,
    Endpoint,
    Attributes: {
      ...raw && mayBeRaw(kind) && { RawMessageDelivery: "true" },
      ...filter.policy.trim() && { FilterPolicy: filter.policy, FilterPolicyScope: filter.scope },
      ...dead && { RedrivePolicy: await redrivePolicy(dead) },
      ...kind === "firehose" && { SubscriptionRoleArn: form.role.trim() }
    }
  });
  return SubscriptionArn?.startsWith("arn:") ? `Subscribed to ${visible(name)}.` : "Sent a confirmation request to the endpoint.";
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
          a(SelectField, { label: "Protocol", options: OPTIONS, disabled: fifo, ...bound("kind") }),
          form.kind === "sqs" ? a(QueueField, { ...endpoint, fits }) : a(TextField, { ...endpoint })
        ] }),
        form.kind.startsWith("email") && session.lacksMailServer && a(Notice, { tone: "warn", children: "No mail server is configured, so the address gets no confirmation request." }),
        form.kind === "firehose" && a(TextField, { label: "Subscription role ARN", required: !0, ...bound("role") }),
        mayBeRaw(form.kind) && a(Checkbox, { ...RAW, ...bound("raw") }),
        a(FilterFields, { topicArn: topicArn(name), filter: form.filter, tries, onChange: bound("filter").onChange }),
        a(QueueField, { ...DEAD_LETTER_QUEUE, fits, ...bound("dead") })
      ]
    }
  );
}
function EditDialog({ row, to, onClose }) {
  let SubscriptionArn = row.arn;
  async function load(signal) {
    let { Attributes } = await call("GetSubscriptionAttributes", { SubscriptionArn }, signal), { deadLetterTargetArn = "" } = JSON.parse(Attributes.RedrivePolicy || "{}");
    return { raw: String(Attributes.RawMessageDelivery === "true"), dead: shortName(deadLetterTargetArn) };
  }
  let poll = useLoad(SubscriptionArn, load, { everyMillis: 0 }), { field, changed, changes, check } = useEdits(poll.data ?? { raw: "", dead: "" }, load), [raw, dead] = [field("raw"), field("dead")], set = (AttributeName, AttributeValue) => call("SetSubscriptionAttributes", { SubscriptionArn, AttributeName, AttributeValue });
  async function save2() {
    return await check(() => "the subscription"), await inSteps([
      changed("dead") && [
        "the dead-letter queue",
        async () => set("RedrivePolicy", await redrivePolicy(dead.value.trim()))
      ],
      changed("raw") && ["raw delivery", () => set("RawMessageDelivery", raw.value)]
    ]), "Saved the subscription.";
  }
  return a(
    ActDialog,
    {
      title: `Edit subscription of ${to}`,
      button: "Save",
      disabled: changes.length === 0,
      act: save2,
      onClose,
      children: a(Loaded, { poll, children: () => a($, { children: [
        mayBeRaw(row.protocol.startsWith("http") ? "web" : row.protocol) && a(Checkbox, { ...RAW, value: raw.value === "true", onChange: (on) => raw.onChange(String(on)) }),
        a(QueueField, { ...DEAD_LETTER_QUEUE, placeholder: "None", ...dead })
      ] }) })
    }
  );
}

function ReplayDialog({ arn, to, since, onClose }) {
  let [from, setFrom] = s(since), [until, setUntil] = s(""), status = usePoll("GetSubscriptionAttributes", { SubscriptionArn: arn }).data?.Attributes.ReplayStatus;
  async function replay() {
    let policy = { PointType: (await call("GetSubscriptionAttributes", { SubscriptionArn: arn })).Attributes.ReplayPolicy?.includes("PointType") ? void 0 : "Timestamp", StartingPoint: from.trim(), EndingPoint: until.trim() || void 0 };
    return await call("SetSubscriptionAttributes", {
      SubscriptionArn: arn,
      AttributeName: "ReplayPolicy",
      AttributeValue: JSON.stringify(policy)
    }), `Started the replay to ${to}.`;
  }
  return a(ActDialog, { title: "Replay the archive", button: `Replay to ${to}`, act: replay, onClose, children: [
    a("p", { children: [
      a("b", { children: to }),
      " receives the archived messages that match its filter policy again, in their original order."
    ] }),
    status && a(Notice, { children: [
      "Status of the last replay: ",
      status.toLowerCase(),
      "."
    ] }),
    a(
      TextField,
      {
        label: "Start time",
        hint: `The archive begins at ${since}.`,
        required: !0,
        autofocus: !0,
        value: from,
        onChange: setFrom
      }
    ),
    a(TextField, { label: "End time", hint: "Leave empty to replay up to the present.", value: until, onChange: setUntil }),
    until.trim() && a(Notice, { tone: "warn", children: [
      "If you set an end time, ",
      to,
      " receives no new messages until you start another replay without one."
    ] })
  ] });
}

var ACTIONS = [
  "sns:Publish",
  "sns:Subscribe",
  "sns:Unsubscribe",
  "sns:DeleteTopic",
  "sns:PauseSubscription",
  "sns:ReadArchive",
  "sns:GetTopicAttributes",
  "sns:SetTopicAttributes",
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
function DisabledDevice({ row }) {
  let { run, busy, error } = useAct(), mayEnable = useMay(row.endpoint, ["sns:SetEndpointAttributes"])("sns:SetEndpointAttributes");
  return a($, { children: [
    a("div", { class: "row", children: [
      a(Status, { severity: "LOOK", children: "The device is disabled, so it gets no messages" }),
      mayEnable && a(Button, { small: !0, busy, onClick: () => run(() => enable(row.endpoint)), children: "Enable device" })
    ] }),
    a(ErrorNotice, { error })
  ] });
}
function State({ row }) {
  if (row.deviceGone) return a(Status, { severity: "LOOK", children: "The device does not exist, so it gets no messages" });
  if (row.deviceDisabled) return a(DisabledDevice, { row });
  if (row.queueGone)
    return a(Status, { severity: "BAD", children: [
      "The queue does not exist",
      row.denied || row.deadLetterQueue && !row.deadLetterQueueGone ? "" : ", so its messages are lost"
    ] });
  if (row.unconfirmed) return a(Status, { severity: "LOOK", children: "Pending confirmation: no messages are delivered yet" });
  if (row.pause)
    return a(Status, { severity: "LOOK", children: [
      "Paused",
      row.pause.untilMillis > 0 && ` until ${dateTime(row.pause.untilMillis)}`,
      ": its deliveries wait"
    ] });
  if (!row.lastFailure) return null;
  let words = a(Text, { children: row.lastFailureDetail || row.lastFailure }), next = row.nextTryMillis;
  return row.failing ? a(Status, { severity: "LOOK", children: [
    "Failed ",
    a(Time, { millis: row.lastFailureMillis }),
    ": ",
    words,
    next > 0 && a("span", { class: "topic-next muted", children: [
      "Next retry ",
      a(Time, { millis: next, children: next - Date.now() < 1e3 ? "now" : ago(next) })
    ] })
  ] }) : a("p", { class: "hint", children: [
    "Recovered. Last failed ",
    a(Time, { millis: row.lastFailureMillis }),
    ": ",
    words
  ] });
}
var NONE = a("span", { class: "muted", children: "–" });
function DeadLetters({ row: { deadLetterQueue: name, deadLetterQueueGone } }) {
  return name ? deadLetterQueueGone ? a(Status, { severity: "BAD", children: [
    a(Text, { children: name }),
    " does not exist"
  ] }) : name.includes(":") ? a(Text, { children: name }) : a("a", { href: queueHref(name), children: a(Text, { children: name }) }) : NONE;
}
function Acts({ row, may, archivedSince, open: open2 }) {
  let changes = may("sns:SetSubscriptionAttributes");
  return a(Menu, { label: `Actions for ${visible(shortName(row.endpoint))}`, icon: "more", children: [
    changes && !row.denied && a(MenuItem, { icon: "edit", onClick: () => open2("edit"), children: "Edit subscription" }),
    may("sns:GetSubscriptionAttributes") && a(MenuItem, { icon: "filter", onClick: () => open2("filter"), children: changes ? "Edit filter policy" : "Test filter policy" }),
    row.unconfirmed && may("sns:Subscribe") && a(MenuItem, { icon: "refresh", onClick: () => open2("confirm"), children: "Request confirmation" }),
    archivedSince && changes && a(MenuItem, { icon: "redrive", onClick: () => open2("replay"), children: "Replay the archive" }),
    row.protocol !== "sqs" && !row.unconfirmed && !row.member && may("sns:PauseSubscription") && a(MenuItem, { icon: row.pause ? "play" : "pause", onClick: () => open2("pause"), children: row.pause ? "Resume deliveries" : "Pause deliveries" }),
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
  }, setting = (cell) => (row) => row.subscribers ? a("span", { class: "muted", children: "per subscriber" }) : row.denied ? a(Count, { value: void 0 }) : cell(row);
  return a("div", { class: "topic-subscriptions", children: [
    a(
      Table,
      {
        label: "Subscriptions",
        rows,
        rowKey: (row) => row.arn || row.protocol + row.endpoint,
        empty: a(Empty, { icon: "topic", title: "No subscriptions", children: "Published messages are discarded until you subscribe a queue or an endpoint." }),
        columns: [
          { label: "Endpoint", kind: "wrap", cell: (row) => a(Target, { row }) },
          { label: "Filter", kind: "wrap", hide: "narrow", cell: setting((row) => !row.arn || !rights.may("sns:GetSubscriptionAttributes") ? a(Text, { children: row.filter || "all messages" }) : a(
            "button",
            {
              type: "button",
              class: row.filter ? "link" : "link muted",
              onClick: () => setChosen({ row, act: "filter" }),
              children: a(Text, { children: row.filter || "all messages" })
            }
          )) },
          {
            label: "Raw delivery",
            hide: "medium",
            cell: setting((row) => row.raw ? "yes" : a("span", { class: "muted", children: "no" }))
          },
          {
            label: "Dead-letter queue",
            kind: "wrap",
            hide: "narrow",
            cell: setting((row) => a(DeadLetters, { row }))
          },
          {
            label: "Pending",
            kind: "number",
            cell: (row) => row.protocol === "sqs" || row.unconfirmed || row.member ? NONE : a(Count, { value: row.waiting })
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
      edit: a(EditDialog, { ...dialog }),
      filter: a(FilterDialog, { ...dialog }),
      confirm: a(AskAgain, { ...dialog, topicArn: topicArn2 }),
      replay: a(ReplayDialog, { ...dialog, since: rights.archivedSince ?? "" }),
      pause: a(Pausing, { ...dialog }),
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
    }), `Sent a confirmation request to ${to}.`;
  }
  return a(ActDialog, { title: "Request confirmation", button: "Send request", act: ask, onClose, children: [
    a("p", { children: [
      a("b", { children: to }),
      " receives a new confirmation link. If it does not arrive, check the node's log. Private addresses must be listed in ",
      a("code", { children: "--delivery-allow" }),
      "."
    ] }),
    row.endpoint.includes(HIDDEN_PASSWORD) && a(
      TextField,
      {
        label: "Password",
        hint: "Enter the password exactly as it appears in the URL. A different password creates a second subscription.",
        type: "password",
        required: !0,
        value: password,
        onChange: setPassword
      }
    )
  ] });
}
function Pausing({ row, to, onClose }) {
  let Dialog2 = row.pause ? ResumeDialog : PauseDialog;
  return a(
    Dialog2,
    {
      name: to,
      write: (change) => call("PauseSubscription", { subscriptionArn: row.arn, ...change }),
      onClose,
      children: row.pause ? "The waiting deliveries are sent at once." : "Deliveries wait for up to 25 days, and use up no retries."
    }
  );
}
function Unsubscribe({ row, to, onClose }) {
  async function remove() {
    return await call("Unsubscribe", { SubscriptionArn: row.arn }), `Unsubscribed ${to}.`;
  }
  return a(ActDialog, { danger: !0, title: "Unsubscribe", button: `Unsubscribe ${to}`, act: remove, onClose, children: a("p", { children: [
    a("b", { children: to }),
    " will no longer receive messages from this topic.",
    !!row.waiting && ` This drops ${plural(row.waiting, "pending delivery", "pending deliveries")}.`
  ] }) });
}

var known = (topic, value) => topic.unknown ? void 0 : value;
function Trouble({ topic }) {
  return topic.denied ? a("span", { class: "muted", children: "No permission to view metrics" }) : topic.unknown ? a("span", { class: "muted", children: "Partition not responding" }) : topic.lost ? a(Status, { severity: topic.lostFew ? "LOOK" : "BAD", children: [
    count(topic.lost),
    " lost in the last hour"
  ] }) : topic.failed ? a(Status, { severity: "LOOK", children: "Deliveries are failing" }) : topic.unconfirmed ? a(Status, { severity: "LOOK", children: [
    plural(topic.unconfirmed, "subscription"),
    " pending confirmation"
  ] }) : topic.subscriptions ? null : a("span", { class: "muted", children: "No subscriptions" });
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
    label: "Copies filtered out",
    kind: "number",
    hide: "narrow",
    cell: (topic) => a(Rate, { perMinute: known(topic, topic.filteredOut) })
  }
];
function Topics() {
  let { params } = useRoute(), [find, page] = [params.find ?? "", pageOf(params.page)], poll = usePoll("ListTopicFigures", { contains: find.trim(), page }, { keep: !0 }), may = useMay(topicArn("*"), ["sns:CreateTopic", "sns:ListPlatformApplications"]), mayCreate = may("sns:CreateTopic"), empty = find || page ? a(Empty, { icon: "search", title: "No matching topics" }) : a(Empty, { icon: "topic", title: "No topics yet", children: "A topic copies each message to the queues and endpoints that subscribe to it." });
  return a(
    Page,
    {
      title: "Topics",
      about: poll.data && count(poll.data.matching),
      actions: a($, { children: [
        may("sns:ListPlatformApplications") && a(Button, { href: "#/push", children: "Push applications" }),
        mayCreate && a(Button, { kind: "primary", icon: "plus", onClick: () => setParams({ act: "new" }, "replace"), children: "Create topic" })
      ] }),
      children: [
        a("div", { class: "row", children: a(
          SearchField,
          {
            label: "Search by name",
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
    if (await call("GetTopicAttributes", { TopicArn: topicArn(name) }).catch(() => {
    }))
      throw new Error(`A topic named ${name} already exists.`);
    let ArchivePolicy = days ? JSON.stringify({ MessageRetentionPeriod: days }) : void 0;
    return await call("CreateTopic", {
      Name: name,
      Attributes: fifo ? { FifoTopic: "true", ContentBasedDeduplication: String(byContent), ArchivePolicy } : {}
    }), onClose(), go(topicHref(name)), `Created the topic ${name}.`;
  }
  return a(ActDialog, { title: "Create topic", button: "Create topic", act: create, onClose, children: [
    a(
      TextField,
      {
        label: "Name",
        hint: "Use letters, digits, hyphens (-) and underscores (_).",
        required: !0,
        autofocus: !0,
        value: typed,
        onChange: setTyped
      }
    ),
    a(
      Checkbox,
      {
        label: "FIFO",
        hint: "Preserves the order within each message group. Only queues can subscribe. The name ends in .fifo.",
        value: fifo,
        disabled: suffixed,
        onChange: setOrdered
      }
    ),
    fifo && a($, { children: [
      a(
        Checkbox,
        {
          label: "Content-based deduplication",
          hint: "An identical body within 5 minutes counts as a duplicate.",
          value: byContent,
          onChange: setByContent
        }
      ),
      a(
        TextField,
        {
          label: "Archive retention in days",
          hint: "Archived messages can be replayed. Leave empty to turn archiving off.",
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

var Settings = lazy(async () => (await import("./setup.js")).TopicSettings), Access = lazy(async () => (await import("./setup.js")).TopicAccess), Archive = lazy(async () => (await import("./on-call.js")).Archive), TABS = [
  ["", "Monitoring"],
  ["archive", "Archive"],
  ["settings", "Settings"],
  ["access", "Policy and tags"]
], TRAFFIC = {
  ...RATES,
  lines: [
    ["published", "Published"],
    ["filteredOut", "Copies filtered out"],
    ["failed", "Failed attempts"]
  ]
}, SEARCHED_FROM = 10, PARENT = { label: "Topics", href: "#/topics" }, open = (act) => () => setParams({ act }, "replace"), close = open("");
function Topic({ name, tab }) {
  let arn = topicArn(name), { params } = useRoute(), page = pageOf(params.page), poll = usePoll(
    "ListSubscriptionFigures",
    { topicArn: arn, page, endpoint: addressOf(params.endpoint) },
    { keep: !0 }
  ), may = useMay(arn, ACTIONS), topic = poll.data?.topic, attributes = usePoll("GetTopicAttributes", topic && may("sns:GetTopicAttributes") ? { TopicArn: arn } : void 0, {
    everyMillis: 0
  }).data?.Attributes ?? {};
  if (poll.error?.status === 404) return a(Gone, { name });
  let [publishes, tries] = [may("sns:Publish"), may("sns:GetSubscriptionAttributes")], actions = a($, { children: [
    (publishes || tries) && a(Button, { kind: "primary", icon: "send", onClick: open("publish"), children: publishes ? "Publish" : "Test filters" }),
    may("sns:Subscribe") && a(Button, { icon: "plus", onClick: open("subscribe"), children: "Subscribe" }),
    a(Menu, { label: "More", children: [
      a(MenuItem, { icon: "topology", onClick: () => go(topologyHref(arn)), children: "Show in topology" }),
      a(MenuItem, { icon: "copy", onClick: () => copy(arn), children: "Copy ARN" }),
      may("sns:SetTopicAttributes") && a(MenuItem, { icon: "search", onClick: open("record"), children: "Record for tracing" }),
      may("sns:DeleteTopic") && a(MenuItem, { icon: "trash", danger: !0, onClick: open("delete"), children: "Delete topic" })
    ] })
  ] }), shown = TABS.find(([each]) => each === tab)?.[0] ?? "", total = topic?.subscriptions ?? 0;
  return a(
    Page,
    {
      title: name,
      parent: PARENT,
      about: a(Badge, { children: name.endsWith(".fifo") ? "FIFO" : "Standard" }),
      actions,
      children: [
        may("sns:GetTopicAttributes") && a(
          Tabs,
          {
            label: "Topic",
            tabs: TABS.filter(
              ([each]) => each !== "archive" || attributes.BeginningArchiveTime && may("sns:ReadArchive")
            ).map(([each, label]) => ({
              label,
              href: href(["topics", name, each].filter(Boolean)),
              current: each === shown
            }))
          }
        ),
        shown === "archive" && a(Archive, { name }),
        shown === "settings" && a(Settings, { name }),
        shown === "access" && a(Access, { name }),
        a(Loaded, { poll, children: ({ subscriptions, series, rows, failures, endpoint }) => !shown && a($, { children: [
          topic && a(Figures, { topic }),
          a(
            Card,
            {
              flush: !0,
              title: "Subscriptions",
              about: count(total),
              actions: session.mode !== "metrics" && total > SEARCHED_FROM && a(
                SearchField,
                {
                  label: "Find by whole address",
                  value: params.endpoint ?? "",
                  onChange: (typed) => setParams({ endpoint: typed, page: 0 }, "replace")
                }
              ),
              footer: (rows > PAGE_ROWS || page > 0) && a(Pager, { page, total: rows, onChange: (next) => setParams({ page: next }) }),
              children: endpoint && rows === 0 ? a(Empty, { icon: "search", title: "Subscription not found" }) : a(
                Subscriptions,
                {
                  topicArn: arn,
                  rows: subscriptions,
                  may,
                  archivedSince: attributes.BeginningArchiveTime
                }
              )
            }
          ),
          (endpoint || failures.length > 0) && a(Failures, { failures }),
          a(Broadcasts, { lists: subscriptions }),
          !topic?.unknown && a(Charts, { series, charts: [TRAFFIC] })
        ] }) }),
        params.act === "publish" && (publishes || tries) && a(PublishDialog, { name, settings: attributes, publishes, tries, onClose: close }),
        params.act === "subscribe" && may("sns:Subscribe") && a(SubscribeDialog, { name, tries, onClose: close }),
        params.act === "record" && may("sns:SetTopicAttributes") && a(RecordDialog, { isTopic: !0, name, onClose: close }),
        params.act === "delete" && may("sns:DeleteTopic") && topic && a(DeleteDialog, { topic, archived: !!attributes.BeginningArchiveTime })
      ]
    }
  );
}
function Gone({ name }) {
  return a(Page, { title: name, parent: PARENT, children: a(Card, { children: a(Empty, { icon: "topic", title: "Topic not found", actions: a(Button, { href: PARENT.href, children: "Show all topics" }), children: "It may have been deleted, or the link may be for another cluster or account." }) }) });
}
function Figures({ topic }) {
  let { failed, lost } = topic;
  return a($, { children: [
    topic.unknown && !topic.denied && a(Notice, { tone: "warn", children: "Metrics are unavailable because this topic's partition is not responding." }),
    a(Stats, { children: [
      a(Stat, { label: "Published", note: !topic.unknown && `${count(topic.published)} in the last minute`, children: a(Rate, { perMinute: known(topic, topic.published) }) }),
      a(Stat, { label: "Copies filtered out", note: "one for each subscription that does not match", children: a(Rate, { perMinute: known(topic, topic.filteredOut) }) }),
      a(Stat, { label: "Failed delivery attempts", note: "in the last minute", children: failed ? a(Status, { severity: "LOOK", children: count(failed) }) : a(Count, { value: known(topic, 0) }) }),
      a(Stat, { label: "Lost messages", note: "in the last hour", children: lost ? a(Status, { severity: topic.lostFew ? "LOOK" : "BAD", children: count(lost) }) : a(Count, { value: known(topic, 0) }) })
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
        a("p", { children: "Publishers will get an error, and pending deliveries are dropped. Messages already delivered to queues are kept. This cannot be undone." }),
        archived && a(Notice, { tone: "warn", children: "The topic's archive and all messages in it are also deleted." }),
        a(SendersWarning, { arn })
      ]
    }
  );
}
export {
  FilterDialog,
  Push,
  Topic,
  Topics
};
