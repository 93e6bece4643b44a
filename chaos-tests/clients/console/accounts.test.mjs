// One operator and the accounts of teams. Its own account and the team's both have the queues orders and orders-dead.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { SQS } from "@aws-sdk/client-sqs";
import { axe, picture, test, until } from "./harness.mjs";
import { Cluster } from "./nodes.mjs";
import { button, field, link, refreshedUntil, send, signIn, title } from "./steps.mjs";

const TEAM = "111122223333";
const NAMED = `payments (${TEAM})`;
const SECRET = "a-secret-that-only-these-cases-use-0123";
const OWNER = { accessKey: "test", secret: "test" };
const DEVELOPER = { accessKey: "AKIADEVELOPER0000001", secret: SECRET };
const WATCHER = { accessKey: "AKIAWATCHER000000001", secret: SECRET };
const VISITOR = { accessKey: "AKIAVISITOR000000001", secret: SECRET };

const user = ({ accessKey }, ...policies) => ({ policies, keys: [{ id: accessKey, secretFile: "secret" }] });
const ACCESS = {
  policies: {
    visit: {
      Version: "2012-10-17",
      Statement: [{ Effect: "Allow", Action: "tern:ActInAccount", Resource: `arn:aws:iam::${TEAM}:root` }],
    },
    watch: { Version: "2012-10-17", Statement: [{ Effect: "Allow", Action: "tern:DescribeCluster", Resource: "*" }] },
  },
  users: { watcher: user(WATCHER, "TernReadOnly", "watch"), visitor: user(VISITOR, "TernReadOnly", "visit") },
  accounts: {
    [TEAM]: {
      name: "payments",
      callsPerSecond: 500,
      bytesPerSecond: 1 << 20,
      maxBytes: 1 << 30,
      maxStreamBytes: 1 << 29,
      maxResources: 10,
      users: { developer: { ...user(DEVELOPER, "TernFullAccess"), callsPerSecond: 400 } },
      roles: {
        pods: {
          callsPerSecond: 200,
          trust: { Statement: [{ Effect: "Allow", Principal: { AWS: TEAM }, Action: "sts:AssumeRole" }] },
        },
      },
    },
  },
};

const closed = new Cluster();
const folder = mkdtempSync(join(tmpdir(), "accounts-"));
let founded;
after(() => {
  rmSync(folder, { recursive: true });
  return founded && closed.tell("close");
});

function declare(node, access) {
  writeFileSync(join(folder, "secret"), SECRET, { mode: 0o600 });
  writeFileSync(join(folder, "access.json"), JSON.stringify({ format: "tern", access }));
  return node.tern("access", "apply", join(folder, "access.json"));
}

/** Gives the URL of the queue orders. */
async function withDeadLetters(sqs, account, count, body) {
  const dead = await sqs.createQueue({ QueueName: "orders-dead" });
  const deadLetterTargetArn = `arn:aws:sqs:us-east-1:${account}:orders-dead`;
  const RedrivePolicy = JSON.stringify({ deadLetterTargetArn, maxReceiveCount: 1 });
  await send(dead.QueueUrl, count, () => body, sqs);
  return (await sqs.createQueue({ QueueName: "orders", Attributes: { RedrivePolicy } })).QueueUrl;
}

async function found() {
  const flags = ["--access=closed", "--root-access-key=test", "--root-secret-key=test", "--cluster-name=kitchen"];
  const [node] = (await closed.tell("found", 1, ...flags)).nodes;
  await declare(node, ACCESS);
  const team = new SQS({
    endpoint: node.aws,
    region: "us-east-1",
    credentials: { accessKeyId: DEVELOPER.accessKey, secretAccessKey: SECRET },
    useQueueUrlAsEndpoint: false,
  });
  const ownUrl = await withDeadLetters(node.sqs, "000000000000", 3, "of the operator");
  const teamUrl = await withDeadLetters(team, TEAM, 7, "of the team");
  return { node, team, ownUrl, teamUrl };
}

/** A case that begins signed in with a key, at an address. */
function signedIn(name, key, address, body) {
  test(name, { control: true }, async (tools) => {
    founded ??= found();
    const deployment = await founded;
    await tools.open(address, deployment.node);
    await signIn(tools.page, key);
    await body({ ...tools, ...deployment });
  });
}

const row = (page, text) => page.getByRole("row").filter({ hasText: text });
const inTeam = (page) => page.getByText(`You are working in the account ${NAMED}.`).waitFor();

async function look(page, name) {
  for (const [width, colorScheme] of [
    [360, "dark"],
    [1280, "light"],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await picture(page, `views/teams-${name}-${colorScheme}-${width}`, { fullPage: true });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} at ${width}`);
    await axe(page);
  }
}

signedIn("the overview leads to a team's queue, not to one's own of that name", OWNER, "#/", async ({ page }) => {
  const all = page.getByRole("table", { name: "Needs attention" }).getByRole("row").filter({ hasText: "orders-dead" });
  const [theirs, own] = [all.filter({ hasText: NAMED }), all.filter({ hasNotText: NAMED })];
  await refreshedUntil(theirs.getByRole("cell", { name: "7", exact: true }));
  await refreshedUntil(own.getByRole("cell", { name: "3", exact: true }));
  await page.getByText("leaves out 1 other account, with 2 queues and 7 messages.").waitFor();
  await link(own, "View messages").waitFor();
  assert.equal(await link(theirs, "View messages").or(button(theirs, "Redrive")).count(), 0);
  assert.match(await link(page, "View queue").getAttribute("href"), new RegExp(`account=${TEAM}#/queues/orders-dead`));
  await look(page, "overview");

  await button(own, "Actions for orders-dead").click();
  await button(page, "Snooze for 1 day").click();
  await own.waitFor({ state: "detached" });
  await link(theirs, "orders-dead").click();
  await inTeam(page);
  await link(page, "Messages").click();
  await page.reload();
  await page.getByText("of the team").first().waitFor();
  assert.equal(await page.getByText("of the operator").count(), 0);
  await look(page, "queue");
});

signedIn("lists and searches say that they leave other accounts out", OWNER, "#/queues", async ({ page }) => {
  await page.getByText("This list leaves out 1 other account, with 2 queues").waitFor();
  await button(page, "Search").click();
  await page.getByRole("combobox", { name: "Search" }).fill("orders");
  await page.getByRole("dialog").getByText("This search leaves out 1 other account").waitFor();
  await page.keyboard.press("Escape");
  await link(page, "1 other account").click();
  await title(page, "Accounts").waitFor();
});

signedIn("an operator sees usage, works in an account and leaves it", OWNER, "#/accounts", async (tools) => {
  const { page, node, team, ownUrl, teamUrl } = tools;
  await refreshedUntil(row(page, /payments.*orders-dead.*\d of 10.*of 1 GB.*of 512 MB.*of 500.*of 1 MB/));
  await look(page, "accounts");
  await link(page, "payments").click();
  await inTeam(page);
  await link(page, "Queues").click();
  await link(page, "orders").click();
  await button(page, "Send").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText(`account ${NAMED}`).waitFor();
  await dialog.getByRole("textbox", { name: "Body" }).fill("from the guest");
  await button(dialog, "Send").click();
  await button(page, "View message").waitFor();
  await picture(page, "views/teams-dialog");
  await page.keyboard.press("Escape");
  assert.equal((await team.receiveMessage({ QueueUrl: teamUrl })).Messages[0].Body, "from the guest");
  assert.equal((await node.sqs.receiveMessage({ QueueUrl: ownUrl })).Messages, undefined);

  await link(page, "Audit").click();
  await refreshedUntil(row(page, "ActInAccount").first());
  await link(page, "Access").click();
  await link(page, "Open it in your own account").click();
  await row(page, /developer.*400 calls\/s/).waitFor();
  await link(page, "Roles").click();
  await row(page, /pods.*200 calls\/s/).waitFor();

  await tools.open(`?account=${TEAM}#/`, node);
  await link(page, "Leave account").click();
  await title(page, "Accounts").waitFor();
  assert.equal(new URL(page.url()).search, "");
});

signedIn("a guest may do only what its own policies allow", VISITOR, "?account=payments#/queues", async ({ page }) => {
  await inTeam(page);
  await link(page, "orders").click();
  await link(page, "Connect").click();
  await page.getByText(`arn:aws:sqs:us-east-1:${TEAM}:orders`).first().waitFor();
  assert.equal(await button(page, "Send").count(), 0);
});

signedIn("an operator without the permission is told which it lacks", WATCHER, "#/accounts", async (tools) => {
  const { page } = tools;
  tools.tolerate(/status of 40[03].*ListAccounts/);
  await link(page, "payments").click();
  await page.getByRole("alert").getByText("tern:ActInAccount").waitFor();
  await look(page, "refused");
  await tools.open("?account=nobody", tools.node);
  await page.getByText("No account has the ID or name 'nobody'").waitFor();
  await link(page, "Back to your own account").click();
  await title(page, "Accounts").waitFor();
});

signedIn(
  "a team sees only itself, also by an operator's link",
  DEVELOPER,
  `?account=${TEAM}#/accounts`,
  async (tools) => {
    const { page } = tools;
    await row(page, /payments Yours/).waitFor();
    assert.equal(await page.locator("tbody tr").count(), 1);
    assert.equal(await link(page, "Leave account").count(), 0);
  },
);

signedIn("more than 1,000 accounts have pages and a search", OWNER, "#/accounts", async ({ page, node }) => {
  const many = Array.from({ length: 1000 }, (_, at) => [900_000_000_000 + at, { name: `team-${at}` }]);
  await declare(node, { ...ACCESS, accounts: { ...ACCESS.accounts, ...Object.fromEntries(many) } });
  await refreshedUntil(page.getByText("1 to 100 of 1,002"));
  await button(page, "Next").click();
  await page.getByText("101 to 200 of 1,002").waitFor();
  await field(page, "Search by name or ID").fill("team-999");
  await until(async () => (await page.locator("tbody tr").count()) === 1);
  await link(page, "team-999").click();
  await page.getByText("You are working in the account team-999").waitFor();
});
