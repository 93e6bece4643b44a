// Pauses, filters, deleted queues, archives and the audit trail. Run by overview.test.mjs.
import assert from "node:assert/strict";
import { newHook, newTopic, subscribe } from "./fan-out.mjs";
import { axe, sns, sqs, test, unique, until } from "./harness.mjs";
import {
  attributesOf,
  button,
  failAll,
  field,
  link,
  queueWith,
  readyIn,
  refreshedUntil,
  said,
  send,
} from "./steps.mjs";
import { choose, confirm, see } from "./topic-steps.mjs";

test("a queue is paused, one customer is replayed, and a deletion is undone", async ({ page, open, tolerate }) => {
  const name = unique("deploy");
  const dead = await queueWith(`${name}-dead`, 0);
  const deadLetterTargetArn = (await attributesOf(dead)).QueueArn;
  const QueueUrl = await queueWith(name, 0, {
    RedrivePolicy: JSON.stringify({ deadLetterTargetArn, maxReceiveCount: 1 }),
  });
  await send(QueueUrl, 360, (number) => JSON.stringify({ customer: number % 3, paid: true }));
  await failAll(QueueUrl);
  await until(async () => (await readyIn(dead)) === 360);

  await open(`#/queues/${name}`);
  await button(page, "More").click();
  await button(page, "Pause queue").click();
  await confirm(page, `Pause ${name}`);
  await said(page, "until it is resumed");

  await open(`#/queues/${name}-dead/messages?q=${encodeURIComponent("customer = 1 and paid = true")}`);
  await button(page, "All matches").click();
  await see(page, "120 of 360 messages");
  await axe(page);
  await confirm(page, "Redrive 120 messages");
  await refreshedUntil(page.getByText("moved 120 messages to their source queues"));
  await until(async () => (await readyIn(QueueUrl)) === 120);
  assert.equal((await sqs.receiveMessage({ QueueUrl })).Messages, undefined);

  await open(`#/queues/${name}-dead/messages?q=customer%3D2`);
  await button(page, "All matches").click();
  await button(page.getByRole("dialog"), "Delete").click();
  await confirm(page, "Permanently delete 120 messages");
  await refreshedUntil(page.getByText("deleted 120 messages"));
  assert.equal(await readyIn(dead), 120);

  tolerate(/status of 40[04]/);
  await sqs.deleteQueue({ QueueUrl });
  await sqs.deleteQueue({ QueueUrl: dead });
  await open(`#/audit?resource=${name}&operation=delete`);
  await refreshedUntil(page.getByText("DeleteQueue").nth(1));
  await open(`#/audit?resource=${name}`);
  for (const made of ["PauseQueue", "pause=indefinite", "MoveMatches"]) await see(page, made);
  await open("#/queues");
  await link(page, "Deleted queues").click();
  await choose(page, `${name}-dead`, "Erase");
  await page.getByLabel("to confirm").fill(`${name}-dead`);
  await confirm(page, `Permanently erase ${name}-dead`);
  await page.getByRole("cell", { name: `${name}-dead`, exact: true }).waitFor({ state: "detached" });
  await choose(page, name, "Undelete");
  await confirm(page, `Undelete ${name}`);
  await said(page, "is back, and is paused");
  await refreshedUntil(button(page, "Resume"));
  await button(page, "Resume").click();
  await confirm(page, `Resume ${name}`);
  assert.equal((await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 20 })).Messages.length, 1);
  await sqs.deleteQueue({ QueueUrl });
});

test("a subscription is paused, and a message is deleted from an archive", async ({ t, page, open }) => {
  const [topic, hook] = [await newTopic(unique("hooks")), await newHook(t)];
  await subscribe(topic, hook.url);
  await hook.confirm();
  await open(`#/topics/${topic.name}`);
  await refreshedUntil(page.getByRole("button", { name: "Actions for" }));
  await choose(page, hook.url, "Pause deliveries");
  await field(page, "Duration").selectOption("1 hour");
  await confirm(page, `Pause ${hook.url}`);
  await sns.publish({ TopicArn: topic.arn, Message: "waits" });
  await refreshedUntil(page.getByText("its deliveries wait"));
  assert.deepEqual(hook.accepted, []);
  await choose(page, hook.url, "Resume deliveries");
  await confirm(page, `Resume ${hook.url}`);
  await until(() => hook.accepted.includes("waits"));
  await sns.deleteTopic({ TopicArn: topic.arn });

  const Name = `${unique("ledger")}.fifo`;
  const ArchivePolicy = '{"MessageRetentionPeriod":1}';
  const Attributes = { FifoTopic: "true", ContentBasedDeduplication: "true", ArchivePolicy };
  const { TopicArn } = await sns.createTopic({ Name, Attributes });
  for (const name of ["Ann", "Bob"])
    await sns.publish({ TopicArn, MessageGroupId: "g", Message: JSON.stringify({ name }) });
  await open(`#/topics/${Name}`);
  await link(page, "Archive").click();
  await page.getByRole("searchbox").fill("name = Bob");
  await see(page, "found 1 among 2");
  await page.getByRole("button", { name: "Delete message" }).click();
  await confirm(page, "Permanently delete 1 message");
  await see(page, "found 0 among 1");
  await sns.setTopicAttributes({ TopicArn, AttributeName: "ArchivePolicy", AttributeValue: "{}" });
  await sns.deleteTopic({ TopicArn });
});
