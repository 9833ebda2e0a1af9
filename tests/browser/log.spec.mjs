// The view Log: segments, transactions and readers, and the calls that a person makes there.

import { paintedTexts } from "./canvas.mjs";
import { things } from "./flow.mjs";
import { expect, expectAccessibleEverywhere, id, open, pause, playFast, playUntil, test } from "./support.mjs";

const entries = (page, log) => things(page, `entry-${log}`).evaluateAll((all) => all.map((one) => one.ariaLabel));

test("a person aborts a transaction, and only read_uncommitted gets its records", async ({ page }) => {
  const groups = "more.groups=dashboard:1;dashboard/isolation.level=read_uncommitted";
  const cluster = "topic=transfers;partitions=1;replica.assignment=3:1:2;group.id=accounts;consumers=1";
  const bank = "producers=1;transactional.id=bank;transaction.interval.ms=0;isolation.level=read_committed";
  const transfer = "@5.500=begin:p1;@6.000=send:anna:-10;@6.500=send:dora:%2B10";
  await open(page, `./#v1;scenario=empty-cluster;${cluster};${bank};${groups};room=log;at=7.000;${transfer}`);
  const writer = id(page, "writer-bank-1");
  await expect(writer).toHaveAccessibleName(/Ongoing.*Open in transfers-0/);
  expect(await paintedTexts(page)).toContain("open");
  await id(page, "commands-bank-1").getByRole("button", { name: "Abort" }).click();
  await expect(page).toHaveURL(/=abort:p1/);
  await playFast(page);
  await playUntil(page, (expect) => expect(writer).toHaveAccessibleName(/CompleteAbort/));
  expect((await entries(page, "transfers-0-B3")).join("; ")).toMatch(
    /-10 \(aborted\); .*\+10 \(aborted\); Offset 2, abort marker$/,
  );
  await playUntil(page, async (expect) => expect(await paintedTexts(page)).toContain("aborted"));
  await expect(id(page, "reader-dashboard-transfers-0-B3")).toHaveAttribute("data-value", "2");
  await expect(id(page, "reader-accounts-transfers-0-B3")).toHaveAttribute("data-value", "0");

  await pause(page);
  await id(page, "files-transfers-0-B3").click();
  await expectAccessibleEverywhere(page);
});
