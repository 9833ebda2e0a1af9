// Links to lessons that were merged into others, and their marks on the start page.

import { readFileSync } from "node:fs";
import { expect, expectAccessible, id, test, visit } from "./support.mjs";

const moved = readFileSync(new URL("../../scenarios/moved.toml", import.meta.url), "utf8");
const [, old, lesson, step] = /^"?([\w-]+)"? = \["([\w-]+):(\d+)"/m.exec(moved);

test("an old link opens the step that took its place, and says what it has lost", async ({ page }) => {
  await visit(page, `./#v1;scenario=${old}`);
  await expect(id(page, "step-number")).toContainText(`Step ${step} of`);
  await expect(id(page, "problems")).toBeHidden();

  await visit(page, `./#v1;scenario=${old};acks=0;@1=crash:b1;at=2.000`);
  await expect(id(page, "problems")).toContainText(/was merged.*settings, actions and moment are left out/);
  await expect(id(page, "step-number")).toContainText(`Step ${step} of`);
  await expect(id(page, "changed")).toBeHidden();
  await expectAccessible(page);
});

test("a lesson is partly done if one of its old parts was done", async ({ page }) => {
  await page.addInitScript((old) => localStorage.setItem("partitura.done", `world-cup ${old}`), old);
  await visit(page);
  await expect(page.locator(`[data-lesson="${lesson}"]`)).toHaveAttribute("data-begun", "");
  await expect(page.locator("[data-done]")).toHaveAttribute("data-lesson", "world-cup");
});

test("a link from before a lesson was rebuilt opens it, and names the changes that no longer apply", async ({
  page,
}) => {
  for (const [link, problem] of [
    ["celebrity-ad;step=3;@19=key:salt:4:ad-1", "the salt for ad-1 has no effect"],
    ["kafka-in-one-picture;step=2;@5=crash:b3", /b3|broker 3/],
  ]) {
    await page.goto("about:blank");
    await visit(page, `./#v1;scenario=${link}`);
    await expect(id(page, "problems")).toContainText(problem);
    await expect(page.locator(".drawing-picture")).toBeVisible();
  }
});
