// The log archive's card on the Cluster page.
import { axe, cluster, nodes, test } from "./harness.mjs";
import { refreshedUntil } from "./steps.mjs";

test("the cluster shows how far its log archive reaches", { control: true, slow: true }, async ({ page, open }) => {
  await cluster.tell("archive");
  const [{ name }] = JSON.parse(await nodes[0].tern("cluster", "log-readers", "--output=json")).readers;

  await open("#/cluster");
  const card = page.getByRole("region", { name: "Log archive" });
  await refreshedUntil(card.getByText(name));
  await card.locator("time").waitFor();
  await card.getByText("Behind by").waitFor();
  await axe(page);
  await nodes[0].tern("cluster", "log-readers", "--remove", name);
});
