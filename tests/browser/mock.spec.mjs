// The mock interview. `crates/learn/exam` has the tests of what it asks and reports.

import { add } from "./board.mjs";
import { press } from "./handouts.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  id,
  pass,
  phone,
  playUntil,
  test,
  visit,
} from "./support.mjs";

test("a candidate on a phone goes from one button to a report, which prints and opens elsewhere", async ({ page }) => {
  const [title, timer] = [page.getByRole("heading", { level: 1 }), page.getByRole("timer")];
  const follow = (name) => page.getByRole("link", { name }).filter({ visible: true }).last().click();
  await page.setViewportSize(phone);
  await visit(page);
  await follow(/^Mock interview/);
  await press(page, "Junior");
  await pass(page, 60_000);
  await press(page, "Pause");
  await pass(page, 60_000);
  await page.reload();
  await expect(title).toHaveText("The interview is paused");
  await press(page, "Continue");
  await expect(timer).toHaveText("29:00");

  await expect(page.locator(".practice main")).not.toContainText("$");
  for (const question of ["What may it cost?", "How many partitions should I use?"]) await press(page, question);
  await expect(page.locator(".clarifications")).toContainText(/\$\d+/);
  await expect(id(page, "questions-left")).toHaveText("6 questions left");
  await expectAccessible(page);
  await press(page, "I know enough");
  await page.getByLabel(/^Your estimate/).pressSequentially("99999,3");
  await page.keyboard.press("Enter");
  await expect(id(page, "verdict")).toContainText(/^99999\.3 .*is out of range.*×/);
  await press(page, "Next");

  await follow("Open the board");
  await expect(id(page, "challenge").getByRole("timer")).toBeInViewport();
  await arrive(page);
  for (const tool of ["compare", "speed", "go-to", "add-database"]) await expect(id(page, tool)).toHaveCount(0);
  await expect(id(page, "cost")).not.toContainText("best known");
  await id(page, "show-task").click();
  await expect(id(page, "task").getByRole("listitem")).toHaveText([/^Costs at most/]);
  await page.keyboard.press("Escape");
  await press(page, "Pause");
  await expect(page.locator("dialog:modal")).toContainText("the board is locked");
  await page.getByRole("dialog").getByRole("button", { name: "Continue" }).click();
  await add(page, "consumers", "mine");
  await page.keyboard.press("Escape");
  await id(page, "test-design").click();
  await expect(id(page, "verdict")).toHaveText("Your design passes 1 of 7");
  await expect(id(page, "cost")).toContainText("best known");
  await id(page, "hint").first().click();
  await follow("Back to the interview");
  await press(page, "My design is ready");
  for (let number = 1; number <= 3; number++) {
    await expect(page.locator(".practice-about")).toContainText(`Follow-up ${number}`);
    await expect(page.getByRole("img", { name: /^Your design/ })).toBeVisible();
    await page.locator(".answer").first().click();
    await expect(id(page, "verdict")).toContainText(/That is right|You said/);
    await press(page, "Next");
  }
  await id(page, "cause-hot-key").click();
  await press(page, "Wait");
  await playUntil(page, (expect) => expect(id(page, "verdict")).toBeVisible());
  // A pause takes neither the reveal away, nor the ticks.
  for (const name of ["Pause", "Continue", "Next"]) await press(page, name);
  for (const points of [[0, 1], [2]]) {
    await press(page, "Reveal the answer");
    for (const point of points) await page.getByRole("checkbox").nth(point).check();
    for (const name of ["Pause", "Continue", "Next"]) await press(page, name);
  }

  await expect(title).toHaveText("Not yet junior level");
  await expect(page.locator(".mock-report ul").first()).toBeInViewport({ ratio: 1 });
  await expect(id(page, "lessons-to-take")).toBeHidden();
  for (const name of ["Three lessons to take", "What to say about the best known design"]) {
    await page.getByText(name, { exact: true }).click();
  }
  await expect(id(page, "lessons-to-take").getByRole("link")).toHaveCount(3);
  await expect(id(page, "sentences").getByRole("listitem")).toHaveCount(5);
  for (const text of [
    "you asked about 1 of 7",
    "The first test met 1 of 7",
    "You used 1 hint",
    "Your design met 1 of 7 requirements. It failed",
    "The lag is high. Why?",
    "Spoken answers, by your own ticks: 1 of 2",
  ]) {
    await expect(page.locator(".mock-report")).toContainText(text);
  }
  await expectAccessible(page);
  await expectNothingSticksOut(page);
  const closedFolds = page.locator(".mock-fold:not([open])");
  const closed = await closedFolds.count();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(closedFolds).toHaveCount(0);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await expect(closedFolds).toHaveCount(closed);
  const sheets = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g);
  expect(sheets.length).toBeLessThanOrEqual(2);
  const [score, link] = [await title.textContent(), await page.locator("pre").textContent()];
  await press(page, "New interview");
  await expect(title, "the question was dismissed").toHaveText(score);
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "New interview");
  await expect(title).toHaveText("A mock interview of 30 minutes");
  await visit(page, link);
  await expect(title).toHaveText(score);
  await visit(page, link.slice(0, -9));
  await expect(page.getByRole("alert")).toContainText("cut off");
});

test("ending an interview asks first", async ({ page }) => {
  await visit(page, "./#practice;mock");
  for (const name of ["Junior", "Pause"]) await press(page, name);
  const title = page.getByRole("heading", { level: 1 });
  page.once("dialog", (question) => question.dismiss());
  await press(page, "End it, and see the report");
  await expect(title).toHaveText("The interview is paused");
  page.once("dialog", (question) => question.accept());
  await press(page, "End it, and see the report");
  await expect(title).toHaveText("Not yet junior level");
});
