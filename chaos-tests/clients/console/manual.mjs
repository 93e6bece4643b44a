// The manual that a node serves. As in every case, a request to another origin is a failure.
import assert from "node:assert/strict";
import { test } from "./harness.mjs";
import { link } from "./steps.mjs";

const heading = (page, name) => page.getByRole("heading", { name, exact: true });

test("the manual opens from the console, and is searched", async ({ page, open }) => {
  await open();
  await link(page, "Manual").click();
  await heading(page, "A first session").waitFor();
  await page.getByRole("searchbox").fill("TernStreamStuck");
  await page.getByRole("list", { name: "Results" }).getByText("› TernStreamStuck").click();
  await heading(page, "Health, alerts and the log").waitFor();
  await page.waitForURL(/operations\?id=ternstreamstuck$/);

  await link(page, "← Back to the console").click();
  await link(page, "Manual").waitFor();
  await page.keyboard.press("/");
  await page.getByRole("combobox", { name: "Search" }).fill("restore a backup");
  await page.getByRole("option", { name: "Search the manual for restore a backup" }).click();
  await page.getByRole("list", { name: "Results" }).getByText("Restore and disaster recovery").first().click();
  await heading(page, "Restore and disaster recovery").waitFor();
});

test("the slash opens the manual's search on a phone", { context: { viewport: { width: 360, height: 640 } } }, async ({
  page,
  open,
}) => {
  await open("manual/");
  await heading(page, "A first session").waitFor();
  await page.keyboard.press("/");
  await page.locator("search input:focus").waitFor();
});

test("the manual renders nothing but its own pages", async ({ page, open }) => {
  for (const route of ["/../../metrics%3F", "/%2e%2e/index.html"]) {
    await page.goto("about:blank");
    await open(`manual/#${route}`);
    await heading(page, "Page not found").waitFor();
  }
  // Docsify itself returns to the first page for another host.
  await open("manual/index.html#//other.example/page");
  await page.waitForURL(/index\.html#\/$/);
  await heading(page, "A first session").waitFor();
});

test("every link and picture of the manual has its target", { slow: true }, async ({ page, open }) => {
  const targets = new Set();
  const links = new Set();
  const routes = new Set(["#/README"]);
  for (const route of routes) {
    await page.evaluate(() => document.querySelector("#main")?.replaceChildren());
    await open(`manual/${route}`);
    await page.locator("#main h1").waitFor();
    const found = await page.evaluate(async () => {
      await Promise.all(Array.from(document.images, (picture) => picture.decode()));
      return {
        ids: Array.from(document.querySelectorAll("#main [id]"), (each) => each.id),
        hashes: Array.from(document.querySelectorAll("#main a[href^='#']"), (each) => each.hash),
      };
    });
    targets.add(route);
    for (const id of found.ids) targets.add(`${route}?id=${encodeURIComponent(id)}`);
    for (const hash of found.hashes) {
      links.add(hash);
      routes.add(hash.split("?")[0]);
    }
  }
  assert.ok(routes.has("#/docs/queues/queues"));
  assert.deepEqual(
    [...links].filter((each) => !targets.has(each)),
    [],
  );
});
