// Consumers and their group: the actions in their menus, their state on the stage, and the reset of offsets.

import { layer } from "./flow.mjs";
import { expect, expectAccessible, frames, id, open, pause, playFast, playUntil, test } from "./support.mjs";

/** Chooses an item of a menu. An item that opens another menu needs a moment. */
async function choose(page, name) {
  await page.getByRole("menuitem", { name }).click();
  await frames(page);
}
const name = { position: { x: 30, y: 16 } };
const start = "./#v1;scenario=world-cup;seed=7;rate=40;session.timeout.ms=6000;at=4.000;room=brokers";

test("a crashed consumer loses its partitions, stays visible, and can be started again", async ({ page }) => {
  await open(page, start);
  await pause(page);
  const first = id(page, "consumer-1");
  await expect(first).toHaveAccessibleName(/owns P0 P1/);
  await first.click(name);
  await expect(id(page, "menu")).toContainText("kill -9");
  await choose(page, /^Crash/);
  await expect(first).toHaveAccessibleName(/crashed/);
  await expect(first).toHaveAccessibleName(/session\.timeout\.ms/);
  const cell = page.locator("[data-testid^='cell-P0-']").first();
  await expect(cell).toHaveAccessibleName(
    /Committed \d+: the next record to read after a restart\. No consumer owns it/,
  );
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "group")).toHaveAccessibleName(/gen 2/));
  await playUntil(page, (expect) => expect(id(page, "consumer-2")).toHaveAccessibleName(/P0/));
  await playUntil(page, (expect) => expect(cell).not.toHaveAccessibleName(/No consumer owns it/));
  await pause(page);
  await expect(cell).toHaveAccessibleName(/Position [\d\s]+: the next one to process/);
  await expect(first).toHaveAccessibleName(/crashed/);
  await first.click();
  await choose(page, /^Start again/);
  await playFast(page);
  await playUntil(page, (expect) => expect(first).toHaveAccessibleName(/P\d/));
  await expect(first).not.toHaveAccessibleName(/crashed/);
});

test("a member can be added, and an application can be stalled and resumed", async ({ page }) => {
  await open(page, start);
  await pause(page);
  await id(page, "group").click();
  await choose(page, /^Add a consumer/);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "consumer-4")).toHaveAccessibleName(/P\d/));
  await pause(page);
  await id(page, "consumer-2").click(name);
  await choose(page, /^More…/);
  await choose(page, /^Stall/);
  await expect(id(page, "consumer-2")).toHaveAccessibleName(/no poll\(\)/);
  await expect(id(page, "consumer-2")).toHaveAccessibleName(/heartbeats until max\.poll\.interval\.ms/);
  await id(page, "consumer-2").click(name);
  await choose(page, /^More…/);
  await choose(page, /^Resume the application/);
  await expect(id(page, "consumer-2")).not.toHaveAccessibleName(/no poll\(\)/);
});

test("offsets can be reset only if the group has no members", async ({ page }) => {
  await open(page, start);
  await pause(page);
  await id(page, "group").click();
  await choose(page, /^Reset offsets/);
  const earliest = page.getByRole("menuitem", { name: /^To earliest/ });
  await expect(earliest).toBeFocused();
  await expect(earliest).toHaveAttribute("aria-disabled", "true");
  await expect(earliest).toContainText("The group has members");
  await expectAccessible(page);
  await page.keyboard.press("Escape");
  await expect(id(page, "group")).toBeFocused();
  await id(page, "group").click();
  await choose(page, /^Close all consumers/);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "group")).toHaveAccessibleName(/Empty/));
  await pause(page);
  const cell = page.locator("[data-testid^='cell-P0-']").first();
  await expect(cell).toHaveAccessibleName(/Committed [1-9]/);
  await id(page, "group").click();
  await choose(page, /^Reset offsets/);
  await choose(page, /^To earliest/);
  await playFast(page);
  await playUntil(page, (expect) => expect(cell).toHaveAccessibleName(/Committed 0:/));
});

test("another group reads the same records, and can be selected", async ({ page }) => {
  await open(page, start);
  await pause(page);
  await id(page, "group").click();
  await choose(page, /^Add group billing/);
  await playFast(page);
  await playUntil(page, (expect) =>
    expect(id(page, "group")).toHaveAccessibleName(/Other groups on the topic: billing lag/),
  );
  await expect(layer(page, "group")).toContainText("+ billing");
  await frames(page, 15);
  await pause(page);
  await id(page, "group").click();
  await choose(page, /^Show billing/);
  await expect(id(page, "group")).toHaveAccessibleName(/Group billing/);
  await expect(id(page, "brokers").locator("[data-testid^='consumer-']")).toHaveCount(1);
  await id(page, "group").click();
  await choose(page, /^Show page/);
  await expect(id(page, "brokers").locator("[data-testid^='consumer-']")).toHaveCount(3);
});
