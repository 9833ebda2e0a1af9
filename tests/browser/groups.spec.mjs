// The Groups tab: the owners of partitions over time, the cost of a rebalance, and the tables of Kafka's tool.

import { things } from "./flow.mjs";
import { arrive, expect, expectAccessible, id, open, openDetail, playUntil, test } from "./support.mjs";

/**
 * Four partitions, two consumers and a short session. A third consumer joins at 12 s, and the first one crashes at 30
 * s.
 */
const run = (at, more = "") =>
  `./#v1;scenario=world-cup;partitions=4;consumers=2;session.timeout.ms=10000;at=${at};room=groups;@12=consumers:3;@30=crash:c1${more}`;

test("a consumer that joins causes a rebalance, with a reason and new owners", async ({ page }) => {
  await open(page, run(11));
  await expect(id(page, "groups")).toBeVisible();
  await expect(things(page, "groups-lane-")).toHaveCount(2);
  await open(page, run(20));
  await expect(things(page, "bar-c3").and(page.getByLabel("ongoing"))).not.toHaveCount(0);
  await expect(things(page, "bar-c1").and(page.getByLabel("revoked"))).not.toHaveCount(0);
  const band = things(page, "rebalance-").last();
  await expect(band).toHaveAccessibleName(/consumer 3 joined/);
  await expect(band).toHaveAccessibleName(/moved/);
  await expect(id(page, "groups-stopped")).toContainText("2 of 2 stopped");
  await expect(id(page, "groups-state")).toContainText("Stable");
  await band.click();
  await expect(id(page, "why")).toBeVisible();
  await expectAccessible(page);
});

test("a crash leaves partitions without an owner until the session times out", async ({ page }) => {
  await open(page, run(34));
  await expect(things(page, "bar-c1").and(page.getByLabel("crashed"))).not.toHaveCount(0);
  await id(page, "groups-reading-by partition").click();
  await expect(things(page, "groups-lane-")).toHaveCount(4);
  await expect(things(page, "bar-").and(page.getByLabel("crashed"))).not.toHaveCount(0);
  await expect(page.getByLabel("no owner for 4")).not.toHaveCount(0);
  await open(page, run(45));
  await expect(things(page, "rebalance-").last()).toHaveAccessibleName(/consumer 1 timed out/);
  await expect(id(page, "groups-unowned")).toContainText("worst");
});

test("the tables match the output of Kafka's tool", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, run(20));
  const offsets = id(page, "groups-offsets");
  await expect(offsets.locator("tbody tr")).toHaveCount(4);
  await expect(offsets.locator("thead")).toContainText("CURRENT-OFFSET");
  await id(page, "groups-copy-offsets").click();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  const [head, first] = text.split("\n");
  expect(head).toMatch(/^GROUP +TOPIC +PARTITION +CURRENT-OFFSET +LOG-END-OFFSET +LAG +CONSUMER-ID +HOST +CLIENT-ID$/);
  expect(first.split(/ +/)).toHaveLength(9);
  await expect(id(page, "groups-members").locator("tbody tr")).toHaveCount(3);
});

test("the open tab is in the link, and names open menus", async ({ page }) => {
  await open(page);
  await openDetail(page, "Groups");
  await expect(id(page, "groups")).toBeVisible();
  await expect(id(page, "brokers")).toHaveCount(0);
  await playUntil(page, (expect) => expect(page.url()).toContain("room=groups"));
  await page.reload();
  await expect(id(page, "groups")).toBeVisible();
  await arrive(page);
  await id(page, "groups-lane-c1").click();
  await expect(id(page, "menu")).toContainText("Crash");
  await page.keyboard.press("Escape");
  await expect(id(page, "groups-lane-c1")).toBeFocused();
  await id(page, "groups-menu").click();
  await id(page, "menu").getByText("Add group billing").click();
  await playUntil(page, (expect) => expect(id(page, "groups-show-billing")).toBeVisible());
  await id(page, "groups-show-billing").click();
  await expect(id(page, "groups-menu")).toContainText("billing");
  await playUntil(page, (expect) => expect(page.url()).toContain("room.group=billing"));
  await page.reload();
  await expect(id(page, "groups")).toBeVisible();
  await playUntil(page, (expect) => expect(id(page, "groups-menu")).toContainText("billing"));
});

test("an empty group can be deleted, and its state is then Dead", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;at=6;room=groups;@1=consumers:0");
  await id(page, "groups-menu").click();
  await id(page, "menu").getByText("More…").click();
  await arrive(page);
  await id(page, "menu").getByText("Delete the group").click();
  await id(page, "play").click();
  await playUntil(page, (expect) => expect(id(page, "groups-state")).toContainText("Dead"));
  await expect(id(page, "groups")).toContainText("does not exist");
});

test("the same run can be compared with another assignor", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await open(page, run(20));
  await id(page, "groups-with-cooperative-sticky").click();
  await arrive(page);
  await expect(id(page, "gantt")).toHaveCount(2);
  const [left, right] = [id(page, "side-left"), id(page, "side-right")];
  await expect(left.getByTestId("groups-stopped")).toContainText("2 of 2 stopped");
  await expect(right.getByTestId("groups-stopped")).toContainText("0 of");
  await expect(id(page, "left-stopped_ms")).not.toHaveAttribute("data-value", "0");
  await expect(id(page, "right-stopped_ms")).toHaveAttribute("data-value", "0");
});
