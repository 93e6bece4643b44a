// Following a message from the search box.
import assert from "node:assert/strict";
import { FILTERS, newHook, newQueue, newTopic, subscribe } from "./fan-out.mjs";
import { api, axe, nodes, picture, sns, sqs, test, unique, until } from "./harness.mjs";
import { button, field, link, said, title } from "./steps.mjs";

const MARKUP = "<img src=x onerror=alert(1)>";

/** A recorded topic with five subscribed queues. The function of the last one always fails. */
async function fanOut(t) {
  const topic = await newTopic(unique("orders"));
  const names = ["raw", "wrapped", "large", "consumed", "work", "failed"];
  const queues = await Promise.all(names.map((name) => newQueue(unique(name))));
  const [raw, wrapped, large, consumed, work, failed] = queues;
  const RedrivePolicy = JSON.stringify({ deadLetterTargetArn: failed.arn, maxReceiveCount: 1 });
  await sqs.setQueueAttributes({ QueueUrl: work.url, Attributes: { RedrivePolicy, VisibilityTimeout: "1" } });
  const SubscriptionArn = await subscribe(topic, raw);
  await sns.setSubscriptionAttributes({ SubscriptionArn, AttributeName: "RawMessageDelivery", AttributeValue: "true" });
  await subscribe(topic, large, FILTERS[0]);
  for (const queue of [wrapped, consumed, work]) await subscribe(topic, queue);
  const hook = Object.assign(await newHook(t), { status: 500, text: MARKUP });
  const mappings = new URL("/2015-03-31/event-source-mappings", nodes[0].aws);
  const body = JSON.stringify({ EventSourceArn: work.arn, FunctionName: `${hook.url}/bill` });
  const { UUID } = await (await fetch(mappings, { method: "POST", body })).json();
  t.after(async () => {
    await fetch(`${mappings}/${UUID}`, { method: "DELETE" });
    await sns.deleteTopic({ TopicArn: topic.arn });
    for (const { url } of queues) await sqs.deleteQueue({ QueueUrl: url });
  });
  await api("RecordTopic", { topicArn: topic.arn, seconds: 600 });
  return { topic, consumed, failed };
}

test("a trace explains every copy of a published message", async ({ t, page, open }) => {
  const { topic, consumed, failed } = await fanOut(t);
  const MessageAttributes = { amount: { DataType: "Number", StringValue: "3" } };
  const { MessageId } = await sns.publish({ TopicArn: topic.arn, Message: "tea", MessageAttributes });
  const QueueUrl = consumed.url;
  const [{ ReceiptHandle }] = (await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 20 })).Messages;
  await sqs.deleteMessage({ QueueUrl, ReceiptHandle });
  await until(async () => (await api("BrowseMessages", { queueUrl: failed.url })).messages?.length);

  await open("#/", nodes.at(-1));
  await button(page, "Search").click();
  await page.getByRole("combobox", { name: "Search" }).fill(MessageId);
  await page.keyboard.press("Enter");
  await page.getByText(/^Searched \d/).waitFor();
  const copies = page.getByRole("table", { name: "Copies" });
  const rows = (await copies.getByRole("row").allInnerTexts()).slice(1);
  const expected = [
    /^consumed.*Deleted.*Received by/s,
    /^failed.*Dead lettered.*from work.*event source mapping.*\/bill.*500/s,
    /^large.*Filtered out.*"amount" is 3, not > 100/s,
    /^raw.*Waiting/s,
    /^wrapped.*Waiting/s,
  ];
  assert.equal(rows.length, expected.length);
  for (const [at, pattern] of expected.entries()) assert.match(rows[at], pattern);
  assert.equal(await page.locator("main img").count(), 0);
  await picture(page, "views/trace-five-copies", { fullPage: true });
  await axe(page);

  await link(copies, failed.name).click();
  await page.getByText(/event source mapping.*\/bill.*500/i).waitFor();
  await picture(page, "views/trace-dead-letter", { fullPage: true });
  await link(page, "Trace").click();
  await title(page, "Message trace").waitFor();
  await link(copies, failed.name).waitFor();
});

test("a recording is started and stopped from the menu", async ({ t, page, open }) => {
  const [queue, topic] = [await newQueue(unique("recorded")), await newTopic(unique("recorded"))];
  t.after(() => Promise.all([sqs.deleteQueue({ QueueUrl: queue.url }), sns.deleteTopic({ TopicArn: topic.arn })]));
  for (const [screen, { name, arn }] of Object.entries({ queues: queue, topics: topic })) {
    const recording = async () => (await api("ListRecordings", {})).recordings?.find((each) => each.arn === arn);
    const choose = async (label, confirm) => {
      await button(page, "More").click();
      await button(page, "Record for tracing").click();
      await field(page, "Duration").selectOption({ label });
      await picture(page, "views/record");
      await button(page, confirm).click();
    };
    await open(`#/${screen}/${name}`);
    await choose("1 hour", "Record");
    await said(page, `Recording ${name}.`);
    const { startMillis, endMillis } = await recording();
    assert.equal(endMillis - startMillis, 3_600_000);
    await choose("Stop now", "Stop");
    await said(page, `Stopped recording ${name}.`);
    assert.equal(await recording(), undefined);
  }
});
