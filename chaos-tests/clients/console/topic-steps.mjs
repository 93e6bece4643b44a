// Small steps that the cases of topics and of subscriptions share.
import { nodes, sns } from "./harness.mjs";

export const press = (within, name) => within.getByRole("button", { name, exact: true }).press("Enter");
export const fill = (within, label, text) => within.getByLabel(label, { exact: true }).fill(text);
export const see = (within, text) => within.getByText(text).filter({ visible: true }).first().waitFor();
export const attributesOf = async (SubscriptionArn) =>
  (await sns.getSubscriptionAttributes({ SubscriptionArn })).Attributes;
export const subscriptionsOf = async (TopicArn) => (await sns.listSubscriptionsByTopic({ TopicArn })).Subscriptions;
export const figuresOf = (topic) => nodes.at(-1).api("ListSubscriptionFigures", { topicArn: topic.arn });

export async function confirm(page, button) {
  await press(page.getByRole("dialog"), button);
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

export async function choose(page, endpoint, act) {
  await press(page, `Actions for ${endpoint}`);
  await press(page, act);
}
