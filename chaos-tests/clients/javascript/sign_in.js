// Sends one message with the key "test". Says "sent", or what was thrown and the error's code.
// Usage: node sign_in.js JAVASCRIPT_SQS|JAVASCRIPT_SNS <endpoint> <secret>
import { SNS } from "@aws-sdk/client-sns";
import { SQS } from "@aws-sdk/client-sqs";

const [client, endpoint, secretAccessKey] = process.argv.slice(2);
const settings = { endpoint, region: "us-east-1", credentials: { accessKeyId: "test", secretAccessKey } };
const body = "one tea + milk, 100% für dich";
try {
  if (client === "JAVASCRIPT_SQS") {
    await new SQS(settings).sendMessage({ QueueUrl: `${endpoint}/000000000000/signed`, MessageBody: body });
  } else {
    await new SNS(settings).publish({ TopicArn: "arn:aws:sns:us-east-1:000000000000:signed", Message: body });
  }
  console.log("sent");
} catch (refusal) {
  console.log(refusal.constructor.name, refusal.Code ?? refusal.name);
}
