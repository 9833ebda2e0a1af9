// The page while a browser translates it.

import { CORE_LESSONS, press } from "./lessons.mjs";
import { expect, frames, id, playUntil, test, visit } from "./support.mjs";

test.use({ hasLessonTools: false });

/** Runs in the page. Puts two <font> elements in place of each text, as Chrome does. The translation has «quotes». */
function translate() {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts) {
    if (!/[a-z]{2}/i.test(text.data) || text.parentElement.closest("script, style, font, [translate=no]")) continue;
    const outer = document.createElement("font");
    outer.appendChild(document.createElement("font")).textContent = `«${text.data}»`;
    outer.original = text;
    outer.originalText = text.data;
    text.parentNode.insertBefore(outer, text);
    text.remove();
  }
}

/** Runs in the page. Does what "Show original" does, with the old text nodes or with copies of them. */
function showOriginal(hasCopies) {
  for (const outer of document.querySelectorAll(":not(font) > font")) {
    outer.replaceWith(hasCopies ? outer.originalText : outer.original);
  }
}

const textOf = async (page) => (await page.locator("#app").textContent()).replace(/[«»]/g, "");

/** Returns the page's text after each of the steps, which `play` reports by calling its argument. */
async function textsOf(page, address, isTranslated, play) {
  const texts = [];
  await page.goto("about:blank");
  await visit(page, address);
  await play(async () => {
    await frames(page, 2);
    texts.push(await textOf(page));
    if (isTranslated) await page.evaluate(translate);
    expect(await textOf(page)).toBe(texts.at(-1));
  });
  if (isTranslated) await expect(id(page, "caption")).toContainText("«");
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
  return texts;
}

for (const lesson of CORE_LESSONS) {
  test(`translated, ${lesson} has the same texts at each step`, async ({ page }) => {
    const play = async (look) => {
      for (let step = 1; (await id(page, "remember").count()) === 0; step++) {
        await expect(id(page, "step-number")).toContainText(`Step ${step}`);
        await look();
        await press(page, "answer-1", "play-clip", "answer-check", "show-me");
        await look();
        await press(page, "finish-clip");
        await look();
        await press(page, "show-me", "finish-clip", "next");
        await frames(page, 15);
      }
      await look();
    };
    const address = `./#v1;scenario=${lesson}`;
    const plain = await textsOf(page, address, false, play);
    expect(await textsOf(page, address, true, play)).toEqual(plain);
  });
}

test("a translated stage follows its run, and keeps its keys and commands", async ({ page }) => {
  await visit(page, "./#v1;scenario=stage;room=flow");
  const headlines = [/falls behind/, /does not help/, /now go to/, /now leads/, /still leads/, /poison pill/];
  for (const [index, headline] of headlines.entries()) {
    await page.keyboard.press(String(index + 1));
    await playUntil(page, async (expect) => {
      await page.evaluate(translate);
      await expect(id(page, "caption")).toContainText(headline);
    });
    if (index === 0) await expect(id(page, "caption")).toContainText("hot key »book");
  }
  await expect(id(page, "caption")).toContainText("«");

  await visit(page, "./#console");
  await page.getByLabel("Command", { exact: true }).fill("echo hello");
  await page.keyboard.press("Enter");
  await playUntil(page, (expect) => expect(page.getByRole("log")).toContainText("hello"));
  await page.evaluate(translate);
  await expect(page.getByRole("log")).not.toContainText("«");
  await expect(page.getByLabel("Command", { exact: true })).toHaveAttribute("autocorrect", "off");
});

for (const hasCopies of [false, true]) {
  test(`Show original brings back each text once, ${hasCopies ? "from copies" : "in its node"}`, async ({ page }) => {
    await visit(page, "./#v1;scenario=broker-dies");
    const before = await page.locator("#app").textContent();
    await page.evaluate(translate);
    await page.evaluate(showOriginal, hasCopies);
    expect(await page.locator("#app").textContent()).toBe(before);
    await press(page, "play-clip", "finish-clip", "next");
    await expect(id(page, "step-number")).toContainText("Step 2");
  });
}
