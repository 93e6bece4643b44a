// sqs-consumer with its default settings, for the soak. Prints each body, and ends with its input.
// Usage: node consumer_soak.js <endpoint> <queue URL>
import { SQSClient } from "@aws-sdk/client-sqs";
import { Consumer } from "sqs-consumer";

const [endpoint, queueUrl] = process.argv.slice(2);
const consumer = Consumer.create({
  queueUrl,
  sqs: new SQSClient({
    endpoint,
    region: process.env.AWS_REGION,
    credentials: {
      accessKeyId: process.env.AWS_ACCESS_KEY_ID,
      secretAccessKey: process.env.AWS_SECRET_ACCESS_KEY,
    },
  }),
  handleMessage: async (message) => {
    process.stdout.write(`${message.Body}\n`);
    return message;
  },
});
consumer.on("error", (error) => process.stderr.write(`${error.message}\n`));
consumer.start();
process.stdin.on("end", () => process.exit(0)).resume();
