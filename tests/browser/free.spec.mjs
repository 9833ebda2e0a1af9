// The free mode: its buttons, a design that falls behind, and the export to a real Kafka.

import { readFile } from "node:fs/promises";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  frames,
  id,
  open,
  pause,
  phone,
  playUntil,
  test,
  value,
  visit,
} from "./support.mjs";
import { smoke } from "./tags.mjs";

const EMPTY = "./#v1;scenario=empty-cluster";
const FREE = `${EMPTY};rate=20;room=system`;

const choose = (page, name) => page.getByRole("menuitem", { name }).click();

test("a click crashes the leader, and the link replays the open tab", smoke, async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page, "./");
  await page.getByRole("link", { name: /^Free mode/ }).click();
  await frames(page, 5);
  await expect(id(page, "settings")).toHaveCount(0);
  for (const name of ["Failover", "Crash the leader", /^Keys$/, "Make a key hot"]) {
    const button = page.getByRole("button", { name });
    await expect(button).toBeInViewport({ ratio: 1 });
    await button.click();
    await frames(page, 20);
  }
  await pause(page);
  await expect(page).toHaveURL(/scenario=stage-keys.*keys:hot/);
  await id(page, "workbench").click();
  await arrive(page);

  const piles = () => Promise.all([0, 1, 2].map((lane) => value(id(page, `lane-${lane}`))));
  const look = async () => [await id(page, "clock").textContent(), Math.max(...(await piles()))];
  const [before, link] = [await look(), page.url()];
  await page.goto("about:blank");
  await visit(page, link);
  expect(await look()).toEqual(before);
});

test("a design that falls behind says why, and Result offers what helps", async ({ page }) => {
  await open(page, `${EMPTY};rate=100;keys=hot:60;processing.ms=40;room=system;at=10`);
  await expect(id(page, "caption")).toHaveText(
    /^This design falls behind: anna is hot\. P1 gets \d+ a second, and 25 are/,
  );
  await page.getByRole("tab", { name: "Result" }).click();
  await expect(id(page, "behind")).toContainText("Salt the key");
  await expect(id(page, "ledger-unprocessed")).toHaveClass(/\bbad\b/);
  await expect(id(page, "ledger-p99_us")).toHaveText(/ s$/);
  await expect(id(page, "trial").locator("option")).toHaveText([/^key=salt/, /^processing time/]);
  await id(page, "behind-settings").click();
  await expect(id(page, "setting-search")).toBeFocused();
  await page.getByRole("tab", { name: "Result" }).click();
  await id(page, "try").click();
  await playUntil(page, (expect) => expect(id(page, "clock")).toContainText("00:10"));
  await expect(id(page, "behind")).toHaveCount(0);
});

test("a design is exported as files, each of which can be downloaded", async ({ page }) => {
  await open(page, `${FREE};failure.policy=retry-topics;at=5`);
  await id(page, "more").click();
  await choose(page, /^Export to a real Kafka/);
  const dialog = id(page, "real-kafka");
  await expect(dialog.locator("pre")).toContainText("--topic events-dlq --partitions 3");
  await dialog.getByRole("button", { name: "consumer-app.properties" }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), id(page, "download-file").click()]);
  expect(download.suggestedFilename()).toBe("consumer-app.properties");
  expect(await readFile(await download.path(), "utf8")).toContain("\ngroup.id=app\n");
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
});

test("the first Tab offers a way past the header", async ({ page }) => {
  await visit(page, FREE);
  for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
  await expect(page.getByRole("button", { name: "Make a key hot" })).toBeFocused();
});
