// Schedules, buses and alarms. Nothing fails here, because that would raise an alert on the shared nodes.
import assert from "node:assert/strict";
import {
  arnOf,
  backlogAlarm,
  conflicts,
  dialog,
  edit,
  fill,
  finish,
  MARKUP,
  remove,
  scheduleTo,
} from "./event-steps.mjs";
import { api, sns, sqs, test, unique } from "./harness.mjs";
import { button, field, link, refreshedUntil, title } from "./steps.mjs";

const TOKYO = { context: { timezoneId: "Asia/Tokyo" } };

const settingsOf = (all) =>
  Object.fromEntries(Object.entries(all).filter(([key]) => !/^State.|Timestamp|LastModif/.test(key)));
const alarmOf = async (name) => settingsOf((await api("DescribeAlarms", { AlarmNames: [name] })).MetricAlarms[0]);

async function ownQueue(t, ending = "") {
  const QueueName = unique("sales") + ending;
  const { QueueUrl } = await sqs.createQueue({ QueueName, Attributes: ending ? { FifoQueue: "true" } : undefined });
  t.after(() => sqs.deleteQueue({ QueueUrl }));
  return QueueName;
}

/** Looks at the one route to a queue in the topology, and comes back. */
async function isDrawnPaused(page, open, queue) {
  const back = new URL(page.url()).hash;
  await open(`#/topology?around=${arnOf("sqs", queue)}`);
  await refreshedUntil(page.locator(".topo-paused", { hasText: "paused" }));
  assert.equal(await page.locator(".topo-connector .topo-figure", { hasText: "0" }).count(), 0);
  await open(back);
}

async function staysText(within) {
  await within.getByText(MARKUP).first().waitFor();
  assert.equal(await within.locator("img").count(), 0);
}

test(
  "a schedule is created, found, edited, paused and deleted, and keeps its other settings",
  TOKYO,
  async ({ t, page, open, tolerate }) => {
    const [queue, Name] = [await ownQueue(t), unique("yearly")];
    await open("#/schedules?act=new-schedule");
    assert.equal(await field(page, "Time zone").inputValue(), "Asia/Tokyo");
    await fill(page, { Name, Expression: "at(2020-01-01T00:00:00)", Target: await ownQueue(t, ".fifo") });
    await dialog(page).getByText("This time has passed.").waitFor();
    await dialog(page).getByText("will fail until you turn on content-based deduplication").waitFor();
    await fill(page, { Expression: "cron(0 2 * * *)", Target: queue, Description: MARKUP });
    tolerate(/status of 400.*CreateSchedule/);
    await button(dialog(page), "Create schedule").click();
    await dialog(page).getByText("Cron has six fields").waitFor();
    await fill(page, { Expression: "cron(0 12 15 6 ? 2090-2099)" });
    await finish(page, "Create schedule");
    await page.getByRole("table", { name: "Next occurrences" }).getByText("2091-06").waitFor();
    await staysText(page.locator("main"));
    await api(
      "UpdateSchedule",
      scheduleTo(Name, queue, {
        ScheduleExpressionTimezone: "Europe/Oslo",
        StartDate: 3_000_000_001.123,
        EndDate: 4_000_000_001.007,
        ActionAfterCompletion: "DELETE",
        FlexibleTimeWindow: { Mode: "FLEXIBLE", MaximumWindowInMinutes: 5 },
        Target: { Input: ` ${MARKUP}\r\n`, RetryPolicy: { MaximumRetryAttempts: 0 } },
      }),
    );
    const stored = async () => settingsOf(await api("GetSchedule", { Name }));
    const before = await stored();

    await open(`#/connectors/${encodeURIComponent(arnOf("scheduler", "schedule-group/default"))}`);
    await link(page, Name).waitFor();
    await page.keyboard.press("/");
    await page.getByRole("combobox").fill(Name);
    await page.getByRole("option", { name: `${Name} Schedule` }).click();
    await edit(page, "Description", "Yearly");
    await button(page, "Pause schedule").click();
    await finish(page, "Pause");
    await page.getByText("the schedule is paused").waitFor();
    assert.deepEqual(await stored(), { ...before, Description: "Yearly", State: "DISABLED" });
    await isDrawnPaused(page, open, queue);
    tolerate(/GetSchedule/);
    await remove(page, "schedule", Name);
    await assert.rejects(stored, /NotFound/);
  },
);

test("a rule is created but never replaced, tried, edited, traced, paused and deleted", async ({
  t,
  page,
  open,
  tolerate,
}) => {
  tolerate(/DescribeRule|DescribeEventBus|ListTargetsByRule/);
  const [queue, EventBusName, Rule] = [await ownQueue(t), unique("shop"), "large"];
  const pattern = JSON.stringify({ source: [MARKUP, "till"] });
  async function create() {
    await open(`#/buses/${EventBusName}?act=new-rule`);
    await fill(page, { Name: Rule, "Event pattern": pattern, Target: queue });
    await button(dialog(page), "Create rule").click();
  }
  await open("#/buses?act=new-bus");
  await fill(page, { Name: EventBusName });
  await finish(page, "Create bus");
  await create();
  await title(page, Rule).waitFor();
  await staysText(page.locator("main"));
  await field(page, "Event source").fill("web");
  await page.getByText('"source" is "web"').waitFor();
  await field(page, "Event source").fill("till");
  await page.getByText("Matches", { exact: true }).waitFor();

  const InputTransformer = { InputPathsMap: { Period: "$.source" }, InputTemplate: '{"from": <Period>}' };
  const target = { Id: "1", Arn: arnOf("sqs", "old"), InputTransformer, RetryPolicy: { MaximumRetryAttempts: 0 } };
  await api("PutTargets", { EventBusName, Rule, Targets: [target] });
  await edit(page, "Target", queue);
  await create();
  await dialog(page).getByText("already exists").waitFor();
  assert.deepEqual((await api("ListTargetsByRule", { EventBusName, Rule })).Targets, [
    { ...target, Arn: arnOf("sqs", queue) },
  ]);

  await open(`#/queues/${queue}?act=delete`);
  await link(dialog(page), `${EventBusName}/${Rule}`).waitFor();
  await open(`#/topology?around=${arnOf("sqs", queue)}`);
  await page.locator(".topo-filter", { hasText: "<img" }).waitFor();
  await open(`#/buses/${EventBusName}?act=send`);
  await fill(page, { "Event source": "till", "Detail type": "Sold" });
  await button(page, "Send").click();
  await link(page, "Trace event").click();
  await link(page, `${EventBusName}/${Rule}`).click();
  await button(page, "Pause rule").click();
  await finish(page, "Pause");
  await isDrawnPaused(page, open, queue);
  await edit(page, "Description", "Still paused");
  assert.equal((await api("DescribeRule", { EventBusName, Name: Rule })).State, "DISABLED");
  await remove(page, "rule", Rule);
  await page.getByText("No rules yet").waitFor();
  await remove(page, "bus", EventBusName);
  await title(page, "Buses").waitFor();
});

test(
  "an alarm is created but never replaced, charted, paused, edited and deleted, and keeps its metric math",
  TOKYO,
  async ({ page, open }) => {
    const AlarmName = unique(`${MARKUP} a/b`);
    async function create() {
      await open("#/alarms?act=new-alarm");
      await fill(page, { Name: AlarmName, Value: "none" });
      await button(page, "Remove ALARM action 1").click();
      await button(dialog(page), "Create alarm").click();
    }
    await create();
    await title(page, AlarmName).waitFor();
    await staysText(page.getByRole("table", { name: "History" }));
    const MetricStat = { Metric: { Namespace: "Shop", MetricName: "Refunds" }, Period: 60, Stat: "Sum" };
    const Metrics = [
      { Id: "m", MetricStat, ReturnData: false },
      { Id: "e", Expression: "FILL(m, 0) - 2" },
    ];
    const math = {
      AlarmName,
      Metrics,
      Threshold: 3,
      EvaluationPeriods: 3,
      DatapointsToAlarm: 2,
      TreatMissingData: "ignore",
      ComparisonOperator: "GreaterThanThreshold",
    };
    await api("PutMetricAlarm", math);
    const before = await alarmOf(AlarmName);
    await create();
    await dialog(page).getByText("already exists").waitFor();
    await finish(page, "Cancel");
    await link(page, AlarmName).click();
    await button(page, "Pause actions").click();
    await finish(page, "Pause");
    await edit(page, "Threshold", "0.5");
    await page.locator(".charts-legend", { hasText: /Value -2.*Threshold 0.5/ }).waitFor();
    assert.deepEqual(await alarmOf(AlarmName), { ...before, Threshold: 0.5, ActionsEnabled: false });

    await button(page, "Edit").click();
    await fill(page, { Description: "Late" });
    await api("PutMetricAlarm", math);
    await button(page, "Review and save").click();
    await conflicts(page, "Save 1 change", `the alarm ${AlarmName}`);
    await remove(page, "alarm", AlarmName);
    assert.deepEqual((await api("DescribeAlarms", { AlarmNames: [AlarmName] })).MetricAlarms, []);

    const address = `#/alarms/${encodeURIComponent(AlarmName)}`;
    await open(`${address}?act=pause`);
    await button(dialog(page), "Pause").click();
    await dialog(page).getByText("does not exist.").waitFor();
    // A real reason would take up to a minute.
    const raised = { ...before, StateValue: "ALARM", StateReason: "1 datapoint [4.0 (31/01/26 23:00:00)] was greater" };
    await page.route("**/api/DescribeAlarms", (route) => route.fulfill({ json: { MetricAlarms: [raised] } }));
    await finish(page, "Cancel");
    await refreshedUntil(page.getByText("[4.0 (2026-02-01 08:00:00)]"));
  },
);

test("notify me creates an alarm, leaves it as it is for a second address, and keeps its input for another metric", async ({
  t,
  page,
  open,
}) => {
  const queue = await ownQueue(t);
  const [alarm, TopicArn] = [`${queue}-backlog`, arnOf("sns", queue)];
  await open(`#/queues/${queue}?act=notify`);
  await fill(page, { Topic: queue });
  await dialog(page).getByText("It has no subscribers yet.").waitFor();
  await finish(page, "Create alarm");
  t.after(() => api("DeleteAlarms", { AlarmNames: [alarm, `${queue}-age`] }).then(() => sns.deleteTopic({ TopicArn })));
  await refreshedUntil(link(page, alarm));
  assert.deepEqual((await alarmOf(alarm)).OKActions, [TopicArn]);
  await api("PutMetricAlarm", backlogAlarm(queue, { AlarmActions: [TopicArn] }));
  const before = await alarmOf(alarm);
  await button(page, "Notify me").click();
  assert.equal(await field(page, "Threshold").inputValue(), "1000");
  await page.getByText("No mail server is configured").waitFor();
  await fill(page, { Email: "ann@shop.example" });
  await finish(page, "Review and save", "Save 1 change");
  assert.deepEqual(await alarmOf(alarm), before);
  assert.equal((await sns.listSubscriptionsByTopic({ TopicArn })).Subscriptions.length, 1);

  await button(page, "Notify me").click();
  await fill(page, { Threshold: "7" });
  await field(dialog(page), "Metric").selectOption("age");
  await finish(page, "Create alarm");
  const { Threshold, AlarmActions } = await alarmOf(`${queue}-age`);
  assert.deepEqual([Threshold, AlarmActions], [7, [TopicArn]]);
});

test("on a phone, a menu has the pages that do not fit", {
  context: { viewport: { width: 360, height: 700 } },
}, async ({ page, open }) => {
  await open("#/schedules");
  await button(page, "Menu").click();
  assert.ok(await page.locator(".side").evaluate((side) => side.scrollWidth <= innerWidth));
  await button(page, "Access").click();
  await title(page, "Access").waitFor();
});
