// Each screen of a lesson fits a phone, and each answer that is an action runs.

import { countControls } from "./controls.mjs";
import { INTERVIEW_PATH, lessonsWith, press, tagsOf } from "./lessons.mjs";
import { arrive, expect, expectAccessibleEverywhere, frames, id, phone, playUntil, test, visit } from "./support.mjs";

test.use({ hasLessonTools: false });

const MAX_CONTROLS = 12;
const has = async (page, name) => (await id(page, name).count()) > 0;

/** Runs in the page. Returns by how many pixels the page, the picture or the text can be scrolled. */
function overflow() {
  const parts = [document.documentElement, ...document.querySelectorAll(".drawing-area, .lesson-body")];
  return Math.max(...parts.flatMap((one) => [one.scrollHeight - one.clientHeight, one.scrollWidth - one.clientWidth]));
}

/** Gives the step's control its last value, or presses its button. Returns whether there is such a control. */
async function useControl(page) {
  const handle = id(page, "control").locator("input[type=range], button:enabled").last();
  if ((await handle.count()) === 0) return false;
  await handle.press((await has(page, "control-slider")) ? "End" : "Enter");
  return true;
}

/** Calls `look` on each screen of a lesson: before and after each clip, after each answer, and after its control. */
async function eachScreen(page, lesson, look) {
  const act = async (screen, ...buttons) => {
    await press(page, ...buttons);
    await frames(page, 2);
    await look(screen);
  };
  await visit(page, `./#v1;scenario=${lesson}`);
  for (let step = 1; !(await has(page, "remember")); step++) {
    await look(`step ${step}`);
    const answers = await page.locator(".answer").count();
    if (answers === 0) {
      await act(`step ${step}, playing`, "play-clip", "answer-check", "show-me");
      await act(`step ${step}, played`, "finish-clip");
    }
    for (let answer = 1; answer <= answers; answer++) {
      // A prediction is made only once.
      if (answer > 1 && !(await has(page, "attempt-1"))) await page.keyboard.press("Control+z");
      await frames(page, 2);
      await act(`step ${step}, during answer ${answer}`, `answer-${answer}`, `attempt-${answer}`);
      await act(`step ${step}, after answer ${answer}`, "finish-clip");
    }
    if (await useControl(page)) {
      await frames(page, 2);
      await look(`step ${step}, with its control`);
      await act(`step ${step}, after its control`, "finish-clip");
    }
    await press(page, "next");
    await frames(page, 15);
  }
  await look("the summary");
}

// Beside the path before an interview, the sample has one lesson of each view whose picture is crowded on a phone.
const SAMPLE = [...INTERVIEW_PATH, "upgrade", "open-transaction", "region-fails", "sqs-and-pulsar", "schema-registry"];

for (const [lesson] of lessonsWith(/^at = /m)) {
  const tags = SAMPLE.includes(lesson) ? { tag: `@lesson-${lesson}` } : tagsOf(lesson);
  test(`each screen of ${lesson} fits a phone`, tags, async ({ page }) => {
    const faults = [];
    await page.setViewportSize(phone);
    await eachScreen(page, lesson, async (screen) => {
      const [pixels, controls] = [await page.evaluate(overflow), await page.evaluate(countControls)];
      if (pixels > 0) faults.push(`${screen}: scrolls by ${pixels} px`);
      // A control that has been used adds the way back to the lesson.
      const limit = MAX_CONTROLS + (await id(page, "back-to-story").count());
      if (controls > limit) faults.push(`${screen}: ${controls} controls`);
    });
    expect(faults).toEqual([]);
  });
}

// Other steps have fewer controls than these.
for (const [lesson, steps] of lessonsWith(/^choice = |^goal = /m)) {
  test(`${lesson} has few controls`, tagsOf(lesson), async ({ page }) => {
    for (const step of steps) {
      await visit(page, `./#v1;scenario=${lesson};step=${step}`);
      await press(page, "show-me", "play-clip", "finish-clip");
      await frames(page, 2);
      expect(await page.evaluate(countControls), `step ${step}`).toBeLessThanOrEqual(MAX_CONTROLS);
    }
  });
}

test("the text tells the situation, and the result only after the clip", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=2");
  await expect(id(page, "caption")).toHaveText("Tap broker 3, or press the button");
  await id(page, "cell-P0-B3").click();
  await frames(page, 3);
  await expect(id(page, "situation")).toHaveText("The leader is about to die");
  await expect(id(page, "finish-clip")).toHaveText("Show the result");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await playUntil(page, (expect) => expect(id(page, "step-title")).toHaveText("The heartbeats stop"));
  await expect(id(page, "situation")).toHaveCount(0);
});

test("a wrong answer runs and fails, and one press tries the next", async ({ page }) => {
  const waiting = async () => Number((await id(page, "figure").textContent()).match(/\d+$/));
  await visit(page, "./#v1;scenario=salting;step=2");
  await page.keyboard.press("2");
  await expect(id(page, "watch")).toHaveText("Trying: book + the hour");
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("book + the hour: that does not work."));
  await arrive(page);
  expect(await waiting()).toBeGreaterThan(150);
  await expect(id(page, "step-title")).toHaveCount(0);
  await expectAccessibleEverywhere(page);

  await press(page, "attempt-3", "finish-clip");
  await arrive(page);
  await expect(id(page, "step-title")).toHaveText("Three keys instead of one");
  const results = ["Try it", /^lag \d{3}, growing, fails$/, /^lag \d\d?, stable, works$/];
  await expect(page.locator(".attempt b")).toHaveText(results);
  await press(page, "next");
  await expect(id(page, "step-number")).toContainText("Step 3");
  await expect(page).not.toHaveURL(/salt:time/);
});

test("Page Down alone takes a class through answers that all fail", async ({ page }) => {
  await visit(page, "./#v1;scenario=hot-partition;step=4");
  await page.keyboard.press("p");
  for (const answer of ["Add consumers", "Add partitions"]) {
    await page.keyboard.press("PageDown");
    await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText(`${answer}: that does not work.`));
  }
  await expect(id(page, "baseline")).toHaveText(/^Do nothing lag \d{3}, growing$/);
  for (const _ of ["the next step", "its answer"]) await page.keyboard.press("PageDown");
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("that works."));
  for (const _ of ["the summary", "the next lesson"]) await page.keyboard.press("PageDown");
  // The first step of that lesson is a recap.
  await expect(page).toHaveURL(/scenario=salting;(revision=\d+;)?step=2/);
});

test("the views and the timeline are one press away, and that is remembered", async ({ page }) => {
  const tools = ["view-log", "theme", "share", "scrubber"].map((name) => id(page, name));
  await visit(page, "./#v1;scenario=salting");
  for (const tool of tools) await expect(tool).toHaveCount(0);
  await id(page, "lesson-tools").click();
  await page.reload();
  for (const tool of tools) await expect(tool).toHaveCount(1);
});

test("the story ends on one screen with the answers to say, and a visitor can continue", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, "./#v1;scenario=retry-topics;step=5;path=interview");
  await press(page, "show-me", "finish-clip", "next");
  await id(page, "story-end").click();
  await expect(id(page, "story").locator("li")).toHaveCount(5);
  await expect(id(page, "story").getByTestId("spoken-answer").nth(3)).toContainText("min.insync.replicas=2");
  await expect(page.getByRole("link", { name: "More common questions" })).toBeInViewport({ ratio: 1 });
  await expectAccessibleEverywhere(page);

  await visit(page, "./");
  await expect(page.locator("#continue")).toBeInViewport({ ratio: 1 });
  await expect(page.locator("#continue")).toHaveAttribute("href", /one-owner.*path=interview/);
});
