// The handbook in the page. `crates/learn/handbook/tests/handbook.rs` checks each link and each moment.

import { expect, expectAccessible, expectAccessibleEverywhere, test, visit } from "./support.mjs";

const link = (page, name) => page.getByRole("link", { name });
const heading = (page, name) => page.getByRole("heading", { name });

test("a chapter has tables, links to other chapters, and an address for each heading", async ({ page }) => {
  await visit(page);
  await link(page, /^Handbook/).click();
  await expect(heading(page, "The handbook")).toBeFocused();
  await expectAccessible(page);
  await link(page, "Other clients").click();
  await expect(page.getByRole("table").first()).toBeVisible();
  await expectAccessibleEverywhere(page);

  await page.locator('a[href="#handbook;chapter=failures;heading=a-clean-stop"]').click();
  await expect(heading(page, "A clean stop")).toBeInViewport();
  await page.reload();
  await expect(heading(page, "A clean stop")).toBeFocused();
  await expect(heading(page, "A clean stop")).toBeInViewport();
  await link(page, "Next chapter").click();
  await expect(heading(page, "Keys and partitions")).toBeInViewport();
});

test("a wrong address and a missing file are explained", async ({ page, complaints }) => {
  complaints.allow(/Failed to load/);
  await visit(page, "./#handbook;chapter=../nothing");
  await expect(page.getByRole("alert")).toContainText("There is no chapter “../nothing”");
  await page.route(/log\.md$/, (route) => route.abort());
  await link(page, "What a log keeps").click();
  await expect(page.getByRole("alert")).toContainText("did not arrive");
  await page.unroute(/log\.md$/);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(heading(page, "What a log keeps")).toBeVisible();
});
