// The start page: its text, its choices, and that it can be read before the app has arrived.

import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { paintedTexts } from "./canvas.mjs";
import {
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  id,
  phone,
  playUntil,
  pressNext,
  test,
  unfold,
  visit,
} from "./support.mjs";
import { smoke } from "./tags.mjs";

const question = (page, name) => page.getByRole("link", { name });

for (const viewport of [{ width: 1280, height: 720 }, phone]) {
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    test.use({ viewport });

    test(
      "the page explains itself, and lists questions by subject",
      viewport === phone ? {} : smoke,
      async ({ page }) => {
        await visit(page);
        await expect(page.getByRole("heading", { level: 1 })).toHaveText(
          "See how Kafka works, and what happens when it breaks.",
        );
        await expect(page.getByRole("heading", { level: 1 })).toBeInViewport();
        const diagrams = page.getByRole("region", { name: "Diagrams" }).locator("a svg");
        await expect(diagrams).toHaveCount(6);
        // A phone has two rows of them, and shows the first.
        for (const diagram of (await diagrams.all()).slice(0, viewport === phone ? 3 : 6))
          await expect(diagram).toBeInViewport({ ratio: 0.9 });
        for (const part of [
          page.locator("#live"),
          page.getByLabel("Search").first(),
          question(page, "Interview tomorrow?"),
        ])
          await expect(part).toBeInViewport({ ratio: 0.99 });
        await expect(page.locator(".subjects h3").first()).toHaveText("The basics");
        if (viewport === phone) {
          expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(
            4 * phone.height,
          );
          await expect(page.getByText(/^A simulated Kafka 4\.4 cluster/)).toBeInViewport();
        }
        await unfold(page);
        const failover = question(page, "What happens when a leader dies?");
        await expect(failover).toContainText(/Leader failover · junior · \d min/);
        await expectNothingSticksOut(page);
        const below = await page.evaluate(
          () => document.documentElement.scrollHeight - document.getElementById("start").offsetHeight,
        );
        expect(below, "empty space at the end of the page").toBeLessThanOrEqual(1);
        await expectAccessible(page);
      },
    );
  });
}

test("the page can be read before the app arrives, after less than 80 KB", async ({ page }) => {
  const bodies = [];
  page.on("response", (response) => {
    const { pathname } = new URL(response.url());
    if (!/app|svg/.test(pathname)) bodies.push(response.body());
  });
  // Files that are loaded after the text never arrive in this test.
  const late = /\/(?!boot-)[\w-]+\.(wasm|js|css)$/;
  await page.route(late, () => {});
  await page.goto("./", { waitUntil: "commit" });
  await expect(question(page, "New to Kafka?")).toBeVisible();
  await expect(page.locator("#live")).toContainText("book");
  const bytes = Buffer.concat(await Promise.all(bodies)).length;
  expect(bytes).toBeLessThan(80_000);
  expect(bytes).toBeGreaterThan(5_000);
});

test("a visitor makes a key hot in the picture, and salts it", async ({ page }) => {
  await visit(page);
  const caption = page.locator(".live-caption.moving");
  const picture = async () => (await paintedTexts(page, ".live-picture.moving")).join();
  await page.getByRole("button", { name: "Make a key hot" }).click();
  await playUntil(page, (expect) => expect(caption).toHaveClass(/bad/));
  expect(await picture()).not.toContain("#0");
  await page.getByRole("button", { name: "Salt it" }).click();
  await playUntil(page, async (expect) => expect(await picture()).toContain("#0"));
  await playUntil(page, (expect) => expect(caption).toHaveClass(/good/));
  await expect(page.locator("svg.live-picture")).toBeHidden();
});

test("an open lesson can be continued, and a finished one has a mark", async ({ page }) => {
  await visit(page);
  await unfold(page);
  await expect(page.locator("#continue")).toBeHidden();
  await question(page, "What happens when a leader dies?").click();
  await expect(id(page, "situation")).toHaveText("One order, three replicas");
  await expect(page.locator("#start")).toBeHidden();

  await id(page, "home").click();
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await expect(page.locator("#continue")).toHaveText("Continue: What happens when a leader dies?");
  await page.locator("#continue").click();
  for (let step = 1; step <= 6; step++) await pressNext(page);
  await expect(id(page, "remember").getByRole("listitem")).toHaveCount(3);
  await id(page, "home").click();
  await expect(question(page, "What happens when a leader dies?")).toHaveAttribute("data-done", "");
  await expect(page.locator("#continue")).toHaveText("Continue: How do retry topics and dead letters work?");
});

test("no dialog blocks the start page unseen", async ({ page }) => {
  await visit(page);
  await unfold(page);
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Legend" })).toBeVisible();
  await page.keyboard.press("Escape");

  await question(page, "Do more consumers make a group faster?").click();
  await page.getByTestId("share").click();
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.goBack();
  await expect(page.locator("dialog[open]")).toHaveCount(0);
  await question(page, "How long is data kept?").click();
  await expect(page.locator(".lesson-top")).toContainText("How long is data kept?");
});

test("the calculator opens from the start page, more than once", async ({ page }) => {
  await visit(page);
  await unfold(page);
  for (let time = 0; time < 2; time++) {
    await question(page, "Size a cluster").click();
    await expect(page.getByRole("dialog", { name: "How big a cluster?" })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(page).not.toHaveURL(/calculator/);
  }
  await visit(page, "./#calculator");
  await question(page, "Play it").click();
  await expect(page.locator(".page")).toBeVisible();
});

test("a file can be opened from the start page and shared, and an invalid one is explained", async ({ page }) => {
  const file = (text) => ({ name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  const text = await readFile(fileURLToPath(new URL("../../scenarios/said-twice.toml", import.meta.url)), "utf8");
  await visit(page);
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: "Open a file" }).click(),
  ]);
  await chooser.setFiles(file("format = 1\nid = 7"));
  await expect(id(page, "problems")).toContainText("line 2, column 6");
  await id(page, "file").setInputFiles(file(text));
  await frames(page);
  await expect(page.locator("#start")).toBeHidden();
  await expect(id(page, "step-number")).toContainText(/step 1/i);
  await id(page, "share").click();
  await expect(page.getByLabel("Link", { exact: true })).toHaveValue(/where\/#v1z;/);
});
