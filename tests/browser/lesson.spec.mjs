// A lesson has a question, a guess, an event and an answer. The lesson pauses when the user changes the run.

import { paintedTexts } from "./canvas.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  id,
  phone,
  playUntil,
  test,
  visit,
} from "./support.mjs";

const LEADER_DIES = "./#v1;scenario=broker-dies";
const sizes = [
  [1440, 900],
  [1280, 720],
  [390, 664],
];

test("a step asks a question, shows the event, and then tells whether the guess was right", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, `${LEADER_DIES};step=4`);
  await expect(id(page, "question")).toContainText("Who will lead P0?");
  await expect(page.locator("body")).not.toContainText("A new leader after nine seconds");
  await expect(id(page, "figure")).toHaveCount(0);
  await expect(id(page, "caption")).toHaveText("What happens next?");
  for (const answer of ["answer-1", "answer-2"]) await expect(id(page, answer)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  await id(page, "answer-1").click();
  await expect(id(page, "watch")).toBeVisible();
  await expect(page.locator("body")).not.toContainText("A new leader after nine seconds");
  await expect(page.locator("body")).not.toContainText("No one, until");

  await playUntil(page, (expect) => expect(id(page, "figure")).toHaveText(/Leader, says the controller\s*broker 3$/));
  await playUntil(page, (expect) => expect(id(page, "fast-forward")).toBeVisible());
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("Broker 1 becomes the leader"));
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("You said “No one"));
  await expect(id(page, "step-title")).toHaveText("A new leader after nine seconds");
  await expect(id(page, "verdict")).toContainText("A follower from the ISR");
  await expect(id(page, "figure")).toHaveText(/Leader, says the controller\s*broker 1$/);
  await expectAccessible(page);
  await expectNothingSticksOut(page);

  await id(page, "watch-again").click();
  await frames(page, 4);
  await expect(id(page, "caption")).toContainText("Writes wait");
});

test("a lesson shows settings, seed and further marks only on request, and the legend follows", async ({ page }) => {
  const mark = (name) => id(page, "help-dialog").locator("dd", { hasText: name });
  await visit(page, LEADER_DIES);
  for (const name of ["seed", "digest", "events", "setting-brokers", "panel-tab-0"])
    await expect(id(page, name)).toHaveCount(0);
  await id(page, "help").click();
  await expect(mark("The leader. ")).toBeVisible();
  for (const other of ["high watermark", "coordinator", "committed offset"]) await expect(mark(other)).toBeHidden();
  await expectAccessible(page);
  await page.keyboard.press("Escape");
  for (const name of ["lab", "workbench"]) await id(page, name).click();
  await arrive(page);
  await id(page, "help").click();
  await expect(mark("committed offset")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(id(page, "seed")).toBeHidden();
  await id(page, "run-details").click();
  for (const name of ["seed", "digest", "events"]) await expect(id(page, name)).toBeVisible();
  await id(page, "lesson").click();
  await expect(id(page, "seed")).toHaveCount(0);
  await expect(id(page, "situation")).toBeVisible();
});

/** Runs the same check at each window size. */
async function atEachSize(page, check) {
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await frames(page, 2);
    await check();
  }
}

test("a recorded lesson shows its results on real Kafka", async ({ page }) => {
  await visit(page, `${LEADER_DIES};step=1`);
  for (const name of ["play-clip", "finish-clip"]) await id(page, name).click();
  await id(page, "step-why").locator("summary").press("Enter");
  const table = id(page, "recorded");
  await expect(table.getByRole("columnheader")).toHaveText(["The whole lesson", "Simulated", "On Kafka 4.4.0"]);
  const slowestAck = table.getByRole("row", { name: /Slowest acknowledgement/ });
  await expect(slowestAck.getByRole("cell")).toHaveText([/^[\d.]+\ss$/, /^[\d.]+\ss$/]);
  await expectAccessible(page);
});

test("the wait for the answer can be skipped, and reduced motion has none", async ({ page }) => {
  await visit(page, `${LEADER_DIES};step=4`);
  await id(page, "answer-1").click();
  await id(page, "finish-clip").click();
  await expect(id(page, "verdict")).toContainText("A follower from the ISR");
  await page.keyboard.press("Control+z");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await id(page, "answer-1").click();
  await expect(id(page, "verdict")).toContainText("A follower from the ISR");
});

test("a change of the run holds back the lesson's own events, and the lesson can be resumed", async ({ page }) => {
  // Without the change, broker 3 would crash at 6 s.
  await visit(page, LEADER_DIES);
  await id(page, "broker-B2").click({ position: { x: 40, y: 20 } });
  await page.getByRole("menuitem", { name: /^Crash kill/ }).click();
  await expect(id(page, "changed")).toContainText("You changed the run");
  await expect(id(page, "changed")).toContainText("held back");
  await playUntil(page, (expect) => expect(id(page, "ahead")).toContainText(/In \d+ s: Broker \d now leads P2/));
  await atEachSize(page, () => expect(id(page, "ahead")).toBeInViewport());
  await id(page, "go-there").click();
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("now leads P2"));
  await expect(id(page, "broker-B3"), "the story's own crash did not happen").not.toHaveAccessibleName(/crashed/);

  await id(page, "back-to-lesson").click();
  await expect(id(page, "changed")).toHaveCount(0);
  await expect(id(page, "step-title")).toHaveText("Copied first, then acknowledged");
});

test.describe("on a phone", () => {
  test.use({ viewport: phone });
  test("the stage stays visible while the text scrolls", async ({ page }) => {
    await visit(page, `${LEADER_DIES};step=4`);
    for (const name of ["show-me", "finish-clip"]) await id(page, name).click();
    await id(page, "step-why").locator("summary").click();
    await id(page, "rests-on").locator("dd").last().scrollIntoViewIfNeeded();
    await expect(id(page, "step-title")).not.toBeInViewport();
    await expect(id(page, "brokers")).toBeInViewport({ ratio: 0.9 });
    await expect(id(page, "caption")).toBeInViewport();
  });
});

test("the last picture stays while the run is on its way to a step", async ({ page }) => {
  await visit(page, "./#v1;scenario=no-key-at-all;step=1");
  const before = await paintedTexts(page);
  await page
    .getByRole("button", { name: /^Step 3/ })
    .last()
    .click();
  await expect(page.locator(".seeking")).toBeVisible();
  expect(await paintedTexts(page)).toEqual(before);
  await arrive(page);
  expect(await paintedTexts(page)).not.toEqual(before);
});
