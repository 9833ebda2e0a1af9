// The pictures are laid out with the widths of Inter, so the browser must paint them in it.

import { readFileSync } from "node:fs";
import { expect, id, open, test } from "./support.mjs";

/** Texts with their weight and their computed width. `crates/view/draw/tests/font.rs` writes them. */
const SAMPLES = JSON.parse(readFileSync(new URL("text-widths.json", import.meta.url), "utf8"));

test("the canvas measures each text as it was computed, within 2 %", async ({ page }) => {
  await open(page, "./#v1;scenario=hot-partition;step=3");
  await expect.poll(() => page.evaluate(() => document.fonts.size)).toBe(1);
  const errors = await id(page, "canvas").evaluate((canvas, samples) => {
    const pen = canvas.getContext("2d");
    const family = getComputedStyle(document.documentElement).getPropertyValue("--sans");
    const error = (size, [text, weight, width]) => {
      pen.font = `${weight} ${size}px ${family}`;
      return { text, size, share: Math.abs(pen.measureText(text).width / (size * width) - 1) };
    };
    return [13, 17.25].flatMap((size) => samples.map((sample) => error(size, sample)));
  }, SAMPLES);
  expect(errors).toHaveLength(2 * SAMPLES.length);
  expect(errors.filter(({ share }) => share > 0.02)).toEqual([]);
});
