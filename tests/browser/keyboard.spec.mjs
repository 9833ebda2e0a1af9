// Who gets a key press: an input method, the focused control, or the page.

import { arrive, expect, id, pass, test, visit } from "./support.mjs";

const STAGE = "./#v1;scenario=stage;tab=keys";

const isPlaying = (page, is) => expect(id(page, "play")).toHaveAttribute("data-playing", String(is));

/** Returns the point at this share of a slider's track. */
async function pointOn(slider, share) {
  const { x, y, width, height } = await slider.boundingBox();
  return { x: x + 8 + share * (width - 16), y: y + height / 2 };
}

async function drag(page, slider) {
  const [from, to] = [await pointOn(slider, 0.05), await pointOn(slider, 0.75)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await page.mouse.up();
  await arrive(page);
}

/** Sends a key as another layout or an input method does, which Playwright's keyboard cannot. */
async function send(page, event) {
  const devtools = await page.context().newCDPSession(page);
  for (const type of ["rawKeyDown", "keyUp"]) await devtools.send("Input.dispatchKeyEvent", { type, ...event });
  await devtools.detach();
  await arrive(page);
}

test("after a drag of a slider, all keys belong to the page", async ({ page }) => {
  await visit(page, `${STAGE};present=on`);
  const slider = id(page, "rate-1");
  await drag(page, slider);
  const rate = await slider.inputValue();
  expect(Number(rate)).toBeGreaterThan(20);
  for (const key of ["PageDown", "ArrowRight", "ArrowUp", "ArrowDown"]) await page.keyboard.press(key);
  await expect(slider).toHaveValue(rate);
  await page.keyboard.press("3");
  await arrive(page);
  await expect(id(page, "salts")).not.toHaveText("1");
  await page.keyboard.press("Escape");
  await expect(page.locator(".slide")).toHaveCount(0);

  await drag(page, slider);
  await isPlaying(page, true);
  await page.keyboard.press("Space");
  await isPlaying(page, false);
});

test("a slider that is reached by keyboard keeps only its arrows", async ({ page }) => {
  await visit(page, STAGE);
  await id(page, "key-name-1").click();
  await page.keyboard.press("Tab");
  const slider = id(page, "rate-1");
  await expect(slider).toBeFocused();
  const rate = Number(await slider.inputValue());
  await page.keyboard.press("ArrowRight");
  await arrive(page);
  await page.keyboard.press("PageDown");
  await expect(slider).toHaveValue(String(rate + 1));
  await page.keyboard.press("Space");
  await isPlaying(page, false);
});

test("a name keeps the keys that type, and Enter or Escape gives them back", async ({ page }) => {
  await visit(page, STAGE);
  const name = id(page, "key-name-1");
  await name.click();
  await page.keyboard.type("taco 1p");
  await page.keyboard.press("Enter");
  await arrive(page);
  await page.keyboard.press("Space");
  await isPlaying(page, false);
  await name.click();
  await page.keyboard.type("dropped");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Space");
  await isPlaying(page, true);
  await expect(name).toHaveValue("taco 1p");
});

test("shortcuts work on a Russian and on a French keyboard", async ({ page }) => {
  const CTRL = 2;
  await visit(page, STAGE);
  await id(page, "partitions-more").click();
  await expect(id(page, "partitions")).toHaveText("4");
  await send(page, { key: "я", code: "KeyZ", modifiers: CTRL });
  await expect(id(page, "partitions")).toHaveText("3");
  await send(page, { key: "&", code: "Digit1" });
  await expect(id(page, "suggestion")).toHaveText("Salt it");
  // The French A is where the American Q is, and its Z is the American W.
  await send(page, { key: "z", code: "KeyW", modifiers: CTRL });
  await expect(id(page, "suggestion")).toHaveText("Make a key hot");
  await send(page, { key: "з", code: "KeyP" });
  await expect(page.locator(".slide")).toHaveCount(1);
});

test("Enter and Escape do nothing while an input method has them", async ({ page }) => {
  await visit(page, STAGE);
  const name = id(page, "key-name-1");
  await name.fill("注文");
  for (const key of ["Escape", "Enter"]) await send(page, { key, code: key, windowsVirtualKeyCode: 229 });
  await expect(name).toBeFocused();
  await expect(name).toHaveValue("注文");
  await expect(id(page, "undo")).toBeDisabled();
});

test("a cancelled touch ends its drag", async ({ page }) => {
  await visit(page, STAGE);
  const slider = id(page, "rate-1");
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints });
  await devtools.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await touch("touchStart", await pointOn(slider, 0.05));
  for (const share of [0.3, 0.6, 0.9]) await touch("touchMove", await pointOn(slider, share));
  await expect.poll(async () => Number(await slider.inputValue())).toBeGreaterThan(30);
  await touch("touchCancel");
  await devtools.send("Emulation.setTouchEmulationEnabled", { enabled: false });
  await devtools.detach();
  await pass(page, 0);

  const rate = await slider.inputValue();
  await id(page, "share").click();
  const link = await page.locator("dialog input[readonly]").first().inputValue();
  expect(link).toContain(`own.weights:${rate},`);
});
