// The console of the chart, through kubectl port-forward. Run by the walk on Kubernetes, which has made the queue "orders".
import assert from "node:assert/strict";
import { test } from "./harness.mjs";
import { signIn } from "./steps.mjs";

test("the owner signs in, sees the nodes, and reads a message", async ({ page, open }) => {
  await open("#/cluster");
  await signIn(page, { accessKey: process.env.AWS_ACCESS_KEY_ID, secret: process.env.AWS_SECRET_ACCESS_KEY });
  await page.getByRole("region", { name: "tern-2", exact: true }).getByText("Ready", { exact: true }).waitFor();
  await open("#/queues/orders/messages");
  await page.getByRole("cell", { name: "kept" }).waitFor();
  assert.match(await page.title(), /tern\/tern/);
});
