// The search. `crates/learn/handbook/tests/search.rs` has the tests of what it finds first.

import { expect, expectAccessibleEverywhere, id, phone, test, visit } from "./support.mjs";

const hits = (page, kind) => page.getByRole("list", { name: kind, exact: true }).getByRole("link");
const expectStatus = (page, text) => expect(id(page, "search-status")).toHaveText(text);

test("the texts are fetched on first use, and the keyboard leads from a typo to the lesson", async ({ page }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await visit(page);
  await page.keyboard.press("/");
  await expect(id(page, "search")).toBeFocused();
  expect(asked.filter((url) => /\.(md|json)$|retry-topics/.test(url))).toEqual([]);

  await page.keyboard.type("dead lettre");
  await expectStatus(page, /results for “dead letter”/);
  for (const kind of ["Glossary", "Flashcards", "Handbook"]) await expect(hits(page, kind).first()).toBeVisible();
  await expect(page.locator(".subjects")).toBeHidden();
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("ArrowDown");
  const best = page.locator(".search-groups").getByRole("link").first();
  await expect(best).toBeFocused();
  await expect(best).toBeInViewport();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/scenario=retry-topics/);
  await expect(id(page, "step-number")).toBeVisible();
});

test("in a lesson it is a dialog, from the menu or by its key", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, "./#v1;scenario=broker-dies");
  await id(page, "lessons").click();
  await page.getByRole("menuitem", { name: /^Search/ }).click();
  await expect(id(page, "search")).toBeFocused();
  await page.keyboard.type("salt");
  await expectStatus(page, /\d results/);
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Escape");
  await expect(id(page, "lessons")).toBeFocused();
  await expect(id(page, "search")).toHaveCount(0);

  await page.keyboard.press("/");
  await id(page, "search").fill("compaction");
  await hits(page, "Handbook").first().click();
  await expect(page.getByRole("heading", { name: "Compaction" })).toBeFocused();
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

test("what was typed before the app is searched, also if some texts do not arrive", async ({ page, complaints }) => {
  complaints.allow(/Failed to load/);
  let resolve;
  const isTyped = new Promise((done) => (resolve = done));
  await page.route(/\.wasm$/, (route) => isTyped.then(() => route.continue()));
  await page.route(/\.md$/, (route) => route.abort());
  await page.goto("./", { waitUntil: "commit" });
  await page.getByRole("searchbox").fill("ISR");
  resolve();
  await expectStatus(page, /Some texts did not arrive/);
  await expect(page.getByRole("searchbox")).toBeFocused();
  await expect(hits(page, "Lessons").first()).toContainText("ISR");
  await page.unroute(/\.md$/);
  await page.getByRole("button", { name: "Try again" }).click();
  await expectStatus(page, /^\d+ results\.$/);
  await expect(hits(page, "Handbook").first()).toBeVisible();
});

test("in the practice, what is typed into it answers no question", async ({ page }) => {
  await visit(page, "./#practice;question=tf-push");
  await expect(page.getByRole("button", { name: "False" })).toBeVisible();
  await id(page, "open-search").click();
  await expect(id(page, "search")).toBeFocused();
  await page.keyboard.type("offset");
  await expect(id(page, "search")).toHaveValue("offset");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/scenario=before-or-after/);
});
