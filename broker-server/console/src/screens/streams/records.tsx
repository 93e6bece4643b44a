// The record browser: one shard from a starting position on. Reading changes nothing for consumers.
import { useEffect, useRef, useState } from "preact/hooks";
import type { ShardStats } from "../../api";
import { bytes, clock, moment, plural } from "../../format";
import {
  Badge,
  Button,
  Card,
  type Column,
  classes,
  Empty,
  Fact,
  Facts,
  Loaded,
  SelectField,
  Table,
  Text,
  TextField,
  Time,
} from "../../parts";
import { utc } from "../../preferences";
import { hrefWith, setParams, useRoute } from "../../route";
import { Body } from "../messages/body";
import { type ShardRecord, type Start, useRecords } from "./reading";
import { parseTime, shardNumber } from "./values";

const PREVIEW_CHARACTERS = 200;
const STARTS = [
  ["oldest", "Oldest record", "TRIM_HORIZON"],
  ["latest", "New records only", "LATEST"],
  ["time", "At a time", "AT_TIMESTAMP"],
  ["number", "At a sequence number", "AT_SEQUENCE_NUMBER"],
  ["after", "After a sequence number", "AFTER_SEQUENCE_NUMBER"],
] as const;
type From = (typeof STARTS)[number][0];

const needsValue = (from: From) => from !== "oldest" && from !== "latest";

/** The same start in another shard. A sequence number belongs to one shard. */
const inShard = (shard: string, from: From) => ({
  shard,
  record: "",
  ...(needsValue(from) && from !== "time" && { from: "", at: "" }),
});

const isToday = (millis: number) => moment(millis).slice(0, 10) === moment(Date.now()).slice(0, 10);

const COLUMNS: Column<ShardRecord>[] = [
  {
    label: "Arrived",
    cell: ({ sequenceNumber, millis }) => (
      <a href={hrefWith({ record: sequenceNumber })}>
        <Time millis={millis}>{isToday(millis) ? clock(millis, "millis") : moment(millis).slice(0, 19)}</Time>
      </a>
    ),
  },
  {
    label: "Partition key",
    hide: "narrow",
    cell: ({ key }) => (
      <div class="cut message-group">
        <Text>{key}</Text>
      </div>
    ),
  },
  {
    label: "Data",
    kind: "fill",
    cell: ({ text, binary }) => (
      <div class="cut">
        {binary && <Badge>Binary</Badge>}{" "}
        <code>
          <Text>{text.slice(0, PREVIEW_CHARACTERS)}</Text>
        </code>
      </div>
    ),
  },
  { label: "Size", kind: "number", hide: "narrow", cell: (record) => bytes(record.bytes) },
];

export function Records({ name, shards }: { name: string; shards: ShardStats[] }) {
  const { params } = useRoute();
  // Chosen once, so that the view stays when another shard gets records.
  const [usual] = useState(
    () => (shards.find((each) => each.records) ?? shards.find((each) => !each.closedMillis))?.id,
  );
  const [shard, at] = [params.shard ?? usual ?? "", params.at ?? ""];
  const [from, , ShardIteratorType] = STARTS.find(([each]) => each === params.from) ?? STARTS[0];
  const value = from === "time" ? { Timestamp: Number(at) / 1000 } : { StartingSequenceNumber: at };
  const start: Start = { StreamName: name, ShardId: shard, ShardIteratorType, ...(needsValue(from) && value) };
  const ready = !needsValue(from) || at !== "";
  const poll = useRecords(ready ? start : undefined);
  const open = poll.data?.records.find((each) => each.sequenceNumber === params.record);
  return (
    <div class={classes("messages", open && "with-detail")}>
      <Position key={[from, at, utc.get()].join()} shards={shards} shard={shard} from={from} at={at} />
      <div class="messages-list">
        {ready && (
          <Loaded poll={poll}>
            {({ records, full, children }) => (
              <Card flush footer={<End from={from} records={records} full={full} next={children} shard={shard} />}>
                <Table
                  label="Records"
                  columns={COLUMNS}
                  rows={records}
                  rowKey={(record) => record.sequenceNumber}
                  current={open?.sequenceNumber}
                  empty={<Empty icon="stream" title="No records from this position on" />}
                />
              </Card>
            )}
          </Loaded>
        )}
      </div>
      {open && <Detail key={open.sequenceNumber} record={open} shard={shard} />}
    </div>
  );
}

function Position({ shards, shard, from, at }: { shards: ShardStats[]; shard: string; from: From; at: string }) {
  const [typed, setTyped] = useState(from === "time" && at ? moment(Number(at)) : at);
  const [error, setError] = useState("");
  const isTime = from === "time";
  function show(event: Event) {
    event.preventDefault();
    const value = isTime ? String(parseTime(typed, utc.get())) : typed.trim();
    if (/^\d+$/.test(value)) setParams({ shard, at: value, record: "" });
    else
      setError(
        isTime ? "There is no such time. Write the time as 2026-03-01 14:00." : "A sequence number has only digits.",
      );
  }
  const options = shards.map(({ id, closedMillis, records }) => {
    const notes = [closedMillis > 0 && "closed", records !== undefined && plural(records, "record")].filter(Boolean);
    return [id, [`Shard ${shardNumber(id)}`, ...notes].join(", ")] as const;
  });
  return (
    <form class="messages-toolbar stream-position" onSubmit={show}>
      <SelectField label="Shard" options={options} value={shard} onChange={(id) => setParams(inShard(id, from))} />
      <SelectField
        label="Start"
        options={STARTS.map(([each, label]) => [each, label] as const)}
        value={from}
        onChange={(next) => setParams({ shard, from: next, at: "", record: "" })}
      />
      {needsValue(from) && (
        <>
          <TextField
            label={isTime ? `Time (${utc.get() ? "UTC" : "local"})` : "Sequence number"}
            placeholder={isTime ? moment(Date.now()).slice(0, 16) : undefined}
            required
            error={error}
            value={typed}
            onChange={(text) => {
              setTyped(text);
              setError("");
            }}
          />
          <Button submit>Show records</Button>
        </>
      )}
    </form>
  );
}

function End({
  from,
  shard,
  records,
  full,
  next,
}: {
  from: From;
  shard: string;
  records: ShardRecord[];
  full: boolean;
  next: string[];
}) {
  const after = { shard, from: "after", at: records.at(-1)?.sequenceNumber, record: "" };
  const state = next.length ? "The shard is closed and ends here." : full ? "" : "New records appear as they arrive.";
  return (
    <>
      <span class="muted">
        {plural(records.length, "record")}. {state}
      </span>
      <div class="row end">
        {full && (
          <Button small href={hrefWith(after)}>
            Next records
          </Button>
        )}
        {next.map((child) => (
          <Button key={child} small href={hrefWith(inShard(child, from))}>
            Continue in shard {shardNumber(child)}
          </Button>
        ))}
      </div>
    </>
  );
}

function Detail({ record, shard }: { record: ShardRecord; shard: string }) {
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => panel.current?.focus(), []);
  const close = () => setParams({ record: "" });
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape closes the panel from any of its controls.
    <div ref={panel} class="message-detail" tabIndex={-1} onKeyDown={(event) => event.key === "Escape" && close()}>
      <Card title="Record" actions={<Button kind="quiet" small icon="close" label="Close" onClick={close} />}>
        {record.binary && <p class="hint">The data is not UTF-8 text. It is shown, copied and downloaded in base64.</p>}
        <Body body={record.text} fileName={`${record.sequenceNumber}.txt`} />
        <Facts>
          <Fact label="Partition key">
            <Text>{record.key}</Text>
          </Fact>
          <Fact label="Arrived">{moment(record.millis)}</Fact>
          <Fact label="Size">{bytes(record.bytes)}</Fact>
          <Fact label="Shard">{shard}</Fact>
          <Fact label="Sequence number">{record.sequenceNumber}</Fact>
        </Facts>
      </Card>
    </div>
  );
}
