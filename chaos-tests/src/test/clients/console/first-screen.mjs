// The first screen, beginning with nodes that have no queue; then the cases of queues, in the same browser.
import assert from "node:assert/strict";
import { axe, sqs, test, unique, until } from "./harness.mjs";
import { button, failAll, field, link, queueWith, readyIn, refreshedUntil, said, title } from "./steps.mjs";

const care = (page) => page.getByRole("table", { name: "Needs care" }).locator("tbody tr");

test("fresh nodes are well, and make the first queue", async ({ page, open }) => {
  await open();
  await refreshedUntil(page.locator(".verdict").getByText("All is well."));
  await page.getByRole("heading", { name: "No queues yet" }).waitFor();
  await axe(page);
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
  await button(page, "New queue").click();
  await field(dialog, "Name").fill(name);
  await dialog.getByLabel("Set failing messages aside").check();
  await field(dialog, "After receives").fill("2");
  await button(dialog, "Create queue").click();
  await said(page, `Created ${name} and ${name}-dead.`);

  await button(page, "Send").click();
  await field(dialog, "Body").fill("one tea, please");
  await button(dialog, "Send").click();
  await button(dialog, "Look at it").click();
  await page.getByRole("cell", { name: "one tea, please" }).waitFor();

  const { QueueUrl } = await sqs.getQueueUrl({ QueueName: name });
  await failAll(QueueUrl);
  await link(page, "Overview").click();
  const row = care(page).filter({ hasText: `${name}-dead` });
  await refreshedUntil(row.getByText(new RegExp(`1 dead letter from ${name}.*received 2 times and never deleted`)));
  await link(row, "Look").click();
  await page.getByRole("cell", { name: "one tea, please" }).waitFor();

  await button(page, "Redrive").click();
  await button(dialog, "Redrive 1 message to its source").click();
  await until(() => readyIn(QueueUrl));
  assert.equal((await sqs.receiveMessage({ QueueUrl })).Messages[0].Body, "one tea, please");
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
  await row.getByText(/old, and is kept for 1 min/).waitFor();
  await page.locator(".verdict").getByText(name).waitFor();
  await sqs.purgeQueue({ QueueUrl });
  await row.waitFor({ state: "detached" });
});
