// The picture follows the run on a slow device. These tests run on the real clock, because Yew reads that to put work
// off, and never does so on the clock of the other specs. They wait for states, and not for times.

import { paintedTexts } from "./canvas.mjs";
import { expect, id, test, value } from "./support.mjs";

test.use({ hasRealClock: true, viewport: { width: 1280, height: 720 } });

const SLOWER = 12;
const MAX_UNPAINTED = 4;

/**
 * Runs in the page. Keeps `pendingFrames`, which is 0 while the frame loop sleeps, and `mostUnpainted`, the most frames in
 * a row that have painted nothing while the run played. A run is drawn ten times a second, so no more frames count.
 */
function watchFrames() {
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel } = globalThis;
  const pending = new Set();
  let unpainted = 0;
  let countedMs = 0;
  globalThis.mostUnpainted = 0;
  Object.defineProperty(globalThis, "pendingFrames", { get: () => pending.size });
  globalThis.requestAnimationFrame = (run) => {
    const frame = request((time) => {
      pending.delete(frame);
      const isPlaying = document.querySelector("[data-playing=true], [data-testid=finish-clip]");
      if (isPlaying && time >= countedMs + 100) {
        countedMs = time;
        mostUnpainted = Math.max(mostUnpainted, unpainted++);
      }
      run(time);
    });
    pending.add(frame);
    return frame;
  };
  globalThis.cancelAnimationFrame = (frame) => {
    pending.delete(frame);
    cancel(frame);
  };
  const { clearRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    unpainted = 0;
    clearRect.apply(this, area);
  };

  // A busy browser puts its frames before its timers, on which Yew waits. Here it always does.
  const { setTimeout } = globalThis;
  globalThis.setTimeout = (run, ms, ...given) => setTimeout(run, ms || 150, ...given);
}

/** Runs in the page. Keeps the picture's pixels, and returns the share of them that differ from those kept before. */
function comparePixels() {
  const canvases = [...document.querySelectorAll("#app .drawing-sheet > canvas")];
  const { width, height } = canvases[0];
  const both = new OffscreenCanvas(width, height).getContext("2d");
  both.fillRect(0, 0, width, height);
  for (const canvas of canvases) both.drawImage(canvas, 0, 0);
  const [before, now] = [globalThis.keptPixels, both.getImageData(0, 0, width, height).data];
  globalThis.keptPixels = now;
  let different = 0;
  // A shape is rounded a little differently on the other canvas.
  for (let at = 0; at < now.length; at += 4) different += Math.abs(now[at + 1] - (before?.[at + 1] ?? 0)) > 24;
  return different / (width * height);
}

const rest = (page) => expect.poll(() => page.evaluate(() => pendingFrames)).toBe(0);

/** Waits until the page sleeps, and checks that its canvases equal a fresh paint of that moment. */
async function expectFreshPicture(page) {
  await rest(page);
  expect(await page.evaluate(() => mostUnpainted), "frames in a row without a paint").toBeLessThanOrEqual(
    MAX_UNPAINTED,
  );
  const texts = await paintedTexts(page);
  await page.evaluate(comparePixels);
  await page.locator("#app .drawing-sheet > canvas").evaluateAll((canvases) => {
    for (const canvas of canvases) {
      canvas.getContext("2d").reset();
      canvas.dispatchEvent(new Event("contextrestored"));
    }
  });
  await rest(page);
  expect(texts.length).toBeGreaterThan(0);
  expect(texts).toEqual(await paintedTexts(page));
  expect(await page.evaluate(comparePixels)).toBeLessThan(0.0001);
}

async function openAtRest(page, fragment) {
  await page.addInitScript(watchFrames);
  await page.goto(`./#v1;${fragment}`);
  await expect(id(page, "canvas")).toBeAttached();
  await rest(page);
}

test("the picture follows a clip to its end", async ({ page, slowDown }) => {
  await openAtRest(page, "scenario=hot-partition;step=3");
  await slowDown(SLOWER);
  await id(page, "play-clip").dispatchEvent("click");
  await expect(id(page, "next")).toBeAttached();
  await expectFreshPicture(page);
});

test("nothing waits for the font, and the picture is painted again when it arrives", async ({ page }) => {
  const { promise: mayArrive, resolve: allow } = Promise.withResolvers();
  await page.route("**/*.woff2", (route) => mayArrive.then(() => route.continue()));
  await page.addInitScript(watchFrames);
  await page.goto("./#v1;scenario=hot-partition;step=3", { waitUntil: "domcontentloaded" });
  await expect(id(page, "canvas")).toBeAttached();
  await rest(page);
  expect(await page.evaluate(() => document.fonts.size)).toBe(0);
  allow();
  await expect.poll(() => page.evaluate(() => document.fonts.size)).toBe(1);
  await expectFreshPicture(page);
});

test("another lesson gets its own picture", async ({ page, slowDown }) => {
  await openAtRest(page, "scenario=retry-topics;step=2");
  await slowDown(SLOWER);
  await page.evaluate(() => {
    location.hash = "#v1;scenario=hot-partition;step=3";
  });
  await expect(page).toHaveTitle(/^A hot key/);
  await expectFreshPicture(page);
  await id(page, "play-clip").dispatchEvent("click");
  await expect(id(page, "next")).toBeAttached();
  await expectFreshPicture(page);
});

test("another tab of the stage gets its own picture", async ({ page, slowDown }) => {
  await openAtRest(page, "scenario=stage;at=8;tab=keys");
  await slowDown(SLOWER);
  await id(page, "tab-failover").dispatchEvent("click");
  await rest(page);
  await page.keyboard.press("Space");
  await expect.poll(() => value(id(page, "counter-acknowledged"))).toBeGreaterThan(110);
  await expect(id(page, "power-3")).toHaveCount(1);
  await expect(id(page, "stream")).toHaveCount(1);
  await page.keyboard.press("Space");
  await expectFreshPicture(page);
  expect(await paintedTexts(page)).toContain("Broker 3");
});
