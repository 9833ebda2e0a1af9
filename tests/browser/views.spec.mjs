// The four views of the header, their details, and the ways from one to another.

import { arrive, expect, expectAccessible, id, open, pressNext, test, visit } from "./support.mjs";

const marked = (page) => page.getByRole("group", { name: "Views" }).getByRole("button", { pressed: true });
const expectView = (page, name) => expect(page.locator(".page")).toHaveAttribute("data-view", name);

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

test("the header of a lesson has its buttons in one row, and its views, at each width", async ({ page }) => {
  await visit(page, "./#v1;scenario=hot-partition");
  for (const width of [1440, 1121, 1120, 1001, 1000, 761, 760, 360]) {
    await page.setViewportSize({ width, height: 800 });
    const [first, last] = await Promise.all(["lessons", "lab"].map((name) => id(page, name).boundingBox()));
    expect(Math.abs(first.y - last.y), `at ${width}`).toBeLessThan(8);
    for (const name of ["lab", "view-log"]) await expect(id(page, name), `at ${width}`).toBeInViewport({ ratio: 1 });
  }
});

test("the header shows all its buttons at each width, and V goes through its views", async ({ page }) => {
  await open(page, "./#v1;scenario=acknowledged-invisible;step=1");
  for (const width of [
    1920, 1701, 1440, 1366, 1280, 1201, 1100, 1121, 1120, 1024, 901, 900, 800, 761, 760, 600, 390, 360,
  ]) {
    await page.setViewportSize({ width, height: 900 });
    for (const name of ["lessons", "view-log", "play", "share", "help"]) {
      await expect(id(page, name), `${name} at ${width}`).toBeInViewport({ ratio: 1 });
    }
    const over = await page.evaluate(() => {
      const top = document.querySelector(".top");
      return top.scrollWidth - top.clientWidth;
    });
    expect(over, `beyond the header at ${width}`).toBeLessThanOrEqual(0);
  }

  await page.setViewportSize({ width: 1440, height: 900 });
  const views = page.getByRole("group", { name: "Views" }).getByRole("button");
  await expect(views).toHaveText(["System", "Flow", "Brokers", "Log"]);
  await id(page, "view-brokers").click();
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
