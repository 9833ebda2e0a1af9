// Measures how fast the built page seeks and plays, and what it does while it is paused. `bench.mjs` and `waits.mjs` print
// the results.
// With the folder of another build as its argument, this file measures both builds in turns:
//
//   node speed.mjs ../../../earlier/dist

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { countDrawing } from "./drawing.mjs";
import { hotKey, limits, question } from "./scenes.mjs";
import { serve } from "./server.mjs";
import { unfold } from "./support.mjs";

const PLAYED_MS = 5_000;
/** The time that a page gets to come to rest after it has reached its moment. */
const SETTLED_MS = 1_000;

/** Opens a page with Chromium's counters. They count the time of the page's thread, which other programs change little. */
async function newPage(browser) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const counters = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return Object.fromEntries(metrics.map(({ name, value }) => [name, value * 1000]));
  };
  return { page, devtools, counters };
}

/** Waits until the run is at the moment of its link. */
async function arrive(page, link) {
  const clock = new Date(link.match(/;at=([\d.]+)/)[1] * 1000).toISOString().slice(14, 23);
  await page.getByTestId("clock").filter({ hasText: clock }).waitFor({ timeout: 120_000 });
}

/** Runs in the page. `sought` gets the time from the app's first render until the step's picture is there. */
function watchSeek() {
  globalThis.sought = new Promise((done) => {
    let began;
    new MutationObserver(() => {
      if (document.querySelector("#app .page")) began ??= performance.now();
      const hasPicture =
        document.querySelector("#app .drawing-things [data-testid^=lane-]") && !document.querySelector(".seeking");
      if (hasPicture) done(performance.now() - began);
    }).observe(document, { subtree: true, childList: true });
  });
}

/** Measures the way to a step on a processor that is four times slower, in milliseconds. */
export async function seekTime(browser, url, link) {
  const { page, devtools } = await newPage(browser);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await page.addInitScript(watchSeek);
  await page.goto(url + link);
  const time = await page.evaluate(() => sought);
  await page.close();
  return [time];
}

/** Runs in the page. Presses the first answer, and returns the time until the picture has the consumers that it adds. */
async function timeAnswer() {
  const began = performance.now();
  document.querySelector("[data-testid=answer-1]").click();
  while (!document.querySelector("[data-testid=consumer-5]")) await new Promise(requestAnimationFrame);
  await new Promise((done) => setTimeout(done));
  return performance.now() - began;
}

/** Measures the time from the press of an answer to its effect, on a processor that is four times slower. */
export async function answerTime(browser, url) {
  const { page, devtools } = await newPage(browser);
  await page.goto(url + question);
  await page.locator("#app [data-testid=consumer-3]").waitFor();
  await page.waitForTimeout(SETTLED_MS);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const time = await page.evaluate(timeAnswer);
  await page.close();
  return [time];
}

/**
 * Plays for five seconds, on a processor that is `rate` times slower. Returns the time in script, style and layout, the
 * same for each frame, the time in all tasks, and the frames a second.
 */
async function playTime(browser, url, link, rate = 1) {
  const { page, devtools, counters } = await newPage(browser);
  await page.addInitScript(() => {
    const ask = requestAnimationFrame;
    globalThis.drawn = new Set();
    globalThis.requestAnimationFrame = (draw) =>
      ask((time) => {
        drawn.add(time);
        draw(time);
      });
  });
  await page.goto(url + link);
  await arrive(page, link);
  await page.waitForTimeout(SETTLED_MS);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate });
  await page.evaluate(() => drawn.clear());
  const before = await counters();
  await page.keyboard.press("Space");
  await page.waitForTimeout(PLAYED_MS);
  const after = await counters();
  const frames = await page.evaluate(() => drawn.size);
  await page.close();
  const spent = (...names) => names.reduce((sum, name) => sum + after[name] - before[name], 0);
  const pageTime = spent("ScriptDuration", "RecalcStyleDuration", "LayoutDuration");
  return [pageTime, (1000 * pageTime) / frames, spent("TaskDuration"), (frames * 1000) / PLAYED_MS];
}

/** Counts the frames, canvas calls, changes of the page and running animations in two seconds of a pause. */
async function pausedDrawing(browser, url) {
  const { page } = await newPage(browser);
  await page.addInitScript(countDrawing);
  await page.goto(url + hotKey);
  await arrive(page, hotKey);
  await page.waitForTimeout(3 * SETTLED_MS);
  await page.evaluate(() => takeDrawing());
  await page.waitForTimeout(2_000);
  const counts = await page.evaluate(() => takeDrawing());
  await page.close();
  return [Object.values(counts).reduce((sum, count) => sum + count)];
}

/** Measures the time from a paste of a cluster until the report is on the page, in milliseconds. */
export async function pasteTime(browser, url, text) {
  const { page } = await newPage(browser);
  await page.goto(url);
  await page.locator("#loading").waitFor({ state: "detached" });
  await unfold(page);
  await page.getByRole("button", { name: "Import a cluster" }).click();
  const time = await page.getByLabel("Paste here").evaluate(async (box, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    const began = performance.now();
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    while (!document.querySelector(".import-cluster dl")) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, text);
  await page.close();
  return [time];
}

/** Measures the time from the choice of a file of keys until its summary is on the page, in milliseconds. */
export async function keysTime(browser, url, file) {
  const { page } = await newPage(browser);
  await page.goto(`${url}#v1;scenario=world-cup;room=keys`);
  await page.getByTestId("keys-own").click();
  await page.getByTestId("keys-file").evaluate((input) => {
    input.addEventListener("change", () => (globalThis.began = performance.now()), { capture: true });
    new MutationObserver(() => {
      if (document.querySelector("[data-testid=keys-summary]")) globalThis.took ??= performance.now() - began;
    }).observe(document.body, { childList: true, subtree: true });
  });
  await page.getByTestId("keys-file").setInputFiles(file);
  await page.getByTestId("keys-summary").waitFor();
  const time = await page.evaluate(() => took);
  await page.close();
  return [time];
}

/** Measures the time from *Metrics as CSV* until its download begins, in milliseconds. */
export async function exportTime(browser, url, link) {
  const { page } = await newPage(browser);
  await page.goto(`${url}${link};room=log;at=1`);
  await page.getByTestId("more").click();
  const began = performance.now();
  await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: "CSV" }).click()]);
  const time = performance.now() - began;
  await page.close();
  return [time];
}

const whilePlaying = [
  "ms in script, style and layout",
  "µs of them in each frame",
  "ms in all tasks",
  "frames a second",
];
const MEASURES = [
  { what: "a hot key, playing for 5 s", units: whilePlaying, measure: (...at) => playTime(...at, hotKey) },
  { what: "the same, four times slower", units: whilePlaying, measure: (...at) => playTime(...at, hotKey, 4) },
  { what: "the limits, playing for 5 s", units: whilePlaying, measure: (...at) => playTime(...at, limits) },
  { what: "a paused page, in 2 s", units: ["frames, calls, changes and animations"], measure: pausedDrawing },
];

export const median = (samples) => samples.toSorted((a, b) => a - b)[Math.floor(samples.length / 2)];

/** Measures one build, or two in turns. `measure` returns a number for each of the units. */
export async function printMedians(browser, urls, { what, units, measure }, rounds) {
  const results = urls.map(() => []);
  for (let round = 0; round < rounds; round++) {
    for (const [build, address] of urls.entries()) results[build].push(await measure(browser, address));
  }
  console.log(what);
  for (const [index, unit] of units.entries()) {
    const [now, before] = results.map((all) => median(all.map((samples) => samples[index])));
    const beside = urls[1] ? `; the other build: ${before.toFixed(0)}; ratio ${(now / before).toPrecision(2)}` : "";
    console.log(`${now.toFixed(0).padStart(8)} ${unit}${beside}`);
  }
}

/** Prints the medians of the build at `url`. A build in the folder `other` is measured in turns with it. */
export async function measureSpeed(browser, url, other, rounds = 3) {
  const earlier = other && (await serve({ root: resolve(other) }));
  const urls = earlier ? [url, earlier.url] : [url];
  for (const measure of MEASURES) await printMedians(browser, urls, measure, rounds);
  if (earlier) await earlier.stop();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [site, browser] = [await serve(), await chromium.launch(launchOptions)];
  await measureSpeed(browser, site.url, process.argv[2], Number(process.argv[3] ?? 3));
  await browser.close();
  await site.stop();
}
