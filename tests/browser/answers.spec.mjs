// After a wrong guess, the right answer and one reply are in sight, and the step's text follows: for every prediction.

import { lessonsWith, press, tagsOf } from "./lessons.mjs";
import { expect, expectAccessibleInBothThemes, frames, id, phone, test, visit } from "./support.mjs";

const sizes = [{ width: 1440, height: 900 }, { width: 1280, height: 720 }, phone];

/** Gives that choice, or a number that is far too large, and skips the clip. Returns whether the guess was wrong. */
async function guess(page, choice) {
  if (await id(page, "answer-number").count()) await id(page, "answer-number").fill("987654321");
  await press(page, `answer-${choice}`, "answer-check", "finish-clip");
  await frames(page, 2);
  return id(page, "verdict").evaluate((verdict) => verdict.classList.contains("wrong"));
}

/** Runs in the page. Returns what is wrong with the text. A phone may scroll to the step's text. */
function faultsOfText(isPhone) {
  const body = document.querySelector(".lesson-body");
  const isInSight = (part) => {
    const { left, top, bottom, width } = body.querySelector(part).getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + width / 2, y)?.closest(part));
  };
  const parts = [".verdict h3", ".verdict p", ...(isPhone ? [] : [".told > p"])];
  const faults = parts.filter((part) => !isInSight(part)).map((part) => `${part} is out of sight`);
  if (body.querySelectorAll(".verdict p").length !== 1) faults.push("there is more than one reply");
  if (!body.querySelector(".verdict ~ p")) faults.push("the step's text does not follow");
  const line = Number.parseFloat(getComputedStyle(body.querySelector(".told > p")).lineHeight);
  if (body.clientHeight < 8 * line) faults.push("there is no room for eight lines");
  const { bottom } = document.querySelector(".lesson-nav").getBoundingClientRect();
  if (bottom > innerHeight) faults.push("the buttons are out of sight");
  return faults;
}

const lessons = lessonsWith(/^\[step\.ask\](?!.*^goal = )/ms);

for (const [lesson, steps] of lessons) {
  test(`${lesson} has its answers in sight`, tagsOf(lesson), async ({ page }) => {
    const faults = [];
    await visit(page, `./#v1;scenario=${lesson}`);
    await expect(id(page, "step-number")).toBeVisible();
    for (const number of steps) {
      await page
        .locator(".station")
        .nth(number - 1)
        .dispatchEvent("click");
      await frames(page, 2);
      if (!(await guess(page, 1))) {
        await page.keyboard.press("Control+z");
        await frames(page, 2);
        expect(await guess(page, 2), `step ${number} has a wrong answer`).toBe(true);
      }
      for (const size of sizes) {
        await page.setViewportSize(size);
        const found = await page.evaluate(faultsOfText, size === phone);
        faults.push(...found.map((fault) => `step ${number}, ${size.width} px: ${fault}`));
      }
      await page.setViewportSize(sizes[0]);
    }
    expect(faults).toEqual([]);
    await expectAccessibleInBothThemes(page);
  });
}

test("the questions are found", () => {
  expect(lessons.flatMap(([, steps]) => steps).length).toBeGreaterThan(100);
});
