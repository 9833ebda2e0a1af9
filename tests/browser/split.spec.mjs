// A slow first visit, which starts on the first of the app's two modules.

import { takeFirstSteps } from "./first-steps.mjs";
import { press } from "./lessons.mjs";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  id,
  pass,
  phone,
  playUntil,
  switchOn,
  test,
  unfold,
} from "./support.mjs";

test.use({ hasLessonTools: false });

const [FIRST, REST] = [/_first\.wasm$/, /_rest\.wasm$/];
const STAGE = "./#v1;scenario=stage;tab=keys";
const waiting = (page) => page.getByRole("dialog", { name: "Loading" });

/** Delays the requests for a file. Returns the function that lets them through. */
async function hold(page, file) {
  const { promise, resolve } = Promise.withResolvers();
  await page.route(file, (route) => promise.then(() => route.fallback()));
  return resolve;
}

/** Opens an address over a slow connection. Returns the function that lets the second module arrive. */
async function visitSlowly(page, address) {
  const [releaseFirst, releaseRest] = [await hold(page, FIRST), await hold(page, REST)];
  await page.goto(address, { waitUntil: "domcontentloaded" });
  await pass(page, 10_000);
  await page.evaluate(() => (globalThis.isFirstLoad = true));
  releaseFirst();
  return releaseRest;
}

async function startEarly(page, address) {
  const releaseRest = await visitSlowly(page, address);
  await expect(page.locator("#loading")).toHaveCount(0);
  await arrive(page);
  return releaseRest;
}

const isFirstLoad = (page) => page.evaluate(() => Boolean(globalThis.isFirstLoad));

// The build's profile has other sizes, and other answers in these themes. It plays the stage at this pace, too.
for (const [viewport, colorScheme, turn] of [
  [{ width: 375, height: 640 }, "light", 1],
  [{ width: 1440, height: 900 }, "dark", 0],
]) {
  test(`the story and the stage need only the first module, ${viewport.width} px wide, ${colorScheme}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await startEarly(page, "./");
    await takeFirstSteps(page, { turn, frames: 3 });
    await expect(id(page, "tab-retries")).toHaveAttribute("aria-pressed", "true");
    expect(await waiting(page).count()).toBe(0);
  });
}

const openLink = (name) => async (page) => {
  await unfold(page);
  await page.getByRole("link", { name }).first().click();
};
for (const [what, address, open, place] of [
  ["the workbench", STAGE, (page) => id(page, "workbench").click(), "[data-testid=view-system]"],
  ["the console", "./", openLink(/^Console/), ".console"],
  ["another lesson", "./", openLink("Do more consumers make a group faster?"), ".lesson-top:has-text('group faster')"],
  ["a typed address", STAGE, (page) => page.goto("./#v1;scenario=one-owner"), ".lesson-top:has-text('group faster')"],
  ["a field", STAGE, (page) => id(page, "topic-name").click(), "[data-testid=topic-name]:focus"],
]) {
  test(`${what} waits for the second module, and then opens`, async ({ page }) => {
    const releaseRest = await startEarly(page, address);
    await open(page);
    await expect(waiting(page).getByRole("progressbar")).toBeVisible();
    releaseRest();
    await playUntil(page, (expect) => expect(page.locator(place)).toBeVisible());
    expect([await isFirstLoad(page), await waiting(page).count()]).toEqual([true, 0]);
  });
}

test("Cancel returns to the stage, which then stays", async ({ page }) => {
  await page.setViewportSize(phone);
  const releaseRest = await startEarly(page, STAGE);
  await id(page, "workbench").click();
  await expectAccessibleEverywhere(page);
  await waiting(page).getByRole("button", { name: "Cancel" }).click();
  await id(page, "suggestion").click();
  releaseRest();
  await expect(page.locator(".awaits-rest")).toHaveCount(0);
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("hot key book"));
});

test("a call that comes too early reloads once, at the same place and without a crash", async ({ page }) => {
  const releaseRest = await startEarly(page, "./#v1;scenario=hot-partition;step=4");
  await press(page, "answer-1");
  await arrive(page);
  // Nothing holds this event back, and no first visit prints.
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(waiting(page)).toBeVisible();
  await expect(id(page, "panic")).toHaveCount(0);
  await Promise.all([page.waitForEvent("load"), releaseRest()]);
  await playUntil(page, (expect) => expect(page.getByText("Trying: Add consumers").first()).toBeVisible());
  await expect(id(page, "step-number")).toContainText("Step 4");
});

for (const [times, outcome] of [
  [1, "is loaded again"],
  [2, "twice leads to a reload, which finds a new release"],
]) {
  test(`a second module that fails ${outcome}`, async ({ page, complaints }) => {
    complaints.allow(/404/);
    await page.route(REST, (route) => route.fulfill({ status: 404 }), { times });
    (await startEarly(page, "./"))();
    await openLink(/^Console/)(page);
    await expect(waiting(page)).toContainText("did not arrive");
    const reloaded = times === 2 && page.waitForEvent("load");
    await Promise.all([reloaded, waiting(page).getByRole("button", { name: "Try again" }).click()]);
    await playUntil(page, (expect) => expect(page.locator(".console")).toBeVisible());
    expect(await isFirstLoad(page)).toBe(times === 1);
  });
}

for (const [who, address, isReturning] of [
  ["a returning visitor", STAGE, true],
  ["a link to another lesson", "./#v1;scenario=one-owner", false],
]) {
  test(`${who} waits for both modules`, async ({ page }) => {
    if (isReturning) await page.addInitScript(switchOn, "lesson-tools");
    const first = page.waitForEvent("requestfinished", (request) => FIRST.test(request.url()));
    const releaseRest = await visitSlowly(page, address);
    await first;
    await arrive(page);
    await expect(page.locator("#loading")).toHaveCount(1);
    releaseRest();
    await playUntil(page, (expect) => expect(id(page, "caption")).toBeVisible());
    await expect(page.locator(".awaits-rest")).toHaveCount(0);
  });
}
