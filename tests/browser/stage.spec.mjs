// The stage: four tabs with a run each, with the controls in the picture.

import { measure } from "./slides.mjs";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  frames,
  id,
  pass,
  phone,
  playUntil,
  test,
  value,
  visit,
} from "./support.mjs";

const STAGE = "./#v1;scenario=stage;room=flow";
const EMPTY_CLUSTER = "./#v1;scenario=empty-cluster;rate=20;processing.ms=8;room=flow";
const DESKTOP = { width: 1280, height: 720 };

/** The headlines after the keys 1 to 9. */
const HEADLINES = [
  /falls behind, because it gets the hot key book/,
  /It does not help, because a partition has one reader/,
  /records of book now go to 3 partitions/,
  /Broker \d now leads P0/,
  /still leads P0, with 3 of 3 replicas in sync/,
  /“poison pill” blocks P0/,
  /P0 is read again. “poison pill” is in the DLQ/,
  /bug is fixed, but 1 dead letter still waits/,
  /“poison pill” is processed/,
];

const says = (page, text) => playUntil(page, (expect) => expect(id(page, "caption")).toContainText(text));
const counts = (page, name, isRight) =>
  playUntil(page, async (expect) => expect(isRight(await value(id(page, `counter-${name}`)))).toBe(true));

async function type(page, name, text) {
  await id(page, name).fill(text);
  await id(page, name).press("Enter");
  await arrive(page);
}

async function press(page, ...names) {
  for (const name of names) {
    await id(page, name).click();
    await arrive(page);
    await frames(page, 3);
  }
}

/** Presses a key, and plays until the stage has stopped with that headline. */
async function step(page, key, headline) {
  await page.keyboard.press(key);
  await playUntil(page, (expect) => expect(id(page, "play")).toHaveAccessibleName(/^Play/));
  await says(page, headline);
}

async function reopen(page) {
  await playUntil(page, (expect) => expect(page.url()).toContain("at="));
  const link = page.url();
  await page.goto("about:blank");
  await visit(page, link);
}

test("a coach builds an example, compares its fixes, and shares them", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, STAGE);
  await type(page, "topic-name", "clicks");
  for (const [index, name] of ["nike-lebron", "adidas", "<b>puma"].entries())
    await type(page, `key-name-${index + 1}`, name);
  await press(page, "key-name-4", "remove-key", "partitions-more", "partitions-more", "partitions-more");
  await id(page, "tail").fill("6");
  await id(page, "rate-1").fill("30");
  await says(page, "falls behind, because it gets the hot key nike-lebron");
  await press(page, "compare-fixes");
  const rows = id(page, "fixes").locator("tbody tr");
  await expect(rows).toHaveCount(10);
  await expect(rows.first()).toContainText("grows");
  await expectAccessibleEverywhere(page);

  await page.setViewportSize(DESKTOP);
  await page.getByRole("button", { name: "8 salts" }).click();
  await says(page, "The records of nike-lebron now go to");
  await counts(page, "out-of-order", (count) => count > 0);
  const table = await rows.allTextContents();
  await press(page, "share");
  const link = await page.locator("dialog input[readonly]").first().inputValue();
  await page.goto("about:blank");
  await visit(page, link);
  await expect(rows).toHaveText(table);
  await expect(id(page, "topic-name")).toHaveValue("clicks");
  await expect(id(page, "key-name-3")).toHaveValue("<b>puma");
  for (const [name, text] of Object.entries({ partitions: "6", salts: "8" }))
    await expect(id(page, name)).toHaveText(text);
});

test("a lecturer steps through a failover and a retry with a remote control, and the link keeps the slide", async ({
  page,
}) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, STAGE);
  await type(page, "topic-name", "payments");
  await press(page, "present", "tab-failover", "acks-1", "worst-moment");
  await says(page, /leads P0, but does not have .*: acknowledged, and lost/);
  await press(page, "start-again");
  await page.keyboard.press("4");
  for (const headline of ["runs out", "leaves the ISR", "The controller elects"])
    await step(page, "PageDown", headline);
  await step(page, "PageUp", "leaves the ISR");
  await pass(page, 2_000);
  await reopen(page);
  await expect(id(page, "caption")).toContainText("leaves the ISR");

  await press(page, "tab-retries", "policy-retry-topics");
  await type(page, "backoff", "1,5");
  await expect(id(page, "backoff")).toHaveValue("1.5 s");
  await press(page, "send-pill");
  await counts(page, "dead", (count) => count === 1);
  expect(await value(id(page, "counter-in-retry"))).toBe(0);
  await press(page, "play");
  await playUntil(page, (expect) => expect(page.url()).toMatch(/tab=retries;present=on/));
  await page.evaluate(() => localStorage.clear());
  await reopen(page);
  await expect(id(page, "slide")).toBeVisible();
  await counts(page, "dead", (count) => count === 1);
});

test("a teacher plays all subjects with the number keys, and the back of the room can read them", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, STAGE);
  await page.keyboard.press("p");
  for (const [index, headline] of HEADLINES.entries()) {
    await page.keyboard.press(String(index + 1));
    await says(page, headline);
    const { minSize, cut } = await measure(page);
    expect([minSize >= 18, cut], `key ${index + 1}: ${minSize} px`).toEqual([true, []]);
  }
});

test("on a phone, the picture has most of the height, and a tap chooses a key", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await visit(page, STAGE);
  for (const tab of ["retries", "failover", "consumers", "keys"]) {
    await press(page, `tab-${tab}`);
    expect((await id(page, "canvas").boundingBox()).height, tab).toBeGreaterThanOrEqual(0.6 * 664);
    for (const button of await page.locator(":is(.top, .stage-area) button:visible").all()) {
      await expect(button).toBeInViewport({ ratio: 0.95 });
    }
  }
  await press(page, "key-pen", "salts-more");
  await expect(id(page, "key-name-3")).toHaveValue("pen");
  await says(page, /(records|parts) of pen/);
  await press(page, "more-controls");
  await type(page, "add-key", "pen");
  await expect(page.getByText("There is a key pen already.")).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test("on a phone, the table of fixes folds when a row is played, so that the picture shows it", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, STAGE);
  await press(page, "suggestion", "more-controls", "compare-fixes");
  await page.getByRole("button", { name: "4 salts" }).click();
  await expect(id(page, "fixes").locator("table")).toHaveCount(0);
  await id(page, "fixes").getByRole("button", { name: "Show" }).click();
  await expect(id(page, "fixes").getByRole("button", { name: "4 salts" })).toHaveAttribute("aria-pressed", "true");
});

test("a double tap runs one action, and each tab has its own Undo", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, `${STAGE};tab=keys`);
  await id(page, "suggestion").dblclick();
  await expect(id(page, "suggestion")).toHaveText("Salt it");
  await press(page, "tab-failover");
  await id(page, "power-1").dblclick();
  await expect(id(page, "power-1")).toHaveText("Start");
  await expect(id(page, "power-1")).toHaveAccessibleName("Start broker 1");
  await press(page, "undo");
  await expect(id(page, "undo")).toBeDisabled();
  await press(page, "tab-keys", "undo");
  await expect(id(page, "suggestion")).toHaveText("Make a key hot");
  await expect(id(page, "undo")).toBeDisabled();
});

test("the tabs keep their runs after a reload, and a link overwrites none", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, STAGE);
  await type(page, "topic-name", "clicks");
  await press(page, "suggestion", "tab-failover");
  await expect(id(page, "topic-name")).toHaveValue("clicks");
  await press(page, "power-1");
  await playUntil(page, (expect) => expect(page.url()).toContain("crash:b1"));
  await reopen(page);
  await expect(id(page, "power-1")).toHaveText("Start");
  await expect(id(page, "undo")).toBeEnabled();

  await visit(page, "./#v1;scenario=stage;topic=guest;at=5;tab=failover");
  await press(page, "power-2", "tab-keys");
  await expect(id(page, "topic-name")).toHaveValue("guest");
  await press(page, "start-again");
  await expect(id(page, "topic-name")).toHaveValue("clicks");
  await expect(id(page, "suggestion")).toHaveText("Salt it");
  await press(page, "undo");
  await expect(id(page, "suggestion")).toHaveText("Make a key hot");
});

test("a consumer crashes at the worst moment of its commit, also on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await visit(page, "./#v1;scenario=stage;tab=consumers");
  await press(page, "commit-before");
  await says(page, "No harm so far");
  await page.getByRole("button", { name: "Crash consumer 2" }).click();
  await says(page, /taken over P2.* never processed/);
  expect(await value(id(page, "counter-never"))).toBeGreaterThan(0);
  await press(page, "more-controls", "replay");
  await says(page, "The replay has repeated");
  expect(await value(id(page, "counter-twice"))).toBe(0);
  await expectAccessibleEverywhere(page);
});

test("quick presses on a stepper are one action, and at its limit it keeps the focus", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await visit(page, "./#v1;scenario=stage-keys;partitions=4;tab=keys");
  for (let press = 0; press < 4; press++) await id(page, "partitions-more").click();
  await says(page, "From 4 to 8 partitions");
  await playUntil(page, (expect) => expect(page.url().match(/@[^;]*/g)).toHaveLength(1));

  await id(page, "partitions-more").focus();
  for (let press = 0; press < 6; press++) await page.keyboard.press("Enter");
  await says(page, "From 8 to 12 partitions");
  await expect(id(page, "partitions-more")).toBeDisabled();
  await expect(id(page, "partitions-more")).toBeFocused();
});

test("a double tap on a lesson's Next does not give the answer away", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=2");
  await press(page, "play-clip");
  await playUntil(page, (expect) => expect(id(page, "next")).toBeVisible());
  await id(page, "next").dblclick();
  await arrive(page);
  await expect(id(page, "answer-1")).toBeEnabled();
});

test("a task in the free mode has the buttons, and Present has a number", async ({ page }) => {
  await visit(page, "./#v1;scenario=empty-cluster;rate=20;task=Make%20it%20lag;at=5");
  await expect(id(page, "preset-1")).toBeVisible();
  await page.keyboard.press("p");
  await expect(id(page, "figure")).toBeVisible();
});

test("a link to the empty cluster opens on the tab of its last button", async ({ page }) => {
  await visit(page, EMPTY_CLUSTER);
  await page.keyboard.press("4");
  await says(page, "now leads P0");
  await page.keyboard.press("4");
  await says(page, "The controllers have no majority");
  await visit(page, `${EMPTY_CLUSTER.replace("room=flow", "room=brokers")};at=6;@5:crash-leader=crash:b3`);
  await expect(id(page, "tab-failover")).toHaveAttribute("aria-pressed", "true");
});

test("the workbench is one press away, and that is remembered", async ({ page }) => {
  const tools = ["view-system", "fold-panel", "compare", "more"].map((name) => id(page, name));
  await visit(page, STAGE);
  for (const tool of tools) await expect(tool).toHaveCount(0);
  await press(page, "workbench");
  await page.reload();
  for (const tool of tools) await expect(tool).toHaveCount(1);
  await press(page, "workbench");
  await expect(id(page, "tab-keys")).toBeVisible();
});

test("Try it yourself opens the stage on the lesson's run, on the tab that fits", async ({ page }) => {
  await page.setViewportSize(phone);
  for (const [lesson, tab] of Object.entries({ "broker-dies": "failover", "retry-topics": "retries" })) {
    await visit(page, `./#v1;scenario=${lesson};step=2`);
    await press(page, "lab");
    await expect(id(page, `tab-${tab}`)).toHaveAttribute("aria-pressed", "true");
  }
  await visit(page, "./#v1;scenario=hot-partition;step=4");
  await press(page, "lab");
  await expect(id(page, "settings")).toHaveCount(0);
  await page.getByRole("button", { name: "Salt it" }).click();
  await says(page, "The records of book now go to");
  await id(page, "lesson").click();
  await expect(id(page, "question")).toBeVisible();
});

test("the picture on the start page opens the stage on its run", async ({ page }) => {
  await visit(page, "./");
  await page.getByRole("button", { name: "Make a key hot" }).click();
  await press(page, "open-stage");
  await says(page, "hot key book");
});
