// Measures how fast the stage answers, on the wall clock. `waits.mjs` prints the results.

export const STAGE = "#v1;scenario=stage;room=flow";
/** The stage with twelve partitions and consumers, after five minutes. */
export const LARGE = `${STAGE};partitions=12;consumers=12;rate=60;at=300`;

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

export const CONTROLS = [
  { name: "a rate", control: "rate-1", value: "30", shown: "rate-1", pattern: "30 records" },
  { name: "a salt", control: "salts-more", shown: "salts", pattern: ">2<" },
  { name: "a consumer", control: "consumers-less", shown: "consumers", pattern: ">(2|11)<" },
  { name: "a tab", control: "tab-failover", shown: "acks-1", pattern: "." },
  { name: "a crash", control: "power-3", shown: "power-3", pattern: "Start" },
];
const FIXES = { control: "compare-fixes", shown: "fixes", pattern: "Throttle" };

/** Opens the stage, turns a key up until it hurts, and times the steps on a processor that is `rate` times slower. */
async function timeSteps(browser, address, steps, rate) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.goto(address);
  await page.getByTestId("rate-1").fill("25");
  // The time for the lag to show, and for reading the headline.
  await page.waitForTimeout(8_000);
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

export const controlTimes = (browser, url, link) => timeSteps(browser, url + link, CONTROLS, 4);
export const fixesTime = (browser, url, link) => timeSteps(browser, url + link, [FIXES], 1);
