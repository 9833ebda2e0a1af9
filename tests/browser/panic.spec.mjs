// What the page does after a panic, and the keys that once caused one.

import { add } from "./board.mjs";
import { lessonsWith, tagsOf } from "./lessons.mjs";
import { arrive, expect, expectAccessible, frames, id, phone, playUntil, pressNext, test, visit } from "./support.mjs";

/** Makes the browser refuse new nodes, and draws the page again. Yew then panics. */
async function plantPanic(page, complaints) {
  complaints.allow(/panicked|failed to (insert|append)|unreachable/);
  await page.evaluate(() => {
    Node.prototype.insertBefore = () => {
      throw new Error("planted");
    };
    document.activeElement.blur();
  });
  await page.keyboard.press("?");
  await expect(id(page, "panic")).toContainText(/panicked at .*failed to (insert|append)/s);
}

async function choose(page, name) {
  await Promise.all([page.waitForEvent("load"), id(page, "panic").getByRole("button", { name }).click()]);
  await expect(page.locator("#loading")).toHaveCount(0);
  await arrive(page);
}

test("a panic shows its message, and the reload restores the step", async ({ page, complaints }) => {
  await page.setViewportSize(phone);
  await visit(page, "./#v1;scenario=broker-dies;step=3;path=interview");
  await pressNext(page);
  await id(page, "show-me").click();
  await frames(page, 20);
  await plantPanic(page, complaints);
  await expectAccessible(page);
  await choose(page, "Reload this step");
  await expect(page).toHaveURL(/#v1;scenario=broker-dies;.*path=interview;step=4$/);
  await expect(page.locator("#app .lesson-body")).toContainText(/Watch the picture.*Who will lead P0/);
});

test("a design survives a panic, also by way of the start page", async ({ page, complaints }) => {
  await visit(page, "./#v1;scenario=payments");
  await add(page, "consumers", "bookers");
  await page.keyboard.press("Escape");
  await plantPanic(page, complaints);
  await choose(page, "Go to the start page");
  await page.getByRole("link", { name: "Continue: your last run" }).click();
  await playUntil(page, (expect) => expect(id(page, "part-bookers")).toBeVisible());
});

for (const [lesson, steps] of lessonsWith(/^fast = /m)) {
  test(`Page Down ends a fast part of ${lesson} without an error`, tagsOf(lesson), async ({ page }) => {
    await visit(page, `./#v1;scenario=${lesson};step=${steps[0]}`);
    await page.keyboard.press("p");
    await page.keyboard.press("PageDown");
    // A wait that is slower than real time has no sign.
    for (let frame = 0; frame < 12 && !(await id(page, "fast-forward").count()); frame++) await frames(page, 2);
    await page.keyboard.press("PageDown");
    await playUntil(page, (expect) => expect(page.locator(".later")).toHaveCount(0));
    await expect(id(page, "slide-place")).toBeVisible();
  });
}

test("the key of a remote control reloads a slide", async ({ page, complaints }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=3");
  await page.keyboard.press("p");
  await plantPanic(page, complaints);
  await Promise.all([page.waitForEvent("load"), page.keyboard.press("PageDown")]);
  await expect(id(page, "slide-place")).toContainText("3 of 6");
});

test("a lesson in the editor survives a panic", async ({ page, complaints }) => {
  await visit(page);
  await page.getByRole("button", { name: "Write a lesson" }).click();
  await page.getByLabel("Title of the lesson").fill("My first lesson");
  await frames(page, 10);
  await plantPanic(page, complaints);
  await choose(page, "Reload");
  await expect(page.getByLabel("Title of the lesson")).toHaveValue("My first lesson");
});
