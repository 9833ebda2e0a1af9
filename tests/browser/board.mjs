// What a person does on the board.

import { arrive, expect, id, pass } from "./support.mjs";

export const card = (page) => id(page, "part-card");

/** Presses a button, and waits until the run is played again. */
export async function press(page, name) {
  await id(page, name).click();
  await arrive(page);
}

/** Opens the card of a part. Its heading is the one place that no row covers. */
export async function openCard(page, name) {
  if (await card(page).isVisible()) await press(page, "close-card");
  await pass(page, 500);
  await arrive(page);
  await id(page, `part-${name}`).click({ position: { x: 20, y: 12 } });
  await arrive(page);
  await expectDocked(page);
}

/** Fails if the card covers a part of the map's room. */
export async function expectDocked(page) {
  const [own, map] = [await card(page).boundingBox(), await id(page, "system").boundingBox()];
  expect(Math.max(own.x - map.x - map.width, own.y - map.y - map.height)).toBeGreaterThan(-1);
}

/** Adds a part of that kind, and types its name. */
export async function add(page, kind, name) {
  if (await card(page).isVisible()) await press(page, "close-card");
  await press(page, `add-${kind}`);
  await expect(id(page, "part-name")).toBeFocused();
  await page.keyboard.type(name);
  await page.keyboard.press("Enter");
  await arrive(page);
  await expect(card(page)).toHaveAccessibleName(new RegExp(`^${name},`));
}

/** Connects the open part on its side `in` or `out`. */
export async function connect(page, side, name) {
  await press(page, `connect-${side}`);
  if (await id(page, "cancel-connect").isVisible()) await press(page, `offer-${name}`);
  await expect(card(page).locator(".board-chip", { hasText: name })).toBeVisible();
}

/** Makes a choice of the open part: a number, or the label of an option. */
export async function choose(page, setting, value) {
  const field = card(page).locator(`[data-field="${setting}"]`);
  if (typeof value === "number") {
    await field.fill(String(value));
    await field.press("Enter");
  } else {
    await field.selectOption({ label: value });
  }
  await arrive(page);
}
