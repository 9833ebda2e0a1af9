// A challenge: from a failing design to a passing one, what a red requirement offers, and what a design that passes gets.

import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { add, choose, connect, openCard, press } from "./board.mjs";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  id,
  phone,
  playFast,
  playUntil,
  test,
  unfold,
  visit,
} from "./support.mjs";

const file = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Presses the button, and waits for the whole verdict. */
async function testDesign(page) {
  await id(page, "test-design").click();
  await expect(id(page, "verdict")).toHaveText(/^Your design passes/, { timeout: 300_000 });
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return readFile(await download.path(), "utf8");
}

test("a click counter goes from failing to passing without All settings", async ({ page }) => {
  test.slow();
  await visit(page);
  await unfold(page);
  await page.getByRole("link", { name: /^Count the clicks on ads/ }).click();
  await arrive(page);
  await expect(id(page, "add-producers")).toHaveCount(0);
  await add(page, "consumers", "writers");
  await connect(page, "in", "clicks");
  await connect(page, "out", "billing");
  await choose(page, "consumers", 8);
  await openCard(page, "clicks");
  await choose(page, "partitions", 8);
  await choose(page, "replication.factor", 3);
  await testDesign(page);

  await expect(page.locator(".requirement").first()).toHaveAttribute("data-state", "failed");
  await expect(id(page, "objections").getByRole("heading")).toHaveText([
    "min.insync.replicas=1",
    "No DLQ for a poison pill",
  ]);
  const viral = id(page, "demand-2");
  await expect(viral).toHaveAttribute("data-state", "failed");
  await expect(viral).toContainText(/late, 3 s allowed.*ad-1 sends/);
  await viral.getByTestId("hint").click();
  await expect(viral.getByRole("link")).toHaveAttribute("href", "#v1;scenario=celebrity-ad");
  await viral.getByTestId("watch").click();
  await arrive(page);
  await playFast(page);
  await playUntil(page, (expect) => expect(id(page, "watched").locator(".is-over")).toBeVisible());

  await openCard(page, "producers of clicks");
  await choose(page, "key", "none");
  await expect(id(page, "watched")).toHaveCount(0);
  await expect(id(page, "verdict")).toContainText("test it again");
  await openCard(page, "sink of writers");
  await choose(page, "sink.dedup", "is ignored: idempotent consumer");
  await openCard(page, "writers");
  await choose(page, "retry.poison", "goes to the DLQ at once");
  await openCard(page, "clicks");
  await choose(page, "min.insync.replicas", 2);
  await testDesign(page);
  await expect(id(page, "verdict")).toHaveText("Your design passes 7 of 7");
  await expect(id(page, "sentences").getByRole("listitem")).toHaveCount(5);
  await expect(id(page, "sentences")).toContainText(/8 partitions.*I use no partition key/);
  await expect(id(page, "limits").getByTestId("watch").first()).toBeVisible({ timeout: 120_000 });

  expect(await saved(page, "save-diagram")).toMatch(/<svg[\s\S]*writers/);
  expect(await saved(page, "save-design")).toContain('sink.dedup = "on"');
  await press(page, "export-design");
  await expect(page.getByRole("dialog")).toContainText("--topic clicks");
  await page.keyboard.press("Escape");
  await expectAccessibleEverywhere(page);
});

test("a teacher's file is a challenge, also as a link, and a design that does nothing fails it", async ({ page }) => {
  const [, example] = (await readFile(file("challenges/README.md"), "utf8")).split(/```(?:toml)?\n/);
  await visit(page, "./#v1;scenario=empty-cluster");
  await id(page, "file").setInputFiles({ name: "own.toml", mimeType: "text/plain", buffer: Buffer.from(example) });
  await expect(id(page, "challenge")).toContainText("Welcome each new user");
  await arrive(page);
  await press(page, "play");
  await expect(page).toHaveURL(/#v1z;/);
  await page.reload();
  await visit(page, page.url());
  await testDesign(page);
  await expect(id(page, "demand-1")).toContainText("no consumers write mail");
  await expectAccessibleEverywhere(page);
});

test("the file of a design opens on its challenge, whose workload cannot be changed", async ({ page }) => {
  await visit(page, "./#v1;scenario=empty-cluster");
  await id(page, "file").setInputFiles(file("crates/judge/tests/designs/ad-clicks/pass-salt-and-merge.toml"));
  await expect(id(page, "challenge")).toContainText("Count the clicks on ads");
  await arrive(page);
  await openCard(page, "merger");
  await press(page, "part-settings");
  await page.keyboard.type("processing.ms");
  await expect(id(page, "settings")).toContainText("the challenge gives it");
});

test("on a phone, the test brings the requirements into view", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, "./#v1;scenario=ad-clicks");
  await expect(id(page, "demand-1")).not.toBeInViewport();
  await testDesign(page);
  await expect(id(page, "demand-1")).toBeInViewport({ ratio: 1 });
});
