// The dialog "How big a cluster?". Its arithmetic is tested in `crates/tools/sizing`.

import { arrive, expect, expectAccessibleEverywhere, id, open, test } from "./support.mjs";

async function openCalculator(page) {
  await open(
    page,
    "./#v1;scenario=empty-cluster;rate=200;value.bytes=500;processing.ms=10;retention.ms=172800000;at=3.000",
  );
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: "How big a cluster?" }).click();
  return page.getByRole("dialog", { name: "How big a cluster?" });
}

test("the calculator starts with the run, follows its inputs, and Play opens a run of that size", async ({ page }) => {
  const dialog = await openCalculator(page);
  const ofTheRun = {
    "Records/s": "200",
    "Record size": "500",
    Retention: "2",
    "Replication factor": "3",
    "Consumer groups": "1",
    "Time per record": "10",
  };
  for (const [label, value] of Object.entries(ofTheRun)) await expect(dialog.getByLabel(label)).toHaveValue(value);
  await expect(id(page, "sizing-Partitions")).toHaveText("6");
  await dialog.getByLabel("Records/s").fill("400");
  await expect(id(page, "sizing-Partitions")).toHaveText("9");

  await dialog.getByLabel("Replication factor").fill("2.5");
  await expect(dialog.getByLabel("Replication factor")).toHaveAccessibleDescription(
    "Enter a whole number from 1 to 12.",
  );
  await expect(dialog.getByRole("link", { name: "Play it" })).toBeHidden();
  await dialog.getByLabel("Replication factor").fill("3");
  await expect(dialog.getByLabel("Replication factor")).toHaveAttribute("aria-invalid", "false");

  await dialog.getByLabel("Records/s").fill("300");
  const wide = page.viewportSize();
  await expectAccessibleEverywhere(page);
  await page.setViewportSize(wide);

  await dialog.getByRole("link", { name: "Play it" }).click();
  await expect(dialog).toHaveCount(0);
  await arrive(page);
  for (const [name, value] of Object.entries({ partitions: "6", consumers: "6", rate: "300" }))
    await expect(id(page, `setting-${name}`)).toHaveValue(value);
});
