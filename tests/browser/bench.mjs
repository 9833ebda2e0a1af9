// Measures the engine and the built page in Chromium, on this computer. `cargo xtask bench` runs this file with the
// folder of the engine's benchmark, and perhaps that of another build to measure beside this one. No result is a failure: the results are printed next to their limits, for a person
// to judge. The amount of work per frame is tested in `frames.spec.mjs`.

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { measureFrames } from "./frame-cost.mjs";
import { longChallenge, longRun } from "./jumps.mjs";
import { flowAtLimits, oneRun, twelveTopics, twoRuns } from "./scenes.mjs";
import { serve } from "./server.mjs";
import { measureSpeed, printMedians } from "./speed.mjs";

const ROUNDS = 3;

/** Measures the 95th percentile of the script time per frame while the run plays, in milliseconds. */
async function frameTime(page) {
  // The stage has no clock to wait for.
  await page.locator("#app .drawing-things").first().waitFor({ state: "attached" });
  await page.locator(".seeking").waitFor({ state: "detached" });
  await page.keyboard.press("Space");
  // The page keeps the times of the last ten seconds. After twelve, the frames that brought the run to its start are
  // gone.
  await page.waitForTimeout(12_500);
  return Number(await page.evaluate(() => document.documentElement.dataset.frameP95));
}

/** Measures the time from the click on a link to the first readable text on a slow connection, in milliseconds. */
async function firstText() {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const devtools = await page.context().newCDPSession(page);
  const bytesPerSecond = 1_600_000 / 8;
  await devtools.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: bytesPerSecond,
    uploadThroughput: bytesPerSecond,
  });
  await page.goto(site.url, { waitUntil: "commit" });
  await page.getByRole("heading", { level: 1 }).first().waitFor();
  const painted = await page.waitForFunction(
    () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
  );
  const time = await painted.jsonValue();
  await page.close();
  return time;
}

/** Reads the result of the engine's benchmark, which the benchmark writes into the page's title. */
async function engineTime(browser, folder) {
  const engine = await serve({ root: folder });
  const page = await browser.newPage();
  const failed = new Promise((_, reject) => page.on("pageerror", reject));
  await page.goto(engine.url, { waitUntil: "commit" });
  const done = page.waitForFunction(() => /^\d+ ms$/.test(document.title), undefined, { timeout: 600_000 });
  await Promise.race([done, failed]);
  const result = await page.title();
  await page.close();
  await engine.stop();
  return [Number.parseInt(result, 10)];
}

/** Writes the median of the rounds, with the smallest and the largest value. */
function told(rounds, digits) {
  const sorted = rounds.toSorted((a, b) => a - b).map((round) => round.toFixed(digits));
  return `${sorted[Math.floor(sorted.length / 2)]} ms (${sorted[0]} to ${sorted.at(-1)})`;
}

function tell(what, result, limit) {
  console.log(`${what.padEnd(52)} ${result.padEnd(24)} must be ≤ ${limit}`);
}

const site = await serve();
const browser = await chromium.launch(launchOptions);

/** Measures several rounds, each on a new page. */
async function rounds(address, measure) {
  const all = [];
  for (let round = 0; round < ROUNDS; round++) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(site.url + address);
    all.push(await measure(page));
    await page.close();
  }
  return all;
}

async function measureAll() {
  const texts = [];
  for (let round = 0; round < ROUNDS; round++) texts.push(await firstText());
  tell("the first text, at 1.6 Mbit/s with 150 ms latency", told(texts, 0), "1000 ms");
  tell("script time of a frame, p95", told(await rounds(oneRun, frameTime), 1), "8 ms");
  tell("the same with two runs side by side", told(await rounds(twoRuns, frameTime), 1), "12 ms");
  tell("the same for the flow at its limits", told(await rounds(flowAtLimits, frameTime), 1), "none");
  tell("the same for a map with twelve topics", told(await rounds(twelveTopics, frameTime), 1), "that of the flow");
}

try {
  const [engine, other] = process.argv.slice(2);
  // The other project has the page of the engine's benchmark if `cargo xtask bench` has run in it.
  const engines = [engine, other && join(other, "../target/bench")].filter((folder) => folder && existsSync(folder));
  const million = { what: "a million records through the engine, best of five", units: ["ms"], measure: engineTime };
  await printMedians(browser, engines, million, ROUNDS);
  await measureFrames(browser, other);
  await measureSpeed(browser, site.url, other);
  const earlier = other && (await serve({ root: resolve(other) }));
  const urls = [site, earlier].flatMap((build) => build?.url ?? []);
  for (const memory of [longRun, longChallenge]) await printMedians(browser, urls, memory, 1);
  await earlier?.stop();
  await measureAll();
} finally {
  await browser.close();
  await site.stop();
}
