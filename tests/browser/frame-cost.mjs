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

/** Opens a playing page. `turn` draws some frames, and returns the thread's milliseconds in the page's work and in all. */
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
  const turn = async () => {
    await page.evaluate(async (count) => {
      for (let frame = 0; frame < count; frame++) await new Promise(realFrame).then(() => passTime(1000 / 60));
    }, FRAMES);
    const { metrics } = await devtools.send("Performance.getMetrics");
    const ms = (part) => 1000 * metrics.find(({ name }) => name === `${part}Duration`).value;
    return [ms("Script") + ms("RecalcStyle") + ms("Layout"), ms("Task")];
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
      for (const build of builds) build.times.push(await build.turn());
    }
    console.log(name);
    for (const [index, part] of ["script, style and layout", "all tasks"].entries()) {
      const [now, other] = builds.map(({ times }) => (times.at(-1)[index] - times[2][index]) / TURNS / FRAMES);
      const beside = earlier ? `; the other build: ${other.toFixed(2)}; ratio ${(now / other).toFixed(2)}` : "";
      console.log(`  ${now.toFixed(2)} ms in ${part}${beside}`);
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
