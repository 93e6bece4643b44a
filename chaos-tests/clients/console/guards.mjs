// What a node refuses, whoever asks: cases of door.test.mjs.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import { site } from "./fronts.mjs";
import { nodes, sqs, test, unique, until } from "./harness.mjs";

const node = nodes.at(-1);
const status = async (answer) => (await answer).status;

/** In the page: the ways in which it can have the browser ask a URL. */
async function ask({ url, body }) {
  const add = (tag, properties) => document.body.appendChild(Object.assign(document.createElement(tag), properties));
  const loaded = (element) => new Promise((done) => Object.assign(element, { onload: done, onerror: done }));
  const target = add("iframe", { name: url });
  const form = add("form", { action: url, method: "POST", enctype: "text/plain", target: url });
  form.append(add("input", { name: `${body.slice(0, -1)},"x":"`, value: '"}' }));
  form.submit();
  await Promise.allSettled([
    loaded(target),
    loaded(add("img", { src: url })),
    loaded(add("iframe", { src: url })),
    fetch(url, { method: "POST", mode: "no-cors", body }),
    fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body }),
  ]);
}

test("pages of other origins are refused on every port", { control: true }, async ({ t, page, open, tolerate }) => {
  tolerate(/./);
  const name = unique("foreign");
  const body = JSON.stringify({ QueueName: name });
  const calls = [`${node.console}api/CreateQueue`, `${node.aws}/?Action=CreateQueue&QueueName=${name}`];
  const port = await site(t);
  const statuses = new Set();
  page.on("response", (answer) => new URL(answer.url()).port === `${port}` || statuses.add(answer.status()));
  for (const host of ["other.example", "127.0.0.1"]) {
    await open("", `http://${host}:${port}/`);
    for (const url of [...calls, node.console]) await page.evaluate(ask, { url, body });
  }
  assert.deepEqual([...statuses].sort(), [403, 405]);

  for (const host of [node.grpc, `127.0.0.1:${node.peerPort}`, `127.0.0.1:${node.raftPort}`]) {
    await assert.rejects(
      page.evaluate((url) => fetch(url, { method: "POST", mode: "no-cors" }), `http://${host}/`),
      /Failed to fetch/,
    );
    // With TLS a browser speaks HTTP/2 there: plain text at once, and gRPC only if its question is granted.
    const connection = http2.connect(`http://${host}`);
    t.after(() => connection.destroy());
    for (const head of [{ ":method": "POST", "content-type": "text/plain" }, { ":method": "OPTIONS" }]) {
      const [answer] = await once(
        connection.request({ ":path": "/tern.sqs.Sqs/CreateQueue", ...head }).end(),
        "response",
      );
      assert.deepEqual([answer[":status"], answer["access-control-allow-origin"]], [415, undefined]);
    }
  }

  const rebound = [];
  for (const url of calls.map((call) => call.replace("127.0.0.1", "rebound.example"))) {
    await open("/health/live", url);
    const request = {
      method: "POST",
      headers: { "content-type": "application/json", "x-forwarded-host": "localhost" },
      body,
    };
    rebound.push(await page.evaluate(async (words) => (await fetch(...words)).status, [url, request]));
  }
  assert.deepEqual(rebound, [421, 403]);
  await assert.rejects(sqs.getQueueUrl({ QueueName: name }), { name: "QueueDoesNotExist" });
  // The same calls work for those who may make them.
  await node.api("CreateQueue", { QueueName: name });
  assert.equal((await once(http.get(calls[1]), "response"))[0].resume().statusCode, 200);
});

test("answers have their headers, and requests their limits", async ({ t }) => {
  const file = await fetch(node.admin);
  assert.equal(file.url, node.console);
  assert.equal(file.headers.get("content-encoding"), "gzip");
  const answers = [
    [200, file],
    [304, fetch(node.console, { headers: { "if-none-match": file.headers.get("etag") } })],
    [404, fetch(`${node.console}none.js`)],
    [404, fetch(`${node.console}..%2fconsole%2findex.html`)],
    [200, node.post("sqs.ListQueues")],
    [404, node.post("ReceiveMessage")],
    [403, node.post("ListQueues", {}, { origin: "" })],
    [403, node.post("ListQueues", {}, { origin: "null" })],
    [403, node.post("ListQueues", {}, { origin: node.aws })],
    [403, node.post("ListQueues", {}, { "sec-fetch-site": "same-site" })],
    [415, node.post("ListQueues", {}, { "content-type": "text/plain" })],
    [400, node.post("ListQueues", [])],
    [400, node.post("ListQueueFigures", { sort: "COLOUR" })],
    [413, node.post("SignIn", { secret: "x".repeat(17_000) })],
  ];
  for (const [expected, coming] of answers) {
    const { status, headers, url } = await coming;
    assert.equal(status, expected, url);
    assert.match(
      headers.get("content-security-policy"),
      /^default-src 'none'.*frame-ancestors 'none'.*trusted-types 'none'$/,
    );
    assert.equal(headers.get("x-content-type-options"), "nosniff");
    assert.equal(headers.get("cache-control"), url === node.console ? "no-cache" : "no-store");
    assert.equal(headers.get("access-control-allow-origin"), null);
  }

  const headers = { origin: node.admin, "content-type": "application/json", expect: "100-continue" };
  const slow = Array.from({ length: 64 }, () =>
    http.request(`${node.console}api/GetSession`, { method: "POST", headers }).on("error", () => {}),
  );
  const hangUp = () => slow.map((request) => request.destroy());
  t.after(hangUp);
  await Promise.all(slow.map((request) => Promise.race([once(request, "continue"), once(request, "response")])));
  assert.equal(await status(node.post("GetSession")), 429);
  assert.match(await (await fetch(`${node.admin}/metrics`)).text(), /operation="ListQueueFigures"/);
  hangUp();
  await until(() => node.api("GetSession"));
});
