// Cases of schedules, rules and alarms that need a node of their own: failures raise alerts, and access is restricted.

import assert from "node:assert/strict";
import { Agent, request } from "node:http";
import { arnOf, backlogAlarm, dialog, edit, fill, finish, MARKUP, scheduleTo } from "./event-steps.mjs";
import { site } from "./fronts.mjs";
import { axe, test, until } from "./harness.mjs";
import { button, link, refreshedUntil, signIn, title } from "./steps.mjs";

const SCHEDULES = Number(process.env.CONSOLE_SCHEDULES ?? 300);
const PARALLEL_CALLS = 128;
const OWN_NODE = { slow: true, control: true };
const DeadLetterConfig = { Arn: arnOf("sqs", "undelivered") };

const nameOf = (number) => `reminder-${String(number).padStart(6, "0")}`;

/** Uses node:http, which needs much less CPU than fetch. */
async function createSchedules({ aws }, settingsOf) {
  const agent = new Agent({ keepAlive: true });
  const create = ({ Name, ...settings }) =>
    new Promise((resolve, reject) => {
      const options = { method: "POST", agent, headers: { "content-type": "application/json" } };
      request(new URL(`/schedules/${Name}`, aws), options, (answer) =>
        answer.resume().on("end", () => resolve(answer.statusCode)),
      )
        .on("error", reject)
        .end(JSON.stringify({ ...settings, ClientToken: Name }));
    });
  let next = 0;
  async function work() {
    while (next < SCHEDULES) {
      const settings = settingsOf(nameOf(next++));
      await until(async () => (await create(settings)) === 200);
    }
  }
  await Promise.all(Array.from({ length: PARALLEL_CALLS }, work)).finally(() => agent.destroy());
}

async function nodeWithQueues(startCluster) {
  const [node] = (await startCluster(1)).nodes;
  for (const QueueName of ["reminders", "undelivered"]) await node.sqs.createQueue({ QueueName });
  return node;
}

test(
  `an alert leads to the one failing schedule among ${SCHEDULES}, and clears after its repair`,
  OWN_NODE,
  async ({ page, open, startCluster }) => {
    const node = await nodeWithQueues(startCluster);
    const broken = nameOf(Math.floor(SCHEDULES * 0.87));
    const due = { ScheduleExpression: "rate(1 day)", Description: MARKUP, Target: { DeadLetterConfig } };
    await createSchedules(node, (name) =>
      name === broken ? scheduleTo(name, "remindrs", due) : scheduleTo(name, "reminders"),
    );

    await open("#/", node);
    const health = page.getByRole("region", { name: "Health" });
    const alert = health.getByText("TernResourceFailing");
    await refreshedUntil(alert);
    await health.locator("a[href^='#/schedules']").first().click();
    const list = page.getByRole("table", { name: "Schedules" });
    await list.getByText("does not exist").waitFor();
    assert.deepEqual(await list.locator(".name").allInnerTexts(), [broken]);
    await page.locator(".stats").getByText(SCHEDULES.toLocaleString("en-US")).waitFor();
    await axe(page);
    await link(list, broken).click();
    await page.getByText(MARKUP).waitFor();
    await edit(page, "Target", "reminders");
    await refreshedUntil(page.getByText("cause resolved"));
    await link(page, "Overview").click();
    await health.waitFor();
    await alert.waitFor({ state: "detached" });

    await link(page, "Schedules").click();
    await button(page, "Next").click();
    await link(list, nameOf(100)).waitFor();
    await button(page, "Previous").click();
    await link(list, nameOf(0)).waitFor();
    await page.getByRole("searchbox").fill(nameOf(SCHEDULES - 1));
    await link(list, nameOf(SCHEDULES - 1)).waitFor();
    await open("#/queues/reminders?act=delete", node);
    await link(dialog(page), "default").waitFor();
  },
);

test(
  "a rule's dead letters are explained and redriven, and restricted modes hide inputs and buttons",
  OWN_NODE,
  async ({ t, page, open, startCluster }) => {
    const node = await nodeWithQueues(startCluster);
    const Input = '"sesame"';
    await node.api("PutRule", {
      Name: "parked",
      EventPattern: '{"source":["till"]}',
      Description: Input,
      putTargets: [{ Id: "1", Arn: arnOf("sqs", "shipping"), Input, DeadLetterConfig }],
    });
    await node.api("PutEvents", { Entries: Array(2).fill({ Source: "till", DetailType: "Sold", Detail: "{}" }) });
    await node.api("CreateSchedule", scheduleTo("yearly", "reminders", { Target: { Input } }));
    await node.api(
      "PutMetricAlarm",
      backlogAlarm("undelivered", {
        Threshold: -1,
        EvaluationPeriods: 1,
        TreatMissingData: "breaching",
        AlarmDescription: Input,
      }),
    );
    await node.tern("alarm", "set-state", "undelivered-backlog", "ALARM");
    await open("#/", node);
    for (const name of ["undelivered-backlog", "parked", "undelivered"])
      await refreshedUntil(link(page.getByRole("table", { name: "Needs attention" }), name));
    await open("#/queues/undelivered/messages?message=1", node);
    await page.getByText("A rule could not deliver this event.").waitFor();
    const { QueueUrl } = await node.sqs.createQueue({ QueueName: "shipping" });
    await page.getByLabel("Select 1", { exact: true }).check();
    await button(page, "Redrive selected").click();
    await finish(page, "Redrive 1 message to the failed target");
    await button(page, "Redrive").click();
    await finish(page, "Redrive 1 message to its failed target");
    assert.equal((await node.sqs.receiveMessage({ QueueUrl, MaxNumberOfMessages: 10 })).Messages.length, 2);

    const orphans = await node.sqs.createQueue({ QueueName: "orphans" });
    await node.api(
      "CreateSchedule",
      scheduleTo("once", "late", {
        ScheduleExpression: "at(2020-01-01T00:00:00)",
        ActionAfterCompletion: "DELETE",
        Target: { DeadLetterConfig: { Arn: arnOf("sqs", "orphans") } },
      }),
    );
    await until(async () => (await node.api("BrowseMessages", { queueUrl: orphans.QueueUrl })).messages);
    const late = await node.sqs.createQueue({ QueueName: "late" });
    await open("#/queues/orphans/messages", node);
    await title(page, "orphans").waitFor();
    await page.getByLabel("Select 1", { exact: true }).check();
    await button(page, "Redrive selected").click();
    await finish(page, "Redrive 1 message to the failed target");
    assert.equal((await node.sqs.receiveMessage({ QueueUrl: late.QueueUrl })).Messages.length, 1);
    await open("#/schedules/default?view=failing", node);
    await refreshedUntil(page.getByRole("table", { name: "Recent failures" }).getByText("once (deleted)"));

    await page.goto("about:blank");
    await node.stop();
    await node.start(
      "--console=metrics",
      "--smtp-host=127.0.0.1",
      `--smtp-port=${await site(t)}`,
      "--smtp-from=tern@shop.example",
    );
    assert.equal((await node.api("GetSession")).lacksMailServer, undefined);
    const answers = [];
    page.on("response", (answer) => answers.push(answer.text().catch(() => "")));
    for (const [route, sign] of [
      ["schedules/default/yearly", "text=2091-06"],
      ["buses/default", "table >> text=parked"],
      ["buses/default/parked", "table[aria-label=Targets] >> text=shipping"],
      ["alarms/undelivered-backlog", "canvas"],
    ]) {
      await open(`#/${route}?act=edit`, node);
      await title(page, route.split("/").at(-1)).waitFor();
      await page.locator(sign).waitFor();
      assert.equal(await button(page.locator("main"), /Edit|Pause|Create|Send|Cancel/).count(), 0);
    }
    assert.ok(!(await Promise.all(answers)).join().includes("sesame"));
    for (const operation of ["GetSchedule", "ListTargetsByRule", "DescribeAlarmHistory", "PutEvents"])
      assert.equal((await node.post(operation)).status, 403);
  },
);

test(
  "with authentication, the owner changes schedules, rules and alarms, and a reader only sees them",
  OWN_NODE,
  async ({ page, context, open, startCluster, tolerate }) => {
    tolerate(/status of 400.*DescribeRule/);
    const [node] = (await startCluster(1, "--access=closed", "--root-access-key=test", "--root-secret-key=test")).nodes;
    async function switchTo(accessKey, secret) {
      await page.goto("about:blank");
      await context.clearCookies();
      await open("#/", node);
      await signIn(page, { accessKey, secret });
    }
    const pages = [
      ["Schedules", "schedule", { Expression: "at(2090-01-01T00:00:00)", Target: "none" }, "text=Retries"],
      ["Buses", "rule", { "Event pattern": '{"source":["till"]}', Target: "none" }, "text=The whole event"],
      ["Alarms", "alarm", { Value: "none", "On ALARM": "none" }, "table[aria-label=History]"],
    ];
    await switchTo("test", "test");
    for (const [list, noun, values] of pages) {
      await link(page, list).click();
      await button(page, `Create ${noun}`).click();
      await fill(page, { Name: noun, ...values });
      await finish(page, `Create ${noun}`);
      await edit(page, "Description", "Edited");
      for (const verb of ["Pause", "Resume"]) {
        await button(page, new RegExp(`^${verb} `)).click();
        await finish(page, verb);
      }
    }
    await node.tern("user", "create", "reader", "--policy", "TernReadOnly");
    const printed = await node.tern("key", "create", "--user", "reader");
    await switchTo(/KEY_ID=(\S+)/.exec(printed)[1], /ACCESS_KEY=(\S+)/.exec(printed)[1]);
    for (const [list, noun, , sign] of pages) {
      await link(page, list).click();
      await link(page, noun).click();
      await page.locator(sign).waitFor();
      assert.equal(await button(page.locator("main"), /Edit|Pause/).count(), 0);
    }
  },
);
