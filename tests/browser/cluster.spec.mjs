// The dialog "Your cluster". `crates/advisor/tests` has the tests of what it reads and answers.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { press, saved } from "./handouts.mjs";
import { arrive, expect, expectAccessibleEverywhere, id, open, pass, test, unfold, visit } from "./support.mjs";
import { smoke, sweep } from "./tags.mjs";

const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const path = (name) => inProject(`crates/advisor/tests/${name}`);
const file = (name) => readFileSync(path(name), "utf8");
const GROUP = ["harbour/group-describe-1.txt", "harbour/group-describe-2-after-60s.txt"];
const SECRETS =
  /MADEUP|not-a-real-password|KAFKA_PASSWORD|harbour\.example|10\.40\.|consumer-tracking|scan-gateway|HUB-/;

const dialog = (page) => page.getByRole("dialog", { name: "Your cluster" });

async function start(page) {
  await visit(page);
  await unfold(page);
  await page.getByRole("button", { name: "Your cluster" }).click();
  await expect(page.getByLabel("Paste here")).toBeFocused();
}

const paste = (page, text) =>
  page.getByLabel("Paste here").evaluate((box, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

const dropOn = (locator, names) =>
  locator.evaluate(
    (target, files) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
      target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    names.map((name) => [name.split("/")[1], file(name)]),
  );

const played = (page) =>
  expect(id(page, "cluster-progress")).toHaveText(/^(Runs have confirmed|None of the)/, { timeout: 120_000 });
const warning = (page, title) =>
  page.locator(".cluster-warnings > li", { has: page.getByText(title, { exact: true }) });

test("one paste says what is broken now, and what stops with each broker and zone", smoke, async ({ page }) => {
  await start(page);
  await paste(page, file("harbour/topics-describe-all.txt"));
  await expect(id(page, "cluster-read")).toContainText("40 topics with 370 partitions");
  await expect(page.getByLabel("Paste here")).toHaveValue("");
  await expect(dialog(page).getByRole("heading", { level: 3 }).first()).toHaveText("Now");
  await expect(id(page, "cluster-now")).toContainText(/under-replicated.*web\.clickstream/s);
  const cells = (name) => page.getByRole("row", { name }).locator("td b");
  await expect(cells(/^Broker 11/)).toHaveText(["0", "1", "7", "1", "62"]);
  await expect(cells(/^Zone \(13, 16\)/)).toHaveText(["0", "4", "14", "0", "118"]);
  await expect(page.getByRole("row", { name: /^Broker 16/ })).toContainText("invoice.lines.v1: P0, P4, P5");
  await press(page, "Play: Broker 11 fails");
  await expect(dialog(page)).toContainText(/Broker 11 fails, scans\.dlq.*Partition \d+ is offline/s);
  await played(page);
  await warning(page, "Only one replica").locator("summary").click();
  await expectAccessibleEverywhere(page);
});

test("a broker that is down is drawn and named, and has no row of zeros", async ({ page }) => {
  await start(page);
  await paste(page, file("pastes/now-broker-down.txt"));
  await expect(page.getByRole("img", { name: /^Broker 3 down.*4 out of sync/ })).toBeVisible();
  await expect(page.getByRole("img", { name: /^Broker 1.*1 leading, refuses writes/ })).toBeVisible();
  await expect(page.getByRole("row", { name: /^Broker 3/ })).toContainText("It is down already.");
  await press(page, "Forget all");
  await expect(dialog(page).getByRole("heading", { level: 3 })).toHaveCount(0);
});

test("a question opens two runs, and the dialog is there again after going back", async ({ page }) => {
  await visit(page);
  await dropOn(page.getByRole("heading", { level: 1 }), ["harbour/topics-describe-one.txt", ...GROUP]);
  await expect(id(page, "cluster-groups")).toContainText(/6\s000 records come per second/);
  await page.getByLabel("Seconds between its two readings").fill("120");
  await expect(id(page, "cluster-groups")).toContainText(/3\s000 records come per second/);
  await press(page, "Broker 16 fails");
  await page.getByRole("link", { name: "Watch both runs" }).click();
  await expect(page).toHaveURL(/#v1/);
  await arrive(page);
  await expect(dialog(page)).toHaveCount(0);
  await expect(page.getByText("parcel.scans.v3").first()).toBeAttached();
  await expect(page.getByRole("alert")).toHaveCount(0);
  await page.goBack();
  await expect(id(page, "cluster-groups")).toBeVisible();
});

test("a hot partition gets its remedies, and each opens as two runs", async ({ page }) => {
  await start(page);
  await paste(page, file("pastes/hot-partition-in-offsets.txt"));
  await expect(id(page, "cluster-now")).toContainText(/A hot partition is likely.*94 %/);
  await played(page);
  await expect(id(page, "cluster-advice")).toContainText(/If it is one key.*a salt.*If it is many keys.*workers/);
  await page.getByText("A salt: it helps").click();
  await expect(dialog(page)).toContainText("A salted key loses its order");
  await expectAccessibleEverywhere(page);
  await page.getByRole("link", { name: "Watch both runs" }).first().click();
  await arrive(page);
  await expect(page.getByText("The right run has the fix: a salt")).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("the group and the profile can be chosen", async ({ page }) => {
  await open(page);
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: /^Your cluster/ }).click();
  await expect(page.getByLabel("Paste here")).toBeFocused();
  await dropOn(dialog(page), ["pastes/healthy.txt", "pastes/two-groups.txt", "pastes/spring-nonprod.yml"]);
  await expect(id(page, "cluster-load")).toContainText("the group packers");
  await dialog(page).getByLabel("Group", { exact: true }).selectOption("old-test");
  await expect(id(page, "cluster-load")).toContainText("the group old-test: they have its lag, and no consumers");
  await expect(warning(page, "acks is not all")).toBeVisible();
  await dialog(page).getByLabel("Profile").selectOption("nonprod");
  await expect(dialog(page).getByRole("region", { name: "What was read" })).toContainText("acks=all");
  await expect(warning(page, "acks is not all")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(id(page, "more")).toBeFocused();
});

test("of hundreds of topics the table comes first, and then each can be chosen", async ({ page }) => {
  await start(page);
  const topics = Array.from({ length: 300 }, (_, number) => file("pastes/healthy.txt").replaceAll("orders", number));
  await paste(page, topics.join(""));
  await expect(
    page
      .getByRole("row", { name: /^Broker 1/ })
      .locator("td b")
      .last(),
  ).toHaveText("300");
  await pass(page, 250);
  await dialog(page).getByLabel("Topic", { exact: true }).selectOption("bakery.299");
  await expect(id(page, "cluster-load")).toContainText("bakery.299: 3 partitions");
});

test("a click before the app has arrived opens the dialog afterwards", async ({ page }) => {
  let resolve;
  const isClicked = new Promise((done) => (resolve = done));
  await page.route(/partitura-app.*\.wasm$/, (route) => isClicked.then(() => route.continue()), { times: 1 });
  await page.goto("./", { waitUntil: "domcontentloaded" });
  await unfold(page);
  await page.getByRole("button", { name: /^Your cluster/ }).click();
  resolve();
  await expect(dialog(page)).toBeVisible();
});

test("its program is loaded when it is opened, and dropped files wait for another try", async ({
  page,
  complaints,
}) => {
  complaints.allow(/ERR_FAILED/);
  await page.route(/partitura-cluster_bg\.wasm$/, (route) => route.abort(), { times: 1 });
  await visit(page);
  await dropOn(page.getByRole("heading", { level: 1 }), ["pastes/now-broker-down.txt"]);
  await expect(dialog(page).getByRole("alert")).toContainText("did not arrive");
  await press(page, "Try again");
  await expect(page.getByRole("row", { name: /^Broker 3/ })).toContainText("It is down already.");
  await expect(dialog(page)).toHaveCount(1);
});

test("each run is played in the worker, and none without it", async ({ page, complaints }) => {
  complaints.allow(/ERR_FAILED/);
  await start(page);
  await page.route(/partitura-worker_bg\.wasm$/, (route) => route.abort(), { times: 1 });
  await paste(page, "auto.offset.reset=latest");
  await expect(warning(page, "auto.offset.reset=latest")).toContainText(/Not played.*did not arrive/s);

  await page.evaluate(() => {
    const send = Worker.prototype.postMessage;
    globalThis.jobs = 0;
    Worker.prototype.postMessage = function (...parts) {
      // The greeting and the farewell of gloo-worker are a few bytes.
      globalThis.jobs += parts[0].length > 100;
      send.apply(this, parts);
    };
  });
  await paste(page, file("pastes/healthy.txt"));
  await expect(id(page, "cluster-progress")).toHaveText("Runs have confirmed 1 of 1 risk.", { timeout: 120_000 });
  expect(await page.evaluate(() => globalThis.jobs)).toBe(40);
  // The runs of the first risk are the same as before, so they are not played again.
  await paste(page, "controlled.shutdown.enable=false");
  await expect(id(page, "cluster-progress")).toHaveText("Runs have confirmed 2 of 2 risks.", { timeout: 120_000 });
  expect(await page.evaluate(() => globalThis.jobs)).toBe(80);
  await expect.poll(() => page.workers()).toEqual([]);
});

const pastes = Object.entries(JSON.parse(file("pastes/answers.json")).files).map(([name, { paste_first }]) => [
  "pastes",
  [paste_first ?? [], name].flat(),
]);
const harbour = ["harbour", readdirSync(path("harbour")).filter((name) => !/README|versions/.test(name))];
const SAMPLE = 3;

test("the page and the command line give equal answers for a sample of the pastes", smoke, ({ page }) =>
  expectEqualAnswers(page, pastes.slice(0, SAMPLE)),
);

test("the page and the command line give equal answers", sweep, async ({ page }) => {
  test.slow();
  await expectEqualAnswers(page, [...pastes.slice(SAMPLE), harbour]);
});

/** Gives each list of files, with its folder, to the page and to `partitura advise`, and compares their answers. */
async function expectEqualAnswers(page, lists) {
  await start(page);
  for (const [folder, names] of lists) {
    const command = spawnSync(inProject("target/debug/partitura"), ["advise", "--json", ...names], {
      cwd: path(folder),
      encoding: "utf8",
    });
    const printed = JSON.parse(command.stdout);
    await dropOn(
      dialog(page),
      names.map((name) => `${folder}/${name}`),
    );
    if (command.status === 2) {
      await expect(id(page, "cluster-read")).toContainText(printed.files.at(-1).refused);
    } else {
      await played(page);
      const json = readFileSync(await saved(page, "Download all answers as JSON"), "utf8");
      expect(JSON.parse(json), names.join()).toEqual(printed);
      expect(json + (await dialog(page).innerHTML())).not.toMatch(SECRETS);
      await expect(id(page, "cluster-now").locator("p")).toHaveText(printed.now.map(({ text }) => text));
      await expect(page.locator(".cluster-risk b")).toHaveText(printed.warnings);
    }
    await press(page, "Forget all");
  }
}

test("a remedy and a compose file can be taken home, and have no key", async ({ page }) => {
  await start(page);
  await paste(page, `${file("pastes/healthy.txt")}export TOKEN MADEUP-1\n`);
  await expect(id(page, "cluster-read")).toContainText("Line 5 was not read.");
  await paste(page, file("pastes/api-keys.json"));
  await press(page, "6 partitions");
  await page.getByText("How to do it").click();
  const remedy = readFileSync(await saved(page, "Download"), "utf8");
  expect(remedy).toMatch(/one key alone.*\(http.*#v1.*cannot be undone.*--partitions 6/s);
  const compose = readFileSync(await saved(page, "Download as a compose file"), "utf8");
  expect(compose).toContain("--replica-assignment 1:2:3,2:3:1,3:1:2");
  expect(remedy + compose + (await dialog(page).innerHTML())).not.toMatch(SECRETS);
  await press(page, "Open it in the simulator");
  await arrive(page);
  await expect(page.getByText("This is your topic")).toBeVisible();
});
