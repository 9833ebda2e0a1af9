// Each thing that a step of a built-in lesson marks is drawn and in view, on a small laptop and on a phone.

import { CORE_LESSONS, lessonsWith, press, tagsOf, viewsOf } from "./lessons.mjs";
import { unseenMarks } from "./marks.mjs";
import { expect, frames, id, phone, test, visit } from "./support.mjs";
import { smoke } from "./tags.mjs";

const lessons = lessonsWith(/^highlight = \[\s*["{]/m);
const sizes = { laptop: { width: 1280, height: 720 }, phone };

/** Moves forward to that step, and skips its question. */
async function goToStep(page, number) {
  for (;;) {
    await press(page, "show-me", "play-clip");
    if ((await id(page, "step-number").textContent()).includes(`Step ${number} of`)) return;
    await press(page, "finish-clip", "next");
    await frames(page);
  }
}

for (const [lesson, steps] of lessons) {
  for (const [device, size] of Object.entries(sizes)) {
    const { tag } = tagsOf(lesson, viewsOf(lesson));
    if (CORE_LESSONS.includes(lesson) && device === "laptop") tag.push(smoke.tag);

    test(`${lesson} shows what it marks on a ${device}`, { tag }, async ({ page }) => {
      const unseen = [];
      await page.setViewportSize(size);
      await visit(page, `./#v1;scenario=${lesson}`);
      await expect(id(page, "lesson-name")).toBeVisible({ visible: size === phone });
      for (const number of steps) {
        await goToStep(page, number);
        unseen.push(...(await page.evaluate(unseenMarks)).map((problem) => `step ${number}: ${problem}`));
        await expect(page.locator("[data-marked]").first()).toBeAttached();
      }
      expect(unseen).toEqual([]);
    });
  }
}

test("the lessons with marks are found", () => {
  expect(lessons.length).toBeGreaterThan(30);
});

test("a mark is found missing if its thing or its label cannot be seen", async ({ page }) => {
  const step = (highlight) => `[[step]]\nat = 4\ntitle = "A"\ntext = "A."\nhighlight = [${highlight}]\n`;
  const file = [
    'format = 1\nid = "broker-dies"\ntitle = "A"\nsummary = "A."\nuntil = 9\nview = "flow"',
    '[settings]\nbrokers = 3\npartitions = 2\nconsumers = 1\nrate = 5\nown.keys = ["a"]',
    step('"broker 1", { target = "partition 1", label = "here" }'),
  ];
  await page.route("**/broker-dies.toml", async (route) => {
    // The page accepts only the revision that it has asked for.
    const revision = (await (await route.fetch()).text()).match(/^revision = .*$/m) ?? [];
    await route.fulfill({ body: [...revision, ...file].join("\n") });
  });
  await visit(page, "./#v1;scenario=broker-dies");
  expect(await page.evaluate(unseenMarks)).toEqual(["broker 1 is not drawn"]);
  const canvases = page.locator(".drawing-sheet > canvas");
  await canvases.evaluateAll((all) => all.map((canvas) => canvas.style.setProperty("translate", "2000px")));
  expect(await page.evaluate(unseenMarks)).toContain('partition 1 has its label "here" out of view');
  await page.locator(".drawing-sheet").evaluate((sheet) => sheet.style.setProperty("top", "2000px"));
  expect(await page.evaluate(unseenMarks)).toContain("partition 1 is out of view");
});
