// The learner's place: a reload in each state of a lesson, a return, and when a lesson counts as done.

import { arrive, expect, frames, id, playUntil, pressNext, test, visit } from "./support.mjs";

test.use({ hasLessonTools: false });

const step = (lesson, number) => `./#v1;scenario=${lesson};step=${number}`;
const text = (page) => page.locator("#app .lesson-body");

async function reload(page) {
  await page.reload();
  await expect(page.locator("#loading")).toHaveCount(0);
  await arrive(page);
}

async function answer(page, name) {
  for (const button of [name, "finish-clip"]) await id(page, button).click();
  await arrive(page);
}

/** What the reader sees: the text, its buttons, and the picture's description of the cluster. */
const screen = (page) =>
  page.locator("#app .page").evaluate((page) => ({
    text: page.querySelector(".lesson-body").textContent,
    buttons: page.querySelector(".lesson-nav").textContent,
    picture: [...page.querySelectorAll(".drawing-things [aria-label]")].map((thing) => thing.ariaLabel),
  }));

async function expectSameAfterReload(page) {
  await frames(page, 20);
  const before = await screen(page);
  expect(before.picture).not.toEqual([]);
  await reload(page);
  await frames(page, 20);
  expect(await screen(page)).toEqual(before);
}

test("a reload keeps the text, the picture and the score in each state of a lesson", async ({ page }) => {
  await visit(page, step("broker-dies", 3));
  await test.step("before a guess", async () => {
    await expectSameAfterReload(page);
    await expect(id(page, "question")).toBeVisible();
  });
  await test.step("at once after a guess", async () => {
    await id(page, "answer-1").click();
    await reload(page);
    await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("They fail"));
  });
  await test.step("after its verdict", () => expectSameAfterReload(page));

  await pressNext(page);
  await arrive(page);
  await answer(page, "answer-2");
  for (const _ of [5, 6]) await pressNext(page);
  await playUntil(page, (expect) => expect(id(page, "question")).toBeVisible());
  await test.step("during the clip of an attempt", async () => {
    await frames(page, 20);
    await id(page, "answer-1").click();
    await frames(page, 30);
    await page.keyboard.press("Space");
    await expectSameAfterReload(page);
    await expect(id(page, "watch")).toContainText("Trying: 1 replica");
  });
  await test.step("after a wrong attempt", async () => {
    await id(page, "finish-clip").click();
    await expectSameAfterReload(page);
    await expect(id(page, "attempt-1")).toHaveClass(/wrong/);
  });
  await test.step("on the summary", async () => {
    while (!(await id(page, "remember").isVisible())) await pressNext(page);
    await expect(page).toHaveURL(/step=summary/);
    await expectSameAfterReload(page);
    await expect(id(page, "score")).toContainText("You guessed 1 of 3 right");
  });

  await id(page, "score").getByRole("link").click();
  await expect(id(page, "missed-guesses")).toContainText("You missed 2");
  await page.goBack();
  await expect(id(page, "score")).toContainText("You guessed 1 of 3 right");
});

test("both attempts of a question without a right answer keep their results", async ({ page }) => {
  await visit(page, step("hot-partition", 4));
  await answer(page, "answer-1");
  await answer(page, "attempt-2");
  await expectSameAfterReload(page);
  await expect(text(page)).not.toContainText("Try it");
});

test("Continue leads back to the step, and the lesson can start again", async ({ page }) => {
  await visit(page, step("broker-dies", 3));
  await answer(page, "answer-1");
  await visit(page);
  await page.locator("#continue").click();
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("They fail"));

  await visit(page, "./#v1;scenario=broker-dies");
  await id(page, "start-again").click();
  await expect(id(page, "start-again"), "the question was dismissed").toBeVisible();
  page.once("dialog", (dialog) => dialog.accept());
  await id(page, "start-again").click();
  await expect(id(page, "back")).toBeDisabled();
  await visit(page, step("broker-dies", 3));
  await expect(id(page, "question")).toBeVisible();
});

test("a class is asked what its teacher has answered before", async ({ page }) => {
  await visit(page, step("broker-dies", 3));
  await answer(page, "answer-1");
  await visit(page);
  await visit(page, step("broker-dies", 3));
  await page.keyboard.press("p");
  await frames(page, 20);
  await expect(id(page, "slide").getByTestId("question")).toBeVisible();
  await page.keyboard.press("p");
  await visit(page);
  await visit(page, step("broker-dies", 3));
  await expect(id(page, "watch"), "the teacher's own guess stays").toBeVisible();
});

test("a lesson is done when its last step has been played through, and a look at it moves nothing", async ({
  page,
}) => {
  const isDone = async () => {
    await visit(page);
    return (await page.locator('[data-lesson="hot-partition"][data-done]').count()) > 0;
  };
  await visit(page, "./#v1;scenario=salting");
  await visit(page, step("hot-partition", 5));
  expect(await isDone()).toBe(false);
  await expect(page.locator("#continue")).toHaveAttribute("href", /salting/);

  await visit(page, step("hot-partition", 5));
  await answer(page, "answer-1");
  expect(await isDone()).toBe(false);
  await visit(page, step("hot-partition", 5));
  await id(page, "finish-clip").click();
  await answer(page, "show-me");
  expect(await isDone()).toBe(true);
});

test("a search has an address, to which Back and a reload return", async ({ page }) => {
  await visit(page);
  await id(page, "search").fill("hot key; 100%");
  await expect(page).toHaveURL(/#search;hot%20key%3B%20100%25$/);
  await id(page, "search").fill("hot key");
  await page.locator(".search-hit").first().click();
  await expect(id(page, "search")).toBeHidden();
  await page.goBack();
  await expect(id(page, "search")).toHaveValue("hot key");
  await reload(page);
  await expect(page.locator(".search-hit").first()).toBeVisible();
  await id(page, "search").fill("");
  await expect(page).not.toHaveURL(/#/);
});

test("a lesson that does not arrive leaves the open page and its address", async ({ page, complaints }) => {
  complaints.allow(/Failed to load resource/);
  await visit(page, "./#practice");
  await page.route("**/salting.toml", (route) => route.abort());
  await page.evaluate(() => (location.hash = "#v1;scenario=salting"));
  await expect(id(page, "problems")).toHaveText(/^This lesson did not arrive\.\s*Check the connection/);
  await expect(page).toHaveURL(/#practice$/);
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Flashcards");
});
