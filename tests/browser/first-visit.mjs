// Measures the first visit of a phone to step 2 of "Salting", by the link that Share gives. `bench.mjs` prints the
// results. It also runs by itself, and beside another build: node first-visit.mjs ../../../earlier/dist

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { dist, serve } from "./server.mjs";
import { printMedians } from "./speed.mjs";
import { phone } from "./support.mjs";

const BYTES_A_SECOND = 1_600_000 / 8;
const NETWORK = { offline: false, latency: 100, downloadThroughput: BYTES_A_SECOND, uploadThroughput: BYTES_A_SECOND };
const UNITS = ["ms until its text and its picture are there", "ms until it can play", "KB with gzip until then"];

async function sharedLink(browser, url) {
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.goto(`${url}#v1;scenario=salting;step=2`);
  await page.getByTestId("lesson-tools").click();
  await page.getByTestId("share").click();
  const link = await page.getByLabel("Link", { exact: true }).inputValue();
  await page.close();
  return link;
}

/** Runs in the page. `visited` gets the times of the first frame with the step, and of the first with the app at it. */
function watchVisit() {
  const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const until = async (isThere) => {
    while (!isThere()) await painted();
    await painted();
    return performance.now();
  };
  const seen = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  const hasText = () =>
    seen("[data-place=run] h2").some((title) => title.textContent.includes("Which new key ends the lag?"));
  const hasApp = () => seen("#app .answer").length > 0 && !document.getElementById("article");
  globalThis.visited = Promise.all([
    until(() => hasText() && seen(".stage-frame :is(svg text, canvas)").length),
    until(hasApp),
  ]);
}

async function visit(browser, link) {
  // The offline copy is fetched when the lesson plays already.
  const page = await browser.newPage({ viewport: phone, serviceWorkers: "block" });
  const devtools = await page.context().newCDPSession(page);
  let bytes = 0;
  devtools.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await page.addInitScript(watchVisit);
  await page.goto(link, { waitUntil: "commit" });
  const times = await page.evaluate(() => visited);
  await page.close();
  return [...times, bytes / 1000];
}

/** Prints the medians of the build. A build in the folder `other` is measured in turns with it. */
export async function measureFirstVisit(browser, other, rounds = 3) {
  const sites = await Promise.all(
    [dist, ...(other ? [resolve(other)] : [])].map((root) => serve({ root, gzip: true })),
  );
  const links = await Promise.all(sites.map(({ url }) => sharedLink(browser, url)));
  const what = "a first visit to step 2 of Salting: 1.6 Mbit/s, 100 ms, four times slower";
  await printMedians(browser, links, { what, units: UNITS, measure: visit }, rounds);
  await Promise.all(sites.map((site) => site.stop()));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const browser = await chromium.launch(launchOptions);
  await measureFirstVisit(browser, process.argv[2], Number(process.argv[3] ?? 3));
  await browser.close();
}
