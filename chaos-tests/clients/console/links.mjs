// The Links page, with the node as its own remote.
import assert from "node:assert/strict";
import { api, axe, nodes, sqs, test, unique } from "./harness.mjs";
import { button, refreshedUntil, said } from "./steps.mjs";

test("a link shows why it fails, and is paused and resumed", { control: true }, async ({ page, open }) => {
  const [node, name, target] = [nodes[0], unique("linked"), unique("far")];
  const { QueueUrl } = await sqs.createQueue({ QueueName: name });
  const far = await sqs.createQueue({ QueueName: target });
  await node.tern("remote", "set", name, node.aws);
  await node.tern("link", "push", name, "--to", name, "--remote-queue", target);
  await sqs.deleteQueue({ QueueUrl: far.QueueUrl });
  await sqs.sendMessage({ QueueUrl, MessageBody: "tea" });

  await open("#/links");
  const row = page.getByRole("table", { name: "Links" }).getByRole("row", { name: `${name}/${target}` });
  await refreshedUntil(row.getByText("QueueDoesNotExist"));
  await page.getByRole("table", { name: "Remotes" }).getByText(node.aws).waitFor();
  await axe(page);

  await button(page, `Pause ${name}`).click();
  await said(page, `Link ${name} is paused.`);
  await refreshedUntil(row.getByText("Paused"));
  await button(page, `Resume ${name}`).click();
  await said(page, `Link ${name} is resumed.`);
  assert.ok(!(await api("ListLinks")).links.find(({ link }) => link.name === name).link.paused);
  await node.tern("link", "delete", name, "--force");
});
