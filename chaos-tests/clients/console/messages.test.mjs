// The tab of messages and the form for sending. Messages are made and checked by the SDK.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { api, axe, nodes, sns, sqs, test, unique, until } from "./harness.mjs";

const MEBIBYTE = 1_048_576;
const CLIPBOARD = { context: { permissions: ["clipboard-read", "clipboard-write"] } };
const REFUSED = /status of 4\d\d/;

async function queue(t, Attributes = {}) {
  const name = unique("messages") + (Attributes.FifoQueue ? ".fifo" : "");
  const { QueueUrl } = await sqs.createQueue({ QueueName: name, Attributes });
  t.after(() => sqs.deleteQueue({ QueueUrl }));
  const all = {
    MaxNumberOfMessages: 10,
    VisibilityTimeout: 600,
    MessageAttributeNames: ["All"],
    MessageSystemAttributeNames: ["All"],
  };
  const receive = async (more) => (await sqs.receiveMessage({ QueueUrl, ...all, ...more })).Messages ?? [];
  return {
    name,
    QueueUrl,
    receive,
    arn: `arn:aws:sqs:us-east-1:000000000000:${name}`,
    tab: `#/queues/${name}/messages`,
    send: (MessageBody, more) => sqs.sendMessage({ QueueUrl, MessageBody, ...more }),
    async fill(count) {
      const entries = Array.from({ length: count }, (_, at) => ({ Id: `${at}`, MessageBody: `{"order":${at + 1}}` }));
      while (entries.length) await sqs.sendMessageBatch({ QueueUrl, Entries: entries.splice(0, 10) });
    },
    async take(count) {
      const taken = [];
      await until(async () => taken.push(...(await receive())) >= count);
      return taken;
    },
  };
}

async function withDeadLetters(t) {
  const dead = await queue(t);
  return [
    await queue(t, { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: dead.arn, maxReceiveCount: 1 }) }),
    dead,
  ];
}

const button = (within, name) => within.getByRole("button", { name, exact: true });
const field = (page, name) => page.getByLabel(name, { exact: true });
const link = (page, number) => page.locator(`#message-${number}`);
const content = (page, number) => page.locator(`section[aria-label="Message ${number}"] pre`).textContent();
const orders = (messages) => messages.map((each) => JSON.parse(each.Body).order);
const send = (page) => button(page.getByRole("dialog"), "Send").click();

async function browsingTakesNothing({ t, page, open }, millis) {
  const [work, dead] = await withDeadLetters(t);
  await work.fill(300);
  const end = Date.now() + millis;
  await open(work.tab, nodes.at(-1));
  do {
    for (const [way, first] of [
      ["Newer", 101],
      ["Newer", 201],
      ["Older", 101],
      ["Older", 1],
    ]) {
      await button(page, way).click();
      await page.getByText(`No. ${first} to ${first + 99}`).waitFor();
      // Stays until the page has asked by itself.
      if (millis) await page.waitForRequest((request) => request.postData()?.includes(`"numbers":[`));
    }
  } while (Date.now() < end);
  await page.getByRole("searchbox").fill("order = 217");
  await page.getByText("Searched 300 of 300, found 1").waitFor();
  await link(page, 217).click();
  assert.equal(await content(page, 217), '{\n  "order": 217\n}');

  const got = (await Promise.all(Array.from({ length: 30 }, () => work.receive()))).flat();
  assert.equal(new Set(orders(got)).size, 300);
  assert.deepEqual([...new Set(got.map((each) => each.Attributes.ApproximateReceiveCount))], ["1"]);
  assert.deepEqual(await dead.receive(), []);
}

test("browsing 300 messages takes none", (tools) => browsingTakesNothing(tools, 0));
test("browsing them for a minute takes none", { slow: true }, (tools) => browsingTakesNothing(tools, 60_000));

test("hidden messages show the time left, and rows keep their places", async ({ t, page, open }) => {
  const work = await queue(t);
  await work.send("held");
  const [{ ReceiptHandle }] = await work.receive({ VisibilityTimeout: 9000 });
  await work.send("later", { DelaySeconds: 899 });
  await open(work.tab);
  await page.getByRole("row", { name: /in flight, 2 h 1 4 B held/ }).waitFor();
  await page.getByRole("row", { name: /delayed, 1\d min 0 5 B later/ }).waitFor();

  await field(page, "Select 1").check();
  await page.getByText("1 selected").waitFor();
  await page.locator("main").focus();
  await sqs.deleteMessage({ QueueUrl: work.QueueUrl, ReceiptHandle });
  await work.send("new");
  await page.keyboard.press("r");
  await page.getByRole("row", { name: /removed .* held/ }).waitFor();
  assert.equal(await page.getByText("1 selected").count(), 0);
  await button(page, "1 newer").waitFor();
  assert.equal(await link(page, 3).count(), 0);
  for (const key of ["j", "Enter"]) await page.keyboard.press(key);
  await page.getByText("Message 1 is no longer in the queue").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("#message-1:focus").waitFor();
  await button(page, "1 newer").press("Enter");
  await link(page, 3).waitFor();
  await button(page, "Delayed").press("Enter");
  await page.getByText("Searched 2 of 2, found 1").waitFor();
});

test("script in a body, an attribute, a subject, a tag and an error is text", async ({ t, page, open, tolerate }) => {
  tolerate(/status of 400/);
  const script = (where) => `<img src=x onerror=alert('${where}')>`;
  async function isText(within, where) {
    await page.locator(within).getByText(script(where)).first().waitFor();
    assert.equal(await page.locator("[onerror]").count(), 0);
  }
  const work = await queue(t);
  await work.send(`${script("body")}\u202e`, {
    MessageAttributes: { a: { DataType: `String.${script("type")}`, StringValue: script("value") } },
  });
  const { TopicArn } = await sns.createTopic({ Name: work.name });
  t.after(() => sns.deleteTopic({ TopicArn }));
  await sns.subscribe({ TopicArn, Protocol: "sqs", Endpoint: work.arn });
  await sns.publish({ TopicArn, Subject: script("subject"), Message: script("published") });
  await until(async () => (await api("BrowseMessages", { queueUrl: work.QueueUrl })).total === 2);

  await open(`${work.tab}?message=1`);
  await isText("table", "body");
  assert.equal(await content(page, 1), `${script("body")}‹U+202E›`);
  for (const where of ["type", "value"]) await isText("dd", where);
  await link(page, 2).click();
  await isText("table", "published");
  await isText("dd", "subject");
  assert.equal(await content(page, 2), script("published"));
  await button(page, "JSON").click();
  await isText("pre", "subject");
  await button(page, "Send again").click();
  await field(page, "Message group ID").fill(script("error"));
  await send(page);
  await isText("[role=alert]", "error");

  // The node takes no such tag, and the page does not rely on that.
  const Tags = { note: script("tag") };
  await assert.rejects(sqs.tagQueue({ QueueUrl: work.QueueUrl, Tags }), /can only include/);
  await page.route("**/api/ListQueueTags", (route) => route.fulfill({ json: { Tags } }));
  await open(`#/queues/${work.name}/access`);
  await isText("main", "tag");
  await open(`#/queues/${encodeURIComponent(script("name"))}/messages`);
  await isText("main", "name");
});

async function largeBodies({ t, page, open }, count) {
  const work = await queue(t);
  const body = "one téa please ".repeat(MEBIBYTE / 16);
  for (let sent = 0; sent < count; sent++) await work.send(body);
  const answers = [];
  page.on("response", (answer) => answer.url().endsWith("BrowseMessages") && answers.push(answer));
  await open(work.tab);
  await link(page, count).waitFor();
  t.diagnostic(`the table of ${count} after ${Math.round(await page.evaluate(() => performance.now()))} ms`);
  for (const answer of answers) assert.ok((await answer.body()).length < 150_000);

  await link(page, count).click();
  assert.equal((await content(page, count)).length, 65_536);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
  assert.ok(readFileSync(await download.path()).equals(Buffer.from(body)));
  await button(page, "Show all").click();
  assert.ok((await content(page, count)) === body);
}

test("a body of 1 MiB is cut until it is asked for", (tools) => largeBodies(tools, 1));
test("100 bodies of 1 MiB make one table", { slow: true }, (tools) => largeBodies(tools, 100));

test("JSON keeps every character, and a link leads to it", CLIPBOARD, async ({ t, page, open }) => {
  const work = await queue(t);
  const body = `{"a":12345678901234567890,"a":1.0,"b":"\\u00e9","c":${"[".repeat(1000)}${"]".repeat(1000)}}`;
  await work.send(body);
  await open(`${work.tab}?message=1`);
  assert.match(await content(page, 1), /^{\n {2}"a": /);
  assert.equal((await content(page, 1)).replace(/\s/g, ""), body);
  for (const [name, text] of [
    ["Copy", body],
    ["Copy link", page.url()],
  ]) {
    await button(page, name).click();
    await until(async () => (await page.evaluate(() => navigator.clipboard.readText())) === text);
  }
});

test("base64, gzip and a Celery task are decoded, and a bomb ends at 1 MiB", async ({ t, page, open }) => {
  const work = await queue(t);
  const task = { body: btoa("[[], {}]"), headers: { task: "brew" }, properties: { body_encoding: "base64" } };
  const bodies = [
    [btoa("one tea"), "one tea"],
    [gzipSync("two téas").toString("base64"), "two téas"],
    [btoa(JSON.stringify(task)), "[\n  [],\n  {}\n]"],
    [gzipSync(Buffer.alloc(32 * MEBIBYTE, "tea ")).toString("base64"), "tea ".repeat(16_384)],
  ];
  for (const [at, [body, text]] of bodies.entries()) {
    await work.send(body);
    await open(`${work.tab}?message=${at + 1}`);
    await button(page.getByRole("region", { name: `Message ${at + 1}` }), "Decoded").click();
    assert.equal(await content(page, at + 1), text);
  }
  await page.getByText("The decompressed body is larger than 1 MB").waitFor();
  await page.getByText("of 1,048,576 characters").waitFor();
});

const ATTRIBUTES = {
  kind: { DataType: "String", StringValue: "téa" },
  cups: { DataType: "Number", StringValue: "12345678901234567891" },
  seal: { DataType: "Binary", BinaryValue: new Uint8Array([0, 255]) },
};

test("what is typed is what the SDK receives", async ({ t, page, open, tolerate }) => {
  tolerate(REFUSED);
  const fifo = await queue(t, { FifoQueue: "true" });
  await open(`${fifo.tab}?act=send`);
  await field(page, "Body").fill(" one téa\n");
  for (const [at, [name, { DataType, StringValue = "AP8=" }]] of Object.entries(ATTRIBUTES).entries()) {
    await button(page, "Add attribute").press("Enter");
    await page.locator("input:focus").fill(name);
    await field(page, `Type of attribute ${at + 1}`).selectOption(DataType);
    await field(page, `Value of attribute ${at + 1}`).fill(StringValue);
  }
  await field(page, "Deduplication ID").fill("once");
  await send(page);
  await field(page, "Message group ID").and(page.locator("[aria-invalid=true]")).fill("table-7");
  await page.keyboard.press("Enter");
  const [got] = await fifo.take(1);
  assert.deepEqual(
    [got.Body, got.MessageAttributes, got.Attributes.MessageGroupId, got.Attributes.MessageDeduplicationId],
    [" one téa\n", ATTRIBUTES, "table-7", "once"],
  );
  await page.getByText(`${got.MessageId}, sequence number ${got.Attributes.SequenceNumber}`).waitFor();
  await axe(page);
  await page.keyboard.press("Escape");

  const spread = await queue(t, { TernPartitions: "2" });
  await open(`${spread.tab}?act=send`);
  await field(page, "Delay in seconds").fill("899");
  await field(page, "Body").fill("later");
  await send(page);
  await button(page, "View message").click();
  await page
    .getByRole("region", { name: "Message 1" })
    .getByText(/delayed, 1\d min/)
    .waitFor();
  const { Attributes } = await sqs.getQueueAttributes({ QueueUrl: spread.QueueUrl, AttributeNames: ["All"] });
  assert.equal(Attributes.ApproximateNumberOfMessagesDelayed, "1");
});

test("a duplicate is not reported as sent, and a lost answer not as a failure", async ({ t, page, open, tolerate }) => {
  const fifo = await queue(t, { FifoQueue: "true", ContentBasedDeduplication: "true" });
  await fifo.send("earlier", { MessageGroupId: "table-7", MessageDeduplicationId: "used" });
  await open(`${fifo.tab}?act=send`);
  await field(page, "Body").fill("later");
  await field(page, "Message group ID").fill("table-7");
  for (const [id, copies, answer] of [
    ["used", "1", "Nothing was stored. The queue dropped 1 duplicate."],
    ["", "5", /Sent 1 of 5 at .* The queue dropped 4 duplicates\./],
  ]) {
    await field(page, "Deduplication ID").fill(id);
    await field(page, "Copies").fill(copies);
    await page.keyboard.press("Enter");
    await page.locator(".message-sent[aria-busy=false]").getByText(answer).waitFor();
    await button(page, "View earlier message").waitFor();
  }

  tolerate(/ERR_FAILED/);
  await page.route("**/api/SendMessage", (route) => route.abort());
  await button(page, "Send 5 messages").click();
  await page.getByRole("dialog").getByText("It may have carried out the request").waitFor();
});

test("a message that was moved to the dead-letter queue is redriven with the others", async ({ t, page, open }) => {
  const [work, dead] = await withDeadLetters(t);
  await work.fill(2);
  await open(`${work.tab}?message=1`);
  await button(page, "Move this message").click();
  await field(page, "Destination queue").fill(dead.name);
  await button(page, `Move 1 message to ${dead.name}`).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await until(async () => (await work.receive({ VisibilityTimeout: 0 })).length === 0);
  await open(`${dead.tab}?act=redrive`);
  await button(page, "Redrive 2 messages to their source queues").click();
  assert.deepEqual(orders(await work.take(2)).sort(), [1, 2]);
});

test("a queue that has moved shows its messages, and why it moved", async ({ t, page, open }) => {
  const moved = await queue(t);
  const { queue: before } = await api("GetSeries", { queueUrl: moved.QueueUrl });
  await nodes[0].tern("queue", "place", moved.name, "--partition", before.partitions[0] === 1 ? "2" : "1");
  await moved.send("in the new part");
  await open(moved.tab);
  await page.getByText("in the new part").waitFor();
  await page.getByText("Pinned", { exact: true }).waitFor();
  await page.getByText(/moved .*: placed by an operator/).waitFor();
});

test("a message that is sent again differs only in what was changed", async ({ t, page, open }) => {
  const fifo = await queue(t, { FifoQueue: "true", ContentBasedDeduplication: "true" });
  await fifo.send("one\r\ntea\r\n", {
    MessageGroupId: "table-7",
    MessageAttributes: { ...ATTRIBUTES, note: { DataType: "String.lines", StringValue: "a\r\nb" } },
  });
  await open(`${fifo.tab}?message=1`);
  await button(page, "Send again").click();
  await field(page, "Body").fill("one\ncoffee\n");
  await page.keyboard.press("Escape");
  await button(page, "Send again").click();
  await send(page);
  await button(page, "View message").waitFor();
  const [old, copy] = await fifo.take(2);
  assert.deepEqual([old.Body, copy.Body], ["one\r\ntea\r\n", "one\r\ncoffee\r\n"]);
  assert.deepEqual([copy.MessageAttributes, copy.Attributes.MessageGroupId], [old.MessageAttributes, "table-7"]);
});

test("exactly the selected messages go, and one in flight is named", async ({ t, page, open }) => {
  const [work, dead] = await withDeadLetters(t);
  const other = await queue(t);
  await work.fill(6);
  await until(async () => (await work.receive({ VisibilityTimeout: 0 })).length === 0);
  await open(`${dead.tab}?message=6`, nodes.at(-1));
  async function choose(act, ...numbers) {
    for (const number of numbers) await field(page, `Select ${number}`).press("Space");
    await button(page, `${act} selected`).press("Enter");
  }
  async function confirm(name, gone) {
    await button(page, name).press("Enter");
    await link(page, gone).waitFor({ state: "detached" });
  }

  await choose("Redrive", 1, 2, 4);
  assert.deepEqual(orders(await dead.receive({ MaxNumberOfMessages: 1 })), [1]);
  await confirm(`Redrive 3 messages to ${work.name}`, 2);
  await page.getByRole("alert").getByText("Skipped message 1: it is in flight.").waitFor();
  await page.getByRole("status").getByText(`Moved 2 of 3 messages back to ${work.name}.`).waitFor();
  await axe(page);
  await choose("Delete", 1, 3);
  await page.getByText("1 message is in flight, and will stay.").waitFor();
  await confirm("Permanently delete 1 message", 3);
  await choose("Move", 5);
  await field(page, "Destination queue").fill(other.name);
  await confirm(`Move 1 message to ${other.name}`, 5);

  assert.deepEqual([await work.take(2), await other.take(1), await dead.take(1)].map(orders), [[2, 4], [5], [6]]);
  await page.getByRole("row", { name: /Message 1 in flight/ }).waitFor();
});

test("an open dead letter is sent again to its source, redriven and deleted", async ({ t, page, open }) => {
  const [work, dead] = await withDeadLetters(t);
  await work.fill(2);
  await until(async () => (await work.receive({ VisibilityTimeout: 0 })).length === 0);
  await open(`${dead.tab}?message=1`);
  await button(page, "Send again").click();
  await send(page);
  assert.deepEqual(orders(await work.take(1)), [1]);
  await page.keyboard.press("Escape");

  await button(page, "Delete this message").click();
  await button(page, "Permanently delete 1 message").click();
  await link(page, 1).waitFor({ state: "detached" });
  await link(page, 2).click();
  await button(page, "Redrive this message").click();
  await button(page, `Redrive 1 message to ${work.name}`).click();
  assert.deepEqual(orders(await work.take(1)), [2]);
  assert.deepEqual(await dead.receive(), []);
});
