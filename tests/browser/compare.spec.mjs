// Two runs side by side, with one clock, two stages and a table of the differences.

import {
  arrive,
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  frames,
  id,
  open,
  pause,
  phone,
  playUntil,
  set,
  test,
  value,
} from "./support.mjs";

const side = (page, name) => id(page, `side-${name}`);
const digest = (page, name) => side(page, name).getAttribute("data-digest");
const header = { position: { x: 40, y: 20 } };
const plan = "v1;scenario=world-cup;seed=42;rate=400;key=subject;partitions=6;room=brokers";

/** Opens a run, and checks that it is at the moment of its link. */
async function arrived(page, fragment, clock) {
  await open(page, `./#${fragment}`);
  await expect(id(page, "clock")).toHaveText(clock);
}

test("a link opens two runs, and each has the same digest as alone", async ({ page, context }) => {
  await arrived(page, `${plan};at=8.000;vs.partitions=12;vs.acks=1`, "00:08.000");
  await expect(id(page, "title-left")).toHaveText("partitions = 6, acks = all");
  await expect(id(page, "title-right")).toHaveText("partitions = 12, acks = 1");
  await expect(side(page, "left").getByTestId("row-P6")).toHaveCount(0);
  await expect(side(page, "right").getByTestId("row-P11")).toBeVisible();

  await expect(id(page, "left-refused")).toHaveCount(0);
  await id(page, "equal-figures").click();
  const digests = { left: await digest(page, "left"), right: await digest(page, "right") };
  for (const [name, settings] of [
    ["left", ""],
    ["right", ";partitions=12;acks=1"],
  ]) {
    await test.step(`the ${name} run alone`, async () => {
      const alone = await context.newPage();
      await arrived(alone, `${plan.replace(settings && ";partitions=6", "")}${settings};at=8.000`, "00:08.000");
      await expect(id(alone, "digest")).toHaveText(digests[name]);
      if ((await id(alone, "panel-tab-3").count()) === 0) await id(alone, "fold-panel").click();
      await id(alone, "panel-tab-3").click();
      for (const column of ["sent", "acknowledged", "refused", "lost", "duplicated", "retried_records"]) {
        const [beside, here] = [id(page, `${name}-${column}`), id(alone, `ledger-${column}`)];
        expect(await value(beside), `${name} ${column}`).toBe(await value(here));
      }
      expect(await value(id(page, `${name}-sent`))).toBeGreaterThan(1000);
      await alone.close();
    });
  }
  expect(await value(id(page, "right-moved-keys"))).toBeGreaterThan(0);
  await expectAccessible(page);
});

test("Compare shows the same run twice, and one setting makes them differ", async ({ page }) => {
  await arrived(page, `${plan};at=10.000`, "00:10.000");
  const before = await id(page, "digest").innerText();
  await id(page, "compare").click();
  await page.getByRole("menuitem", { name: /^Another setting/ }).click();
  await arrive(page);
  await expect(id(page, "pair")).toBeVisible();
  await expect(id(page, "title-right")).toHaveText("the same so far");
  for (const name of ["left", "right"]) await expect(side(page, name)).toHaveAttribute("data-digest", before);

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

test("both sides play, pause and step together, and the layout does not move", async ({ page }) => {
  await arrived(page, `${plan};at=5.000;vs.key=none`, "00:05.000");
  const boxes = async () =>
    Promise.all(["side-left", "side-right", "compared"].map((name) => id(page, name).boundingBox()));
  const before = await boxes();
  expect(before[0].width).toBeCloseTo(before[1].width, -1);
  await page.keyboard.press("Space");
  await frames(page, 15);
  expect(await boxes(), "while it plays").toEqual(before);
  await page.keyboard.press("Space");
  await pause(page);
  const [clock, left, right] = [
    await id(page, "clock").innerText(),
    await digest(page, "left"),
    await digest(page, "right"),
  ];
  expect(clock).not.toBe("00:05.000");
  await expect(async () => {
    await page.keyboard.press(".");
    expect(await digest(page, "left")).not.toBe(left);
    expect(await digest(page, "right")).not.toBe(right);
  }).toPass();
  expect(await boxes()).toEqual(before);
});

test("one click crashes a broker on both sides, and a refusal by one side is reported", async ({ page }) => {
  await arrived(page, `${plan};at=5.000;vs.brokers=4`, "00:05.000");
  await side(page, "left").getByTestId("broker-B3").click(header);
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  for (const name of ["left", "right"])
    await expect(side(page, name).getByTestId("broker-B3")).toHaveAccessibleName(/crashed/i);
  await side(page, "right").getByTestId("broker-B4").click(header);
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(id(page, "toast")).toContainText(/Done on the right only\. Left: /);
  const link = new URL(page.url()).hash;
  expect(link).toMatch(/;@5\.000=crash:b3;/);
  expect(link).toMatch(/;vs\.@5\.000=crash:b4$/);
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

test("Compare asks what should differ", async ({ page }) => {
  await arrived(page, `${plan};at=5.000`, "00:05.000");
  await id(page, "compare").getByText("Compare").click();
  await page
    .getByRole("menu", { name: "What should differ?" })
    .getByRole("menuitem", { name: /^acks=1/ })
    .click();
  await expect(id(page, "title-right")).toHaveText("acks = 1");
});

test("a suggested setting can be tried side by side", async ({ page }) => {
  await arrived(
    page,
    `${plan};processing.ms=10;own.keys=anna,bob,carla,dan,eve,finn,gus,hana,ida,jo,kim,leo;at=4.500`,
    "00:04.500",
  );
  if ((await id(page, "panel-tab-3").count()) === 0) await id(page, "fold-panel").click();
  await id(page, "panel-tab-3").click();
  await id(page, "trial").selectOption({ label: "consumers=6" });
  await id(page, "try-beside").click();
  await expect(id(page, "title-left")).toHaveText(/^consumers = [1-5]$/);
  await expect(id(page, "title-right")).toHaveText("consumers = 6");
});

test("a damaged setting of the right side is reported, and the others are used", async ({ page }) => {
  await open(page, `./#${plan};at=5.000;vs.partitons=12;vs.acks=1`);
  await expect(id(page, "problems")).toContainText("vs.partitons=12");
  await expect(id(page, "title-right")).toHaveText("acks = 1");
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
