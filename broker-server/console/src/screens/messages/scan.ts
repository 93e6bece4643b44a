// One page of a queue's messages. A call looks at a bounded stretch, so a page may take many. Afterwards its rows keep
// their places: they are brought up to date, and what is new is only counted.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import {
  type ApiError,
  asApiError,
  type BrowsedMessage,
  call,
  type PeekedMessageState,
  type Request,
  type SqsMessage,
} from "../../api";
import { PAGE_ROWS } from "../../parts";
import { useLoad } from "../../poll";

/** Enough for the header of an SNS envelope and the beginning of the message in it. */
const PREVIEW_BYTES = 640;
/** The node reads whole messages to tell their states; a page of more than this is asked for once a minute. */
const HEAVY_BYTES = 4 * 1_048_576;

export interface Row {
  number: number;
  state: PeekedMessageState | "GONE";
  hiddenMillis: number;
  sizeBytes: number;
  message: SqsMessage & { MessageId: string; Body: string };
}

export const rowsOf = (messages: BrowsedMessage[]): Row[] =>
  messages.flatMap(({ peeked, sizeBytes }) =>
    peeked?.message ? [{ ...peeked, message: { MessageId: "", Body: "", ...peeked.message }, sizeBytes }] : [],
  );

type Question = Request<"BrowseMessages">;

export interface Page {
  rows: Row[];
  lookedAt: number;
  total: number;
  /** The parts of the queue that may hold messages, those with the older ones first. */
  activeParts: number[];
  /** Where the scan would go on; 0 at the end of the queue. */
  next: number;
  incomplete: boolean;
  /** The highest number that is known; what lies above it is new. */
  newest: number;
  newer: number;
  /** There are more new ones than were counted. */
  manyNewer: boolean;
}

const glance = ({ queueUrl, part }: Question, at: Question, signal: AbortSignal) =>
  call("BrowseMessages", { queueUrl, part, previewBytes: PREVIEW_BYTES, ...at }, signal);

async function begin(question: Question, signal: AbortSignal): Promise<Page> {
  const { messages, ...answer } = await glance(question, { newestFirst: true, maxMessages: 1 }, signal);
  return {
    ...answer,
    rows: [],
    lookedAt: 0,
    next: question.beyond ?? 0,
    newest: rowsOf(messages)[0]?.number ?? 0,
    newer: 0,
    manyNewer: false,
  };
}

async function extend(question: Question, page: Page, signal: AbortSignal): Promise<Page> {
  const { messages, ...answer } = await glance(
    question,
    { ...question, beyond: page.next, maxMessages: PAGE_ROWS - page.rows.length },
    signal,
  );
  const rows = [...page.rows, ...rowsOf(messages)];
  return {
    ...page,
    ...answer,
    rows,
    lookedAt: page.lookedAt + answer.lookedAt,
    newest: Math.max(page.newest, ...rows.map((row) => row.number)),
  };
}

async function renew(question: Question, page: Page, signal: AbortSignal): Promise<Page> {
  const numbers = page.rows.filter((row) => row.state !== "GONE").map((row) => row.number);
  const [shown, newer] = await Promise.all([
    numbers.length ? glance(question, { numbers }, signal) : undefined,
    page.manyNewer ? undefined : glance(question, { beyond: page.newest, previewBytes: 1 }, signal),
  ]);
  const now = new Map(rowsOf(shown?.messages ?? []).map((row) => [row.number + row.message.MessageId, row]));
  const { total, activeParts } = shown ?? newer ?? page;
  return {
    ...page,
    ...(newer && { newer: newer.messages.length, manyNewer: newer.next > 0 }),
    total,
    activeParts,
    rows: page.rows.map((row) => now.get(row.number + row.message.MessageId) ?? { ...row, state: "GONE" }),
  };
}

/** The first of these parts that holds a message. */
export async function filledPart(queueUrl: string, parts: number[], signal: AbortSignal) {
  for (const part of parts) {
    if ((await glance({ queueUrl, part }, { numbers: [1] }, signal)).total) return part;
  }
  return undefined;
}

export const otherParts = (page: Page | undefined, part: number) =>
  page?.activeParts.filter((each) => each !== part) ?? [];

export const isUnfinished = (page: Page) => page.next > 0 && page.rows.length < PAGE_ROWS;

interface Progress {
  /** Of which question the page is: the former one's stays until the first answer. */
  key?: string;
  page?: Page;
  running: boolean;
  error?: ApiError;
}

async function fill(question: Question, from: Page | undefined, signal: AbortSignal, tell: (page: Page) => void) {
  let page = from ?? (await begin(question, signal));
  const isSought = (row: Row) => row.message.MessageId === question.contains;
  do {
    page = await extend(question, page, signal);
    tell(page);
  } while (isUnfinished(page) && !document.hidden && !page.rows.some(isSought));
}

export function useScan(question: Question) {
  const key = JSON.stringify(question);
  const [progress, setProgress] = useState<Progress>({ running: true });
  const scan = useRef({ stopper: new AbortController(), fresh: true });
  const note = (part: Partial<Progress>) => setProgress((old) => ({ ...old, ...part }));
  function run(from?: Page) {
    scan.current.stopper.abort();
    scan.current = { stopper: new AbortController(), fresh: true };
    const { signal } = scan.current.stopper;
    note({ running: true, error: undefined });
    fill(question, from, signal, (page) => signal.aborted || note({ key, page })).then(
      () => signal.aborted || note({ running: false }),
      (thrown) => signal.aborted || note({ running: false, error: asApiError(thrown) }),
    );
  }
  useLayoutEffect(() => {
    run();
    return () => scan.current.stopper.abort();
  }, [key]);

  const { page, running, error } = progress;
  const current = progress.key === key;
  async function keepFresh(signal: AbortSignal) {
    const { fresh } = scan.current;
    scan.current.fresh = false;
    if (fresh) return;
    if (error || !page || !current) return run();
    const renewed = await renew(question, page, signal);
    if (signal.aborted) return;
    const nothingToPush = page.rows.length === 0 && !question.contains && !question.state && !question.beyond;
    return nothingToPush && renewed.newer ? run() : note({ page: renewed });
  }
  const heavy = page && page.rows.reduce((sum, row) => sum + row.sizeBytes, 0) > HEAVY_BYTES;
  const refused = error && error.status >= 400 && error.status < 429;
  const poll = useLoad(running || refused ? undefined : key, keepFresh, { everyMillis: heavy ? 60_000 : undefined });
  function stop() {
    scan.current.stopper.abort();
    note({ running: false });
  }
  const data = current || !error ? page : undefined;
  return {
    data,
    error: error ?? poll.error,
    loading: !current,
    running,
    stop,
    refresh: () => run(),
    goOn: () => run(page),
  };
}

export type Scan = ReturnType<typeof useScan>;
