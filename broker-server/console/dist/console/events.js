import {
  Counts,
  Failures
} from "./shared-status.js";
import {
  ALARM_COLUMNS,
  ConnectorTable,
  ErrorLine,
  NAME,
  State,
  WAITING,
  named,
  unlessDenied
} from "./shared-table.js";
import {
  changedMeanwhile
} from "./shared-edits.js";
import {
  formatJson,
  parseJson
} from "./shared-json.js";
import {
  $,
  ActDialog,
  Button,
  Card,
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
  Menu,
  MenuItem,
  Notice,
  PAGE_ROWS,
  Page,
  Plot,
  SearchField,
  SelectField,
  SendersWarning,
  Status,
  Table,
  Text,
  TextField,
  Time,
  TypeNameDialog,
  _,
  a,
  asApiError,
  call,
  capitalized,
  count,
  dateTime,
  duration,
  go,
  href,
  hrefWith,
  inSteps,
  moment,
  nameOf,
  pageOf,
  pager,
  plural,
  queueUrl,
  s,
  sentence,
  session,
  setParams,
  topicArn,
  topologyHref,
  useAct,
  useLoad,
  useMay,
  usePoll,
  useRoute,
  utc,
  visible,
  withOwnTimes
} from "./console.js";

var arnOf = (service, resource) => `arn:aws:${service}:${session.region}:${session.account}:${resource}`, groupArn = (name) => arnOf("scheduler", `schedule-group/${name}`), scheduleArn = (group, name) => arnOf("scheduler", `schedule/${group}/${name}`), busArn = (name) => arnOf("events", `event-bus/${name}`), ruleArn = (bus, name) => arnOf("events", `rule/${bus === "default" ? "" : `${bus}/`}${name}`), alarmArn = (name) => arnOf("cloudwatch", `alarm:${name}`), KINDS = {
  queue: { service: "sqs", prefix: "", type: "AWS::SQS::Queue" },
  topic: { service: "sns", prefix: "", type: "AWS::SNS::Topic" },
  stream: { service: "kinesis", prefix: "stream/", type: "AWS::Kinesis::Stream" },
  bus: { service: "events", prefix: "event-bus/", type: "AWS::Events::EventBus" },
  "delivery stream": { service: "firehose", prefix: "deliverystream/", type: "AWS::KinesisFirehose::DeliveryStream" },
  function: { service: "lambda", prefix: "function:", type: "" }
}, ALL_KINDS = Object.keys(KINDS), prefixOf = (kind) => arnOf(KINDS[kind].service, KINDS[kind].prefix), kindOf = (arn) => ALL_KINDS.find((kind) => arn.startsWith(prefixOf(kind)));
function shortArn(text) {
  let kind = kindOf(text);
  return kind ? `${kind} ${text.slice(prefixOf(kind).length)}` : text;
}

var NUMBERS = /^(Maximum\w+|Period|EvaluationPeriods|DatapointsToAlarm|Threshold)$/, DATES = /^(Start|End)Date$/, VERBATIM = "InputPathsMap", isTree = (value) => typeof value == "object" && value !== null, valueAt = (settings, path) => path.split(".").reduce((value, key) => Object(value)[key], settings);
function textAt(settings, path) {
  let value = valueAt(settings, path) ?? "";
  return isTree(value) ? "" : DATES.test(path) && typeof value == "number" ? moment(value * 1e3).slice(0, 16).replace(" ", "T") : String(value);
}
function withValue(settings, path, value) {
  let [key = "", ...rest] = path.split("."), inner = rest.length ? withValue(Object(settings)[key], rest.join("."), value) : value;
  if (Array.isArray(settings)) return Object.assign([...settings], { [key]: inner });
  let { [key]: _2, ...others } = Object(settings);
  return inner === void 0 || inner === "" || JSON.stringify(inner) === "{}" ? others : { ...settings, [key]: inner };
}
var pathsOf = (value, path = []) => isTree(value) ? Object.entries(value).flatMap(([key, inner]) => pathsOf(inner, [...path, key])) : [path.join(".")], changesOf = (before, after) => [...new Set([...pathsOf(before), ...pathsOf(after)])].map((path) => ({ path, from: textAt(before, path), to: textAt(after, path) })).filter(({ from, to }) => from !== to);
function converted(value, key) {
  if (key === VERBATIM) return value;
  if (Array.isArray(value)) return value.filter(Boolean).map((each) => converted(each, ""));
  if (isTree(value))
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, converted(each, name)]));
  if (typeof value != "string") return value;
  if (DATES.test(key)) return Date.parse(utc.get() ? `${value}Z` : value) / 1e3;
  if (!NUMBERS.test(key)) return value;
  if (!value.trim() || !Number.isFinite(Number(value))) throw new Error(`${key} must be a number.`);
  return Number(value);
}
var requestOf = (draft) => converted(draft, "");
function isPast(expression, timeZone) {
  let [, day, time] = /^at\((\d{4}-\d\d-\d\d)T(\d\d:[\d:]+)\)$/.exec(expression) ?? [];
  try {
    return !!day && `${day} ${time}` < (new Date()).toLocaleString("sv", { timeZone: timeZone || "UTC" });
  } catch {
    return !1;
  }
}
var LABELS = {
  Arn: "Target",
  Id: "ID",
  RoleArn: "Role",
  "DeadLetterConfig.Arn": "Dead-letter queue",
  ScheduleExpression: "Expression",
  ScheduleExpressionTimezone: "Time zone",
  MaximumRetryAttempts: "Retries",
  MaximumEventAgeInSeconds: "Maximum age",
  MessageGroupId: "Message group",
  GroupName: "Group",
  AlarmName: "Name",
  AlarmDescription: "Description",
  ComparisonOperator: "Comparison",
  TreatMissingData: "Missing data",
  AlarmActions: "On ALARM",
  OKActions: "On OK",
  InsufficientDataActions: "On INSUFFICIENT_DATA"
};
function labelOf(path) {
  let keys = path.split(".").filter((key) => !/^\d+$/.test(key)), last = keys.at(-1) ?? "";
  return LABELS[keys.slice(-2).join(".")] ?? LABELS[last] ?? last.replace(/\B[A-Z]/g, (each) => ` ${each.toLowerCase()}`);
}

var openDialog = (act) => () => setParams({ act }, "replace"), closeDialog = openDialog("");
function unlessMissing(thrown) {
  if (!asApiError(thrown).code.includes("NotFound")) throw thrown;
}
function Changes({ changes }) {
  return a(Facts, { children: changes.map(({ path, from, to }) => {
    let [, list, at] = /^(Target|Dimension)s\.(\d+)/.exec(path) ?? [], label = [list && `${list} ${Number(at) + 1}`, labelOf(path)].filter((each) => each && each !== list).join(": ");
    return a(Fact, { label, children: /[{\n]/.test(from + to) ? a("div", { class: "stack tight", children: [
      a(Code, { text: from || "none" }),
      a("span", { class: "hint", children: "becomes" }),
      a(Code, { text: to || "none" })
    ] }) : a($, { children: [
      a(Text, { children: shortArn(from) || "none" }),
      " →",
      " ",
      a("strong", { children: a(Text, { children: shortArn(to) || "none" }) })
    ] }) }, path);
  }) });
}
function useForm({ noun, name, defaults, load: load2 }) {
  let [edited, setEdited] = s(), poll = useLoad(
    name,
    async () => {
      let stored = await load2(name ?? ""), draft = stored ?? defaults;
      if (!draft) throw new Error(`The ${noun} ${name} does not exist.`);
      return { name, stored, draft };
    },
    { everyMillis: 0 }
  ), initial = name || !defaults ? poll.data : { draft: defaults }, current = (latest) => latest && latest.name === name ? latest : initial, set = (path, value) => setEdited((latest) => {
    let old = current(latest);
    return old && { ...old, draft: withValue(old.draft, path, value) };
  }), state = current(edited), data = state && {
    ...state,
    set,
    field: (path) => ({ label: labelOf(path), value: textAt(state.draft, path), onChange: (text) => set(path, text) })
  };
  return { ...poll, data };
}
async function store({ noun, name, load: load2, nameOf: nameOf2, save: save5 }, { draft, stored }) {
  let checked = name ?? nameOf2?.(draft), current = checked ? await load2(checked) : void 0;
  if (current && !stored) throw new Error(`The ${noun} ${checked} already exists. Edit it, or choose another name.`);
  if (stored && !current) throw new Error(`The ${noun} ${checked} was deleted while you edited it.`);
  if (changesOf(stored, current).length > 0) throw changedMeanwhile(`the ${noun} ${checked}`);
  return await save5(requestOf(draft), stored), stored ? `Saved the ${noun} ${name}.` : `Created the ${noun}.`;
}
function Editor(props) {
  let { noun, name, children } = props, poll = useForm(props), form = poll.data, [reviewing, setReviewing] = s(!1), { run, busy, error, clearError } = useAct(), creates = !!props.defaults && !form?.stored, changes = changesOf(form?.stored, form?.draft);
  function review(on) {
    clearError(), setReviewing(on);
  }
  async function submit() {
    !creates && !reviewing ? review(!0) : form && await run(() => store(props, form)) && closeDialog();
  }
  let footer = a($, { children: [
    a(ErrorNotice, { error }),
    a(Button, { onClick: closeDialog, children: "Cancel" }),
    reviewing && a(Button, { onClick: () => review(!1), children: "Back" }),
    a(Button, { kind: "primary", submit: !0, busy, disabled: !form || !creates && changes.length === 0, children: creates ? `Create ${noun}` : reviewing ? `Save ${plural(changes.length, "change")}` : "Review and save" })
  ] }), title = reviewing ? `Review changes to ${name}` : `${creates ? "Create" : "Edit"} ${noun} ${name ?? ""}`;
  return a(Dialog, { wide: !0, title: title.trim(), footer, onInput: clearError, onSubmit: submit, onClose: closeDialog, children: reviewing ? a($, { children: [
    a(Changes, { changes }),
    a("p", { class: "muted", children: "All other settings stay as they are." })
  ] }) : a(Loaded, { poll, children }) });
}
function PauseDialog({ name, pauses, path = "State", act, children }) {
  let [verb, from, to] = pauses ? ["Pause", "Enabled", "Paused"] : ["Resume", "Paused", "Enabled"];
  return a(
    ActDialog,
    {
      title: `${verb} ${name}`,
      button: verb,
      act: () => act().then(() => `${verb}d ${name}.`),
      onClose: closeDialog,
      children: [
        a(Changes, { changes: [{ path, from, to }] }),
        a("p", { class: "muted", children: [
          children,
          " All other settings stay as they are."
        ] })
      ]
    }
  );
}

function NameField({ kind, value, onChange, hint, ...field }) {
  let [prefix, { type }] = [prefixOf(kind), KINDS[kind]], name = value.startsWith(prefix) ? value.slice(prefix.length) : value, request = type && !name.includes(":") ? { type, contains: name.slice(0, 80), withoutStatus: !0 } : void 0, { data, loading } = usePoll("ListResources", request, { everyMillis: 0, keep: !0 }), names = [
    ...new Set([...kind === "bus" ? ["default"] : [], ...(data?.resources ?? []).map((each) => each.name)])
  ], isMissing = request && name && data && !loading && !names.includes(name);
  return a(
    TextField,
    {
      ...field,
      value: name,
      suggestions: names,
      hint: hint ?? (isMissing ? a("span", { class: "warn", children: [
        "No such ",
        kind,
        " was found."
      ] }) : `The ${kind}'s name or ARN.`),
      onChange: (text) => onChange(!text.trim() || text.startsWith("arn:") ? text.trim() : prefix + text.trim())
    }
  );
}
function ArnFields({ form, path, kinds = ALL_KINDS, onKind }) {
  let field = form.field(path), [kind, setKind] = s(
    kinds.find((each) => !field.value || each === kindOf(field.value)) ?? "ARN"
  );
  function choose(next) {
    setKind(next), next !== "ARN" && (field.onChange(""), onKind?.());
  }
  let options = [...kinds, "ARN"].map((each) => [each, capitalized(each)]);
  return a($, { children: [
    a(SelectField, { label: "Target type", options, value: kind, onChange: choose }),
    kind === "ARN" ? a(TextField, { ...field, required: !0 }) : a(NameField, { ...field, required: !0, kind })
  ] });
}
function FifoWarning({ arn }) {
  let may = useMay(arn, ["sqs:GetQueueAttributes"]), request = { QueueUrl: queueUrl(nameOf(arn)), AttributeNames: ["ContentBasedDeduplication"] }, { data } = usePoll("GetQueueAttributes", may("sqs:GetQueueAttributes") ? request : void 0, {
    everyMillis: 0
  });
  return !data || data.Attributes.ContentBasedDeduplication === "true" ? null : a(Notice, { tone: "bad", alert: !0, children: [
    "Every delivery to ",
    nameOf(arn),
    " will fail until you turn on content-based deduplication in its settings."
  ] });
}
function TargetFields({ form, path, ofRule }) {
  let field = (member) => form.field(`${path}.${member}`), arn = field("Arn").value, service = arn.split(":")[2], group = field("SqsParameters.MessageGroupId"), isFifo = service === "sqs" && arn.endsWith(".fifo");
  function clearParameters() {
    for (let each of ["Sqs", "Kinesis", "EventBridge"]) form.set(`${path}.${each}Parameters`, void 0);
  }
  return a($, { children: [
    a("div", { class: "fields", children: [
      a(ArnFields, { form, path: `${path}.Arn`, onKind: clearParameters }),
      a(NameField, { ...field("DeadLetterConfig.Arn"), kind: "queue", placeholder: "None" }),
      (isFifo || group.value) && a(TextField, { ...group, required: isFifo }),
      service === "kinesis" && a(TextField, { ...field(`KinesisParameters.PartitionKey${ofRule ? "Path" : ""}`), required: !ofRule }),
      service === "events" && !ofRule && a($, { children: [
        a(TextField, { ...field("EventBridgeParameters.Source"), required: !0 }),
        a(TextField, { ...field("EventBridgeParameters.DetailType"), required: !0 })
      ] })
    ] }),
    isFifo && kindOf(arn) === "queue" && a(FifoWarning, { arn })
  ] });
}
function RetryFields({ form, path }) {
  let field = (member) => form.field(`${path}.RetryPolicy.${member}`);
  return a("div", { class: "fields", children: [
    a(TextField, { ...field("MaximumRetryAttempts"), type: "number", min: 0, max: 185, placeholder: "185" }),
    a(
      TextField,
      {
        ...field("MaximumEventAgeInSeconds"),
        type: "number",
        min: 60,
        max: 86400,
        placeholder: "86400",
        unit: "seconds"
      }
    )
  ] });
}
function MoreSettings({ children }) {
  return a("details", { onInvalidCapture: (event) => event.currentTarget.toggleAttribute("open", !0), children: [
    a("summary", { children: "More settings" }),
    a("div", { class: "stack", children })
  ] });
}
function ListFields({ form, path, noun, most = 5, blank, children }) {
  let all = valueAt(form.draft, path), kept = [...all.keys()].filter((at) => all[at] !== void 0);
  return a("div", { class: "stack tight", children: [
    kept.map((at) => a("fieldset", { class: "events-element", "aria-label": `${capitalized(noun)} ${at + 1}`, children: [
      a("div", { class: "stack tight grow", children: children(`${path}.${at}`) }),
      a(
        Button,
        {
          kind: "quiet",
          small: !0,
          icon: "close",
          label: `Remove ${noun} ${at + 1}`,
          onClick: () => form.set(`${path}.${at}`, void 0)
        }
      )
    ] }, at)),
    kept.length < most && a("div", { children: a(Button, { small: !0, icon: "plus", onClick: () => form.set(`${path}.${all.length}`, blank), children: [
      "Add ",
      noun
    ] }) })
  ] });
}

var COMPARISONS = {
  GreaterThanThreshold: "above",
  GreaterThanOrEqualToThreshold: "at least",
  LessThanThreshold: "below",
  LessThanOrEqualToThreshold: "at most"
}, MISSING_DATA = {
  missing: "Counts as insufficient data",
  notBreaching: "Counts as good",
  breaching: "Counts as bad",
  ignore: "Keeps the current state"
}, ACTION_LISTS = {
  ALARM: "AlarmActions",
  OK: "OKActions",
  INSUFFICIENT_DATA: "InsufficientDataActions"
}, STATISTICS = ["Maximum", "Minimum", "Average", "Sum", "SampleCount"].map((each) => [each, each]), NAMESPACES = new Map([
  [
    "AWS/SQS",
    ["QueueName", "ApproximateNumberOfMessagesVisible", "ApproximateAgeOfOldestMessage", "NumberOfMessagesSent"]
  ],
  ["AWS/SNS", ["TopicName", "NumberOfNotificationsFailed", "NumberOfMessagesPublished"]],
  ["AWS/Kinesis", ["StreamName", "GetRecords.IteratorAgeMilliseconds", "IncomingRecords"]],
  ["AWS/Firehose", ["DeliveryStreamName", "DeliveryToS3.DataFreshness", "ThrottledRecords"]],
  ["AWS/Events", ["RuleName", "FailedInvocations", "MatchedEvents"]],
  ["AWS/Scheduler", ["ScheduleGroup", "TargetErrorCount", "InvocationDroppedCount"]],
  ["AWS/Lambda", ["FunctionName", "Errors", "IteratorAge"]]
]), NEW_ALARM = {
  Namespace: "AWS/SQS",
  MetricName: "ApproximateNumberOfMessagesVisible",
  Dimensions: [{ Name: "QueueName" }],
  Statistic: "Maximum",
  Period: 60,
  EvaluationPeriods: 1,
  Threshold: 0,
  ComparisonOperator: "GreaterThanThreshold",
  Metrics: [],
  AlarmActions: [""],
  OKActions: [],
  InsufficientDataActions: []
};
function watchedBy({ Metrics, Namespace, MetricName, Dimensions, Period, Statistic, Unit }) {
  let MetricStat = { Metric: { Namespace, MetricName, Dimensions }, Period, Stat: Statistic, Unit }, queries = Metrics.length ? Metrics : [{ Id: "m", MetricStat }], result = queries.find((each) => each.ReturnData !== !1) ?? {}, periodSeconds = result.Period ?? result.MetricStat?.Period ?? Math.max(...queries.map((each) => each.MetricStat?.Period ?? 1)), label = result.Expression ?? `${result.MetricStat?.Stat} of ${result.MetricStat?.Metric?.MetricName}`;
  return { queries, periodSeconds, label };
}
function conditionOf(alarm) {
  let { label, periodSeconds } = watchedBy(alarm), { ComparisonOperator = "", Threshold, EvaluationPeriods = 1, DatapointsToAlarm = EvaluationPeriods } = alarm, share = DatapointsToAlarm < EvaluationPeriods ? `${DatapointsToAlarm} of ` : "";
  return `${label} is ${COMPARISONS[ComparisonOperator]} ${Threshold} for ${share}${plural(EvaluationPeriods, "period")} of ${duration(periodSeconds)}`;
}
async function loadAlarm(name) {
  let [alarm] = (await call("DescribeAlarms", { AlarmNames: [name] })).MetricAlarms;
  return alarm && Object.fromEntries(Object.entries(alarm).filter(([key]) => !key.includes("State")));
}
function MetricFields({ form }) {
  let { field, draft } = form, [dimension, ...metrics] = NAMESPACES.get(draft.Namespace ?? "") ?? [];
  function setNamespace(namespace) {
    form.set("Namespace", namespace);
    let [Name, metric] = NAMESPACES.get(namespace) ?? [];
    form.stored || !Name || Name === draft.Dimensions[0]?.Name || (form.set("MetricName", metric), form.set("Dimensions", [{ Name }]));
  }
  return draft.Metrics.length ? a(Notice, { children: [
    "This alarm watches",
    " ",
    a("code", { children: a(Text, { children: watchedBy(draft).label }) }),
    ". Its metric math is kept; to change that, use the API or a definitions file."
  ] }) : a($, { children: [
    a("div", { class: "fields", children: [
      a(
        TextField,
        {
          ...field("Namespace"),
          required: !0,
          suggestions: [...NAMESPACES.keys()],
          onChange: setNamespace,
          hint: "Such as AWS/SNS, AWS/Events or your own."
        }
      ),
      a(
        TextField,
        {
          ...field("MetricName"),
          required: !0,
          suggestions: metrics,
          hint: a("a", { href: "manual/#/docs/events/alarms?id=metrics", target: "_blank", rel: "noopener", children: "Available metrics" })
        }
      )
    ] }),
    a(ListFields, { form, path: "Dimensions", noun: "dimension", most: 30, blank: {}, children: (path) => a("div", { class: "fields", children: [
      a(
        TextField,
        {
          ...field(`${path}.Name`),
          label: "Dimension",
          required: !0,
          suggestions: dimension ? [dimension] : []
        }
      ),
      a(TextField, { ...field(`${path}.Value`), required: !0 })
    ] }) })
  ] });
}
function Fields({ form }) {
  let { field, draft } = form, isPlain = draft.Metrics.length === 0, actions = (state) => a(ListFields, { form, path: ACTION_LISTS[state], noun: `${state} action`, blank: "", children: (path) => a("div", { class: "fields", children: a(ArnFields, { form, path, kinds: ["topic", "function"] }) }) });
  return a($, { children: [
    a("div", { class: "fields", children: [
      !form.stored && a(TextField, { ...field("AlarmName"), required: !0, autofocus: !0 }),
      a(
        TextField,
        {
          ...field("AlarmDescription"),
          rows: form.stored?.AlarmDescription?.includes(`
`) ? 3 : void 0
        }
      )
    ] }),
    a(MetricFields, { form }),
    a("div", { class: "fields", children: [
      isPlain && a(SelectField, { ...field("Statistic"), options: STATISTICS }),
      a(SelectField, { ...field("ComparisonOperator"), options: Object.entries(COMPARISONS) }),
      a(TextField, { ...field("Threshold"), required: !0 }),
      isPlain && a(TextField, { ...field("Period"), required: !0, type: "number", min: 10, unit: "seconds" }),
      a(TextField, { ...field("EvaluationPeriods"), required: !0, type: "number", min: 1 }),
      a(TextField, { ...field("DatapointsToAlarm"), type: "number", min: 1, placeholder: "All periods" })
    ] }),
    actions("ALARM"),
    actions("OK"),
    a(MoreSettings, { children: [
      a(
        SelectField,
        {
          ...field("TreatMissingData"),
          value: draft.TreatMissingData ?? "missing",
          options: Object.entries(MISSING_DATA)
        }
      ),
      actions("INSUFFICIENT_DATA")
    ] })
  ] });
}
async function save(alarm) {
  await call("PutMetricAlarm", alarm), go(href(["alarms", alarm.AlarmName ?? ""]), "replace");
}
function AlarmEditor({ name }) {
  return a(
    Editor,
    {
      noun: "alarm",
      name,
      defaults: name ? void 0 : NEW_ALARM,
      nameOf: ({ AlarmName = "" }) => AlarmName,
      load: loadAlarm,
      save,
      children: (form) => a(Fields, { form })
    }
  );
}

var EVERY_MILLIS = 15e3, LEAST_PERIODS = 12, CHART = {
  lines: [
    ["values", "Value"],
    ["threshold", "Threshold"]
  ],
  format: (value) => value.toLocaleString("en-US", Math.abs(value) < 1 ? { maximumSignificantDigits: 3 } : {}),
  steps: Array.from({ length: 22 }, (_2, power) => [1, 2, 5].map((each) => +`${each}e${power - 6}`)).flat(),
  sparse: !0
};
async function readings(alarm, spanSeconds, signal) {
  let { queries, periodSeconds } = watchedBy(alarm), nowSeconds = Math.max(Date.now() / 1e3, alarm.StateUpdatedTimestamp ?? 0), length = Math.ceil(spanSeconds / periodSeconds), EndTime = Math.ceil(nowSeconds / periodSeconds) * periodSeconds, StartTime = EndTime - length * periodSeconds, [result] = (await call("GetMetricData", { MetricDataQueries: queries, StartTime, EndTime }, signal)).MetricDataResults, byPeriod = new Map(
    result?.Timestamps.map((seconds, at) => [Math.floor((seconds - StartTime) / periodSeconds), result.Values[at]])
  ), values = Array.from({ length }, (_2, at) => byPeriod.get(at) ?? null);
  return values.at(-1) === null && values.pop(), {
    firstMillis: StartTime * 1e3,
    stepMillis: periodSeconds * 1e3,
    values,
    threshold: values.map(() => alarm.Threshold)
  };
}
function AlarmChart({ alarm }) {
  let range = useRoute().params.range === "day" ? "day" : "", { label, periodSeconds } = watchedBy(alarm), short = Math.max(3600, periodSeconds * Math.max(LEAST_PERIODS, alarm.EvaluationPeriods ?? 1)), spanSeconds = range ? Math.max(short, 86400) : short, key = `${alarm.AlarmConfigurationUpdatedTimestamp} ${alarm.Threshold} ${spanSeconds}`, poll = useLoad(key, (signal) => readings(alarm, spanSeconds, signal), {
    everyMillis: EVERY_MILLIS,
    keep: !0
  }), ranges = short < 86400 && a(
    Choice,
    {
      label: "Time range",
      options: [
        ["", duration(short)],
        ["day", "24 h"]
      ],
      value: range,
      onChange: (next) => setParams({ range: next }, "replace")
    }
  ), isEmpty = poll.data?.values.every((value) => value === null);
  return a(
    Card,
    {
      flush: !0,
      title: "Metric",
      about: poll.data && `${isEmpty ? "no data " : ""}since ${dateTime(poll.data.firstMillis).slice(0, 16)}`,
      actions: ranges,
      children: a(Loaded, { poll, children: (series) => a("div", { class: "charts", children: a("figure", { children: a(Plot, { series, chart: { ...CHART, title: visible(label) } }) }) }) })
    }
  );
}

var useSummary = (arn) => usePoll("ListResources", arn ? { arn } : void 0).data?.resources[0];
function useSearch() {
  let { find = "", page } = useRoute().params;
  return { contains: find.trim().slice(0, 80), page: pageOf(page) };
}
function Search({ label = "Search by name", children }) {
  let { find = "" } = useRoute().params;
  return a("div", { class: "row", children: [
    a(
      SearchField,
      {
        label,
        value: find,
        onChange: (text) => setParams({ find: text, page: 0, after: "" }, "replace")
      }
    ),
    children
  ] });
}
function CreateButton({ noun, secondary }) {
  return a(Button, { kind: secondary ? void 0 : "primary", icon: "plus", onClick: openDialog(`new-${noun}`), children: [
    "Create ",
    noun
  ] });
}
function EditButton() {
  return a(Button, { icon: "edit", onClick: openDialog("edit"), children: "Edit" });
}
function PauseButton({ noun, paused }) {
  return a(Button, { icon: paused ? "play" : "pause", onClick: openDialog(paused ? "resume" : "pause"), children: [
    paused ? "Resume" : "Pause",
    " ",
    noun
  ] });
}
var isPause = (act) => act === "pause" || act === "resume";
function MoreMenu({ noun, around, mayDelete }) {
  return a(Menu, { label: "More", children: [
    a(MenuItem, { icon: "topology", onClick: () => go(topologyHref(around)), children: "Show in topology" }),
    mayDelete && a(MenuItem, { icon: "trash", danger: !0, onClick: openDialog("delete"), children: [
      "Delete ",
      noun
    ] })
  ] });
}
function DeleteDialog({ noun, back, act, ...dialog }) {
  async function remove2() {
    return await act(), go(back, "replace"), `Deleted the ${noun} ${dialog.name}.`;
  }
  return a(
    TypeNameDialog,
    {
      ...dialog,
      title: `Delete ${dialog.name}`,
      button: `Permanently delete the ${noun}`,
      act: remove2,
      onClose: closeDialog
    }
  );
}
function Missing({ noun, back }) {
  return a(Card, { children: a(Empty, { icon: "search", title: `${capitalized(noun)} not found`, actions: a(Button, { href: back, children: "Show all" }), children: "It may have been deleted, or the link may be for another cluster or account." }) });
}
var textFacts = (facts) => Object.entries(facts).map(
  ([label, text]) => !!text && a(Fact, { label, children: a(Text, { children: text }) }, label)
), retriesOf = ({ MaximumRetryAttempts = 185, MaximumEventAgeInSeconds = 86400 } = {}) => MaximumRetryAttempts ? `Up to ${plural(MaximumRetryAttempts, "time")} within ${duration(MaximumEventAgeInSeconds)}` : "None";

var PARENT = { label: "Alarms", href: "#/alarms" }, HISTORY_ROWS = 50;
function Alarms() {
  let { act } = useRoute().params, search = useSearch(), poll = usePoll("ListResources", { type: "AWS::CloudWatch::Alarm", ...search }, { keep: !0 }), mayCreate = useMay(alarmArn("*"), ["cloudwatch:PutMetricAlarm"])("cloudwatch:PutMetricAlarm"), empty = search.contains ? a(Empty, { icon: "search", title: "No matching alarms" }) : a(Empty, { icon: "alarm", title: "No alarms yet", children: "An alarm notifies a topic when a metric crosses a threshold. To watch a queue, choose Notify me on its page." });
  return a(
    Page,
    {
      title: "Alarms",
      about: poll.data && count(poll.data.matching),
      actions: mayCreate && a(CreateButton, { noun: "alarm" }),
      children: [
        a(Search, {}),
        a(Loaded, { poll, children: ({ resources, matching, types }) => a(
          ConnectorTable,
          {
            title: "Alarms",
            hideTitle: !0,
            columns: ALARM_COLUMNS,
            rows: resources,
            footer: pager(search.page, matching),
            empty: unlessDenied(types, "alarm", empty)
          }
        ) }),
        act === "new-alarm" && mayCreate && a(AlarmEditor, {})
      ]
    }
  );
}
var HISTORY = [
  { label: "Time", cell: ({ Timestamp = 0 }) => a(Time, { millis: Timestamp * 1e3 }) },
  { label: "What happened", kind: "wrap", cell: ({ HistorySummary = "" }) => a(Text, { children: HistorySummary }) }
];
function History({ name }) {
  let poll = usePoll("DescribeAlarmHistory", {
    AlarmName: name,
    MaxRecords: HISTORY_ROWS,
    ScanBy: "TimestampDescending"
  });
  return a(Card, { flush: !0, title: "History", about: poll.data?.NextToken && `the latest ${HISTORY_ROWS} entries`, children: a(Loaded, { poll, children: ({ AlarmHistoryItems: rows }) => a(Table, { label: "History", columns: HISTORY, rows, rowKey: (each) => rows.indexOf(each) }) }) });
}
function wordsOf({ Expression, MetricStat }) {
  let { Namespace, MetricName, Dimensions = [] } = MetricStat?.Metric ?? {};
  return Expression ?? [`${Namespace} ${MetricName}`, ...Dimensions.map(({ Name, Value }) => `${Name} = ${Value}`)].join(", ");
}
function Settings({ alarm, summary }) {
  let metrics = watchedBy(alarm).queries.map((each) => [alarm.Metrics.length ? each.Id : "Metric", wordsOf(each)]);
  return a(Card, { title: "Settings", children: a(Facts, { children: [
    textFacts({
      Description: alarm.AlarmDescription,
      Condition: conditionOf(alarm),
      ...Object.fromEntries(metrics)
    }),
    summary?.source.startsWith("arn:") && a(Fact, { label: "Watches", children: named(summary.source) }),
    Object.entries(ACTION_LISTS).map(
      ([state, list]) => alarm[list].length > 0 && a(Fact, { label: `On ${state}`, children: alarm[list].map(named) }, state)
    ),
    textFacts({ "Missing data": MISSING_DATA[alarm.TreatMissingData ?? "missing"], ARN: alarm.AlarmArn })
  ] }) });
}
function Details({ alarm, summary }) {
  let { StateValue, StateReason = "", StateTransitionedTimestamp: sinceSeconds } = alarm, mayChart = useMay("", ["cloudwatch:GetMetricData"])("cloudwatch:GetMetricData"), may = useMay(alarm.AlarmArn ?? "", ["cloudwatch:DescribeAlarmHistory"]), problem = summary?.status?.severity === "LOOK" && summary.status.reason;
  return a($, { children: [
    a(Notice, { tone: StateValue === "ALARM" || problem ? "warn" : StateValue === "OK" ? "ok" : "info", children: [
      a("strong", { children: [
        StateValue,
        " ",
        !!sinceSeconds && `since ${dateTime(sinceSeconds * 1e3)}`
      ] }),
      a("p", { children: a(Text, { children: withOwnTimes(problem || StateReason) }) })
    ] }),
    a(Failures, { failures: summary?.status?.failures, item: "notification" }),
    mayChart && a(AlarmChart, { alarm }),
    a("div", { class: "columns", children: [
      a(Settings, { alarm, summary }),
      may("cloudwatch:DescribeAlarmHistory") && a(History, { name: alarm.AlarmName })
    ] })
  ] });
}
function Pause({ name, pauses }) {
  async function act() {
    if (await call(pauses ? "DisableAlarmActions" : "EnableAlarmActions", { AlarmNames: [name] }), !await loadAlarm(name)) throw new Error(`The alarm ${name} does not exist.`);
  }
  return a(PauseDialog, { name: `the actions of ${name}`, path: "Actions", pauses, act, children: "While its actions are paused, the alarm still changes its state, but does not notify its topics and functions." });
}
var ACTIONS = [
  "cloudwatch:PutMetricAlarm",
  "cloudwatch:EnableAlarmActions",
  "cloudwatch:DisableAlarmActions",
  "cloudwatch:DeleteAlarms"
];
function Alarm({ name }) {
  let { act } = useRoute().params, poll = usePoll("DescribeAlarms", { AlarmNames: [name] }), [alarm, summary] = [poll.data?.MetricAlarms[0], useSummary(alarmArn(name))], may = useMay(alarmArn(name), ACTIONS), mayPause = may(alarm?.ActionsEnabled ? "cloudwatch:DisableAlarmActions" : "cloudwatch:EnableAlarmActions"), actions = alarm && a($, { children: [
    may("cloudwatch:PutMetricAlarm") && a(EditButton, {}),
    mayPause && a(PauseButton, { noun: "actions", paused: !alarm.ActionsEnabled }),
    a(MoreMenu, { noun: "alarm", around: alarmArn(name), mayDelete: may("cloudwatch:DeleteAlarms") })
  ] });
  return a(Page, { title: name, parent: PARENT, about: summary && a(State, { resource: summary }), actions, children: [
    a(Loaded, { poll, children: () => alarm ? a(Details, { alarm, summary }) : a(Missing, { noun: "alarm", back: PARENT.href }) }),
    act === "edit" && may("cloudwatch:PutMetricAlarm") && a(AlarmEditor, { name }),
    isPause(act) && mayPause && a(Pause, { name, pauses: act === "pause" }),
    act === "delete" && may("cloudwatch:DeleteAlarms") && a(
      DeleteDialog,
      {
        noun: "alarm",
        name,
        back: PARENT.href,
        act: () => call("DeleteAlarms", { AlarmNames: [name] }),
        children: a("p", { children: "This deletes the alarm with its history and its waiting notifications, and cannot be undone. Its topics are kept." })
      }
    )
  ] });
}

async function load(EventBusName, Name) {
  let rule = await call("events.DescribeRule", { EventBusName, Name }).catch(unlessMissing);
  return rule && { ...rule, Targets: (await call("events.ListTargetsByRule", { EventBusName, Rule: Name })).Targets };
}
async function save2({ Targets: Targets2, ...rule }, stored) {
  let before = stored?.Targets ?? [];
  await call("events.PutRule", {
    ...rule,
    putTargets: Targets2.filter((target) => before.every((old) => changesOf(old, target).length > 0)),
    removeTargetIds: before.map(({ Id = "" }) => Id).filter((id) => Targets2.every(({ Id }) => Id !== id))
  }), go(href(["buses", rule.EventBusName ?? "", rule.Name ?? ""]), "replace");
}
function unusedId({ draft, stored }) {
  let used = [...draft.Targets, ...stored?.Targets ?? []].map((target) => target?.Id), number = draft.Targets.length + 1;
  for (; used.includes(String(number)); ) number++;
  return String(number);
}
function Target({ form, path }) {
  let field = (member) => form.field(`${path}.${member}`), transforms = form.stored?.Targets.some((each) => each.Id === field("Id").value && each.InputTransformer);
  return a($, { children: [
    a(TargetFields, { form, path, ofRule: !0 }),
    a(MoreSettings, { children: [
      transforms ? a(TextField, { ...field("InputTransformer.InputTemplate"), required: !0, rows: 3 }) : a("div", { class: "fields", children: [
        a(TextField, { ...field("InputPath"), hint: "Sends a part of the event, such as $.detail." }),
        a(TextField, { ...field("Input"), rows: 1, hint: "Sends this JSON instead of the event." })
      ] }),
      a(RetryFields, { form, path }),
      a(TextField, { ...field("RoleArn"), hint: "An ARN. Optional." })
    ] })
  ] });
}
function Fields2({ form }) {
  let { field, draft } = form;
  return a($, { children: [
    a("div", { class: "fields", children: [
      !form.stored && a(TextField, { ...field("Name"), required: !0, autofocus: !0, hint: `On the bus ${draft.EventBusName}.` }),
      a(TextField, { ...field("Description") })
    ] }),
    a(
      TextField,
      {
        ...field("EventPattern"),
        rows: 4,
        required: !draft.ScheduleExpression,
        hint: 'For example, {"source": ["shop"], "detail": {"total": [{"numeric": [">", 100]}]}}'
      }
    ),
    draft.EventBusName === "default" && a(
      TextField,
      {
        ...field("ScheduleExpression"),
        hint: "Optional. Runs the rule on a schedule: rate(5 minutes), or cron(0 2 * * ? *) in UTC."
      }
    ),
    a(ListFields, { form, path: "Targets", noun: "target", blank: { Id: unusedId(form) }, children: (path) => a(Target, { form, path }) })
  ] });
}
function RuleEditor({ bus, name }) {
  return a(
    Editor,
    {
      noun: "rule",
      name,
      defaults: name ? void 0 : { EventBusName: bus, Targets: [{ Id: "1" }] },
      nameOf: ({ Name = "" }) => Name,
      load: (rule) => load(bus, rule),
      save: save2,
      children: (form) => a(Fields2, { form })
    }
  );
}

var RULES_SHOWN = 20;
function useSample(eventBusName, sends) {
  let [event, setEvent] = s({ source: "", detailType: "", detail: "{}" }), isObject = event.detail.trimStart().startsWith("{") && parseJson(event.detail) !== void 0, mayTry = useMay("", ["events:ListRules"])("events:ListRules"), request = isObject && mayTry ? { eventBusName, ...event } : void 0, { data, error } = usePoll("events.ExplainEvent", request, { everyMillis: 0, keep: !0 }), field = (key) => ({
    required: sends,
    value: event[key],
    onChange: (text) => setEvent((old) => ({ ...old, [key]: text }))
  }), fields = a($, { children: [
    a("div", { class: "fields", children: [
      a(TextField, { label: "Event source", autofocus: sends, ...field("source") }),
      a(TextField, { label: "Detail type", ...field("detailType") })
    ] }),
    a(
      TextField,
      {
        label: "Detail",
        rows: 4,
        error: isObject ? error?.message : "The detail must be a JSON object.",
        ...field("detail")
      }
    )
  ] });
  return { event, fields, isObject, rules: request && !error ? data?.rules : void 0 };
}
function TryEvent({ bus, arn }) {
  let { fields, rules } = useSample(bus, !1), match = rules?.find((each) => each.arn === arn);
  return a(Card, { title: "Test an event", about: "Nothing is sent", children: [
    fields,
    match && a("div", { class: "topic-trial", children: [
      a(Status, { severity: match.reason ? "LOOK" : "WELL", children: match.reason ? "No match" : "Matches" }),
      match.reason && a("p", { children: sentence(match.reason) })
    ] })
  ] });
}
function Preview({ rules }) {
  let matching = rules.filter(({ reason }) => !reason), shown = [...matching, ...rules.filter(({ reason }) => reason)].slice(0, RULES_SHOWN);
  return a("section", { class: "topic-trial", "aria-label": "Delivery preview", children: [
    a("h3", { children: rules.length ? `This event matches ${count(matching.length)} of ${plural(rules.length, "rule")}` : "This bus has no rules" }),
    a("ul", { class: "topic-verdicts", children: shown.map(({ name, reason }) => a("li", { class: reason ? "muted" : "ok", children: [
      a(Icon, { name: reason ? "close" : "check" }),
      a("b", { children: name }),
      a(Text, { children: reason || "matches" })
    ] }, name)) }),
    rules.length > RULES_SHOWN && a("p", { class: "hint", children: [
      "Only the first ",
      RULES_SHOWN,
      " are listed."
    ] })
  ] });
}
function SendEventDialog({ bus }) {
  let { event, fields, isObject, rules } = useSample(bus, !0), [sentId, setSentId] = s(), { run, busy, error, clearError } = useAct();
  async function send() {
    setSentId(void 0);
    let entry = { EventBusName: bus, Source: event.source, DetailType: event.detailType, Detail: event.detail }, [result] = (await call("events.PutEvents", { Entries: [entry] })).Entries;
    if (result?.ErrorCode) throw new Error(result.ErrorMessage ?? result.ErrorCode);
    setSentId(result?.EventId);
  }
  let footer = a($, { children: [
    a(ErrorNotice, { error }),
    sentId && a(
      Notice,
      {
        tone: "ok",
        alert: !0,
        actions: a(Button, { small: !0, href: href(["trace", sentId]), children: "Trace event" }),
        children: [
          "Sent the event ",
          a("code", { children: sentId }),
          "."
        ]
      }
    ),
    a(Button, { onClick: closeDialog, children: sentId ? "Done" : "Cancel" }),
    a(Button, { kind: "primary", submit: !0, busy, disabled: !isObject, children: "Send" })
  ] });
  return a(
    Dialog,
    {
      wide: !0,
      title: `Send an event to ${bus}`,
      footer,
      onInput: clearError,
      onSubmit: () => run(send),
      onClose: closeDialog,
      children: [
        fields,
        rules && a(Preview, { rules })
      ]
    }
  );
}

var PARENT2 = { label: "Buses", href: "#/buses" }, RULE_TYPE = "AWS::Events::Rule", isScheduled = ({ source }) => !source.startsWith("arn:"), RULE_COLUMNS = [
  NAME,
  {
    label: "Pattern or schedule",
    kind: "wrap",
    hide: "narrow",
    cell: (rule) => a(Text, { children: isScheduled(rule) ? rule.source : rule.routes[0]?.condition ?? "" })
  },
  { label: "Targets", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
  WAITING
];
async function listRules(bus, search, signal) {
  let list = (source) => call("ListResources", { type: RULE_TYPE, source, ...search }, signal);
  if (bus !== "default") return { ...await list(bus && busArn(bus)), lacksScheduled: !1 };
  let all = await list();
  if (all.matching > PAGE_ROWS) return { ...await list(busArn(bus)), lacksScheduled: !0 };
  let resources = all.resources.filter(({ name }) => !name.includes("/"));
  return { ...all, resources, matching: resources.length, lacksScheduled: !1 };
}
function Rules({ bus }) {
  let search = useSearch(), poll = useLoad(JSON.stringify(search), (signal) => listRules(bus, search, signal), { keep: !0 }), empty = search.contains ? a(Empty, { icon: "search", title: "No matching rules" }) : a(Empty, { icon: "filter", title: "No rules yet", children: "A rule sends the events that match its pattern to up to five targets. A bus drops events that match no rule." });
  return a(Loaded, { poll, children: ({ resources, matching, types, lacksScheduled }) => a($, { children: [
    a(
      ConnectorTable,
      {
        title: "Rules",
        columns: RULE_COLUMNS,
        rows: bus ? resources.map((each) => ({ ...each, name: each.name.replace(/.*\//, "") })) : resources,
        total: matching,
        footer: pager(search.page, matching),
        empty: unlessDenied(types, "rule", empty)
      }
    ),
    lacksScheduled && a("p", { class: "hint", children: [
      "Rules that run on a schedule are in ",
      a("a", { href: PARENT2.href, children: "the list of all rules" }),
      "."
    ] })
  ] }) });
}
function BusEditor({ name }) {
  async function save5(bus) {
    await call(name ? "events.UpdateEventBus" : "events.CreateEventBus", bus), go(href(["buses", bus.Name ?? ""]), "replace");
  }
  return a(
    Editor,
    {
      noun: "bus",
      name,
      defaults: name ? void 0 : {},
      load: (Name) => call("events.DescribeEventBus", { Name }).catch(unlessMissing),
      save: save5,
      children: ({ field }) => a($, { children: [
        !name && a(TextField, { ...field("Name"), required: !0, autofocus: !0 }),
        a(TextField, { ...field("Description") })
      ] })
    }
  );
}
var BUS_COLUMNS = [
  {
    label: "Bus",
    kind: "wrap",
    cell: (name) => a("a", { class: "name", href: href(["buses", name]), children: name })
  },
  { label: "ARN", kind: "wrap", hide: "narrow", cell: (name) => a("span", { class: "muted", children: busArn(name) }) }
];
function BusTable() {
  let { contains } = useSearch(), { data } = usePoll("ListResources", { type: KINDS.bus.type, contains }, { keep: !0 }), implied = "default".includes(contains.toLowerCase()) ? ["default"] : [], names = [...new Set([...implied, ...(data?.resources ?? []).map(({ name }) => name)])];
  return !data || names.length === 0 ? null : a(Card, { flush: !0, footer: data.matching > PAGE_ROWS && "Search to find the other buses.", children: a(Table, { label: "Buses", columns: BUS_COLUMNS, rows: names, rowKey: (name) => name }) });
}
function useMayCreateRule(bus) {
  let needs = ["events:DescribeRule", "events:PutRule", "events:PutTargets"];
  return useMay(ruleArn(bus, "*"), needs)(...needs);
}
function Buses() {
  let { act } = useRoute().params, mayCreate = useMay(busArn("*"), ["events:CreateEventBus"])("events:CreateEventBus"), mayCreateRule = useMayCreateRule("default");
  return a(Page, { title: "Buses", actions: a($, { children: [
    mayCreateRule && a(CreateButton, { noun: "rule" }),
    mayCreate && a(CreateButton, { noun: "bus", secondary: !0 })
  ] }), children: [
    a(Search, { label: "Search buses and rules" }),
    a(BusTable, {}),
    a(Rules, {}),
    act === "new-bus" && mayCreate && a(BusEditor, {}),
    act === "new-rule" && mayCreateRule && a(RuleEditor, { bus: "default" })
  ] });
}
function DeleteBus({ name }) {
  let hasRules = !!usePoll("ListResources", { type: RULE_TYPE, source: busArn(name), withoutStatus: !0 }).data?.matching;
  return a(
    DeleteDialog,
    {
      noun: "bus",
      name,
      back: PARENT2.href,
      disabled: hasRules,
      act: () => call("events.DeleteEventBus", { Name: name }),
      children: [
        a("p", { children: "Events that are sent to a deleted bus are accepted and dropped. This cannot be undone." }),
        hasRules && a(Notice, { tone: "bad", children: "Delete the rules of this bus first." }),
        a(SendersWarning, { arn: busArn(name) })
      ]
    }
  );
}
function Bus({ name }) {
  let { act } = useRoute().params, arn = busArn(name), may = useMay(arn, [
    "events:DescribeEventBus",
    "events:UpdateEventBus",
    "events:DeleteEventBus",
    "events:PutEvents"
  ]), { data, error } = usePoll(
    "events.DescribeEventBus",
    may("events:DescribeEventBus") ? { Name: name } : void 0
  ), [mayCreateRule, mayDelete] = [useMayCreateRule(name), name !== "default" && may("events:DeleteEventBus")];
  if (error?.code.includes("NotFound"))
    return a(Page, { title: name, parent: PARENT2, children: a(Missing, { noun: "bus", back: PARENT2.href }) });
  let actions = a($, { children: [
    may("events:PutEvents") && a(Button, { kind: "primary", icon: "send", onClick: openDialog("send"), children: "Send event" }),
    mayCreateRule && a(CreateButton, { noun: "rule", secondary: !0 }),
    a(MoreMenu, { noun: "bus", around: arn, mayDelete })
  ] });
  return a(Page, { title: name, parent: PARENT2, actions, children: [
    a(Search, { label: "Search rules" }),
    a(Rules, { bus: name }),
    a(Card, { title: "Settings", actions: may("events:UpdateEventBus") && a(EditButton, {}), children: a(Facts, { children: textFacts({ Description: data?.Description, Policy: data?.Policy, ARN: arn }) }) }),
    act === "send" && may("events:PutEvents") && a(SendEventDialog, { bus: name }),
    act === "new-rule" && mayCreateRule && a(RuleEditor, { bus: name }),
    act === "edit" && may("events:UpdateEventBus") && a(BusEditor, { name }),
    act === "delete" && mayDelete && a(DeleteBus, { name })
  ] });
}

var METRICS = { backlog: "ApproximateNumberOfMessagesVisible", age: "ApproximateAgeOfOldestMessage" }, CHOICES = [
  ["backlog", "Messages ready"],
  ["age", "Oldest message, in seconds"]
];
function topicPosition(stored) {
  let actions = stored?.AlarmActions ?? [], at = actions.findIndex((arn) => kindOf(arn) === "topic");
  return at < 0 ? actions.length : at;
}
async function save3({ Email, ...alarm }, stored) {
  let TopicArn = alarm.AlarmActions[topicPosition(stored)] ?? "", needsTopic = kindOf(TopicArn) === "topic" && (!!Email || !stored?.AlarmActions.includes(TopicArn));
  await inSteps([
    needsTopic && ["the topic", () => call("CreateTopic", { Name: nameOf(TopicArn) })],
    !!Email && ["the email address", () => call("Subscribe", { TopicArn, Protocol: "email", Endpoint: Email })],
    changesOf(stored, alarm).length > 0 && ["the alarm", () => call("PutMetricAlarm", alarm)]
  ]);
}
function Recipients({ form: { field, set, stored } }) {
  let at = topicPosition(stored), topic = field(`AlarmActions.${at}`), okAt = stored?.OKActions.indexOf(stored.AlarmActions[at] ?? "") ?? 0, request = { contains: nameOf(topic.value).slice(0, 80) }, { data, loading } = usePoll("ListTopicFigures", request, { everyMillis: 0, keep: !0 }), found = data?.topics.find(({ arn }) => arn === topic.value), isUnheard = data && !loading && !found?.subscriptions && !found?.denied && !field("Email").value;
  function setTopic(arn) {
    topic.onChange(arn), okAt >= 0 && set(`OKActions.${okAt}`, arn);
  }
  return a($, { children: [
    a("div", { class: "fields", children: [
      a(
        NameField,
        {
          ...topic,
          kind: "topic",
          label: "Topic",
          required: !0,
          hint: a($, { children: [
            "Created if it does not exist. ",
            isUnheard && a("span", { class: "warn", children: "It has no subscribers yet." })
          ] }),
          onChange: setTopic
        }
      ),
      a(
        TextField,
        {
          ...field("Email"),
          type: "email",
          hint: "Optional. It is added to the topic's subscribers, and must be confirmed."
        }
      )
    ] }),
    session.lacksMailServer && a(Notice, { tone: field("Email").value ? "warn" : "info", children: [
      "No mail server is configured, so an email address gets no confirmation request and no notifications. Start the nodes with ",
      a("a", { href: "manual/#/docs/topics/delivery?id=email-and-email-json", children: "--smtp-host" }),
      "."
    ] })
  ] });
}
function NotifyDialog({ name }) {
  let [metric, setMetric] = s("backlog"), [held, setHeld] = s();
  function switchTo(next, { draft, stored }) {
    let topics = draft.AlarmActions.slice(topicPosition(stored)).slice(0, 1);
    setHeld({ Threshold: draft.Threshold, Email: draft.Email, AlarmActions: topics, OKActions: topics }), setMetric(next);
  }
  let AlarmName = `${name}-${metric}`, defaults = {
    ...NEW_ALARM,
    AlarmName,
    MetricName: METRICS[metric],
    Dimensions: [{ Name: "QueueName", Value: name }],
    AlarmActions: [topicArn("alarms")],
    OKActions: [topicArn("alarms")],
    ...held
  };
  return a(Editor, { noun: "alarm", name: AlarmName, defaults, load: loadAlarm, save: save3, children: (form) => a($, { children: [
    form.stored && a(Notice, { children: [
      "This alarm already exists: ",
      a(Text, { children: conditionOf(form.stored) }),
      ". You review any changes before they are saved."
    ] }),
    a("div", { class: "fields", children: [
      a(SelectField, { label: "Metric", options: CHOICES, value: metric, onChange: (next) => switchTo(next, form) }),
      a(
        TextField,
        {
          ...form.field("Threshold"),
          required: !0,
          hint: !form.stored && "A higher value raises the alarm."
        }
      )
    ] }),
    a(Recipients, { form })
  ] }) });
}

var ACTIONS2 = [
  "events:ListTargetsByRule",
  "events:PutRule",
  "events:EnableRule",
  "events:DisableRule",
  "events:RemoveTargets",
  "events:DeleteRule"
], ROUTE = [
  { label: "Target", kind: "wrap", cell: ({ Arn = "" }) => named(Arn) },
  { label: "Dead-letter queue", kind: "wrap", cell: ({ DeadLetterConfig }) => named(DeadLetterConfig?.Arn || "None") }
], SETTINGS = [
  {
    label: "Input",
    kind: "wrap",
    hide: "narrow",
    cell: (each) => a(Text, { children: each.Input ?? each.InputPath ?? each.InputTransformer?.InputTemplate ?? "The whole event" })
  },
  { label: "Retries", hide: "medium", cell: ({ RetryPolicy }) => retriesOf(RetryPolicy) },
  { label: "ID", kind: "wrap", hide: "narrow", cell: ({ Id }) => Id }
];
function Targets({ rule: { EventBusName, Name }, summary, mayReadTargets }) {
  let { data } = usePoll("events.ListTargetsByRule", mayReadTargets ? { EventBusName, Rule: Name } : void 0), routes = summary?.routes.filter(({ target }) => target), rows = data?.Targets ?? routes?.map((each) => ({ Arn: each.target, DeadLetterConfig: { Arn: each.deadLetterQueue } }));
  return rows ? a(Card, { flush: !0, title: "Targets", children: a(
    Table,
    {
      label: "Targets",
      columns: data ? [...ROUTE, ...SETTINGS] : ROUTE,
      rows,
      rowKey: (each) => rows.indexOf(each),
      empty: a("p", { class: "card-body muted", children: "This rule has no targets, so it sends nothing." })
    }
  ) }) : null;
}
function Details2(shown) {
  let { rule, summary } = shown, { EventPattern, EventBusName = "", Arn = "" } = rule, mayTry = useMay("", ["events:ListRules"])("events:ListRules");
  return a($, { children: [
    summary && a(Counts, { resource: summary }),
    a(Failures, { failures: summary?.status?.failures, item: "event" }),
    a(Targets, { ...shown }),
    a("div", { class: "columns", children: [
      a(Card, { title: EventPattern ? "Event pattern" : "Schedule", children: [
        EventPattern && a(Code, { text: formatJson(EventPattern) ?? EventPattern, copy: "Copy pattern" }),
        a(Facts, { children: textFacts({
          Expression: rule.ScheduleExpression,
          Description: rule.Description,
          Role: rule.RoleArn,
          ARN: Arn
        }) })
      ] }),
      EventPattern && mayTry && a(TryEvent, { bus: EventBusName, arn: Arn })
    ] })
  ] });
}
async function remove(EventBusName, Rule2) {
  let { Targets: Targets2 } = await call("events.ListTargetsByRule", { EventBusName, Rule: Rule2 });
  Targets2.length && await call("events.RemoveTargets", { EventBusName, Rule: Rule2, Ids: Targets2.map(({ Id = "" }) => Id) }), await call("events.DeleteRule", { EventBusName, Name: Rule2 });
}
function Pause2({ bus, name, pauses }) {
  return a(PauseDialog, { name, pauses, act: () => call(pauses ? "events.DisableRule" : "events.EnableRule", { EventBusName: bus, Name: name }), children: "Events that arrive while the rule is paused never reach its targets." });
}
function Rule({ bus, name }) {
  let { act } = useRoute().params, [arn, back] = [ruleArn(bus, name), href(["buses", bus])], poll = usePoll("events.DescribeRule", { EventBusName: bus, Name: name }), summary = useSummary(arn), may = useMay(arn, ACTIONS2), [isMissing, paused] = [poll.error?.code.includes("NotFound"), poll.data?.State === "DISABLED"], mayEdit = may("events:ListTargetsByRule", "events:PutRule"), mayPause = may(paused ? "events:EnableRule" : "events:DisableRule"), mayDelete = may("events:ListTargetsByRule", "events:RemoveTargets", "events:DeleteRule"), about = summary && a($, { children: [
    "Rule ",
    a(State, { resource: summary })
  ] }), actions = poll.data && !isMissing && a($, { children: [
    mayEdit && a(EditButton, {}),
    mayPause && a(PauseButton, { noun: "rule", paused }),
    a(MoreMenu, { noun: "rule", around: arn, mayDelete })
  ] });
  return a(Page, { title: name, parent: { label: bus, href: back }, about, actions, children: [
    isMissing ? a(Missing, { noun: "rule", back }) : a(Loaded, { poll, children: (rule) => a(Details2, { rule, summary, mayReadTargets: may("events:ListTargetsByRule") }) }),
    act === "edit" && mayEdit && a(RuleEditor, { bus, name }),
    isPause(act) && mayPause && a(Pause2, { bus, name, pauses: act === "pause" }),
    act === "delete" && mayDelete && a(DeleteDialog, { noun: "rule", name, back, act: () => remove(bus, name), children: a("p", { children: "Its targets get no more events, and events that wait for delivery are discarded. This cannot be undone." }) })
  ] });
}

var GROUP_TYPE = "AWS::Scheduler::ScheduleGroup", NO_ROLE = "arn:aws:iam::000000000000:role/unused", ZONES = [...new Set(["UTC", ...Intl.supportedValuesOf("timeZone")])], ENDINGS = [
  ["NONE", "Keep the schedule"],
  ["DELETE", "Delete the schedule"]
];
function NameFields({ form }) {
  let { data } = usePoll("ListResources", { type: GROUP_TYPE, withoutStatus: !0 }, { everyMillis: 0 });
  return a("div", { class: "fields", children: [
    a(TextField, { ...form.field("Name"), required: !0, autofocus: !0 }),
    a(TextField, { ...form.field("GroupName"), required: !0, suggestions: data?.resources.map(({ name }) => name) })
  ] });
}
function Fields3({ form }) {
  let { field } = form, role = field("Target.RoleArn"), zone = utc.get() ? "In UTC." : "In your time zone.";
  return a($, { children: [
    !form.stored && a(NameFields, { form }),
    a("div", { class: "fields", children: [
      a(
        TextField,
        {
          ...field("ScheduleExpression"),
          required: !0,
          hint: "rate(5 minutes), cron(0 2 ? * MON-FRI *) or at(2030-01-31T09:00:00)"
        }
      ),
      a(
        TextField,
        {
          ...field("ScheduleExpressionTimezone"),
          placeholder: "UTC",
          suggestions: ZONES,
          hint: "For cron and at. A rate without a start date first fires at once."
        }
      )
    ] }),
    isPast(field("ScheduleExpression").value, field("ScheduleExpressionTimezone").value) && a(Notice, { tone: "warn", alert: !0, children: "This time has passed. A schedule that is given such a time fires at once." }),
    a(TargetFields, { form, path: "Target" }),
    a(TextField, { ...field("Target.Input"), rows: 3, hint: "Without an input, the target gets a Scheduled Event." }),
    a(TextField, { ...field("Description") }),
    a(MoreSettings, { children: [
      a("div", { class: "fields", children: [
        a(TextField, { ...field("StartDate"), type: "datetime-local", hint: zone }),
        a(TextField, { ...field("EndDate"), type: "datetime-local", hint: zone }),
        a(SelectField, { ...field("ActionAfterCompletion"), options: ENDINGS })
      ] }),
      a(RetryFields, { form, path: "Target" }),
      a(
        TextField,
        {
          ...role,
          value: role.value === NO_ROLE ? "" : role.value,
          onChange: (arn) => role.onChange(arn || NO_ROLE),
          hint: "An ARN. Without a role, the schedule has the permissions of the user who saved it last."
        }
      )
    ] })
  ] });
}
async function save4(settings, stored) {
  await call(stored ? "scheduler.UpdateSchedule" : "scheduler.CreateSchedule", settings), go(href(["schedules", settings.GroupName ?? "", settings.Name ?? ""]), "replace");
}
function ScheduleEditor({ group: GroupName, name }) {
  let defaults = {
    GroupName,
    ScheduleExpressionTimezone: utc.get() ? "UTC" : Intl.DateTimeFormat().resolvedOptions().timeZone,
    ActionAfterCompletion: "NONE",
    FlexibleTimeWindow: { Mode: "OFF" },
    Target: { RoleArn: NO_ROLE }
  };
  return a(
    Editor,
    {
      noun: "schedule",
      name,
      defaults: name ? void 0 : defaults,
      load: (Name) => call("scheduler.GetSchedule", { GroupName, Name }).catch(unlessMissing),
      save: save4,
      children: (form) => a(Fields3, { form })
    }
  );
}

var PARENT3 = { label: "Schedules", href: "#/schedules" }, VIEWS = [
  ["", "All"],
  ["failing", "Failing"],
  ["groups", "Groups"]
], failureOf = ({ failures: [latest] }) => latest?.resolved ? void 0 : latest, expressionOf = ({ expression, timeZone }) => expression.startsWith("rate") ? expression : `${expression} in ${timeZone}`;
function ScheduleState({ schedule }) {
  return failureOf(schedule) ? a(Status, { severity: "BAD", children: "Failing" }) : schedule.state === "Enabled" ? a(Status, { severity: "WELL", children: "Active" }) : a("span", { class: "muted", children: schedule.state === "Disabled" ? "Paused" : schedule.state });
}
var columns = (withGroup) => [
  {
    label: "Name",
    kind: "wrap",
    cell: ({ groupName, name }) => a("a", { class: "name", href: href(["schedules", groupName, name]), children: name })
  },
  { label: "Status", cell: (each) => a(ScheduleState, { schedule: each }) },
  withGroup && { label: "Group", kind: "wrap", hide: "narrow", cell: ({ groupName }) => named(groupArn(groupName)) },
  { label: "Expression", kind: "wrap", hide: "medium", cell: (each) => a(Text, { children: expressionOf(each) }) },
  { label: "Target", kind: "wrap", hide: "narrow", cell: ({ targetArn }) => named(targetArn) },
  { label: "Next", kind: "number", cell: ({ nextMillis: [next] }) => next ? a(Time, { millis: next }) : "–" }
];
function noteOf(schedule) {
  let failure = failureOf(schedule);
  return failure && a(ErrorLine, { text: failure.reason, millis: failure.failedMillis });
}
function TokenPager({ after, next, rows, busy }) {
  let previous = _(new Map()).current;
  function forward() {
    previous.set(next, after), setParams({ after: next });
  }
  return a($, { children: [
    a("span", { class: "muted", children: [
      plural(rows, "schedule"),
      " on this page"
    ] }),
    a("div", { class: "row end", children: [
      a(Button, { small: !0, busy: !after, onClick: () => setParams({ after: previous.get(after) }), children: after && !previous.has(after) ? "First" : "Previous" }),
      a(Button, { small: !0, busy: !next || busy, onClick: forward, children: "Next" })
    ] })
  ] });
}
function NoSchedules({ searched, failingOnly }) {
  return searched ? a(Empty, { icon: "search", title: "No matching schedules", children: "The search compares the beginning of a name, and is case-sensitive." }) : failingOnly ? a(Empty, { icon: "check", title: "No schedule is failing" }) : a(Empty, { icon: "schedule", title: "No schedules yet", children: "A schedule sends a message at a given time or repeatedly: a reminder in three days, or a job every night." });
}
function List({ groupName }) {
  let { view, after = "" } = useRoute().params, [namePrefix, failingOnly] = [useSearch().contains.slice(0, 64), view === "failing"], poll = usePoll(
    "scheduler.ListOccurrences",
    { groupName, namePrefix, failingOnly, nextToken: after },
    { keep: !0 }
  );
  return poll.error?.code.includes("NotFound") ? a(Missing, { noun: "schedule group", back: PARENT3.href }) : a(Loaded, { poll, children: ({ schedules, nextToken }) => a(
    Card,
    {
      flush: !0,
      footer: (after || nextToken) && a(TokenPager, { after, next: nextToken, rows: schedules.length, busy: poll.loading }),
      children: a(
        Table,
        {
          label: "Schedules",
          columns: columns(!groupName),
          rows: schedules,
          rowKey: (each) => `${each.groupName}/${each.name}`,
          note: noteOf,
          empty: !after && !nextToken && a(NoSchedules, { searched: !!namePrefix, failingOnly })
        }
      )
    }
  ) });
}
function FailingNotice({ groupName }) {
  let { data } = usePoll("scheduler.ListOccurrences", { groupName, failingOnly: !0 });
  if (!data?.schedules.length) return null;
  let show = a(Button, { small: !0, href: hrefWith({ view: "failing", find: "", after: "" }), children: "Show failing schedules" });
  return a(Notice, { tone: "bad", actions: show, children: [
    data.nextToken && "At least ",
    plural(data.schedules.length, "schedule is", "schedules are"),
    " failing."
  ] });
}
function Groups() {
  let search = useSearch(), poll = usePoll("ListResources", { type: GROUP_TYPE, ...search }, { keep: !0 }), totals = ["Schedules", "Delivered", "Dead letters", "Discarded"].map((label, at) => ({
    label,
    kind: "number",
    hide: at ? "narrow" : void 0,
    cell: ({ status }) => a(Count, { value: status?.totals[label] })
  }));
  return a(Loaded, { poll, children: ({ resources, matching, types }) => a(
    ConnectorTable,
    {
      title: "Groups",
      columns: [NAME, ...totals],
      rows: resources,
      total: matching,
      footer: pager(search.page, matching),
      empty: unlessDenied(types, "schedule group", a(Empty, { icon: "search", title: "No groups found" }))
    }
  ) });
}
function NewGroup() {
  let [Name, setName] = s("");
  async function create() {
    return await call("scheduler.CreateScheduleGroup", { Name }), go(href(["schedules", Name]), "replace"), `Created the group ${Name}.`;
  }
  return a(ActDialog, { title: "Create group", button: "Create group", act: create, onClose: closeDialog, children: a(
    TextField,
    {
      label: "Name",
      required: !0,
      autofocus: !0,
      hint: "The schedules of a group share their metrics, tags and alerts.",
      value: Name,
      onChange: setName
    }
  ) });
}
function DeleteGroup({ name, schedules }) {
  return a(
    DeleteDialog,
    {
      noun: "group",
      name,
      back: PARENT3.href,
      act: () => call("scheduler.DeleteScheduleGroup", { Name: name }),
      children: a("p", { children: [
        "This deletes the group with",
        " ",
        a("strong", { children: schedules === void 0 ? "all its schedules" : plural(schedules, "schedule") }),
        ", discards their waiting occurrences, and cannot be undone."
      ] })
    }
  );
}
function Schedules({ group }) {
  let { act, view = "" } = useRoute().params, summary = useSummary(group && groupArn(group)), mayCreate = useMay(scheduleArn(group ?? "default", "*"), ["scheduler:CreateSchedule"])(
    "scheduler:CreateSchedule"
  ), may = useMay(groupArn(group ?? "*"), ["scheduler:CreateScheduleGroup", "scheduler:DeleteScheduleGroup"]), mayDelete = group !== "default" && may("scheduler:DeleteScheduleGroup"), actions = a($, { children: [
    mayCreate && a(CreateButton, { noun: "schedule" }),
    !group && may("scheduler:CreateScheduleGroup") && a(CreateButton, { noun: "group", secondary: !0 }),
    summary && a(MoreMenu, { noun: "group", around: summary.arn, mayDelete })
  ] });
  return a(
    Page,
    {
      title: group ?? "Schedules",
      parent: group ? PARENT3 : void 0,
      about: summary && a($, { children: [
        "Group ",
        a(State, { resource: summary })
      ] }),
      actions,
      children: [
        summary && a(Counts, { resource: summary }),
        !view && a(FailingNotice, { groupName: group }),
        a(Search, { label: view === "groups" ? void 0 : "Name begins with", children: a(
          Choice,
          {
            label: "Show",
            options: group ? VIEWS.slice(0, 2) : VIEWS,
            value: view,
            onChange: (next) => setParams({ view: next, after: "", page: 0 })
          }
        ) }),
        view === "groups" ? a(Groups, {}) : a(List, { groupName: group }),
        a(Failures, { failures: summary?.status?.failures, item: "occurrence", group }),
        act === "new-schedule" && mayCreate && a(ScheduleEditor, { group: group ?? "default" }),
        act === "new-group" && may("scheduler:CreateScheduleGroup") && a(NewGroup, {}),
        act === "delete" && group && mayDelete && a(DeleteGroup, { name: group, schedules: summary?.status?.totals.Schedules })
      ]
    }
  );
}

function Settings2({
  schedule,
  settings = {}
}) {
  let { Target: Target2, StartDate, EndDate } = settings, windowMinutes = settings.FlexibleTimeWindow?.MaximumWindowInMinutes;
  return a(Card, { title: "Settings", children: a(Facts, { children: [
    textFacts({ Description: settings.Description, Expression: expressionOf(schedule) }),
    a(Fact, { label: "Target", children: named(schedule.targetArn) }),
    Target2 && a(Fact, { label: "Dead-letter queue", children: named(Target2.DeadLetterConfig?.Arn ?? "None") }),
    textFacts({
      "Message group": Target2?.SqsParameters?.MessageGroupId,
      Retries: Target2 && retriesOf(Target2.RetryPolicy),
      "Start date": StartDate && dateTime(StartDate * 1e3),
      "End date": EndDate && dateTime(EndDate * 1e3),
      "Flexible window": windowMinutes && `${windowMinutes} min`,
      "After completion": settings.ActionAfterCompletion === "DELETE" && "The schedule is deleted",
      Role: Target2?.RoleArn !== NO_ROLE && Target2?.RoleArn,
      ARN: scheduleArn(schedule.groupName, schedule.name)
    })
  ] }) });
}
function Details3({ schedule, mayRead }) {
  let { groupName, name, nextMillis, state } = schedule, settings = usePoll("scheduler.GetSchedule", mayRead ? { GroupName: groupName, Name: name } : void 0).data;
  return a($, { children: [
    a(Failures, { failures: schedule.failures, item: "occurrence" }),
    a("div", { class: "columns", children: [
      a(Settings2, { schedule, settings }),
      a(Card, { flush: !0, title: "Next occurrences", children: a(
        Table,
        {
          label: "Next occurrences",
          rows: nextMillis,
          rowKey: (millis) => millis,
          columns: [
            { label: utc.get() ? "Time" : "In your time zone", cell: dateTime },
            { label: "Due", kind: "number", cell: (millis) => `in ${duration((millis - Date.now()) / 1e3)}` }
          ],
          empty: a("p", { class: "card-body muted", children: [
            "None: the schedule ",
            state === "Disabled" ? "is paused" : "has finished",
            "."
          ] })
        }
      ) })
    ] }),
    settings?.Target?.Input && a(Card, { title: "Input", children: a(Code, { text: settings.Target.Input, copy: "Copy input" }) })
  ] });
}
function Pause3({ group, name, pauses }) {
  async function act() {
    let settings = await call("scheduler.GetSchedule", { GroupName: group, Name: name });
    await call("scheduler.UpdateSchedule", { ...settings, State: pauses ? "DISABLED" : "ENABLED" });
  }
  return a(PauseDialog, { name, pauses, act, children: pauses ? "Occurrences are skipped until you resume the schedule. Retries of earlier ones continue." : "Skipped occurrences do not fire. A rate without a start date, or a one-time schedule in the past, fires at once." });
}
function Schedule({ group, name }) {
  let { act } = useRoute().params, poll = usePoll("scheduler.ListOccurrences", { groupName: group, namePrefix: name }), schedule = poll.data?.schedules.find((each) => each.name === name), may = useMay(scheduleArn(group, name), [
    "scheduler:GetSchedule",
    "scheduler:UpdateSchedule",
    "scheduler:DeleteSchedule"
  ]), [mayEdit, mayDelete] = [may("scheduler:UpdateSchedule"), may("scheduler:DeleteSchedule")], back = href(["schedules", group]), about = schedule && a($, { children: [
    "Schedule ",
    a(ScheduleState, { schedule })
  ] }), actions = schedule && a($, { children: [
    mayEdit && a(EditButton, {}),
    mayEdit && a(PauseButton, { noun: "schedule", paused: schedule.state === "Disabled" }),
    a(MoreMenu, { noun: "schedule", around: groupArn(group), mayDelete })
  ] });
  return a(Page, { title: name, parent: { label: group, href: back }, about, actions, children: [
    a(Loaded, { poll, children: () => schedule ? a(Details3, { schedule, mayRead: may("scheduler:GetSchedule") }) : a(Missing, { noun: "schedule", back }) }),
    act === "edit" && mayEdit && a(ScheduleEditor, { group, name }),
    isPause(act) && mayEdit && a(Pause3, { group, name, pauses: act === "pause" }),
    act === "delete" && mayDelete && a(
      DeleteDialog,
      {
        noun: "schedule",
        name,
        back,
        act: () => call("scheduler.DeleteSchedule", { GroupName: group, Name: name }),
        children: a("p", { children: "It no longer fires, but retries of earlier occurrences continue. This cannot be undone." })
      }
    )
  ] });
}
export {
  Alarm,
  Alarms,
  Bus,
  Buses,
  NotifyDialog,
  Rule,
  Schedule,
  Schedules
};
