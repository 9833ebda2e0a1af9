// The Keys tab: a single key, the user's own data, and another number of partitions. No data leaves the page.

import { writeFile } from "node:fs/promises";
import { keyRows } from "./scenes.mjs";
import { expect, expectAccessibleEverywhere, id, open, playUntil, test, visit } from "./support.mjs";
import { production } from "./tags.mjs";

const view = "./#v1;scenario=world-cup;room=keys";

/** Enters a number of partitions. */
async function partitions(page, n) {
  await id(page, "keys-n").fill(String(n));
  await id(page, "keys-n").press("Enter");
}

/** Chooses a file, with its content from memory. */
const choose = (page, name, text) =>
  id(page, "keys-file").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

/** Drops a file, by default on the Keys tab. */
async function drop(page, name, text, target = id(page, "keys-view")) {
  const data = await page.evaluateHandle(
    ([name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name, { type: "text/csv" }));
      return data;
    },
    [name, text],
  );
  await target.dispatchEvent("drop", { dataTransfer: data });
}

test("a typed key has its partition, its steps and its clients, and the link has its encoding", async ({ page }) => {
  await open(page, view);
  await id(page, "keys-key").fill("user-1");
  await partitions(page, 6);
  await expect(id(page, "keys-partition")).toHaveText("P2");
  await expect(id(page, "keys-P2")).toContainText("user-1");
  await partitions(page, 8);
  await expect(id(page, "keys-partition")).toHaveText("P4");
  await id(page, "keys-steps").click();
  await expect(id(page, "keys-view")).toContainText("Bytes 0 to 3: 75 73 65 72");

  await id(page, "keys-all-clients").locator("summary").first().click();
  await id(page, "keys-find-client").fill("platformatic");
  await expect(id(page, "keys-places").locator("details")).toHaveCount(1);

  await partitions(page, 6);
  await id(page, "keys-key").fill("42");
  await expect(id(page, "keys-partition")).toHaveText("P4");
  await id(page, "keys-as").selectOption("int");
  await expect(id(page, "keys-partition")).toHaveText("P0");
  await expect(id(page, "keys-bytes")).toContainText("2a");
  await playUntil(page, (expect) => expect(page.url()).toContain("room.key=42;room.as=int"));
  await id(page, "keys-key").fill("forty-two");
  await expect(id(page, "keys-no-key")).toContainText("not a whole number");
  await id(page, "keys-as").selectOption("hex");
  await id(page, "keys-key").fill("0000000007 0c75");
  await expect(id(page, "keys-schema")).toContainText("id of the schema, 7");
});

test("a dropped file is read with the selected column, and its bad rows are shown", async ({ page }) => {
  await open(page, view);
  await id(page, "keys-own").click();
  await drop(page, "clicks.csv", "ad,clicks\nad-1,60\nad-2,lots\nad-2,20\nad-3,20\n");
  await expect(id(page, "keys-file-name")).toHaveText("clicks.csv");
  await expect(id(page, "keys-layout")).toBeVisible();
  await id(page, "keys-weight").selectOption({ label: "clicks: 60" });
  await expect(id(page, "keys-problem")).toContainText("Line 3 has a weight that is not a number");
  await id(page, "keys-weight").selectOption({ label: "none" });
  await expect(id(page, "keys-problem")).toHaveCount(0);
  await expect(id(page, "keys-top").locator("tr").filter({ hasText: "ad-2" })).toContainText("50");
  await drop(page, "clicks.jsonl", '{"key":"ad-1"}\n{"key":"ad-2"}\nlots\n{"key":"ad-2"}\n');
  await expect(id(page, "keys-bad")).toContainText("1 bad row");
  await id(page, "keys-bad").locator("summary").click();
  await expect(id(page, "keys-bad")).toContainText("line 3");
  await expect(id(page, "keys-bad")).toContainText("lots");
});

test("a table that is dropped on the start page opens here, and a column of ids gets a hint", async ({ page }) => {
  await visit(page, "./");
  const rows = Array.from({ length: 43 }, (_, number) => `order-${number}\n`);
  await drop(page, "orders.csv", rows.join(""), page.locator("#start"));
  await expect(id(page, "keys-file-name")).toHaveText("orders.csv");
  await expect(id(page, "keys-bias")).toContainText("choose another column");
});

test("Open a file takes a table, and asks which of two columns is the key", async ({ page }) => {
  await visit(page, "./");
  const buffer = Buffer.from("customer,city,zip\nacme,Bonn,53111\nacme,Rome,118\nglobex,Rome,118\nhooli,Rome,118\n");
  await id(page, "file").setInputFiles({ name: "orders.csv", mimeType: "text/csv", buffer });
  await expect(id(page, "keys-problem")).toContainText("can be read in two ways");
  await expect(id(page, "keys-otherwise")).toHaveText("City is the key");
  await id(page, "keys-confirm").click();
  await expect(id(page, "keys-problem")).toHaveCount(0);
  await expect(id(page, "keys-top").locator("tr").filter({ hasText: "acme" })).toContainText("50");
});

test("a key does not stay for the next run", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;room=flow;room.key=mine");
  await page.evaluate(() => (location.hash = "v1;scenario=stage"));
  await id(page, "preset-1").click();
  await playUntil(page, (expect) => expect(page.url()).toContain("hot-key"));
  expect(page.url()).not.toContain("mine");
});

test("doubtful keys wait for a confirmation, and pasted keys become the workload of the run", async ({ page }) => {
  await open(page, view);
  await id(page, "keys-own").click();
  await choose(page, "dump.txt", Array.from({ length: 300 }, (_, n) => `user-${n % 7}:paid ${n}`).join("\n"));
  await expect(id(page, "keys-problem")).toContainText("line 1 looks like several columns");
  await expect(id(page, "keys-first")).toContainText("key “user-0:paid 0”");
  await expect(id(page, "keys-view")).toContainText("There are no keys to check yet.");
  await id(page, "keys-confirm").click();
  await expect(id(page, "keys-problem")).toHaveCount(0);
  await expect(id(page, "keys-summary")).toContainText("300 rows");

  await id(page, "keys-clear").click();
  await id(page, "keys-paste").fill("anna\nanna\nanna\nbert\n");
  await expect(id(page, "keys-summary")).toContainText("2 keys");
  await expectAccessibleEverywhere(page);
  await id(page, "keys-use").click();
  await expect(id(page, "flow")).toBeVisible();
  await playUntil(page, (expect) => expect(page.url()).toContain("own.weights=3,1"));
  await expect(page).toHaveURL(/anna/);
});

// The development build keeps asking for the lesson's file, to reload it after a change.
test("a million rows are read in short turns, without a request to the network", production, async ({ page }, info) => {
  await open(page, view);
  await id(page, "keys-own").click();
  const file = info.outputPath("million.csv");
  const text = keyRows(1e6);
  await writeFile(file, text);
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  // Each read of this clock takes a millisecond, so the speed of the computer does not decide how much is read in one
  // turn.
  await page.evaluate(() => {
    let looks = 0;
    performance.now = () => ++looks;
    window.turns = 0;
    const { setTimeout } = window;
    window.setTimeout = (...wish) => {
      window.turns += 1;
      return setTimeout(...wish);
    };
  });
  await id(page, "keys-file").setInputFiles(file);
  await playUntil(page, (expect) => expect(id(page, "keys-summary")).toContainText(/1.000.000 rows, 200.003 keys/));
  const turns = await page.evaluate(() => window.turns);
  expect(turns, "turns: one for eight pieces of 64 KB").toBeGreaterThanOrEqual(Math.floor(text.length / (8 * 65_536)));
  expect(asked).toEqual([]);
});

test("a dump with several topics is refused until the user chooses one", async ({ page }) => {
  await open(page, view);
  await id(page, "keys-own").click();
  await choose(page, "dump.csv", "topic,key\norders,a\nrefunds,b\norders,c\n");
  await expect(id(page, "keys-problem")).toContainText("Which topic do you mean?");
  await id(page, "keys-topic").selectOption("orders");
  await expect(id(page, "keys-summary")).toContainText("2 rows");
});
