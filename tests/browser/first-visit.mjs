// Measures the first visit of a phone to step 2 of "Salting", by the link that Share gives. `waits.mjs` prints the results.

import { phone } from "./support.mjs";

const BYTES_A_SECOND = 1_600_000 / 8;
const NETWORK = { offline: false, latency: 150, downloadThroughput: BYTES_A_SECOND, uploadThroughput: BYTES_A_SECOND };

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

/** Returns the milliseconds until the step can be read, and until it can play. The processor is `rate` times slower. */
export async function firstVisit(browser, url, rate) {
  const link = await sharedLink(browser, url);
  // The offline copy is fetched when the lesson plays already.
  const page = await browser.newPage({ viewport: phone, serviceWorkers: "block" });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate });
  await page.addInitScript(watchVisit);
  await page.goto(link, { waitUntil: "commit" });
  const times = await page.evaluate(() => visited);
  await page.close();
  return times;
}
