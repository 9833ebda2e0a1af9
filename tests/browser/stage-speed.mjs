// Measures how fast the stage answers, on the wall clock. `bench.mjs` prints the results, and so does this file.

import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";
import { printMedians } from "./speed.mjs";

const STAGE = "#v1;scenario=stage;room=flow";
/** The stage with twelve partitions and consumers, after five minutes. */
const LARGE = `${STAGE};partitions=12;consumers=12;rate=60;at=300`;
/** A design that passes. */
const PAYMENTS = new URL("../../crates/judge/tests/designs/payments/pass-new-protocol.toml", import.meta.url);

/**
 * Runs in the page. Presses a control, or moves a slider to `value`. Returns the milliseconds until the end of the first
 * frame in which the element `shown` matches `pattern`.
 *
 * @param {{ control: string, value?: string, shown: string, pattern: string }} step
 */
async function timeControl({ control, value, shown, pattern }) {
  const find = (/** @type {string} */ id) => document.querySelector(`#app [data-testid="${id}"]`);
  const element = /** @type {HTMLInputElement} */ (find(control));
  const began = performance.now();
  if (value) {
    element.value = value;
    element.dispatchEvent(new Event("change", { bubbles: true }));
  } else {
    element.click();
  }
  do await new Promise(requestAnimationFrame);
  while (!new RegExp(pattern).test(find(shown)?.outerHTML ?? ""));
  await new Promise((done) => setTimeout(done));
  return performance.now() - began;
}

const CONTROLS = [
  { control: "rate-1", value: "30", shown: "rate-1", pattern: "30 records" },
  { control: "salts-more", shown: "salts", pattern: ">2<" },
  { control: "consumers-less", shown: "consumers", pattern: ">(2|11)<" },
  { control: "tab-failover", shown: "acks-1", pattern: "." },
  { control: "power-3", shown: "power-3", pattern: "Start" },
];
const FIXES = { control: "compare-fixes", shown: "fixes", pattern: "Throttle" };
const DESIGN = { control: "test-design", shown: "verdict", pattern: "Your design" };

/** Opens the stage, lets it play, and times the steps on a processor that is `rate` times slower. */
async function timeSteps(browser, address, steps, rate) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(address);
  await page.getByTestId("rate-1").fill("25");
  await page.waitForTimeout(3_000);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate });
  const times = [];
  for (const step of steps) {
    times.push(await page.evaluate(timeControl, step));
    await page.waitForTimeout(1_000);
  }
  await page.close();
  return times;
}

async function timePayments(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(`${url}#v1;scenario=payments`);
  await page.getByTestId("challenge").waitFor();
  await page.getByTestId("file").setInputFiles(fileURLToPath(PAYMENTS));
  await page.waitForTimeout(3_000);
  const time = await page.evaluate(timeControl, DESIGN);
  await page.close();
  return time;
}

export async function measureStage(browser, url, rounds = 5) {
  const units = CONTROLS.map(({ control }) => `ms for ${control}`);
  for (const [what, link] of Object.entries({ "the stage": STAGE, "a large stage": LARGE })) {
    const measure = () => timeSteps(browser, url + link, CONTROLS, 4);
    await printMedians(browser, [url], { what: `the controls of ${what}, four times slower`, units, measure }, rounds);
  }
  const measure = async () => [
    ...(await timeSteps(browser, url + STAGE, [FIXES], 1)),
    ...(await timeSteps(browser, url + LARGE, [FIXES], 1)),
    await timePayments(browser, url),
  ];
  const tables = ["ms on the stage", "ms on a large stage", "ms for testing a design of payments"];
  await printMedians(browser, [url], { what: "the table of fixes", units: tables, measure }, rounds);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [site, browser] = [await serve(), await chromium.launch(launchOptions)];
  await measureStage(browser, site.url, Number(process.argv[2] ?? 5));
  await browser.close();
  await site.stop();
}
