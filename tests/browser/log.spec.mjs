// The view Log: segments, transactions and readers, and the calls that a person makes there.

import { readFileSync } from "node:fs";
import { layer, things } from "./flow.mjs";
import { arrive, expect, expectAccessibleEverywhere, id, open, playFast, playUntil, test } from "./support.mjs";

const entries = (page, log) => things(page, `entry-${log}`).evaluateAll((all) => all.map((one) => one.ariaLabel));

test("a cell opens into its log, with the files of that replica", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies;rate=240;at=5.500");
  await id(page, "cell-P1-B2").click({ position: { x: 20, y: 20 } });
  await page.getByRole("menuitem", { name: /^Open its log/ }).click();
  await arrive(page);
  const replica = id(page, "log-match-events-1-B2");
  await expect(replica).toHaveAccessibleName(/on broker 2: follower/);
  await expect(id(page, "files")).toContainText(/00000000000000000000\.log[\d.]+ kB\d+ → \d/);
  await expect(page).toHaveURL(/room=log/);
  await id(page, "files-match-events-1-B2").click();
  await expect(replica).toHaveCount(0);
});

test("a person aborts a transaction, and only read_uncommitted gets its records", async ({ page }) => {
  const groups = "more.groups=dashboard:1;dashboard/isolation.level=read_uncommitted";
  await open(page, `./#v1;scenario=bank-transfer;partitions=1;${groups};room=log;at=7.000`);
  const writer = id(page, "writer-bank-1");
  await expect(writer).toHaveAccessibleName(/Ongoing.*Open in transfers-0/);
  await expect(layer(page, "brackets-transfers-0-B3")).toHaveText("open");
  await id(page, "commands-bank-1").getByRole("button", { name: "Abort" }).click();
  await expect(page).toHaveURL(/=abort:p1/);
  await playFast(page);
  await playUntil(page, (expect) => expect(writer).toHaveAccessibleName(/CompleteAbort/));
  expect((await entries(page, "transfers-0-B3")).join("; ")).toMatch(
    /-10 \(aborted\); .*\+10 \(aborted\); Offset 2, abort marker$/,
  );
  await expect(layer(page, "brackets-transfers-0-B3")).toHaveText("aborted");
  await expect(id(page, "reader-dashboard-transfers-0-B3")).toHaveAttribute("data-value", "2");
  await expect(id(page, "reader-accounts-transfers-0-B3")).toHaveAttribute("data-value", "0");
});

test("a person kills the application between two of its calls", async ({ page }) => {
  await open(page, "./#v1;scenario=topic-to-topic;room=log;at=24.000");
  const [application, card] = [id(page, "commands-Consumer 1"), id(page, "writer-Consumer 1")];
  await application.getByRole("button", { name: "Kill after send-offsets" }).click();
  await playFast(page);
  await playUntil(page, (expect) => expect(card).toHaveAccessibleName(/crashed/));
  await expect(page.getByLabel("Open in invoices-0, the group's offsets")).toBeVisible();
  await expect(application.getByRole("button")).toHaveText(["Start again"]);
});

test("the view is accessible in both themes, on a laptop and on a phone", async ({ page }) => {
  await open(page, "./#v1;scenario=open-transaction;room=log;at=16.000");
  await id(page, "files-fares-0-B3").click();
  await expectAccessibleEverywhere(page);
});

// `crates/cli/tests/links.rs` expects the same metrics of `partitura run`.
for (const run of JSON.parse(
  readFileSync(new URL("../../crates/cli/tests/log_metrics.json", import.meta.url), "utf8"),
)) {
  test(`the topic ${run.topic} has the same metrics as on the command line`, async ({ page }) => {
    await open(page, `./${run.link}`);
    const log = id(page, `log-${run.topic}-0-B${run.leader}`);
    await expect(log).toHaveAccessibleName(new RegExp(`end ${run.log_end} · ${run.log_bytes}\\sB`));
    const reader = id(page, `reader-${run.group}-${run.topic}-0-B${run.leader}`);
    const missed = run.never_read ? `, ${run.never_read} never read` : "";
    await expect(reader).toHaveAccessibleName(new RegExp(`^Group ${run.group}${missed}, [a-z].*lag ${run.lag}\\.$`));
  });
}
