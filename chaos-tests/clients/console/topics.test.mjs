// Topics and the topology. What the page does is checked with the SDK.

import assert from "node:assert/strict";
import { conflicts } from "./event-steps.mjs";
import { FILTERS, newHook, newQueue, newShop, newTopic, subscribe } from "./fan-out.mjs";
import { api, axe, nodes, sns, sqs, test, unique, until } from "./harness.mjs";
import "./subscriptions.mjs";
import "./trace.mjs";
import { attributesOf, choose, confirm, figuresOf, fill, press, see, subscriptionsOf } from "./topic-steps.mjs";

const SCRIPT = "<img src=x onerror=alert(1)>";

async function take({ url: QueueUrl }) {
  const message = await until(async () => (await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 5 })).Messages[0]);
  await sqs.deleteMessage({ QueueUrl, ReceiptHandle: message.ReceiptHandle });
  return JSON.parse(message.Body);
}

test("a topic is made, subscribed to, published to with a preview, and deleted", async ({ page, open, tolerate }) => {
  tolerate(/status of 400.*GetQueueUrl/, /status of 404/);
  const [name, review, dialog] = [unique("orders"), await newQueue(unique("review")), page.getByRole("dialog")];
  await open("#/topics", nodes.at(-1));
  await press(page, "Create topic");
  await fill(dialog, "Name", name);
  await confirm(page, "Create topic");
  await see(page, "No subscriptions");
  const { TopicArn } = (await sns.listTopics({})).Topics.find((each) => each.TopicArn.endsWith(name));
  await open("#/topics?act=new", nodes.at(-1));
  await fill(dialog, "Name", name);
  await press(dialog, "Create topic");
  await see(dialog, `A topic named ${name} already exists.`);
  await open(`#/topics/${name}`, nodes.at(-1));

  await press(page, "Subscribe");
  await fill(dialog, "Queue", "misspelt");
  await fill(dialog, "Filter policy", JSON.stringify(FILTERS[0]));
  await press(dialog, "Subscribe");
  await see(dialog, "The queue misspelt does not exist.");
  await fill(dialog, "Queue", review.name);
  await confirm(page, "Subscribe");
  await see(page, "amount > 100");
  await press(page, "Subscribe");
  await fill(dialog, "Queue", review.name);
  await press(dialog, "Subscribe");
  await see(dialog, "is already subscribed, with the filter amount > 100.");
  await confirm(page, "Cancel");

  await press(page, "Publish");
  await fill(dialog, "Subject", SCRIPT);
  await fill(dialog, "Body", "a cup of tea");
  await press(dialog, "Add attribute");
  await fill(dialog, "Name of attribute 1", "amount");
  await dialog.getByLabel("Type of attribute 1").selectOption("Number");
  await fill(dialog, "Value of attribute 1", "3");
  await see(dialog, '"amount" is 3, not > 100');
  await fill(dialog, "Value of attribute 1", "300");
  await see(dialog, "1 of 1 subscription will receive this message");
  await press(dialog, "Publish");
  const { Message, Subject, MessageId } = await take(review);
  assert.deepEqual([Message, Subject], ["a cup of tea", SCRIPT]);
  await see(dialog, MessageId);
  assert.equal(await dialog.getByRole("link", { name: "Trace message" }).getAttribute("href"), `#/trace/${MessageId}`);
  await axe(page);
  await confirm(page, "Done");
  await see(page, "1 in the last minute");

  await press(page, "More");
  await press(page, "Delete topic");
  const button = `Delete ${name} and 1 subscription`;
  assert.ok(await dialog.getByRole("button", { name: button }).isDisabled());
  await dialog.getByRole("textbox").fill(name);
  await confirm(page, button);
  await assert.rejects(sns.getTopicAttributes({ TopicArn }), { name: "NotFoundException" });
});

test("a filter is tried and changed, to the body and back, and its subscription ended", async ({
  page,
  open,
  tolerate,
}) => {
  tolerate(/status of 400.*TestPublish/);
  const [topic, queue, dialog] = [
    await newTopic(unique("filters")),
    await newQueue(unique("q")),
    page.getByRole("dialog"),
  ];
  const arn = await subscribe(topic, queue, FILTERS[0]);
  const stored = () => attributesOf(arn).then((all) => `${all.FilterPolicyScope} ${all.FilterPolicy}`);
  await open(`#/topics/${topic.name}`);
  await press(page, "amount > 100");
  await fill(dialog, "Filter policy", '{"amount":100}');
  await see(dialog.getByRole("alert"), /"amount" needs a list of values, as in {"amount": \[100]}\.$/);
  await fill(dialog, "Filter policy", '{"cup":{"size":[2]}}');
  await see(dialog.getByRole("alert"), "does not support nested");
  await press(dialog, "Message body");
  await fill(dialog, "Body", '{"cup":{"size":1}}');
  await see(dialog, '"cup.size" is 1, not 2');
  await axe(page);
  await confirm(page, "Save filter");
  assert.equal(await stored(), 'MessageBody {"cup":{"size":[2]}}');

  await press(page, "body: cup.size = 2");
  await fill(dialog, "Filter policy", '{"size":[2]}');
  await press(dialog, "Message attributes");
  await confirm(page, "Save filter");
  assert.equal(await stored(), 'MessageAttributes {"size":[2]}');

  await press(page, "size = 2");
  await fill(dialog, "Filter policy", '{"size":[3]}');
  await sns.setSubscriptionAttributes({
    SubscriptionArn: arn,
    AttributeName: "FilterPolicy",
    AttributeValue: '{"size":[4]}',
  });
  await conflicts(page, "Save filter", "the filter");
  assert.equal(await stored(), 'MessageAttributes {"size":[4]}');

  await choose(page, queue.name, "Unsubscribe");
  await confirm(page, `Unsubscribe ${queue.name}`);
  assert.deepEqual(await subscriptionsOf(topic.arn), []);
});

test("an archive is replayed, twice from the same moment", { slow: true }, async ({ page, open, tolerate }) => {
  tolerate(/status of 404/);
  const [name, queue] = [`${unique("bookings")}.fifo`, await newQueue(unique("late"))];
  const topic = { arn: `arn:aws:sns:us-east-1:000000000000:${name}` };
  await open("#/topics?act=new");
  await fill(page, "Name", name);
  await fill(page, "Archive retention in days", "1");
  await confirm(page, "Create topic");
  await press(page, "Publish");
  await fill(page, "Body", "room 7");
  await fill(page, "Message group ID", "rooms");
  for (const answer of ["Published at", "Dropped as a duplicate"]) {
    await fill(page, "Deduplication ID", "once");
    await press(page.getByRole("dialog"), "Publish");
    await see(page.getByRole("dialog"), answer);
  }
  await confirm(page, "Done");
  await subscribe(topic, queue);
  await page.keyboard.press("r");
  for (let replay = 0; replay < 2; replay++) {
    await choose(page, queue.name, "Replay the archive");
    await confirm(page, `Replay to ${queue.name}`);
    assert.equal((await take(queue)).Message, "room 7");
  }
  await open(`#/topics/${name}?act=delete`);
  await see(page, "archive and all messages in it are also deleted");
  await page.getByRole("dialog").getByRole("textbox").fill(name);
  await confirm(page, `Delete ${name} and 1 subscription`);
});

test("an endpoint is asked again and fails; script in its address, filter and answer stays text", async ({
  t,
  page,
  open,
}) => {
  const [topic, hook] = [await newTopic(unique("hooks")), await newHook(t)];
  t.after(() => sns.deleteTopic({ TopicArn: topic.arn }));
  const url = (password) => `${hook.url.replace("//", `//shop:${password}@`)}/'onmouseover='alert(1)'&lt;b&gt;`;
  await subscribe(topic, url("secret"), { kind: [SCRIPT, { exists: false }] });
  // No URL can hold a tag, but the name of a queue that is nowhere can.
  await subscribe(topic, { arn: `arn:aws:sqs:us-east-1:000000000000:${SCRIPT}` }, FILTERS[0]);
  await until(() => hook.questions.pop());
  await open(`#/topics/${topic.name}`, nodes.at(-1));
  await see(page, "Pending confirmation");
  await choose(page, url("****"), "Request confirmation");
  await fill(page, "Password", "secret");
  await confirm(page, "Send request");
  await hook.confirm();
  assert.equal((await subscriptionsOf(topic.arn)).length, 2);

  Object.assign(hook, { status: 503, text: SCRIPT });
  await sns.publish({ TopicArn: topic.arn, Message: "tea" });
  await until(async () => {
    const {
      topic: all,
      subscriptions: [web],
    } = await figuresOf(topic);
    return (
      all.published === 1 &&
      all.filteredOut === 1 &&
      all.failed &&
      web.waiting === 1 &&
      web.nextTryMillis > web.lastFailureMillis + 5000
    );
  });
  await page.keyboard.press("r");
  await see(page, `the endpoint answered 503: ${SCRIPT}`);
  await see(page, /Next retry in \d+ s/);
  await axe(page);
  for (const [route, part] of [
    [`topics/${topic.name}?act=publish`, "dialog"],
    [`topics/${topic.name}`, "table"],
    [`topology?around=${topic.arn}`, ".topo"],
    [`topology?around=${topic.arn}&view=list`, "table"],
  ]) {
    await open(`#/${route}`, nodes.at(-1));
    for (const text of [url("****"), `kind is "${SCRIPT}" or absent`, /alert\(1\)>$/])
      await see(page.locator(part), text);
    assert.equal(await page.locator("main :is(img, [onmouseover])").count(), 0);
    assert.doesNotMatch(await page.content(), /:secret@/);
  }

  hook.status = 410;
  await sns.publish({ TopicArn: topic.arn, Message: "lost" });
  await until(async () => (await figuresOf(topic)).topic.lost >= 1);
  hook.status = 200;
  await sns.publish({ TopicArn: topic.arn, Message: "fine" });
  await until(async () => !(await figuresOf(topic)).subscriptions[0].failing);
});

test("the topology has each link of 3 topics and 5 filters, marks a deleted queue, and its list agrees", async ({
  page,
  open,
}) => {
  const own = unique("map");
  const dead = await newQueue(`${own}-dead`);
  const topics = await Promise.all([0, 1, 2].map((at) => newTopic(`${own}-t${at}`)));
  const queues = await Promise.all([0, 1, 2, 3].map((at) => newQueue(`${own}-q${at}`, at === 1 && dead)));
  await Promise.all(FILTERS.map((filter, at) => subscribe(topics[at % 3], queues[at % 4], filter, at === 2 && dead)));
  await sqs.deleteQueue({ QueueUrl: queues[3].url });
  const expected = [
    "q1|5 receives|dead",
    "q2|undeliverable|dead",
    "t0|amount > 100|q0",
    "t0|test is absent|q3|gone",
    't1|channel is not "batch" or "import" and tier = "gold"|q0',
    't1|kind in ("tea", "coffee")|q1',
    't2|region is like "eu-*"|q2',
  ];
  const plain = (links) =>
    links.map((link) => link.filter(Boolean).join("|").replaceAll(`${own}-`, "").replace("after ", "")).sort();

  await open(`#/topology?find=${own}`, nodes.at(-1));
  await page.locator(".topo-gone").waitFor();
  const drawn = await page.locator(".topo-wire").evaluateAll((wires) =>
    wires.map((wire) => {
      const name = (cell) => cell.querySelector(".topo-name").textContent;
      const dashed = getComputedStyle(wire.querySelector(".topo-line")).borderBottomStyle === "dashed";
      return [
        name((wire.closest(".topo-exits") ?? wire).previousSibling),
        wire.textContent,
        name(wire.nextSibling),
        dashed && "gone",
      ];
    }),
  );
  assert.deepEqual(plain(drawn), expected);
  await axe(page);

  await press(page, "List");
  await page.getByRole("table", { name: "Links" }).waitFor();
  const listed = await page
    .locator("tbody tr")
    .evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));
  assert.deepEqual(
    plain(listed.map((cells) => [...cells.slice(0, 3), cells[4] === "the queue does not exist" && "gone"])),
    expected,
  );

  await press(page, "Diagram");
  await page.locator(".topo-box", { hasText: queues[0].name }).first().press("Enter");
  await see(page, "2 topics · 1 queue");
  await press(page, "amount > 100");
  await see(page.getByRole("dialog"), 'the message has no attribute "amount"');
  const { places } = await api("GetTopology", { around: dead.arn, hops: 1 });
  assert.deepEqual(
    places.map((place) => place.name),
    [dead.name, topics[2].name, queues[1].name],
  );
});

test("without a leader the links stay and the figures are unknown", { slow: true, nodes: 3, control: true }, async ({
  page,
  open,
  tolerate,
}) => {
  tolerate(/status of 50\d.*(GetTopicAttributes|ListWebhooks)/);
  const topic = await newTopic(unique("leaderless"));
  await subscribe(topic, await newQueue(unique("q")), FILTERS[0]);
  await subscriptionsOf(topic.arn);
  await Promise.all([nodes[1].pause(), nodes[2].pause()]);
  await open(`#/topology?around=${topic.arn}`);
  await until(async () => (await page.locator(".topo-figure").allTextContents()).join("") === "??");
  await see(page, "amount > 100");
  await open(`#/topics/${topic.name}`);
  await see(page, "this topic's partition is not responding");
  await see(page, "amount > 100");
});

test("the mode metrics shows that an endpoint fails, but not its words", { slow: true, control: true }, async ({
  t,
  page,
  open,
  startCluster,
}) => {
  const [node] = (await startCluster(1, "--console=metrics")).nodes;
  const hook = Object.assign(await newHook(t), { status: 503, text: "private" });
  const { TopicArn } = await node.sns.createTopic({ Name: "hooks" });
  await node.sns.subscribe({ TopicArn, Protocol: "http", Endpoint: `${hook.url}/private` });
  await node.sns.confirmSubscription({ TopicArn, Token: (await until(() => hook.questions.pop())).Token });
  await node.sns.publish({ TopicArn, Message: "tea" });
  const search = await node.api("ListSubscriptionFigures", { topicArn: TopicArn, endpoint: `${hook.url}/private` });
  assert.doesNotMatch(
    JSON.stringify(search),
    /private|subscriptionArn|"rows":1/,
    "a search confirms no hidden address",
  );
  for (const [route, sign] of [
    ["#/topics/hooks", "Next retry"],
    ["#/topology", "Needs attention"],
  ]) {
    await open(route, node);
    await see(page, sign);
    await see(page, "the endpoint answered 503");
    assert.doesNotMatch(await page.content(), /private/);
    assert.equal(await page.getByRole("button", { name: /Publish|Subscribe|all messages/ }).count(), 0);
  }
});

test("of more topics than an answer holds the last is paged to, and found", { slow: true }, async ({
  t,
  page,
  open,
}) => {
  const own = unique("zz");
  const topics = await Promise.all(Array.from({ length: 610 }, (_, at) => newTopic(`${own}-${1000 + at}`)));
  t.after(() => Promise.all(topics.map(({ arn }) => sns.deleteTopic({ TopicArn: arn }))));
  await open(`#/topics?find=${own}&page=5`);
  await press(page, "Next");
  await see(page, "601 to 610 of 610");
  await see(page, `${own}-1609`);
  await open(`#/topology?find=${own}-1609`);
  await see(page, "Showing the first 600 topics");
  await page.getByRole("link", { name: `${own}-1609` }).press("Enter");
  await see(page, "No subscriptions");
});

/** Runs in the page: how many labels are shown, and those that overlap, are cut, are small or lie outside. */
function measureLabels() {
  const labels = [
    ...document.querySelectorAll(".topo :is(.topo-name, .topo-figure, .topo-shared, .topo-label, .topo-note)"),
  ]
    .filter((label) => label.checkVisibility())
    .map((label) => ({ label, box: label.getBoundingClientRect().toJSON() }));
  const frame = document.querySelector(".topo").getBoundingClientRect();
  const meet = (a, b) =>
    a.left < b.right - 0.5 && b.left < a.right - 0.5 && a.top < b.bottom - 0.5 && b.top < a.bottom - 0.5;
  const isCut = (text) => text.scrollHeight > text.clientHeight + 1 || text.scrollWidth > text.clientWidth + 1;
  const faults = labels.flatMap(({ label, box }, at) =>
    [
      labels.some((other, where) => where > at && meet(box, other.box)) && "overlaps",
      Number.parseFloat(getComputedStyle(label).fontSize) < 12 && "is small",
      !label.matches(".topo-names") && [label, ...label.children].some(isCut) && "is cut",
      (box.left < frame.left || box.right > Math.min(frame.right, innerWidth)) && "lies outside",
      label.matches(".topo-exit .topo-label") && box.height > 30 && "is broken inside a word",
    ]
      .filter(Boolean)
      .map((fault) => `${label.textContent} ${fault}`),
  );
  return { shown: labels.length, faults };
}

test("with 40 topics and 200 queues no label overlaps another, is cut or shrinks", async ({ t, page, open }) => {
  const shop = await newShop();
  t.after(shop.remove);
  assert.deepEqual([shop.topics.length, shop.queues.length], [40, 200]);
  const around = (name) => `?around=${shop.queues.find((queue) => queue.name === name).arn}`;
  for (const [query, sign, least] of [
    ["", "Expand all", 120],
    ["?all=true", "Collapse healthy topics", 1000],
    [around("audit"), "40 topics · 2 queues", 120],
    [around("platform-dead"), "undeliverable", 240],
  ]) {
    await open(`#/topology${query}`);
    await see(page, sign);
    for (const width of [360, 1120, 1440]) {
      await page.setViewportSize({ width, height: 800 });
      const { shown, faults } = await page.evaluate(measureLabels);
      assert.deepEqual(faults, [], `${query} at ${width}`);
      assert.ok(shown >= least, `${shown} labels for ${query} at ${width}`);
    }
  }
});
