// Every screen and the dialogs of the frame, as they are with the shop: a name, a route, what tells that it is there, and buttons to press.
import { button, refreshedUntil } from "./steps.mjs";

export const SCREENS = [
  ["queue", "#/queues/billing-dead", "text=Dead-letter queue for"],
  ["messages", "#/queues/billing-dead/messages?message=3", ".message-body"],
  ["settings", "#/queues/billing/settings", "text=Maximum message size"],
  ["access", "#/queues/billing/access", "text=checkout"],
  ["connect", "#/queues/billing/connect", "text=send-message"],
  ["topics", "#/topics?find=shipments", "table >> text=shipments"],
  ["topic", "#/topics/new-orders", "table >> text=fraud-review"],
  ["topic-settings", "#/topics/new-orders/settings", "text=Signature version"],
  ["topic-access", "#/topics/new-orders/access", "text=No tags"],
  ["push", "#/push", "text=No push applications yet"],
  ["streams", "#/streams?find=page-views", "table >> text=page-views"],
  ["stream", "#/streams/page-views?application=recommendations/recommendations", "text=Lag by shard"],
  ["records", "#/streams/page-views/records", "text=Continue in shard"],
  ["schedules", "#/schedules?find=stock", "table >> text=stocktaking"],
  ["groups", "#/schedules?view=groups", "table[aria-label=Groups]"],
  ["schedule", "#/schedules/default/stocktaking", "text=Retries"],
  ["buses", "#/buses", "text=tills/large-refunds"],
  ["bus", "#/buses/tills", "text='large-refunds'"],
  ["rule", "#/buses/tills/large-refunds", "text=No match"],
  ["alarms", "#/alarms", "table >> text=warehouse-backlog"],
  ["alarm", "#/alarms/warehouse-backlog", "canvas"],
  ["connectors", "#/connectors?find=page-view", "table >> text=page-view-archive"],
  [
    "connector",
    "#/connectors/arn:aws:firehose:us-east-1:000000000000:deliverystream%2Fpage-view-archive",
    "text=Destination type",
  ],
  ["topology", "#/topology", "[class^=topo-] a"],
  ["accounts", "#/accounts", "text=Calls are counted and limited only"],
  ["cluster", "#/cluster", "text=/disk/i >> visible=true"],
  ["trace", "#/trace/5fea7756-0ea4-451a-a703-a558b933e274", "text=/^Searched/"],
  ["links", "#/links", "text=To create or delete remotes"],
  ["deleted-queues", "#/deleted-queues", "h1:text('Deleted queues')"],
  ["audit", "#/audit", "text=CreateQueue"],
  ["users", "#/access", "text=No users yet"],
  ["check", "#/access/check", "text=Source IP address"],
  ["queues", "#/queues?find=billing", "table[aria-label=Queues] .name >> text=billing-dead"],
  ["overview", "#/", "table[aria-label='Needs attention'] >> text=billing-dead"],
];

export const DIALOGS = [
  ["readings", "#/", "[aria-label='Chart data']", "View as table"],
  ["palette", "#/", "dialog", "Search"],
  ["help", "#/", "dialog", "Shortcuts and preferences"],
  ["new-queue", "#/queues", "dialog", "Create queue"],
  ["menu", "#/queues?find=billing", "text=Delete queue", "Actions for billing-dead"],
  ["send", "#/queues/billing", "dialog", "Send"],
  ["record", "#/queues/billing-dead", "dialog select", "More", "Record for tracing"],
  ["purge", "#/queues/billing-dead", "dialog >> text=12 messages", "More", "Purge"],
  ["delete", "#/queues/billing-dead", "dialog .notice", "More", "Delete queue"],
  ["redrive", "#/queues/billing-dead", "dialog >> text=12 messages", "Redrive"],
  ["publish", "#/topics/new-orders", "dialog >> text=fraud-review", "Publish"],
  ["new-stream", "#/streams", "dialog", "Create stream"],
  ["put-record", "#/streams/page-views", "dialog", "Put record"],
  ["reshard", "#/streams/page-views", "dialog", "Reshard"],
  ["split", "#/streams/page-views?act=split&shard=shardId-000000000000", "dialog"],
  ["retention", "#/streams/page-views", "dialog", "More", "Change retention"],
  ["delete-stream", "#/streams/page-views", "dialog", "More", "Delete stream"],
  ["new-schedule", "#/schedules", "dialog", "Create schedule"],
  ["pause-schedule", "#/schedules/default/stocktaking", "dialog", "Pause schedule"],
  ["send-event", "#/buses/tills", "dialog >> text=large-refunds", "Send event"],
  ["edit-rule", "#/buses/tills/large-refunds", "dialog textarea", "Edit"],
  ["new-alarm", "#/alarms", "dialog", "Create alarm"],
  ["notify", "#/queues/warehouse", "dialog >> text=already exists", "Notify me"],
  ["nowhere", "#/nowhere", "text=page does not exist"],
];

export async function show({ page, open }, [, route, sign, ...buttons]) {
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await open(route);
  for (const name of buttons) await button(page, name).click();
  const there = page.locator(sign).first();
  await (buttons.length ? there.waitFor() : refreshedUntil(there));
  await page.locator(".loading").first().waitFor({ state: "detached" });
}
