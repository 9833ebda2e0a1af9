// The control of a step: the reader changes the run without leaving the lesson.

import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  id,
  phone,
  playUntil,
  test,
  visit,
} from "./support.mjs";

/** Opens the first step of a lesson that has that kind of control, and skips its question and its clip. */
async function openControl(page, lesson, kind) {
  for (let step = 1; step <= 8; step++) {
    await visit(page, `./#v1;scenario=${lesson};step=${step}`);
    for (const name of ["show-me", "play-clip", "finish-clip"]) {
      if (await id(page, name).isVisible()) await id(page, name).click();
    }
    await arrive(page);
    if (await id(page, kind).isVisible()) return step;
  }
  throw new Error(`${lesson} has no ${kind}`);
}

const says = (page, text) => playUntil(page, (expect) => expect(id(page, "control-outcome")).toContainText(text));

test("a slider changes the run, stays under the pointer, and works with the keyboard", async ({ page }) => {
  await page.setViewportSize(phone);
  const step = await openControl(page, "hot-partition", "control-slider");
  const slider = id(page, "control-slider");
  await id(page, "control").scrollIntoViewIfNeeded();
  await expect(slider).toBeInViewport({ ratio: 1 });
  const box = await slider.boundingBox();
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2);
  await page.mouse.down();
  for (const part of [0.3, 0.9, 0.5, 1]) {
    await page.mouse.move(box.x + box.width * part, box.y + box.height / 2);
    await frames(page, 1);
  }
  await page.mouse.up();
  expect(await slider.boundingBox()).toEqual(box);
  await says(page, "grows");
  await expect(id(page, "control-outcome")).toBeInViewport({ ratio: 1 });
  await expect(id(page, "step-title")).toBeHidden();
  await expect(page.locator(".page")).toHaveAttribute("data-mode", "lesson");
  await expect(id(page, "changed")).toHaveCount(0);
  await expectAccessible(page);
  await expectNothingSticksOut(page);

  await id(page, "back-to-story").click();
  await expect(id(page, "situation")).toBeVisible();
  await arrive(page);
  for (const name of ["play-clip", "finish-clip"]) await id(page, name).click();
  await arrive(page);
  await expect(id(page, "control-value")).toHaveText("70 %");

  await slider.press("ArrowLeft");
  await expect(id(page, "step-number")).toContainText(`Step ${step}`);
  await expect(id(page, "control-value")).not.toHaveText("70 %");
  await page.keyboard.press("Control+z");
  await expect(id(page, "step-title")).toBeVisible();
});

test("a typed key is in the link, and Enter sends a record with it", async ({ page }) => {
  await openControl(page, "keys-and-partitions", "control-key");
  await id(page, "control-key").fill("pasta 1");
  await expect(id(page, "step-title")).toBeVisible();
  await id(page, "control-key").press("Enter");
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText(/pasta 1 goes to P\d/));
  await expect(id(page, "control-live")).toContainText(/Watch the picture|Send it again/);
  await id(page, "play").click();
  await expect(page).toHaveURL(/=send:pasta%201:/);
});
