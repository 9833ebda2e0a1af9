// The panel Settings: its search, the settings of a lesson, and the fields for keys.

import { arrive, expect, expectAccessibleInBothThemes, id, open, pause, playUntil, test, visit } from "./support.mjs";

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
  await expect(id(page, "setting-partitions")).toBeVisible();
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

test("a key rule is selected and edited, and pasted keys become the keys of the records", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;rate=200;at=12.000");
  await pause(page);
  const rule = id(page, "setting-key");
  await rule.selectOption({ label: "salted" });
  await expect(id(page, "setting-key-text")).toHaveValue("salt:8");
  await id(page, "setting-key-text").fill("salt:nonsense");
  await id(page, "setting-key-text").press("Enter");
  await expect(page.locator("#setting-key-problem")).toContainText("salt:8");
  await id(page, "setting-key-text").fill("salt:4");
  await id(page, "setting-key-text").press("Enter");
  await expect(page.locator("#setting-key-problem")).toHaveCount(0);
  await rule.selectOption({ label: "the subject" });
  await expect(id(page, "setting-key-text")).toHaveCount(0);

  await id(page, "own-keys").fill("anna\nbert\n\ncarla\ndora\nanna");
  await expect(id(page, "own-keys-count")).toContainText("4");
  await id(page, "own-keys-use").click();
  await page.keyboard.press("Escape");
  await playUntil(page, (expect) => expect(page.url()).toContain("anna"));
});

const POINTING_LESSON = `format = 1
id = "own"
title = "Own"
summary = "One step."
until = 20
[settings]
consumers = 4
rate = 100
own.keys = ["a", "b", "c"]
[[step]]
at = 8
title = "Look there"
text = "There."
highlight = ["setting max.poll.records"]
`;

test("a setting that a step points at is scrolled into view", async ({ page }) => {
  await visit(page, "./#v1;scenario=empty-cluster");
  await id(page, "file").setInputFiles({
    name: "own.toml",
    mimeType: "text/plain",
    buffer: Buffer.from(POINTING_LESSON),
  });
  await arrive(page);
  const row = page.locator(".setting.pointed");
  await expect(row).toContainText("max.poll.records");
  await expect(row).toBeInViewport({ ratio: 0.9 });
  expect(await page.evaluate(() => document.scrollingElement.scrollTop)).toBe(0);
});
