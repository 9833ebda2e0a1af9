// Two runs side by side, with one clock, two stages and a table of the differences.

import {
  arrive,
  expect,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  id,
  open,
  phone,
  playUntil,
  set,
  test,
} from "./support.mjs";

const side = (page, name) => id(page, `side-${name}`);
const digest = (page, name) => side(page, name).getAttribute("data-digest");
const plan = "v1;scenario=world-cup;seed=42;rate=400;key=subject;partitions=6;room=brokers";

/** Opens a run, and checks that it is at the moment of its link. */
async function arrived(page, fragment, clock) {
  await open(page, `./#${fragment}`);
  await expect(id(page, "clock")).toHaveText(clock);
}

test("Compare shows the same run twice, and one setting makes them differ", async ({ page }) => {
  await arrived(page, `${plan};at=10.000`, "00:10.000");
  await id(page, "compare").click();
  await page.getByRole("menuitem", { name: /^Another setting/ }).click();
  await arrive(page);
  await expect(id(page, "toast")).toContainText("This is a new run, so that both sides get the same records");
  const before = await digest(page, "left");
  await expect(id(page, "pair")).toBeVisible();
  await expect(id(page, "title-right")).toHaveText("the same so far");
  await expect(side(page, "right")).toHaveAttribute("data-digest", before);

  await set(page, "partitions", 12);
  await expect(id(page, "toast")).toContainText("the right one with partitions 12");
  await expect(id(page, "title-right")).toHaveText("partitions = 12");
  await expect(id(page, "differs-partitions")).toContainText("6");
  await expect(id(page, "clock")).toHaveText("00:10.000");
  await expect(side(page, "left"), "the left run is what it was").toHaveAttribute("data-digest", before);
  await expect(side(page, "right")).not.toHaveAttribute("data-digest", before);
  expect(page.url()).toContain("vs.partitions=12");

  // First a change on both sides, and then only on the left.
  await id(page, "on-both").click();
  await set(page, "rate", 600);
  await expect(id(page, "differs-rate")).toHaveCount(0);
  await id(page, "on-left").click();
  await set(page, "rate", 100);
  await expect(id(page, "title-left")).toHaveText("partitions = 6, rate = 100");
  await id(page, "differs-rate")
    .getByRole("button", { name: /as on the right/ })
    .click();
  await expect(id(page, "differs-rate")).toHaveCount(0);
});

test("the right run can be kept, and the browser's back button undoes that", async ({ page }) => {
  await arrived(page, `${plan};at=5.000`, "00:05.000");
  const alone = await id(page, "digest").innerText();
  await id(page, "compare").focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: /^Another setting/ }).press("Enter");
  await arrive(page);
  await set(page, "partitions", 9);
  await expect(side(page, "right").getByTestId("row-P8")).toBeVisible();
  const right = await digest(page, "right");
  await id(page, "keep-right").click();
  await expect(id(page, "pair")).toHaveCount(0);
  await expect(id(page, "row-P8")).toBeVisible();
  await expect(id(page, "digest")).toHaveText(right);
  expect(page.url()).toContain("partitions=9");
  expect(page.url()).not.toContain("vs");

  await page.goBack();
  await playUntil(page, (expect) => expect(id(page, "digest")).toHaveText(alone));
  await expect(id(page, "row-P8")).toHaveCount(0);
});

test("a phone shows one part at a time: the left run, the right run or the table", async ({ page }) => {
  await page.setViewportSize(phone);
  await arrived(page, `${plan};at=5.000;vs.partitions=12`, "00:05.000");
  await expect(side(page, "left")).toBeVisible();
  await expect(side(page, "right").locator(".drawing")).toBeHidden();
  await expect(id(page, "title-right")).toBeVisible();
  await id(page, "pane-right").click();
  // Only the right run has it. A phone sums up the last partitions.
  await expect(side(page, "right").getByTestId("summary-row")).toBeVisible();
  await expect(side(page, "left").locator(".drawing")).toBeHidden();
  await id(page, "pane-table").click();
  await expect(id(page, "right-moved-keys")).toBeVisible();
  await expectNothingSticksOut(page);
  await expectAccessibleInBothThemes(page);
});

test("a suggested setting can be tried side by side", async ({ page }) => {
  await arrived(
    page,
    `${plan};processing.ms=10;own.keys=anna,bob,carla,dan,eve,finn,gus,hana,ida,jo,kim,leo;at=4.500`,
    "00:04.500",
  );
  if ((await id(page, "panel-tab-3").count()) === 0) await id(page, "fold-panel").click();
  await id(page, "panel-tab-3").click();
  await id(page, "trial").selectOption({ label: "5 consumers" });
  await id(page, "try-beside").click();
  await expect(id(page, "title-left")).toHaveText(/^consumers = [1-4]$/);
  await expect(id(page, "title-right")).toHaveText("consumers = 5");
});

test("Compare asks what should differ", async ({ page }) => {
  await arrived(page, `${plan};at=5.000`, "00:05.000");
  await id(page, "compare").getByText("Compare").click();
  await page
    .getByRole("menu", { name: "What should differ?" })
    .getByRole("menuitem", { name: /^acks=1/ })
    .click();
  await expect(id(page, "title-right")).toHaveText("acks = 1");
});
