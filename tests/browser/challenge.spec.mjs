// A challenge, and what a design that passes gets. mock.spec.mjs has a design that fails.

import { readFile } from "node:fs/promises";
import { add, choose, connect, openCard, press } from "./board.mjs";
import { arrive, expect, expectAccessibleEverywhere, id, test, unfold, visit } from "./support.mjs";

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return readFile(await download.path(), "utf8");
}

test("a click counter is built without All settings, passes, and can be saved", async ({ page }) => {
  await visit(page);
  await unfold(page);
  await page.getByRole("link", { name: /^Count the clicks on ads/ }).click();
  await arrive(page);
  await expect(id(page, "add-producers")).toHaveCount(0);
  await add(page, "consumers", "writers");
  await connect(page, "in", "clicks");
  await connect(page, "out", "billing");
  await choose(page, "consumers", 8);
  await openCard(page, "clicks");
  await choose(page, "partitions", 8);
  await choose(page, "replication.factor", 3);
  await choose(page, "min.insync.replicas", 2);
  await openCard(page, "producers of clicks");
  await choose(page, "key", "none");
  await openCard(page, "sink of writers");
  await choose(page, "sink.dedup", "is ignored: idempotent consumer");
  await openCard(page, "writers");
  await choose(page, "retry.poison", "goes to the DLQ at once");
  await id(page, "test-design").click();
  await expect(id(page, "verdict")).toHaveText("Your design passes 7 of 7");
  await expect(id(page, "sentences").getByRole("listitem")).toHaveCount(5);
  await expect(id(page, "sentences")).toContainText(/8 partitions.*I use no partition key/);
  await expect(id(page, "limits").getByTestId("watch").first()).toBeVisible();

  expect(await saved(page, "save-diagram")).toMatch(/<svg[\s\S]*writers/);
  expect(await saved(page, "save-design")).toContain('sink.dedup = "on"');
  await press(page, "export-design");
  await expect(page.getByRole("dialog")).toContainText("--topic clicks");
  await page.keyboard.press("Escape");
  const wide = page.viewportSize();
  await expectAccessibleEverywhere(page);

  await page.setViewportSize(wide);
  await openCard(page, "writers");
  await choose(page, "consumers", 7);
  await expect(id(page, "verdict")).toContainText("test it again");
});

test("a challenge keeps its design, and one that a link replaces stays among the files", async ({ page }) => {
  const CHALLENGE = "./#v1;scenario=ad-clicks";
  await visit(page, CHALLENGE);
  await add(page, "consumers", "writers");
  await page.goto("about:blank");
  await visit(page, CHALLENGE);
  await expect(id(page, "part-writers")).toBeVisible();

  await visit(page, `${CHALLENGE};partitions=5`);
  await expect(id(page, "part-writers")).toHaveCount(0);
  await add(page, "consumers", "others");
  await visit(page, CHALLENGE);
  await expect(id(page, "part-others")).toBeVisible();
  await visit(page, "./#");
  await page.getByText("ad-clicks-earlier-design.toml").first().click();
  await arrive(page);
  await expect(id(page, "part-writers")).toBeVisible();
});
