// The panel Settings: its search, and the settings of a lesson.

import { arrive, expect, expectAccessibleInBothThemes, id, open, playUntil, test } from "./support.mjs";

test("the search finds a folded setting, and the keyboard changes it", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;at=4");
  const search = id(page, "setting-search");
  await expect(id(page, "setting-delete-retention-ms")).toHaveCount(0);
  await search.fill("tombstone stays");
  await expect(id(page, "found-settings")).toContainText("How long a tombstone stays");
  await expectAccessibleInBothThemes(page);
  await search.fill("delete ret");
  await search.press("Enter");
  await expect(id(page, "setting-delete-retention-ms")).toBeFocused();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("5000\n");
  await playUntil(page, (expect) => expect(page.url()).toContain("delete.retention.ms=5000"));

  await search.fill("lingr.ms");
  await expect(id(page, "found-settings")).toHaveText(/^No setting has “lingr.ms”.*Did you mean linger.ms\?$/);
  await search.press("Escape");
  await expect(search).toHaveValue("");
  await expect(id(page, "setting-brokers")).toBeVisible();
});

test("Try it yourself begins with the variants and the settings of the lesson", async ({ page }) => {
  await open(page, "./#v1;scenario=ticket-queue");
  const lesson = id(page, "lesson-settings");
  await expect(page.locator(".setting-group").first()).toContainText("This lesson");
  await expect(id(page, "setting-rate")).toHaveCount(1);
  await expect(id(lesson, "setting-rate")).toBeInViewport();
  const variant = id(lesson, "variant").first();
  await variant.click();
  await arrive(page);
  await expect(variant).toHaveAttribute("aria-pressed", "true");
  await expect(id(lesson, "variant-about")).toHaveText(await variant.getAttribute("title"));
  await id(page, "forget").click();
  await expect(variant).toHaveAttribute("aria-pressed", "false");
});
