// These APIs replace all settings at once. A form therefore edits a copy of what is stored, by paths such as
// "Target.Arn", and whatever it does not show goes back unchanged.
import { moment } from "../../format";
import { utc } from "../../preferences";

export type Change = { path: string; from: string; to: string };

const NUMBERS = /^(Maximum\w+|Period|EvaluationPeriods|DatapointsToAlarm|Threshold)$/;
const DATES = /^(Start|End)Date$/;
/** The keys of this map are the user's. */
const VERBATIM = "InputPathsMap";

const isTree = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

export const valueAt = (settings: unknown, path: string): unknown =>
  path.split(".").reduce((value, key) => Object(value)[key], settings);

/** The API has dates in seconds. A form has them in the console's time zone. */
export function textAt(settings: unknown, path: string): string {
  const value = valueAt(settings, path) ?? "";
  if (isTree(value)) return "";
  return DATES.test(path) && typeof value === "number"
    ? moment(value * 1000)
        .slice(0, 16)
        .replace(" ", "T")
    : String(value);
}

/** An emptied member is removed. An element that is set to undefined leaves a hole, so the others keep their paths. */
export function withValue<T>(settings: T, path: string, value: unknown): T {
  const [key = "", ...rest] = path.split(".");
  const inner = rest.length ? withValue(Object(settings)[key], rest.join("."), value) : value;
  if (Array.isArray(settings)) return Object.assign([...settings], { [key]: inner }) as T;
  const { [key]: _, ...others } = Object(settings);
  const isEmpty = inner === undefined || inner === "" || JSON.stringify(inner) === "{}";
  return isEmpty ? others : { ...settings, [key]: inner };
}

const pathsOf = (value: unknown, path: string[] = []): string[] =>
  isTree(value) ? Object.entries(value).flatMap(([key, inner]) => pathsOf(inner, [...path, key])) : [path.join(".")];

export const changesOf = (before: unknown, after: unknown): Change[] =>
  [...new Set([...pathsOf(before), ...pathsOf(after)])]
    .map((path) => ({ path, from: textAt(before, path), to: textAt(after, path) }))
    .filter(({ from, to }) => from !== to);

function converted(value: unknown, key: string): unknown {
  if (key === VERBATIM) return value;
  if (Array.isArray(value)) return value.filter(Boolean).map((each) => converted(each, ""));
  if (isTree(value))
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, converted(each, name)]));
  if (typeof value !== "string") return value;
  if (DATES.test(key)) return Date.parse(utc.get() ? `${value}Z` : value) / 1000;
  if (!NUMBERS.test(key)) return value;
  if (!value.trim() || !Number.isFinite(Number(value))) throw new Error(`${key} must be a number.`);
  return Number(value);
}

/** Converts typed text to numbers and dates, and closes the holes of lists. */
export const requestOf = <T>(draft: T) => converted(draft, "") as T;

/** Whether it is an at() expression whose time has passed in that zone. */
export function isPast(expression: string, timeZone: string): boolean {
  const [, day, time] = /^at\((\d{4}-\d\d-\d\d)T(\d\d:[\d:]+)\)$/.exec(expression) ?? [];
  try {
    // Swedish writes times as ISO 8601 does, so they compare as text.
    return !!day && `${day} ${time}` < new Date().toLocaleString("sv", { timeZone: timeZone || "UTC" });
  } catch {
    // The name of the zone is still being typed.
    return false;
  }
}

const LABELS: Record<string, string> = {
  Arn: "Target",
  Id: "ID",
  RoleArn: "Role",
  "DeadLetterConfig.Arn": "Dead-letter queue",
  ScheduleExpression: "Expression",
  ScheduleExpressionTimezone: "Time zone",
  MaximumRetryAttempts: "Retries",
  MaximumEventAgeInSeconds: "Maximum age",
  MessageGroupId: "Message group",
  GroupName: "Group",
  AlarmName: "Name",
  AlarmDescription: "Description",
  ComparisonOperator: "Comparison",
  TreatMissingData: "Missing data",
  AlarmActions: "On ALARM",
  OKActions: "On OK",
  InsufficientDataActions: "On INSUFFICIENT_DATA",
};

/** What the form and the review call a setting. */
export function labelOf(path: string): string {
  const keys = path.split(".").filter((key) => !/^\d+$/.test(key));
  const last = keys.at(-1) ?? "";
  return (
    LABELS[keys.slice(-2).join(".")] ?? LABELS[last] ?? last.replace(/\B[A-Z]/g, (each) => ` ${each.toLowerCase()}`)
  );
}
