// The on-call exercise. `crates/learn/exam` has the tests of its incidents.

import { press } from "./handouts.mjs";
import {
  expect,
  expectAccessibleEverywhere,
  expectNothingSticksOut,
  id,
  phone,
  playUntil,
  test,
  visit,
} from "./support.mjs";

/** An incident with a poison pill. */
const LINK = "./#practice;incident=0";
const endsWith = (page, text) => playUntil(page, (expect) => expect(id(page, "outcome")).toContainText(text));
const remembered = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("partitura:on-call")).data);

test("a learner on a phone looks, names a wrong cause, sees its fix fail, and then the right one work", async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await visit(page, LINK);
  // The same figure as in the native test.
  await expect(id(page, "alert")).toHaveText("The group analytics is 228 records behind on the topic clicks.");
  await expect(page.getByRole("img", { name: /^Before the fix/ })).toHaveCount(0);
  for (const inspection of ["Group", "Topic", "Rates", "Consumers", "Database", "Releases", "Keys", "Errors"]) {
    await page.getByRole("button", { name: inspection, exact: true }).click();
    await expect(id(page, "evidence").getByRole("row").nth(1)).toBeVisible();
    await expectNothingSticksOut(page);
  }
  await expect(id(page, "evidence")).toContainText("Processing failed at offset");
  await page.getByText("Console", { exact: true }).click();
  await page.getByRole("textbox").fill("kafka-topics --bootstrap-server localhost:9092 --describe --topic clicks");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("ReplicationFactor: 3");
  await expectAccessibleEverywhere(page);

  await page.setViewportSize(phone);
  await expect(id(page, "requirement")).toHaveText("The ordering of the records does not matter.");
  await expect(page.locator(".answer")).toHaveCount(4);
  await id(page, "all-choices").click();
  await id(page, "cause-hot-key").dblclick();
  await expect(id(page, "verdict")).toHaveCount(0);
  await press(page, "Salt the busiest key");
  await endsWith(page, "Salt the busiest key: that does not work.");
  await expect(id(page, "verdict")).toContainText(/The cause: A poison pill.*Errors shows the cause/);
  await expect(page.getByRole("img", { name: /^Before the fix/ })).toBeVisible();
  await press(page, "Wait");
  await press(page, "Send failed records to a DLQ");
  await endsWith(page, "DLQ: that is right.");
  await expect(id(page, "outcome")).toBeInViewport();
  await expectAccessibleEverywhere(page);
  expect((await remembered(page)).missed).toEqual(["poison-pill"]);

  await page.getByRole("link", { name: "Next incident" }).click();
  await expect(page).toHaveURL(/incident=[1-9]\d*$/);
  await expect(page.locator(".answer")).toHaveCount(4);
});

test("a link with an unknown incident says so, and keeps the progress", async ({ page }) => {
  await visit(page, LINK);
  await id(page, "all-choices").click();
  await id(page, "cause-no-leader").click();
  for (const seed of ["12x", "99999999999"]) {
    await visit(page, `./#practice;incident=${seed}`);
    await expect(page.getByRole("alert")).toContainText(`There is no incident “${seed}”.`);
  }
  expect((await remembered(page)).missed).toEqual(["poison-pill"]);
  await page.getByRole("link", { name: "Start another incident" }).click();
  await expect(id(page, "alert")).toBeVisible();
});
