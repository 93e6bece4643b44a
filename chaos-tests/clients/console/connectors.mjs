// Connectors: which destination is dead and why, on their page, in the topology and on the overview.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { axe, nodes, picture, sqs, test, unique, until } from "./harness.mjs";
import { awsJson } from "./leases.mjs";
import { link, refreshedUntil, title } from "./steps.mjs";

const MARKUP = "<img src=x onerror=alert(1)>";
const ROLE = "arn:aws:iam::000000000000:role/firehose";
const [{ aws, tern }] = nodes;

const row = (page, table, name) =>
  page.getByRole("table", { name: table }).getByRole("row").filter({ hasText: name }).first();
const note = (ofRow) => ofRow.locator("+ tr .cell-note");
const firehose = (action, request) => awsJson(aws, `Firehose_20150804.${action}`, request);

async function look(page, name) {
  await picture(page, `views/dead-destination-${name}`, { fullPage: true });
  await axe(page);
}

/** A web server whose paths are functions and endpoints of Firehose. Those that begin with /dead fail until it is revived. */
async function destinations(t) {
  const state = { dead: true, calls: [] };
  const server = createServer((request, response) => {
    const fails = state.dead && request.url.startsWith("/dead");
    const requestId = request.headers["x-amz-firehose-request-id"];
    request.resume().on("end", () => {
      state.calls.push(request.url);
      response.writeHead(fails ? 503 : 200, { "content-type": "application/json" });
      response.end(JSON.stringify({ requestId, timestamp: Date.now(), ...(fails && { errorMessage: MARKUP }) }));
    });
  });
  await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
  t.after(() => server.close().closeAllConnections());
  return Object.assign(state, { url: `http://127.0.0.1:${server.address().port}` });
}

async function deliveryStream(t, DeliveryStreamName, Url) {
  await firehose("CreateDeliveryStream", {
    DeliveryStreamName,
    HttpEndpointDestinationConfiguration: {
      EndpointConfiguration: { Url },
      BufferingHints: { SizeInMBs: 1, IntervalInSeconds: 0 },
      RetryOptions: { DurationInSeconds: 7200 },
      S3Configuration: { BucketARN: "arn:aws:s3:::errors", RoleARN: ROLE },
    },
  });
  t.after(() => firehose("DeleteDeliveryStream", { DeliveryStreamName }));
  await firehose("PutRecord", { DeliveryStreamName, Record: { Data: btoa("tea") } });
}

// It has no request rejected, because that would raise an alert on the shared nodes.
test("a webhook shows its traffic, its place, and what is wrong with it", { control: true }, async ({ page, open }) => {
  const name = unique("uploads");
  const { QueueUrl } = await sqs.createQueue({ QueueName: name });
  const { token } = JSON.parse(await tern("webhook", "create", name, "--queue", name, "--output", "json"));
  const post = async (body, given = token) =>
    (
      await fetch(new URL(`/hooks/${name}`, aws), {
        method: "POST",
        headers: { authorization: `Bearer ${given}` },
        body,
      })
    ).status;

  assert.equal(await post("tea", "wrong"), 401);
  await open(`#/connectors?find=${name}`);
  await refreshedUntil(row(page, "Webhooks", name).getByText("Wrong token"));
  assert.equal(await post("tea"), 200);
  await refreshedUntil(row(page, "Webhooks", name).getByText("Active"));

  await open(`#/topology?around=arn:aws:sqs:us-east-1:000000000000:${name}`);
  await page.locator(".topo-connector", { hasText: name }).waitFor();
  await page.keyboard.press("/");
  await page.getByRole("combobox").fill(name);
  await page.getByRole("option", { name: `${name} Webhook` }).click();
  await title(page, name).waitFor();
  await sqs.deleteQueue({ QueueUrl });
  await refreshedUntil(page.getByText("Target missing"));
  assert.ok(!(await page.content()).includes(token));
  await tern("webhook", "delete", name);
  await refreshedUntil(page.getByText("Resource not found"));
});

test("a dead destination is named with its error, and delays no other", { slow: true }, async ({ t, page, open }) => {
  const [web, dead, alive] = [await destinations(t), unique("dead"), unique("alive")];
  await deliveryStream(t, dead, `${web.url}/dead`);
  await until(() => web.calls.includes("/dead"));
  await deliveryStream(t, alive, `${web.url}/alive`);

  await open("#/connectors");
  await refreshedUntil(note(row(page, "Delivery streams", dead)).getByText(/503/));
  assert.match(await row(page, "Delivery streams", dead).innerText(), /Failing.*Direct put.*\/dead\s+1\s/s);
  await refreshedUntil(row(page, "Delivery streams", alive).locator("time"));
  assert.match(await row(page, "Delivery streams", alive).innerText(), /Active.*\/alive\s+0\s/s);
  await look(page, "list");

  await open("#/topology");
  await page
    .locator(".topo-row", { hasText: `${web.url}/dead` })
    .locator(".bad", { hasText: dead })
    .waitFor();
  await look(page, "topology");
  await open("#/");
  await row(page, "Needs attention", dead)
    .getByText(/Delivery stream to .*\/dead is failing. .*503/)
    .waitFor();
  assert.equal(await row(page, "Needs attention", alive).count(), 0);
  await look(page, "overview");
  await link(page, dead).click();
  await page.getByText(MARKUP).first().waitFor();
  assert.equal(await page.locator("main img").count(), 0);
  await look(page, "details");

  web.dead = false;
  await refreshedUntil(page.getByText("Active", { exact: true }));
  await page.getByText("Last error").waitFor();
});

test("a function that fails is shown with its queue and its backlog", { slow: true }, async ({ t, page, open }) => {
  const [web, name] = [await destinations(t), unique("jobs")];
  const { QueueUrl } = await sqs.createQueue({ QueueName: name, Attributes: { VisibilityTimeout: "1" } });
  const mappings = new URL("/2015-03-31/event-source-mappings", aws);
  const created = await fetch(mappings, {
    method: "POST",
    body: JSON.stringify({
      EventSourceArn: `arn:aws:sqs:us-east-1:000000000000:${name}`,
      FunctionName: `${web.url}/dead`,
    }),
  });
  const { UUID } = await created.json();
  t.after(() => fetch(`${mappings}/${UUID}`, { method: "DELETE" }));
  await sqs.sendMessage({ QueueUrl, MessageBody: "tea" });

  await open(`#/connectors?find=${name}`);
  const mapping = row(page, "Event source mappings", name);
  await refreshedUntil(note(mapping).getByText(/503/));
  assert.match(await mapping.innerText(), /Failing.*\/dead\s+1\s/s);
  await mapping.getByRole("link").first().click();
  await page.getByText(UUID, { exact: true }).waitFor();

  web.dead = false;
  await refreshedUntil(page.getByText("Active", { exact: true }));
  await link(page, name).click();
  await title(page, name).waitFor();
  await row(page, "Consuming connectors", name).getByText("Active").waitFor();
  await link(page, "Show in topology").click();
  await link(page.locator(".topo-row", { hasText: `${web.url}/dead` }), "mapping").waitFor();
});
