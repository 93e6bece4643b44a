import assert from "node:assert/strict";
import { test } from "node:test";
import { contentOf, hashPercent, parseTime, stepsTo, toBase64 } from "../src/screens/streams/values";

test("a record's text survives base64, and other bytes stay in base64", () => {
  assert.deepEqual(contentOf(toBase64("\ufeffté🍵")), { text: "\ufeffté🍵", binary: false, bytes: 10 });
  assert.deepEqual(contentOf("/wA="), { text: "/wA=", binary: true, bytes: 2 });
});

test("resharding at most doubles or halves in each step", () => {
  assert.deepEqual(stepsTo(9, 1), [2, 4, 8, 9]);
  assert.deepEqual(stepsTo(1, 9), [5, 3, 2, 1]);
  assert.deepEqual(stepsTo(3, 3), []);
});

test("hash keys and typed times are read", () => {
  assert.equal(hashPercent("170141183460469231731687303715884105728"), 50);
  assert.equal(parseTime("2026-03-01 14:02", true), Date.UTC(2026, 2, 1, 14, 2));
  assert.equal(parseTime("2026-03-01 14:02:10.204 UTC", false), Date.UTC(2026, 2, 1, 14, 2, 10, 204));
  for (const text of ["yesterday", "2026-02-31 10:00", "2026-13-01 10:00"])
    assert.ok(Number.isNaN(parseTime(text, true)));
});
