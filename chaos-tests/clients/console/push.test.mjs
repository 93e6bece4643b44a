// Platform applications, their devices and test pushes. These nodes reach no real provider.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { axe, picture, sns, test, unique, until } from "./harness.mjs";
import { link, refreshedUntil } from "./steps.mjs";
import { fill, press, see } from "./topic-steps.mjs";

const SCRIPT = "<img src=x onerror=alert(1)>";

test("a device is found by its token in any case, and a test push tells what became of it", async ({ page, open }) => {
  const [Name, dialog] = [unique("shop"), page.getByRole("dialog")];
  const { PlatformApplicationArn } = await sns.createPlatformApplication({
    Name,
    Platform: "GCM",
    Attributes: { PlatformCredential: "{}" },
  });
  const { EndpointArn } = await sns.createPlatformEndpoint({
    PlatformApplicationArn,
    Token: "0a1b2c3d",
    CustomUserData: SCRIPT,
  });
  await open("#/topics");
  await page.getByRole("link", { name: "Push applications" }).click();
  await press(page.getByRole("row").filter({ hasText: Name }), "Find");
  await fill(dialog, "Device token", "another");
  await press(dialog, "Find device");
  await see(dialog, "No endpoint has this token.");
  await fill(dialog, "Device token", " 0A1B2C3D ");
  await press(dialog, "Find device");
  await see(dialog, EndpointArn);
  await see(dialog, SCRIPT);
  await press(dialog, "Send test push");
  await see(dialog, "Not accepted");
  await see(dialog, "--push-providers");
  await axe(page);
  await sns.deletePlatformApplication({ PlatformApplicationArn });
});

test("a disabled device is enabled, and a refused key leads to its application", { control: true }, async ({
  t,
  page,
  open,
  startCluster,
}) => {
  let status = 200;
  const gateway = createServer((_, response) => response.writeHead(status).end());
  await once(gateway.listen(0, "127.0.0.1"), "listening");
  t.after(() => gateway.close().closeAllConnections());
  const [node] = (await startCluster(1, "--test-mode", `--push-url=http://127.0.0.1:${gateway.address().port}/`)).nodes;
  const { PlatformApplicationArn } = await node.sns.createPlatformApplication({
    Name: "shop",
    Platform: "GCM",
    Attributes: { PlatformCredential: "{}" },
  });
  const { EndpointArn } = await node.sns.createPlatformEndpoint({ PlatformApplicationArn, Token: "a-token" });
  const { TopicArn } = await node.sns.createTopic({ Name: "news" });
  await node.sns.subscribe({ TopicArn, Protocol: "application", Endpoint: EndpointArn });
  const disable = () => node.sns.setEndpointAttributes({ EndpointArn, Attributes: { Enabled: "false" } });
  const enabled = async () => (await node.sns.getEndpointAttributes({ EndpointArn })).Attributes.Enabled;

  await disable();
  await open("#/topics/news", node);
  await see(page, "The device is disabled");
  await picture(page, "views/push-subscription");
  await press(page, "Enable device");
  await page.getByText("The device is disabled").waitFor({ state: "detached" });
  assert.equal(await enabled(), "true");

  await disable();
  await open("#/push", node);
  const dialog = page.getByRole("dialog");
  await press(page, "Find");
  await fill(dialog, "Device token", "a-token");
  await press(dialog, "Find device");
  await press(dialog, "Send test push");
  await see(dialog, "The device is disabled, so only this test reached the provider");
  assert.doesNotMatch(await dialog.innerText(), /Accepted/);
  await picture(page, "views/push-disabled");
  await axe(page);
  await press(dialog, "Enable device");
  await dialog.getByText("Enabled", { exact: true }).waitFor();
  assert.equal(await enabled(), "true");
  await press(dialog, "Send test push");
  await see(dialog, /^Accepted/);

  status = 401;
  await node.sns.publish({ TopicArn, Message: "tea" });
  // The alert needs a minute on the node's clock.
  await until(async () => {
    await node.advance("5s");
    return (await node.api("GetOverview")).conditions?.some(({ name }) => name === "TernDestinationFailing");
  });
  await open("#/", node);
  await refreshedUntil(link(page, "View GCM/shop"));
  await picture(page, "views/push-overview");
  await link(page, "View GCM/shop").click();
  await see(page.getByRole("row").filter({ hasText: "GCM/shop" }), "Paused");
  await see(page, `--platform-application-arn ${PlatformApplicationArn}`);
  await picture(page, "views/push-paused");
  await axe(page);
  await page.setViewportSize({ width: 380, height: 800 });
  await picture(page, "views/push-paused-380");
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

  await node.sns.deleteEndpoint({ EndpointArn });
  await open("#/topics/news", node);
  await see(page, "The device does not exist");
  await page.goto("about:blank");
});
