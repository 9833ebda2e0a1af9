// The calculator "How big a cluster?": its arithmetic, and its dialog.

import { readFileSync } from "node:fs";
import { arrive, expect, expectAccessibleEverywhere, id, open, test } from "./support.mjs";

// Playwright would load a `.js` file outside this package as CommonJS.
const source = readFileSync(new URL("../../static/tools/sizing-formulas.js", import.meta.url), "base64");
const { ASSUMED, formulas, playable, roughSize, size, verdict, whiteboard } = await import(
  `data:text/javascript;base64,${source}`
);

/** The example of `docs/handbook/sizing.md`. */
const clicks = { ...ASSUMED, rate: 50_000, recordBytes: 1000, days: 7, copies: 3, groups: 2, workMs: 2 };
const small = { ...clicks, rate: 1000, recordBytes: 100, workMs: 10 };

test("the example of the handbook has the results that were calculated by hand", () => {
  const sized = size(clicks);
  // 25 MB/s × 604 800 s × 3 copies × 2 = 90.72 TB. That fills 11.34 disks of 8 TB: 12 brokers, and one that is down.
  expect(sized).toMatchObject({
    writes: 50e6,
    networkIn: 150e6,
    networkOut: 200e6,
    disk: 90.72e12,
    brokers: 13,
    brokersSetBy: "disk space",
  });
  expect(sized).toMatchObject({ partitions: 200, partitionsSetBy: "consumers", consumers: 200, isOneEnough: false });
  expect(sized.cost).toBeCloseTo(7257.6);
  expect(formulas(sized)).toContainEqual([
    "Network out",
    "200 MB/s",
    "writes × (copies − 1 + groups)",
    "50 MB/s × (3 − 1 + 2)",
  ]);
});

test("each resource can set the number of brokers", () => {
  const brief = { ...clicks, days: 0.1 };
  // 600 MB/s ÷ 125 = 4.8; 2 600 MB/s ÷ 625 = 4.16; 10 000 partitions × 3 ÷ 4 000 = 7.5.
  expect(size({ ...brief, recordBytes: 4000 })).toMatchObject({ brokers: 6, brokersSetBy: "disk speed" });
  expect(size({ ...brief, groups: 50 })).toMatchObject({ brokers: 6, brokersSetBy: "network" });
  expect(size({ ...brief, workMs: 100 })).toMatchObject({ brokers: 9, brokersSetBy: "partition limit" });
});

test("a small load needs three brokers only for failures", () => {
  expect(verdict(size(small))).toBe("One broker would carry this load. You need 3 for failures, not for power.");
  expect(size({ ...small, copies: 1 }).brokers).toBe(1);
});

test("a consumer gets whole partitions", () => {
  // The writes need 10 partitions, and the work 7 consumers. But a consumer with two partitions would have too much.
  expect(size({ ...clicks, days: 1, workMs: 0.07 })).toMatchObject({
    partitions: 10,
    partitionsSetBy: "writes",
    consumers: 10,
  });
  expect(size({ ...clicks, days: 1, workMs: 0.05 })).toMatchObject({ partitions: 10, consumers: 5 });
  expect(size({ ...clicks, workMs: 0 }).consumers).toBe(1);
});

test("the whiteboard has round numbers", () => {
  const rough = roughSize({ ...clicks, rate: 48_300, recordBytes: 960 });
  expect(rough).toMatchObject({ writes: 50e6, daily: 2.5e12, disk: 110e12, brokers: 15, partitions: 200 });
  expect(whiteboard(rough)[4][0]).toBe("110 TB ÷ 8 TB ≈ 14 → 15 brokers");
});

test("a large result is played smaller, by one factor", () => {
  expect(playable(size(small))).toMatchObject({ factor: 1, settings: { rate: 1000, partitions: 20, consumers: 20 } });
  expect(playable(size(clicks))).toMatchObject({
    factor: 4,
    settings: { rate: 12_500, partitions: 50, consumers: 50, brokers: 4 },
  });
  expect(playable(size({ ...small, rate: 1, workMs: 60_000 }))).toBeUndefined();
});

async function openCalculator(page) {
  await open(
    page,
    "./#v1;scenario=empty-cluster;rate=200;value.bytes=500;processing.ms=10;retention.ms=172800000;at=3.000",
  );
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: "How big a cluster?" }).click();
  return page.getByRole("dialog", { name: "How big a cluster?" });
}

test("the calculator starts with the run, follows each input, and closes with Escape", async ({ page }) => {
  const dialog = await openCalculator(page);
  const ofTheRun = {
    "Records/s": "200",
    "Record size": "500",
    Retention: "2",
    Copies: "3",
    "Consumer groups": "1",
    "Time per record": "10",
  };
  for (const [label, value] of Object.entries(ofTheRun)) await expect(dialog.getByLabel(label)).toHaveValue(value);
  await expect(dialog).toContainText("One broker would carry this load.");
  await expect(id(page, "sizing-Partitions")).toHaveText("4");

  await dialog.getByLabel("Records/s").fill("400");
  await expect(id(page, "sizing-Partitions")).toHaveText("8");
  await expect(dialog).toContainText("400 × 0.01 s ÷ 0.5");

  await dialog.getByLabel("Copies").fill("2.5");
  await expect(dialog.getByLabel("Copies")).toHaveAccessibleDescription("Enter a whole number from 1 to 12.");
  await expect(dialog.getByRole("link", { name: "Play it" })).toBeHidden();
  await dialog.getByLabel("Copies").fill("3");
  await expect(dialog.getByLabel("Copies")).toHaveAttribute("aria-invalid", "false");

  await dialog.getByRole("button", { name: "On a whiteboard" }).click();
  await expect(dialog).toContainText("At peak we write about 200 kB/s.");
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  await expect(id(page, "more")).toBeFocused();
});

test("the calculator is accessible, and Play opens a run of the calculated size", async ({ page }) => {
  const dialog = await openCalculator(page);
  await dialog.getByLabel("Records/s").fill("300");
  const wide = page.viewportSize();
  await expectAccessibleEverywhere(page);
  await page.setViewportSize(wide);

  await dialog.getByRole("link", { name: "Play it" }).click();
  await expect(dialog).toHaveCount(0);
  await arrive(page);
  for (const [name, value] of Object.entries({ partitions: "6", consumers: "6", rate: "300" }))
    await expect(id(page, `setting-${name}`)).toHaveValue(value);
});
