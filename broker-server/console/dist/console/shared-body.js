import {
  fromBase64
} from "./shared-draft.js";
import {
  formatJson,
  parseJson,
  tokensOf
} from "./shared-json.js";
import {
  $,
  A,
  Button,
  Choice,
  CopyButton,
  Fact,
  Facts,
  Notice,
  Text,
  a,
  bytes,
  count,
  s,
  visible,
  y
} from "./console.js";

var DECODED_BYTES = 1048576, WRAPPINGS = 8, PIECE_BYTES = 1024;
async function decode(body) {
  let all = { text: body, steps: [], facts: [] };
  for (; all.steps.length < WRAPPINGS && !all.cut; ) {
    let json = parseJson(all.text), inner = json === void 0 ? await ofBase64(all.text) : ofJson(json);
    if (!inner) break;
    all = { ...inner, steps: [...all.steps, ...inner.steps], facts: [...all.facts, ...inner.facts] };
  }
  return all.steps.length ? all : void 0;
}
function publishedIn(body) {
  if (!/^\s*\{\s*"Type"\s*:\s*"Notification"/.test(body)) return;
  let [, escaped] = /"Message"\s*:\s*"((?:[^"\\]|\\[^u]|\\u\w{4})*)/.exec(body) ?? [];
  return escaped === void 0 ? void 0 : parseJson(`"${escaped}"`);
}
function envelopeOf(body) {
  let json = members(parseJson(body));
  return json.Type === "Notification" && typeof json.Message == "string" ? json : void 0;
}
var members = (json) => Object(json), texts = (facts) => facts.filter((fact) => typeof fact[1] == "string");
function ofJson(json) {
  if (typeof json == "string") return { text: json, steps: ["JSON string"], facts: [] };
  let { Type, Message, TopicArn, Subject, MessageAttributes, body, headers, properties } = members(json);
  if (Type === "Notification" && typeof Message == "string") {
    let attributes = Object.entries(members(MessageAttributes)).map(([name, each]) => [
      name,
      members(each).Value
    ]);
    return {
      text: Message,
      steps: ["SNS envelope"],
      facts: texts([["Topic", TopicArn], ["Subject", Subject], ...attributes.slice(0, 100)])
    };
  }
  if (typeof body == "string" && members(properties).body_encoding === "base64") {
    let { task, id } = members(headers);
    return {
      text: body,
      steps: ["Celery task"],
      facts: texts([
        ["Task", task],
        ["Task ID", id]
      ])
    };
  }
}
async function ofBase64(text) {
  let binary = text.includes(" ") ? void 0 : fromBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
  if (!binary || binary.length < 4) return;
  let bytes2 = new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
  try {
    if (binary.startsWith("")) return await inflate(bytes2, "gzip");
    if (binary.startsWith("x")) return await inflate(bytes2, "deflate");
    let inner = new TextDecoder("utf-8", { fatal: !0 }).decode(bytes2);
    return /[^\P{Cc}\t\r\n]/u.test(inner) ? void 0 : { text: inner, steps: ["base64"], facts: [] };
  } catch {
    return;
  }
}
async function inflate(bytes2, format) {
  let fed = 0, reader = new ReadableStream({
    pull(stream) {
      stream.enqueue(bytes2.subarray(fed, fed + PIECE_BYTES)), fed += PIECE_BYTES, fed >= bytes2.length && stream.close();
    }
  }).pipeThrough(new DecompressionStream(format)).getReader(), decoder = new TextDecoder(), decoded = { text: "", steps: ["base64", format], facts: [] };
  for (let room = DECODED_BYTES; room >= 0; ) {
    let { value } = await reader.read();
    if (!value) return decoded;
    decoded.text += decoder.decode(value.subarray(0, room), { stream: !0 }), room -= value.length;
  }
  return await reader.cancel(), { ...decoded, cut: !0 };
}

var LONG_CHARACTERS = 262144, FIRST_CHARACTERS = 65536, COLOURED_CHARACTERS = 32768;
function download(body, fileName) {
  let href = URL.createObjectURL(new Blob([body], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: fileName }).click(), setTimeout(() => URL.revokeObjectURL(href), 6e4);
}
function Body({ body, fileName }) {
  let json = A(() => formatJson(body), [body]), isEnvelope = A(() => !!envelopeOf(body), [body]), [decoded, setDecoded] = s();
  y(() => {
    decode(body).then(setDecoded);
  }, [body]);
  let [form, setForm] = s(
    () => isEnvelope ? "Decoded" : json && body.length <= LONG_CHARACTERS ? "JSON" : "Text"
  ), forms = [isEnvelope && "Decoded", json && "JSON", "Text", !isEnvelope && decoded && "Decoded"].flatMap(
    (each) => each ? [[each, each]] : []
  );
  return a("div", { class: "stack tight", children: [
    a("div", { class: "row", children: [
      forms.length > 1 ? a(Choice, { label: "Show as", options: forms, value: form, onChange: setForm }) : a("h3", { children: "Body" }),
      a("span", { class: "end", children: [
        a(CopyButton, { text: body, children: "Copy" }),
        a(Button, { kind: "quiet", small: !0, icon: "download", onClick: () => download(body, fileName), children: "Download" })
      ] })
    ] }),
    form === "Text" && a(Listing, { text: body }),
    form === "JSON" && json && a(Listing, { text: json, isJson: !0 }),
    form === "Decoded" && decoded && a(Unwrapped, { decoded })
  ] });
}
function Unwrapped({ decoded: { text, steps, facts, cut } }) {
  let json = A(() => formatJson(text), [text]);
  return a($, { children: [
    cut && a(Notice, { tone: "warn", children: [
      "The decompressed body is larger than ",
      bytes(DECODED_BYTES),
      ". Only the beginning is shown."
    ] }),
    a(Listing, { text: json ?? text, isJson: !!json }),
    a(Facts, { children: [
      a(Fact, { label: "Decoded from", children: steps.join(", ") }),
      facts.map(([label, value], at) => a(Fact, { label: a(Text, { children: label }), children: a(Text, { children: value }) }, at))
    ] })
  ] });
}
function coloured(json) {
  return tokensOf(json).map((token, at, all) => !/^["\w-]/.test(token) || all[at + 1] === ":" ? visible(token, !0) : a("span", { class: token.startsWith('"') ? "message-string" : "message-literal", children: visible(token) }, at));
}
function Listing({ text, isJson }) {
  let [all, setAll] = s(text.length <= LONG_CHARACTERS), shown = A(
    () => isJson && text.length <= COLOURED_CHARACTERS ? coloured(text) : visible(all ? text : text.slice(0, FIRST_CHARACTERS), !0),
    [text, isJson, all]
  );
  return a($, { children: [
    a("section", { class: "code message-body", "aria-label": "Content", tabIndex: 0, children: a("pre", { children: shown }) }),
    text.length > LONG_CHARACTERS && a("div", { class: "row", children: [
      a("span", { class: "hint grow", children: [
        all ? "All" : `The first ${count(FIRST_CHARACTERS)} of`,
        " ",
        count(text.length),
        " characters"
      ] }),
      a(Button, { small: !0, onClick: () => setAll(!all), children: all ? "Show less" : "Show all" })
    ] })
  ] });
}

export {
  publishedIn,
  envelopeOf,
  Body
};
