// The data of records, the hash keys of shards and the steps of a resharding.
import { fromBase64 } from "../../draft";

export interface Content {
  /** The data as text, or in base64 if it is not UTF-8. */
  text: string;
  binary: boolean;
  bytes: number;
}

export function contentOf(base64: string): Content {
  const raw = fromBase64(base64) ?? "";
  const bytes = new Uint8Array(raw.length).map((_, at) => raw.charCodeAt(at));
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    return { text, binary: false, bytes: raw.length };
  } catch {
    return { text: base64, binary: true, bytes: raw.length };
  }
}

export const toBase64 = (text: string) =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""));

/** Where a hash key lies among all of them, from 0 to 100. */
export const hashPercent = (hashKey: string) => (100 * Number(hashKey)) / 2 ** 128;

/** The number in a shard's id. */
export const shardNumber = (id: string) => Number(id.replace(/\D/g, ""));

/** The shard counts on the way to a target. One step can at most double or halve the count. */
export function stepsTo(target: number, shards: number): number[] {
  const steps = [];
  for (let now = shards; now !== target && now > 0; steps.push(now))
    now = Math.min(2 * now, Math.max(Math.ceil(now / 2), target));
  return steps;
}

/** Reads "2026-03-01 14:02", with or without seconds. NaN if it is no such time. */
export function parseTime(text: string, inUtc: boolean): number {
  const [, day, time, zone] = /^(\d{4}-\d\d-\d\d)[ T](\d\d:[\d:.]+) ?(Z|UTC)?$/.exec(text.trim()) ?? [];
  // Date.parse takes 31 February for 3 March.
  return day && new Date(day).toJSON()?.startsWith(day)
    ? Date.parse(`${day}T${time}${zone || inUtc ? "Z" : ""}`)
    : Number.NaN;
}
