// The way in: proxies, modes and sign-in.
import assert from "node:assert/strict";
import { after } from "node:test";
import "./guards.mjs";
import { certified, forward, nginx, site } from "./fronts.mjs";
import { axe, nodes, picture, test, unique, until } from "./harness.mjs";
import { Cluster } from "./nodes.mjs";
import { button, signIn } from "./steps.mjs";

const OWNER = { accessKey: "test", secret: "test" };
const BODY = "one tea, please";
const heading = (page, name) => page.getByRole("heading", { level: 1, name }).waitFor();
const status = async (answer) => (await answer).status;

let closed;
after(() => closed?.tell("close"));

/** As many closed nodes as there are shared ones. */
async function closedNodes() {
  closed ??= await new Cluster().tell(
    "found",
    nodes.length,
    "--access=closed",
    "--root-access-key=test",
    "--root-secret-key=test",
    "--cluster-name=kitchen",
    "--audit-data",
  );
  return closed.nodes;
}

/** A key that may only read, as soon as all nodes know it. */
async function reader(all, policy = ["--policy", "TernReadOnly"]) {
  const name = unique("reader");
  await all[0].tern("user", "create", name, ...policy);
  const printed = await all[0].tern("key", "create", "--user", name);
  for (const node of all) await node.tern("key", "list");
  return { name, accessKey: /KEY_ID=(\S+)/.exec(printed)[1], secret: /ACCESS_KEY=(\S+)/.exec(printed)[1] };
}

const cookieOf = async (context) => ({
  cookie: (await context.cookies()).map(({ name, value }) => `${name}=${value}`).join("; "),
});

/** A queue with a message, and a topic of the same name that feeds it. */
async function shop({ sqs, sns }) {
  const name = unique("orders");
  const { QueueUrl } = await sqs.createQueue({ QueueName: name });
  await sqs.sendMessage({ QueueUrl, MessageBody: BODY });
  const { TopicArn } = await sns.createTopic({ Name: name });
  await sns.subscribe({ TopicArn, Protocol: "sqs", Endpoint: TopicArn.replace("sns", "sqs") });
  return { name, QueueUrl, TopicArn };
}

/** Goes to every screen, and waits for something that only the node can tell. */
async function tour(page, name, atEach) {
  const stops = [
    ["", /partitions/i],
    ["queues", name],
    [`queues/${name}`, /, leader /],
    [`queues/${name}/settings`, /visibility/i],
    [`queues/${name}/access`, /access policy|are hidden/i],
    [`queues/${name}/connect`, `:${name}`],
    ["topics", name],
    [`topics/${name}`, /all messages/i],
    ["topology", name],
    ["cluster", "Production checklist"],
  ];
  for (const [route, text] of stops) {
    await page.goto(new URL(`#/${route}`, page.url()).href);
    await page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
    await atEach?.(route);
  }
}

async function noActIsOffered(page, name) {
  const act =
    /^(Create |Send|Publish|Subscribe|Unsubscribe|Purge|Delete(?!d)|Redrive|Drain|Remove|Add|Change|Save|Edit)/;
  await tour(page, name, async (route) => {
    const offered = page.getByRole("button", { name: act }).or(page.getByRole("link", { name: act }));
    assert.deepEqual(await offered.allTextContents(), [], route);
    for (const menu of (await page.locator("main [popovertarget]").all()).slice(0, 2)) {
      await menu.click();
      assert.deepEqual(await offered.allTextContents(), [], `a menu of ${route}`);
      await page.keyboard.press("Escape");
    }
  });
}

async function noActIsTaken(node, { QueueUrl, TopicArn }, headers) {
  const request = {
    QueueUrl,
    queueUrl: QueueUrl,
    TopicArn,
    QueueName: "new",
    MessageBody: "x",
    Message: "x",
    numbers: [1],
    to: "nowhere",
    nodeId: "n1",
  };
  for (const act of "CreateQueue SendMessage PurgeQueue DeleteQueue TakeOut sns.Publish DeleteTopic DrainNode".split(
    " ",
  )) {
    assert.equal(await status(node.post(act, request, headers)), 403, act);
  }
  const { Attributes } = await node.sqs.getQueueAttributes({ QueueUrl, AttributeNames: ["All"] });
  assert.equal(Attributes.ApproximateNumberOfMessages, "1");
}

test("the whole tour works below the path of nginx, behind TLS", {
  control: true,
  context: { ignoreHTTPSErrors: true },
}, async ({ t, page, context, open }) => {
  const all = await closedNodes();
  const { name } = await shop(all[0]);
  const url = await nginx(t, all);
  const outside = [];
  page.on("request", (request) => request.url().startsWith(url) || outside.push(request.url()));
  await open("", url);
  await signIn(page, OWNER);
  await tour(page, name);
  await open(`#/queues/${name}/messages`, url);
  await page.reload();
  await page.getByText(BODY).waitFor();
  assert.match(await page.title(), /kitchen/);
  assert.deepEqual(outside, []);
  const [{ path, secure, httpOnly, sameSite }] = await context.cookies();
  assert.deepEqual([path, secure, httpOnly, sameSite], ["/tools/tern/api", true, true, "Strict"]);
  const audit = all.map((node) => node.log()).join();
  assert.match(audit, /operation=BrowseMessages/);
  assert.doesNotMatch(audit, /operation=(GetOverview|ListQueueFigures|GetSeries)/);
});

test("a key that may only read is offered no act", { control: true, slow: true }, async ({ page, context, open }) => {
  const all = await closedNodes();
  const things = await shop(all[0]);
  await open("", all[0]);
  await signIn(page, await reader(all));
  await noActIsOffered(page, things.name);
  const cookie = await cookieOf(context);
  await noActIsTaken(all[0], things, cookie);
  assert.equal(await status(all[0].post("BrowseMessages", { queueUrl: things.QueueUrl }, cookie)), 403);

  const Policy = JSON.stringify({
    Statement: [{ Effect: "Allow", Principal: "*", Action: "sqs:PurgeQueue", Resource: "*" }],
  });
  await all[0].sqs.setQueueAttributes({ QueueUrl: things.QueueUrl, Attributes: { Policy } });
  const question = { resource: things.TopicArn.replace("sns", "sqs"), actions: ["sqs:PurgeQueue", "sqs:DeleteQueue"] };
  await until(async () => (await all[0].api("May", question, cookie)).allowed.join() === "sqs:PurgeQueue");
  await all[0].api("PurgeQueue", things, cookie);
  assert.match(all[0].log(), new RegExp(`operation=PurgeQueue target=\\S+${things.name} caller=AIDA\\w+ result=done`));
});

test("a user who may not list queues is told which policy is missing, and opens a queue by name", {
  control: true,
}, async ({ page, open, tolerate }) => {
  tolerate(/status of 403/);
  const all = await closedNodes();
  const { name, QueueUrl } = await shop(all[0]);
  const key = await reader(all, []);
  const Policy = JSON.stringify({
    Statement: [
      {
        Effect: "Allow",
        Principal: { AWS: `arn:aws:iam::000000000000:user/${key.name}` },
        Action: "sqs:ReceiveMessage",
        Resource: "*",
      },
    ],
  });
  await all[0].sqs.setQueueAttributes({ QueueUrl, Attributes: { Policy } });
  await open("", all[0]);
  await signIn(page, key);
  await page.getByText("TernReadOnly").waitFor();
  await axe(page);
  await page.getByLabel("Queue name").fill(name);
  await button(page, "Open queue").click();
  await page.getByText(BODY).waitFor();
  for (const [route, what] of Object.entries({ alarms: "alarms", buses: "rules", connectors: "connectors" })) {
    await open(`#/${route}`, all[0]);
    await page.getByText(`You do not have permission to list ${what}`).waitFor();
  }
});

test("the access page lists users, keys and denied requests, and checks a permission", { control: true }, async ({
  page,
  open,
}) => {
  const all = await closedNodes();
  const { name, QueueUrl } = await shop(all[0]);
  const key = await reader(all);
  const last = all.at(-1);
  const cookie = (await last.post("SignIn", { accessKey: key.accessKey, secret: key.secret })).headers.get(
    "set-cookie",
  );
  for (let times = 0; times < 2; times++)
    assert.equal(await status(last.post("PurgeQueue", { QueueUrl }, { cookie: cookie.split(";")[0] })), 403);
  assert.equal(await status(last.post("SignIn", { accessKey: key.accessKey, secret: "wrong" })), 403);
  await last.sqs.receiveMessage({ QueueUrl, VisibilityTimeout: 0 });
  const row = (pattern) =>
    page
      .getByRole("row", { name: new RegExp(pattern) })
      .first()
      .waitFor();
  const tab = (label) => page.getByRole("link", { name: label, exact: true }).click();

  await open("#/access", all[0]);
  await signIn(page, OWNER);
  await row(`${key.name} TernReadOnly`);
  await picture(page, "access-users");
  await tab("Access keys");
  await row(`${key.accessKey} ${key.name} Active`);
  assert.ok(!(await page.content()).includes(key.secret));
  await tab("Denied requests");
  await row(`user/${key.name} .* sqs:PurgeQueue .*${name} no policy of the caller allows it ${last.id} 2`);
  await row(`Not authenticated ${key.accessKey} .* SignatureDoesNotMatch`);
  await axe(page);
  await picture(page, "access-denied");
  await tab("Check permissions");
  await page.getByLabel("User or ARN").fill(key.name);
  await page.getByLabel("Queue, topic or ARN").fill(name);
  for (const [action, answer] of [
    ["sqs:PurgeQueue", "Denied"],
    ["sqs:GetQueueAttributes", "Allowed"],
  ]) {
    await page.getByLabel("Action", { exact: true }).fill(action);
    await button(page, "Check").click();
    await page.getByRole("alert").getByText(answer, { exact: true }).waitFor();
  }
  await page.getByText("Decided by: TernReadOnly").waitFor();

  await tab("Cluster");
  assert.match(
    await page.getByRole("region", { name: "Production checklist" }).textContent(),
    /Authentication is required.*stored unencrypted.*--master-key-file/,
  );
  await open(`#/queues/${name}`, all[0]);
  await row(`Producer root test 127.0.0.1 aws-sdk-js.* ${all[0].id} 1`);
  await row(`Consumer root test 127.0.0.1 aws-sdk-js.* ${last.id} 1`);
  await picture(page, "queue-clients", { fullPage: true });
});

test("a session works on all nodes and through a forwarded port, and ends with its key", { control: true }, async ({
  t,
  page,
  context,
  open,
  tolerate,
}) => {
  tolerate(/status of 403.*SignIn/, /status of 401/);
  const all = await closedNodes();
  const key = await reader(all);
  assert.deepEqual(Object.keys(await all[0].api("GetSession")), ["mode", "closed", "clusterName", "ready", "reason"]);
  await open("#/queues", all[0].console.replace("127.0.0.1", "plain.example"));
  await heading(page, "Signing in needs HTTPS");
  assert.equal(await page.getByLabel("Secret access key").count(), 0);
  await picture(page, "sign-in-without-tls");
  const fromThere = { origin: "http://plain.example", "sec-fetch-site": "same-origin" };
  const plain = await all[0].post("SignIn", { accessKey: key.accessKey, secret: key.secret }, fromThere);
  assert.match((await plain.json()).message, /needs HTTPS or localhost/);
  await open("#/queues", all[0].console);
  await signIn(page, { ...key, secret: "wrong" });
  const ofNobody = await (await all[0].post("SignIn", { accessKey: key.secret, secret: "wrong" })).json();
  await page.getByRole("alert").getByText(ofNobody.message).waitFor();
  await picture(page, "sign-in-refused");

  await open("#/queues", await forward(t, all[0]));
  await signIn(page, key);
  await button(page, `Signed in as ${key.name}`).click();
  await page.getByText("Sign out").click();
  await heading(page, "Sign in");
  assert.deepEqual(await context.cookies(), []);
  await signIn(page, key);
  await heading(page, "Queues");
  for (const node of all) {
    await open("#/topics", await forward(t, node));
    await heading(page, "Topics");
  }
  assert.ok(!(JSON.stringify(await context.storageState()) + all[0].log()).includes(key.secret));
  assert.match(all[0].log(), new RegExp(`access=signed-in caller=\\S+${key.name}`));

  const cookie = await cookieOf(context);
  await all[0].tern("key", "disable", key.accessKey);
  for (const node of all) await until(async () => (await status(node.post("GetOverview", {}, cookie))) === 401);
  await page.evaluate(() => location.assign("#/queues"));
  await heading(page, "Sign in");
  await page.getByText("Your session has ended.").waitFor();
});

test("an open cluster beyond loopback shows figures, and no secrets", { control: true }, async ({
  t,
  page,
  open,
  startCluster,
}) => {
  const [node] = (await startCluster(nodes.length, "--host=0.0.0.0", "--access=open", "--console-host=ops.example"))
    .nodes;
  const things = await shop(node);
  const { QueueUrl, TopicArn } = things;
  await node.sqs.addPermission({
    QueueUrl,
    Label: "sesame",
    AWSAccountIds: ["111111111111"],
    Actions: ["SendMessage"],
  });
  await node.sns.subscribe({
    TopicArn,
    Protocol: "http",
    Endpoint: `http://127.0.0.1:${await site(t)}/sesame?token=sesame`,
  });
  await open("", node.console.replace("127.0.0.1", "ops.example"));
  await noActIsOffered(page, things.name);
  await noActIsTaken(node, things);
  const request = { ...things, queueUrl: QueueUrl, topicArn: TopicArn, AttributeNames: ["All"] };
  for (const look of "DescribeAccess CheckAccess ListDeniedRequests BrowseMessages TestPublish ListSubscriptions GetSubscriptionAttributes ListQueueTags".split(
    " ",
  )) {
    assert.equal(await status(node.post(look, request)), 403, look);
  }
  for (const figures of ["GetOverview", "GetQueueAttributes", "ListSubscriptionFigures", "GetTopology"]) {
    assert.doesNotMatch(JSON.stringify(await node.api(figures, request)), /sesame/);
  }
  assert.equal((await node.api("GetSeries", request)).clients, undefined);
  await open(`#/topics/${things.name}`, page.url());
  await page.getByText("(hidden)").first().waitFor();
});

test("read-only shows messages and takes no act, and off shows nothing", { control: true, slow: true }, async ({
  page,
  open,
  prepareCluster,
}) => {
  const all = (await prepareCluster(nodes.length)).nodes;
  for (const each of all) await each.launch("--console=read-only");
  const [node] = all;
  await node.ready();
  const things = await shop(node);
  await open(`#/queues/${things.name}/messages`, node);
  await page.getByText(BODY).waitFor();
  assert.equal(await button(page, "Send").count(), 0);
  await noActIsOffered(page, things.name);
  await noActIsTaken(node, things);
  await page.goto("about:blank");
  await node.kill();
  await node.start("--console=off");
  assert.deepEqual([await status(fetch(node.console)), await status(node.post("GetSession"))], [404, 404]);
});

test("before a cluster is founded the page says who is missing, and then goes on", {
  control: true,
  slow: true,
  nodes: 3,
}, async ({ page, open, tolerate, prepareCluster }) => {
  tolerate(/status of 503|net::ERR_/);
  const own = await prepareCluster(3);
  const [first] = own.nodes;
  await first.launch();
  await until(async () => (await status(fetch(`${first.admin}/health/live`))) === 503);
  await open("#/queues", first);
  await page.getByText(/waiting: .*n2.*n3/).waitFor();
  await axe(page);
  await picture(page, "waiting");
  await own.mend();
  await heading(page, "Queues");
});

test("a node with --tls-admin needs no proxy", {
  control: true,
  slow: true,
  context: { ignoreHTTPSErrors: true },
}, async ({ t, page, open, prepareCluster }) => {
  const folder = certified(t);
  const tls = [`--tls-certificate=${folder}/tls.crt`, `--tls-key=${folder}/tls.key`, "--tls-admin"];
  const [node] = (
    await prepareCluster(1, ...tls, "--access=closed", "--root-access-key=test", "--root-secret-key=test")
  ).nodes;
  await node.launch();
  const admin = node.admin.replace("http", "https");
  await until(async () => (await page.request.get(`${admin}/health/ready`)).ok());
  const answer = await open("#/cluster", admin);
  assert.equal(answer.headers()["cross-origin-opener-policy"], "same-origin");
  await signIn(page, OWNER);
  await page.getByText("The next certificate expires in").waitFor();
  assert.match(await page.getByRole("region", { name: "Production checklist" }).textContent(), /Clients must use TLS/);
});
