// The view Disks: a power cut, and a broker that is added by its menu.

import { expect, expectAccessibleInBothThemes, id, open, test } from "./support.mjs";

const RUN = "./#v1;scenario=empty-cluster;partitions=1;rate=1;room=disks";

test("a power cut strikes out the records that were only in memory", async ({ page }) => {
  await open(page, `${RUN};at=51;@50=power-cut:b2`);
  await expect(id(page, "machine-2")).toHaveAttribute("aria-label", "Broker 2: no power");
  await expect(id(page, "records-2").locator(".lost").first()).toBeVisible();
  await expect(id(page, "records-2").locator(".in-memory")).toHaveCount(0);
  await expect(id(page, "records-1").locator(".in-memory").first()).toBeVisible();
  await expect(id(page, "disks-summary")).toContainText("The power cut has taken");
  await expectAccessibleInBothThemes(page);
});

test("the keyboard adds a broker, which is empty and in the link", async ({ page }) => {
  await open(page, `${RUN};at=10`);
  await id(page, "machine-1").press("Enter");
  await page.getByRole("menuitem", { name: "Add a broker" }).press("Enter");
  await expect(id(page, "disks-summary")).toContainText(/Broker 4 \(.*\) has no copy of the topic/);
  await expect(page).toHaveURL(/=add-broker/);
});
