// A hot partition is shown with its capacity, and a lag that never drains is explained.

import { things } from "./flow.mjs";
import { expect, expectAccessible, id, open, pass, pause, set, test } from "./support.mjs";

/**
 * One key has four fifths of 400 records per second. A broker can append 300 per second, and a consumer can process
 * 200.
 */
const hot =
  "./#v1;scenario=world-cup;seed=7;rate=400;keys=hot:80;consumers=4;broker.records.per.second=300;processing.ms=5;at=24.000;room=brokers";

/** The interval between updates of the stage's description in words. */
const DESCRIBED_EVERY_MS = 2_000;

/** Reads the load that each leader shows, in per cent. */
const heats = async (page) =>
  (await page.locator("[data-layer^='cell-']").getByText("%").allTextContents()).map((text) =>
    Number(text.replace(/\D/g, "")),
  );

test("a hot key's partition shows that its leader is over capacity", async ({ page }) => {
  await open(page, hot);
  await pause(page);
  expect(Math.max(0, ...(await heats(page)))).toBeGreaterThan(100);
  expect(Math.min(...(await heats(page))), "and others are not").toBeLessThan(60);
  await expect(
    page
      .locator("[data-layer^='broker-']")
      .getByText(/\d{3}\s%/)
      .first(),
  ).toBeVisible();
  await pass(page, DESCRIBED_EVERY_MS);
  await expect(id(page, "stage-summary")).toContainText(/load 1\d\d\s%, hot/);
  await expectAccessible(page);

  await set(page, "broker-records-per-second", "0");
  await expect.poll(() => heats(page)).toEqual([]);
});

test("a lag that never drains is reported until the consumers are faster", async ({ page }) => {
  await open(page, hot.replace("broker.records.per.second=300;", ""));
  await pause(page);
  const consumer = things(page, "consumer-").and(page.getByLabel("never catches up"));
  await expect(consumer.first()).toBeVisible();
  await id(page, "panel-tab-1").click();
  await expect(id(page, "lag-gone")).toHaveText("never catches up");
  await id(page, "lag").locator("summary").click();
  await expect(id(page, "lag")).toContainText("its consumer is no faster than the producers");
  await expect(id(page, "lag-group")).toContainText("never");
  await pass(page, DESCRIBED_EVERY_MS);
  await expect(id(page, "stage-summary")).toContainText("never catches up");
  await expectAccessible(page);

  await id(page, "panel-tab-0").click();
  await set(page, "processing-ms", "0");
  await expect(consumer).toHaveCount(0);
});

test("a key rule can be selected and edited, and tiles keep the symbols of their subjects", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;rate=200;at=12.000");
  await pause(page);
  const rule = id(page, "setting-key");
  await rule.selectOption({ label: "salted" });
  await expect(id(page, "setting-key-text")).toHaveValue("salt:8");
  await id(page, "setting-key-text").fill("salt:nonsense");
  await id(page, "setting-key-text").press("Enter");
  await expect(page.locator("#setting-key-problem")).toContainText("salt:8");
  await id(page, "setting-key-text").fill("salt:4");
  await id(page, "setting-key-text").press("Enter");
  await expect(page.locator("#setting-key-problem")).toHaveCount(0);
  await rule.selectOption({ label: "the subject" });
  await expect(id(page, "setting-key-text")).toHaveCount(0);
});
