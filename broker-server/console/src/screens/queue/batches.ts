// Redrives a queue that holds dead letters of subscriptions, which a move task cannot do. Each batch is one atomic
// TakeOut, so stopping loses nothing.
import { call } from "../../api";

const BATCH = 100;

export interface Batches {
  queueUrl: string;
  /** A search; empty for all messages. */
  contains: string;
  /** "source", or the URL of a queue. */
  to: string;
  /** 0 for no limit. */
  perSecond: number;
  signal: AbortSignal;
  onProgress(progress: BatchProgress): void;
}

export interface BatchProgress {
  moved: number;
  total: number;
  /** How many messages stay in the queue, by reason. */
  skipped: Map<string, number>;
}

export async function redriveInBatches({ queueUrl, contains, to, perSecond, signal, onProgress }: Batches) {
  const progress: BatchProgress = { moved: 0, total: 0, skipped: new Map() };
  const skip = (why: string, many = 1) => progress.skipped.set(why, (progress.skipped.get(why) ?? 0) + many);
  const batch = Math.min(perSecond || BATCH, BATCH);
  for (let part = 0, parts = 1; part < parts; part++) {
    // No more messages than the part had at first, because those that fail again come back.
    let left = Number.POSITIVE_INFINITY;
    let beyond = 0;
    do {
      const maxMessages = Math.min(batch, left);
      const page = await call("BrowseMessages", { queueUrl, part, beyond, contains, maxMessages, previewBytes: 1 });
      if (!beyond) progress.total += page.total;
      [parts, left, beyond] = [page.parts, (beyond ? left : page.total) - page.lookedAt, page.next];
      if (left > 0 && page.incomplete) skip("it lies behind a long run of deleted messages; try again later", left);
      const numbers = page.messages.map(({ peeked }) => peeked?.number ?? 0);
      const messageIds = page.messages.map(({ peeked }) => peeked?.message?.MessageId ?? "");
      if (perSecond && progress.moved) await new Promise((go) => setTimeout(go, (1000 * numbers.length) / perSecond));
      if (signal.aborted) return progress;
      if (numbers.length === 0) continue;
      const { taken, skipped } = await call("TakeOut", { queueUrl, part, to, numbers, messageIds });
      progress.moved += taken.length;
      for (const { why } of skipped) skip(why);
      onProgress({ ...progress });
      if (skipped.some((each) => each.tryAgain)) return progress;
    } while (left > 0 && beyond > 0);
  }
  return progress;
}
