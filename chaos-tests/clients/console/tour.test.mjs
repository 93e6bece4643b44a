// What holds for all screens: axe finds nothing, they fit a telephone, keys reach everything, and a hidden tab asks nothing.
import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import { axe, nodes, picture, test, until } from "./harness.mjs";
import { openShop } from "./shop.mjs";
import { button, link, readyIn, refreshedUntil, title } from "./steps.mjs";
import { DIALOGS, SCREENS, show } from "./views.mjs";

let opened;
const shop = () => (opened ??= openShop(nodes[0]));

function lookAt(what, views, colorScheme, width, slow) {
  const context = { colorScheme, viewport: { width, height: 800 } };
  test(`axe finds nothing on ${what}, ${colorScheme} and ${width} pixels wide`, { slow, context }, async (tools) => {
    await shop();
    const findings = [];
    for (const view of views) {
      await show(tools, view);
      await picture(tools.page, `views/${view[0]}-${colorScheme}-${width}`, { fullPage: true });
      await axe(tools.page).catch((found) => findings.push(`${view[0]}: ${found.actual ?? found}`));
      if (await tools.page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
        findings.push(`${view[0]} is too wide`);
    }
    assert.deepEqual(findings, []);
  });
}

lookAt("the screens", SCREENS, "light", 1280, false);
lookAt("the dialogs", DIALOGS, "light", 1280, true);
lookAt("the screens", SCREENS, "dark", 1280, true);
lookAt("screens and dialogs", [...SCREENS, ...DIALOGS], "dark", 360, true);

const focused = (locator) => locator.and(locator.page().locator(":focus")).waitFor();

async function tabTo(locator) {
  const element = await locator.elementHandle();
  for (let presses = 0; presses < 100; presses++) {
    if (await element.evaluate((each) => each === document.activeElement)) return;
    await locator.page().keyboard.press("Tab");
  }
  assert.fail(`Tab does not reach ${locator}`);
}

test("the tour by keyboard only", async ({ page, open }) => {
  const { urls } = await shop();
  const { keyboard } = page;
  const enter = (locator) => tabTo(locator).then(() => keyboard.press("Enter"));
  await open();
  await title(page, "Overview").waitFor();
  for (const [key, name] of Object.entries({
    t: "Topics",
    s: "Streams",
    n: "Connectors",
    p: "Topology",
    c: "Cluster",
    o: "Overview",
    q: "Queues",
  })) {
    await keyboard.type(`g${key}`);
    await title(page, name).waitFor();
  }
  await keyboard.press("/");
  await keyboard.type("customs\n");
  await title(page, "customs").waitFor();
  await enter(button(page, "Send"));
  await tabTo(page.getByRole("textbox", { name: "Body" }));
  await keyboard.type("go / green tea?");
  await enter(button(page.getByRole("dialog"), "Send"));
  await button(page, "View message").waitFor();
  await keyboard.press("Escape");
  await focused(button(page, "Send"));
  await enter(link(page, "Messages"));
  await page.getByRole("cell", { name: "go / green tea?" }).waitFor();
  await keyboard.type("j\n");
  await page.locator(".message-body").waitFor();
  await enter(button(page, "More"));
  await enter(button(page, "Purge"));
  await tabTo(page.getByLabel("to confirm"));
  await keyboard.type("customs");
  await enter(button(page, /^Permanently/));
  await focused(button(page, "More"));
  assert.equal(await readyIn(urls.customs), 0);

  await keyboard.press("?");
  await tabTo(page.getByLabel("Single-key shortcuts"));
  await keyboard.press("Space");
  await keyboard.press("Escape");
  await keyboard.type("gq");
  await keyboard.press("Control+k");
  await focused(page.getByRole("combobox", { name: "Search" }));
  assert.match(page.url(), /customs/);
});

test("Tab reaches every control of every screen", { slow: true }, async (tools) => {
  const { page } = tools;
  await shop();
  for (const view of SCREENS) {
    await show(tools, view);
    const left = await page.evaluateHandle(() => {
      const controls = new Set(
        document.querySelectorAll(":is(a, button, input, select, textarea, summary):not(:disabled)"),
      );
      addEventListener("focusin", (event) => controls.delete(event.target));
      return controls;
    });
    for (let presses = await left.evaluate((all) => all.size + 20); presses > 0; presses--)
      await page.keyboard.press("Tab");
    assert.deepEqual(
      await left.evaluate((all) => [...all].filter((each) => each.checkVisibility()).map((each) => each.outerHTML)),
      [],
      view[0],
    );
  }
});

/** Counts in the page, whose clock the case moves. Chromium without a window hides no tab, so the page is told that it is hidden. */
async function watched(page) {
  await page.clock.install();
  await page.addInitScript(() => {
    const plain = fetch;
    window.calls = { made: 0, open: 0 };
    window.fetch = (...given) => {
      calls.made++;
      calls.open++;
      return plain(...given).finally(() => calls.open--);
    };
  });
  return {
    hide: (value) =>
      page.evaluate((value) => {
        Object.defineProperty(document, "hidden", { value, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));
      }, value),
    async callsInAMinute() {
      await page.clock.runFor(500);
      await until(() => page.evaluate(() => calls.open === 0));
      const before = await page.evaluate(() => calls.made);
      await page.clock.fastForward(60_000);
      return (await page.evaluate(() => calls.made)) - before;
    },
  };
}

for (const [what, views, slow] of [
  ["the overview", SCREENS.slice(-1), false],
  ["any screen", SCREENS, true],
]) {
  test(`nothing is asked by ${what} while hidden or paused`, { slow }, async (tools) => {
    await shop();
    const { hide, callsInAMinute } = await watched(tools.page);
    for (const view of views) {
      await show(tools, view);
      await until(callsInAMinute);
      await hide(true);
      assert.equal(await callsInAMinute(), 0, view[0]);
      await hide(false);
    }
    await button(tools.page, "Pause").click();
    assert.equal(await callsInAMinute(), 0);
  });
}

test("without an answer the figures stay, greyed; a quiet queue and the theme outlast a reload", {
  slow: true,
}, async (tools) => {
  const { page, context, tolerate } = tools;
  await shop();
  await show(tools, SCREENS.at(-1));
  tolerate(/ERR_INTERNET_DISCONNECTED/);
  await context.setOffline(true);
  await refreshedUntil(page.getByText(/No response since \d\d:\d\d:\d\d/));
  await link(page.locator(".stale"), "billing-dead").waitFor();
  await axe(page);
  await context.setOffline(false);
  await page.locator(".stale").waitFor({ state: "detached" });

  await button(page, "Actions for billing-dead").click();
  await button(page, "Snooze for 1 day").click();
  await button(page, "Switch theme").click();
  await page.reload();
  await button(page, "Show 1 snoozed queue").waitFor();
  assert.equal(await link(page, "billing-dead").count(), 0);
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
});

test("time from a cold start of the page to the overview, and to the next screen", { slow: true }, async ({
  t,
  page,
  open,
  context,
}) => {
  await shop();
  const browser = await context.newCDPSession(page);
  await browser.send("Network.enable");
  await browser.send("Network.setCacheDisabled", { cacheDisabled: true });
  await page.addInitScript(() => {
    window.painted = (selector) =>
      new Promise(function look(done) {
        requestAnimationFrame(() =>
          document.querySelector(selector) ? setTimeout(() => done(performance.now())) : look(done),
        );
      });
    window.overview = painted(".verdict");
  });
  for (let round = 0; round < 7; round++) {
    await page.goto("about:blank");
    await open();
    const overview = await page.evaluate(() => window.overview);
    await page.waitForLoadState("networkidle");
    const next = await page.evaluate(async () => {
      const began = performance.now();
      location.hash = "#/queues";
      return (await painted("table[aria-label=Queues]")) - began;
    });
    t.diagnostic(`overview ${Math.round(overview)} ms, queues ${Math.round(next)} ms`);
  }
});

test("pictures for the manual", { slow: true, control: true }, async ({ page, open, startCluster }) => {
  const [node] = (await startCluster(3, "--cluster-name=tea-shop")).nodes;
  const { trade } = await openShop(node);
  // Charts need some minutes to fill, which make suite NAME=console-pictures allows.
  const end = Date.now() + 1000 * Number(process.env.CONSOLE_CHART_SECONDS ?? 1);
  for (let round = 0; Date.now() < end; round++) await Promise.all([trade(round), pause(2000)]);
  for (const [name, colorScheme] of Object.entries({ overview: "light", messages: "dark", topology: "light" })) {
    await page.emulateMedia({ colorScheme });
    await show(
      { page, open: (route) => open(route, node) },
      SCREENS.find(([each]) => each === name),
    );
    await page.evaluate(() => document.activeElement.blur());
    await picture(page, `manual/console-${name}`);
  }
});
