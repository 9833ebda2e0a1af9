// Counts the work per frame instead of measuring time, so that the numbers are the same on each computer. `cargo xtask
// bench` measures the time.

import { paintedTexts } from "./canvas.mjs";
import { countDrawing } from "./drawing.mjs";
import { openFlow, POISON, things } from "./flow.mjs";
import { oneRun } from "./scenes.mjs";
import { expect, frames, id, open, pass, playUntil, test, visit } from "./support.mjs";

/** Up to this many records in flight are drawn as tiles on one path, which `countWork` cannot count. */
const MAX_TILES = 24;

/** Counts the calls of browser functions, the records drawn, and the elements changed. */
function countWork() {
  const count = { calls: 0, records: 0, elements: 0 };
  const counting = (name, call) =>
    function (...given) {
      count[name] += 1;
      return call.apply(this, given);
    };
  const mapped = (object, change) => Object.fromEntries(Object.entries(object).map(([name, it]) => [name, change(it)]));
  const countingCalls = (it) => (typeof it === "function" ? counting("calls", it) : it);
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = (source, imports) =>
    instantiateStreaming(
      source,
      mapped(imports, (functions) => mapped(functions, countingCalls)),
    );
  // Beyond `MAX_TILES`, each record in flight is drawn as a circle.
  const canvas = CanvasRenderingContext2D.prototype;
  canvas.arc = counting("records", canvas.arc);

  let changed = new Set();
  const see = (changes) => {
    for (const { target } of changes) changed.add(target);
  };
  const observer = new MutationObserver(see);
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  globalThis.takeCount = () => {
    see(observer.takeRecords());
    const taken = { ...count, elements: changed.size };
    Object.assign(count, { calls: 0, records: 0 });
    changed = new Set();
    return taken;
  };
}

/** Returns the work of each frame of one second while the run plays. */
async function playCounted(page, scene) {
  await page.addInitScript(countWork);
  await open(page, scene);
  await page.keyboard.press("Space");
  await page.evaluate(() => takeCount());
  const costs = [];
  for (let frame = 0; frame < 60; frame++) {
    await pass(page, 16);
    costs.push(await page.evaluate(() => takeCount()));
  }
  return costs;
}

/** Returns the largest of these numbers in any frame. */
const max = (costs, name) => Math.max(...costs.map((cost) => cost[name]));

// The limits are a quarter above the current numbers. If a change needs to draw more, raise them, and check the
// benchmark.
const LIMITS = { turns: 20, paintingCalls: 5_200, calls: 9_000, elements: 13 };

test("most frames only paint the canvas, and no frame renders the whole page", async ({ page }) => {
  const costs = await playCounted(page, oneRun);
  expect(max(costs, "records"), "records in flight").toBeGreaterThan(MAX_TILES);
  const painting = costs.filter(({ elements }) => elements === 0);
  expect(costs.length - painting.length, "frames of a second that change the page").toBeLessThanOrEqual(LIMITS.turns);
  expect(max(painting, "calls"), "calls in a frame that only paints").toBeLessThanOrEqual(LIMITS.paintingCalls);
  expect(max(costs, "calls"), "calls in the dearest frame").toBeLessThanOrEqual(LIMITS.calls);
  expect(max(costs, "elements"), "elements changed in one frame").toBeLessThanOrEqual(LIMITS.elements);
});

test("a frame computes the styles of what has changed, and not those of the whole page", async ({ page, browser }) => {
  await open(page, oneRun);
  await page.keyboard.press("Space");
  await frames(page, 2);
  const applyStyles = () => page.evaluate(() => document.body.offsetHeight);
  await applyStyles();
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  for (let frame = 0; frame < 6; frame++) {
    await frames(page);
    await applyStyles();
  }
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const styled = traceEvents
    .filter(({ name }) => name === "UpdateLayoutTree")
    .map(({ args }) => args.elementCount ?? 0);
  expect(Math.max(...styled)).toBeGreaterThan(0);
  expect(Math.max(...styled)).toBeLessThan((await page.locator("#app *").count()) / 4);
});

/** Lets the page come to rest, and demands that it then draws nothing for five seconds. */
async function expectRest(page) {
  await playUntil(page, (expect) => expect(page.locator("html")).toHaveAttribute("data-scouting", "false"));
  await frames(page, 30);
  await page.evaluate(() => takeDrawing());
  await frames(page, 50);
  expect(await page.evaluate(() => takeDrawing())).toEqual({ frames: 0, canvasCalls: 0, changes: 0, animations: 0 });
}

test("a paused page draws nothing in any view of the header, and wakes up to play", async ({ page }) => {
  await page.addInitScript(countDrawing);
  for (const view of ["system", "flow", "brokers", "log"]) {
    await visit(page, `./#v1;scenario=broker-dies;at=8;room=${view}`);
    await test.step(view, () => expectRest(page));
  }
  await page.keyboard.press("Space");
  await frames(page, 3);
  await expect(id(page, "clock")).not.toHaveText("00:08.000");
  await page.keyboard.press("Space");
  await expectRest(page);
});

test("no run plays behind the handbook, the practice or the marking", async ({ page }) => {
  await page.addInitScript(countDrawing);
  await visit(page, "./#practice");
  await expectRest(page);
  for (const address of ["handbook", "class;mark"]) {
    await page.goto(`./#${address}`);
    await test.step(address, () => expectRest(page));
  }
  await page.goto("./#");
  await playUntil(page, (expect) => expect(page.locator("#live")).toHaveAttribute("data-live"));
});

/** Returns the pixels of both canvases of the picture. */
const pixels = (page) =>
  page.locator(".drawing-sheet > canvas").evaluateAll((canvases) => canvases.map((canvas) => canvas.toDataURL()));

test("the last frame is painted even if the frames are far behind the drawing", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;at=8;room=flow");
  await frames(page, 30);
  // A frame has the time at which it began. On a slow device, that is long before the drawing that it should show.
  await page.evaluate(() => {
    const time = performance.now;
    performance.now = () => time() + 3000;
  });
  await id(page, "view-brokers").click();
  await playUntil(page, async (expect) => expect(await paintedTexts(page)).toContain("Broker 3"));
});

test("a picture is painted again when the browser has restored its canvas", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;at=8;room=brokers");
  await frames(page, 60);
  const loseContexts = () =>
    page.locator(".drawing-sheet > canvas").evaluateAll((canvases) => {
      for (const canvas of canvases) {
        canvas.getContext("2d").reset();
        canvas.dispatchEvent(new Event("contextrestored"));
      }
    });
  await loseContexts();
  const empty = await pixels(page);
  await frames(page, 3);
  expect(await pixels(page)).not.toEqual(empty);
});

test("no style has an endless animation, or an attribute inside :has()", async ({ page }) => {
  // The tests end all animations at once, so this one reads the rules.
  await visit(page, "./#v1;scenario=broker-dies");
  const rules = await page.evaluate(() =>
    [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules].map((rule) => rule.cssText)),
  );
  expect(rules.filter((rule) => rule.includes("animation")).length).toBeGreaterThan(0);
  expect(rules.filter((rule) => rule.includes("infinite"))).toEqual([]);
  expect(rules.filter((rule) => /:has\([^)]*\[/.test(rule) && !rule.startsWith("@media print"))).toEqual([]);
});

test("a frame ends at its time limit, even if there is more to simulate", async ({ page }) => {
  await open(page, oneRun);
  // Each read of this clock takes a millisecond. Without a limit, the run would advance ten seconds in one frame.
  await page.evaluate(() => {
    let looks = 0;
    performance.now = () => ++looks;
  });
  const speeds = await id(page, "speed").getAttribute("max");
  await id(page, "speed").fill(speeds);
  await id(page, "play").click();
  for (let frame = 0; frame < 5; frame++) await pass(page, 16);
  await expect(id(page, "clock")).not.toHaveText("00:03.000");
  await expect(id(page, "clock")).toHaveText(/^00:03\./);
});

test("a paused flow draws nothing after a key is typed, while a retry waits and its attempts are listed", async ({
  page,
}) => {
  await page.addInitScript(countDrawing);
  await openFlow(page, `${POISON};at=5`);
  await id(page, "flow-key").fill("pasta");
  await things(page, "record-").first().click();
  await expect(id(page, "attempts")).toBeVisible();
  await expectRest(page);
});
