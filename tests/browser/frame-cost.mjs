// Compares the time for a frame of Flow and of Brokers with another build: node frame-cost.mjs ../../../earlier/dist
//
// Both pages are open, and draw the same frames in turns of a fifth of a second. So a machine whose speed changes slows
// both alike.

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { failover, flowAtLimits, hotKey, limits, oneRun } from "./scenes.mjs";
import { serve } from "./server.mjs";
import { frames, stopTime, visit } from "./support.mjs";

const SCENES = {
  "Flow, a hot key": hotKey,
  "Flow, at the limits": flowAtLimits,
  "Brokers, a failover": failover,
  "Brokers, 12 busy partitions": oneRun,
  "Brokers, at the limits": `${limits};room=brokers`,
};
const [TURNS, FRAMES] = [25, 12];

const mean = (times) => times.reduce((sum, time) => sum + time) / times.length;
const p95 = (times) => times.toSorted((a, b) => a - b)[Math.ceil(0.95 * times.length) - 1];

/** Opens a playing page. `turn` draws some frames, and returns the main thread's milliseconds for each, with painting. */
async function play(browser, baseURL, link) {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    baseURL,
    serviceWorkers: "block",
  });
  await context.addInitScript("globalThis.realFrame = requestAnimationFrame.bind(globalThis)");
  await stopTime(context);
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  await visit(page, link);
  await frames(page, 20);
  await page.keyboard.press("Space");
  const busyMs = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return 1000 * metrics.find(({ name }) => name === "TaskDuration").value;
  };
  const turn = async () => {
    const times = [];
    for (let before = await busyMs(); times.length < FRAMES; before += times.at(-1)) {
      // The browser paints after the callbacks of its frame, and before the next task.
      await page.evaluate(async () => {
        await passTime(1000 / 60);
        await new Promise((painted) => realFrame(() => realSetTimeout(painted)));
      });
      times.push((await busyMs()) - before);
    }
    return times;
  };
  return { context, turn, times: [] };
}

/** Prints the time for a frame of the build, and of the one in the folder `earlier`, if there is one. */
export async function measureFrames(browser, earlier) {
  const sites = [await serve(), ...(earlier ? [await serve({ root: resolve(earlier) })] : [])];
  for (const [name, link] of Object.entries(SCENES)) {
    const builds = await Promise.all(sites.map(({ url }) => play(browser, url, link)));
    // The first three turns warm up.
    for (let turn = -3; turn < TURNS; turn++) {
      for (const build of builds) {
        const times = await build.turn();
        if (turn >= 0) build.times.push(...times);
      }
    }
    console.log(name);
    for (const [part, summed] of Object.entries({ "on average": mean, "at the 95th percentile": p95 })) {
      const [now, other] = builds.map(({ times }) => summed(times));
      const beside = earlier ? `; the other build: ${other.toFixed(2)}; ratio ${(now / other).toFixed(2)}` : "";
      console.log(`  ${now.toFixed(2)} ms ${part}${beside}`);
    }
    await Promise.all(builds.map(({ context }) => context.close()));
  }
  await Promise.all(sites.map((site) => site.stop()));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const browser = await chromium.launch(launchOptions);
  await measureFrames(browser, process.argv[2]);
  await browser.close();
}
