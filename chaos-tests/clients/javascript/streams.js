// Kinesis through the JavaScript SDK, which uses HTTP/2 for it. It makes one call for each line of
// input; ScriptStreamClient describes the lines.
// Usage: node streams.js <endpoint>
import { createInterface } from "node:readline";
import { Kinesis } from "@aws-sdk/client-kinesis";

const kinesis = new Kinesis({
  endpoint: process.argv[2],
  region: "us-east-1",
  credentials: { accessKeyId: "test", secretAccessKey: "test" },
  maxAttempts: 1,
});

const calls = {
  async create(StreamName, shards) {
    await kinesis.createStream({ StreamName, ShardCount: Number(shards) });
    return [];
  },

  async put(StreamName, ...words) {
    const Records = words
      .map((word) => word.split(":"))
      .map(([PartitionKey, data]) => ({ PartitionKey, Data: Buffer.from(data) }));
    const results =
      Records.length === 1
        ? [await kinesis.putRecord({ StreamName, ...Records[0] })]
        : (await kinesis.putRecords({ StreamName, Records })).Records;
    return results.map((result) => (result.ErrorCode ? "-" : `${result.ShardId}:${result.SequenceNumber}`));
  },

  async iterator(StreamName, ShardId, after) {
    const start =
      after === "-"
        ? { ShardIteratorType: "TRIM_HORIZON" }
        : { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", StartingSequenceNumber: after };
    return [(await kinesis.getShardIterator({ StreamName, ShardId, ...start })).ShardIterator];
  },

  async records(ShardIterator) {
    const page = await kinesis.getRecords({ ShardIterator });
    const children = (page.ChildShards ?? []).map((child) => [child.ShardId, ...child.ParentShards].join(":"));
    return [
      page.NextShardIterator ?? "-",
      page.MillisBehindLatest,
      children.join(",") || "-",
      ...page.Records.map((each) => `${each.SequenceNumber}:${each.PartitionKey}:${Buffer.from(each.Data)}`),
    ];
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...words] = line.split(" ");
  try {
    console.log(["ok", ...(await calls[name](...words))].join(" "));
  } catch (error) {
    console.log(`error ${error}`.replaceAll("\n", " "));
  }
}
kinesis.destroy();
