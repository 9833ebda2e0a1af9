// The stage: the free mode with one picture, one headline and a few actions.

import { countControls } from "./controls.mjs";
import { measure } from "./slides.mjs";
import { arrive, expect, expectAccessibleEverywhere, id, phone, playUntil, test, visit } from "./support.mjs";

const FREE = "./#v1;scenario=empty-cluster;rate=20;processing.ms=8;room=flow";
const MAX_CONTROLS = 15;

/** The headlines after the keys 1 to 9. */
const HEADLINES = [
  /falls behind, because it gets the hot key anna/,
  /added consumer does not help/,
  /salt spreads anna/,
  /crashed, so broker \d now leads P0/,
  /has restarted, and is back in the ISR/,
  /poison pill blocks P0/,
  /retry topics lead the pill to the DLQ/,
  /bug is fixed, but the dead letter still waits/,
  /redrive copies the dead letter/,
];

const says = (page, text) => playUntil(page, (expect) => expect(id(page, "caption")).toContainText(text));

test("a teacher plays all subjects with the number keys, and the back of the room can read them", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await visit(page, FREE);
  await page.keyboard.press("p");
  for (const [index, headline] of HEADLINES.entries()) {
    await playUntil(page, (expect) => expect(id(page, `preset-${index + 1}`)).toBeVisible());
    await page.keyboard.press(String(index + 1));
    await says(page, headline);
    const { minSize, cut } = await measure(page);
    expect([minSize >= 18, cut], `key ${index + 1}: ${minSize} px`).toEqual([true, []]);
  }
  expect((await id(page, "lane-0").boundingBox()).height, "height of a partition").toBeGreaterThan(30);
});

test("the stage has few controls, offers each remedy after its trouble, and gives no election away", async ({
  page,
}) => {
  await visit(page, FREE);
  const offered = page.locator(".presets button");
  await expect(offered).toHaveText(["Make a key hot", "Add a consumer", "Crash the leader", "Send a poison pill"]);
  for (const key of ["9", "1", "6", "4"]) {
    await page.keyboard.press(key);
    await arrive(page);
  }
  await expect(offered).toHaveText([
    "Add a consumer",
    "Salt it",
    "Crash another",
    "Restart the broker",
    "Add retry topics",
    "Fix the bug",
  ]);
  await playUntil(page, (expect) => expect(id(page, "ahead")).toHaveText("Skip ahead"));
  await expect(page.locator(".page")).toHaveAttribute("data-view", "brokers");
  expect(await page.evaluate(countControls)).toBeLessThanOrEqual(MAX_CONTROLS);
  await expectAccessibleEverywhere(page);
  for (const button of await offered.all()) await expect(button).toBeInViewport({ ratio: 1 });

  await id(page, "undo").click();
  await expect(page.locator(".page")).toHaveAttribute("data-view", "flow");
});

test("a second crash ends the controllers' majority", async ({ page }) => {
  await visit(page, FREE);
  await page.keyboard.press("4");
  await says(page, "now leads P0");
  await page.keyboard.press("4");
  await says(page, "so the controllers lost their majority, and P0 gets no new leader");
  await expect(id(page, "preset-4")).toHaveCount(0);
  await expect(page.locator(".page")).toHaveAttribute("data-view", "brokers");
});

test("the workbench is one press away, and that is remembered", async ({ page }) => {
  const tools = ["view-system", "fold-panel", "scrubber", "compare", "more"].map((name) => id(page, name));
  await visit(page, FREE);
  for (const tool of tools) await expect(tool).toHaveCount(0);
  await id(page, "workbench").click();
  await page.reload();
  for (const tool of tools) await expect(tool).toHaveCount(1);
  await id(page, "workbench").click();
  await expect(id(page, "scrubber")).toHaveCount(0);
});

test("Try it yourself opens the stage on the lesson's run", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, "./#v1;scenario=hot-partition;step=4");
  await id(page, "lab").click();
  await expect(id(page, "settings")).toHaveCount(0);
  await page.getByRole("button", { name: "Salt it" }).click();
  await says(page, "The salt spreads book");
  await id(page, "lesson").click();
  await expect(id(page, "question")).toBeVisible();
});
