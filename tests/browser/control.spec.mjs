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

test("a control is hidden until the question has its answer", async ({ page }) => {
  await visit(page, "./#v1;scenario=celebrity-ad;step=2");
  await expect(id(page, "control")).toHaveCount(0);
  await id(page, "answer-1").click();
  await expect(id(page, "control")).toHaveCount(0);
  await id(page, "finish-clip").click();
  await expect(id(page, "control-value")).toHaveText("60 %");
});

for (const viewport of [{ width: 1280, height: 720 }, phone]) {
  test(`a slider changes the run, and stays under the pointer, ${viewport.width} px wide`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openControl(page, "celebrity-ad", "control-slider");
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
    await expect(id(page, "step-title")).toBeVisible();
    await arrive(page);
    await expect(id(page, "control-value")).toHaveText("60 %");
  });
}

test("a slider works with the keyboard, a reload and undo, and ends with its step", async ({ page }) => {
  const step = await openControl(page, "celebrity-ad", "control-slider");
  await id(page, "control-slider").press("ArrowLeft");
  await expect(id(page, "step-number")).toContainText(`Step ${step}`);
  await expect(id(page, "control-value")).not.toHaveText("60 %");
  await page.keyboard.press("Control+z");
  await expect(id(page, "step-title")).toBeVisible();

  await id(page, "control-slider").press("Home");
  await says(page, "gone");
  const lowest = await id(page, "control-value").textContent();
  await id(page, "play").click();
  await page.reload();
  await says(page, "gone");
  await expect(id(page, "control-value")).toHaveText(lowest);
  await id(page, "next").click();
  await arrive(page);
  await expect(page).not.toHaveURL(/control=|@/);
});

test("a typed key is in the link, and Enter sends a record with it", async ({ page }) => {
  await openControl(page, "where-does-my-key-go", "control-key");
  await id(page, "control-key").fill("pasta 1");
  await expect(id(page, "step-title")).toBeVisible();
  await id(page, "control-key").press("Enter");
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText(/pasta 1 goes to P\d/));
  await expect(id(page, "control-live")).toContainText("You sent a record");
  await id(page, "play").click();
  await expect(page).toHaveURL(/=carts\/send:pasta%201:/);
});

test("a slide has the control, and the outcome as its caption", async ({ page }) => {
  await visit(page, "./?embed#v1;scenario=celebrity-ad;step=2");
  for (const key of ["2", "PageDown"]) {
    await page.keyboard.press(key);
    await arrive(page);
  }
  await id(page, "control-slider").press("End");
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("grows"));
  await expect(id(page, "slide-point")).toHaveCount(0);
  await expectAccessible(page);
  await page.keyboard.press("PageDown");
  await expect(id(page, "slide-place")).toContainText("3 of");
});
