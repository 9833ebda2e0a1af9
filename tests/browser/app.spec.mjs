// The run as a visitor uses it: playing, pausing, steps, settings and links.

import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  frames,
  goOn,
  id,
  open,
  paintedPixels,
  pause,
  playUntil,
  set,
  test,
} from "./support.mjs";
import { smoke } from "./tags.mjs";

const GRID = "./#v1;scenario=world-cup;room=brokers";

const text = (page, name) => id(page, name).innerText();
const digest = async (page) => (await text(page, "digest")).match(/[0-9a-f]{16}/)[0];
const events = async (page) => Number((await text(page, "events")).replace(/\D/g, ""));

test("a run plays: the clock advances, records are in flight, and tiles fill the cells", smoke, async ({ page }) => {
  await open(page, GRID);
  const before = await text(page, "clock");
  await playUntil(page, async (expect) => expect(await paintedPixels(page), "records in flight").toBeGreaterThan(50));
  await playUntil(page, async (expect) => expect(await text(page, "clock")).not.toBe(before));
  await expect(id(page, "brokers")).toContainText("leader");
  await expect(id(page, "row-P0")).toHaveAccessibleName(/P0/);
});

test("pause stops the run, and a single step adds events", async ({ page }) => {
  await open(page);
  await page.keyboard.press("Space");
  await expect(id(page, "play")).toHaveAttribute("aria-label", /play/i);
  const [clock, count] = [await text(page, "clock"), await events(page)];
  await frames(page, 4);
  expect([await text(page, "clock"), await events(page)]).toEqual([clock, count]);
  await page.keyboard.press(".");
  expect(await events(page)).toBeGreaterThan(count);
});

test("a restart with the same seed has the same digest at the same moment", async ({ page }) => {
  await open(page);
  await goOn(page);
  await pause(page);
  await page.getByRole("button", { name: /^Step 2/ }).click();
  await arrive(page);
  await pause(page);
  const link = await page.evaluate(() => location.hash);
  const first = await digest(page);
  await page.goto("about:blank");
  await open(page, `./${link}`);
  expect(await digest(page)).toBe(first);
});

test("more partitions and more brokers appear on the stage", async ({ page }) => {
  await open(page, GRID);
  await set(page, "partitions", 8);
  await expect(id(page, "row-P7")).toBeVisible();
  await expect(id(page, "row-P8")).toHaveCount(0);
  await set(page, "brokers", 5);
  await expect(id(page, "broker-B5")).toBeVisible();
});

test("a link opened in a new page replays the run with its changes and actions", smoke, async ({ page, context }) => {
  await open(page);
  await set(page, "partitions", 6);
  await set(page, "rate", 300);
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

test("an invalid value is refused in its field, and the run does not change", async ({ page }) => {
  await open(page);
  await pause(page);
  const before = await digest(page);
  await set(page, "partitions", 0);
  await expect(id(page, "setting-partitions")).toHaveAttribute("aria-invalid", "true");
  await expect(page.locator("#setting-partitions-problem")).toContainText("1 to 128");
  expect(await digest(page)).toBe(before);
});

test("pasted keys become the keys of the records", async ({ page }) => {
  await open(page);
  await id(page, "own-keys").fill("anna\nbert\n\ncarla\ndora\nanna");
  await expect(id(page, "own-keys-count")).toContainText("4");
  await id(page, "own-keys-use").click();
  await page.keyboard.press("Escape");
  await playUntil(page, (expect) => expect(page.url()).toContain("anna"));
});

test("a key keeps its symbol when other keys are added", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;at=6;room=log");
  await pause(page);
  const letters = () =>
    page.locator("[data-layer^='records-'] .heavy").evaluateAll((texts) =>
      texts
        .map((text) => text.textContent)
        .sort()
        .join(" "),
    );
  const before = await letters();
  expect(before.length).toBeGreaterThan(6);
  await id(page, "panel-tab-0").click();
  await id(page, "own-keys").fill("anna\nbert");
  await id(page, "own-keys-use").click();
  await frames(page, 3);
  expect(await letters()).toBe(before);
});

test("the producers show that the record limit is reached", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;records.max=100;rate=5000;room=brokers");
  for (let i = 0; i < 8; i++) await page.keyboard.press("ArrowUp");
  await playUntil(page, (expect) => expect(id(page, "producers")).toHaveAccessibleName(/stopped at 100 records/));
});

test("the text controls the run: next, back and fold", async ({ page }) => {
  await open(page);
  const title = await text(page, "step-title");
  await goOn(page);
  await expect(id(page, "step-number")).toContainText("2");
  expect(await text(page, "step-title")).not.toBe(title);
  await id(page, "back").click();
  await expect(id(page, "step-title")).toHaveText(title);
  await id(page, "fold-reader").first().click();
  await expect(id(page, "step-title")).toHaveCount(0);
});

test("each step can be opened, with the run at its moment", async ({ page }) => {
  await open(page);
  const steps = Number((await text(page, "step-number")).match(/\d+\s*$/)[0]);
  let last = -1;
  for (let step = 2; step <= steps; step++) {
    await goOn(page);
    await expect(id(page, "step-number")).toContainText(new RegExp(`step ${step}`, "i"));
    expect(await events(page)).toBeGreaterThan(last);
    last = await events(page);
  }
  // The summary leads to the next lesson.
  await id(page, "next").click();
  await expect(id(page, "next")).toHaveCount(0);
  await id(page, "next-lesson").click();
  await expect(page).toHaveURL(/scenario=where-does-my-key-go/);
  await expect(id(page, "step-number")).toContainText(/step 1/i);
});

test("Space pauses even after a click, but presses a button that was focused with Tab", async ({ page }) => {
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
});

test("the stage is accessible, and the page cannot be scrolled sideways", async ({ page }) => {
  await open(page, GRID);
  await pause(page);
  await expectAccessibleEverywhere(page);
});

test("help, play and speed work from the keyboard, and the focus is visible", smoke, async ({ page }) => {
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
