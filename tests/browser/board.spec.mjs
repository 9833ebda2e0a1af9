// The board of the free mode: adding, naming, connecting and removing parts, by mouse, keyboard and touch.

import { add, card, choose, expectDocked, openCard, press } from "./board.mjs";
import {
  arrive,
  expect,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  id,
  pass,
  phone,
  test,
  visit,
} from "./support.mjs";

const FREE = "./#v1;scenario=empty-cluster;rate=20;room=system";

test("what cannot be connected or changed says why, a click in the map connects, and a change can be undone", async ({
  page,
}) => {
  await visit(page, `${FREE};more.groups=audit:1`);
  await add(page, "database", "rows");
  await press(page, "connect-in");
  await expect(id(page, "offer-events")).toContainText("A database does not read Kafka");
  await expect(id(page, "offer-events")).toHaveAttribute("aria-disabled", "true");
  await expectAccessibleInBothThemes(page);
  await pass(page, 500);
  await arrive(page);
  await id(page, "part-app").dispatchEvent("click");
  await arrive(page);
  await expect(id(page, "cut-app")).toBeVisible();
  await expect(id(page, "part-sink of app")).toBeVisible();

  await openCard(page, "events");
  await choose(page, "replication.factor", 9);
  await expect(id(page, "card-problem")).toContainText("brokers");
  await id(page, "part-name").fill("app");
  await id(page, "part-name").press("Enter");
  await expect(id(page, "card-problem")).toHaveText("Another part is called “app”.");
  await openCard(page, "app");
  await press(page, "remove-part");
  await expect(id(page, "part-app")).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await arrive(page);
  await expect(id(page, "part-app")).toBeVisible();
});

test("the keyboard alone adds a part, connects it, and returns to where it was", async ({ page }) => {
  await visit(page, FREE);
  await id(page, "add-consumers").press("Enter");
  await arrive(page);
  await expect(id(page, "part-name")).toBeFocused();
  // Only one topic fits, so there is nothing to choose.
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await arrive(page);
  await expect(id(page, "cut-events")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(id(page, "add-consumers")).toBeFocused();
  await id(page, "part-events").press("Enter");
  await arrive(page);
  await press(page, "part-settings");
  await expect(id(page, "setting-search")).toBeFocused();
});

test.describe("on a phone", () => {
  test.use({ viewport: phone, hasTouch: true });

  test("a tap opens the card of a part, and its choices fit", async ({ page }) => {
    await visit(page, FREE);
    await id(page, "part-events").tap({ position: { x: 20, y: 12 } });
    await arrive(page);
    await id(page, "more-partitions").tap();
    await arrive(page);
    await expect(card(page).locator('[data-field="partitions"]')).toHaveValue("4");
    await expectDocked(page);
    await expect(card(page)).toBeInViewport({ ratio: 1 });
    await expectNothingSticksOut(page);
  });
});
