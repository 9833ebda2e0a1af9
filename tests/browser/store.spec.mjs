// What the browser keeps: samples of earlier releases, a full or blocked storage, and a newer release in another tab.
// `crates/app/store` has the tests of merging and of damaged entries.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { add } from "./board.mjs";
import { field, press, saved } from "./handouts.mjs";
import { arrive, expect, expectAccessibleEverywhere, id, setStorageFull, test, visit } from "./support.mjs";

test.use({ hasLessonTools: false });

const sample = (name) => fileURLToPath(new URL(`../compat/${name}`, import.meta.url));
const link = (page, name) => page.getByRole("link", { name });
const states = (page) => page.locator(".path-lessons small");
const ASSIGNMENT = "./#assignment;broker-dies,payments";

async function guessInAssignment(page) {
  await visit(page, "./#v1;scenario=broker-dies;step=3;path=assignment");
  await id(page, "answer-1").click();
  await link(page, "Your assignment").click();
}

async function expectSampleProgress(page) {
  await visit(page);
  await expect(page.locator("[data-lesson][data-done]")).toHaveCount(8);
  await visit(page, "./#practice");
  // One of them was put right on the same day, and is due again because that day has passed.
  await expect(id(page, "missed-guesses")).toContainText("You missed 12");
  await expect(page.getByRole("button", { name: "Repeat the 2 you missed" })).toBeVisible();
  await visit(page, "./#assignment");
  await expect(states(page)).toHaveText([/^1 of \d answered/, "no design"]);
  await visit(page, "./#v1;scenario=broker-dies;step=summary");
  await expect(id(page, "score")).toContainText("You guessed 1 of 3 right");
  await visit(page, "./#practice;mock");
  await expect(page.locator(".mock-report")).toContainText("Follow-ups: 1 of 4 right");
  await expect(id(page, "storage-problem")).toHaveCount(0);
}

test("the storage of the first release opens whole", async ({ page, site }) => {
  await page.route("**/blank", (route) => route.fulfill({ body: "" }));
  await page.goto(`${site.url}blank`);
  const entries = JSON.parse(readFileSync(sample("0.1.0/local-storage.json"), "utf8"));
  await page.evaluate((entries) => void Object.assign(localStorage, entries), entries);
  await visit(page);
  await expect(page.locator("#continue")).toContainText("Why is a record stored twice?");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(page.locator(".own-file")).toHaveText(["shop.toml", "pass-retry-in-place.toml"]);
  await expectSampleProgress(page);
  await visit(page);
  await press(page, "Write a lesson");
  await expect(field(page, "Title of the lesson")).toHaveValue("My “own” lesson");
});

test("a progress file of the first release replaces the progress, after a question", async ({ page }) => {
  await visit(page, ASSIGNMENT);
  await guessInAssignment(page);
  await visit(page, "./#practice");
  const asked = page.waitForEvent("dialog").then((dialog) => dialog.accept());
  await page.getByLabel("Load progress").setInputFiles(sample("0.1.0/progress.txt"));
  await asked;
  await expect(id(page, "toast")).toHaveText("The progress is loaded.");
  await expectSampleProgress(page);
  await visit(page, ASSIGNMENT);
  await expect(states(page)).toHaveText(["0 of 3 answered", "no design"]);
});

test("a full storage is reported, with a way out, and is written once it has space", async ({ page, context }) => {
  await visit(page, ASSIGNMENT);
  await expect(page.locator("main.path")).toContainText("This browser keeps both. Safari deletes");
  await page.evaluate(setStorageFull, true);
  await guessInAssignment(page);
  await expect(id(page, "storage-problem")).toContainText(/^Not saved: your homework.*hand in your homework/);
  await expect(page.locator("main.path")).not.toContainText("keeps both");
  await expect(states(page).first()).toHaveText("1 of 3 answered");
  await expectAccessibleEverywhere(page);
  const file = await saved(page, "Save progress as a file");
  const wouldAsk = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  expect(await wouldAsk()).toBe(true);

  const other = await context.newPage();
  await visit(other, "./#practice");
  await other.evaluate(setStorageFull, false);
  await expect(id(page, "storage-problem")).toHaveCount(0);
  expect(await wouldAsk()).toBe(false);
  await page.reload();
  await expect(states(page).first()).toHaveText("1 of 3 answered");

  await page.evaluate(() => localStorage.clear());
  await expect(id(other, "missed-guesses")).toHaveCount(0);
  other.on("dialog", (dialog) => dialog.accept());
  await other.getByLabel("Load progress").setInputFiles(file);
  await expect(id(other, "toast")).toHaveText("The progress is loaded.");
  await page.reload();
  await expect(states(page).first()).toHaveText("1 of 3 answered");
});

test("with a blocked storage, a student can still hand in, and is told to", async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException("blocked", "SecurityError");
        },
      });
    }
  });
  await visit(page, ASSIGNMENT);
  await id(page, "storage-problem-close").click();
  await guessInAssignment(page);
  await expect(page.locator("main.path")).toContainText("Hand in before you close the page");
  await page.getByLabel("Your name").fill("Anna");
  await expect(page.locator("pre")).toContainText("#");
  await expect(states(page).first()).toHaveText("1 of 3 answered");
});

test("what a later release has written stays, and the page asks for a reload", async ({ page }) => {
  const newer = '{"version":99,"turn":1,"data":"homework of the future"}';
  await page.addInitScript((newer) => localStorage.setItem("partitura:homework", newer), newer);
  await visit(page);
  await expect(id(page, "storage-problem")).toContainText("Reload the page");
  await visit(page, ASSIGNMENT);
  await expect(id(page, "storage-problem")).toContainText("Not saved: your homework. A newer version");
  expect(await page.evaluate(() => localStorage.getItem("partitura:homework"))).toBe(newer);
});

test("the page asks for persistent storage once there is something to lose", async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.requests = 0;
    navigator.storage.persist = async () => ++requests;
  });
  await visit(page, "./#v1;scenario=broker-dies;step=3");
  expect(await page.evaluate("requests")).toBe(0);
  for (const name of ["answer-1", "finish-clip"]) await id(page, name).click();
  expect(await page.evaluate("requests")).toBe(1);
});

test("an edit of a design is saved before the page has rendered it", async ({ page }) => {
  await visit(page, ASSIGNMENT);
  await link(page, /Book each payment/).click();
  await expect(id(page, "challenge")).toBeVisible();
  await arrive(page);
  await add(page, "consumers", "bookers");
  const storedRightAfterUndo = await page.evaluate(() => {
    const stored = () => localStorage.getItem("partitura:homework").includes("bookers");
    const before = stored();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "z", ctrlKey: true, bubbles: true }));
    return [before, stored()];
  });
  expect(storedRightAfterUndo).toEqual([true, false]);
});

test("another student starts without the name and the answers of the last one", async ({ page }) => {
  await visit(page, ASSIGNMENT);
  await guessInAssignment(page);
  await page.getByLabel("Your name").fill("Anna");
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "I am another student");
  await expect(page.getByLabel("Your name")).toHaveValue("");
  await visit(page, "./#v1;scenario=broker-dies;step=3;path=assignment");
  await expect(id(page, "question")).toBeVisible();
});

test("a flashcard keeps its ticks, and True or false leaves the chosen subject alone", async ({ page }) => {
  await visit(page, "./#practice;question=acks");
  await page.getByRole("button", { name: /^Reveal the answer/ }).click();
  await page.getByRole("checkbox").nth(1).check();
  await page.reload();
  await expect(page.getByRole("checkbox").nth(1)).toBeChecked();

  await visit(page, "./#practice");
  const subject = page.getByRole("combobox", { name: "Subject" });
  const chosen = await subject.inputValue();
  await press(page, "True or false?");
  await expect(page.getByRole("button", { name: /^False/ })).toBeVisible();
  await page.goBack();
  await page.reload();
  await expect(subject).toHaveValue(chosen);
});

test("Show me asks before it costs a homework question, which then does not count as answered", async ({ page }) => {
  await visit(page, ASSIGNMENT);
  await visit(page, "./#v1;scenario=broker-dies;step=3;path=assignment");
  await id(page, "show-me").click();
  await expect(id(page, "question"), "the question was dismissed").toBeVisible();
  page.once("dialog", (dialog) => dialog.accept());
  await id(page, "show-me").click();
  await link(page, "Your assignment").click();
  await expect(states(page).first()).toHaveText("0 of 3 answered, 1 skipped");
});

test("Continue and the way back stay in the tab's assignment", async ({ page, context }) => {
  await visit(page, ASSIGNMENT);
  await guessInAssignment(page);
  const other = await context.newPage();
  await visit(other, "./#assignment;salting");
  await expect(states(other)).toHaveText(["0 of 2 answered"]);
  await other.close();
  await visit(page);
  await page.locator("#continue").click();
  await link(page, "Your assignment").click();
  await expect(states(page)).toHaveText(["1 of 3 answered", "no design"]);
});

test("after a reload, each tab has its own version of a draft", async ({ page, context }) => {
  const other = await context.newPage();
  const title = (tab) => field(tab, "Title of the lesson");
  for (const [tab, text] of [
    [page, "First"],
    [other, "Second"],
  ]) {
    await visit(tab);
    await press(tab, "Write a lesson");
    await title(tab).fill(text);
  }
  await title(page).fill("First, changed");
  await other.reload();
  await expect(title(other)).toHaveValue("Second");
  await page.reload();
  await expect(title(page)).toHaveValue("First, changed");
  await other.close();
});

test("a guess on the path of an assignment that this browser does not have survives a reload", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=3;path=assignment");
  await id(page, "answer-1").click();
  await page.reload();
  await id(page, "finish-clip").click();
  await expect(id(page, "verdict")).toContainText("They fail");
});
