// Measures how long *Test my design*, an incident and *Mark a class* take, on the wall clock. `bench.mjs` prints the
// results, and so does this file:
//
//   node verdict.mjs [DIST]     DIST is the folder of another build

import { fileURLToPath } from "node:url";
import { deflateSync } from "node:zlib";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";

const COUNTER = "#v1;scenario=ad-clicks;group.id=writers;replication.factor=3;sink.name=billing";
const DESIGNS = {
  "a click counter that fails": `${COUNTER};partitions=6;consumers=6`,
  "one that passes": `${COUNTER};partitions=8;consumers=8;key=none;sink.dedup=on;retry.poison=off`,
  "an exactly-once count that passes": "#v1;scenario=ad-clicks",
};
const COUNT_FILE = new URL("../../crates/judge/tests/designs/ad-clicks/pass-count-exactly-once.toml", import.meta.url);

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
      if (!link.startsWith(COUNTER)) {
        await page.getByTestId("challenge").waitFor();
        await page.getByTestId("file").setInputFiles(fileURLToPath(COUNT_FILE));
      }
      await page.getByTestId(/^part-writers?$/).waitFor();
      results.push(await page.evaluate(timeTest));
      await page.close();
    }
    const median = (index) => results.map((one) => one[index]).sort((a, b) => a - b)[Math.floor(rounds / 2)];
    const [first, whole, pause] = [0, 1, 2].map((index) => median(index).toFixed(0));
    console.log(`Test my design, ${what}: first run ${first} ms, verdict ${whole} ms, longest frame ${pause} ms`);
  }
}

/** Opens an incident. Returns the milliseconds until it can be inspected, and the longest pause between frames. */
async function timeIncident(seed) {
  const start = performance.now();
  let [last, longest] = [start, 0];
  location.hash = `practice;incident=${seed}`;
  while (!document.querySelector(".inspections")) {
    await new Promise(requestAnimationFrame);
    [longest, last] = [Math.max(longest, performance.now() - last), performance.now()];
  }
  return [last - start, longest];
}

/** Each incident is the first run of its page, so the browser has not optimised the engine yet. */
export async function measureIncidents(browser, url, count = 10) {
  const results = [];
  for (let seed = 0; seed < count; seed++) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(`${url}#practice`);
    await page.locator(".practice-options").waitFor();
    results.push(await page.evaluate(timeIncident, seed));
    await page.close();
  }
  const [times, pauses] = [0, 1].map((index) => results.map((one) => Math.round(one[index])).sort((a, b) => a - b));
  console.log(
    `An incident: median ${times[count / 2]} ms, slowest ${times.at(-1)} ms, longest frame ${pauses.at(-1)} ms`,
  );
}

/** The link of a student. All thirty designs differ: half of them pass, and the others have one or all of four mistakes. */
function handIn(number) {
  const has = (mistake) => number % 2 && [mistake, 4].includes((number >> 1) % 5);
  const design = `challenge = "ad-clicks"
    [[topic]]
    name = "clicks"
    partitions = ${8 + (number % 3)}
    replication.factor = ${has(0) ? 1 : 3}
    min.insync.replicas = ${has(0) ? 1 : 2}
    key = "${has(1) ? "subject" : "none"}"
    [[group]]
    name = "writers"
    consumers = ${8 + (number % 3)}
    max.poll.records = ${500 - number}
    sink.name = "billing"
    sink.dedup = "${has(2) ? "off" : "on"}"
    retry.poison = "${has(3) ? "on" : "off"}"`;
  const work = { assignment: "ad-clicks", guesses: [], designs: [["ad-clicks", design]] };
  return `#hand-in;;${deflateSync(JSON.stringify({ name: `Student ${number}`, work })).toString("base64url")}`;
}

export async function measureMarking(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${url}#class;mark`);
  const links = Array.from({ length: 30 }, (_, number) => handIn(number)).join("\n");
  const [rows, first, all, pause] = await page.getByRole("textbox").evaluate(async (field, value) => {
    const start = performance.now();
    const when = (selector) => (document.querySelector(selector) ? performance.now() - start : 0);
    let [rows, first, all, last, longest] = [0, 0, 0, start, 0];
    Object.assign(field, { value }).dispatchEvent(new InputEvent("input", { bubbles: true }));
    while (!all) {
      await new Promise(requestAnimationFrame);
      [longest, last] = [Math.max(longest, performance.now() - last), performance.now()];
      [rows, first, all] = [rows || when(".mark-sheet"), first || when(".is-right"), when(".marking .strong:enabled")];
    }
    return [rows, first, all, longest].map(Math.round);
  }, links);
  console.log(
    `Mark a class of 30: rows ${rows} ms, first verdict ${first} ms, all ${all} ms, longest frame ${pause} ms`,
  );
  await page.close();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [site, browser] = [await serve({ root: process.argv[2] }), await chromium.launch(launchOptions)];
  await measureVerdict(browser, site.url);
  await measureIncidents(browser, site.url);
  await measureMarking(browser, site.url);
  await browser.close();
  await site.stop();
}
