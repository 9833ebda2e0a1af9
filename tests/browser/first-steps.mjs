// What a first visitor does: the start page, the story and the stage. A split build puts the functions that this runs into
// its first module. `cargo xtask build --split` runs this file to find them:
//
//   node first-steps.mjs SITE FOLDER     reads FOLDER/instrumented.wasm, and writes FOLDER/N.profile

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { STORY } from "../../static/split/start.js";
import { launchOptions } from "./chromium.mjs";
import { serve } from "./server.mjs";
import { phone, stopTime } from "./support.mjs";

/** Runs in the page. Plays the lessons and the stage. `turn` chooses the answers, and `frames` the length of each wait. */
async function play({ lessons, turn, frames }) {
  const wait = async (count = frames) => {
    const pass = globalThis.passTime ?? ((ms) => new Promise((done) => setTimeout(done, ms)));
    for (let frame = 0; frame < count || globalThis.pendingLessons > 0; frame++) await pass(100);
  };
  const all = (selector) => [...document.querySelectorAll(selector)];
  const point = (element) => {
    for (const type of "pointerenter pointermove mousemove pointerdown pointerup pointerleave mouseleave".split(" "))
      element?.dispatchEvent(new PointerEvent(type, { bubbles: true }));
  };
  const use = async (element, count = 2) => {
    point(element);
    element?.focus();
    element?.click?.();
    if (element) await wait(count);
  };
  const press = (id, count) => use(document.querySelector(`#app [data-testid="${id}"]`), count);
  const key = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true })) || wait(2);
  await wait(10);
  document.dispatchEvent(new Event("visibilitychange"));
  for (let index = 0; index < 3; index++) await use(all(".live-buttons.moving :enabled")[0], frames);
  for (const lesson of lessons) {
    if (!location.pathname.includes(lesson)) location.hash = `v1;scenario=${lesson}`;
    await wait(10);
    for (let step = 0; step < 12 && all("[data-testid=remember]").length === 0; step++) {
      const answers = all("#app .answer");
      await use(answers[turn % answers.length], frames);
      for (const id of ["play-clip", "show-me", "finish-clip", "show-me", "finish-clip"]) await press(id, frames);
      for (const part of all(".drawing-things rect")) await use(part, 0);
      for (const part of all("#app .lesson-body :is(summary, .term), [data-testid=control] button")) await use(part);
      for (const name of ["Escape", "ArrowLeft", "ArrowRight"].slice(0, step === 1 ? 3 : 1)) await key(name);
      const detour = step === 1 ? ["watch-again", "caption-play", "caption-play", "back", "finish-clip", "next"] : [];
      for (const id of [...detour, "finish-clip", "next"]) await press(id, 10);
    }
  }
  location.hash = "v1;scenario=stage;tab=keys";
  await wait(10);
  dispatchEvent(new Event("font-loaded"));
  point(document.querySelector("[data-testid=scrubber]"));
  // Taps on different buttons at one spot count as a double tap.
  for (const button of all(".stage-tabs button").toReversed()) {
    for (const type of ["pointerdown", "click"])
      button.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerType: "touch", detail: 1 }));
  }
  for (const name of "123456789") await Promise.all([wait(frames), key(name)]);
  for (const tab of ["keys", "consumers", "failover", "retries"]) {
    for (const id of [`tab-${tab}`, "more-controls", "start-again", "suggestion"]) await press(id, frames);
    const buttons = () => all(".stage-controls .widget:not(.of-menu) button:not([data-testid=compare-fixes])");
    for (let index = 0; index < buttons().length; index++) await use(buttons()[index], 6);
    for (const part of all(".drawing-things rect")) await use(part, 0);
    for (const id of ["suggestion", "next", "next", "back", "undo", "play"]) await press(id, 10);
  }
  location.hash = "v1;scenario=stage;tab=retries";
  await wait(10);
}

/** Takes the first steps in an open page. With the clock of the tests, that takes no longer than the frames do. */
export const takeFirstSteps = (page, options) =>
  page.evaluate(play, { lessons: STORY, turn: 0, frames: 4, ...options });

/** Runs in the page. Keeps the app's exports, which can write the profile. */
function keepExports() {
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = async (...given) => {
    const made = await instantiateStreaming(...given);
    const { memory, __write_profile: write } = made.instance.exports;
    globalThis.profile = () => {
      const at = memory.grow(16) << 16;
      return [...new Uint8Array(memory.buffer, at, write(at, 16 << 16))];
    };
    return made;
  };
}

const VISITS = [
  { address: "", viewport: phone, colorScheme: "dark", frames: 25 },
  { address: `lessons/${STORY[0]}/`, viewport: { width: 1280, height: 720 }, turn: 1, frames: 15 },
  { address: "lessons/salting/#v1;scenario=salting;step=2", viewport: phone, turn: 2, reducedMotion: "reduce" },
  // Only a slow device on the real clock runs out of time within a frame.
  { address: "lessons/salting/#v1;scenario=salting;step=5", viewport: phone, lessons: ["salting"], slowdown: 4 },
  { address: "#v1;scenario=stage", viewport: phone, lessons: [], frames: 40 },
  // Quick presses bring the stage into other states.
  { address: "#v1;scenario=stage", viewport: phone, lessons: [], frames: 3 },
];

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [root, folder] = process.argv.slice(2).map((path) => resolve(path));
  const wasm = readFileSync(join(folder, "instrumented.wasm"));
  const intercept = ({ url }, response) =>
    /partitura-app.*\.wasm$/.test(url) && response.writeHead(200, { "Content-Type": "application/wasm" }).end(wasm);
  const [site, browser] = [await serve({ root, intercept }), await chromium.launch(launchOptions)];
  const record = async ({ address, viewport, colorScheme, reducedMotion, slowdown, ...steps }, index) => {
    const context = await browser.newContext({ viewport, colorScheme, reducedMotion, serviceWorkers: "block" });
    await context.addInitScript(keepExports);
    if (!slowdown) await stopTime(context);
    const page = await context.newPage();
    await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: slowdown ?? 1 });
    await page.goto(site.url + address);
    await page.locator("#loading").waitFor({ state: "detached", timeout: 120_000 });
    await takeFirstSteps(page, steps);
    await page.setViewportSize({ width: viewport.height, height: viewport.width });
    await page.emulateMedia({ colorScheme: colorScheme ? "light" : "dark" });
    await page.waitForTimeout(500);
    writeFileSync(join(folder, `${index}.profile`), Uint8Array.from(await page.evaluate(() => profile())));
  };
  await Promise.all(VISITS.map(record));
  await browser.close();
  await site.stop();
}
