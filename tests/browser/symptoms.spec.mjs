// One account of what is wrong: the headline and all views tell the same story.

import { UNEVEN } from "./flow.mjs";
import { arrive, expect, expectAccessibleInBothThemes, id, open, test } from "./support.mjs";

const RUN = `./#v1;scenario=empty-cluster;rate=20;${UNEVEN}`;
const CUT = `${RUN};at=42;@18=cut:b1:all`;
const DOWN = `${RUN};at=40;@10=crash:b1;@10=crash:b2;@10=crash:b3`;
const VIEWS = ["system", "flow", "brokers", "log", "groups", "retries", "queue", "disks", "clients"];
/** These draw symptoms in their own shapes, and not as badges. */
const DRAWN = ["flow", "brokers", "log"];

const faults = (page) =>
  page.locator("main :is(.symptom-badge.bad, [data-testid=trouble-bad])").filter({ visible: true });

async function expectInAllViews(page, link, sentence, check) {
  for (const view of VIEWS) {
    await open(page, `${link};room=${view}`);
    await expect(id(page, "caption").locator("strong"), view).toHaveText(sentence);
    await expect(id(page, "caption")).toHaveClass(/\bbad\b/);
    await expect(id(page, "trouble-summary")).toContainText(sentence);
    if (!DRAWN.includes(view)) await expect(faults(page).first(), view).toBeInViewport();
    await check[view]?.();
  }
  await open(page, `${link};room=keys`);
  await expect(faults(page).first()).toContainText(sentence);
}

test("records that wait for a leader that is cut off are seen in all views", async ({ page }) => {
  await expectInAllViews(page, CUT, "393 records wait for broker 1", {
    async system() {
      await expect(id(page, "part-producers of events")).toHaveAccessibleName(/393 records wait for broker 1/);
      await expect(id(page, "system")).toContainText("Broker 1: cut off, fenced");
      await expectAccessibleInBothThemes(page);
    },
    log: () => expect(id(page, "log-events-1-B2")).toHaveAccessibleName(/393 wait in producers/),
    queue: () => expect(id(page, "log-P1")).toContainText("393 wait in producers"),
  });
});

test("with all brokers down, the records stay, and producers and consumers wait", async ({ page }) => {
  await expectInAllViews(page, DOWN, "The cluster is down: 611 records wait in the producers", {
    async groups() {
      await expect(id(page, "groups-lane-c2")).toHaveAccessibleName(/no broker/);
      await expect(id(page, "groups")).toContainText("611 wait in producers");
    },
    async queue() {
      await expect(id(page, "log-kept")).toHaveText("170");
      await expect(id(page, "band-topic")).toContainText("611 wait in producers");
    },
  });
});

test("a healthy run has no symptom in any view", async ({ page }) => {
  for (const view of VIEWS) {
    await open(page, `${RUN};at=12;room=${view}`);
    await expect(id(page, "caption")).toHaveClass(/\bgood\b/);
    await expect(page.locator(".symptom-badge, [data-testid^=trouble-]")).toHaveCount(0);
  }
});

test("each of two runs has its own headline, also on a slide", async ({ page }) => {
  await open(page, `${RUN};at=15;vs.processing.ms=200`);
  for (const _ of ["page", "slide"]) {
    await expect(id(page, "caption").first()).toHaveClass(/\bgood\b/);
    await expect(id(page, "caption").last()).toContainText("This design falls behind");
    await page.keyboard.press("p");
    await arrive(page);
  }
});

test("after an action with the mouse in a picture, the shortcuts work", async ({ page }) => {
  await open(page, `${RUN};at=5;room=brokers`);
  await id(page, "broker-B1").click({ button: "right", position: { x: 30, y: 12 } });
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(id(page, "broker-B1")).toBeFocused();
  await page.keyboard.press("Shift+ArrowRight");
  await arrive(page);
  await expect(id(page, "clock")).toContainText("00:10.000");
  await page.keyboard.press("Space");
  await expect(id(page, "play")).toHaveAttribute("data-playing", "true");
  await page.keyboard.press("Space");

  // A person who comes by keyboard moves the focus with the arrows, and still jumps with Shift.
  await page.keyboard.press("g");
  await page.keyboard.press("ArrowRight");
  await expect(id(page, "broker-B2")).toBeFocused();
  await page.keyboard.press("Shift+ArrowLeft");
  await arrive(page);
  await expect(id(page, "clock")).toContainText("00:05.000");
  await expect(id(page, "broker-B2")).toBeFocused();
});
