// A message as somebody types it, for a queue or a topic.

/** The value of a binary one is base64. */
export interface Attribute {
  name: string;
  type: string;
  value: string;
}

export const isBinary = (type: string) => type.startsWith("Binary");
const filled = (attributes: Attribute[]) => attributes.filter(({ name, value }) => name || value);
const utf8Bytes = (text: string) => new TextEncoder().encode(text).length;

/** One character for each byte; undefined when it is no base64. */
export function fromBase64(text: string): string | undefined {
  try {
    return atob(text);
  } catch {
    return undefined;
  }
}

type Wire = Record<string, { DataType?: string; StringValue?: string; BinaryValue?: string }>;

export const toWire = (attributes: Attribute[]): Wire =>
  Object.fromEntries(
    filled(attributes).map(({ name, type, value }) => [
      name,
      isBinary(type)
        ? { DataType: type, BinaryValue: btoa(fromBase64(value) ?? "") }
        : { DataType: type, StringValue: value },
    ]),
  );

export const fromWire = (wire: Wire): Attribute[] =>
  Object.entries(wire).map(([name, { DataType = "", StringValue, BinaryValue }]) => ({
    name,
    type: DataType,
    value: (isBinary(DataType) ? BinaryValue : StringValue) ?? "",
  }));

/** What the node could not tell, because the request would not hold it. */
export function attributeMistake(attributes: Attribute[]): string | undefined {
  const names = new Set<string>();
  for (const { name, type, value } of filled(attributes)) {
    if (names.has(name)) return `Each attribute needs a unique name: '${name}' is used twice.`;
    if (isBinary(type) && fromBase64(value) === undefined)
      return `The value of attribute '${name}' is not valid base64.`;
    names.add(name);
  }
  return undefined;
}

/** As SQS and SNS count them. */
export const messageBytes = (body: string, attributes: Attribute[]) =>
  filled(attributes).reduce(
    (sum, { name, type, value }) =>
      sum + utf8Bytes(name + type) + (isBinary(type) ? (fromBase64(value) ?? "").length : utf8Bytes(value)),
    utf8Bytes(body),
  );

let unusedId: string | undefined;

/** Pages over plain http have no crypto.randomUUID. */
export function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  unusedId = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return unusedId;
}

/** Called before a send. Only the first use of an ID that was generated here cannot be a duplicate. */
export function mayBeDuplicate(to: string, deduplicationId: string): boolean {
  const isUnused = deduplicationId === unusedId;
  unusedId = undefined;
  return to.endsWith(".fifo") && !isUnused;
}

/** SQS and SNS answer a duplicate as they answered the first message. */
export const UNLESS_DUPLICATE = "If it repeats a message of the last 5 minutes, it was dropped as a duplicate.";

const FIELDS = [
  ["group", /MessageGroupId/],
  ["deduplicationId", /MessageDeduplicationId/],
  ["delay", /DelaySeconds/],
  ["attributes", /\battributes?\s/i],
  ["body", /message ?body|must be shorter|message too long|empty message/i],
] as const;

export type FieldName = (typeof FIELDS)[number][0];

/** The field that an error speaks of. */
export const fieldOf = (error: string | undefined) => FIELDS.find(([, words]) => words.test(error ?? ""))?.[0];

/** A text area knows no carriage returns. */
export const asTyped = (text: string) => text.replace(/\r\n?/g, "\n");

/** The text after an edit in a text area, with the carriage returns that it had outside of the edit. */
export function edited(text: string, typed: string): string {
  if (!text.includes("\r")) return typed;
  const units = text.match(/\r\n|./gs) ?? [];
  const shown = asTyped(text);
  const shorter = Math.min(shown.length, typed.length);
  let head = 0;
  while (head < shorter && shown[head] === typed[head]) head++;
  let tail = 0;
  while (tail < shorter - head && shown.at(-1 - tail) === typed.at(-1 - tail)) tail++;
  const kept =
    units.slice(0, head).join("") + typed.slice(head, typed.length - tail) + units.slice(units.length - tail).join("");
  return asTyped(kept) === typed ? kept : typed;
}
