// The list of queues, a queue's settings, and the acts that cannot be undone. Run by overview.test.mjs.
import assert from "node:assert/strict";
import { arnOf, conflicts, finish } from "./event-steps.mjs";
import { axe, nodes, sqs, test, unique, until } from "./harness.mjs";
import {
  attributesOf,
  button,
  failAll,
  field,
  link,
  queueWith,
  readyIn,
  refreshedUntil,
  said,
  title,
} from "./steps.mjs";

/** Runs the work for 0 to count - 1, fifty side by side. */
async function sideBySide(count, work) {
  const results = [];
  while (results.length < count)
    results.push(
      ...(await Promise.all(
        Array.from({ length: Math.min(50, count - results.length) }, (_, at) => work(results.length + at)),
      )),
    );
  return results;
}

async function withDeadLetters(name, count) {
  const dead = await queueWith(`${name}-dead`, 0);
  const RedrivePolicy = JSON.stringify({
    deadLetterTargetArn: (await attributesOf(dead)).QueueArn,
    maxReceiveCount: 1,
  });
  const source = await queueWith(name, count, { RedrivePolicy });
  await failAll(source);
  await until(async () => (await readyIn(dead)) === count);
  return { source, dead };
}

test("2,000 queues are sorted on all pages, and found by a part of the name", { slow: true }, async ({
  t,
  page,
  open,
}) => {
  const stem = unique("many");
  const waiting = Array.from({ length: 2000 }, (_, number) => (number % 7 ? 0 : 1 + (number % 10)));
  const urls = await sideBySide(2000, (number) => queueWith(`${stem}-n${number}`, waiting[number]));
  const began = performance.now();
  await open(`#/queues?find=${stem}`);
  await page.getByRole("table").waitFor();
  t.diagnostic(`the list took ${Math.round(performance.now() - began)} ms`);
  await button(page, "Not empty").click();
  await refreshedUntil(page.getByText(`1 to 100 of ${waiting.filter(Boolean).length}`));
  await button(page, "All").click();
  await button(page, "Ready").click();
  waiting.sort((a, b) => b - a);
  const seen = new Set();
  while (seen.size < 2000) {
    if (seen.size) await button(page, "Next").click();
    await until(async () => {
      const rows = await page
        .locator("tbody tr")
        .evaluateAll((all) => all.map((row) => [row.querySelector("a").text, Number(row.cells[2].textContent)]));
      assert.deepEqual(
        rows.map(([name, ready]) => seen.has(name) || ready),
        waiting.slice(seen.size, seen.size + 100),
      );
      return rows.map(([name]) => seen.add(name));
    });
  }
  await page.getByRole("searchbox").fill("-N1234");
  await until(async () => String(await page.locator("tbody .name").allTextContents()) === `${stem}-n1234`);
  await sideBySide(2000, (number) => sqs.deleteQueue({ QueueUrl: urls[number] }));
});

test("a purge needs the queue's name and the button, and is audited", { control: true }, async ({ page, open }) => {
  const name = unique("purged");
  const url = await queueWith(name, 3);
  const asked = [];
  page.on("request", (request) => request.url().endsWith("PurgeQueue") && asked.push(request));
  await open(`#/queues/${name}`);
  await button(page, "More").click();
  await button(page, "Purge").click();
  const confirm = button(page, `Permanently delete 3 messages from ${name}`);
  await button(page, "Cancel").and(page.locator(":focus")).waitFor();
  for (const typed of ["purged", name.toUpperCase(), name]) {
    await page.getByLabel("to confirm").fill(typed);
    await page.keyboard.press("Enter");
    assert.equal(await confirm.isEnabled(), typed === name);
  }
  assert.deepEqual([await readyIn(url), asked.length], [3, 0]);
  await confirm.click();
  await said(page, `Purged ${name}.`);
  assert.equal(await readyIn(url), 0);
  await until(() =>
    nodes[0]
      .log()
      .split("\n")
      .some((line) => ["audit", "PurgeQueue", name].every((word) => line.includes(word))),
  );
});

test("a redrive of 10 a second is watched and stopped; deleting tells what breaks", async ({
  page,
  open,
  tolerate,
}) => {
  const name = unique("redriven");
  const { source, dead } = await withDeadLetters(name, 300);
  await open(`#/queues/${name}-dead`);
  await button(page, "Redrive").click();
  await field(page, "Messages per second").fill("10");
  await button(page, "Redrive 300 messages to their source queues").click();
  const progress = () => page.getByRole("progressbar").evaluate((bar) => bar.value);
  const first = await progress();
  await until(async () => (await progress()) > first);
  await button(page, "Stop").click();
  const moved = Number((await page.getByText("was stopped after").textContent()).match(/moving (\d+)/)[1]);
  assert.ok(moved > 0 && moved < 300, `${moved}`);
  await until(async () => (await readyIn(source)) === moved);
  assert.equal(await readyIn(dead), 300 - moved);

  tolerate(/status of 40[04]/);
  await button(page, "More").click();
  await button(page, "Delete queue").click();
  await page
    .locator("dialog .notice", { hasText: "send their dead letters here" })
    .getByRole("link", { name })
    .waitFor();
  await page.getByLabel("to confirm").fill(`${name}-dead`);
  await button(page, /^Delete redriven/).click();
  await title(page, "Queues").waitFor();
  await assert.rejects(attributesOf(dead), { name: "QueueDoesNotExist" });
  await sqs.deleteQueue({ QueueUrl: source });
});

test("settings show a change before it is saved; tags and policy stay text", async ({ page, open, tolerate }) => {
  const name = `${unique("set")}.fifo`;
  const QueueUrl = await queueWith(name, 0, { FifoQueue: "true" });
  const script = "<img src=x onerror=alert(1)>";
  // A tag may have no angle brackets.
  await sqs.tagQueue({ QueueUrl, Tags: { note: "javascript:location=1" } });
  await open(`#/queues/${name}/settings`);
  await field(page, "Visibility timeout").fill("60");
  await page.getByText("Not encrypted: the cluster has no master key").waitFor();
  assert.ok(await field(page, "KMS key (SSE-KMS)").isHidden());
  await page.locator(".queue-url").getByText(`/${name}`).waitFor();
  assert.equal(await field(page, "Message retention period").inputValue(), "4");
  await field(page, "Message retention period").fill("1");
  await field(page, "Unit of Message retention period").selectOption("hours");
  await field(page, "Redrive allow policy").selectOption("Allow specific queues");
  await field(page, "Source queues").pressSequentially("a.fifo, b.fifo");
  await sqs.setQueueAttributes({ QueueUrl, Attributes: { DelaySeconds: "7" } });
  await button(page, "Review and save").click();
  await page.getByText("30 seconds → 1 minute").waitFor();
  await page.getByText("Messages older than 1 h will be permanently deleted").waitFor();
  await page.getByLabel("to confirm").fill(name);
  await button(page, "Save 3 changes").click();
  await said(page, "Saved the settings");
  const saved = await attributesOf(QueueUrl);
  assert.deepEqual([saved.VisibilityTimeout, saved.MessageRetentionPeriod, saved.DelaySeconds], ["60", "3600", "7"]);
  assert.deepEqual(JSON.parse(saved.RedriveAllowPolicy), {
    redrivePermission: "byQueue",
    sourceQueueArns: ["a.fifo", "b.fifo"].map((each) => saved.QueueArn.replace(name, each)),
  });

  await link(page, "Policy and tags").click();
  await page.locator("td > bdi").getByText("javascript:location=1").waitFor();
  await button(page, "Edit policy").click();
  const policy = {
    Id: `${script}\u202e`,
    Statement: [{ Effect: "Allow", Principal: "*", Action: "sqs:SendMessage", Resource: saved.QueueArn }],
  };
  await page.getByRole("textbox").fill(JSON.stringify(policy, null, 2));
  await button(page, "Save policy").click();
  await page.locator("pre").getByText(`${script}‹U+202E›`).waitFor();
  assert.deepEqual(JSON.parse((await attributesOf(QueueUrl)).Policy), policy);

  tolerate(/status of 40[04]/);
  await sqs.deleteQueue({ QueueUrl });
  await refreshedUntil(page.getByText(`${name} was deleted`));
});

test("settings and policy keep their edits, write nothing else, and notice another's change", async ({
  page,
  open,
}) => {
  const name = unique("shared");
  const [first, second] = [`${name}-first`, `${name}-second`];
  const redrive = (dead, maxReceiveCount) => ({ deadLetterTargetArn: arnOf("sqs", dead), maxReceiveCount });
  const urls = [await queueWith(first, 0), await queueWith(second, 0)];
  const QueueUrl = await queueWith(name, 0, { RedrivePolicy: JSON.stringify(redrive(first, 9)) });
  const [target, receives] = [
    page.getByRole("combobox", { name: "Dead-letter queue" }),
    field(page, "Maximum receives"),
  ];
  await open(`#/queues/${name}/settings`);
  for (const typed of ["", second]) await target.fill(typed);
  assert.equal(await receives.inputValue(), "9");
  await target.fill(first);
  await receives.fill("3");
  for (const typed of ["5", "0"]) await field(page, "Delivery delay").fill(typed);
  const Attributes = { DelaySeconds: "7", RedrivePolicy: JSON.stringify(redrive(second, 9)) };
  await sqs.setQueueAttributes({ QueueUrl, Attributes });

  await link(page, "Policy and tags").click();
  await button(page, "Edit policy").click();
  await page.getByRole("textbox").fill('{"Statement": []}');
  await sqs.addPermission({ QueueUrl, Label: "theirs", AWSAccountIds: ["111111111111"], Actions: ["SendMessage"] });
  await conflicts(page, "Save policy", "the policy");

  await link(page, "Settings").click();
  await button(page, "Review and save").click();
  await conflicts(page, "Save 1 change", 'the setting "Redrive policy"');
  await button(page, "Discard").click();
  await until(async () => (await target.inputValue()) === second);
  await receives.fill("3");
  await button(page, "Review and save").click();
  await finish(page, "Save 1 change");
  const saved = await attributesOf(QueueUrl);
  assert.deepEqual([JSON.parse(saved.RedrivePolicy), saved.DelaySeconds], [redrive(second, 3), "7"]);
  assert.match(saved.Policy, /theirs/);
  await page.goto("about:blank");
  for (const url of [QueueUrl, ...urls]) await sqs.deleteQueue({ QueueUrl: url });
});

test("the selected queues are tagged and deleted, and no other", { slow: true }, async ({ page, open }) => {
  const stem = unique("some");
  const urls = await sideBySide(3, (number) => queueWith(`${stem}-${number}`, 0));
  await open(`#/queues?find=${stem}`);
  for (const number of [0, 2]) await field(page, `Select ${stem}-${number}`).check();
  await button(page, "Tag").click();
  await field(page, "Key").fill("team");
  await field(page, "Value").fill("tea");
  await button(page, "Set tag").click();
  await said(page, "Tagged 2 queues.");
  assert.deepEqual(
    await sideBySide(3, async (number) => (await sqs.listQueueTags({ QueueUrl: urls[number] })).Tags?.team),
    ["tea", undefined, "tea"],
  );
  await button(page, "Delete").click();
  await page.getByLabel("to confirm").fill("2 queues");
  await axe(page);
  await button(page, "Delete 2 queues").click();
  await said(page, "Deleted 2 queues.");
  assert.deepEqual((await sqs.listQueues({ QueueNamePrefix: stem })).QueueUrls, [urls[1]]);
});
