// Calls of Kinesis and DynamoDB that the console does not offer.
import assert from "node:assert/strict";

export async function awsJson(aws, target, request) {
  const version = target.startsWith("DynamoDB") ? "1.0" : "1.1";
  const headers = { "content-type": `application/x-amz-json-${version}`, "x-amz-target": target };
  const answer = await fetch(aws, { method: "POST", headers, body: JSON.stringify(request) });
  assert.ok(answer.ok, await answer.text());
}

/** A KCL application whose workers each hold one of the first shards, and have processed nothing. */
export async function leaseTable(aws, TableName, stream, owners) {
  await awsJson(aws, "DynamoDB_20120810.CreateTable", {
    TableName,
    KeySchema: [{ AttributeName: "leaseKey", KeyType: "HASH" }],
    AttributeDefinitions: [{ AttributeName: "leaseKey", AttributeType: "S" }],
    BillingMode: "PAY_PER_REQUEST",
    Tags: [{ Key: "tern:stream", Value: stream }],
  });
  for (const [shard, owner] of owners.entries()) {
    const Item = {
      leaseKey: { S: `shardId-00000000000${shard}` },
      checkpoint: { S: "TRIM_HORIZON" },
      leaseOwner: { S: owner },
    };
    await awsJson(aws, "DynamoDB_20120810.PutItem", { TableName, Item });
  }
}
