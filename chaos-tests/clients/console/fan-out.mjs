// Topics, queues and web servers for the cases about topics and the topology.
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { sns, sqs, until } from "./harness.mjs";

export async function newQueue(name, dead) {
  const Attributes = {
    ...(dead && { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: dead.arn, maxReceiveCount: 5 }) }),
    ...(name.endsWith(".fifo") && { FifoQueue: "true" }),
  };
  const { QueueUrl } = await sqs.createQueue({ QueueName: name, Attributes });
  return { name, url: QueueUrl, arn: `arn:aws:sqs:us-east-1:000000000000:${name}` };
}

export const newTopic = async (name) => ({ name, arn: (await sns.createTopic({ Name: name })).TopicArn });

/** Subscribes a queue, or a URL; gives the ARN. */
export async function subscribe(topic, to, filter, dead) {
  const Attributes = {
    ...(filter && { FilterPolicy: JSON.stringify(filter) }),
    ...(dead && { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: dead.arn }) }),
  };
  const endpoint = to.arn ? { Protocol: "sqs", Endpoint: to.arn } : { Protocol: "http", Endpoint: to };
  return (await sns.subscribe({ TopicArn: topic.arn, ...endpoint, Attributes, ReturnSubscriptionArn: true }))
    .SubscriptionArn;
}

/** A web server on loopback for the time of a case. It answers notifications with its `status` and `text`. */
export async function newHook(t) {
  const hook = { status: 200, text: "", questions: [], accepted: [] };
  const server = createServer(async (request, response) => {
    const document = await json(request);
    if (document.Token) hook.questions.push(document);
    else if (hook.status === 200) hook.accepted.push(document.Message);
    response.writeHead(document.Token ? 200 : hook.status, { Connection: "close" }).end(hook.text);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  hook.url = `http://127.0.0.1:${server.address().port}`;
  hook.confirm = async () => {
    const { TopicArn, Token } = await until(() => hook.questions.pop());
    await sns.confirmSubscription({ TopicArn, Token });
  };
  return hook;
}

export const FILTERS = [
  { amount: [{ numeric: [">", 100] }] },
  { kind: ["tea", "coffee"] },
  { region: [{ prefix: "eu-" }] },
  { test: [{ exists: false }] },
  { tier: ["gold"], channel: [{ "anything-but": ["batch", "import"] }] },
];

const AREAS = ["order", "payment", "shipment", "customer", "invoice", "stock", "review", "voucher"];
const EVENTS = ["created", "changed", "cancelled", "approved", "expired"];
const WORKERS = ["mailer", "ledger", "indexer", "sync-to-warehouse"];
const SHARED = ["audit", "analytics", "data-lake", "fraud-check", "search", "notifications"];

/** 40 topics and 200 queues: 160 of one topic, 6 that many feed, 10 for shared dead letters, and 24 without a topic. */
export async function newShop() {
  const all = (names, make) => Promise.all(names.map((name, at) => make(name, at)));
  const dead = await all([...AREAS, "platform", "jobs"], (area) => newQueue(`${area}-dead`));
  const shared = await all(SHARED, (name) => newQueue(name, dead[8]));
  const jobs = AREAS.flatMap((area) =>
    ["export", "import", "nightly-reconciliation-with-the-old-system"].map((job) => `${area}-${job}`),
  );
  const queues = [...dead, ...shared, ...(await all(jobs, (name, at) => newQueue(name, dead[at % 3 ? 9 : at / 3])))];
  const topics = await all(
    AREAS.flatMap((area) => EVENTS.map((event) => `${area}-${event}`)),
    newTopic,
  );
  await all(topics, async (topic, at) => {
    for (const [n, worker] of WORKERS.entries()) {
      const queue = await newQueue(`${topic.name}-${worker}`, (at + n) % 7 ? dead[Math.floor(at / 5)] : undefined);
      queues.push(queue);
      await subscribe(topic, queue, FILTERS[(at + 3 * n) % 8], (at + n) % 23 ? undefined : dead[8]);
    }
    await subscribe(topic, shared[0]);
    await subscribe(topic, shared[1 + (at % 5)], FILTERS[at % 9]);
  });
  const remove = () =>
    Promise.all([
      ...topics.map(({ arn }) => sns.deleteTopic({ TopicArn: arn })),
      ...queues.map(({ url }) => sqs.deleteQueue({ QueueUrl: url })),
    ]);
  return { topics, queues, remove };
}
