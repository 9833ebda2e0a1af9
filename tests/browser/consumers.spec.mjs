// Parts that lessons on consumers need: the group's results, settings that are scrolled into view, marked lanes, and a
// header that fits at any width.

import { arrive, expect, id, open, playUntil, test, value, visit } from "./support.mjs";

test("after a crash, records are processed again or lost, depending on the commit", async ({ page }) => {
  await open(page, "./#v1;scenario=before-or-after;step=2");
  await id(page, "panel-tab-3").click();
  await playUntil(page, async (expect) => expect(await value(id(page, "ledger-redelivered"))).toBeGreaterThan(0));
  expect(await value(id(page, "ledger-lost_by_group"))).toBe(0);
  await id(page, "trial").selectOption("Before the work");
  await id(page, "try").click();
  await arrive(page);
  await playUntil(page, async (expect) => expect(await value(id(page, "ledger-lost_by_group"))).toBeGreaterThan(0));
  expect(await value(id(page, "ledger-redelivered"))).toBe(0);
});

/** The text of a lesson with a single step, which points at `at`. */
const pointing = (at) => `format = 1
id = "own"
title = "Own"
summary = "One step."
until = 20
[settings]
consumers = 4
rate = 100
own.keys = ["a", "b", "c"]
[[step]]
at = 8
title = "Look there"
text = "There."
highlight = [${at}]
`;

async function openOwn(page, at) {
  await visit(page, "./#v1;scenario=empty-cluster");
  await id(page, "file").setInputFiles({ name: "own.toml", mimeType: "text/plain", buffer: Buffer.from(pointing(at)) });
  await arrive(page);
}

test("a setting that a step points at is scrolled into view", async ({ page }) => {
  await openOwn(page, '"setting max.poll.records"');
  const row = page.locator(".setting.pointed");
  await expect(row).toContainText("max.poll.records");
  await expect(row).toBeInViewport({ ratio: 0.9 });
  expect(await page.evaluate(() => document.scrollingElement.scrollTop)).toBe(0);
});

test("a step marks the lane of its consumer", async ({ page }) => {
  await openOwn(page, '"view groups", "consumer 4"');
  const ring = await id(page, "tags").locator("rect").boundingBox();
  const lane = await id(page, "groups-lane-c4").boundingBox();
  expect(Math.abs(ring.y + ring.height / 2 - lane.y - lane.height / 2)).toBeLessThan(1);
});

test("the header shows all its buttons at each width", async ({ page }) => {
  await open(page, "./#v1;scenario=acknowledged-invisible;step=1");
  for (const width of [
    1920, 1701, 1440, 1366, 1280, 1201, 1100, 1121, 1120, 1024, 901, 900, 800, 761, 760, 600, 390, 360,
  ]) {
    await page.setViewportSize({ width, height: 900 });
    for (const name of ["lessons", "view-log", "play", "share", "help"]) {
      await expect(id(page, name), `${name} at ${width}`).toBeInViewport({ ratio: 1 });
    }
    const over = await page.evaluate(() => {
      const top = document.querySelector(".top");
      return top.scrollWidth - top.clientWidth;
    });
    expect(over, `beyond the header at ${width}`).toBeLessThanOrEqual(0);
  }
});
