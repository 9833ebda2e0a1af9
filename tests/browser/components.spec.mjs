// The components that the tables share: a change in one place reaches each of them.

import { expect, open, test } from "./support.mjs";

/** Changes the rule of `RecordChip`, as an edit of its style sheet would. */
function makeChipsSquare() {
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  rules.find((rule) => rule.selectorText === ".record-chip").style.setProperty("--corner", "0px");
}

/** The different radii of the corners of these elements. */
const cornersOf = (chips) =>
  chips.evaluateAll((all) => [...new Set(all.map((one) => getComputedStyle(one).borderRadius))]);

for (const [name, selector, link] of [
  ["Queue", "[data-testid=queues]", "scenario=queue-or-stream;room=queue;at=5.000"],
  ["Retries", "[data-testid=retries]", "scenario=retry-topics;room=retries;at=12.000"],
  ["Keys", "[data-testid=keys-view]", "scenario=world-cup;room=keys"],
  ["Read", "[data-testid=reading]", "scenario=world-cup;at=9.000"],
]) {
  test(`one rule gives the records of ${name} their shape`, async ({ page }) => {
    await open(page, `./#v1;${link}`);
    if (name === "Read") await page.getByRole("tab", { name }).click();
    const chips = page.locator(`${selector} .record-chip`);
    await expect(chips.last()).toBeVisible();
    expect(await cornersOf(chips)).not.toContain("0px");
    await page.evaluate(makeChipsSquare);
    expect(await cornersOf(chips)).toEqual(["0px"]);
  });
}
