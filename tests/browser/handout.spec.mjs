// Links with a task or a file, their QR codes, and the list of opened files.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import decodeQR from "qr/decode.js";
import { field, partitura, press, saved } from "./handouts.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  id,
  open,
  openKeys,
  pressNext,
  set,
  test,
  visit,
  whilePainted,
} from "./support.mjs";

const mine = readFileSync(new URL("../../scenarios/broker-dies.toml", import.meta.url), "utf8").replace(
  /^question = .*/m,
  'question = "Mine?"',
);
const give = (page, text) =>
  id(page, "file").setInputFiles({ name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
/** Text that hardly gets shorter when it is packed. */
const noise = (length) => createHash("shake256", { outputLength: length }).digest("base64url").slice(0, length);

/** Projects the code, and reads it from a picture in which the screen is that many pixels high. */
async function scan(page, height) {
  await press(page, "Project the code");
  const shrink = async ([png, height]) => {
    const blob = new Blob([Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0))]);
    const picture = await createImageBitmap(blob, { resizeHeight: height, resizeQuality: "high" });
    const pen = new OffscreenCanvas(picture.width, height).getContext("2d");
    pen.drawImage(picture, 0, 0);
    return { width: picture.width, height, data: new Uint8Array(pen.getImageData(0, 0, picture.width, height).data) };
  };
  const screenshot = await whilePainted(page, () => page.screenshot());
  const picture = await page.evaluate(shrink, [screenshot.toString("base64"), height]);
  await page.keyboard.press("Escape");
  return decodeQR(picture);
}

test("a changed lesson is handed out with a task, and the command line plays the same run", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "./#v1;scenario=broker-dies;acks=1;step=1;at=5.000;@4.000=rate:50");
  await id(page, "share").click();
  await field(page, "Title").fill("Übung 3; <b>acks</b>");
  await field(page, "Task").fill("Lose nothing.\nWhich [setting] helps?");
  await press(page, "Copy link");
  await expect(page.getByRole("dialog")).toContainText("Link copied");
  await expectAccessible(page);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(await scan(page, 280)).toBe(link);
  const file = await saved(page);
  expect(partitura("check", file)).toContain("OK (1 step,");
  await page.keyboard.press("Escape");

  await visit(page, link);
  await expect(id(page, "task")).toContainText("Übung 3; <b>acks</b>Lose nothing.");
  await expect(id(page, "step-number").or(id(page, "forget"))).toHaveCount(0);
  const { digest } = JSON.parse(partitura("run", link, "--json"));
  await expect(id(page, "digest")).toHaveText(digest);
  expect(partitura("run", file, "--until", "5s")).toContain(digest);

  await openKeys(page);
  await expect(id(page, "task")).toBeInViewport();
  await id(page, "view-brokers").click();
  await expect(id(page, "task")).toBeInViewport();
  await set(page, "partitions", 5);
  await page.reload();
  await expect(id(page, "task")).toBeVisible();
  await arrive(page);
  await expect(id(page, "digest")).toHaveText(JSON.parse(partitura("run", page.url(), "--json")).digest);
  await id(page, "forget").click();
  await arrive(page);
  await expect(id(page, "digest")).toHaveText(digest);
});

test("an opened file is in the link and stays in the list", async ({ page }) => {
  const header = page.locator("header.top");
  const choose = async (name) => {
    await id(page, "lessons").click();
    await page.getByRole("menuitem", { name }).click();
  };
  await visit(page);
  await give(page, mine);
  await pressNext(page);
  await arrive(page);
  const link = page.url();
  expect(partitura("run", link)).toContain("choice 2: They wait in the shop");
  await choose("Free mode");
  await expect(header).toContainText("Free mode");
  await page.goBack();
  await expect(header).toContainText("Mine?");
  await expect(id(page, "step-number")).toContainText("Step 2");
  await visit(page, "./#v1;scenario=empty-cluster");
  await page.reload();
  await choose("mine.toml");
  await expect(header).toContainText("Mine?");

  // This one fits in no link.
  await give(page, `${mine.replace("Mine?", "Large?")}# ${noise(40_000)}`);
  await expect(header).toContainText("Large?");
  await id(page, "share").click();
  await expect(page.getByRole("dialog")).toContainText("does not fit in a link");
  await field(page, "Task").fill("Guess first.");
  expect(partitura("check", await saved(page))).toContain("OK (7 steps");
  await page.reload();
  await press(page, "mine.toml");
  await expect(header).toContainText("Large?");
  await id(page, "home").click();
  await press(page, "Remove mine.toml from this list");
  await expect(page.locator(".own-file")).toHaveCount(0);
  await visit(page, link);
  await expect(header).toContainText("Mine?");
});

test("the densest codes can be read from the back row, and a longer link gets none", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await visit(page, "./#v1;scenario=empty-cluster;title=A;task=B");
  await id(page, "share").click();
  const [dialog, link] = [page.getByRole("dialog"), () => field(page, "Link").inputValue()];
  const rest = (await link()).length - 1;
  for (const [length, height, warnings] of [
    [520, 280, 0],
    [1273, 560, 1],
  ]) {
    await field(page, "Task").fill(`${noise(length - rest - 1)}x`);
    expect(await link()).toHaveLength(length);
    await expect(dialog.getByText("has to zoom in")).toHaveCount(warnings);
    expect(await scan(page, height)).toBe(await link());
  }
  await field(page, "Task").fill(noise(1274 - rest));
  await expect(dialog).toContainText("Too long for a QR code");
  await expect(dialog.getByRole("img")).toHaveCount(0);
});
