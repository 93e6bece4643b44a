var TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|\s+|[^\s{}[\],:"]+/g;
function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    return;
  }
}
var tokensOf = (json) => json.match(TOKEN) ?? [];
function formatJson(text) {
  if (parseJson(text) === void 0) return;
  let formatted = "", depth = 0, before = "";
  for (let token of tokensOf(text).filter((each) => each.trim())) {
    let opened = before === "{" || before === "[", closes = token === "}" || token === "]";
    opened && depth++;
    let breaks = depth <= 20 && (before === "," || opened !== closes);
    closes && depth--, breaks && (formatted += `
${"  ".repeat(depth)}`), formatted += token === ":" ? ": " : token, before = token;
  }
  return formatted;
}

export {
  parseJson,
  tokensOf,
  formatJson
};
