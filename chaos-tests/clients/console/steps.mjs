// Small steps that the cases of several files share.
import { sqs, until } from "./harness.mjs";

export const button = (within, name) => within.getByRole("button", { name, exact: true });
export const link = (within, name) => within.getByRole("link", { name, exact: true });
export const field = (within, label) => within.getByLabel(label, { exact: true });
export const title = (page, name) => page.getByRole("heading", { level: 1, name, exact: true });
export const said = (page, text) => page.getByRole("status").getByText(text).waitFor();

export async function signIn(page, { accessKey, secret }) {
  await page.getByLabel("Access key ID").fill(accessKey);
  await page.getByLabel("Secret access key").fill(secret);
  await button(page, "Sign in").click();
}

/** Presses the key for a refresh until something is there, which spares waiting for the page's next poll. */
export function refreshedUntil(locator) {
  // A refresh ends the calls under way, so a slow machine is given longer each time.
  let tries = 0;
  return until(async () => {
    if (tries++) await locator.page().keyboard.press("r");
    await locator.waitFor({ timeout: 200 * tries });
    return true;
  });
}

export const attributesOf = async (QueueUrl) =>
  (await sqs.getQueueAttributes({ QueueUrl, AttributeNames: ["All"] })).Attributes;
export const readyIn = async (url) => Number((await attributesOf(url)).ApproximateNumberOfMessages);

export async function send(QueueUrl, count, body = (number) => `message ${number}`, client = sqs) {
  for (let first = 0; first < count; first += 10) {
    const Entries = Array.from({ length: Math.min(10, count - first) }, (_, at) => ({
      Id: `${at}`,
      MessageBody: body(first + at),
    }));
    await client.sendMessageBatch({ QueueUrl, Entries });
  }
}

/** Makes a queue with so many messages, and gives its URL. */
export async function queueWith(QueueName, count, Attributes) {
  const { QueueUrl } = await sqs.createQueue({ QueueName, Attributes });
  await send(QueueUrl, count);
  return QueueUrl;
}

/** A consumer that receives and never deletes, until all messages are dead letters. */
export async function failAll(QueueUrl, client = sqs) {
  while ((await client.receiveMessage({ QueueUrl, MaxNumberOfMessages: 10, VisibilityTimeout: 0 })).Messages?.length);
}
