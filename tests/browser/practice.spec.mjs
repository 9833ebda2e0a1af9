// Interview practice and the cheat sheet. `crates/sim/run/tests/practice.rs` checks the run of every question.

import { readFileSync } from "node:fs";
import { saved } from "./handouts.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  id,
  pass,
  phone,
  playUntil,
  pressNext,
  test,
  visit,
} from "./support.mjs";

const text = (path) => readFileSync(new URL(`../../scenarios/${path}`, import.meta.url), "utf8");
const read = (name) => JSON.parse(text(`questions/${name}.json`)).questions;
const files = [...text("index.toml").matchAll(/^questions = (.*)/gm)].flatMap(([, names]) => JSON.parse(names));
const questions = [...files, "true-or-false"].flatMap(read);

const link = (page, name) => page.getByRole("link", { name });
const button = (page, name) => page.getByRole("button", { name });
const title = (page) => page.getByRole("heading", { level: 1 });
const asked = (page) => page.locator(".practice-card").getAttribute("data-question");

/** Answers the open question, and returns its id. */
async function answer(page, isKnown) {
  const question = await asked(page);
  await button(page, "Reveal the answer").click();
  for (const point of isKnown ? [0, 2] : [1]) await page.getByRole("checkbox").nth(point).check();
  await button(page, isKnown ? "I knew it" : "I missed it").click();
  return question;
}

test("a round has a timer, and a missed question comes back until it was known twice", async ({ page }) => {
  await visit(page);
  await link(page, /^Flashcards/).click();
  await page.getByLabel("Level").selectOption("Senior");
  await page.getByRole("combobox", { name: "Questions" }).selectOption("5");
  await page.getByLabel("Time for each").selectOption("30 seconds");
  await expectAccessible(page);
  await button(page, "Start a round of 5 questions").click();

  await expect(page.getByRole("timer")).toHaveText("00:30");
  await frames(page, 20);
  await expect(page.getByRole("timer")).toHaveText("00:28");
  await pass(page, 30_000);
  await expect(page.getByText("Time is up")).toBeVisible();
  await expect(page.getByText("You could say")).toBeHidden();

  const missed = await asked(page);
  await button(page, "Reveal the answer").click();
  await link(page, "Show me").click();
  await link(page, "Back to the question").click();
  await expect(page.getByText("You took 00:32")).toBeVisible();
  await button(page, "I missed it").click();
  const later = [];
  for (let turn = 0; turn < 5; turn++) later.push(await answer(page, true));
  expect(later[3]).toBe(missed);
  expect(questions.filter(({ id, level }) => later.includes(id) && level === "senior")).toHaveLength(5);
  await expect(title(page)).toHaveText("You knew 4 of 5 questions");

  await page.reload();
  await expect(button(page, "Repeat the 1 you missed")).toBeVisible();
  await button(page, "Next round").click();
  const next = [];
  for (let turn = 0; turn < 5; turn++) next.push(await answer(page, true));
  expect(next.filter((question) => later.includes(question))).toEqual([missed]);
  await expect(button(page, "you missed")).toBeHidden();

  await link(page, "Choose other questions").click();
  await button(page, "Forget my answers").click();
  await expect(page.locator("[data-status=known]")).toHaveCount(0);
  await button(page, "Undo").click();
  await expect(page.locator("[data-status=known]")).toHaveCount(9);
});

test("a round of true or false says by itself what was known", async ({ page }) => {
  await visit(page, "./#practice");
  await page.getByRole("combobox", { name: "Questions" }).selectOption("5");
  await button(page, "True or false?").click();
  const truth = async () => {
    const open = await asked(page);
    return questions.find(({ id }) => id === open).is_true;
  };
  await expect(page.getByRole("textbox")).toHaveCount(0);
  await expectAccessible(page);

  const first = await truth();
  await button(page, first ? "False" : "True").click();
  await page.reload();
  await expect(page.getByRole("heading", { name: `Wrong: it is ${first}` })).toBeVisible();
  await button(page, "Next").click();
  for (let turn = 0; turn < 5; turn++) {
    await expect(button(page, "False")).toBeVisible();
    await page.keyboard.press((await truth()) ? "t" : "f");
    await expect(page.getByRole("heading", { name: "Right: it is" })).toBeFocused();
    await page.keyboard.press("Enter");
  }
  await expect(title(page)).toHaveText("You knew 4 of 5 questions");
});

test("Show me plays the run without another guess, and leads back to the answer, all by keyboard", async ({ page }) => {
  await visit(page, "./#practice;question=stored-twice");
  await page.getByRole("textbox").pressSequentially("<b>2 sends</b>");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByText("its acknowledgement gets lost")).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press("s");
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("It stores it again."));
  await expect(id(page, "step-title")).toHaveText("The order is stored twice");
  await expect(page.locator(".page")).toBeInViewport({ ratio: 0.99 });

  await page.reload();
  await link(page, "Back to the question").press("Enter");
  await expect(page.locator(".practice-notes p")).toHaveText("<b>2 sends</b>");
  for (const key of "12") await page.keyboard.press(key);
  await expect(button(page, "I knew it")).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/question=idempotence$/);

  // Opened as a lesson, another step still asks.
  await visit(page, "./#v1;scenario=said-twice;step=3");
  await expect(id(page, "question")).toBeVisible();
  await expect(page.locator(".proof")).toHaveCount(0);
  await id(page, "lessons").click();
  await page.getByRole("menuitem", { name: "Cheat sheet" }).click();
  await expect(title(page)).toHaveText("Kafka cheat sheet");
});

test.describe("on a phone", () => {
  test.use({ viewport: phone, colorScheme: "dark" });

  test("each line of the cheat sheet has a link, and the sheet prints in black", async ({ page }) => {
    await visit(page);
    await link(page, "Cheat sheet").click();
    const lines = page.locator(".cheat-subjects a");
    await expect(lines).toHaveCount(questions.length);
    expect(await lines.evaluateAll((all) => all.map(({ hash }) => hash).sort())).toEqual(
      questions.map(({ id }) => `#cheat-sheet;show=${id}`).sort(),
    );
    const shown = lines.filter({ visible: true });
    await expect(shown).toHaveCount(37);
    const sheets = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g);
    expect(sheets.length).toBeLessThanOrEqual(2);
    await expectNothingSticksOut(page);
    await expectAccessible(page);

    const line = link(page, "a leader that is cut off");
    await line.click();
    await expect(id(page, "pair")).toBeVisible();
    await arrive(page);
    await expect(page.getByRole("row", { name: /^acknowledged and lost/ })).toContainText("515");
    await expect(id(page, "left-skew")).toBeHidden();
    await button(page, "All metrics").click();
    await expect(id(page, "left-skew")).toBeVisible();
    await expectNothingSticksOut(page);
    await page.goBack();
    await expect(line).toBeFocused();
    await expect(line).toBeInViewport();
    // A new visit has no scroll position that the browser could restore.
    const lineUrl = page.url();
    await page.goto("about:blank");
    await visit(page, lineUrl);
    await expect(line).toBeFocused();
    await expect(line).toBeInViewport();

    await button(page, "Open all").click();
    await page.emulateMedia({ media: "print" });
    await expect(shown).toHaveCount(questions.length);
    await expect(line).toHaveCSS("color", "rgb(0, 0, 0)");
    await expect(line.getByText("split-brain")).toBeVisible();
    await expect(button(page, "Print")).toBeHidden();
    await page.emulateMedia({ media: null });
    expect((await page.pdf()).includes("#cheat-sheet;show=split-brain"), "a PDF keeps the links").toBe(true);
  });
});

test("a lesson ends with its score, a missed guess comes back at once, and a file keeps it", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=3");
  const question = await id(page, "question").textContent();
  // No frame is drawn, so the clip never shows its answer.
  await id(page, "answer-1").click();
  for (let step = 3; step <= 6; step++) await pressNext(page);
  await expect(id(page, "score")).toContainText("You guessed 0 of 1 right");
  await id(page, "score").getByRole("link").click();
  await expect(title(page)).toContainText("Flashcards");
  await expect(id(page, "missed-guesses")).toContainText(question);

  const file = await saved(page, "Save progress as a file");
  await page.evaluate(() => localStorage.clear());
  await page
    .getByLabel("Load progress")
    .setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("A") });
  await expect(page.getByText("a.txt cannot be loaded: it is not a progress file.")).toBeVisible();
  await page.getByLabel("Load progress").setInputFiles(file);
  await link(page, question).click();
  for (const name of ["answer-2", "finish-clip"]) await id(page, name).click();
  await playUntil(page, (expect) => expect(id(page, "verdict")).toHaveClass(/right/));
  await id(page, "path-result").click();
  await expect(title(page)).toContainText("Flashcards");
  await expect(id(page, "missed-guesses")).toHaveCount(0);
});

test("answers count in another tab, and the keys of a run do nothing here", async ({ page, context }) => {
  await visit(page, "./#practice");
  await expect(page).toHaveTitle(/interview practice/);
  await expect(title(page)).toBeFocused();
  await page.keyboard.press("Space");
  await expect(title(page)).not.toBeInViewport();

  const other = await context.newPage();
  await visit(other, "./#practice;question=acks");
  await answer(other, false);
  await expect(button(page, "Repeat the 1 you missed")).toBeVisible();
  await link(page, "Partitura").click();
  await expect(page).toHaveTitle(/see how Kafka works/);
});

test("two tabs never erase each other's round", async ({ page, context }) => {
  const position = (tab) => tab.locator(".practice-about");
  await visit(page, "./#practice");
  const other = await context.newPage();
  await visit(other, "./#practice");
  await page
    .getByRole("button", { name: /^Start/ })
    .first()
    .click();
  for (let card = 0; card < 3; card++) await answer(page, true);
  await expect(position(page)).toContainText("4 of 10");

  await other.getByLabel("Time for each").selectOption({ index: 0 });
  const third = await context.newPage();
  await visit(third, page.url());
  await expect(position(third)).toContainText("4 of 10");
  await other
    .getByRole("button", { name: /^Start/ })
    .first()
    .click();
  await answer(other, true);
  for (const tab of [page, other]) await tab.reload();
  await expect(position(page)).toContainText("4 of 10");
  await expect(position(other)).toContainText("2 of 10");
});

test("a missing file, an unknown question and damaged answers do not stop the practice", async ({
  page,
  complaints,
}) => {
  complaints.allow(/Failed to load resource/);
  const damaged = { options: { level: "chief" }, owed: { acks: 2, gone: 1 }, round: { waiting: 7 }, card: null };
  await page.addInitScript((text) => localStorage.setItem("partitura.practice", text), JSON.stringify(damaged));
  await page.route(/questions\/keys/, (route) => route.abort());
  await visit(page, "./#practice;question=nothing");
  await expect(id(page, "storage-problem")).toContainText("Set aside: a part of your flashcards.");
  await id(page, "storage-problem-close").click();
  await expect(page.getByRole("alert")).toContainText("The questions could not be opened");
  await page.unroute(/questions\/keys/);
  await button(page, "Try again").click();
  await expect(page.getByRole("alert")).toContainText("There is no question “nothing”");
  await button(page, "Repeat the 1 you missed").click();
  expect(await asked(page)).toBe("acks");
});
