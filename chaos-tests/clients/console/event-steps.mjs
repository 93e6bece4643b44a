// Requests and steps that the cases of schedules, rules and alarms share.
import { button } from "./steps.mjs";

export const MARKUP = "<img src=x onerror=alert(1)>";
export const arnOf = (service, resource) => `arn:aws:${service}:us-east-1:000000000000:${resource}`;

/** By default, it is not due for decades. */
export const scheduleTo = (Name, queue, { Target, ...settings } = {}) => ({
  Name,
  ScheduleExpression: "cron(0 12 15 6 ? 2090-2099)",
  FlexibleTimeWindow: { Mode: "OFF" },
  Target: { Arn: arnOf("sqs", queue), RoleArn: "arn:aws:iam::000000000000:role/scheduler", ...Target },
  ...settings,
});

export const backlogAlarm = (queue, settings) => ({
  AlarmName: `${queue}-backlog`,
  Namespace: "AWS/SQS",
  MetricName: "ApproximateNumberOfMessagesVisible",
  Dimensions: [{ Name: "QueueName", Value: queue }],
  Statistic: "Maximum",
  Period: 60,
  EvaluationPeriods: 5,
  Threshold: 1000,
  ComparisonOperator: "GreaterThanThreshold",
  ...settings,
});

export const dialog = (page) => page.getByRole("dialog");

export async function fill(page, values) {
  for (const [label, value] of Object.entries(values))
    await dialog(page).getByLabel(label, { exact: true }).first().fill(value);
}

/** Presses buttons of the dialog, and waits until it has closed. */
export async function finish(page, ...buttons) {
  for (const name of buttons) await button(dialog(page), name).click();
  await dialog(page).waitFor({ state: "detached" });
}

/** Saves what somebody else has changed meanwhile, and gives up. */
export async function conflicts(page, save, what) {
  await button(dialog(page), save).click();
  await dialog(page).getByText(`Somebody changed ${what} while you edited it`).waitFor();
  await finish(page, "Cancel");
}

export async function edit(page, label, value) {
  await button(page, "Edit").click();
  await fill(page, { [label]: value });
  await finish(page, "Review and save", "Save 1 change");
}

export async function remove(page, noun, name) {
  await button(page, "More").click();
  await button(page, `Delete ${noun}`).click();
  await page.getByLabel("to confirm").fill(name);
  await finish(page, /^Permanently/);
}
