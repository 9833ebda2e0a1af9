// Jumps on the timeline, searches, branches, undo and redo. `cargo xtask bench` measures how long a jump takes.

import { arrive, expect, expectAccessible, expectNothingSticksOut, id, open, phone, test } from "./support.mjs";

const digest = (page) => id(page, "digest").innerText();
const clock = (page) => id(page, "clock");

/** The point of the axis at a fraction of its length. */
async function point(page, fraction) {
  const { x, y, width, height } = await id(page, "scrubber").boundingBox();
  return [x + width * fraction, y + Math.min(70, height - 4)];
}

async function crash(page, broker) {
  await id(page, `broker-B${broker}`).click({ position: { x: 40, y: 20 } });
  await page.getByRole("menuitem", { name: /^Crash kill/ }).click();
}

test("the timeline follows a click, a drag and the keys, and finds events and conditions", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies;at=2.000");
  await page.mouse.click(...(await point(page, 20 / 60)));
  await arrive(page);
  await expect(clock(page)).toHaveText(/^00:(19\.9|20\.0)/);
  await expect(id(page, "broker-B3")).toHaveAccessibleName(/fenced/);
  await page.mouse.down();
  await page.mouse.move(...(await point(page, 4 / 60)), { steps: 4 });
  await page.mouse.up();
  await arrive(page);
  await expect(clock(page)).toHaveText(/^00:0(3\.9|4\.0)/);
  await expect(id(page, "broker-B3")).not.toHaveAccessibleName(/fenced/);
  await expect(page.locator(".mark.planned").first(), "the future stays").toBeVisible();

  await page.keyboard.press("Shift+ArrowRight");
  await page.keyboard.press(".");
  const before = await digest(page);
  await page.keyboard.press(".");
  await expect(id(page, "digest")).not.toHaveText(before);
  await page.keyboard.press(",");
  await expect(id(page, "digest")).toHaveText(before);

  await id(page, "go-to").click();
  await id(page, "next-election").click();
  await arrive(page);
  await expect(clock(page)).toHaveText(/^00:14\./);
  await expectAccessible(page);
  await id(page, "previous-loss").click();
  await expect(page.getByText("There is no loss before this moment.")).toBeVisible();
  await id(page, "condition").fill("lagg > 1");
  await id(page, "condition").press("Enter");
  await expect(page.getByText(/did you mean.*lag/)).toBeVisible();
  await id(page, "condition").fill("events >= 4000");
  await id(page, "condition").press("Enter");
  await arrive(page);
  await expect(id(page, "events")).toHaveAttribute("data-value", /^40\d\d$/);
});

test("an action in the past starts a branch, and each change can be undone and redone", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;rate=20;at=20.000");
  const old = await digest(page);
  await expect(id(page, "undo")).toBeDisabled();
  await page.keyboard.press("Shift+ArrowLeft");
  await crash(page, 2);
  await expect(id(page, "branch")).toHaveText("Return to the run without “crash broker 2”");
  await page.keyboard.press("Shift+ArrowRight");
  const branched = await digest(page);
  expect(branched).not.toBe(old);
  await expectAccessible(page);

  await id(page, "branch").click();
  await expect(id(page, "digest")).toHaveText(old);
  await expect(id(page, "branch")).toHaveText("Return to the run with “crash broker 2”");
  await page.keyboard.press("Control+z");
  await expect(id(page, "digest")).toHaveText(branched);
  await id(page, "undo").click();
  await expect(page.getByText("Undone: crash broker 2.")).toBeVisible();
  await expect(id(page, "broker-B2")).not.toHaveAccessibleName(/crashed/);
  await expect(id(page, "branch")).toHaveCount(0);
  expect(page.url()).not.toContain("crash");
  await page.keyboard.press("Control+Shift+z");
  await expect(id(page, "digest")).toHaveText(branched);
  expect(page.url()).toContain("crash");

  await page.setViewportSize(phone);
  await id(page, "go-to").click();
  await expect(id(page, "next-commit")).toBeInViewport({ ratio: 1 });
  await expectNothingSticksOut(page);
});
