// The view Disks: a power cut, and a broker that is added by its menu.

import { expect, expectAccessibleInBothThemes, id, open, openMore, test } from "./support.mjs";

const RUN = "./#v1;scenario=empty-cluster;partitions=1;rate=1;room=disks";

test("a power cut strikes out the records that were only in memory", async ({ page }) => {
  await open(page, `${RUN};at=51;@50=power-cut:b2`);
  await expect(id(page, "machine-2")).toHaveAccessibleName(/no power.* 0 only in memory\. The power cut has taken \d+/);
  await expect(id(page, "machine-1")).toHaveAccessibleName(/ [1-9]\d* only in memory/);
  await expect(page.locator('[data-layer="travellers"] rect[fill="var(--bad)"]').first()).toBeVisible();
  await expectAccessibleInBothThemes(page);
});

test("the keyboard adds a broker, which is empty and in the link", async ({ page }) => {
  await open(page, `${RUN};at=10`);
  await id(page, "machine-1").press("Enter");
  await openMore(page);
  await page.getByRole("menuitem", { name: "Add a broker" }).press("Enter");
  await expect(id(page, "stage-summary")).toContainText(/Broker 4 \(.*\) has no replica of the topic/);
  await expect(page).toHaveURL(/=add-broker/);
});
