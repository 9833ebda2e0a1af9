// The view Flow, as a visitor uses it. The runs are made in their links, so that no test depends on a lesson's text.

import { paintedDots, paintedTexts } from "./canvas.mjs";
import { CALM, HOT, openFlow, POISON, settle, things } from "./flow.mjs";
import { partitura } from "./handouts.mjs";
import {
  arrive,
  expect,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  frames,
  id,
  phone,
  playInRealTime,
  playUntil,
  test,
  value,
} from "./support.mjs";

const expectView = (page, name) => expect(page.locator(".page")).toHaveAttribute("data-view", name);
const partitionOf = (key, partitions) =>
  Number.parseInt(partitura("hash", "--partitions", String(partitions), key), 10);

async function jumpAhead(page) {
  await page.keyboard.press("Shift+ArrowRight");
  await settle(page);
}

test("Enter sends a record with the typed key, and the link has both", async ({ page }) => {
  await openFlow(page, "rate=0;partitions=6;at=5;@4=consumers:0");
  const lane = id(page, `lane-${partitionOf("pasta 1", 6)}`);
  expect(await value(lane)).toBe(0);
  await id(page, "flow-key").pressSequentially("pasta 1");
  await id(page, "flow-key").press("Enter");
  await playInRealTime(page);
  await playUntil(page, async (expect) => expect(await value(lane)).toBe(1));
  await id(page, "play").click();
  await playUntil(page, (expect) => expect(page.url()).toMatch(/room\.key=pasta%201.*=send:pasta%201:/));
  await page.reload();
  await expect(id(page, "flow-key")).toHaveValue("pasta 1");
  await playUntil(page, async (expect) => expect(await value(lane)).toBe(1));
});

test("a very long key stays inside the page, and an empty one sends nothing", async ({ page }) => {
  await page.setViewportSize(phone);
  await openFlow(page, `${CALM};at=4`);
  await id(page, "flow-key").press("Enter");
  await id(page, "flow-key").fill("W".repeat(200));
  await settle(page);
  await expectNothingSticksOut(page);
  await expect(id(page, "flow-hash")).toBeInViewport({ ratio: 1 });
  expect(page.url()).not.toContain("send:");

  await expectAccessibleInBothThemes(page);
});

test("a click on a key shows its hash, and a click on that leads to the view Keys", async ({ page }) => {
  await openFlow(page, `${CALM};at=4`);
  await id(page, "key-carla").click();
  await arrive(page);
  expect((await paintedTexts(page)).join(" ")).toMatch(new RegExp(`"carla".* = . P${partitionOf("carla", 3)}`));

  await id(page, "flow-hash").click();
  await expectView(page, "keys");
});

test("the other views are one click away, and a strip leads to its log", async ({ page }) => {
  await openFlow(page, `${CALM};at=4`);
  for (const [thing, view] of [
    ["head-keys", "keys"],
    ["hash", "keys"],
    ["head-lanes", "brokers"],
    ["head-consumers", "groups"],
    ["to-clients", "clients"],
  ]) {
    await id(page, thing).click();
    await expectView(page, view);
    await id(page, view === "brokers" ? "view-flow" : "view-back").click();
    await settle(page);
    await expect(id(page, "clock")).toHaveText("00:04.000");
  }

  await id(page, "lane-2").click({ position: { x: 20, y: 12 } });
  await page.getByRole("menuitem", { name: /^Open its log/ }).click();
  await expectView(page, "log");
  await arrive(page);
  await expect(page.locator("[data-testid^='log-events-2-']").first()).toBeInViewport();
});

test("a click on a dead letter lists its attempts, and one press redrives it", async ({ page }) => {
  await openFlow(page, `${POISON};at=14;@13=poison:none`);
  await things(page, "record-").click();
  await expect(id(page, "attempts-state")).toContainText("in the DLQ");
  await expect(id(page, "attempt")).toHaveText([/PoisonRecord/, /retry-1PoisonRecord/, /retry-2PoisonRecord/]);
  await playUntil(page, (expect) => expect(page.url()).toContain("room.record="));
  await expectAccessibleInBothThemes(page);
  await id(page, "redrive-this").click();
  await playInRealTime(page);
  await playUntil(page, (expect) => expect(id(page, "attempt").last()).toContainText("processed"));
  expect(await value(id(page, "dead-letters"))).toBe(0);
  await id(page, "attempts").getByRole("button", { name: "Close" }).click();
  await expect(id(page, "attempts")).toHaveCount(0);
});

test("Escape closes the attempts that a click has opened", async ({ page }) => {
  await openFlow(page, `${POISON};at=14`);
  await things(page, "record-").click();
  await expect(id(page, "attempts")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(id(page, "attempts")).toHaveCount(0);
});

test("on a phone, the keyboard leads from the DLQ to the attempts of a dead letter, and back", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openFlow(page, `${POISON};at=14`);
  await id(page, "dead-letters").press("Enter");
  await page.getByRole("menuitem", { name: /#\d+/ }).press("Enter");
  await expect(id(page, "attempt")).toHaveCount(3);
  await expect(id(page, "attempt").first().getByText("PoisonRecord")).toBeInViewport({ ratio: 1 });
  await expect(id(page, "redrive-this")).toBeInViewport({ ratio: 1 });
  await expectNothingSticksOut(page);

  await page.keyboard.press("Tab");
  await expect(id(page, "attempts")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(id(page, "attempts")).toHaveCount(0);
  await expect(id(page, "dead-letters")).toBeFocused();
});

test("the picture is one stop of Tab, the arrows move in it, and Enter opens a thing", async ({ page }) => {
  await openFlow(page, `${CALM};at=5`);
  const focused = page.locator(".drawing-things :focus");
  const press = async (key, name) => {
    await page.keyboard.press(key);
    await expect(focused, key).toHaveAttribute("data-testid", name);
  };
  await press("g", "lane-0");
  await expect(focused).not.toHaveCSS("stroke", "none");
  await expect(page.locator(".stage-tip")).toContainText("P0");
  await press("ArrowDown", "lane-1");
  await press("ArrowRight", "consumer-2");
  await press("ArrowRight", "consumer-2");
  await page.keyboard.press("Tab");
  await expect(focused).toHaveCount(0);
  await press("Shift+Tab", "consumer-2");

  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await press("Escape", "consumer-2");
  await jumpAhead(page);
  await expect(id(page, "clock")).toHaveText("00:10.000");
  await press("ArrowLeft", "lane-1");

  // The same keys as in the view Brokers.
  await page.keyboard.press("Shift+Enter");
  await expect(id(page, "menu")).toContainText("P1");
  await press("Escape", "lane-1");
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: /^Open its log/ }).press("Enter");
  await expectView(page, "log");
  await arrive(page);
  await expect(page.locator("body")).not.toBeFocused();
});

test("records fly on the canvas; with reduced motion nothing does, and the backlog still grows", async ({ page }) => {
  await openFlow(page, `${HOT};at=6`);
  await playInRealTime(page);
  await playUntil(page, async (expect) => expect(await paintedDots(page)).toBeGreaterThan(10));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await frames(page, 3);
  const lane = id(page, `lane-${partitionOf("anna", 4)}`);
  const before = await value(lane);
  for (let looks = 0; looks < 4; looks++) {
    await frames(page, 3);
    expect(await paintedDots(page)).toBe(0);
  }
  expect(await value(lane)).toBeGreaterThan(before);
});

test("the timeline's chart keeps up while every frame is slow", async ({ page, slowDown }) => {
  await openFlow(page, `${HOT};at=2`);
  await slowDown(12);
  await playInRealTime(page);
  const chart = () => page.locator(".timeline-curves").evaluate((canvas) => canvas.toDataURL());
  for (let changes = 0; changes < 3; changes++) {
    const before = await chart();
    await playUntil(page, async (expect) => expect(await chart()).not.toBe(before));
  }
});
