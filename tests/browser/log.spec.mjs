// The view Log: segments, transactions and readers, and the calls that a person makes there.

import { paintedTexts } from "./canvas.mjs";
import { things } from "./flow.mjs";
import { expect, expectAccessibleEverywhere, id, open, pause, playFast, playUntil, test } from "./support.mjs";

const entries = (page, log) => things(page, `entry-${log}`).evaluateAll((all) => all.map((one) => one.ariaLabel));

test("a person aborts a transaction, and only read_uncommitted gets its records", async ({ page }) => {
  const groups = "more.groups=dashboard:1;dashboard/isolation.level=read_uncommitted";
  await open(page, `./#v1;scenario=bank-transfer;partitions=1;${groups};room=log;at=7.000`);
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
