// The view System: the flow of records, the systems around Kafka, and what a person can do to them.

import { arrive, expect, expectAccessibleEverywhere, id, open, playFast, playUntil, test, visit } from "./support.mjs";

test("a person kills the service between its writes, and a row has no event", async ({ page }) => {
  await open(page, "./#v1;scenario=dual-write;room=system;at=11.000");
  await expect(id(page, "part-db")).toContainText("1 without an event");
  await page.getByRole("button", { name: "Kill between writes: service" }).click();
  await expect(page).toHaveURL(/=crash-between/);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "part-service")).toContainText("down"));
  await expect(id(page, "part-db")).toContainText("2 without an event");
});

test("one button upgrades all brokers", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;room=system;at=5.000");
  await page.getByRole("button", { name: "Upgrade: brokers" }).click();
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "system").getByText("new version")).toHaveCount(3));
});

test("an alert leads to its cause", async ({ page }) => {
  await open(page, "./#v1;scenario=alerts;room=system;at=10.000");
  await expect(id(page, "alert-OfflinePartitionsCount")).toContainText("quiet");
  await id(page, "why-UnderReplicatedPartitions").click();
  await arrive(page);
  await expect(page.getByRole("complementary", { name: /^Settings/ })).toContainText(/stopped broker 1/i);
});

test("a person loses a region, and fails over to the other one", async ({ page }) => {
  await open(page, "./#v1;scenario=region-fails;room=system;at=12.000");
  await page.getByRole("button", { name: "Lose the region: east" }).click();
  await page.getByRole("button", { name: "Fail over to here: west" }).click();
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "band-west")).toContainText("processed in both regions"));
});

test("a term leads to the moment that shows it, also with the keyboard", async ({ page }) => {
  await visit(page, "./#v1;scenario=fan-out;step=1");
  await page.locator(".answers button").first().click();
  await id(page, "finish-clip").click();
  await expect(page.locator(".term").first()).toHaveText("lag");
  await page.locator(".term").first().focus();
  await page.keyboard.press("Tab");
  const link = page.getByRole("tooltip").getByRole("link");
  await expect(link).toBeFocused();
  await expect(link).toHaveAttribute("href", /^#v1;scenario=[a-z-]+;step=\d$/);
  await page.keyboard.press("Tab");
  await expect(id(page, "step-why").locator("summary")).toBeFocused();
  await expect(page.getByRole("tooltip")).toHaveCount(0);
});

test("the view is accessible in both themes, on a laptop and on a phone", async ({ page }) => {
  await open(page, "./#v1;scenario=sqs-and-pulsar;rabbitmq.queue=on;alerts=on;room=system;at=15.000");
  await expectAccessibleEverywhere(page);
});
