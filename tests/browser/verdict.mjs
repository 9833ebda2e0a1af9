// Measures how long *Test my design*, an incident and *Mark a class* take, on the wall clock. `waits.mjs` prints the
// results.

import { deflateSync } from "node:zlib";

/** Returns the milliseconds until the whole verdict, and the longest pause between frames. */
function timeTest() {
  const verdict = document.querySelector("[data-testid=verdict]");
  const start = performance.now();
  let [last, longest] = [start, 0];
  document.querySelector("[data-testid=test-design]").click();
  return new Promise((done) => {
    const look = () => {
      const now = performance.now();
      [longest, last] = [Math.max(longest, now - last), now];
      if (verdict.textContent.startsWith("Your design")) done([now - start, longest]);
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

/** The design plays on the page meanwhile, as it does for a visitor, who has looked at it for a few seconds. */
export async function designTimes(browser, url, [challenge, file]) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${url}#v1;scenario=${challenge}`);
  await page.getByTestId("challenge").waitFor();
  await page.getByTestId("file").setInputFiles(file);
  await page.waitForTimeout(8_000);
  const times = await page.evaluate(timeTest);
  await page.close();
  return times;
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
export async function incidentTimes(browser, url) {
  const results = [];
  for (let seed = 0; seed < 5; seed++) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(`${url}#practice`);
    await page.locator(".practice-options").waitFor();
    results.push(await page.evaluate(timeIncident, seed));
    await page.close();
  }
  return [0, 1].map((index) => Math.max(...results.map((one) => one[index])));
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

export const handIns = (count) => Array.from({ length: count }, (_, number) => handIn(number)).join("\n");

export async function markingTimes(browser, url, links) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${url}#class;mark`);
  const times = await page.getByRole("textbox").evaluate(async (field, value) => {
    const start = performance.now();
    let [last, longest] = [start, 0];
    Object.assign(field, { value }).dispatchEvent(new InputEvent("input", { bubbles: true }));
    do {
      await new Promise(requestAnimationFrame);
      [longest, last] = [Math.max(longest, performance.now() - last), performance.now()];
    } while (!document.querySelector(".marking .strong:enabled"));
    return [last - start, longest];
  }, links);
  await page.close();
  return times;
}
