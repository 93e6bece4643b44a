import {
  Body
} from "./shared-body.js";
import {
  Readers
} from "./shared-table.js";
import {
  fromBase64
} from "./shared-draft.js";
import {
  useEdits
} from "./shared-edits.js";
import "./shared-json.js";
import {
  $,
  A,
  ActDialog,
  Badge,
  Button,
  Card,
  Checkbox,
  Choice,
  Count,
  Empty,
  Fact,
  Facts,
  Loaded,
  Menu,
  MenuItem,
  Notice,
  PAGE_ROWS,
  Page,
  Pager,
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
  asApiError,
  bytes,
  call,
  classes,
  clock,
  copy,
  count,
  duration,
  go,
  hrefWith,
  inSteps,
  moment,
  pageOf,
  pager,
  plural,
  s,
  setParams,
  streamArn,
  streamHref,
  useLoad,
  useMay,
  usePoll,
  useRoute,
  utc,
  y
} from "./console.js";

function contentOf(base64) {
  let raw = fromBase64(base64) ?? "", bytes2 = new Uint8Array(raw.length).map((_2, at) => raw.charCodeAt(at));
  try {
    return { text: new TextDecoder("utf-8", { fatal: !0, ignoreBOM: !0 }).decode(bytes2), binary: !1, bytes: raw.length };
  } catch {
    return { text: base64, binary: !0, bytes: raw.length };
  }
}
var toBase64 = (text) => btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join("")), hashPercent = (hashKey) => 100 * Number(hashKey) / 2 ** 128, shardNumber = (id) => Number(id.replace(/\D/g, ""));
function stepsTo(target, shards) {
  let steps = [];
  for (let now = shards; now !== target && now > 0; steps.push(now))
    now = Math.min(2 * now, Math.max(Math.ceil(now / 2), target));
  return steps;
}
function parseTime(text, inUtc) {
  let [, day, time, zone] = /^(\d{4}-\d\d-\d\d)[ T](\d\d:[\d:.]+) ?(Z|UTC)?$/.exec(text.trim()) ?? [];
  return day && new Date(day).toJSON()?.startsWith(day) ? Date.parse(`${day}T${time}${zone || inUtc ? "Z" : ""}`) : Number.NaN;
}

var MOST_SHARDS = 1e3, RETENTION_HOURS = { min: 24, max: 8760 }, openDialog = (act) => () => setParams({ act }, "replace"), closeDialog = openDialog("");
function ShardsField(props) {
  return a(TextField, { label: "Number of shards", type: "number", min: 1, max: MOST_SHARDS, required: !0, ...props });
}
function NewStream() {
  let [name, setName] = s(""), [onDemand, setOnDemand] = s(!1), [shards, setShards] = s("4");
  async function create() {
    let StreamName = name.trim();
    return await call("kinesis.CreateStream", {
      StreamName,
      ShardCount: onDemand ? void 0 : Number(shards),
      StreamModeDetails: { StreamMode: onDemand ? "ON_DEMAND" : "PROVISIONED" }
    }), closeDialog(), go(streamHref(StreamName)), `Created the stream ${StreamName}.`;
  }
  return a(ActDialog, { title: "Create stream", button: "Create stream", act: create, onClose: closeDialog, children: [
    a(
      TextField,
      {
        label: "Name",
        hint: "Use letters, digits, hyphens (-), underscores (_) and periods (.).",
        required: !0,
        autofocus: !0,
        value: name,
        onChange: setName
      }
    ),
    a(
      Checkbox,
      {
        label: "On-demand",
        hint: "The cluster adds shards when the load grows.",
        value: onDemand,
        onChange: setOnDemand
      }
    ),
    !onDemand && a(
      ShardsField,
      {
        hint: "Consumers read shards in parallel. You can change the number later.",
        value: shards,
        onChange: setShards
      }
    )
  ] });
}
function PutDialog({ stream: { name } }) {
  let [key, setKey] = s(""), [data, setData] = s("");
  async function put() {
    let { ShardId = "" } = await call("kinesis.PutRecord", {
      StreamName: name,
      PartitionKey: key,
      Data: toBase64(data)
    });
    return `Put the record into shard ${shardNumber(ShardId)}.`;
  }
  return a(ActDialog, { title: `Put a record into ${name}`, button: "Put record", act: put, onClose: closeDialog, children: [
    a(
      TextField,
      {
        label: "Partition key",
        hint: "Records with the same key go to the same shard and keep their order.",
        required: !0,
        autofocus: !0,
        value: key,
        onChange: setKey
      }
    ),
    a(TextField, { label: "Data", hint: "The text is stored as UTF-8.", rows: 8, value: data, onChange: setData })
  ] });
}
function useNumber(stream, key) {
  let valuesOf = (stats) => ({ number: String(stats?.[key]) }), load = async () => valuesOf((await call("GetStreamStats", { streamName: stream.name })).stream), { field, check } = useEdits(valuesOf(stream), load), { value: typed, onChange: setTyped } = field("number");
  return { typed, setTyped, check: () => check(() => "the stream") };
}
function ReshardDialog({ stream }) {
  let { name, openShards } = stream, { typed, setTyped, check } = useNumber(stream, "openShards"), target = Number(typed), steps = Number.isInteger(target) && target >= 1 && target <= MOST_SHARDS ? stepsTo(target, openShards) : [];
  async function reshard() {
    return await check(), await inSteps(
      steps.map((TargetShardCount) => [
        `the step to ${TargetShardCount}`,
        () => call("kinesis.UpdateShardCount", { StreamName: name, TargetShardCount, ScalingType: "UNIFORM_SCALING" })
      ])
    ), `The stream ${name} now has ${plural(target, "shard")}.`;
  }
  return a(ActDialog, { title: `Reshard ${name}`, button: "Reshard", disabled: !steps.length, act: reshard, onClose: closeDialog, children: [
    a("p", { children: "Producers and consumers keep running. Replaced shards are closed, and stay readable until their records expire." }),
    a(
      ShardsField,
      {
        autofocus: !0,
        hint: steps.length > 1 ? `In ${steps.length} steps: ${[openShards, ...steps].join(" → ")}` : `It has ${plural(openShards, "open shard")}.`,
        value: typed,
        onChange: setTyped
      }
    )
  ] });
}
function SplitDialog({ stream: { name }, shard }) {
  let what = `shard ${shardNumber(shard.id)}`;
  async function split() {
    let NewStartingHashKey = String((BigInt(shard.firstHashKey) + BigInt(shard.lastHashKey) + 1n) / 2n);
    return await call("kinesis.SplitShard", { StreamName: name, ShardToSplit: shard.id, NewStartingHashKey }), `Split ${what} of ${name}.`;
  }
  return a(ActDialog, { title: `Split ${what} of ${name}`, button: "Split shard", act: split, onClose: closeDialog, children: a("p", { children: "Two new shards each take half of its hash range. It is closed, and stays readable until its records expire. Records with the same partition key still go to one shard." }) });
}
function RetentionDialog({ stream }) {
  let { name, retentionHours } = stream, { typed, setTyped, check } = useNumber(stream, "retentionHours"), [confirmed, setConfirmed] = s(""), shorter = typed !== "" && Number(typed) < retentionHours;
  async function change() {
    return await check(), await call(shorter ? "kinesis.DecreaseStreamRetentionPeriod" : "kinesis.IncreaseStreamRetentionPeriod", {
      StreamName: name,
      RetentionPeriodHours: Number(typed)
    }), `Changed the retention of ${name}.`;
  }
  return a(
    ActDialog,
    {
      title: `Change the retention of ${name}`,
      button: "Change retention",
      disabled: Number(typed) === retentionHours || shorter && confirmed !== name,
      act: change,
      onClose: closeDialog,
      children: [
        a(
          TextField,
          {
            label: "Retention",
            type: "number",
            unit: "hours",
            ...RETENTION_HOURS,
            required: !0,
            autofocus: !0,
            value: typed,
            onChange: setTyped
          }
        ),
        shorter && a($, { children: [
          a(Notice, { tone: "warn", children: "Older records are deleted. This cannot be undone." }),
          a(TextField, { label: `Type ${name} to confirm`, value: confirmed, onChange: setConfirmed })
        ] })
      ]
    }
  );
}
function DeleteDialog({ stream: { name, arn, consumers, storedBytes } }) {
  async function remove() {
    return await call("kinesis.DeleteStream", { StreamName: name, EnforceConsumerDeletion: consumers > 0 }), go("#/streams", "replace"), `Deleted the stream ${name}.`;
  }
  return a(
    TypeNameDialog,
    {
      title: `Delete ${name}`,
      name,
      button: `Delete ${name}${consumers ? ` and ${plural(consumers, "consumer")}` : ""}`,
      act: remove,
      onClose: closeDialog,
      children: [
        a("p", { children: [
          "All its records",
          storedBytes ? ` (${bytes(storedBytes)})` : "",
          " are deleted, and producers and consumers will get an error. This cannot be undone."
        ] }),
        a(SendersWarning, { arn })
      ]
    }
  );
}

var EVERY_MILLIS = 15e3, KINDS = { KCL: "KCL", SPRING: "Spring", FAN_OUT: "Fan-out" }, STATES = { NO_POSITION: "No position", READING: "", WAITING: "Waits for parent", FINISHED: "Finished" }, keyOf = ({ table, name }) => `${table}/${name}`, lagColumns = ({ retentionHours }) => [
  { label: "Records", kind: "number", cell: (lag) => a(Count, { value: lag.records }) },
  {
    label: "Behind",
    kind: "number",
    cell: ({ behindMillis }) => {
      let age = a(Count, { value: behindMillis, format: (millis) => duration(millis / 1e3) });
      return (behindMillis ?? 0) > retentionHours * 36e5 / 2 ? a(Badge, { tone: "warn", children: age }) : age;
    }
  }
];
function Lag({ stream }) {
  let poll = usePoll("GetStreamLag", { streamName: stream.name }, { everyMillis: EVERY_MILLIS }), { application: chosen } = useRoute().params, columns = [
    {
      label: "Name",
      kind: "fill",
      cell: (lag) => a("a", { class: "name cut", href: hrefWith({ application: keyOf(lag) === chosen ? "" : keyOf(lag), lagPage: 0 }), children: a(Text, { children: lag.name }) })
    },
    { label: "Kind", hide: "narrow", cell: (lag) => KINDS[lag.kind] },
    ...lagColumns(stream)
  ], empty = a("p", { class: "card-body muted", children: "No lease table or registered consumer belongs to this stream." });
  return a(Loaded, { poll, children: ({ applications, omitted, unavailableTables }) => {
    let open = applications.find((lag) => keyOf(lag) === chosen), uncertain = applications.filter((lag) => lag.uncertain).map((lag) => lag.table);
    return a($, { children: [
      unavailableTables.length > 0 && a(Notice, { tone: "warn", children: [
        "These tables cannot be read at the moment: ",
        unavailableTables.join(", "),
        "."
      ] }),
      uncertain.length > 0 && a(Notice, { children: [
        "These tables fit another stream too: ",
        uncertain.join(", "),
        ". Give each the tag tern:stream with the name of its stream."
      ] }),
      a(
        Card,
        {
          flush: !0,
          title: "Application lag",
          about: plural(applications.length, "application") + (omitted ? ` and ${count(omitted)} not shown` : ""),
          children: a(
            Table,
            {
              label: "Application lag",
              columns,
              rows: applications,
              rowKey: keyOf,
              current: chosen,
              empty
            }
          )
        }
      ),
      open && a(ShardLags, { stream, lag: open })
    ] });
  } });
}
function ShardLags({ stream, lag }) {
  let page = pageOf(useRoute().params.lagPage), columns = [
    {
      label: "Shard",
      cell: ({ shardId, state }) => a("span", { class: "stream-shard", title: shardId, children: [
        "Shard ",
        shardNumber(shardId),
        STATES[state] && a(Badge, { children: STATES[state] })
      ] })
    },
    {
      label: "Lease owner",
      kind: "fill",
      hide: "narrow",
      cell: ({ owner }) => a("span", { class: "cut", children: a(Text, { children: owner }) })
    },
    ...lagColumns(stream)
  ], footer = lag.shards.length > PAGE_ROWS && a(Pager, { page, total: lag.shards.length, onChange: (lagPage) => setParams({ lagPage }) });
  return a(Card, { flush: !0, title: "Lag by shard", about: a(Text, { children: lag.name }), footer, children: a(
    Table,
    {
      label: "Lag by shard",
      columns,
      rows: lag.shards.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS),
      rowKey: (shard) => shard.shardId
    }
  ) });
}

var PAGE_BYTES = 8 << 20, CALLS_PER_POLL = 5;
async function readOn(start, page, signal) {
  let last = page.records.at(-1)?.sequenceNumber, after = { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", StartingSequenceNumber: last, Timestamp: void 0 };
  page.iterator ??= (await call("kinesis.GetShardIterator", { ...start, ...last && after }, signal)).ShardIterator;
  let request = { ShardIterator: page.iterator, Limit: PAGE_ROWS - page.records.length }, answer = await call("kinesis.GetRecords", request, signal);
  signal.throwIfAborted();
  let added = answer.Records.map((record) => ({
    ...contentOf(record.Data ?? ""),
    sequenceNumber: record.SequenceNumber ?? "",
    key: record.PartitionKey ?? "",
    millis: Math.round(1e3 * (record.ApproximateArrivalTimestamp ?? 0))
  }));
  return page.records = [...page.records, ...added], page.full = page.records.length >= PAGE_ROWS || page.records.reduce((sum, each) => sum + each.bytes, 0) > PAGE_BYTES, page.children = answer.ChildShards.map((child) => child.ShardId ?? ""), page.iterator = answer.NextShardIterator, added.length > 0 || !!answer.MillisBehindLatest;
}
function useRecords(start) {
  let key = start && JSON.stringify(start), page = A(() => ({ records: [], full: !1, children: [] }), [key]);
  return useLoad(key, async (signal) => {
    for (let calls = 0; start && calls < CALLS_PER_POLL && !page.full && !page.children.length; calls++)
      try {
        if (!await readOn(start, page, signal)) break;
      } catch (thrown) {
        if (asApiError(thrown).code !== "ExpiredIteratorException") throw thrown;
        page.iterator = void 0;
      }
    return { ...page };
  });
}

var PREVIEW_CHARACTERS = 200, STARTS = [
  ["oldest", "Oldest record", "TRIM_HORIZON"],
  ["latest", "New records only", "LATEST"],
  ["time", "At a time", "AT_TIMESTAMP"],
  ["number", "At a sequence number", "AT_SEQUENCE_NUMBER"],
  ["after", "After a sequence number", "AFTER_SEQUENCE_NUMBER"]
], needsValue = (from) => from !== "oldest" && from !== "latest", inShard = (shard, from) => ({
  shard,
  record: "",
  ...needsValue(from) && from !== "time" && { from: "", at: "" }
}), isToday = (millis) => moment(millis).slice(0, 10) === moment(Date.now()).slice(0, 10), COLUMNS = [
  {
    label: "Arrived",
    cell: ({ sequenceNumber, millis }) => a("a", { href: hrefWith({ record: sequenceNumber }), children: a(Time, { millis, children: isToday(millis) ? clock(millis, "millis") : moment(millis).slice(0, 19) }) })
  },
  {
    label: "Partition key",
    hide: "narrow",
    cell: ({ key }) => a("div", { class: "cut message-group", children: a(Text, { children: key }) })
  },
  {
    label: "Data",
    kind: "fill",
    cell: ({ text, binary }) => a("div", { class: "cut", children: [
      binary && a(Badge, { children: "Binary" }),
      " ",
      a("code", { children: a(Text, { children: text.slice(0, PREVIEW_CHARACTERS) }) })
    ] })
  },
  { label: "Size", kind: "number", hide: "narrow", cell: (record) => bytes(record.bytes) }
];
function Records({ name, shards }) {
  let { params } = useRoute(), [usual] = s(
    () => (shards.find((each) => each.records) ?? shards.find((each) => !each.closedMillis))?.id
  ), [shard, at] = [params.shard ?? usual ?? "", params.at ?? ""], [from, , ShardIteratorType] = STARTS.find(([each]) => each === params.from) ?? STARTS[0], value = from === "time" ? { Timestamp: Number(at) / 1e3 } : { StartingSequenceNumber: at }, start = { StreamName: name, ShardId: shard, ShardIteratorType, ...needsValue(from) && value }, ready = !needsValue(from) || at !== "", poll = useRecords(ready ? start : void 0), open = poll.data?.records.find((each) => each.sequenceNumber === params.record);
  return a("div", { class: classes("messages", open && "with-detail"), children: [
    a(Position, { shards, shard, from, at }, [from, at, utc.get()].join()),
    a("div", { class: "messages-list", children: ready && a(Loaded, { poll, children: ({ records, full, children }) => a(Card, { flush: !0, footer: a(End, { from, records, full, next: children, shard }), children: a(
      Table,
      {
        label: "Records",
        columns: COLUMNS,
        rows: records,
        rowKey: (record) => record.sequenceNumber,
        current: open?.sequenceNumber,
        empty: a(Empty, { icon: "stream", title: "No records from this position on" })
      }
    ) }) }) }),
    open && a(Detail, { record: open, shard }, open.sequenceNumber)
  ] });
}
function Position({ shards, shard, from, at }) {
  let [typed, setTyped] = s(from === "time" && at ? moment(Number(at)) : at), [error, setError] = s(""), isTime = from === "time";
  function show(event) {
    event.preventDefault();
    let value = isTime ? String(parseTime(typed, utc.get())) : typed.trim();
    /^\d+$/.test(value) ? setParams({ shard, at: value, record: "" }) : setError(
      isTime ? "There is no such time. Write the time as 2026-03-01 14:00." : "A sequence number has only digits."
    );
  }
  let options = shards.map(({ id, closedMillis, records }) => {
    let notes = [closedMillis > 0 && "closed", records !== void 0 && plural(records, "record")].filter(Boolean);
    return [id, [`Shard ${shardNumber(id)}`, ...notes].join(", ")];
  });
  return a("form", { class: "messages-toolbar stream-position", onSubmit: show, children: [
    a(SelectField, { label: "Shard", options, value: shard, onChange: (id) => setParams(inShard(id, from)) }),
    a(
      SelectField,
      {
        label: "Start",
        options: STARTS.map(([each, label]) => [each, label]),
        value: from,
        onChange: (next) => setParams({ shard, from: next, at: "", record: "" })
      }
    ),
    needsValue(from) && a($, { children: [
      a(
        TextField,
        {
          label: isTime ? `Time (${utc.get() ? "UTC" : "local"})` : "Sequence number",
          placeholder: isTime ? moment(Date.now()).slice(0, 16) : void 0,
          required: !0,
          error,
          value: typed,
          onChange: (text) => {
            setTyped(text), setError("");
          }
        }
      ),
      a(Button, { submit: !0, children: "Show records" })
    ] })
  ] });
}
function End({
  from,
  shard,
  records,
  full,
  next
}) {
  let after = { shard, from: "after", at: records.at(-1)?.sequenceNumber, record: "" }, state = next.length ? "The shard is closed and ends here." : full ? "" : "New records appear as they arrive.";
  return a($, { children: [
    a("span", { class: "muted", children: [
      plural(records.length, "record"),
      ". ",
      state
    ] }),
    a("div", { class: "row end", children: [
      full && a(Button, { small: !0, href: hrefWith(after), children: "Next records" }),
      next.map((child) => a(Button, { small: !0, href: hrefWith(inShard(child, from)), children: [
        "Continue in shard ",
        shardNumber(child)
      ] }, child))
    ] })
  ] });
}
function Detail({ record, shard }) {
  let panel = _(null);
  y(() => panel.current?.focus(), []);
  let close = () => setParams({ record: "" });
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape closes the panel from any of its controls.
    a("div", { ref: panel, class: "message-detail", tabIndex: -1, onKeyDown: (event) => event.key === "Escape" && close(), children: a(Card, { title: "Record", actions: a(Button, { kind: "quiet", small: !0, icon: "close", label: "Close", onClick: close }), children: [
      record.binary && a("p", { class: "hint", children: "The data is not UTF-8 text. It is shown, copied and downloaded in base64." }),
      a(Body, { body: record.text, fileName: `${record.sequenceNumber}.txt` }),
      a(Facts, { children: [
        a(Fact, { label: "Partition key", children: a(Text, { children: record.key }) }),
        a(Fact, { label: "Arrived", children: moment(record.millis) }),
        a(Fact, { label: "Size", children: bytes(record.bytes) }),
        a(Fact, { label: "Shard", children: shard }),
        a(Fact, { label: "Sequence number", children: record.sequenceNumber })
      ] })
    ] }) })
  );
}

var SHOWN = [
  ["", "All"],
  ["open", "Open only"]
];
function HashRange({ shard }) {
  let [first, last] = [hashPercent(shard.firstHashKey), hashPercent(shard.lastHashKey)];
  return a("div", { class: "stream-range", title: `${shard.firstHashKey} to ${shard.lastHashKey}`, children: [
    a("svg", { viewBox: "0 0 100 1", preserveAspectRatio: "none", "aria-hidden": "true", children: a(
      "rect",
      {
        class: shard.closedMillis ? "closed" : "",
        x: Math.min(first, 99),
        width: Math.max(1, last - first),
        height: "1"
      }
    ) }),
    a("span", { class: "hint", children: [
      first.toFixed(1),
      " to ",
      last.toFixed(1),
      " %"
    ] })
  ] });
}
var numbers = (ids) => ids.map(shardNumber).join(", ");
function Shards({
  name,
  shards,
  reads,
  splits
}) {
  let { params } = useRoute(), [page, only] = [pageOf(params.page), params.only ? "open" : ""], rows = shards.filter((shard) => !only || !shard.closedMillis), childrenOf = (id) => shards.filter((each) => each.parents.includes(id)).map((each) => each.id), resharded = shards.some((shard) => shard.parents.length), columns = [
    {
      label: "Shard",
      cell: ({ id, closedMillis }) => a("span", { class: "stream-shard", title: id, children: [
        reads ? a("a", { class: "name", href: streamHref(name, "records", { shard: id }), children: [
          "Shard ",
          shardNumber(id)
        ] }) : `Shard ${shardNumber(id)}`,
        closedMillis > 0 && a(Badge, { children: "Closed" })
      ] })
    },
    { label: "Hash range", kind: "fill", hide: "narrow", cell: (shard) => a(HashRange, { shard }) },
    resharded && { label: "Parents", hide: "narrow", cell: (shard) => numbers(shard.parents) },
    resharded && { label: "Children", hide: "medium", cell: (shard) => numbers(childrenOf(shard.id)) },
    { label: "Partition", kind: "number", hide: "medium", cell: (shard) => shard.partition },
    {
      label: "Newest record",
      hide: "medium",
      cell: (shard) => shard.lastRecordMillis > 0 && a(Time, { millis: shard.lastRecordMillis })
    },
    { label: "Records", kind: "number", cell: (shard) => a(Count, { value: shard.records }) },
    { label: "Size", kind: "number", cell: (shard) => a(Count, { value: shard.storedBytes, format: bytes }) },
    splits && {
      label: "Actions",
      kind: "actions",
      cell: ({ id, closedMillis }) => !closedMillis && a(
        Button,
        {
          small: !0,
          label: `Split shard ${shardNumber(id)}`,
          onClick: () => setParams({ act: "split", shard: id }, "replace"),
          children: "Split"
        }
      )
    }
  ], filter = a(
    Choice,
    {
      label: "Shards to show",
      options: SHOWN,
      value: only,
      onChange: (next) => setParams({ only: next, page: 0 }, "replace")
    }
  );
  return a(
    Card,
    {
      flush: !0,
      title: "Shards",
      about: count(rows.length),
      actions: resharded && filter,
      footer: pager(page, rows.length),
      children: a(
        Table,
        {
          label: "Shards",
          columns,
          rows: rows.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS),
          rowKey: (shard) => shard.id
        }
      )
    }
  );
}

var modeOf = (stream) => stream.onDemand ? "On-demand" : "Provisioned", hours = (value) => duration(value * 3600);
function State({ stream }) {
  return stream.status !== "ACTIVE" ? a(Status, { severity: "LOOK", children: stream.status === "DELETING" ? "Deleting" : "Updating" }) : stream.denied ? a("span", { class: "muted", children: "No permission to view details" }) : stream.storedBytes === void 0 ? a("span", { class: "muted", children: "Partition not responding" }) : null;
}
var shown = (stream, value) => stream.denied ? void 0 : value, COLUMNS2 = [
  {
    label: "Name",
    kind: "fill",
    cell: (stream) => a("div", { class: "topic-named", children: [
      a("a", { class: "name cut", href: streamHref(stream.name), children: stream.name }),
      a(State, { stream })
    ] })
  },
  { label: "Mode", hide: "narrow", cell: modeOf },
  { label: "Shards", kind: "number", cell: (stream) => a(Count, { value: shown(stream, stream.openShards) }) },
  {
    label: "Retention",
    kind: "number",
    hide: "narrow",
    cell: (stream) => a(Count, { value: shown(stream, stream.retentionHours), format: hours })
  },
  {
    label: "Consumers",
    kind: "number",
    hide: "narrow",
    cell: (stream) => a(Count, { value: shown(stream, stream.consumers) })
  },
  { label: "Size", kind: "number", cell: (stream) => a(Count, { value: stream.storedBytes, format: bytes }) }
];
function Streams() {
  let { params } = useRoute(), [find, page] = [params.find ?? "", pageOf(params.page)], poll = usePoll("ListStreamStats", { contains: find.trim(), page }, { keep: !0 }), mayCreate = useMay(streamArn("*"), ["kinesis:CreateStream"])("kinesis:CreateStream"), empty = find || page ? a(Empty, { icon: "search", title: "No matching streams" }) : a(Empty, { icon: "stream", title: "No streams yet", children: "A Kinesis stream keeps records in order, so that any number of consumers can read and replay them." }), create = a(Button, { kind: "primary", icon: "plus", onClick: openDialog("new"), children: "Create stream" });
  return a(Page, { title: "Streams", about: poll.data && count(poll.data.matching), actions: mayCreate && create, children: [
    a("div", { class: "row", children: a(
      SearchField,
      {
        label: "Search by name",
        value: find,
        onChange: (text) => setParams({ find: text, page: 0 }, "replace")
      }
    ) }),
    a(Loaded, { poll, children: ({ streams, matching }) => a(Card, { flush: !0, footer: pager(page, matching), children: a(Table, { label: "Streams", columns: COLUMNS2, rows: streams, rowKey: (stream) => stream.name, empty }) }) }),
    mayCreate && params.act === "new" && a(NewStream, {})
  ] });
}

var PARENT = { label: "Streams", href: "#/streams" }, READ = ["kinesis:GetShardIterator", "kinesis:GetRecords"], RETAIN = ["kinesis:IncreaseStreamRetentionPeriod", "kinesis:DecreaseStreamRetentionPeriod"], ACTIONS = [
  ...READ,
  ...RETAIN,
  "kinesis:PutRecord",
  "kinesis:UpdateShardCount",
  "kinesis:SplitShard",
  "kinesis:DeleteStream",
  "kinesis:ListStreamConsumers",
  "kinesis:ListTagsForStream"
];
function Stream({ name, tab }) {
  let { act, shard } = useRoute().params, poll = usePoll("GetStreamStats", { streamName: name }), may = useMay(streamArn(name), ACTIONS);
  if (poll.error?.code === "ResourceNotFoundException") return a(Missing, { name });
  let stream = poll.data?.stream, [puts, retains, deletes] = [may("kinesis:PutRecord"), may(...RETAIN), may("kinesis:DeleteStream")], reshards = may("kinesis:UpdateShardCount") && !stream?.onDemand, split = may("kinesis:SplitShard") && act === "split" && poll.data?.shards.find(({ id }) => id === shard), actions = stream && a($, { children: [
    puts && a(Button, { kind: "primary", icon: "send", onClick: openDialog("put"), children: "Put record" }),
    reshards && a(Button, { onClick: openDialog("reshard"), children: "Reshard" }),
    a(Menu, { label: "More", children: [
      retains && a(MenuItem, { icon: "edit", onClick: openDialog("retention"), children: "Change retention" }),
      a(MenuItem, { icon: "copy", onClick: () => copy(stream.arn), children: "Copy ARN" }),
      deletes && a(MenuItem, { icon: "trash", danger: !0, onClick: openDialog("delete"), children: "Delete stream" })
    ] })
  ] }), about = stream && a($, { children: [
    a(Badge, { children: modeOf(stream) }),
    a(State, { stream })
  ] }), browsing = tab === "records", tabs = [
    { label: "Shards and consumers", href: streamHref(name), current: !browsing },
    { label: "Records", href: streamHref(name, "records"), current: browsing }
  ];
  return a(Page, { title: name, parent: PARENT, about, actions, children: [
    (may(...READ) || browsing) && a(Tabs, { label: "Stream", tabs }),
    a(Loaded, { poll, children: (stats) => browsing ? a(Records, { name, shards: stats.shards }) : a(Details, { stats, may }) }),
    stream && act === "put" && puts && a(PutDialog, { stream }),
    stream && act === "reshard" && reshards && a(ReshardDialog, { stream }),
    stream && split && a(SplitDialog, { stream, shard: split }),
    stream && act === "retention" && retains && a(RetentionDialog, { stream }),
    stream && act === "delete" && deletes && a(DeleteDialog, { stream })
  ] });
}
function Missing({ name }) {
  return a(Page, { title: name, parent: PARENT, children: a(Card, { children: a(Empty, { icon: "stream", title: "Stream not found", actions: a(Button, { href: PARENT.href, children: "Show all streams" }), children: "It may have been deleted, or the link may be for another cluster or account." }) }) });
}
function Details({ stats: { stream, shards }, may }) {
  if (!stream) return null;
  let closed = shards.length - stream.openShards, records = stream.storedBytes === void 0 ? void 0 : shards.reduce((sum, shard) => sum + (shard.records ?? 0), 0);
  return a($, { children: [
    a(Stats, { children: [
      a(Stat, { label: "Open shards", note: closed > 0 && `and ${count(closed)} closed`, children: a(Count, { value: stream.openShards }) }),
      a(Stat, { label: "Records", children: a(Count, { value: records }) }),
      a(Stat, { label: "Size", note: "on disk, in one replica", children: a(Count, { value: stream.storedBytes, format: bytes }) }),
      a(Stat, { label: "Retention", children: hours(stream.retentionHours) })
    ] }),
    a(Readers, { source: stream.arn }),
    a(Lag, { stream }),
    a(
      Shards,
      {
        name: stream.name,
        shards,
        reads: may(...READ),
        splits: may("kinesis:SplitShard") && !stream.onDemand
      }
    ),
    may("kinesis:ListStreamConsumers") && a(Consumers, { arn: stream.arn }),
    a(Settings, { stream, withTags: may("kinesis:ListTagsForStream") })
  ] });
}
var CONSUMER_COLUMNS = [
  { label: "Name", kind: "fill", cell: (consumer) => a("span", { class: "cut", children: consumer.ConsumerName }) },
  { label: "Registered", cell: (consumer) => a(Time, { millis: 1e3 * (consumer.ConsumerCreationTimestamp ?? 0) }) }
];
function Consumers({ arn }) {
  let empty = a("p", { class: "card-body muted", children: "No consumer is registered for enhanced fan-out. Consumers that poll are not listed." });
  return a(Loaded, { poll: usePoll("kinesis.ListStreamConsumers", { StreamARN: arn }), children: ({ Consumers: Consumers2 }) => a(Card, { flush: !0, title: "Fan-out consumers", about: count(Consumers2.length), children: a(
    Table,
    {
      label: "Fan-out consumers",
      columns: CONSUMER_COLUMNS,
      rows: Consumers2,
      rowKey: (each) => each.ConsumerARN ?? "",
      empty
    }
  ) }) });
}
function Settings({ stream, withTags }) {
  let tags = usePoll("kinesis.ListTagsForStream", withTags ? { StreamName: stream.name } : void 0, {
    everyMillis: 0
  });
  return a(Card, { title: "Details", children: a(Facts, { children: [
    a(Fact, { label: "ARN", children: stream.arn }),
    a(Fact, { label: "Created", children: a(Time, { millis: stream.createdMillis }) }),
    a(Fact, { label: "Maximum record size", children: [
      count(stream.maxRecordKib),
      " KiB"
    ] }),
    tags.data?.Tags.map(({ Key = "", Value = "" }) => a(Fact, { label: a(Text, { children: `Tag ${Key}` }), children: a(Text, { children: Value }) }, Key))
  ] }) });
}
export {
  Stream,
  Streams
};
