// Makes the animated picture of the README from the built page: a hot key is salted. `cargo xtask picture` runs this file.
// The page is on the clock of the tests, so each computer gets the same frames.

import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import sharp from "sharp";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";
import { id, pass, stopTime, visit } from "./support.mjs";

const FILE = process.argv[2] ?? fileURLToPath(new URL("../../docs/images/partitura.webp", import.meta.url));
/** The lesson salts its hot key at 20 s. The pile grows before that, and has drained at 26 s. */
const LINK = "#v1;scenario=celebrity-ad;room=flow;at=10";
const UNTIL = "00:28";
/** The position of the speed slider for twice the real time. */
const SPEED = "7";
const FRAME_MS = 80;

const site = await serve();
const browser = await chromium.launch(launchOptions);
const context = await browser.newContext({ viewport: { width: 1140, height: 760 }, colorScheme: "dark" });
await stopTime(context);
const page = await context.newPage();
await visit(page, site.url + LINK);
await id(page, "fold-reader").click();
await id(page, "fold-panel").click();
await id(page, "speed").fill(SPEED);
await id(page, "play").click();
// The picture moves to its new size.
for (let frame = 0; frame < 10; frame++) await pass(page, FRAME_MS);

const frames = [];
const clip = await page.locator(".place-stage").boundingBox();
while ((await id(page, "clock").textContent()) < UNTIL) {
  if (frames.length > 300) throw new Error(`The run of ${LINK} does not reach ${UNTIL}.`);
  // The parts of the page take turns, so each needs a frame of its own.
  for (let half = 0; half < 2; half++) await pass(page, FRAME_MS / 2);
  frames.push(await page.screenshot({ clip }));
}
await browser.close();
await site.stop();

const { size } = await sharp(frames, { join: { animated: true }, limitInputPixels: false })
  .webp({ loop: 0, delay: frames.map(() => FRAME_MS), quality: 75 })
  .toFile(FILE);
console.log(`${FILE}: ${frames.length} frames, ${(size / 1e6).toFixed(1)} MB`);
