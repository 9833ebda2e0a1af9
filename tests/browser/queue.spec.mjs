// The same records in a work queue, in the topic and in a share group: normal work, crashes, and a second reader.

import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  id,
  open,
  phone,
  playFast,
  playInRealTime,
  playUntil,
  test,
  value,
} from "./support.mjs";

const metric = (page, name) => value(id(page, name));
/** One record per second with two seconds of work each, so that at least one worker always has a message. */
const slow =
  "./#v1;scenario=broker-dies;rate=1;processing.ms=2000;queue.workers=3;queue.visibility.timeout.ms=5000;room=queue";
const busy = "./#v1;scenario=world-cup;queue.workers=3;share.groups=workers:3;room=queue";

test("messages are deleted after processing, while the topic keeps its records", async ({ page }) => {
  await open(page, `${busy};at=5.000`);
  expect(await metric(page, "queue-deleted")).toBeGreaterThan(100);
  expect(await metric(page, "queue-in-flight")).toBeLessThanOrEqual(3);
  const deleted = await metric(page, "queue-deleted");
  expect(await metric(page, "log-kept")).toBeGreaterThanOrEqual(deleted);
  await expect(id(page, "figure-replay").locator("td").first()).toContainText(/^0/);
  await expect(id(page, "queue-summary")).toContainText(/in flight and .* deleted/);
  await playFast(page);
  await playUntil(page, async (expect) => expect(await metric(page, "queue-deleted")).toBeGreaterThan(deleted + 50));
});

test("the message of a crashed worker is delivered again after the visibility timeout", async ({ page }) => {
  await open(page, `${slow};at=9.500`);
  const works = page.locator(".q-hand.works[data-testid^='hand-w']").first();
  await expect(works).toBeVisible();
  const name = (await works.getAttribute("data-testid")).replace("hand-", "");
  await works.getByRole("button", { name: /^Crash worker/ }).click();
  await expect(id(page, `hand-${name}`)).toHaveAttribute("data-state", "down");
  await expect(page).toHaveURL(new RegExp(`=crash:${name}`));
  const stuck = page.locator(".q-cell.stuck");
  await expect(stuck).toHaveCount(1);
  const [, record] = (await stuck.getAttribute("title")).match(/^(.+ #\d+), delivered 1 time, .* back in \d+\.\d s/);
  await expect(id(page, "figure-held").locator("td").first()).toContainText(/^1/);

  // The message returns behind the others, and waits for one of the two remaining workers.
  await playInRealTime(page);
  const back = page.locator(`.q-cell.back[title="${record}, delivered 1 time"]`);
  await playUntil(page, (expect) => expect(back).toHaveCount(1));
  expect(await metric(page, "queue-reappeared")).toBe(1);
  await expect(stuck).toHaveCount(0);
  const second = page.locator(`.q-cell.held[title^="${record}, delivered 2 times"]`);
  await playUntil(page, (expect) => expect(second.locator(".q-times")).toHaveText("×2"));
  await id(page, `hand-${name}`)
    .getByRole("button", { name: /^Start worker/ })
    .click();
  await expect(id(page, `hand-${name}`)).not.toHaveAttribute("data-state", "down");
});

test("a second group reads from the beginning, and is in the link", async ({ page }) => {
  await open(page, `${busy};at=6.000`);
  await expect(id(page, "band-topic")).toContainText("One group only");
  const kept = await metric(page, "log-kept");
  expect(kept).toBeGreaterThan(200);
  await id(page, "second-group").click();
  await expect(page).toHaveURL(/group:billing:3/);
  await expect(id(page, "log-P0")).toContainText(/billing has committed 0/);
  await playFast(page);
  await playUntil(page, async (expect) => expect(await metric(page, "group-billing")).toBeGreaterThan(kept));
  await expect(id(page, "figure-second").locator("td").nth(1)).toContainText("billing has read so far");
});

test("a share group shows the state of its records, and delivers those of a crashed member again", async ({ page }) => {
  await open(page, `${busy};processing.ms=10;max.poll.records=20;at=8.000;@5=rate:600;@5=keys:uniform`);
  await expect(id(page, "share-P0")).toBeVisible();
  const band = id(page, "band-share");
  await expect(band.locator(".q-cell.acquired").first()).toHaveAttribute(
    "title",
    /acquired by s[123], for \d+\.\d s, delivered/,
  );
  await expect(band.locator(".q-cell.passed").first()).toHaveAttribute("title", /finished, before the start/);
  await expect(id(page, "share-P0")).toContainText(/start offset \d+, available: \d+, acquired: \d+/);
  await id(page, "hand-s1").getByRole("button", { name: "Crash share consumer 1" }).click();
  await expect(id(page, "hand-s1")).toHaveAttribute("data-state", "down");
  await expect(page).toHaveURL(/=crash:s1/);
  await expect(id(page, "figure-who").locator("td").nth(2)).toContainText("2 of 3 members");
  await playFast(page);
  const again = async () =>
    Number((await id(page, "figure-again").locator("td").nth(2).locator("b").innerText()).replace(/\D/g, ""));
  await playUntil(page, async (expect) => expect(await again()).toBeGreaterThan(0));
});

test("a missing queue or share group can be added to the run, and the open tab is in the link", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;at=4.000");
  await id(page, "to-queue").click();
  await expect(page).toHaveURL(/;room=queue/);
  await expect(id(page, "band-work")).toContainText("no work queue");
  await id(page, "with-queue.workers").click();
  await arrive(page);
  await expect(id(page, "hand-w3")).toBeVisible();
  await id(page, "with-share.groups").click();
  await arrive(page);
  await expect(id(page, "hand-s3")).toBeVisible();
  await expect(page).toHaveURL(/queue\.workers=3/);
  await expect(page).toHaveURL(/share\.groups=workers:3/);
  await expectAccessible(page);
});

test("a narrow window shows the three parts below each other, without scrolling sideways", async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page, `${busy};at=8.000`);
  await expect(id(page, "share-P0")).toBeVisible();
  await expectNothingSticksOut(page);
  await expectAccessible(page);
});

test("side by side, each run has its own queue, and a missing one can be added", async ({ page }) => {
  await open(page, `${busy};at=4.000;vs.queue.workers=0`);
  const [left, right] = [id(page, "side-left"), id(page, "side-right")];
  await expect(left.getByTestId("hand-w3")).toBeVisible();
  await expect(right.getByTestId("band-work")).toContainText("no work queue");
  await expectAccessible(page);
  await right.getByTestId("with-queue.workers").click();
  await arrive(page);
  await expect(right.getByTestId("hand-w3")).toBeVisible();
});

test("a step scrolls to the share groups", async ({ page }) => {
  await open(page, "./#v1;scenario=queue-or-stream;step=4");
  await id(page, "head-consumers").click();
  await arrive(page);
  await expect(id(page, "band-share").locator(".mark-area")).toHaveCount(1);
  await expect(id(page, "hand-s6")).toBeVisible();
  await playUntil(page, (expect) => expect(id(page, "band-share")).toBeInViewport({ ratio: 0.95 }));
  await id(page, "back").click();
  await expect(page.locator(".mark-area")).toHaveCount(0);
});
