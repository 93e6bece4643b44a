// Streams: the screens, the dialogs and the record browser.
import assert from "node:assert/strict";
import { conflicts } from "./event-steps.mjs";
import { api, axe, nodes, test, unique, until } from "./harness.mjs";
import { leaseTable } from "./leases.mjs";
import { button, field, link, refreshedUntil, said, title } from "./steps.mjs";

const MARKUP = "<img src=x onerror=alert(1)>";

const put = (StreamName, data, PartitionKey = "key") =>
  api("PutRecord", { StreamName, PartitionKey, Data: Buffer.from(data).toString("base64") });

test("a stream is created, written to, resharded, read, found and deleted", async ({ page, open, tolerate }) => {
  // A poll may cross the deletion.
  tolerate(/status of 400/);
  const [name, dialog] = [unique("clicks"), page.getByRole("dialog")];
  await open("#/streams");
  await button(page, "Create stream").click();
  await field(dialog, "Name").fill(name);
  await field(dialog, "Number of shards").fill("1");
  await button(dialog, "Create stream").click();
  await title(page, name).waitFor();

  await button(page, "Put record").click();
  await field(dialog, "Partition key").fill(MARKUP);
  await field(dialog, "Data").fill(`thé ${MARKUP}`);
  await button(dialog, "Put record").click();
  await said(page, "Put the record into shard 0.");
  await put(name, [0xff, 0x00]);

  await button(page, "Reshard").click();
  await field(dialog, "Number of shards").fill("3");
  await dialog.getByText("1 → 2 → 3").waitFor();
  await button(dialog, "Reshard").click();
  await said(page, "now has 3 shards");
  await page.getByRole("row", { name: /^Shard 0 Closed 0\.0 to 100\.0 % 1, 2 .* 2 \d+ B$/ }).waitFor();

  await link(page, "Shard 0").click();
  await page.getByRole("row", { name: "Binary /wA=" }).waitFor();
  await link(page, "Continue in shard 2").waitFor();
  await page.getByText(`thé ${MARKUP}`).click();
  await page.getByRole("region", { name: "Content" }).getByText(`thé ${MARKUP}`).waitFor();
  assert.equal(await page.locator("main img").count(), 0);
  await axe(page);

  await button(page, "Search").click();
  await page.keyboard.type(`${name}\n`);
  async function typeRetention() {
    await button(page, "More").click();
    await button(page, "Change retention").click();
    await field(dialog, "Retention").fill("48");
  }
  await typeRetention();
  await api("IncreaseStreamRetentionPeriod", { StreamName: name, RetentionPeriodHours: 30 });
  await conflicts(page, "Change retention", "the stream");
  await page.getByText("1 d 6 h", { exact: true }).waitFor();
  await typeRetention();
  await button(dialog, "Change retention").click();
  await page.getByText("2 d", { exact: true }).waitFor();

  await button(page, "More").click();
  await button(page, "Delete stream").click();
  await dialog.getByRole("textbox").fill(name);
  await button(dialog, `Delete ${name}`).click();
  await title(page, "Streams").waitFor();
  assert.equal((await api("ListStreamStats", { contains: name })).streams, undefined);
  await open(`#/streams/${name}`);
  await page.getByText("Stream not found").waitFor();
});

test("one shard is split, and a starting time is checked and kept", { context: { timezoneId: "Asia/Tokyo" } }, async ({
  page,
  open,
  tolerate,
}) => {
  tolerate(/status of 400.*GetShardIterator/);
  const name = unique("hot");
  await api("CreateStream", { StreamName: name, ShardCount: 2 });
  await open(`#/streams/${name}`);
  await button(page, "Split shard 0").click();
  await button(page, "Split shard").click();
  await page.getByRole("row", { name: /^Shard 3 25\.0 to 50\.0 %/ }).waitFor();

  await link(page, "Shard 0").click();
  await field(page, "Start").selectOption("At a time");
  for (const [time, answer] of [
    ["2020-02-31 09:00", "There is no such time."],
    ["2090-01-01 09:00", "This time is in the future."],
    ["2020-01-01 09:00", "The shard is closed"],
  ]) {
    await field(page, "Time (local)").fill(time);
    await button(page, "Show records").click();
    await page.getByText(answer).waitFor();
  }
  await link(page, "Continue in shard 3").click();
  await page.getByText("New records appear as they arrive.").waitFor();
  assert.match(await field(page, "Time (local)").inputValue(), /^2020-01-01 09:00/);
  await button(page, "Shortcuts and preferences").click();
  await page.getByRole("dialog").getByLabel("UTC").check();
  await until(async () => (await field(page, "Time (UTC)").inputValue()).startsWith("2020-01-01 00:00"));
});

test("a stream shows how far its applications are behind, and who holds each lease", async ({ page, open }) => {
  const [name, application] = [unique("lag"), unique("billing")];
  await api("CreateStream", { StreamName: name, ShardCount: 1 });
  for (const data of ["one", "two", "three"]) await put(name, data);
  await leaseTable(nodes[0].aws, application, name, [MARKUP]);

  await open(`#/streams/${name}`);
  await refreshedUntil(page.getByRole("row", { name: new RegExp(`^${application} KCL 3 \\d`) }));
  await link(page, application).click();
  await page.getByRole("row", { name: `Shard 0 ${MARKUP} 3` }).waitFor();
  assert.equal(await page.locator("main img").count(), 0);
});

test("records are browsed from each starting position, a page at a time", { slow: true }, async ({ page, open }) => {
  const name = unique("pages");
  await api("CreateStream", { StreamName: name, ShardCount: 1 });
  const numbers = [];
  for (let at = 0; at < 102; at++) numbers.push((await put(name, `record ${at}.`)).SequenceNumber);
  const rows = page.getByRole("table", { name: "Records" }).locator("tbody tr");
  const shows = (count) => page.getByText(new RegExp(`^${count} records?\\.`)).waitFor();
  await open(`#/streams/${name}/records`);
  await shows(100);
  await link(page, "Next records").click();
  await shows(2);
  assert.match(await rows.first().innerText(), /record 100\./);

  await field(page, "Start").selectOption("At a sequence number");
  await field(page, "Sequence number").fill(numbers[99]);
  await button(page, "Show records").click();
  await shows(3);

  await field(page, "Start").selectOption("At a time");
  await field(page, "Time (local)").fill("yesterday");
  await button(page, "Show records").click();
  await page.getByText("Write the time as").waitFor();
  await field(page, "Time (local)").fill("2020-01-01 00:00");
  await button(page, "Show records").click();
  await shows(100);

  await field(page, "Start").selectOption("New records only");
  await shows(0);
  await put(name, "the newest");
  await refreshedUntil(page.getByText("the newest"));
  assert.equal(await rows.count(), 1);
});
