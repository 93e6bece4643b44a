// What all cases share: one Chromium, a fresh page for each case, and what no page may do. A case fails on an error in the
// browser's console, a violation of the policy or a request to another origin, and leaves a picture in target/console.
// CONSOLE_SLOW=1 runs the slow cases too; CONSOLE_TRACE=1 keeps Playwright's trace of a case that fails.
import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { after, test as plainTest } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { Cluster, cluster, controlled } from "./nodes.mjs";

export { cluster };
export const { nodes } = cluster;
export const { sqs, sns, api } = nodes[0];

const { CONSOLE_SLOW, CONSOLE_TRACE, CONSOLE_PICTURES, CONSOLE_WAIT_MILLIS } = process.env;
const WAIT_MILLIS = Number(CONSOLE_WAIT_MILLIS ?? 60_000);
const PICTURES = CONSOLE_PICTURES ?? fileURLToPath(new URL("../../target/console", import.meta.url));

let browser;
after(() => browser?.close());

/** Names below .example lead to this machine, and no other name leads anywhere. */
const launch = () =>
  chromium.launch({
    executablePath: execSync("command -v chromium", { encoding: "utf8" }).trim(),
    args: [
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--disable-gpu",
      "--no-proxy-server",
      "--host-resolver-rules=MAP *.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
    ],
  });

/** A name that no other case has. */
export const unique = (start) => `${start}-${randomUUID().slice(0, 6)}`;

/** Asks until the answer is truthy, and gives it. What the question throws counts as "not yet". */
export async function until(question, millis = WAIT_MILLIS) {
  let cause;
  for (const end = Date.now() + millis; Date.now() < end; await pause(100)) {
    try {
      const answer = await question();
      if (answer) return answer;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`never true: ${question}`, { cause });
}

/** Fails if axe finds anything on the page as it is. */
export async function axe(page) {
  // The policy refuses a script tag.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate((await import("axe-core")).default.source);
  const violations = await page.evaluate(async () => (await window.axe.run({ preload: false })).violations);
  assert.deepEqual(
    violations.flatMap(({ id, nodes }) => nodes.map((at) => `${id} at ${at.target}: ${at.failureSummary}`)),
    [],
  );
}

export const picture = (page, name, options) => page.screenshot({ path: `${PICTURES}/${name}.png`, ...options });

/** Collects what no page may do. */
async function watch(context, origins) {
  const faults = [];
  context.on("console", (line) => line.type() === "error" && faults.push(`${line.text()} ${line.location().url}`));
  context.on("weberror", (thrown) => faults.push(`uncaught: ${thrown.error().stack}`));
  context.on(
    "request",
    (request) => origins.has(new URL(request.url()).origin) || faults.push(`asked ${request.url()}`),
  );
  context.on("dialog", (dialog) => {
    faults.push(`a script opened a dialog: ${dialog.message()}`);
    return dialog.dismiss();
  });
  await context.addInitScript(() =>
    addEventListener("securitypolicyviolation", (event) => console.error(`violates ${event.violatedDirective}`)),
  );
  return faults;
}

/** What a case is given. */
function tools(t, page, origins, tolerated) {
  const own = async (verb, words) => {
    const made = await new Cluster().tell(verb, ...words);
    t.after(() => made.tell("close"));
    return made;
  };
  return {
    t,
    page,
    context: page.context(),
    /** Goes to a route, as '#/queues', of a node or of the console at a URL. */
    open(route = "", at = nodes[0]) {
      const url = new URL(route, at.console ?? at);
      origins.add(url.origin);
      return page.goto(url.href);
    },
    /** Errors that the case provokes. Chromium writes one for each call that fails. */
    tolerate: (...patterns) => tolerated.push(...patterns),
    /** So many nodes with these options, for this case alone. */
    startCluster: (count, ...flags) => own("found", [count, ...flags]),
    /** The same, not started. */
    prepareCluster: (count, ...flags) => own("prepare", [count, ...flags]),
  };
}

async function inBrowser(t, settings, body) {
  browser ??= await launch();
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    locale: "en-US",
    reducedMotion: "reduce",
    ...settings,
  });
  context.setDefaultTimeout(WAIT_MILLIS);
  const origins = new Set();
  const tolerated = [];
  const faults = await watch(context, origins);
  const unexpected = () => faults.filter((fault) => !tolerated.some((pattern) => pattern.test(fault)));
  const name = `${t.name.replace(/\W+/g, "-").slice(0, 80)}-on-${nodes.length}`;
  if (CONSOLE_TRACE) await context.tracing.start({ snapshots: true });
  const page = await context.newPage();
  try {
    await body(tools(t, page, origins, tolerated));
    assert.deepEqual(unexpected(), []);
  } catch (failure) {
    for (const fault of unexpected().slice(0, 10)) t.diagnostic(fault);
    if (CONSOLE_TRACE) await context.tracing.stop({ path: `${PICTURES}/${name}.zip` });
    throw failure;
  } finally {
    await picture(page, name).catch((error) => t.diagnostic(`no picture: ${error.message}`));
    await context.close();
    if (controlled) await cluster.mend();
  }
}

/**
 * A case: test(name, [options], async ({ page, open }) => ...). Options: slow (only in the suite), nodes (the least it needs),
 * control (it starts or ends nodes, or reads their logs), context (settings of Playwright's).
 */
export function test(name, ...rest) {
  const body = rest.pop();
  const [options = {}] = rest;
  const skip =
    (options.slow && !CONSOLE_SLOW && "slow") ||
    (options.nodes > nodes.length && `needs ${options.nodes} nodes`) ||
    (options.control && !controlled && "needs ConsoleTest");
  return plainTest(name, { skip }, (t) => inBrowser(t, options.context, body));
}
