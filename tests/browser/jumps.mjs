// Measures jumps in time on the built page. `bench.mjs` prints the results. With the folder of another build as its
// argument, this file measures both builds in turns:
//
//   node jumps.mjs ../../../earlier/dist

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { tenMinutes } from "./scenes.mjs";
import { serve } from "./server.mjs";

/** Runs in the page. It keeps the wasm's memory, and adds a stopwatch. */
function prepare() {
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = async (...given) => {
    const made = await instantiateStreaming(...given);
    globalThis.megabytes = () => made.instance.exports.memory.buffer.byteLength / 1e6;
    return made;
  };
  const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  /** The time from an input until the page has painted the moment, in milliseconds. */
  globalThis.timed = async (input, isThere) => {
    const began = performance.now();
    input();
    do await painted();
    while (!isThere(document.querySelector("[data-testid=clock]").textContent));
    return performance.now() - began;
  };
}

async function open(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(prepare);
  await page.goto(address);
  await page.getByTestId("digest").waitFor({ state: "attached" });
  return page;
}

/** Waits until the run has been played ahead. */
async function scouted(page) {
  await page.waitForFunction(() => document.documentElement.dataset.scouting === "false", undefined, {
    timeout: 300_000,
  });
}

/** Returns the times of 100 random jumps in ten minutes with a million records, and the memory in MB. */
export async function randomJumps(browser, url) {
  const page = await open(browser, `${url}${tenMinutes};at=1.000`);
  const began = Date.now();
  await scouted(page);
  const scoutedMs = Date.now() - began;
  const results = await page.evaluate(async () => {
    const [slider, times] = [document.querySelector("[data-testid=scrubber]"), []];
    for (let jump = 0; jump < 100; jump++) {
      const second = (jump * 233 + 101) % 599;
      const clock = new Date(second * 1000).toISOString().slice(14, 23);
      slider.value = second / 6;
      times.push(
        await timed(
          () => slider.dispatchEvent(new Event("input", { bubbles: true })),
          (shown) => shown === clock,
        ),
      );
      await new Promise((done) => setTimeout(done, 150));
    }
    return { times, all: megabytes(), keyframes: document.documentElement.dataset.keyframeBytes / 1e6 };
  });
  await page.close();
  return { ...results, scoutedMs };
}

/** Returns the time and the memory to play those ten minutes from their start. */
async function wholeRun(browser, url) {
  const page = await open(browser, `${url}${tenMinutes};at=598.000`);
  const results = await page.evaluate(async () => [
    await timed(
      () => {},
      (shown) => shown === "09:58.000",
    ),
    megabytes(),
  ]);
  await page.close();
  return results;
}

/** The wasm memory after 45 minutes of a challenge, for `printMedians`. A desktop's memory budget is not reached. */
export const longChallenge = {
  what: "45 minutes of a click counter that salts and merges",
  units: ["MB of wasm memory"],
  async measure(browser, url) {
    const design = new URL("../../crates/judge/tests/designs/ad-clicks/pass-salt-and-merge.toml", import.meta.url);
    const board = await open(browser, `${url}#v1;scenario=empty-cluster`);
    await board.getByTestId("file").setInputFiles(fileURLToPath(design));
    await board.waitForURL(/#v1z;/);
    const parts = inflateRawSync(Buffer.from(board.url().split("#v1z;")[1], "base64url")).toString();
    await board.close();

    const later = `${parts.replace(/;at=[\d.]+$/, "")};at=2700`;
    const page = await open(browser, `${url}#v1z;${deflateRawSync(later).toString("base64url")}`);
    await page.getByTestId("clock").filter({ hasText: /^45:/ }).waitFor({ timeout: 900_000 });
    const memory = await page.evaluate(() => megabytes());
    await page.close();
    return [memory];
  },
};

/** Returns the time from a click on the last step of *Salting* to its picture, in milliseconds. */
export async function lastStep(browser, url) {
  const page = await open(browser, `${url}#v1;scenario=salting;at=15.000`);
  await scouted(page);
  const time = await page.evaluate(() =>
    timed(
      () => [...document.querySelectorAll(".station")].at(-1).click(),
      (shown) => shown >= "00:49",
    ),
  );
  await page.close();
  return time;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const sites = { now: await serve(), earlier: await serve({ root: resolve(process.argv[2]) }) };
  const browser = await chromium.launch(launchOptions);
  for (let round = 0; round < 2; round++) {
    for (const [name, { url }] of Object.entries(sites)) {
      const [step, [whole, memory]] = [await lastStep(browser, url), await wholeRun(browser, url)];
      console.log(
        `${name}: last step ${step.toFixed(0)} ms; ten minutes from the start ${whole.toFixed(0)} ms, ${memory.toFixed(0)} MB`,
      );
    }
  }
  const { times, ...results } = await randomJumps(browser, sites.now.url);
  times.sort((a, b) => a - b);
  console.log("now: random jumps", { median: times[49], p95: times[94], ...results });
  await browser.close();
  for (const site of Object.values(sites)) await site.stop();
}
