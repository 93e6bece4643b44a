// Makes target/protos.ts of the API's Protobuf files, so that a renamed field stops the compiler here too.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import protobuf from "protobufjs";

const PROTOS = "../../proto/src/main/proto/api";
const SERVICES = [
  "console.Console",
  "cluster.Cluster",
  "access.Access",
  "links.Links",
  "sqs.Sqs",
  "sns.Sns",
  "kinesis.Kinesis",
  "trace.Trace",
  "scheduler.Scheduler",
  "events.Events",
  "cloudwatch.CloudWatch",
];
/** The types of these packages begin with its name. */
const PREFIXED = ["sqs", "sns", "kinesis", "scheduler", "events", "cloudwatch"];
/** The operations of these are always called by their key, as kinesis.PutRecord. */
const QUALIFIED = ["kinesis", "scheduler", "events"];
const ZEROS = { string: "", bytes: "", bool: false };

const isMessage = (type) => type instanceof protobuf.Type;
const isEnum = (type) => type instanceof protobuf.Enum;
const memberOf = (field) => field.options?.json_name ?? field.name;
const mayLack = (field) => !field.repeated && !field.map && (field.partOf || isMessage(field.resolvedType));
const zeroOf = (field) => (field.resolvedType ? Object.keys(field.resolvedType.values)[0] : (ZEROS[field.type] ?? 0));

/** tern.console.Place.Kind is PlaceKind; other packages lend their name, as in SqsMessage. */
function nameOf(type) {
  const [, , home, ...names] = type.fullName.split(".");
  // The topology has a Link too.
  const prefixed = PREFIXED.includes(home) || (home === "links" && names[0] === "Link");
  return (prefixed ? home[0].toUpperCase() + home.slice(1) : "") + names.join("");
}

function declaration(type) {
  if (isEnum(type)) return `export type ${nameOf(type)} = "${Object.keys(type.values).join('" | "')}";`;
  const members = type.fieldsArray.map((field) => {
    const one = field.resolvedType ? nameOf(field.resolvedType) : typeof zeroOf(field);
    const whole = field.map ? `Record<string, ${one}>` : field.repeated ? `${one}[]` : one;
    return `  ${memberOf(field)}${mayLack(field) ? "?" : ""}: ${whole};\n`;
  });
  return `export type ${nameOf(type)} = {\n${members.join("")}};`;
}

/** See Shape in src/zeros.ts. A member that is not among the words of the sources needs no zero. */
function shape(type, words, name = nameOf(type)) {
  const members = type.fieldsArray.flatMap((field) => {
    const zero = field.map ? {} : field.repeated ? [] : mayLack(field) ? null : zeroOf(field);
    if (isMessage(field.resolvedType)) return [[memberOf(field), [zero, nameOf(field.resolvedType)]]];
    return zero === null || !words.has(memberOf(field)) ? [] : [[memberOf(field), [zero]]];
  });
  return members.length ? [`  ${name}: ${JSON.stringify(Object.fromEntries(members))},`] : [];
}

function reachedFrom(types) {
  const reached = new Set(types);
  for (const type of reached) {
    for (const field of type.fieldsArray ?? []) if (field.resolve().resolvedType) reached.add(field.resolvedType);
  }
  return [...reached];
}

export function writeTypes() {
  const root = new protobuf.Root();
  for (const file of readdirSync(PROTOS).sort()) {
    if (file !== "wire.proto") protobuf.parse(readFileSync(`${PROTOS}/${file}`, "utf8"), root);
  }
  const methods = SERVICES.flatMap((name) => root.lookupService(`tern.${name}`).methodsArray)
    .filter((method) => !method.requestStream && !method.responseStream)
    // CloudWatch has operations on tags too, which would make those of topics ambiguous.
    .filter(({ name, parent }) => parent.name !== "CloudWatch" || !name.includes("Resource"))
    .map((method) => method.resolve());
  const plain = methods.filter(({ parent }) => !QUALIFIED.includes(parent.parent.name));
  // Only the operations that a source names, because the shapes of their answers are part of the first load.
  const sources = readdirSync("src", { recursive: true })
    .filter((path) => /\.tsx?$/.test(path))
    .map((path) => readFileSync(`src/${path}`, "utf8"))
    .join();
  const before = ({ name }) => (QUALIFIED.includes(name) ? `${name}\\.` : '[".]');
  const called = methods.filter(({ name, parent }) => new RegExp(`${before(parent.parent)}${name}"`).test(sources));
  const operations = called.map(({ name, parent, resolvedRequestType, resolvedResponseType }) => {
    const shared = plain.filter((other) => other.name === name).length > 1;
    const key = shared || QUALIFIED.includes(parent.parent.name) ? `"${parent.parent.name}.${name}"` : name;
    return `  ${key}: [${nameOf(resolvedRequestType)}, ${nameOf(resolvedResponseType)}];`;
  });
  const results = reachedFrom(called.map((method) => method.resolvedResponseType));
  const words = new Set(sources.match(/\w+/g));
  // The shape of an answer is looked up by its operation, also if several operations share the message.
  const aliases = called.flatMap(({ name, resolvedResponseType: type }) =>
    type.name === `${name}Result` ? [] : shape(type, words, nameOf(type).replace(type.name, `${name}Result`)),
  );
  const lines = [
    ...reachedFrom([...methods.map((method) => method.resolvedRequestType), ...results]).map(declaration),
    ...["export interface ProtoOperations {", ...operations, "}"],
    ...[
      "export const SHAPES = {",
      ...results.filter(isMessage).flatMap((type) => shape(type, words)),
      ...aliases,
      "} as const;",
    ],
  ];
  mkdirSync("target", { recursive: true });
  writeFileSync("target/protos.ts", `${lines.join("\n")}\n`);
}
