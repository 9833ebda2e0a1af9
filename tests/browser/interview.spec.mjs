// The path before an interview.

import { arrive, expect, expectAccessibleEverywhere, id, playUntil, pressNext, test, visit } from "./support.mjs";

const link = (page, name) => page.getByRole("link", { name });
const lessons = (page) => page.locator(".path-lessons a");

/** Goes through the open lesson without a guess, until that button is there. */
async function finishLesson(page, last) {
  await expect(id(page, "step-number")).toBeVisible();
  while (!(await id(page, last).isVisible())) {
    await pressNext(page);
    await arrive(page);
  }
}

test("each lesson leads to the next one, and the last one to the wrong guesses, the answers and a challenge", async ({
  page,
}) => {
  await visit(page, "./#v1;scenario=broker-dies;step=4;path=interview");
  const question = await id(page, "question").textContent();
  await id(page, "answer-1").click();
  await id(page, "finish-clip").click();
  await playUntil(page, (expect) => expect(id(page, "verdict")).toHaveClass(/wrong/));
  await finishLesson(page, "next-lesson");
  await id(page, "next-lesson").click();
  await expect(page).toHaveURL(/scenario=retry-topics;path=interview/);

  await visit(page, "./#interview");
  await page.reload();
  await expect(lessons(page).filter({ hasText: "done" })).toHaveText([/What happens when a leader dies/]);
  const count = await lessons(page).count();
  await lessons(page).last().click();
  await finishLesson(page, "path-result");
  await id(page, "path-result").click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("You guessed 0 of 1 right");
  const guess = page.getByRole("list", { name: "Wrong guesses" }).getByRole("listitem");
  await expect(guess.getByRole("heading")).toHaveText(question);
  await expect(guess.locator("dd b")).toContainText("A follower from the ISR");
  await expectAccessibleEverywhere(page);

  await link(page, "See it again").click();
  await expect(page.locator("#app .lesson-body")).toContainText(`Watch the picture${question}`);
  await page.goBack();
  await link(page, "Say it aloud").click();
  const answers = page.locator(".path-answers").getByRole("listitem");
  await expect(answers).toHaveCount(count);
  await expect(answers.filter({ hasText: "Leader failover" })).toContainText("elects a new one from the ISR");
  await expectAccessibleEverywhere(page);
  await link(page.getByRole("main"), "Flashcards").click();
  await expect(page.locator(".practice-about")).toContainText(`1 of ${count}`);
  await page.goBack();
  await link(page, "Challenge").click();
  await expect(page.getByRole("button", { name: "Test my design" })).toBeVisible();
});
