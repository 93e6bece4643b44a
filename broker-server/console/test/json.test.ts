import assert from "node:assert/strict";
import { test } from "node:test";
import { formatJson, tokensOf } from "../src/json";

test("JSON is laid out as people know it", () => {
  const value = { a: [1, {}, [], { b: null }], 'c, "d": {': " \\", e: -1.5e-9 };
  const formatted = JSON.stringify(value, null, 2);
  assert.equal(formatJson(JSON.stringify(value, null, "\t")), formatted);
  assert.equal(tokensOf(formatted).join(""), formatted);
});

test("every character of a token is kept", () => {
  const text = String.raw`{"a":12345678901234567890,"a":1.0,"2":"\u00e9\/","1":-0E+3}`;
  assert.equal(formatJson(text)?.replace(/\s/g, ""), text);
});

test("depth and escapes of a whole megabyte add little", () => {
  for (const text of ["[".repeat(500_000) + "]".repeat(500_000), `"${"\\n".repeat(500_000)}"`])
    assert.ok((formatJson(text)?.length ?? Infinity) < 1_001_000);
});

test("what is no JSON is not formatted", () => {
  for (const text of ["", "tea", "{a:1}", "[1,]", "1 2", '{"a":1']) assert.equal(formatJson(text), undefined);
});
