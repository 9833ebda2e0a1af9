// The run as a visitor uses it: playing, pausing, steps, settings and links.

import { paintedDots, paintedTexts } from "./canvas.mjs";
import { expect, expectAccessibleEverywhere, frames, goOn, id, open, pause, playUntil, set, test } from "./support.mjs";
import { smoke } from "./tags.mjs";

const GRID = "./#v1;scenario=world-cup;room=brokers";

const text = (page, name) => id(page, name).innerText();
const digest = async (page) => (await text(page, "digest")).match(/[0-9a-f]{16}/)[0];
const events = async (page) => Number((await text(page, "events")).replace(/\D/g, ""));

test("a run plays with records in flight, stands still in a pause, and moves by a single step", async ({ page }) => {
  await open(page, GRID);
  const before = await text(page, "clock");
  await playUntil(page, async (expect) => expect(await paintedDots(page), "records in flight").toBeGreaterThan(0));
  await playUntil(page, async (expect) => expect(await text(page, "clock")).not.toBe(before));
  await playUntil(page, async (expect) => expect(await paintedTexts(page)).toContain("leader"));
  await expect(id(page, "row-P0")).toHaveAccessibleName(/P0/);

  await pause(page);
  const [clock, count] = [await text(page, "clock"), await events(page)];
  await frames(page, 4);
  expect([await text(page, "clock"), await events(page)]).toEqual([clock, count]);
  await page.keyboard.press(".");
  expect(await events(page)).toBeGreaterThan(count);
  await expectAccessibleEverywhere(page);
});

test("a link opened in a new page replays the run with its changes and actions", smoke, async ({ page, context }) => {
  await open(page);
  await set(page, "partitions", 6);
  await set(page, "rate", 300);
  await id(page, "all-settings").click();
  await id(page, "send-key").fill("my own key");
  await id(page, "send-value").fill("hello");
  await id(page, "send").click();
  await frames(page, 8);
  await pause(page);
  const [shared, clock] = [await digest(page), await text(page, "clock")];
  await id(page, "share").click();
  const address = await page.getByLabel("Link", { exact: true }).inputValue();
  expect(address).toBe(page.url());
  expect(address).toContain("#v1;scenario=world-cup");
  expect(address).toContain("partitions=6");
  expect(address).toContain("my%20own%20key");

  const other = await context.newPage();
  await open(other, address);
  expect(await digest(other)).toBe(shared);
  expect(await text(other, "clock")).toBe(clock);
});

test("a damaged or newer link is explained, and its valid parts are used", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;seed=7;partitons=8;brokers=99;@nonsense=rate:1");
  const problems = id(page, "problems");
  await expect(problems).toContainText("partitons");
  await expect(problems).toContainText("brokers");
  await expect(id(page, "seed")).toContainText("7");
  await id(page, "problems-close").click();
  await expect(problems).toHaveCount(0);

  await page.goto("about:blank");
  await open(page, "./#v9;scenario=world-cup;partitions=5;room=brokers");
  await expect(id(page, "problems")).toContainText(/v9|newer/);
  await expect(id(page, "row-P4")).toBeVisible();

  await page.evaluate(() => (location.hash = "#v1z;abc"));
  await expect(id(page, "problems")).toContainText("the run that was open stays");
  await expect(id(page, "row-P4")).toBeVisible();
});

test("an invalid value is refused in its field, and a valid one changes the stage", async ({ page }) => {
  await open(page, GRID);
  await pause(page);
  const before = await digest(page);
  await set(page, "partitions", 0);
  await expect(id(page, "setting-partitions")).toHaveAttribute("aria-invalid", "true");
  await expect(page.locator("#setting-partitions-problem")).toContainText("1 to 128");
  expect(await digest(page)).toBe(before);

  await set(page, "partitions", 8);
  await expect(id(page, "row-P7")).toBeVisible();
  await expect(id(page, "row-P8")).toHaveCount(0);
  await set(page, "brokers", 5);
  await expect(id(page, "broker-B5")).toBeVisible();
});

test("keys and buttons lead through the steps, and Space presses only a button that was focused with Tab", async ({
  page,
}) => {
  await open(page);
  await goOn(page);
  const isPlaying = () => id(page, "play").getAttribute("data-playing");
  const before = await isPlaying();
  await page.keyboard.press("Space");
  await expect.poll(isPlaying).not.toBe(before);
  await expect(id(page, "step-number")).toContainText(/step 2/i);
  await page.keyboard.press("PageDown");
  await expect(id(page, "step-number")).toContainText(/step 3/i);
  await page.keyboard.press("PageUp");
  await expect(id(page, "step-number")).toContainText(/step 2/i);
  await page.keyboard.press("Tab");
  await id(page, "next").focus();
  await page.keyboard.press("Space");
  await expect(id(page, "step-number")).toContainText(/step 3/i);

  await id(page, "back").click();
  await expect(id(page, "step-number")).toContainText(/step 2/i);
  await id(page, "fold-reader").first().click();
  await expect(id(page, "step-title")).toHaveCount(0);
});

test("help, play and speed work from the keyboard, and the focus is visible", async ({ page }) => {
  await open(page);
  await page.keyboard.press("?");
  await expect(id(page, "help-dialog")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(id(page, "help-dialog")).toBeHidden();
  const speed = await id(page, "speed").getAttribute("aria-valuetext");
  await page.keyboard.press("ArrowUp");
  await expect(id(page, "speed")).not.toHaveAttribute("aria-valuetext", speed);
  for (let tabs = 0; tabs < 40; tabs++) {
    await page.keyboard.press("Tab");
    const [seen, element] = await page.evaluate(() => {
      const style = getComputedStyle(document.activeElement);
      // A slider shows the focus on its thumb, and the stage in a ring of its own. Scripts cannot read either outline.
      const thumb = document.activeElement.matches("body, input[type=range], svg g");
      const hasStroke = document.activeElement.matches("rect") && style.stroke !== "none";
      const outline = thumb || hasStroke || style.outlineStyle !== "none" || style.boxShadow !== "none";
      return [outline, document.activeElement.outerHTML.slice(0, 120)];
    });
    expect(seen, element).toBe(true);
  }
});
