// Low windows, forced colours, touch screens, and what a screen reader gets.

import { expect, expectAccessible, frames, id, pause, phone, playUntil, switchOn, test, visit } from "./support.mjs";

const FREE = "./#v1;scenario=empty-cluster;rate=20;at=5;room=flow";

test.beforeEach(({ context }) => context.addInitScript(switchOn, "workbench"));

test("a low window keeps its picture, and a question its first answer", async ({ page }) => {
  await visit(page, FREE);
  for (const [width, height, minPicture] of [
    [1280, 590, 295],
    [844, 340, 160],
  ]) {
    await page.setViewportSize({ width, height });
    await frames(page, 4);
    expect((await id(page, "canvas").boundingBox()).height).toBeGreaterThanOrEqual(minPicture);
  }
  await visit(page, "./#v1;scenario=broker-dies;step=3");
  await expect(id(page, "answer-1")).toBeInViewport({ ratio: 1 });
});

test("at 400 % zoom a lesson fits and the header scrolls away, and with forced colours the chosen value has an outline", async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await visit(page, "./#v1;scenario=broker-dies");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await visit(page, FREE);
  await page.evaluate(() => scrollTo(0, 300));
  await expect(page.locator("#app .top")).not.toBeInViewport();

  await page.emulateMedia({ forcedColors: "active" });
  await expect(id(page, "view-flow")).toHaveCSS("outline-style", "solid");
  await expect(id(page, "view-log")).toHaveCSS("outline-style", "none");
});

test("axe-core sees the colours, although the tests paint nothing", async ({ page }) => {
  await visit(page, "./#v1;scenario=broker-dies");
  await id(page, "situation").evaluate((title) => title.style.setProperty("color", "#ccc"));
  await expect(expectAccessible(page, ["color-contrast"])).rejects.toThrow(/color-contrast/);
});

test("a screen reader gets the question, then the verdict and the explanation in whole sentences", async ({ page }) => {
  const expectAnnounced = (text) => playUntil(page, (expect) => expect(id(page, "announcement")).toHaveText(text));
  await visit(page, "./#v1;scenario=broker-dies;step=2");
  await expect(page).toHaveTitle("A broker dies · Partitura");
  await id(page, "play-clip").press("Enter");
  await expectAnnounced(/^The controller has not noticed yet/);
  await id(page, "next").press("Enter");
  await expectAnnounced(/Answer 1: They fail\. Answer 2: /);
  await page.keyboard.press("Enter");
  await expect(id(page, "question")).toBeFocused();

  await id(page, "answer-1").press("Enter");
  await expectAnnounced(/^Not quite\. .* The answer: .* The shop retries/);
  await expect(id(page, "step-title")).toBeFocused();
});

test("a screen reader hears which key is hot, and labels change slowly until the run pauses", async ({ page }) => {
  await visit(page, FREE);
  await page.getByRole("button", { name: "Make a key hot" }).click();
  await playUntil(page, (expect) =>
    expect(id(page, "spoken-status")).toHaveText(/P\d falls behind\. The key \S+ is hot/),
  );
  await playUntil(page, (expect) => expect(id(page, "lane-1")).toHaveAccessibleName(/falls behind/));
  const labels = new Set();
  for (let look = 0; look < 20; look++) {
    await frames(page, 4);
    labels.add(await id(page, "lane-1").getAttribute("aria-label"));
  }
  expect(labels.size).toBeGreaterThan(1);
  expect(labels.size).toBeLessThan(7);

  await pause(page);
  await expect(id(page, "scrubber")).toHaveAttribute("aria-valuetext", await id(page, "clock").textContent());
  await id(page, "lane-1").hover();
  await expect(page.locator(".stage-tip")).toHaveText(await id(page, "lane-1").getAttribute("aria-label"));
  await page.keyboard.press("Escape");
  await expect(page.locator(".stage-tip")).toHaveCount(0);
});

test("character shortcuts can be turned off, and typing still works", async ({ page }) => {
  await visit(page, FREE);
  await page.keyboard.press("?");
  await page.getByLabel("Single-character shortcuts").uncheck();
  await page.reload();
  await visit(page, FREE);
  await page.keyboard.press("p");
  const field = page.getByPlaceholder("Type a key");
  await field.pressSequentially("pia");
  await expect(field).toHaveValue("pia");
  await expect(id(page, "slide")).toHaveCount(0);
});

test.describe("on a phone", () => {
  test.use({ viewport: phone, hasTouch: true });

  test("a touch beside the thumb moves the playhead, and the console leaves 160 px of the picture in sight", async ({
    page,
  }) => {
    await visit(page, FREE);
    const { x, width } = await id(page, "scrubber").boundingBox();
    await id(page, "scrubber").dispatchEvent("pointermove", { pointerType: "touch", clientX: x + width / 2 });
    await playUntil(page, (expect) => expect(id(page, "clock")).toHaveText(/^00:(29|30)/));

    await id(page, "more").click();
    await page.getByRole("menuitem", { name: /^Console/ }).click();
    await frames(page, 4);
    const [picture, console] = [await id(page, "canvas").boundingBox(), await page.locator(".console").boundingBox()];
    expect(console.y - picture.y).toBeGreaterThanOrEqual(160);
  });

  test("a link to a late moment stops at the memory budget, and a restart plays again", async ({ page }) => {
    await page.addInitScript(() => {
      const { instantiateStreaming } = WebAssembly;
      WebAssembly.instantiateStreaming = async (...given) => (globalThis.app = await instantiateStreaming(...given));
    });
    await visit(page, "./#v1;scenario=empty-cluster;rate=50000;linger.ms=100;partitions=6;at=3000");
    await expect(id(page, "out-of-memory")).toBeVisible();
    expect(await page.evaluate(() => globalThis.app.instance.exports.memory.buffer.byteLength)).toBeLessThan(220e6);
    await id(page, "out-of-memory").getByRole("button", { name: "Restart" }).click();
    await frames(page, 4);
    await id(page, "play").click();
    await playUntil(page, (expect) => expect(id(page, "clock")).toHaveText(/^00:02/));
    await expect(id(page, "out-of-memory")).toHaveCount(0);
    await expect(page).toHaveURL(/partitions=6/);
  });
});
