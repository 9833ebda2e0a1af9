// Each view opens, and draws a lesson that plays. The dialogs have their smoke tests in their own specs.

import { readFileSync } from "node:fs";
import { lessonsWith, viewsOf } from "./lessons.mjs";
import { expect, expectNothingSticksOut, frames, open, phone, test } from "./support.mjs";
import { smoke } from "./tags.mjs";

const table = readFileSync(new URL("../../crates/lesson/src/view_id.rs", import.meta.url), "utf8");
const views = [...table.matchAll(/^ +\w+ = \["([a-z-]+)", "[^"]+"\],$/gm)].map(([, view]) => view);
const lessons = lessonsWith(/^title = /m).map(([lesson]) => lesson);

for (const view of views) {
  // No lesson opens the details of Flow by itself.
  const lesson = lessons.find((lesson) => viewsOf(lesson).includes(view)) ?? "retry-topics";

  test(`the view ${view} opens`, smoke, async ({ page }) => {
    await open(page, `./#v1;scenario=${lesson};at=4;room=${view}`);
    await expect(page.locator(".page")).toHaveAttribute("data-view", view);
    const content = page.locator(".drawing-picture text, .keys-view, .groups, .retries, .band-view");
    for (const size of [page.viewportSize(), phone]) {
      await page.setViewportSize(size);
      await frames(page, 3);
      await expect(content.filter({ visible: true }).first()).toBeVisible();
      await expectNothingSticksOut(page);
    }
  });
}

test("the views are found", smoke, () => {
  expect(views).toEqual(expect.arrayContaining(["system", "other-brokers", "security"]));
});
