// Running a cluster: an upgrade in the grid of brokers, and the lamps of the alerts.

import { layer } from "./flow.mjs";
import {
  arrive,
  expect,
  expectAccessibleInBothThemes,
  frames,
  id,
  open,
  openMore,
  pause,
  phone,
  playFast,
  playUntil,
  test,
} from "./support.mjs";

const causes = (page) => page.getByRole("complementary", { name: /^Settings/ });

test("the menu of a broker upgrades all brokers", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;room=brokers;at=5.000");
  await expect(layer(page, "rolling")).toHaveCount(0);
  await id(page, "broker-B2").press("Shift+Enter");
  await openMore(page);
  await page.getByRole("menuitem", { name: /^Upgrade/ }).click();
  await expect(page).toHaveURL(/=upgrade/);
  await playFast(page);
  await playUntil(page, (expect) => expect(layer(page, "rolling").locator('circle[fill="var(--ink)"]')).toHaveCount(1));
  const done = "The upgrade is done. New version: broker 1, 2, 3.";
  await playUntil(page, (expect) => expect(id(page, "stage-summary")).toContainText(done));
  await expect(layer(page, "rolling").locator('circle[fill="var(--ink)"]')).toHaveCount(0);
});

test("an alert leads to its cause", async ({ page }) => {
  await open(page, "./#v1;scenario=alerts;room=brokers;at=10.000");
  await expect(layer(page, "lamps")).toContainText("Off");
  await expect(id(page, "why-OfflinePartitionsCount")).toHaveCount(0);
  await expectAccessibleInBothThemes(page);
  await id(page, "why-UnderReplicatedPartitions").click();
  await arrive(page);
  await expect(causes(page)).toContainText(/stopped broker 1/i);
});

test("a disk that is nearly full lights its lamp beside the disks", async ({ page }) => {
  await open(page, "./#v1;scenario=alerts;disk.bytes=1000000;room=disks;at=5.000");
  await expect(id(page, "stage-summary")).toContainText(/Its disk is \d\d % full/);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "why-disk-used-percent")).toBeVisible());
});

test("a click takes a right away, and another one gives it back", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;security.protocol=SASL_SSL;room=security;at=5.000");
  const right = id(page, "right-0-producers of events");
  for (const [entry, action] of [
    ["Take it away", /=remove-acl/],
    ["Give it", /=add-acl/],
  ]) {
    await right.click();
    await page.getByRole("menuitem", { name: entry }).click();
    await expect(page).toHaveURL(action);
    await playFast(page);
    await frames(page, 10);
    await pause(page);
  }
});

test("on a phone, an exception leads to the missing right and its command", async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page, "./#v1;scenario=rights;room=security;at=78.000");
  await id(page, "exception-consumers of billing").click();
  await arrive(page);
  await expect(id(page, "why-right")).toContainText("--operation Describe");
  await expect(id(page, "why-right")).toBeInViewport();
});
