var isBinary = (type) => type.startsWith("Binary"), filled = (attributes) => attributes.filter(({ name, value }) => name || value), utf8Bytes = (text) => new TextEncoder().encode(text).length;
function fromBase64(text) {
  try {
    return atob(text);
  } catch {
    return;
  }
}
var toWire = (attributes) => Object.fromEntries(
  filled(attributes).map(({ name, type, value }) => [
    name,
    isBinary(type) ? { DataType: type, BinaryValue: btoa(fromBase64(value) ?? "") } : { DataType: type, StringValue: value }
  ])
), fromWire = (wire) => Object.entries(wire).map(([name, { DataType = "", StringValue, BinaryValue }]) => ({
  name,
  type: DataType,
  value: (isBinary(DataType) ? BinaryValue : StringValue) ?? ""
}));
function attributeMistake(attributes) {
  let names = new Set();
  for (let { name, type, value } of filled(attributes)) {
    if (names.has(name)) return `Each attribute needs a unique name: '${name}' is used twice.`;
    if (isBinary(type) && fromBase64(value) === void 0)
      return `The value of attribute '${name}' is not valid base64.`;
    names.add(name);
  }
}
var messageBytes = (body, attributes) => filled(attributes).reduce(
  (sum, { name, type, value }) => sum + utf8Bytes(name + type) + (isBinary(type) ? (fromBase64(value) ?? "").length : utf8Bytes(value)),
  utf8Bytes(body)
), unusedId;
function newId() {
  let bytes = crypto.getRandomValues(new Uint8Array(12));
  return unusedId = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(""), unusedId;
}
function mayBeDuplicate(to, deduplicationId) {
  let isUnused = deduplicationId === unusedId;
  return unusedId = void 0, to.endsWith(".fifo") && !isUnused;
}
var UNLESS_DUPLICATE = "If it repeats a message of the last 5 minutes, it was dropped as a duplicate.", FIELDS = [
  ["group", /MessageGroupId/],
  ["deduplicationId", /MessageDeduplicationId/],
  ["delay", /DelaySeconds/],
  ["attributes", /\battributes?\s/i],
  ["body", /message ?body|must be shorter|message too long|empty message/i]
], fieldOf = (error) => FIELDS.find(([, words]) => words.test(error ?? ""))?.[0], asTyped = (text) => text.replace(/\r\n?/g, `
`);
function edited(text, typed) {
  if (!text.includes("\r")) return typed;
  let units = text.match(/\r\n|./gs) ?? [], shown = asTyped(text), shorter = Math.min(shown.length, typed.length), head = 0;
  for (; head < shorter && shown[head] === typed[head]; ) head++;
  let tail = 0;
  for (; tail < shorter - head && shown.at(-1 - tail) === typed.at(-1 - tail); ) tail++;
  let kept = units.slice(0, head).join("") + typed.slice(head, typed.length - tail) + units.slice(units.length - tail).join("");
  return asTyped(kept) === typed ? kept : typed;
}

export {
  isBinary,
  fromBase64,
  toWire,
  fromWire,
  attributeMistake,
  messageBytes,
  newId,
  mayBeDuplicate,
  UNLESS_DUPLICATE,
  fieldOf,
  asTyped,
  edited
};
