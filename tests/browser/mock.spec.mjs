// The mock interview. `crates/exam` has the tests of what it asks and reports.

import { add } from "./board.mjs";
import { press } from "./handouts.mjs";
import { arrive, expect, expectAccessible, expectNothingSticksOut, id, pass, phone, test, visit } from "./support.mjs";

test("a candidate on a phone goes from one button to a report, which prints on one page and opens elsewhere", async ({
  page,
}) => {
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
  for (const points of [[0, 1], [2], [], [0, 1, 2]]) {
    await press(page, "Reveal the answer");
    for (const point of points) await page.getByRole("checkbox").nth(point).check();
    await press(page, "Next");
  }

  await follow("Open the board");
  await expect(id(page, "challenge").getByRole("timer")).toBeInViewport();
  await arrive(page);
  await add(page, "consumers", "mine");
  await page.keyboard.press("Escape");
  await follow("Back to the interview");
  await press(page, "My design is ready");
  await expect(title).toHaveText(/^Broker \d leads .* It dies now/);
  for (const next of ["Next", "Next", "See the report"]) {
    await page.locator(".answer").first().click();
    await expect(id(page, "watched")).toBeInViewport();
    // No frame has passed, so the run is still on its way. Its progress must not cover the link.
    await expect(page.locator(".seeking")).toBeVisible();
    await id(page, "watched").getByRole("link").click();
    await expect(id(page, "verdict")).toContainText("You said");
    await press(page, next);
  }

  await expect(id(page, "lessons-to-take").getByRole("link")).toHaveCount(3);
  await expect(
    page
      .locator("main section")
      .filter({ hasText: /^Questions/ })
      .locator("[data-state=met]"),
  ).toHaveCount(2);
  await expectAccessible(page);
  await expectNothingSticksOut(page);
  expect((await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(1);
  const [score, link] = [await title.textContent(), await page.locator("pre").textContent()];
  await press(page, "New interview");
  await visit(page, link);
  await expect(title).toHaveText(score);
  await visit(page, link.slice(0, -9));
  await expect(page.getByRole("alert")).toContainText("cut off");
});
