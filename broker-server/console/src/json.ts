// Lays JSON out token by token. Parsing and writing it again would round numbers, change escapes and drop equal keys.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|\s+|[^\s{}[\],:"]+/g;
/** What lies deeper stays on one line: its indentation would grow with the square of the depth. */
const INDENTED_LEVELS = 20;

/** For looking at its members only; undefined when it is no JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The pieces of valid JSON, white space among them. */
export const tokensOf = (json: string): string[] => json.match(TOKEN) ?? [];

/** The same tokens with other white space between them; undefined when it is no JSON. */
export function formatJson(text: string): string | undefined {
  if (parseJson(text) === undefined) return undefined;
  let formatted = "";
  let depth = 0;
  let before = "";
  for (const token of tokensOf(text).filter((each) => each.trim())) {
    const opened = before === "{" || before === "[";
    const closes = token === "}" || token === "]";
    if (opened) depth++;
    const breaks = depth <= INDENTED_LEVELS && (before === "," || opened !== closes);
    if (closes) depth--;
    if (breaks) formatted += `\n${"  ".repeat(depth)}`;
    formatted += token === ":" ? ": " : token;
    before = token;
  }
  return formatted;
}
