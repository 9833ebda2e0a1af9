// The Web Worker that plays runs without a picture. offline.spec.mjs has it without a network and in the single file.

import { readFileSync } from "node:fs";
import { exported, press, saved } from "./handouts.mjs";
import { arrive, expect, id, open, test } from "./support.mjs";
import { smoke } from "./tags.mjs";

const RUN = "./#v1;scenario=empty-cluster;rate=5;at=5.000";
const GLUE = /partitura-worker\.js$/;
const WASM = /partitura-worker_bg\.wasm$/;

async function choose(page, menu, name) {
  await id(page, menu).click();
  await page.getByRole("menuitem", { name }).click();
}

/** Lets the next worker run `instead` of taking its job with that number, from 1. */
const onJob = (page, number, instead) =>
  page.route(
    GLUE,
    async (route) => {
      // The compiled wasm comes first.
      const trap = `let jobs = -1; addEventListener("message", (event) => { if (++jobs === ${number}) { event.stopImmediatePropagation(); ${instead} } });`;
      await route.fulfill({ body: `${trap}\n${await (await route.fetch()).text()}` });
    },
    { times: 1 },
  );

test("a worker that does not arrive or dies is reported, and the next use tries again", async ({
  page,
  complaints,
}) => {
  complaints.allow(/ERR_FAILED|out of order|Unexpected token/);
  await open(page, RUN);
  // Each message differs from the one before, whose toast is still there.
  const failures = [
    [() => page.route(WASM, (route) => route.abort(), { times: 1 }), "did not arrive"],
    [() => page.route(GLUE, (route) => route.fulfill({ body: "<!doctype html>" }), { times: 1 }), "has stopped"],
    [() => page.route(GLUE, (route) => route.abort(), { times: 1 }), "did not arrive"],
    [() => onJob(page, 2, 'throw new Error("out of order")'), "has stopped"],
  ];
  for (const [fail, message] of failures) {
    await fail();
    const failed = page.waitForRequest(GLUE);
    await choose(page, "more", "CSV");
    await failed;
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(id(page, "toast")).toContainText(message);
  }
  expect((await exported(page, "CSV")).trimEnd().split("\n")).toHaveLength(62);
});

test("an export shows its progress, and Cancel stops its worker", smoke, async ({ page }) => {
  const downloads = [];
  page.on("download", (download) => downloads.push(download.suggestedFilename()));
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await open(page, RUN);
  expect(
    asked.filter((url) => url.includes("worker")),
    "the worker is loaded on first use",
  ).toEqual([]);
  await onJob(page, 2, "");
  await choose(page, "more", "JSON Lines");
  const dialog = page.getByRole("dialog", { name: "Writing empty-cluster.jsonl" });
  await expect.poll(() => dialog.getByRole("progressbar").evaluate((bar) => bar.position)).toBeGreaterThan(0);
  await press(dialog, "Cancel");
  await expect(dialog).toHaveCount(0);
  await expect.poll(() => page.workers()).toEqual([]);
  await exported(page, "CSV");
  expect(downloads).toEqual(["empty-cluster.csv"]);
  await expect.poll(() => page.workers()).toEqual([]);
});

test("the worker's wasm is loaded once, unless the host has sent a page in its place", async ({ page }) => {
  let loads = 0;
  await page.route(WASM, (route) => (loads++ ? route.continue() : route.fulfill({ body: "<!doctype html>" })));
  await open(page, RUN);
  await choose(page, "more", "CSV");
  await expect(id(page, "toast")).toContainText("did not arrive");
  expect(await exported(page, "CSV")).toBe(await exported(page, "CSV"));
  expect(loads).toBe(2);
});

test("a lesson that cannot be checked can be saved unfinished, and is checked the next time", async ({
  page,
  complaints,
}) => {
  complaints.allow(/ERR_FAILED/);
  await open(page, RUN);
  await choose(page, "lessons", "Edit a copy");
  await arrive(page);
  await page.route(WASM, (route) => route.abort(), { times: 1 });
  await press(page, "Save as a file");
  await expect(page.getByRole("region", { name: "Editor" })).toContainText(/not checked.*did not arrive/);
  const unchecked = readFileSync(await saved(page, "Save it unfinished"), "utf8");
  expect(unchecked).toContain("rate = 5");
  expect(readFileSync(await saved(page), "utf8")).toBe(unchecked);
});
