// Makes the animated picture of the README from the start page: a hot key is salted.
// `cargo xtask picture` runs this file. The page is on the clock of the tests, so each computer gets the same frames.

import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import sharp from "sharp";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";
import { pass, stopTime, visit } from "./support.mjs";

const FILE = process.argv[2] ?? fileURLToPath(new URL("../../docs/images/partitura.webp", import.meta.url));
const FILMED_MS = 14_000;
/** The buttons that are pressed, by the number of the frame. */
const PRESSES = { 15: "Make a key hot", 80: "Salt it" };
const FRAME_MS = 80;

const site = await serve();
const browser = await chromium.launch(launchOptions);
// In this window the picture has the whole width of the page.
const context = await browser.newContext({ viewport: { width: 900, height: 1100 }, colorScheme: "dark" });
await stopTime(context);
const page = await context.newPage();
await visit(page, site.url);
await page.locator(".live-caption.moving").waitFor();
// The round corners of its frame would show the page behind it.
await page.locator("#live").evaluate((figure) => (figure.style.borderRadius = "0"));

const frames = [];
const clip = await page.locator("#live").boundingBox();
while (frames.length * FRAME_MS < FILMED_MS) {
  const name = PRESSES[frames.length];
  if (name) await page.getByRole("button", { name }).click();
  // The parts of the page take turns, so each needs a frame of its own.
  for (let half = 0; half < 2; half++) await pass(page, FRAME_MS / 2);
  frames.push(await page.screenshot({ clip }));
}
await browser.close();
await site.stop();

const { size } = await sharp(frames, { join: { animated: true }, limitInputPixels: false })
  .webp({ loop: 0, delay: frames.map(() => FRAME_MS), quality: 80 })
  .toFile(FILE);
console.log(`${FILE}: ${frames.length} frames, ${(size / 1e6).toFixed(1)} MB`);
