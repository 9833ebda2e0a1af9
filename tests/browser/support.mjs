// Shared parts of the specs: the build on a static host, pages without errors, and a clock that only the test moves.
//
//   import { expect, id, open, playUntil, test } from "./support.mjs";
//   test("…", async ({ page }) => {
//     await open(page, "./#v1;scenario=world-cup;at=4.000"); // the run stands at 4 s, and the page shows it
//     await playUntil(page, (expect) => expect(id(page, "group")).toHaveAccessibleName(/gen 2/));
//   });
//
// Time stands still on the page unless a test advances it: with `frames`, `playUntil` or `pass`. So a test has
// the same frames on each computer, and a slow computer only takes longer. `waitForTimeout` does not change the page.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test as base, expect } from "@playwright/test";
import { watchCanvases } from "./canvas.mjs";
import { installClock } from "./clock.mjs";
import { WAIT_LIMIT_MS } from "./limits.mjs";
import { serve } from "./server.mjs";

export { expect };

export const test = base.extend({
  /** The build, in a subfolder of a static host: `{ origin, url }`. */
  site: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from the pattern which fixtures this one needs.
    async ({}, use) => {
      const site = await serve();
      await use(site);
      await site.stop();
    },
    { scope: "worker" },
  ],

  baseURL: ({ site }, use) => use(site.url),

  /** The errors of this test's pages. A test that causes an error must allow it: `complaints.allow(/…/)`. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from the pattern which fixtures this one needs.
  complaints: async ({}, use) => use(new Complaints()),

  /** Whether a lesson opens with its views, its timeline and its rarer buttons, as after a press on Tools. */
  hasLessonTools: [true, { option: true }],

  /** Whether the page keeps its own clock. Such a test waits for states, and cannot use `frames` or `visit`. */
  hasRealClock: [false, { option: true }],

  /** Slows the processor by a factor. The next tests use the same tab, so it is restored even if this one fails. */
  slowDown: async ({ context, page }, use) => {
    const devtools = await context.newCDPSession(page);
    const setRate = (rate) => devtools.send("Emulation.setCPUThrottlingRate", { rate });
    await use(setRate);
    await setRate(1);
    await devtools.detach();
  },

  context: async ({ context, site, complaints, hasLessonTools, hasRealClock, trace }, use, testInfo) => {
    if (hasLessonTools) await context.addInitScript(switchOn, "lesson-tools");
    // A service worker would hide requests from the tests, and stay for the next one. offline.spec.mjs has one.
    await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
    if (!hasRealClock) await stopTime(context);
    await context.addInitScript(watchCanvases);
    if (trace === "off") await context.addInitScript(skipPainting);
    complaints.listen(context, site.origin);
    await use(context);
    if (testInfo.status === "failed") await attachScreenshots(context, testInfo);
    expect(complaints.list, "complaints of the page").toEqual([]);
  },
});

/** Runs in the page. Turns on a switch that the browser remembers: `lesson-tools` or `workbench`. */
export function switchOn(name) {
  try {
    const entry = JSON.parse(localStorage.getItem("partitura:preferences")) ?? { version: 1, turn: 1, data: {} };
    entry.data[`has_${name.replace("-", "_")}`] = true;
    localStorage.setItem("partitura:preferences", JSON.stringify(entry));
  } catch {
    // A blank page has no storage, and a test may have filled or blocked it.
  }
}

/** Runs in the page. Fills the storage to its last character, or frees it again. */
export function setStorageFull(isFull) {
  localStorage.removeItem("filler");
  let filler = "";
  for (let size = 2 ** 22; isFull && size >= 1; size /= 2) {
    try {
      localStorage.setItem("filler", filler + "x".repeat(size));
      filler += "x".repeat(size);
    } catch {
      // That was too much, so half as much is next.
    }
  }
}

/**
 * Makes the page transparent, so that the browser lays it out but paints nothing. Without a GPU, painting takes almost
 * half of the time of a test that plays a run. Sizes, clicks and the pixels of a canvas stay the same.
 */
function skipPainting() {
  globalThis.transparency = new CSSStyleSheet({ media: "screen" });
  transparency.replaceSync("body { opacity: 0 }");
  document.adoptedStyleSheets.push(transparency);
}

/** Paints the page while `look` runs, and returns its result. Screenshots and checks of colours need this. */
export async function whilePainted(page, look) {
  const setPainted = (isPainted) => {
    if (globalThis.transparency) transparency.disabled = isPainted;
  };
  await page.evaluate(setPainted, true);
  const result = await look();
  await page.evaluate(setPainted, false);
  return result;
}

async function attachScreenshots(context, testInfo) {
  for (const [index, page] of context.pages().entries()) {
    const path = testInfo.outputPath(`page-${index + 1}.png`);
    await whilePainted(page, () => page.screenshot({ path }));
    await testInfo.attach("screenshot", { path });
  }
}

/** Stops the clock and the animations in all pages of a browser context. */
export async function stopTime(context) {
  await context.addInitScript(installClock);
  await context.addInitScript(endAnimations);
  await context.addInitScript(countLessonRequests);
}

/** Keeps `pendingLessons` up to date. A lesson arrives in real time, so frames that pass before that do not move its run. */
function countLessonRequests() {
  globalThis.pendingLessons = 0;
  const counted = (url, promise) => {
    if (!url?.endsWith(".toml")) return promise;
    pendingLessons++;
    return promise.finally(() => realSetTimeout(() => pendingLessons--));
  };
  const { fetch } = globalThis;
  const { arrayBuffer } = Response.prototype;
  globalThis.fetch = (request, options) => counted(request.url, fetch(request, options));
  Response.prototype.arrayBuffer = function () {
    return counted(this.url, arrayBuffer.call(this));
  };
}

/**
 * Makes each animation start and end at once. An endless animation would make the browser paint all the time. A delay
 * runs on the real clock, so a fast computer would click before an element appears, and a slow one after that.
 */
function endAnimations() {
  const rules = ["animation-delay: 0s", "animation-duration: 1ms", "animation-iteration-count: 1", "transition: none"];
  const ended = rules.map((rule) => `${rule} !important;`).join(" ");
  const style = new CSSStyleSheet();
  style.replaceSync(`*, ::before, ::after { ${ended} }`);
  document.adoptedStyleSheets.push(style);
}

/** Console errors, violations of the policy, exceptions, failed requests, and requests to other hosts. */
export class Complaints {
  #all = [];
  #allowed = [];

  allow(pattern) {
    this.#allowed.push(pattern);
  }

  get list() {
    return this.#all.filter((complaint) => !this.#allowed.some((pattern) => pattern.test(complaint)));
  }

  listen(context, origin) {
    const add = (complaint) => this.#all.push(complaint);
    context.on("weberror", (error) => add(`exception: ${error.error().stack ?? error.error()}`));
    context.on("console", (message) => {
      const refusal = /Content.Security.Policy/i.test(message.text());
      if (message.type() === "error" || refusal) add(`console: ${message.text()}`);
    });
    context.on("request", (request) => {
      const { protocol, origin: asked } = new URL(request.url());
      const isLocal = asked === origin || ["data:", "blob:", "about:"].includes(protocol);
      if (!isLocal) add(`request to another host: ${request.url()}`);
    });
    context.on("response", (response) => {
      if (response.status() >= 400) add(`status ${response.status()}: ${response.url()}`);
    });
  }
}

/** Finds the element with this `data-testid`. */
export const id = (page, name) => page.getByTestId(name);

/** Reads the number that an element shows, from the attribute that the page keeps for tests. */
export const value = async (locator) => Number(await locator.getAttribute("data-value"));

/** Opens a page of the app like a visitor, and waits until the run is at the moment of its link. */
export async function visit(page, address = "./") {
  await page.goto(address);
  await expect(page.locator("#loading")).toHaveCount(0);
  // If only the part behind the # has changed, the open page gets the new link in its next turn, and may then
  // have to fetch the lesson.
  await page.evaluate(async () => {
    do await new Promise((done) => realSetTimeout(done));
    while (globalThis.pendingLessons > 0);
  });
  await arrive(page);
}

/** Opens the folded sections of the start page. */
export const unfold = (page) =>
  page.locator("#start details").evaluateAll((sections) => {
    for (const section of sections) section.open = true;
  });

/** Delays the wasm until the returned function is called. */
export async function holdWasm(page) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/*.wasm", async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** Opens a run with all its settings. If its step asks a question, the question is skipped. */
export async function open(page, address = "./#v1;scenario=world-cup") {
  await visit(page, address);
  for (const name of ["show-me", "play-clip", "lab"]) await clickIfThere(page, name);
  if (await page.locator("[data-stage]").count()) await id(page, "workbench").click();
  // The free mode opens without its settings, also in a wide window.
  const closed = page.locator(".page:has(.presets) .rail").getByTestId("fold-panel");
  if (page.viewportSize().width >= 1100 && (await closed.isVisible())) await closed.dispatchEvent("click");
  await arrive(page);
}

/** Opens a step in the view Brokers. A link cannot do that, because a skipped question opens the step's own view. */
export async function openInBrokers(page, address) {
  await open(page, address);
  await id(page, "view-brokers").click();
  await arrive(page);
}

async function clickIfThere(page, name) {
  if (await id(page, name).isVisible()) await id(page, name).click();
}

/** Presses the main button of a step until it is Next, and then once more. */
export async function pressNext(page) {
  await expect(id(page, "step-number")).toBeVisible();
  for (const name of ["show-me", "play-clip", "finish-clip", "show-me", "finish-clip"]) await clickIfThere(page, name);
  await id(page, "next").click();
}

/** Opens the next step, and plays its clip without a guess. */
export async function goOn(page) {
  await pressNext(page);
  for (const name of ["show-me", "play-clip"]) await clickIfThere(page, name);
  await arrive(page);
}

/** Replaces the open menu by its rare entries. */
export async function openMore(page) {
  await page.getByRole("menuitem", { name: "More…" }).press("Enter");
  await pass(page, 0);
}

/** Opens the view Groups or Clients from the menu of the group in the view Brokers. */
export async function openDetail(page, name) {
  await id(page, "view-brokers").click();
  await id(page, "group").press("Shift+Enter");
  await openMore(page);
  await page.getByRole("menuitem", { name: new RegExp(`^${name}`) }).press("Enter");
}

/** Opens the view Keys from the menu of the first partition in the view Brokers. The partition must have records. */
export async function openKeys(page) {
  await id(page, "view-brokers").click();
  await id(page, "row-P0").press("Shift+Enter");
  await page.getByRole("menuitem", { name: /^Show where/ }).press("Enter");
}

/** The time between two frames, in milliseconds. The player never advances further in one frame. */
const FRAME_MS = 100;

/** Lets this time pass on the page in one frame. */
export const pass = (page, ms) => page.evaluate((ms) => passTime(ms), ms);

/** Lets the page draw this number of frames. Between two frames, its clock stands still. */
export const frames = (page, count = 1) =>
  page.evaluate(
    async ([count, ms]) => {
      for (let frame = 0; frame < count; frame++) await passTime(ms);
    },
    [count, FRAME_MS],
  );

/**
 * Lets the run reach its moment, which takes one frame because the page's clock stands still, and then lets the
 * picture come to rest.
 */
export const arrive = (page) => frames(page, 5);

/** Draws frames, three at a time, until the check passes. The check must use the `expect` that it receives, which does not wait. */
export async function playUntil(page, check) {
  await expect(async () => {
    await frames(page, 3);
    await check(atOnce);
  }).toPass({ intervals: [0], timeout: WAIT_LIMIT_MS });
}

const atOnce = expect.configure({ timeout: 1 });

/** Types a setting in the panel and presses Enter. A run that restarts returns to its moment. */
export async function set(page, name, value) {
  await expect(id(page, "settings")).toBeVisible();
  if (!(await id(page, `setting-${name}`).count())) await id(page, "all-settings").click();
  await id(page, `setting-${name}`).fill(String(value));
  await id(page, `setting-${name}`).press("Enter");
  await arrive(page);
}

/** Pauses the run. */
export async function pause(page) {
  if ((await id(page, "play").getAttribute("data-playing")) === "true") await id(page, "play").click();
  await expect(id(page, "play")).toHaveAttribute("aria-label", /play/i);
  await arrive(page);
}

/** Plays at a position of the speed slider. The run advances only while frames are drawn. */
async function playAt(page, stop, spoken) {
  await id(page, "speed").fill(String(stop));
  await expect(id(page, "speed")).toHaveAttribute("aria-valuetext", spoken);
  if ((await id(page, "play").getAttribute("data-playing")) === "false") await id(page, "play").click();
}

export const playInRealTime = (page) => playAt(page, 6, "real time");
export const playFast = (page) => playAt(page, 9, "10 times real time");

const axeCore = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Runs in the page. Returns a line for each violation. */
async function findViolations(runOnly) {
  // These rules (WCAG 2.5.3 and 2.5.8) are off by default.
  const rules = runOnly ? {} : { "label-content-name-mismatch": { enabled: true }, "target-size": { enabled: true } };
  // Only the rules for audio and for a locked orientation need a second download of the page's files.
  const options = { resultTypes: ["violations"], preload: false, rules, ...(runOnly && { runOnly }) };
  const { violations } = await axe.run(document, options);
  return violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.target.join(" ")}`));
}

/** Fails if axe-core finds a violation of any rule, or of one of `rules`. */
export async function expectAccessible(page, rules) {
  // axe-core waits for timers, but the page's clock stands still. So axe-core gets the real `setTimeout`.
  if (await page.evaluate("!globalThis.axe")) await page.evaluate(`((setTimeout) => { ${axeCore} })(realSetTimeout)`);
  const lines = await whilePainted(page, () => page.evaluate(findViolations, rules));
  expect(lines, "violations found by axe-core").toEqual([]);
}

/** Checks the light theme, and then the dark one, in which only the colours differ. It ends with the light theme. */
export async function expectAccessibleInBothThemes(page) {
  await expectAccessible(page);
  await setTheme(page, "dark");
  await expectAccessible(page, ["color-contrast", "link-in-text-block"]);
  await setTheme(page, "light");
}

async function setTheme(page, colorScheme) {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
}

/** What a phone's browser leaves for the page, between its bars. */
export const phone = { width: 390, height: 664 };

/** Checks both themes, and that nothing sticks out: first on a large screen, and then on a phone. */
export async function expectAccessibleEverywhere(page) {
  for (const size of [page.viewportSize(), phone]) {
    await page.setViewportSize(size);
    await arrive(page);
    await expectAccessibleInBothThemes(page);
    await expectNothingSticksOut(page);
  }
}

/** Fails if the page can be scrolled sideways. */
export async function expectNothingSticksOut(page) {
  const [wide, seen] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  expect(wide, "width of the page").toBeLessThanOrEqual(seen);
}
