// The first screen, beginning with nodes that have no queue; then the cases of queues, in the same browser.
import assert from "node:assert/strict";
import { api, axe, picture, sqs, test, unique, until } from "./harness.mjs";
import { button, failAll, field, link, queueWith, readyIn, refreshedUntil, said, title } from "./steps.mjs";

const care = (page) => page.getByRole("table", { name: "Needs attention" }).locator("tbody tr");

test("fresh nodes are well, and make the first queue", async ({ page, open }) => {
  await open();
  await refreshedUntil(page.locator(".verdict").getByText("The cluster and all queues are healthy."));
  await page.getByRole("heading", { name: "No queues yet" }).waitFor();
  await axe(page);
  const { partitions } = (await api("GetOverview")).totals;
  await page.getByText(`Partitions with a leader${partitions - 1} of ${partitions - 1}`).waitFor();
  await field(page, "Name").fill("not valid");
  await page.keyboard.press("Enter");
  assert.equal(await page.getByRole("alert").count(), 1);
  await field(page, "Name").fill("valid");
  assert.equal(await page.getByRole("alert").count(), 0);
  await field(page, "Name").fill("first");
  await button(page, "Create queue").click();
  await title(page, "first").waitFor();
  const { QueueUrl } = await sqs.getQueueUrl({ QueueName: "first" });
  await link(page, "Overview").click();
  await refreshedUntil(link(page, "first"));
  await sqs.deleteQueue({ QueueUrl });
});

test("a new user makes a queue, sends, looks, learns why dead letters came, and redrives them", async ({
  page,
  open,
}) => {
  const name = unique("orders");
  const dialog = page.getByRole("dialog");
  await open();
  await link(page, "Queues").click();
  await button(page, "Create queue").click();
  await field(dialog, "Name").fill(name);
  await dialog.getByLabel("Use a dead-letter queue").check();
  await field(dialog, "Dead-letter queue").fill(`${name}-dead.fifo`);
  await dialog.getByText("Only a FIFO queue can have a FIFO dead-letter queue.").waitFor();
  await field(dialog, "Dead-letter queue").fill("");
  await field(dialog, "Maximum receives").fill("2");
  await button(dialog, "Create queue").click();
  await said(page, `Created ${name} and ${name}-dead.`);

  await button(page, "Send").click();
  await field(dialog, "Body").fill("one tea, please");
  await button(dialog, "Send").click();
  await button(dialog, "View message").click();
  await page.getByRole("cell", { name: "one tea, please" }).waitFor();

  const { QueueUrl } = await sqs.getQueueUrl({ QueueName: name });
  await failAll(QueueUrl);
  await link(page, "Overview").click();
  const row = care(page).filter({ hasText: `${name}-dead` });
  await refreshedUntil(row.getByText(new RegExp(`1 dead letter; it arrived .* from ${name} after 2 receives`)));
  await link(row, "View messages").click();
  await page.getByRole("cell", { name: "one tea, please" }).waitFor();

  await button(page, "Redrive").click();
  await button(dialog, "Redrive 1 message to its source queue").click();
  await until(() => readyIn(QueueUrl));
  assert.equal((await sqs.receiveMessage({ QueueUrl })).Messages[0].Body, "one tea, please");
  // The queue's page would go on asking for it.
  await page.goto("about:blank");
  for (const url of [QueueUrl, `${QueueUrl}-dead`]) await sqs.deleteQueue({ QueueUrl: url });
});

test("a message beyond half of its retention puts its queue first, until it is emptied", { slow: true }, async ({
  page,
  open,
}) => {
  const name = unique("aging");
  const QueueUrl = await queueWith(name, 1, { MessageRetentionPeriod: "60" });
  await open();
  const row = care(page).first().filter({ hasText: name });
  await row.getByText(/old and the retention period is 1 min/).waitFor();
  await page.locator(".verdict").getByText(name).waitFor();
  await sqs.purgeQueue({ QueueUrl });
  await row.waitFor({ state: "detached" });
});

test("the chart of 24 hours outlasts a restart", { slow: true, control: true }, async ({
  page,
  open,
  startCluster,
}) => {
  const [node] = (await startCluster(1)).nodes;
  const { QueueUrl: queueUrl } = await node.sqs.createQueue({ QueueName: "nightly" });
  await node.sqs.sendMessage({ QueueUrl: queueUrl, MessageBody: "tea" });
  const highestAge = async () =>
    Math.max(...((await node.api("GetSeries", { queueUrl, day: true })).series.oldestSeconds ?? [0]));
  await until(async () => (await highestAge()) >= 5);
  // Only the saved history can tell of the message from here on.
  await node.sqs.purgeQueue({ QueueUrl: queueUrl });
  await node.stop();
  await node.start();
  await until(async () => (await highestAge()) >= 5);
  await open("#/", node);
  const asked = page.waitForResponse((answer) => answer.request().postData()?.includes('"day":true'));
  await button(page, "24 hours").click();
  assert.equal((await (await asked).json()).series.stepMillis, 300_000);
  await page.getByRole("heading", { name: "Last 24 hours" }).waitFor();
});

test("a day with gaps is drawn", { slow: true }, async ({ page, open }) => {
  const name = unique("daily");
  const QueueUrl = await queueWith(name, 1);
  const values = Array.from({ length: 288 }, (_, at) => Math.round(600 + 500 * Math.sin(at / 20)));
  const columns = ["visible", "inFlight", "oldestSeconds", "sent", "received", "deleted"];
  const series = {
    firstMillis: Date.now() - 287 * 300_000,
    stepMillis: 300_000,
    gaps: Array.from({ length: 30 }, (_, at) => 100 + at),
    ...Object.fromEntries(
      columns.map((column, at) => [column, values.map((value) => Math.round(value / (1 + at / 3)))]),
    ),
  };
  const answer = await api("GetSeries", { queueUrl: QueueUrl });
  await page.route("**/api/GetSeries", (route) => route.fulfill({ json: { ...answer, series } }));
  await open(`#/queues/${name}?range=day`);
  await page.getByRole("img", { name: "Chart: Messages per second" }).locator("canvas").waitFor();
  await picture(page, "day");
  await button(page, "View as table").click();
  await page.getByRole("row", { name: /– – – – – –/ }).waitFor();
  await sqs.deleteQueue({ QueueUrl });
});
