import assert from "node:assert/strict";
import { test } from "node:test";
import { changesOf, requestOf, withValue } from "../src/screens/events/settings";

test("an edit changes one setting, and the others go back as they came", () => {
  const stored = { StartDate: 1.234, Window: { Sliding: {} }, InputPathsMap: { Period: "$.a" }, Threshold: 5 };
  const draft = withValue(stored, "Threshold", "0");
  assert.deepEqual(changesOf(stored, draft), [{ path: "Threshold", from: "5", to: "0" }]);
  assert.deepEqual(requestOf(draft), { ...stored, Threshold: 0 });
  assert.deepEqual(changesOf(stored, withValue(draft, "Threshold", "5")), []);
  assert.throws(() => requestOf(withValue(stored, "Threshold", "1,000")), /must be a number/);
});

test("an emptied setting is left out, and removing an element changes no other", () => {
  const stored = { Targets: [{ Id: "a" }, { Id: "b", DeadLetterConfig: { Arn: "dead" } }] };
  const draft = withValue(withValue(stored, "Targets.0", undefined), "Targets.1.DeadLetterConfig.Arn", "");
  assert.deepEqual(
    changesOf(stored, draft).map(({ from }) => from),
    ["a", "dead"],
  );
  assert.deepEqual(requestOf(draft), { Targets: [{ Id: "b" }] });
});
