// From an alert to its cause. CONSOLE_PHONES sets the size of the wide topic.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { axe, picture, sqs, test, unique, until } from "./harness.mjs";
import { button, field, link, readyIn, refreshedUntil, said } from "./steps.mjs";

const MARKUP = "<img/src=x/onerror=alert(1)>";
const PHONES = Number(process.env.CONSOLE_PHONES ?? 300);
const phone = (number) => `+1555${String(number).padStart(7, "0")}`;

/** Leaves pictures, wide and narrow, light and dark. Nothing may be wider than the window. */
async function look(page, name) {
  for (const [width, colorScheme] of [
    [380, "dark"],
    [380, "light"],
    [1280, "dark"],
    [1280, "light"],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await picture(page, `views/incident-${name}-${width}-${colorScheme}`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} at ${width}`);
  }
  await axe(page);
}

test("the alert leads to the message that blocks its group, it is moved in flight, and the next is named", async ({
  page,
  open,
}) => {
  const [name, other] = [`${unique("steps")}.fifo`, `${unique("parked")}.fifo`];
  const Attributes = { FifoQueue: "true", ContentBasedDeduplication: "true" };
  const { QueueUrl } = await sqs.createQueue({ QueueName: name, Attributes });
  const parked = (await sqs.createQueue({ QueueName: other, Attributes })).QueueUrl;
  for (const MessageBody of ["poison", "next"])
    await sqs.sendMessage({ QueueUrl, MessageBody, MessageGroupId: MARKUP });
  async function failSixTimes() {
    for (const VisibilityTimeout of [0, 0, 0, 0, 0, 600]) await sqs.receiveMessage({ QueueUrl, VisibilityTimeout });
  }
  await failSixTimes();
  await sqs.sendMessage({ QueueUrl, MessageBody: "poison too", MessageGroupId: "other" });
  await failSixTimes();

  await open();
  const health = page.getByRole("region", { name: "Health" });
  await refreshedUntil(health.getByText(`${name} has a blocked message group: message 1 was received 6 times.`));
  await link(health, "Runbook for TernGroupBlocked").waitFor();
  await page.getByRole("table", { name: "Needs attention" }).getByText(MARKUP).waitFor();
  await look(page, "overview");
  await link(page, name).first().click();
  await page.getByText("Blocked group:").waitFor();
  await look(page, "queue");
  await link(page, "Overview").click();
  await link(health, "View message").click();
  await button(page, "Move this message").click();
  const dialog = page.getByRole("dialog");
  await field(dialog, "Destination queue").fill(other);
  await look(page, "move");
  await button(dialog, `Move 1 message to ${other}`).click();
  await said(page, `Moved 1 message to ${other}.`);

  await until(() => readyIn(parked));
  const [next] = (await sqs.receiveMessage({ QueueUrl })).Messages;
  assert.equal(next.Body, "next");
  await link(page, "Overview").click();
  await refreshedUntil(health.getByText(`${name} has a blocked message group: message 3 was received 6 times.`));
  await page.goto("about:blank");
  for (const url of [QueueUrl, parked]) await sqs.deleteQueue({ QueueUrl: url });
});

test(`the alert leads to the one phone of ${PHONES} that was not reached`, { control: true }, async ({
  t,
  page,
  open,
  startCluster,
}) => {
  const refused = phone(Math.floor(PHONES * 0.6));
  const gateway = createServer(async (request, response) => {
    const isRefused = (await text(request)).includes(refused.slice(1));
    response.writeHead(isRefused ? 400 : 200).end(isRefused ? `not a mobile number ${MARKUP}` : "");
  });
  await once(gateway.listen(0, "127.0.0.1"), "listening");
  t.after(() => gateway.close().closeAllConnections());
  const [node] = (await startCluster(1, `--sms-url=http://127.0.0.1:${gateway.address().port}/sms`)).nodes;
  const { TopicArn } = await node.sns.createTopic({ Name: "news" });
  let next = 0;
  const subscribe = async () => {
    while (next < PHONES) await node.sns.subscribe({ TopicArn, Protocol: "sms", Endpoint: phone(next++) });
  };
  await Promise.all(Array.from({ length: 50 }, subscribe));
  await node.sns.publish({ TopicArn, Message: "tea" });
  const list = async () => (await node.api("ListSubscriptionFigures", { topicArn: TopicArn })).subscriptions[0];
  await until(async () => (await list()).broadcasts[0].finished, 60_000 + 3 * PHONES);

  await open("#/", node);
  const health = page.getByRole("region", { name: "Health" });
  await refreshedUntil(health.getByText("The topic news has not reached a few of its recipients."));
  assert.equal(await page.getByText("TernNotificationsLost").count(), 1);
  assert.equal((await node.api("GetOverview", { withProblems: true })).severity, "LOOK");
  await link(health, "View topic").click();
  const failures = page.getByRole("table", { name: "Recent failures" });
  await failures.getByText(refused).waitFor();
  const search = page.getByRole("searchbox", { name: "Find by whole address" });
  await search.fill(phone(20));
  await page.getByText("No failure is known.").waitFor();
  const subscriptions = page.getByRole("table", { name: "Subscriptions" });
  await search.fill("+1 555");
  await page.getByText("Subscription not found").waitFor();
  await page.keyboard.type("0");
  assert.equal(await search.inputValue(), "+1 5550");
  await search.fill(refused.replace("555", " (555) "));
  await button(page, `Actions for ${refused}`).waitFor();
  await subscriptions.getByText(/^Failed .*not a mobile number/).waitFor();
  await search.fill(phone(PHONES - 1));
  await button(page, `Actions for ${phone(PHONES - 1)}`).waitFor();
  assert.doesNotMatch(await subscriptions.innerText(), /Failed|Recovered|\?/);
  await search.fill(refused);
  await failures.getByText(`not a mobile number ${MARKUP}`).scrollIntoViewIfNeeded();
  await look(page, "phone");
  await page.goto("about:blank");
});
