// Lesson files of earlier versions, which use things that no longer exist.

import { fileURLToPath } from "node:url";
import { press } from "./handouts.mjs";
import { arrive, expect, id, test, visit } from "./support.mjs";

const sample = (name) => fileURLToPath(new URL(`../compat/older/${name}`, import.meta.url));

test("an older file opens and says what is left out, and so does its link", async ({ page }) => {
  const notice = page.getByText('line 57, column 3: the action "crash:w2" is left out');
  await visit(page, "./#v1;scenario=empty-cluster");
  await id(page, "file").setInputFiles(sample("queue-or-stream.toml"));
  await expect(id(page, "step-number")).toContainText("Step 1");
  await expect(notice).toBeVisible();

  await expect(page).toHaveURL(/#v1z;/);
  await page.reload();
  await expect(notice).toBeVisible();
});

test("the editor opens an older file and says what is left out", async ({ page }) => {
  const editor = page.getByRole("region", { name: "Editor" });
  await visit(page);
  await press(page, "Write a lesson");
  await expect(editor).toBeVisible();
  await arrive(page);
  await editor.locator("[type=file]").setInputFiles(sample("controllers.toml"));
  await expect(editor).toContainText('Line 103: the detail "zookeeper" is left out');
});
