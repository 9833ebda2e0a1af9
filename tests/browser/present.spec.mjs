// The page on a projector, in an iframe, and in small windows.

import { paintedTexts } from "./canvas.mjs";
import { lostRecords } from "./scenes.mjs";
import { measure } from "./slides.mjs";
import { arrive, expect, expectAccessible, frames, id, playUntil, test, visit } from "./support.mjs";

test.use({ viewport: { width: 1280, height: 720 } });

const CONSUMERS = '[data-testid^="consumer-"]';
const PAIR = "./#v1;scenario=hot-partition;partitions=6;consumers=6;at=18.000;vs.key=none;room=brokers";

async function present(page, address) {
  await visit(page, address);
  await page.keyboard.press("p");
  await expect(id(page, "slide")).toBeVisible();
}

/** Presses a key, and waits out a note such as "8 seconds later". */
async function press(page, key) {
  await page.keyboard.press(key);
  await playUntil(page, (expect) => expect(page.locator(".later")).toHaveCount(0));
  await arrive(page);
}

/** All type has 1/40 of the height, and nothing is cut off. The picture follows a new size a moment later. */
const expectReadable = (page, texts = 10) =>
  playUntil(page, async (expect) => {
    const { count, minSize, cut } = await measure(page);
    expect(count).toBeGreaterThan(texts);
    expect(minSize).toBeGreaterThanOrEqual((await page.evaluate(() => innerHeight)) / 40);
    expect(cut).toEqual([]);
  });

test("one key of a remote control leads through a lesson, and the answer waits for it", async ({ page }) => {
  await present(page, "./#v1;scenario=broker-dies;step=2");
  await expect(id(page, "play-clip")).toHaveText("Kill broker 3");
  await press(page, "PageDown");
  await press(page, "PageDown");
  await expect(id(page, "slide-point")).toContainText("notices a crash only by missing heartbeats");
  for (const _ of ["the next question", "its clip", "its answer", "the next step"]) await press(page, "PageDown");
  await expect(id(page, "question")).toContainText("Who will lead P0?");
  await expect(id(page, "slide")).not.toContainText("nine seconds");
  await expectReadable(page);
  await expectAccessible(page);
  await press(page, "PageDown");
  await playUntil(page, (expect) => expect(id(page, "play")).toHaveAttribute("data-playing", "false"));
  await expect(id(page, "caption")).toHaveText("Writes resume");
  await expect(id(page, "figure")).toContainText("broker 1");
  await expect(id(page, "verdict")).toHaveCount(0);
  await press(page, "PageDown");
  await expect(id(page, "verdict")).toContainText("A follower from the ISR");
  await press(page, "PageUp");
  await expect(id(page, "play")).toHaveAttribute("data-playing", "true");
  for (let presses = 0; presses < 14 && !(await id(page, "slide-summary").count()); presses++) {
    await expectReadable(page);
    await press(page, "PageDown");
  }
  await expect(id(page, "slide-summary")).toContainText("Remember");
  await expectReadable(page, 3);
  await press(page, "PageDown");
  await expect(page).toHaveURL(/retry-topics/);
  await expect(id(page, "slide-place")).toContainText("1 of");
  await press(page, "PageUp");
  await expect(page).toHaveURL(/broker-dies/);
});

test("pointing opens nothing, the pointer has a halo, and the view is remembered", async ({ page }) => {
  await present(page, "./#v1;scenario=broker-dies;at=4.000");
  const { x, y } = await id(page, "broker-B2").boundingBox();
  await page.mouse.move(x + 40, y + 20, { steps: 4 });
  await page.mouse.click(x + 40, y + 20);
  await expect(page.locator(".stage-tip, .menu")).toBeHidden();
  const halo = await page.locator(".halo").boundingBox();
  expect(Math.hypot(halo.x + halo.width / 2 - x - 40, halo.y + halo.height / 2 - y - 20)).toBeLessThan(2);
  await page.mouse.click(x + 40, y + 20, { button: "right" });
  await page
    .getByRole("menuitem", { name: /^Crash/ })
    .first()
    .click();
  await expect(id(page, "caption")).toHaveText("Broker 2 crashed");
  await page.reload();
  await expect(id(page, "slide")).toBeVisible();
  await arrive(page);
  await page.keyboard.press("Escape");
  await expect(id(page, "more")).toBeVisible();
  await expect(page.locator(".halo")).toHaveCount(0);
  await arrive(page);
  await expect(id(page, "clock")).toHaveText("00:04.000");
});

test("type has 1/40 of the height with two runs side by side, and in the view Groups", async ({ page }) => {
  await present(page, PAIR);
  await expectReadable(page);
  for (const run of await page.locator(".slide-run").all()) await expect(run.locator(CONSUMERS)).toHaveCount(6);
  await page.keyboard.press("n");
  await expect(id(page, "figure")).toHaveText(["Acknowledged and lost0", "Acknowledged and lost0"]);
  await visit(page, "./#v1;scenario=stop-the-world;at=30;room=groups");
  expect(await paintedTexts(page, ".slide")).toContain("P0");
  await expectReadable(page);
});

test("the headlines of two runs are whole", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await present(page, `./${lostRecords}`);
  await expect(id(page, "slide")).toContainText("No acknowledged record is lost");
  const isCut = (text) => text.scrollWidth > text.clientWidth || text.scrollHeight > text.parentElement.offsetHeight;
  for (const text of await page.locator(".side-status strong").all()) expect(await text.evaluate(isCut)).toBe(false);
  await expectReadable(page);
});

test("the embed code makes an iframe of 800x450 that plays, steps and links to the whole run", async ({
  page,
  context,
  site,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await visit(page, "./#v1;scenario=broker-dies;step=3");
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: "embed code" }).click();
  await expect(id(page, "toast")).toHaveText("Embed code copied.");
  const body = await page.evaluate(() => navigator.clipboard.readText());
  await page.route("**/talk.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${site.origin}/talk.html`);
  const frame = page.frames()[1];
  await expect(id(frame, "question")).toBeVisible();
  await arrive(frame);
  expect(await frame.evaluate(() => [innerWidth, innerHeight])).toEqual([800, 450]);
  await expectReadable(frame);
  await id(frame, "answer-2").click();
  await frames(frame, 3);
  await id(frame, "play").click();
  await expect(id(frame, "play")).toHaveAttribute("data-playing", "false");
  await id(frame, "next").click();
  await playUntil(frame, (expect) => expect(id(frame, "verdict")).toContainText("That is right"));
  const link = frame.getByRole("link", { name: "Open the whole run" });
  await link.hover();
  await visit(page, await link.getAttribute("href"));
  await expect(id(page, "step-title")).toHaveText("The shop retries, and billing waits");
});
