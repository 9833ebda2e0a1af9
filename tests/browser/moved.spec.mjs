// The marks on the start page for lessons that were merged into others. `crates/sim/run/src/plan/link/upgrade/moved.rs` tests their links.

import { readFileSync } from "node:fs";
import { expect, test, visit } from "./support.mjs";

const moved = readFileSync(new URL("../../scenarios/moved.toml", import.meta.url), "utf8");
const [, old, lesson] = /^"?([\w-]+)"? = \["([\w-]+):\d+"/m.exec(moved);

test("a lesson is partly done if one of its old parts was done", async ({ page }) => {
  await page.addInitScript((old) => localStorage.setItem("partitura.done", `world-cup ${old}`), old);
  await visit(page);
  await expect(page.locator(`[data-lesson="${lesson}"]`)).toHaveAttribute("data-begun", "");
  await expect(page.locator("[data-done]")).toHaveAttribute("data-lesson", "world-cup");
});
