// Load for the walks on Kubernetes: ledger.mjs ENDPOINT send | verify [TIME] | flood SECONDS
// "send" runs while the file "sending" exists, and notes each acknowledgement in the file "ledger".
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { Kinesis } from "@aws-sdk/client-kinesis";
import { SNS } from "@aws-sdk/client-sns";
import { SQS } from "@aws-sdk/client-sqs";

const [endpoint, action, argument] = process.argv.slice(2);
const credentials = { accessKeyId: process.env.AWS_ACCESS_KEY_ID, secretAccessKey: process.env.AWS_SECRET_ACCESS_KEY };
const options = { endpoint, credentials, region: "us-east-1", useQueueUrlAsEndpoint: false };
const [sqs, sns] = [new SQS(options), new SNS(options)];
const kinesis = new Kinesis(options);
const bounded = () => ({ abortSignal: AbortSignal.timeout(30_000) });

/** Repeats each call while the condition holds, and prints how the calls ended. */
async function repeat(calls, goesOn, pauseMillis) {
  const counts = {};
  await Promise.all(
    calls.map(async ([name, call]) => {
      for (let number = 0; goesOn(); number++) {
        const outcome = await call(`${name}-${number}`).then(
          () => name,
          (error) => `${name} failed: ${error.code ?? error.name}`,
        );
        counts[outcome] = (counts[outcome] ?? 0) + 1;
        await setTimeout(pauseMillis);
      }
    }),
  );
  console.log(counts);
  for (const [name] of calls) assert.ok(counts[name], `no call of ${name} succeeded`);
}

function send() {
  const calls = {
    queue: (id) => sqs.sendMessage({ QueueUrl: "orders", MessageBody: id }, bounded()),
    fifo: (id) =>
      sqs.sendMessage(
        { QueueUrl: "orders.fifo", MessageBody: id, MessageGroupId: "a", MessageDeduplicationId: id },
        bounded(),
      ),
    topic: (id) => sns.publish({ TopicArn: "arn:aws:sns:us-east-1:000000000000:news", Message: id }, bounded()),
    stream: (id) => kinesis.putRecord({ StreamName: "clicks", PartitionKey: id, Data: Buffer.from(id) }, bounded()),
  };
  const noted = (call) => async (id) => {
    const began = Date.now();
    await call(id).catch((error) => {
      console.log(`${new Date(began).toJSON()} ${id} failed after ${Date.now() - began} ms: ${error.message}`);
      throw error;
    });
    appendFileSync("ledger", `${JSON.stringify({ id, began, ended: Date.now() })}\n`);
  };
  return repeat(
    Object.entries(calls).map(([name, call]) => [name, noted(call)]),
    () => existsSync("sending"),
    250,
  );
}

async function consume(QueueUrl) {
  const { Messages = [] } = await sqs.receiveMessage({ QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: 3 });
  const Entries = Messages.map(({ ReceiptHandle }, index) => ({ Id: `${index}`, ReceiptHandle }));
  if (Entries.length) await sqs.deleteMessageBatch({ QueueUrl, Entries });
  return Messages.map((message) => message.Body);
}

/** For each shard, a function that returns its next records. */
async function readers(StreamName) {
  const { Shards } = await kinesis.listShards({ StreamName });
  return Promise.all(
    Shards.map(async ({ ShardId }) => {
      let { ShardIterator } = await kinesis.getShardIterator({
        StreamName,
        ShardId,
        ShardIteratorType: "TRIM_HORIZON",
      });
      return async () => {
        const page = await kinesis.getRecords({ ShardIterator });
        ShardIterator = page.NextShardIterator;
        return page.Records.map((record) => Buffer.from(record.Data).toString("latin1"));
      };
    }),
  );
}

async function verify() {
  const until = argument ? Date.parse(argument) : Date.now();
  const found = new Set();
  const queues = ["orders", "orders.fifo", "copies"].map((queue) => () => consume(queue));
  for (const read of [...queues, ...(await readers("clicks"))]) {
    for (let page = await read(); page.length; page = await read()) for (const id of page) found.add(id);
  }
  const ledger = readFileSync("ledger", "utf8").trim().split("\n").map(JSON.parse);
  const due = ledger.filter(({ ended }) => ended < until);
  assert.ok(due.length > 0);
  assert.deepEqual(
    due.filter(({ id }) => !found.has(id)),
    [],
  );
  assert.deepEqual(
    ledger.filter(({ id, began }) => began > until && found.has(id)),
    [],
  );
  console.log(`all ${due.length} acknowledged messages and records are there, and none that were sent later`);
}

async function flood() {
  await sqs.createQueue({ QueueName: "flood" });
  await kinesis.createStream({ StreamName: "flood", ShardCount: 6 });
  const ten = (make) => Array.from({ length: 10 }, (_, index) => make(`${index}`));
  const Entries = ten((Id) => ({ Id, MessageBody: randomBytes(75_000).toString("base64") }));
  const Data = randomBytes(400_000);
  const put = (id) =>
    kinesis.putRecords({ StreamName: "flood", Records: ten((key) => ({ PartitionKey: id + key, Data })) });
  const calls = [
    ...Array(32).fill(["send 1 MB", () => sqs.sendMessageBatch({ QueueUrl: "flood", Entries })]),
    ...Array(16).fill(["receive", () => consume("flood")]),
    ...Array(16).fill(["put 4 MB", put]),
    ...(await readers("flood")).map((read) => ["read", read]),
  ];
  const end = Date.now() + 1000 * argument;
  await repeat(calls, () => Date.now() < end, 0);
}

await { send, verify, flood }[action]();
process.exit();
