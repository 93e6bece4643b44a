import assert from "node:assert/strict";
import { test } from "node:test";
import { endOf } from "../src/screens/connectors/model";

test("the ends of a connector have short names, and those in the cluster have links", () => {
  const shown = (address: string) => [endOf(address).name, endOf(address).href];
  assert.deepEqual(shown("arn:aws:sqs:us-east-1:000000000000:orders"), ["orders", "#/queues/orders"]);
  assert.deepEqual(shown("arn:aws:kinesis:us-east-1:000000000000:stream/clicks/consumer/all:17"), [
    "clicks",
    "#/streams/clicks",
  ]);
  assert.deepEqual(shown("arn:aws:lambda:us-east-1:000000000000:function:resize:live"), ["resize:live", undefined]);
  for (const [service, resource, page] of [
    ["events", "rule/large", "#/buses/default/large"],
    ["events", "rule/shop/large", "#/buses/shop/large"],
    ["scheduler", "schedule/consumer/nightly", "#/schedules/consumer/nightly"],
    ["cloudwatch", "alarm:a/consumer/b:c?", "#/alarms/a%2Fconsumer%2Fb%3Ac%3F"],
  ])
    assert.equal(endOf(`arn:aws:${service}:us-east-1:000000000000:${resource}`).href, page);
  assert.deepEqual(shown("arn:aws:s3:::archive"), ["s3://archive", undefined]);
  assert.deepEqual(shown("http://resize.example:8080/"), ["http://resize.example:8080/", undefined]);
});
