// Measures jumps in time on the built page. `waits.mjs` and `bench.mjs` print the results.

import { fileURLToPath } from "node:url";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { tenMinutes } from "./scenes.mjs";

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

/** Returns the median and the 95th percentile of 100 random jumps in ten minutes with a million records. */
export async function randomJumps(browser, url) {
  const page = await open(browser, `${url}${tenMinutes};at=1.000`);
  await scouted(page);
  const sorted = await page.evaluate(async () => {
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
    return times.sort((a, b) => a - b);
  });
  await page.close();
  return [sorted[49], sorted[94]];
}

/** The memory of those ten minutes, for `printMedians`. */
export const longRun = {
  what: "ten minutes with a million records",
  units: ["MB of wasm memory", "MB of them in keyframes"],
  async measure(browser, url) {
    const page = await open(browser, `${url}${tenMinutes};at=1.000`);
    await scouted(page);
    const memory = await page.evaluate(() => [megabytes(), document.documentElement.dataset.keyframeBytes / 1e6]);
    await page.close();
    return memory;
  },
};

/** The wasm memory after 45 minutes of a challenge, for `printMedians`. A desktop's memory budget is not reached. */
export const longChallenge = {
  what: "45 minutes of a click counter that salts and merges",
  units: ["MB of wasm memory"],
  async measure(browser, url) {
    const design = new URL(
      "../../crates/learn/judge/tests/designs/ad-clicks/pass-salt-and-merge.toml",
      import.meta.url,
    );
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
  return [time];
}
