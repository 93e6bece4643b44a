// Schedules, buses and alarms. Nothing fails here, because that would raise an alert on the shared nodes.
import assert from "node:assert/strict";
import { arnOf, backlogAlarm, dialog, edit, fill, finish, MARKUP, remove, scheduleTo } from "./event-steps.mjs";
import { api, sns, sqs, test, unique } from "./harness.mjs";
import { button, field, link, refreshedUntil, title } from "./steps.mjs";

const settingsOf = (all) =>
  Object.fromEntries(Object.entries(all).filter(([key]) => !/^State.|Timestamp|LastModif/.test(key)));
const alarmOf = async (name) => settingsOf((await api("DescribeAlarms", { AlarmNames: [name] })).MetricAlarms[0]);

async function ownQueue(t) {
  const QueueName = unique("sales");
  const { QueueUrl } = await sqs.createQueue({ QueueName });
  t.after(() => sqs.deleteQueue({ QueueUrl }));
  return QueueName;
}

async function staysText(within) {
  await within.getByText(MARKUP).first().waitFor();
  assert.equal(await within.locator("img").count(), 0);
}

test("a schedule is created, found, edited, paused and deleted, and keeps its other settings", async ({
  t,
  page,
  open,
  tolerate,
}) => {
  const [queue, Name] = [await ownQueue(t), unique("yearly")];
  await open("#/schedules?act=new-schedule");
  await fill(page, { Name, Expression: "cron(0 12 15 6 ? 2090-2099)", Target: queue, Description: MARKUP });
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
  tolerate(/GetSchedule/);
  await remove(page, "schedule", Name);
  await assert.rejects(stored, /NotFound/);
});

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
  await edit(page, "Description", "Still paused");
  assert.equal((await api("DescribeRule", { EventBusName, Name: Rule })).State, "DISABLED");
  await remove(page, "rule", Rule);
  await page.getByText("No rules yet").waitFor();
  await remove(page, "bus", EventBusName);
  await title(page, "Buses").waitFor();
});

test("an alarm is created but never replaced, charted, paused, edited and deleted, and keeps its metric math", async ({
  page,
  open,
}) => {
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
  await button(page, "Save 1 change").click();
  await dialog(page).getByText("while you edited it").waitFor();
  await finish(page, "Cancel");
  await remove(page, "alarm", AlarmName);
  assert.deepEqual((await api("DescribeAlarms", { AlarmNames: [AlarmName] })).MetricAlarms, []);
});

test("notify me creates an alarm, and a second address leaves the alarm as it is", async ({ t, page, open }) => {
  const queue = await ownQueue(t);
  const [alarm, TopicArn] = [`${queue}-backlog`, arnOf("sns", queue)];
  await open(`#/queues/${queue}?act=notify`);
  await fill(page, { Topic: queue });
  await finish(page, "Create alarm");
  t.after(() => api("DeleteAlarms", { AlarmNames: [alarm] }).then(() => sns.deleteTopic({ TopicArn })));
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
