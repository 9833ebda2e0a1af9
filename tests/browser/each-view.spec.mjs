// Each view opens, and draws a lesson that plays.

import { readFileSync } from "node:fs";
import { paintedTexts } from "./canvas.mjs";
import { lessonsWith, viewsOf } from "./lessons.mjs";
import { expect, expectNothingSticksOut, frames, open, phone, test } from "./support.mjs";

const table = readFileSync(new URL("../../crates/sim/lesson/src/view_id.rs", import.meta.url), "utf8");
const views = [...table.matchAll(/^ +\w+ = \["([a-z-]+)", "[^"]+"\],$/gm)].map(([, view]) => view);
const lessons = lessonsWith(/^title = /m).map(([lesson]) => lesson);

test("each view opens", { tag: views.map((view) => `@view-${view}`) }, async ({ page }) => {
  expect(views).toEqual(expect.arrayContaining(["system", "other-brokers", "security"]));
  const sizes = [phone, page.viewportSize()];
  for (const view of views) {
    // No lesson opens the details of Flow by itself.
    const lesson = lessons.find((lesson) => viewsOf(lesson).includes(view)) ?? "retry-topics";

    await test.step(view, async () => {
      await open(page, `./#v1;scenario=${lesson};at=4;room=${view}`);
      await expect(page.locator(".page")).toHaveAttribute("data-view", view);
      const content = page.locator(".drawing-canvas, .keys-view, .groups");
      for (const size of sizes) {
        await page.setViewportSize(size);
        await frames(page, 3);
        await expect(content.filter({ visible: true }).first()).toBeVisible();
        if (view !== "keys") expect(await paintedTexts(page)).not.toEqual([]);
        await expectNothingSticksOut(page);
      }
    });
  }
});
