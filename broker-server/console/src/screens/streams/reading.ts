// Reads one page of a shard's records. Until the page is full, each poll adds the records that have arrived.
import { useMemo } from "preact/hooks";
import { asApiError, call, type Request } from "../../api";
import { PAGE_ROWS } from "../../parts";
import { useLoad } from "../../poll";
import { type Content, contentOf } from "./values";

/** A page ends after the answer that takes it beyond this size. */
const PAGE_BYTES = 8 << 20;
/** One answer may hold few records although the shard has more. */
const CALLS_PER_POLL = 5;

export interface ShardRecord extends Content {
  sequenceNumber: string;
  key: string;
  millis: number;
}

interface RecordPage {
  records: ShardRecord[];
  full: boolean;
  /** The shards that continue this one, once it is closed and read to its end. */
  children: string[];
  iterator?: string;
}

export type Start = Request<"kinesis.GetShardIterator">;

async function readOn(start: Start, page: RecordPage, signal: AbortSignal) {
  const last = page.records.at(-1)?.sequenceNumber;
  const after = { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", StartingSequenceNumber: last, Timestamp: undefined };
  page.iterator ??= (await call("kinesis.GetShardIterator", { ...start, ...(last && after) }, signal)).ShardIterator;
  const request = { ShardIterator: page.iterator, Limit: PAGE_ROWS - page.records.length };
  const answer = await call("kinesis.GetRecords", request, signal);
  signal.throwIfAborted();
  const added = answer.Records.map((record) => ({
    ...contentOf(record.Data ?? ""),
    sequenceNumber: record.SequenceNumber ?? "",
    key: record.PartitionKey ?? "",
    millis: Math.round(1000 * (record.ApproximateArrivalTimestamp ?? 0)),
  }));
  page.records = [...page.records, ...added];
  page.full = page.records.length >= PAGE_ROWS || page.records.reduce((sum, each) => sum + each.bytes, 0) > PAGE_BYTES;
  page.children = answer.ChildShards.map((child) => child.ShardId ?? "");
  page.iterator = answer.NextShardIterator;
  // A closed shard shows its end only in an answer without records.
  return added.length > 0 || !!answer.MillisBehindLatest;
}

export function useRecords(start: Start | undefined) {
  const key = start && JSON.stringify(start);
  const page = useMemo((): RecordPage => ({ records: [], full: false, children: [] }), [key]);
  return useLoad(key, async (signal) => {
    for (let calls = 0; start && calls < CALLS_PER_POLL && !page.full && !page.children.length; calls++) {
      try {
        if (!(await readOn(start, page, signal))) break;
      } catch (thrown) {
        // It expires while the page is paused or hidden.
        if (asApiError(thrown).code !== "ExpiredIteratorException") throw thrown;
        page.iterator = undefined;
      }
    }
    return { ...page };
  });
}
