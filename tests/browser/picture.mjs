// Makes the animated picture of the README on the stage: a key is turned up and salted, and a leader crashes.
// `cargo xtask picture` runs this file. The page is on the clock of the tests, so each computer gets the same frames.

import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import sharp from "sharp";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";
import { pass, stopTime, visit } from "./support.mjs";

const FILE = process.argv[2] ?? fileURLToPath(new URL("../../docs/images/partitura.webp", import.meta.url));
const FILMED_MS = 22_400;
/** The sliders that are moved, and the buttons that are pressed, by the number of the frame. */
const RATES = { 12: "8", 15: "14", 18: "20", 21: "26" };
const PRESSES = { 75: "salts-more", 77: "salts-more", 79: "salts-more", 170: "tab-failover", 185: "power-3" };
const FRAME_MS = 80;

const site = await serve();
const browser = await chromium.launch(launchOptions);
const context = await browser.newContext({ viewport: { width: 1040, height: 600 }, colorScheme: "dark" });
await stopTime(context);
const page = await context.newPage();
await visit(page, `${site.url}#v1;scenario=stage;room=flow`);
for (let ms = 0; ms < 2_000; ms += FRAME_MS) await pass(page, FRAME_MS);

const frames = [];
while (frames.length * FRAME_MS < FILMED_MS) {
  const [rate, button] = [RATES[frames.length], PRESSES[frames.length]];
  if (rate) await page.getByTestId("rate-1").fill(rate);
  if (button) await page.getByTestId(button).click();
  // The parts of the page take turns, so each needs a frame of its own.
  for (let half = 0; half < 2; half++) await pass(page, FRAME_MS / 2);
  frames.push(await page.screenshot());
}
await browser.close();
await site.stop();

const { size } = await sharp(frames, { join: { animated: true }, limitInputPixels: false })
  .webp({ loop: 0, delay: frames.map(() => FRAME_MS), quality: 70 })
  .toFile(FILE);
console.log(`${FILE}: ${frames.length} frames, ${(size / 1e6).toFixed(1)} MB`);
