// The queues, topics and traffic of a small tea shop, for the tour and for the manual's pictures.
import { arnOf, backlogAlarm, scheduleTo } from "./event-steps.mjs";
import { awsJson, leaseTable } from "./leases.mjs";
import { failAll, send } from "./steps.mjs";

const TEAS = ["sencha", "assam", "oolong", "earl-grey", "rooibos"];
const order = (number, currency = "EUR") =>
  JSON.stringify({
    order: 48_210 + number,
    amount: 12.5 + ((number * 37) % 140),
    currency,
    customer: { id: `c-${1000 + ((number * 613) % 9000)}`, country: currency === "EUR" ? "DE" : "CH" },
    items: [{ tea: TEAS[number % TEAS.length], grams: 250 }],
  });

const FEEDS = {
  "new-orders": {
    billing: undefined,
    warehouse: { kind: ["tea", "teaware"] },
    "fraud-review": { amount: [{ numeric: [">", 100] }] },
    mails: undefined,
  },
  shipments: { tracking: undefined, customs: { country: [{ "anything-but": ["DE"] }] } },
  products: { "search-index": undefined, thumbnails: { changed: ["picture"] } },
};
const WITH_DEAD_LETTERS = ["billing", "warehouse", "mails"];

/** Makes them, with 12 dead letters of billing. Gives a function that does one round of business. */
export async function openShop({ sqs, sns, api, aws }) {
  const urls = {};
  const topics = {};
  async function queue(QueueName) {
    const RedrivePolicy = WITH_DEAD_LETTERS.includes(QueueName)
      ? JSON.stringify({ deadLetterTargetArn: await queue(`${QueueName}-dead`), maxReceiveCount: 5 })
      : undefined;
    urls[QueueName] = (
      await sqs.createQueue({ QueueName, Attributes: RedrivePolicy && { RedrivePolicy }, tags: { team: "checkout" } })
    ).QueueUrl;
    return (await sqs.getQueueAttributes({ QueueUrl: urls[QueueName], AttributeNames: ["QueueArn"] })).Attributes
      .QueueArn;
  }
  for (const [Name, queues] of Object.entries(FEEDS)) {
    topics[Name] = (await sns.createTopic({ Name })).TopicArn;
    await Promise.all(
      Object.entries(queues).map(async ([name, filter]) => {
        const Attributes = { RawMessageDelivery: "true", ...(filter && { FilterPolicy: JSON.stringify(filter) }) };
        await sns.subscribe({ TopicArn: topics[Name], Protocol: "sqs", Endpoint: await queue(name), Attributes });
      }),
    );
  }
  await send(urls.billing, 12, (number) => order(number, "CHF"), sqs);
  await failAll(urls.billing, sqs);
  await pageViews(api, aws);
  await automation(api);
  return { urls, trade: (round) => trade({ sqs, sns }, urls, topics, round) };
}

/** A schedule, a bus with a rule, and an alarm. None of them fires. */
async function automation(api) {
  await api("CreateSchedule", scheduleTo("stocktaking", "warehouse", { ScheduleExpressionTimezone: "Europe/Oslo" }));
  await api("CreateEventBus", { Name: "tills" });
  await api("PutRule", {
    Name: "large-refunds",
    EventBusName: "tills",
    EventPattern: '{"detail":{"refund":[{"numeric":[">",100]}]}}',
    putTargets: [{ Id: "1", Arn: arnOf("sqs", "fraud-review") }],
  });
  await api("PutMetricAlarm", backlogAlarm("warehouse", { Threshold: 5000 }));
}

/** A stream with records, a consumer, a delivery stream and a resharding behind it. */
async function pageViews(api, aws) {
  const StreamName = "page-views";
  const view = (at) => JSON.stringify({ page: `/teas/${TEAS[at % TEAS.length]}`, millis: 40 + 7 * at });
  await api("CreateStream", { StreamName, ShardCount: 2, Tags: { team: "web" } });
  for (let at = 0; at < 24; at++) {
    if (at === 16) await api("UpdateShardCount", { StreamName, TargetShardCount: 3, ScalingType: "UNIFORM_SCALING" });
    await api("PutRecord", { StreamName, PartitionKey: `visitor-${at % 7}`, Data: btoa(view(at)) });
  }
  const { stream } = await api("GetStreamStats", { streamName: StreamName });
  await awsJson(aws, "Kinesis_20131202.RegisterStreamConsumer", { StreamARN: stream.arn, ConsumerName: "analytics" });
  await leaseTable(aws, "recommendations", StreamName, ["worker-a", "worker-b"]);
  const RoleARN = "arn:aws:iam::000000000000:role/firehose";
  await awsJson(aws, "Firehose_20150804.CreateDeliveryStream", {
    DeliveryStreamName: "page-view-archive",
    DeliveryStreamType: "KinesisStreamAsSource",
    KinesisStreamSourceConfiguration: { KinesisStreamARN: stream.arn, RoleARN },
    ExtendedS3DestinationConfiguration: { BucketARN: "arn:aws:s3:::archive", RoleARN },
  });
}

/** Nobody makes thumbnails. */
async function trade({ sqs, sns }, urls, topics, round) {
  const text = (StringValue, DataType = "String") => ({ DataType, StringValue });
  for (const [place, TopicArn] of Object.values(topics).entries()) {
    const PublishBatchRequestEntries = Array.from(
      { length: Math.round(7 - place + 3 * Math.sin(round / 5 + place)) },
      (_, at) => ({
        Id: `${at}`,
        Message: order(10 * round + at),
        MessageAttributes: {
          kind: text("tea"),
          amount: text(`${at * 30}`, "Number"),
          country: text(at ? "DE" : "CH"),
          changed: text("picture"),
        },
      }),
    );
    await sns.publishBatch({ TopicArn, PublishBatchRequestEntries });
  }
  const served = Object.entries(urls).filter(([name]) => !/-dead|thumbnails/.test(name));
  await Promise.all(
    served.map(async ([, QueueUrl]) => {
      const { Messages = [] } = await sqs.receiveMessage({ QueueUrl, MaxNumberOfMessages: 8 });
      const Entries = Messages.map(({ ReceiptHandle }, at) => ({ Id: `${at}`, ReceiptHandle }));
      if (Entries.length) await sqs.deleteMessageBatch({ QueueUrl, Entries });
    }),
  );
}
