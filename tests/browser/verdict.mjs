// Measures how long *Test my design* takes, on the wall clock. `bench.mjs` prints the results, and so does this file:
//
//   node verdict.mjs

import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";

const COUNTER = "#v1;scenario=ad-clicks;group.id=writers;replication.factor=3;sink.name=billing";
const DESIGNS = {
  "a click counter that fails": `${COUNTER};partitions=6;consumers=6`,
  "one that passes": `${COUNTER};partitions=8;consumers=8;key=none;sink.dedup=on;failure.policy=skip`,
};

/** Returns the milliseconds until the first run and until the whole verdict, and the longest pause between frames. */
function timeTest() {
  const verdict = document.querySelector("[data-testid=verdict]");
  const start = performance.now();
  let [first, last, longest] = [0, start, 0];
  document.querySelector("[data-testid=test-design]").click();
  return new Promise((done) => {
    const look = () => {
      const now = performance.now();
      [longest, last] = [Math.max(longest, now - last), now];
      if (!first && /^Played [1-9]|^Your design/.test(verdict.textContent)) first = now - start;
      if (verdict.textContent.startsWith("Your design")) done([first, now - start, longest]);
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

/** Each design plays on the page meanwhile, as it does for a visitor. */
export async function measureVerdict(browser, url, rounds = 3) {
  for (const [what, link] of Object.entries(DESIGNS)) {
    const results = [];
    for (let round = 0; round < rounds; round++) {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
      await page.goto(url + link);
      await page.getByTestId("part-writers").waitFor();
      results.push(await page.evaluate(timeTest));
      await page.close();
    }
    const median = (place) => results.map((one) => one[place]).sort((a, b) => a - b)[Math.floor(rounds / 2)];
    const [first, whole, pause] = [0, 1, 2].map((place) => median(place).toFixed(0));
    console.log(`Test my design, ${what}: first run ${first} ms, verdict ${whole} ms, longest frame ${pause} ms`);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [site, browser] = [await serve(), await chromium.launch(launchOptions)];
  await measureVerdict(browser, site.url);
  await browser.close();
  await site.stop();
}
