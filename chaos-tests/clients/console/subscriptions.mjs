// The dead letters of subscriptions, and the settings of subscriptions and topics. Run by topics.test.mjs.
import assert from "node:assert/strict";
import { conflicts } from "./event-steps.mjs";
import { newHook, newQueue, newTopic, subscribe } from "./fan-out.mjs";
import { axe, nodes, picture, sns, sqs, test, unique, until } from "./harness.mjs";
import { refreshedUntil } from "./steps.mjs";
import { attributesOf, choose, confirm, figuresOf, fill, press, see } from "./topic-steps.mjs";

/** A topic whose endpoint rejects every message, so that each goes to the dead-letter queue at once. */
async function rejecting(sns, hook, name, deadArn) {
  const { TopicArn } = await sns.createTopic({ Name: name });
  const Attributes = { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: deadArn }) };
  await sns.subscribe({ TopicArn, Protocol: "http", Endpoint: hook.url, Attributes });
  await sns.confirmSubscription({ TopicArn, Token: (await until(() => hook.questions.pop())).Token });
  hook.status = 410;
  return TopicArn;
}

test("a subscription's dead letter shows its message, endpoint and error, and is redriven", async ({
  t,
  page,
  open,
}) => {
  const [name, dead, hook] = [unique("failing"), await newQueue(unique("undelivered")), await newHook(t)];
  const TopicArn = await rejecting(sns, hook, name, dead.arn);
  t.after(() => Promise.all([sns.deleteTopic({ TopicArn }), sqs.deleteQueue({ QueueUrl: dead.url })]));
  await sns.publish({ TopicArn, Message: '{"order":17}' });

  await open("#/", nodes.at(-1));
  const list = page.getByRole("region", { name: "Needs attention" });
  const row = list.getByRole("row").filter({ hasText: dead.name });
  await refreshedUntil(row.getByText(`from failed deliveries of the topic ${name}`));
  await see(list, hook.url);
  await row.getByRole("button", { name: "Redrive" }).waitFor();
  await page.getByRole("link", { name: "Topology" }).click();
  for (const text of [dead.name, hook.url]) await see(page.locator(".topo-care"), text);
  await page.setViewportSize({ width: 360, height: 800 });
  await page.reload();
  await list.getByRole("button", { name: "Show all" }).waitFor();
  assert.equal(await page.locator(".topo-care").count(), 0);
  await page.setViewportSize({ width: 1280, height: 800 });

  await open(`#/queues/${dead.name}/messages`);
  await page.getByRole("cell", { name: 'SNS {"order":17}' }).click();
  const message = page.getByRole("region", { name: "Message 1" });
  for (const text of ['"order": 17', hook.url, "the endpoint answered 410"]) await see(message, text);
  await axe(page);
  await picture(page, "failed-delivery");

  // The endpoint still fails, so the message comes back under the next number.
  await press(message, "Redrive this message");
  await confirm(page, "Redrive 1 message to the subscription");
  const browse = async () => (await nodes[0].api("BrowseMessages", { queueUrl: dead.url })).messages ?? [];
  await until(async () => (await browse())[0]?.peeked.number === 2);
  hook.status = 200;
  await open(`#/queues/${dead.name}?act=redrive`);
  await picture(page, "redrive-subscription");
  await confirm(page, "Redrive 1 message to its subscription");
  await see(page, "Redrove 1 of 1 message.");
  await until(() => hook.accepted.length > 0);
  assert.deepEqual(hook.accepted, ['{"order":17}']);
  assert.deepEqual(await browse(), []);
});

test("after a restart, a subscription's dead letters are dated by the newest", { slow: true, control: true }, async ({
  t,
  startCluster,
}) => {
  const [node] = (await startCluster(1)).nodes;
  const { QueueUrl: queueUrl } = await node.sqs.createQueue({ QueueName: "dead" });
  const TopicArn = await rejecting(node.sns, await newHook(t), "hooks", "arn:aws:sqs:us-east-1:000000000000:dead");
  const queue = async () => (await node.api("GetSeries", { queueUrl })).queue;
  await node.sns.publish({ TopicArn, Message: "old" });
  await until(async () => (await queue()).oldestSeconds >= 10);
  await node.sns.publish({ TopicArn, Message: "new" });
  await until(async () => (await queue()).visible === 2);
  await node.kill();
  await node.start();
  const { oldestSeconds, reasons } = await until(() => queue().then((now) => now.oldestSeconds && now));
  const [, number, unit] = /newest arrived (\d+) (s|min) ago/.exec(reasons[0].text);
  assert.ok(number * (unit === "s" ? 1 : 60) <= oldestSeconds - 8, `${reasons[0].text}, oldest ${oldestSeconds} s`);
});

test("a subscription is edited, and a topic's settings, policy and tags are changed", async ({
  t,
  page,
  open,
  tolerate,
}) => {
  tolerate(/status of 400.*SetTopicAttributes/);
  const [topic, queue, dead] = [
    await newTopic(unique("edited")),
    await newQueue(unique("q")),
    await newQueue(unique("d")),
  ];
  t.after(() => sns.deleteTopic({ TopicArn: topic.arn }));
  const arn = await subscribe(topic, queue);
  await open(`#/topics/${topic.name}`);
  await choose(page, queue.name, "Edit subscription");
  await page.getByLabel("Raw message delivery").check();
  await fill(page, "Dead-letter queue", dead.name);
  await confirm(page, "Save");
  const { RawMessageDelivery, RedrivePolicy } = await attributesOf(arn);
  assert.deepEqual([RawMessageDelivery, JSON.parse(RedrivePolicy).deadLetterTargetArn], ["true", dead.arn]);

  await choose(page, queue.name, "Edit subscription");
  await fill(page, "Dead-letter queue", queue.name);
  await sns.setSubscriptionAttributes({ SubscriptionArn: arn, AttributeName: "RedrivePolicy", AttributeValue: "" });
  await conflicts(page, "Save", "the subscription");

  await page.getByRole("link", { name: "Settings" }).click();
  await fill(page, "Display name", "Tea shop");
  await fill(page, "Delivery policy", '{"http": {"defaultHealthyRetryPolicy": {"numRetries": -1}}}');
  await press(page, "Review and save");
  await press(page, "Save 2 changes");
  await see(page.getByRole("alert"), "DeliveryPolicy");
  assert.ok(!(await sns.getTopicAttributes({ TopicArn: topic.arn })).Attributes.DisplayName);
  await confirm(page, "Cancel");
  await fill(page, "Delivery policy", "");
  await fill(page, "Maximum message size", "64");
  await press(page, "Review and save");
  await confirm(page, "Save 2 changes");
  await page.getByRole("link", { name: "Policy and tags" }).click();
  await press(page, "Add tag");
  await fill(page, "Key", "team");
  await confirm(page, "Set tag");
  await press(page, "Edit policy");
  const policy = { ...JSON.parse(await page.getByRole("textbox").inputValue()), Id: "edited" };
  await page.getByRole("textbox").fill(JSON.stringify(policy));
  await confirm(page, "Save policy");
  await see(page.locator("pre"), '"edited"');
  await press(page, "Edit policy");
  await page.getByRole("textbox").fill(JSON.stringify({ ...policy, Id: "late" }));
  await sns.addPermission({
    TopicArn: topic.arn,
    Label: "theirs",
    AWSAccountId: ["111111111111"],
    ActionName: ["Publish"],
  });
  await conflicts(page, "Save policy", "the policy");
  const { Attributes } = await sns.getTopicAttributes({ TopicArn: topic.arn });
  assert.deepEqual(
    [Attributes.DisplayName, Attributes.MaximumMessageSize, JSON.parse(Attributes.Policy).Id],
    ["Tea shop", "65536", "edited"],
  );
  assert.equal((await sns.listTagsForResource({ ResourceArn: topic.arn })).Tags[0].Key, "team");
  assert.equal((await figuresOf(topic)).series.stepMillis, 30_000);
});
