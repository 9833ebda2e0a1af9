// What the page says about a fault, and the keys after a fault is caused with the mouse.

import { UNEVEN } from "./flow.mjs";
import { arrive, expect, id, open, test } from "./support.mjs";

const RUN = `./#v1;scenario=empty-cluster;rate=20;${UNEVEN}`;
const CUT = `${RUN};at=42;@18=cut:b1:all`;

// The views with tables show a symptom in HTML. `crates/view/scene/src/symptom_marks` tests all views with all faults.
test("the headline and a badge say that records wait for a leader that is cut off", async ({ page }) => {
  const sentence = "393 records wait for broker 1";
  await open(page, `${CUT};room=groups`);
  await expect(id(page, "caption").locator("strong")).toHaveText(sentence);
  await expect(id(page, "caption")).toHaveClass(/\bbad\b/);
  await expect(id(page, "trouble-summary")).toContainText(sentence);
  const faults = page.locator("main :is(.symptom-badge.bad, [data-testid=trouble-bad])").filter({ visible: true });
  await expect(faults.first()).toBeInViewport();
  await expect(faults.first()).toContainText("393 wait in producers");
});

test("after an action with the mouse in a picture, the shortcuts work", async ({ page }) => {
  await open(page, `${RUN};at=5;room=brokers`);
  await id(page, "broker-B1").click({ button: "right", position: { x: 30, y: 12 } });
  await page.getByRole("menuitem", { name: /^Crash kill/ }).click();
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
