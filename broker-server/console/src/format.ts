// Numbers, times and other people's text, as every screen writes them.
import { utc } from "./preferences";

/** 18,204, never 18.2k. */
export const count = (value: number) => String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ",");

export const plural = (value: number, one: string, many = one + (one.endsWith("s") ? "es" : "s")) =>
  `${count(value)} ${value === 1 ? one : many}`;

const short = (value: number) => (value < 10 ? String(Number(value.toFixed(1))) : count(value));

/** The API counts a minute; people read a second. One a minute is not shown as none. */
export const rate = (perMinute: number) =>
  perMinute > 0 && perMinute < 6 ? (perMinute / 60).toFixed(2) : short(perMinute / 60);

/** 100 only when all is done. */
export const percent = (part: number, whole: number) =>
  `${whole ? Math.min(100, Math.floor((100 * part) / whole)) : 0} %`;

export function bytes(value: number): string {
  const units = ["B", "KB", "MB", "GB", "TB"];
  const power = Math.max(
    0,
    units.findLastIndex((_, each) => value >= 1024 ** each),
  );
  return `${short(value / 1024 ** power)} ${units[power]}`;
}

const SPANS = [
  [86_400, "d"],
  [3600, "h"],
  [60, "min"],
  [1, "s"],
] as const;

/** "3 d 15 h", or with one unit "3 d". */
export function duration(seconds: number, units = 2): string {
  const parts = [];
  let rest = seconds;
  for (const [size, name] of SPANS.filter(([each]) => each <= seconds).slice(0, units)) {
    if (rest >= size) parts.push(`${Math.floor(rest / size)} ${name}`);
    rest %= size;
  }
  return parts.join(" ") || "0 s";
}

/** "2 min ago", "in 12 s". */
export function ago(millis: number, nowMillis = Date.now()): string {
  const seconds = Math.trunc((nowMillis - millis) / 1000);
  if (seconds === 0) return "just now";
  return seconds > 0 ? `${duration(seconds, 1)} ago` : `in ${duration(-seconds, 1)}`;
}

function iso(millis: number): string {
  const behindMillis = utc.get() ? 0 : new Date(millis).getTimezoneOffset() * 60_000;
  return new Date(millis - behindMillis).toJSON() ?? "";
}

/** "14:02:10", local or UTC as chosen. */
export const clock = (millis: number, upTo: "minutes" | "seconds" | "millis" = "seconds") =>
  iso(millis).slice(11, { minutes: 16, seconds: 19, millis: 23 }[upTo]);

/** "2026-03-01 14:02:10.204 UTC". */
export const moment = (millis: number) => iso(millis).slice(0, 23).replace("T", " ") + (utc.get() ? " UTC" : "");

/** The same without milliseconds. */
export const dateTime = (millis: number) => moment(millis).replace(/\.\d+/, "");

/** The reason of an alarm quotes times as CloudWatch does: in UTC, and with the day first. */
export const withOwnTimes = (reason: string) =>
  reason.replace(
    /\((\d\d)\/(\d\d)\/(\d\d) ([\d:]{8})\)/g,
    (_, day, month, year, time) => `(${dateTime(Date.parse(`20${year}-${month}-${day}T${time}Z`))})`,
  );

const UNSEEN = /[\p{Cc}\p{Bidi_Control}\u200b\u2028\u2029\u2060\ufeff]/gu;

/** Shows the characters that would hide or reorder text. With `lines`, line feeds and tabs stay what they are. */
export function visible(text: string, lines = false): string {
  return text.replace(UNSEEN, (character) => {
    if (lines && (character === "\n" || character === "\t")) return character;
    const code = character.charCodeAt(0);
    return code < 32 ? String.fromCharCode(0x2400 + code) : `‹U+${code.toString(16).toUpperCase().padStart(4, "0")}›`;
  });
}

/** Some words of the node, with a capital and a full stop. */
export const sentence = (words: string) => visible(capitalized(words)).replace(/\.?$/, ".");

export const capitalized = (words: string) => words.charAt(0).toUpperCase() + words.slice(1);
