// The four views of the header, their details, and the ways from one to another.

import { arrive, expect, expectAccessible, id, open, pressNext, test, visit } from "./support.mjs";

const marked = (page) => page.getByRole("group", { name: "Views" }).getByRole("button", { pressed: true });
const expectView = (page, name) => expect(page.locator(".page")).toHaveAttribute("data-view", name);

test("the header has four views from far to near, and V goes through them", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies;at=4");
  const views = page.getByRole("group", { name: "Views" }).getByRole("button");
  await expect(views).toHaveText(["System", "Flow", "Brokers", "Log"]);
  for (const [key, name] of [
    ["v", "Log"],
    ["v", "System"],
    ["v", "Flow"],
    ["Shift+V", "System"],
  ]) {
    await page.keyboard.press(key);
    await expect(marked(page)).toHaveText(name);
    await expect(id(page, "back-bar")).toHaveCount(0);
  }
});

for (const name of ["Keys", "Groups", "Retries", "Queue"]) {
  test(`a link opens ${name} as a detail of Flow, and its bar leads back`, async ({ page }) => {
    await open(page, `./#v1;scenario=broker-dies;at=4;room=${name.toLowerCase()}`);
    await expect(marked(page)).toHaveText("Flow");
    await expect(id(page, "back-bar")).toHaveText(`Flow${name}`);
    await id(page, "view-back").click();
    await expectView(page, "flow");
  });
}

test("another view does not end a lesson, and the next step returns to the lesson's view", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies;step=1");
  await id(page, "view-flow").click();
  await id(page, "head-consumers").click();
  await expectView(page, "groups");
  await expect(page.locator(".page")).toHaveAttribute("data-mode", "lesson");
  await expect(id(page, "back-bar")).toHaveText("BrokersGroups");
  await arrive(page);
  await expectAccessible(page);
  await pressNext(page);
  await expectView(page, "brokers");
  await expect(id(page, "back-bar")).toHaveCount(0);
});

test("in System a topic leads to its flow, and a broker to the brokers", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;more.topics=payments;at=4;room=system");
  await id(page, "part-payments").click();
  await id(page, "look-inside").click();
  await expectView(page, "flow");
  await expect(id(page, "topic-payments")).toHaveAttribute("aria-pressed", "true");
  await id(page, "view-system").click();
  await id(page, "part-broker 2").press("Enter");
  await expectView(page, "brokers");
});

test("in Brokers the menu of a replica or the producers leads inside", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies;at=4");
  for (const [thing, view] of [
    ["cell-P1-B2", "log"],
    ["producers", "keys"],
  ]) {
    await id(page, thing).press("Enter");
    await page.getByRole("menuitem", { name: `Opens the view ${view}` }).press("Enter");
    await expectView(page, view);
    // The thing is gone, so the keyboard continues in the new view.
    await arrive(page);
    await expect(page.locator("body")).not.toBeFocused();
    await id(page, "view-brokers").click();
  }
});

test("the header of a lesson is one row at each width", async ({ page }) => {
  await visit(page, "./#v1;scenario=celebrity-ad");
  for (const width of [1440, 1121, 1120, 1001, 1000, 761, 760, 360]) {
    await page.setViewportSize({ width, height: 800 });
    const [first, last] = await Promise.all(["lessons", "lab"].map((name) => id(page, name).boundingBox()));
    expect(Math.abs(first.y - last.y), `at ${width}`).toBeLessThan(8);
    await expect(id(page, "lab"), `at ${width}`).toBeInViewport({ ratio: 1 });
  }
});

test("on a small phone the header and the speed slider fit, and no hint covers Play", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await visit(page, "./#v1;scenario=broker-dies;step=1");
  await id(page, "lab").click();
  await expect(id(page, "view-log")).toBeInViewport({ ratio: 1 });
  expect((await id(page, "speed").boundingBox()).width).toBeGreaterThanOrEqual(70);
  const [hint, header] = await Promise.all([".toast", ".top"].map((part) => page.locator(part).boundingBox()));
  expect(header.height, "three rows").toBeLessThan(160);
  expect(hint.y).toBeGreaterThan(header.y + header.height);
});
