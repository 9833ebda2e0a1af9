// The free mode: how it opens, its brokers, a design that falls behind, and the export to a real Kafka.

import { readFile } from "node:fs/promises";
import { choose as chooseOnCard, openCard } from "./board.mjs";
import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  frames,
  id,
  open,
  openMore,
  pause,
  phone,
  playUntil,
  set,
  test,
  value,
  visit,
} from "./support.mjs";
import { smoke } from "./tags.mjs";

const EMPTY = "./#v1;scenario=empty-cluster";
const FREE = `${EMPTY};rate=20;room=system`;

const choose = (page, name) => page.getByRole("menuitem", { name }).click();

test("it opens on a healthy map that plays, and its traffic is no change", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, FREE);
  await playUntil(page, (expect) => expect(id(page, "clock")).toContainText("00:05"));
  await expect(id(page, "caption")).toHaveClass(/\bgood\b/);
  await expect(id(page, "forget")).toHaveCount(0);
  await pause(page);
  await set(page, "partitions", 6);
  await id(page, "forget").click();
  await expect(id(page, "setting-partitions")).toHaveValue("3");
  await expect(id(page, "setting-rate")).toHaveValue("20");
});

test("with reduced motion it waits on the ready cluster", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, EMPTY);
  await expect(id(page, "clock")).toContainText("00:04.000");
  await expect(id(page, "play")).toHaveAttribute("data-playing", "false");
  await expect(id(page, "system")).toContainText("Broker 3: leads 1 partition");
});

test("a broker is added in the map, and cut from one other broker in its menu", async ({ page }) => {
  await open(page, `${FREE};at=5`);
  await id(page, "part-all brokers").click();
  await choose(page, /^Add a broker/);
  await arrive(page);
  await expect(id(page, "part-broker 4")).toBeVisible();
  await id(page, "view-brokers").click();
  await id(page, "broker-B2").press("Shift+Enter");
  await openMore(page);
  await choose(page, /^Cut it only from/);
  await arrive(page);
  await choose(page, /^Broker 3/);
  await arrive(page);
  await expect(page).toHaveURL(/=add-broker.*=cut:b2:b3/);
});

test("its link is sound after the shown topic has been reset away", async ({ page }) => {
  await open(page, `${FREE};more.topics=payments;room.topic=payments;at=5`);
  await id(page, "forget").click();
  await playUntil(page, (expect) => expect(page.url()).not.toContain("payments"));
});

test("a design that falls behind says why, and Result offers what helps", async ({ page }) => {
  await open(page, `${EMPTY};rate=100;keys=hot:60;processing.ms=40;room=system;at=10`);
  await expect(id(page, "caption")).toHaveText(/^This design falls behind: anna sends \d+ a second to .* handles 25$/);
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

test("a design is exported as files, each of which can be downloaded", smoke, async ({ page }) => {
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

for (const viewport of [{ width: 1280, height: 720 }, phone]) {
  test(`six clicks add up to one run, which its link replays, ${viewport.width} px wide`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await visit(page, "./");
    await page.getByRole("link", { name: /^Free mode/ }).click();
    await expect(page.locator(".presets")).toBeVisible();
    await frames(page, 5);
    await expect(id(page, "settings")).toHaveCount(0);
    const press = async (name, seconds = 5) => {
      const button = page.locator(".presets").getByRole("button", { name });
      await expect(button).toBeInViewport({ ratio: 1 });
      await button.click();
      await frames(page, 10 * seconds);
    };
    const longestPile = async () =>
      Math.max(...(await Promise.all([0, 1, 2].map((lane) => value(id(page, `lane-${lane}`))))));

    await press("Make a key hot");
    const pile = await longestPile();
    expect(pile).toBeGreaterThan(200);
    await press("Salt it");
    expect(await longestPile()).toBeLessThan(pile / 2);
    await press("Crash the leader", 12);
    await press("Add a consumer");
    await press("Send a poison pill");
    await playUntil(page, (expect) => expect(id(page, "dead-letters")).toHaveAttribute("data-value", "1"));
    await press("Redrive");
    await playUntil(page, (expect) => expect(id(page, "dead-letters")).toHaveAttribute("data-value", "0"));

    await pause(page);
    await expect(page).toHaveURL(/keys:hot.*key:salt.*crash:b.*consumers:4.*poison:key.*redrive:all/);
    const before = [await id(page, "clock").textContent(), await longestPile()];
    const link = page.url();
    await page.goto("about:blank");
    await visit(page, link);
    expect([await id(page, "clock").textContent(), await longestPile()]).toEqual(before);
  });
}

test("Compare acks starts a new run, and Undo returns to the old one", async ({ page }) => {
  await visit(page, FREE);
  await page.getByRole("button", { name: "Compare acks (new run)" }).click();
  await playUntil(page, (expect) => expect(id(page, "left-lost")).toHaveAttribute("data-value", /^[1-9]/));
  expect(await value(id(page, "right-lost"))).toBe(0);
  await expect(id(page, "side-right")).toContainText("No acknowledged record is lost");
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Control+z");
  await expect(id(page, "pair")).toHaveCount(0);
});

test("consumers and partitions join the running system, and a new policy is a redeployment", async ({ page }) => {
  await visit(page, "./#v1;scenario=empty-cluster;rate=20;at=10.000;room=system");
  await openCard(page, "app");
  await id(page, "more-consumers").click();
  await expect(page).toHaveURL(/;@10\.000=consumers:4$/);
  await chooseOnCard(page, "failure.policy", "retry topics, then the DLQ");
  await expect(page).toHaveURL(/=redeploy-consumers:/);

  await openCard(page, "events");
  await id(page, "more-partitions").click();
  await playUntil(page, (expect) => expect(id(page, "ahead")).toContainText("The producers refresh their metadata"));
  await id(page, "go-there").click();
  await playUntil(page, (expect) => expect(id(page, "ahead")).toHaveCount(0));
});

test("the first Tab offers a way past the header", async ({ page }) => {
  await visit(page, FREE);
  for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
  await expect(page.getByRole("button", { name: "Make a key hot" })).toBeFocused();
});
