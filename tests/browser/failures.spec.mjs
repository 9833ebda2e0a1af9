// Faults, their causes, and their effects on the records: by mouse, by keyboard, and in a narrow window.

import { readFileSync } from "node:fs";
import {
  arrive,
  expect,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  frames,
  id,
  open,
  openInBrokers,
  pause,
  phone,
  playFast,
  playUntil,
  test,
} from "./support.mjs";

const digest = async (page) => (await id(page, "digest").innerText()).match(/[0-9a-f]{16}/)[0];
const choose = (page, name) => page.getByRole("menuitem", { name }).click();
const header = { position: { x: 40, y: 20 } };
const KEYED = "./#v1;scenario=world-cup;step=4";
const worldCup = readFileSync(new URL("../../scenarios/world-cup.toml", import.meta.url), "utf8");

/** Opens a run, crashes broker 3, and waits until the controller has fenced the broker. */
async function crashed(page, link = KEYED) {
  await openInBrokers(page, link);
  await pause(page);
  await id(page, "broker-B3").click(header);
  await choose(page, /^Crash kill/);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "broker-B3")).toHaveAccessibleName(/fenced/));
  await frames(page, 7);
  await pause(page);
}

test("the menu works from the keyboard, returns the focus when it closes, and stays inside the window", async ({
  page,
}) => {
  await openInBrokers(page, KEYED);
  await pause(page);
  await id(page, "broker-B2").focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(id(page, "menu")).toHaveCount(0);
  await expect(id(page, "broker-B2")).toBeFocused();
  await page.keyboard.press("Space");
  await page.keyboard.press("ArrowUp");
  await expect(page.getByRole("menuitem").last()).toBeFocused();
  await page.keyboard.press("Home");
  await page.keyboard.press("Enter");
  await expect(id(page, "broker-B2")).toHaveAccessibleName(/crashed/);
  await expect(id(page, "broker-B2")).toBeFocused();
  await page.keyboard.press("ContextMenu");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(id(page, "menu"), "what is refused does nothing, and says why").toContainText("It is not running.");
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press("Escape");
  await expect(id(page, "menu")).toHaveCount(0);

  await id(page, "more").click();
  await page.setViewportSize({ width: 844, height: 340 });
  await expect(id(page, "menu")).toBeInViewport({ ratio: 1 });
});

test("the chain of causes leads from an event, a mark or a leader back to the user's action", async ({ page }) => {
  await crashed(page);
  const why = id(page, "why");
  await id(page, "panel-tab-2").click();
  await id(page, "events-panel")
    .getByRole("button", { name: /fenced broker 3/ })
    .first()
    .click();
  await expect(why).toContainText("no heartbeat for broker.session.timeout.ms");
  await expectAccessibleInBothThemes(page);
  await expect(why).toContainText("You crashed broker 3");
  await page.keyboard.press("Escape");
  await expect(id(page, "events-panel")).toBeVisible();

  await page
    .locator(".mark button", { hasText: /→ broker|broker 3 fenced/ })
    .first()
    .click();
  await expect(why).toContainText("You crashed broker 3");
  await id(page, "why-close").click();

  // Broker 3 was the leader of a partition, which now has another leader.
  await page
    .locator(".mark button", { hasText: "→ broker" })
    .first()
    .evaluate((mark) => mark.click());
  const row = (await why.innerText()).match(/leader of P(\d)/)[1];
  await id(page, "why-close").click();
  await page
    .getByRole("button", { name: new RegExp(`^P${row} on broker \\d: leader`) })
    .click({ button: "right", position: { x: 20, y: 20 } });
  await page.getByRole("menuitem", { name: /^Why does it lead/ }).click();
  await expect(why).toContainText(`the leader of P${row}`);
  await expect(why).toContainText("You crashed broker 3");

  const clock = await id(page, "clock").innerText();
  await why.locator(".go").last().click();
  await arrive(page);
  await expect(id(page, "clock")).not.toHaveText(clock);
  await why
    .getByRole("button", { name: /broker.session.timeout.ms/ })
    .first()
    .click();
  await expect(id(page, "setting-broker-session-timeout-ms")).toBeFocused();
});

test("a trial with another setting shows the first ledger next to the new one", async ({ page }) => {
  // A design that falls behind is offered remedies instead.
  await crashed(page, `${KEYED};rate=10`);
  await id(page, "panel-tab-3").click();
  const first = await id(page, "ledger-sent").getAttribute("data-value");
  await id(page, "trial").selectOption("acks=1");
  await id(page, "try").click();
  await arrive(page);
  await expect(id(page, "ledger-first-sent")).toBeVisible();
  expect((await id(page, "ledger-first-sent").innerText()).replace(/\D/g, "")).toBe(first);
  await playUntil(page, (expect) => expect(page.url()).toContain("acks=1"));
  await expect(id(page, "broker-B3"), "what was done is done again").toHaveAccessibleName(/crashed/);
  await id(page, "ledger-close").click();
  await expect(id(page, "ledger-first-sent")).toHaveCount(0);

  await id(page, "ledger-acknowledged").click();
  await expect(id(page, "ledger-rows").getByRole("button").first()).toBeVisible();
  await expectAccessibleInBothThemes(page);
});

test("a chosen or dropped file replaces the run, but an invalid file is explained and the run stays", async ({
  page,
}) => {
  await open(page);
  await pause(page);
  const before = await digest(page);
  const give = (text) =>
    id(page, "file").setInputFiles({ name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  await give(worldCup.replace(/^title = .*/m, 'titel = "x"'));
  await expect(id(page, "problems")).toContainText(/mine\.toml.*line \d+, column \d+/s);
  expect(await digest(page)).toBe(before);
  await id(page, "problems-close").click();

  await give(worldCup.replace(/^question = .*/m, 'question = "My own run?"'));
  await expect(page.locator("header.top")).toContainText("My own run");

  const text = worldCup.replace(/^question = .*/m, 'question = "Dropped?"');
  const transfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "dropped.toml"));
    return data;
  }, text);
  await page.locator(".page").dispatchEvent("drop", { dataTransfer: transfer });
  await expect(page.locator("header.top")).toContainText("Dropped");
});

test.describe("by touch, in a narrow window", () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true });
  test("a broker can be paused, and the causes can be opened", async ({ page }) => {
    await openInBrokers(page, KEYED);
    await id(page, "broker-B1").tap(header);
    await page.getByRole("menuitem", { name: /^Pause/ }).tap();
    await expect(id(page, "broker-B1")).toHaveAccessibleName(/paused/);
    await id(page, "row-P1").tap({ position: { x: 8, y: 8 } });
    await page.getByRole("menuitem", { name: /^Why does/ }).tap();
    await expect(id(page, "why")).toBeInViewport();
    await expectNothingSticksOut(page);
  });
});
