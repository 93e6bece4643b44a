// What a web page does in a browser; PageTest bundles it, serves it and reads its report. The part
// after the # says what to try: "strange" is a page that was never invited, "sdk" one that was.
import { SQS } from "@aws-sdk/client-sqs";

const PATIENCE_MILLIS = 15000;

function within(work) {
  const late = new Promise((resolve) => setTimeout(() => resolve("late"), PATIENCE_MILLIS));
  return Promise.race([work, late]);
}

function inPage(element) {
  const ended = new Promise((resolve) => {
    element.onload = () => resolve("loaded");
    element.onerror = () => resolve("error");
  });
  document.body.append(element);
  return within(ended);
}

function image(url) {
  return inPage(Object.assign(new Image(), { src: url }));
}

function frame(url) {
  return inPage(Object.assign(document.createElement("iframe"), { src: url }));
}

function form(url, fields) {
  const target = Object.assign(document.createElement("iframe"), { name: `f${Math.random()}` });
  const sent = Object.assign(document.createElement("form"), {
    action: url, method: "post", target: target.name });
  for (const [name, value] of Object.entries(fields)) {
    sent.append(Object.assign(document.createElement("input"), { name, value }));
  }
  const ended = inPage(target);
  document.body.append(sent);
  sent.submit();
  return ended;
}

function call(url, options) {
  return within(fetch(url, options).then((answer) => answer.type, (error) => error.name));
}

function socket(url) {
  return within(new Promise((resolve) => {
    const opened = new WebSocket(url.replace("http:", "ws:"));
    opened.onopen = () => resolve("open");
    opened.onclose = () => resolve("closed");
  }));
}

async function strange(base, QueueUrl) {
  const send = (MessageBody) => ({ Action: "SendMessage", QueueUrl, MessageBody });
  const query = (fields) => `${base}/?${new URLSearchParams(fields)}`;
  const json = { method: "POST", body: JSON.stringify({ QueueUrl, MessageBody: "json" }) };
  const target = { "X-Amz-Target": "AmazonSQS.SendMessage", "Content-Type": "application/x-amz-json-1.0" };
  const purge = { Action: "PurgeQueue", QueueUrl };
  const receive = { Action: "ReceiveMessage", QueueUrl };
  const tried = {
    image: image(query(send("image"))),
    frame: frame(query(purge)),
    form: form(`${base}/`, send("form")),
    formPurges: form(`${base}/`, purge),
    simple: call(`${base}/`, { method: "POST", mode: "no-cors", body: new URLSearchParams(send("simple")) }),
    simpleJson: call(`${base}/`, { ...json, mode: "no-cors" }),
    get: call(query(receive), { mode: "no-cors" }),
    readable: call(query(receive), {}),
    preflighted: call(`${base}/`, { ...json, headers: target }),
    socket: socket(query(purge)),
  };
  const ended = await Promise.all(Object.values(tried));
  return Object.fromEntries(Object.keys(tried).map((name, i) => [name, ended[i]]));
}

async function sdk(endpoint) {
  const sqs = new SQS({ endpoint, region: "us-east-1", credentials: { accessKeyId: "dummy", secretAccessKey: "dummy" } });
  const { QueueUrl } = await sqs.createQueue({ QueueName: "from-a-page" });
  await sqs.sendMessage({ QueueUrl, MessageBody: "one tea, please" });
  const { Messages } = await sqs.receiveMessage({ QueueUrl, WaitTimeSeconds: 5 });
  await sqs.deleteMessage({ QueueUrl, ReceiptHandle: Messages[0].ReceiptHandle });
  const error = await sqs.getQueueUrl({ QueueName: "none" }).catch((thrown) => thrown);
  return { body: Messages[0].Body, error: error.name, requestId: error.$metadata.requestId };
}

const [what, ...words] = location.hash.slice(1).split("|").map(decodeURIComponent);
async function strangeToAll([queue, ...bases]) {
  const ended = [];
  for (const base of bases) {
    ended.push(await strange(base, queue));
  }
  return ended;
}

const work = what === "sdk" ? sdk(words[0]) : strangeToAll(words);
const report = await work.catch((error) => ({ failed: String(error) }));
await fetch("/report", { method: "POST", body: JSON.stringify(report) });
