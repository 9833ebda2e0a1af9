// The page on a projector, in an iframe, and in small windows.

import { measure } from "./slides.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  id,
  open,
  phone,
  playUntil,
  test,
  visit,
} from "./support.mjs";

test.use({ viewport: { width: 1280, height: 720 } });

const CONSUMERS = '[data-layer^="consumer-"]';
const PAIR = "./#v1;scenario=celebrity-ad;partitions=6;consumers=6;at=18.000;vs.key=none;room=brokers";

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
const expectReadable = (page, texts = 20) =>
  expect(async () => {
    const { count, minSize, cut } = await measure(page);
    expect(count).toBeGreaterThan(texts);
    expect(minSize).toBeGreaterThanOrEqual((await page.evaluate(() => innerHeight)) / 40);
    expect(cut).toEqual([]);
  }).toPass({ timeout: 30_000 });

test("one key of a remote control leads through a lesson, and the answer waits for it", async ({ page }) => {
  await present(page, "./#v1;scenario=broker-dies");
  await expect(id(page, "play-clip")).toHaveText("Kill broker 3");
  await press(page, "PageDown");
  await press(page, "PageDown");
  await expect(id(page, "slide-point")).toContainText("Producers write to the leader");
  await press(page, "PageDown");
  await expect(id(page, "question")).toContainText("When can producers write to P0 again?");
  await expect(id(page, "slide")).not.toContainText("Nine seconds");
  await expectReadable(page);
  await expectAccessible(page);
  await press(page, "PageDown");
  await playUntil(page, (expect) => expect(id(page, "play")).toHaveAttribute("data-playing", "false"));
  await expect(id(page, "caption")).toHaveText("Writes resume");
  await expect(id(page, "figure")).toContainText(/Acknowledged since the crash[1-9]/);
  await expect(id(page, "verdict")).toHaveCount(0);
  await press(page, "PageDown");
  await expect(id(page, "verdict")).toContainText("After about 9 seconds");
  await press(page, "PageUp");
  await expect(id(page, "play")).toHaveAttribute("data-playing", "true");
  for (let presses = 0; presses < 10 && !(await id(page, "slide-summary").count()); presses++) {
    await expectReadable(page);
    await press(page, "PageDown");
  }
  await expect(id(page, "slide-summary")).toContainText("Remember");
  await expectReadable(page, 3);
  await press(page, "PageDown");
  await expect(page).toHaveURL(/order-pipeline/);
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

test("type has 1/40 of the height in each view, and with two runs side by side", async ({ page }) => {
  await present(page, PAIR);
  await expectReadable(page);
  for (const run of await page.locator(".slide-run").all()) await expect(run.locator(CONSUMERS)).toHaveCount(6);
  await page.keyboard.press("n");
  await expect(id(page, "figure")).toHaveText(["Acknowledged and lost0", "Acknowledged and lost0"]);
  for (const [step, picture] of [
    ["twelve-instead-of-six;step=3", '[data-layer="gate"]'],
    ["stop-the-world;step=3", '[data-layer="links"]'],
    ["retry-topics;step=3", '[data-layer="dead-letters"]'],
    ["queue-or-stream;step=2", ".drawing-picture"],
    ["queue-or-stream;step=4", '[data-testid="member-1"]'],
  ]) {
    await visit(page, `./#v1;scenario=${step}`);
    await expect(id(page, "slide-place")).toContainText(`${step.at(-1)} of`);
    await arrive(page);
    await press(page, "PageDown");
    await press(page, "PageDown");
    await expect(id(page, "slide-point")).toBeVisible();
    await expect(page.locator(picture).first()).toBeVisible();
    await expectReadable(page);
  }
  // Views that these lessons do not open themselves.
  for (const [link, picture] of [
    ["twelve-instead-of-six;at=30;room=brokers", '[data-layer^="records-P0"]'],
    ["stop-the-world;at=30;room=groups", '[data-layer="lane-P0"]'],
    ["retry-topics;at=25;room=retries;room.record=ben:4", ".journey"],
    ["empty-cluster;rate=5;queue.workers=3;at=10;room=queue", ".q-work"],
    ["queue-or-stream;step=4;room=queue", ".q-share"],
  ]) {
    await visit(page, `./#v1;scenario=${link}`);
    await expect(page.locator(`.slide ${picture}`).first()).toBeVisible();
    await expectReadable(page);
  }
});

test("records in flight have large letters, too", async ({ page }) => {
  await present(page, "./#v1;scenario=empty-cluster;rate=2;at=4.000;room=flow");
  await expectReadable(page);
  await page.keyboard.press("Space");
  await id(page, "flights").evaluate((canvas) => {
    const pen = canvas.getContext("2d");
    const scale = () => (pen.getTransform().a * canvas.getBoundingClientRect().width) / canvas.width;
    globalThis.sizes = [];
    pen.fillText = () => sizes.push(pen.font.match(/([\d.]+)px/)[1] * scale());
  });
  await playUntil(page, async (expect) => expect(await page.evaluate("sizes.length")).toBeGreaterThan(3));
  expect(await page.evaluate("Math.min(...sizes)")).toBeGreaterThan(17.95);
});

test("the embed code makes an iframe of 800x450 that plays, steps and links to the whole run", async ({
  page,
  context,
  site,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await visit(page, "./#v1;scenario=broker-dies;step=2");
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
  await expect(id(page, "step-title")).toHaveText("A new leader after nine seconds");
});

test("small windows keep the picture readable and in view", async ({ page }) => {
  const height = async () => (await id(page, "cell-P0-B1").first().boundingBox()).height;
  await open(page, PAIR);
  await expect(id(page, "side-left").locator(CONSUMERS)).toHaveCount(6);
  const before = await height();
  await id(page, "fold-figures").click();
  await expect.poll(height).toBeGreaterThan(before);

  // 1280x720 with a zoom of 150 %: more space does not take the lag away.
  await page.setViewportSize({ width: 853, height: 480 });
  await visit(page, "./#v1;scenario=celebrity-ad;step=2");
  const inFlow = page.locator('.drawing-things [data-testid^="consumer-"]');
  await expect(inFlow).toHaveCount(3);
  await id(page, "lab").click();
  await id(page, "view-brokers").click();
  const behind = page.locator('[data-layer="consumer-2"]').getByText(/\b2\d$/);
  await expect(behind).toBeInViewport();
  await id(page, "fold-reader").click();
  await expect(behind).toBeInViewport();
  await page.keyboard.press("g");
  await expect(page.locator(".drawing-things :focus")).toHaveCount(1);

  await page.setViewportSize(phone);
  await expectNothingSticksOut(page);
  if (await page.locator(".right.rail").count()) await id(page, "fold-panel").click();
  await id(page, "setting-consumers").click();
  await expect(id(page, "broker-B3")).toBeInViewport();
});

test("the speed, the clock and the buttons of the header do not run into each other", async ({ page }) => {
  await open(page, "./#v1;scenario=twelve-instead-of-six");
  for (const width of [1130, 1280, 1440, 1510, 1720]) {
    await page.setViewportSize({ width, height: 720 });
    const [speed, clock, compare, more] = await Promise.all(
      ["speed", "clock", "compare", "more"].map((name) => id(page, name).boundingBox()),
    );
    for (const [box, limit] of [
      [speed, clock.x],
      [clock, compare.x],
      [more, width],
    ])
      expect(box.x + box.width, `at ${width}`).toBeLessThan(limit);
  }
});
