// The view Log: segments, transactions and readers, and the calls that a person makes there.

import { readFileSync } from "node:fs";
import { arrive, expect, expectAccessibleEverywhere, id, open, playFast, playUntil, test } from "./support.mjs";

const tiles = (page, log) => id(page, log).locator(".l-tile i");

test("a cell opens into its log, with the files of that copy", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies;at=5.500");
  await id(page, "cell-P1-B2").click({ position: { x: 20, y: 20 } });
  await arrive(page);
  const copy = id(page, "log-match-events-1-B2");
  await expect(copy).toContainText("broker 2 · follower");
  await expect(copy.getByTestId("files")).toContainText(/00000000000000000000\.log[\d.]+ kB\d+ → \d/);
  await expect(page).toHaveURL(/room=log/);
  await id(page, "files-match-events-1-B2").click();
  await expect(copy).toHaveCount(0);
});

test("a person aborts a transaction, and only read_uncommitted gets its records", async ({ page }) => {
  const groups = "more.groups=dashboard:1;dashboard/isolation.level=read_uncommitted";
  await open(page, `./#v1;scenario=bank-transfer;partitions=1;${groups};room=log;at=7.000`);
  const writer = id(page, "writer-bank-1");
  await expect(writer).toContainText(/Ongoing.*Open in transfers-0/);
  await expect(page.locator(".l-bracket")).toHaveText("open");
  await writer.getByRole("button", { name: "Abort" }).click();
  await expect(page).toHaveURL(/=abort:p1/);
  await playFast(page);
  await playUntil(page, (expect) => expect(writer).toContainText("CompleteAbort"));
  await expect(tiles(page, "log-transfers-0-B3")).toHaveText(["A: -10", "D: +10", "✕"]);
  await expect(page.locator(".l-bracket")).toHaveText("aborted");
  await expect(page.locator(".l-got")).toHaveCount(2);
});

test("a person kills the application between two of its calls", async ({ page }) => {
  await open(page, "./#v1;scenario=topic-to-topic;room=log;at=24.000");
  const application = id(page, "writer-Consumer 1");
  await application.getByRole("button", { name: "Kill after send-offsets" }).click();
  await playFast(page);
  await playUntil(page, (expect) => expect(application).toContainText("down"));
  await expect(id(page, "writer-billing-c1")).toContainText("Open in invoices-0, the group's offsets");
  await expect(application.getByRole("button")).toHaveText(["Start again"]);
});

test("the view is accessible in both themes, on a laptop and on a phone", async ({ page }) => {
  await open(page, "./#v1;scenario=open-transaction;room=log;at=16.000");
  await id(page, "files-fares-0-B3").click();
  await expectAccessibleEverywhere(page);
});

// `crates/cli/tests/links.rs` expects the same figures of `partitura run`.
for (const run of JSON.parse(
  readFileSync(new URL("../../crates/cli/tests/log_figures.json", import.meta.url), "utf8"),
)) {
  test(`the topic ${run.topic} has the same figures as on the command line`, async ({ page }) => {
    await open(page, `./${run.link}`);
    const log = id(page, `log-${run.topic}-0-B${run.leader}`);
    await expect(log.locator(".l-figures")).toContainText(`end ${run.log_end} · ${run.log_bytes} B`);
    const reader = log.getByTestId(`reader-${run.group}`);
    await expect(reader.locator("span")).toHaveText(new RegExp(`lag ${run.lag}$`));
    await expect(reader.locator("em")).toHaveText(run.never_read ? [`${run.never_read} never read`] : []);
  });
}
