// The overview and the cluster's map while nodes fail, leave and join.
import assert from "node:assert/strict";
import { conflicts } from "./event-steps.mjs";
import { api, axe, cluster, nodes, picture, sqs, test, unique, until } from "./harness.mjs";

const THREE = { nodes: 3, control: true };
const card = (page, id) => page.getByRole("region", { name: id, exact: true });
const map = (page) => page.getByRole("table", { name: "Replicas" });
const conditions = async (node = nodes[0]) =>
  ((await node.api("GetOverview")).conditions ?? []).map(({ name }) => name);

async function pictures(page, name) {
  for (const [colorScheme, width] of [
    ["dark", 360],
    ["light", 1280],
  ]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await picture(page, `${name}-${width}`, { fullPage: true });
  }
}

/** Chooses an act of a node by the keyboard, and types the node's name. */
async function confirm(page, id, item) {
  await page.getByRole("button", { name: `Actions for ${id}` }).press("Enter");
  await page.getByRole("button", { name: item, exact: true }).press("Enter");
  const button = page.getByRole("dialog").getByRole("button", { name: id });
  assert.ok(await button.isDisabled());
  await page.getByLabel("to confirm").fill(id);
  await button.press("Enter");
}

test("an upgrade that waits names its features, and a finding its fix", async ({ page, open }) => {
  await page.route(/GetClusterMap/, async (route) => {
    const json = await api("GetClusterMap");
    Object.assign(json.cluster, { pendingLogic: 22, pendingFeatures: ["stream clock", "message trace"] });
    await route.fulfill({ json });
  });
  await open("#/cluster");
  await page.getByText(/tern cluster finalize.*stream clock, message trace/).waitFor();
  await card(page, "Production checklist").getByText("Give all nodes a master key").waitFor();
  assert.doesNotMatch(
    await page.getByRole("main").textContent(),
    /survives the loss|Message index|room for more messages/,
  );
  await pictures(page, "checklist");
});

test("the third node cannot be removed, and missing replicas are shown", THREE, async ({ page, open }) => {
  await open("#/cluster");
  const dialog = page.getByRole("dialog");
  const choose = async (name) => {
    await page.getByRole("button", { name: "Actions for n3" }).press("Enter");
    await page.getByRole("button", { name, exact: true }).press("Enter");
  };
  await choose("Remove permanently");
  await dialog.getByText(/Add another node first.*2 of its 3 replicas.*stop every queue/).waitFor();
  await page.getByLabel("to confirm").fill("n3");
  assert.ok(await dialog.getByRole("button", { name: "n3" }).isDisabled());
  await page.keyboard.press("Escape");
  await choose("Remove temporarily");
  await dialog.getByText("Its replicas stay on it").waitFor();
  await page.keyboard.press("Escape");

  await page.route(/GetClusterMap/, async (route) => {
    const json = await api("GetClusterMap");
    json.cluster.partitionsLackingReplicas = [1];
    json.cluster.partitions[1].replicas.pop();
    await route.fulfill({ json });
  });
  await map(page).getByText("Cannot survive another failure").waitFor();
});

test("the busiest partitions name their queues", async ({ page, open }) => {
  const name = unique("busy");
  const { QueueUrl } = await sqs.createQueue({ QueueName: name });
  await open("#/cluster");
  const Entries = Array.from({ length: 10 }, (_, i) => ({ Id: `m${i}`, MessageBody: "load" }));
  await until(async () => {
    await sqs.sendMessageBatch({ QueueUrl, Entries });
    return page.getByRole("table", { name: "Busiest partitions" }).getByText(`queue ${name}`).isVisible();
  });
  await pictures(page, "cluster-busy");
  await sqs.deleteQueue({ QueueUrl });
});

test("the map shows all nodes and changes settings", async ({ page, open, tolerate }) => {
  await open("#/cluster");
  for (const { id } of nodes) await card(page, id).getByText("Ready", { exact: true }).waitFor();
  await page
    .getByText(nodes.length > 1 ? "Safe to restart" : "your data is not replicated")
    .first()
    .waitFor();
  for (const node of nodes) {
    for (const label of ["Heap", "Uptime", "Connections", "gRPC"])
      await card(page, node.id).getByText(label, { exact: true }).waitFor();
    assert.match(await card(page, node.id).textContent(), /Heap[\d.]+ MB of [\d.,]+ [MG]B.*CPU\d+ % of [1-9]/);
    await card(page, node.id).getByText(node.aws, { exact: true }).waitFor();
  }
  await pictures(page, `cluster-of-${nodes.length}`);
  await page.getByRole("button", { name: "Settings" }).press("Enter");
  await page.getByLabel("Leader zone").selectOption(nodes[0].zone);
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("5000");
  tolerate(/status of 400/);
  await page.keyboard.press("Enter");
  await page.getByRole("alert").getByText("Add nodes first").waitFor();
  await axe(page);
  const json = await api("GetClusterMap");
  assert.ok(!json.cluster.settings.leaderZone);

  json.cluster.settings.leaderZone = "elsewhere";
  await page.route(/GetClusterMap/, (route) => route.fulfill({ json }));
  await conflicts(page, "Save", "the cluster");
});

test(
  "17, 18: a paused node is shown as away, and no other may be drained",
  THREE,
  async ({ t, page, open, tolerate }) => {
    await open("#/cluster");
    await card(page, "n2").getByText("Safe to restart").waitFor();
    nodes[2].pause();
    let slowest = 0;
    await until(async () => {
      const began = Date.now();
      const names = await conditions().finally(() => {
        slowest = Math.max(slowest, Date.now() - began);
      });
      return names.includes("TernNodeAway") && !names.includes("TernNoLeader");
    });
    t.diagnostic(`the slowest overview took ${slowest} ms`);
    await card(page, "n3").getByText("Unreachable", { exact: true }).waitFor();
    await card(page, "n2").getByText("Do not restart").waitFor();
    await map(page).getByText("Cannot survive another failure").first().waitFor();
    await axe(page);
    await pictures(page, "cluster-node-away");
    tolerate(/status of 503/);
    await confirm(page, "n2", "Drain and stop");
    await page.getByRole("alert").getByText("is unreachable or not ready").waitFor();
  },
);

test("16: the overview tells of killed leaders, and recovers without a reload", { ...THREE, slow: true }, async ({
  t,
  page,
  open,
  startCluster,
  tolerate,
}) => {
  // Without a majority the webhooks cannot be listed, and the overview goes on without them.
  tolerate(/status of 503.*ListWebhooks/);
  const own = await startCluster(3);
  const { QueueUrl } = await own.nodes[0].sqs.createQueue({ QueueName: "orders" });
  await own.nodes[0].sqs.sendMessage({ QueueUrl, MessageBody: "tea" });
  const leader = await until(async () => {
    const { leaders } = await own.nodes[0].api("GetSeries", { queueUrl: QueueUrl });
    return own.nodes.find(({ id }) => id === leaders[0]);
  });
  const [viewed, other] = own.nodes.filter((node) => node !== leader);
  await open("#/", viewed);
  await page.locator("a.health.ok").waitFor();
  // The others elect within seconds, so the page may never see the partition without a leader.
  for (const [node, sign] of [
    [leader, "a.health:is(.warn, .bad)"],
    [other, '.verdict:has-text("3 partitions and the catalogue have no leader")'],
  ]) {
    await node.kill();
    const began = Date.now();
    await page.locator(sign).waitFor();
    await page
      .getByText(new RegExp(`Node ${node.id} is not responding|Also affected: node ${node.id}`))
      .first()
      .waitFor();
    t.diagnostic(`the end of ${node.id} was shown after ${Date.now() - began} ms`);
  }
  await page.locator("a.health.bad").waitFor();
  await page.locator(".stale").first().waitFor({ state: "attached" });
  assert.deepEqual(
    (await viewed.api("ListQueueFigures")).queues.map(({ name, unknown }) => [name, unknown]),
    [["orders", true]],
  );
  await page.getByText("0 counted, others unknown").waitFor();
  await picture(page, "overview-without-leaders");
  await own.mend();
  await page.locator("a.health.ok").waitFor();
  await page.locator(".stale").first().waitFor({ state: "detached" });
  assert.equal((await viewed.api("GetOverview")).totals.messages, 1);
  assert.equal((await viewed.sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 20 })).Messages[0].Body, "tea");
});

test("18: a node is drained from the map, and no send fails", { ...THREE, slow: true }, async ({ t, page, open }) => {
  await open("#/cluster");
  const leadIn = async (label) => {
    await page.getByRole("button", { name: "Settings" }).click();
    await page.getByLabel("Leader zone").selectOption({ label });
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByText(`leaders in ${label}`).waitFor();
  };
  const { QueueUrl } = await sqs.createQueue({ QueueName: unique("steady") });
  const leader = async () => (await api("GetSeries", { queueUrl: QueueUrl })).leaders[0];
  await leadIn(nodes[1].zone);
  await until(async () => (await leader()) === "n2");
  await card(page, "n2").getByText("Safe to restart").waitFor();
  const attempts = [];
  let enough = false;
  t.after(() => {
    enough = true;
  });
  const sending = until(async () => {
    attempts.push(
      await sqs.sendMessage({ QueueUrl, MessageBody: "tea" }).then(({ $metadata }) => $metadata.attempts, String),
    );
    return enough;
  }, Infinity);
  await confirm(page, "n2", "Drain and stop");
  await page
    .getByRole("status")
    .getByText(/n2 transferred [1-9]/)
    .waitFor();
  await nodes[1].ended();
  await card(page, "n2").getByText("Unreachable", { exact: true }).waitFor();
  assert.match(await leader(), /n[13]/);
  await leadIn("Any zone");
  await cluster.mend();
  await card(page, "n2").getByText("Ready", { exact: true }).waitFor();
  enough = true;
  await sending;
  assert.deepEqual([...new Set(attempts)], [1]);
  t.diagnostic(`${attempts.length} sends`);
  await sqs.deleteQueue({ QueueUrl });
});

test("19: a node joins in a fourth zone, and is removed", { ...THREE, slow: true }, async ({
  page,
  open,
  startCluster,
}) => {
  const own = await startCluster(3);
  await open("#/cluster", own.nodes[0]);
  await own.join("zone-d");
  await map(page)
    .getByText(/Moving to n4: \d+ %/)
    .first()
    .waitFor();
  await page.emulateMedia({ colorScheme: "dark" });
  await picture(page, "cluster-move");
  await axe(page);
  await card(page, "n4").getByText("zone-d").waitFor();
  await map(page)
    .locator("td:nth-child(5)")
    .getByText(/Follower|Leader/)
    .first()
    .waitFor();
  await confirm(page, "n4", "Remove temporarily");
  await card(page, "n4").getByText("Temporarily removed").waitFor();
  await page.getByRole("button", { name: "Actions for n4" }).click();
  await page.getByRole("button", { name: "Add back" }).click();
  await page.getByRole("button", { name: "Add n4 back" }).click();
  await card(page, "n4").getByText("Ready", { exact: true }).waitFor();
  await confirm(page, "n4", "Remove permanently");
  await card(page, "n4").waitFor({ state: "detached" });
});
