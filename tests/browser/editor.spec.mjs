// The editor for lessons.

import { readFileSync } from "node:fs";
import { paintedTexts } from "./canvas.mjs";
import { field, partitura, press, saved } from "./handouts.mjs";
import { arrive, expect, expectAccessible, frames, id, set, test, visit } from "./support.mjs";

const editorOf = (page) => page.getByRole("region", { name: "Editor" });
const unfold = (page, name) => editorOf(page).locator("summary", { hasText: name }).click();
const editFile = (page, file) => editorOf(page).locator("[type=file]").setInputFiles(file);

async function write(page, address) {
  await visit(page, address);
  await press(page, "Write a lesson");
  await expect(editorOf(page)).toBeVisible();
  await arrive(page);
}

test("a lesson is built, recorded, written, previewed, saved, reopened and handed out", async ({ page }) => {
  const editor = editorOf(page);
  await write(page);
  await field(page, "Title of the lesson").fill('One "less"');
  await set(page, "brokers", 4);
  await expect(id(page, "setting-rate")).toHaveValue("20");
  await press(page, "Record a step");
  await frames(page, 5);
  await id(page, "broker-B2").click({ position: { x: 30, y: 14 } });
  await page.getByRole("menuitem", { name: /^Crash kill/ }).click();
  await frames(page, 5);
  await press(page, "End the step");
  await page.keyboard.type("A crash");

  await press(page, "Preview");
  await editor.getByRole("button", { name: /step 1: text/i }).click();
  await page.keyboard.type("The [leader] dies.\n\nIt's 'gone'");
  await press(page, "Ask with choices");
  await page.keyboard.type("How many run?");
  await editor.getByLabel("The number that decides").selectOption("live_brokers");
  await press(page, "Show the number");
  await expect(editor).toContainText("The run gives 3.");
  for (const [index, answer] of ["Four", "Three"].entries()) {
    await field(page, "Answer").nth(index).fill(answer);
    await field(page, "Why it is right or wrong").nth(index).fill("One has crashed.");
    await field(page, "Right if at least").nth(index).fill("3");
  }
  await press(page, "Save as a file");
  await expect(editor).toContainText("2 of its choices are right");
  await expectAccessible(page);
  await field(page, "Right if at least").first().fill("4");

  await page.reload();
  await expect(editor).toContainText("1. A crash");
  await arrive(page);
  await press(page, "Record a step");
  await frames(page, 5);
  await press(page, "End the step");
  await field(page, "Title of the step").fill("Before");
  await field(page, "Text").fill("Records flow.");
  await press(page, "Ask for a number");
  await field(page, "Question").fill("How many are lost?");
  await field(page, "Why it is this number").fill("All is well.");
  await field(page, "Count only during this step").check();
  await field(page, "Starts at (s)").fill("2");
  await page.keyboard.press("Tab");
  await expect(editor).toContainText("2. A crash");

  const file = await saved(page);
  expect(partitura("check", file)).toContain("one-less: OK (2 steps");
  await press(page, "Preview");
  await expect(id(page, "question")).toHaveText("How many are lost?");
  await press(page, "Back to the editor");
  await editFile(page, file);
  await expect(editor.locator("summary", { hasText: "Drafts" })).toHaveText("Drafts2");
  expect(readFileSync(await saved(page), "utf8")).toBe(readFileSync(file, "utf8"));
  await press(page, "Hand out");
  const { questions } = JSON.parse(partitura("run", await field(page, "Link").inputValue(), "--json"));
  expect(questions.map(({ answer }) => answer)).toEqual(["0 records", "Three"]);
  await page.keyboard.press("Escape");
  await expect(editor.getByRole("button", { name: "Back to the editor" })).toBeFocused();
});

/** Records a step of two seconds. */
async function recordStep(page, title, act) {
  await press(page, "Record a step");
  await frames(page, 3);
  await act?.();
  await frames(page, 17);
  await press(page, "End the step");
  await arrive(page);
  await field(page, "Title of the step").fill(title);
  await field(page, "Text").fill("Look.");
}

test("a click on a part of the picture marks it, in each view that has parts", async ({ page }) => {
  const labels = () => arrive(page).then(() => paintedTexts(page));
  // The cursor in a new label folds all other parts.
  const show = async (view) => {
    await unfold(page, "What it shows");
    await editorOf(page).getByLabel("View").selectOption(view);
  };
  await write(page);
  await set(page, "rate", 3);
  await recordStep(page, "Marks");
  await unfold(page, "What it marks");
  for (const [view, part] of [
    ["brokers", "replica 1@2"],
    ["flow", "consumer 1"],
    ["log", "offset 1:0"],
    ["groups", "consumer 2"],
    ["disks", "broker 2"],
    ["clients", "producers"],
    ["system", "part events"],
  ]) {
    await show(view);
    await press(page, "Mark a part");
    const area = page.locator(`[data-mark="${part}"]`).first();
    // An offset is the number at the bottom of its record.
    await area.click({ position: { x: 5, y: view === "log" ? (await area.boundingBox()).height - 4 : 5 } });
    await expect(field(page, `Label of ${part}`)).toBeFocused();
    await page.keyboard.type(`in ${view}`);
    expect(await labels()).toContain(`in ${view}`);
    await expect(page.getByRole("menu")).toHaveCount(0);
    await press(page, `Remove the mark of ${part}`);
    expect(await labels()).not.toContain(`in ${view}`);
  }

  await show("flow");
  await press(page, "Mark a part");
  await expectAccessible(page);
  await editorOf(page).getByLabel("Click a part of the picture").selectOption("partition 2");
  await page.keyboard.type("this one");
  await press(page, "Preview");
  await expect(id(page, "step-title")).toHaveText("Marks");
  await arrive(page);
  expect(await labels()).toContain("this one");
});

test("a draft outlasts a wrong click, a second tab and a full storage", async ({ page, context, site }) => {
  await write(page);
  await field(page, "Title of the lesson").fill("First");
  await id(page, "home").click();
  await press(page, "Write a lesson");
  await expect(field(page, "Title of the lesson")).toHaveValue("First");

  const other = await context.newPage();
  await write(other, site.url);
  await field(other, "Title of the lesson").fill("There");
  await other.close();
  await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain("There");
  await field(page, "Title of the lesson").fill("Here");
  await unfold(page, "Drafts");
  await expect(field(page, "Open draft").locator("option")).toHaveText([/Here/, /There/]);

  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await press(page, "Record a step");
  await expect(editorOf(page)).toContainText("cannot keep this draft");
  await press(page, "Save as a file");
  expect(readFileSync(await saved(page, "Save it unfinished"), "utf8")).toContain("[[step]]");
  page.once("dialog", (dialog) => dialog.accept());
  await unfold(page, "Drafts");
  await press(page, "Delete this draft");
  await expect(field(page, "Title of the lesson")).toHaveValue("There");
});

test("the author chooses the view, the details and the control, and sees what the class will see", async ({ page }) => {
  const shown = async () =>
    Promise.all(["data-view", "data-draw"].map((name) => page.locator(".page").getAttribute(name)));
  const record = async (title) => {
    await press(page, "Record a step");
    await frames(page, 3);
    await press(page, "End the step");
    await field(page, "Title of the step").last().fill(title);
    await field(page, "Text").last().fill("Six consumers.");
  };
  await write(page);
  await expect.poll(shown).toEqual(["brokers", "lag sync load"]);
  await record("One");
  await unfold(page, "What it shows");
  await editorOf(page).getByLabel("View").selectOption("flow");
  await field(page, "hash").check();
  await field(page, "sync").uncheck();
  await expect.poll(shown).toEqual(["flow", "lag load hash"]);
  await unfold(page, /^Control/);
  await press(page, "Slider");
  await field(page, "To").fill("4");
  await expectAccessible(page);

  await unfold(page, "1. One");
  await record("Two");
  await expect.poll(shown).toEqual(["flow", "lag load hash"]);
  await press(page, "Preview");
  await expect(id(page, "step-title")).toHaveText("Two");
  await expect.poll(shown).toEqual(["flow", "lag load hash"]);
  await id(page, "back").click();
  await id(page, "play-clip").click();
  await expect(id(page, "control-slider")).toHaveAttribute("max", "3");
});

test("a metric and a question take their number from what changes in the step", async ({ page }) => {
  const changes = editorOf(page).getByRole("group", { name: "These change in this step" }).filter({ visible: true });
  await write(page);
  await set(page, "rate", 60);
  await recordStep(page, "One key is hot", async () => {
    await id(page, "setting-keys").selectOption({ label: "one hot key" });
    await set(page, "processing-ms", 200);
  });
  await expect(id(page, "setting-keys").locator(":checked")).toHaveText("one hot key");
  await expect(id(page, "setting-processing-ms")).toHaveValue("200");

  await unfold(page, /^Metric/);
  await changes.getByRole("button", { name: /^lag \d/ }).click();
  await expect(field(page, "Name of the metric")).toHaveValue("Lag");
  await field(page, "Name of the metric").fill("Waiting");
  await expectAccessible(page);
  await unfold(page, /^Metric/);
  await press(page, "Ask for a number");
  await changes.getByRole("button", { name: /^lag \d/ }).click();
  await expect(editorOf(page).getByLabel("The number that decides")).toHaveValue("lag");
  expect(await changes.getByRole("button").count()).toBeLessThanOrEqual(8);
  await press(page, "Remove the question");

  await press(page, "Preview");
  await expect(id(page, "step-title")).toHaveText("One key is hot");
  await page.keyboard.press("p");
  await id(page, "play-clip").click();
  await frames(page, 30);
  await expect(id(page, "slide").getByTestId("figure")).toContainText(/Waiting[1-9]/);
  await expect(id(page, "caption").locator("strong")).toHaveText("One key is hot");
  await expect(id(page, "caption").locator("small")).not.toBeEmpty();
});
