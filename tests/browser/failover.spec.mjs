// The picture of a failover in the view Brokers, and that view at the limits.

import { layer, UNEVEN } from "./flow.mjs";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  expectAccessibleInBothThemes,
  frames,
  id,
  open,
  playUntil,
  test,
  value,
  visit,
} from "./support.mjs";

const middle = async (thing) => {
  const { x, width } = await thing.boundingBox();
  return x + width / 2;
};
const isAbove = async (thing, cell) => {
  const [at, { x, width }] = [await middle(thing), await cell.boundingBox()];
  return x < at && at < x + width;
};

test("the wait is played: the ring runs down, the buffer fills, and the crown moves", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=2");
  await id(page, "show-me").click();
  const ring = layer(page, "session-3");
  await playUntil(page, (expect) => expect(ring).toHaveText(/^[45]\.\d\ss$/));
  await expect(id(page, "fast-forward")).toBeVisible();
  expect(await value(id(page, "producers"))).toBeGreaterThan(9);
  expect(await isAbove(layer(page, "crown-P0").locator("path").last(), id(page, "cell-P0-B3"))).toBe(true);
  const withThree = (await layer(page, "isr-P0").boundingBox()).width;

  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("Broker 3 leaves the ISR"));
  await frames(page, 4);
  await expect(id(page, "fast-forward")).toHaveCount(0);
  // The three beats: the ISR shrinks, the crown moves, and writes resume.
  const crown = layer(page, "crown-P0").locator("path").last();
  await expect(id(page, "caption")).toContainText("Broker 3 leaves the ISR");
  expect((await layer(page, "isr-P0").boundingBox()).width).toBeLessThan(withThree * 0.75);
  expect(await isAbove(crown, id(page, "cell-P0-B3"))).toBe(true);
  await frames(page, 12);
  await expect(id(page, "caption")).toContainText("Broker 1 becomes the leader");
  expect(await isAbove(crown, id(page, "cell-P0-B1"))).toBe(true);
  await expect(layer(page, "labels").locator("rect[fill=none]")).toHaveCount(1);
  await playUntil(page, (expect) => expect(id(page, "caption")).toContainText("Writes resume"));
  await playUntil(page, (expect) => expect(id(page, "broker-B3")).toHaveAccessibleName(/fenced/));
  await expectAccessibleInBothThemes(page);
});

test("lost records lie in a pile, and another acks saves them", async ({ page }) => {
  await visit(page, "./#v1;scenario=what-acks-buys;step=2");
  await id(page, "show-me").click();
  await playUntil(page, (expect) => expect(layer(page, "lost-P1")).toHaveText("3 lost"));
  await playUntil(page, (expect) => expect(id(page, "control")).toBeVisible());
  await id(page, "control").getByText("all", { exact: true }).click();
  await playUntil(page, (expect) => expect(page.locator("body")).toContainText("No acknowledged order is lost"));
  await expect(layer(page, "lost-P1")).toHaveText("0 lost");
});

test("records that wait for a broker that is cut off are in the picture", async ({ page }) => {
  await open(page, `./#v1;scenario=empty-cluster;rate=20;${UNEVEN};at=42;room=brokers;@18=cut:b1:all`);
  await expect(id(page, "producers")).toHaveAccessibleName(/393 records wait for broker 1/);
  await expectAccessibleEverywhere(page);
});

test("at the limits few things are drawn, and the last row leads to the others", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;brokers=12;partitions=128;consumers=64;rate=50;at=5;room=brokers");
  const rows = () => page.locator("[data-testid^='row-P']").evaluateAll((all) => all.map((row) => row.dataset.testid));
  const first = await rows();
  await expect(id(page, "summary-row")).toHaveAccessibleName(new RegExp(`${128 - first.length} more partitions`));
  expect(await page.locator(".drawing-sheet *").count()).toBeLessThan(700);
  await id(page, "summary-row").focus();
  await page.keyboard.press("Enter");
  await arrive(page);
  expect((await rows()).filter((row) => first.includes(row))).toEqual([]);
  await expectAccessibleEverywhere(page);
});
