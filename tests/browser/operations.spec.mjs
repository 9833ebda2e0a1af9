// Running a cluster: the ways from an alert and from a refused client to their causes.

import { paintedTexts } from "./canvas.mjs";
import { arrive, expect, expectAccessibleInBothThemes, id, open, phone, test } from "./support.mjs";

const causes = (page) => page.getByRole("complementary", { name: /^Settings/ });

test("an alert leads to its cause", async ({ page }) => {
  await open(page, "./#v1;scenario=alerts;room=brokers;at=10.000");
  expect((await paintedTexts(page)).join()).toContain("Off");
  await expect(id(page, "why-OfflinePartitionsCount")).toHaveCount(0);
  await expectAccessibleInBothThemes(page);
  await id(page, "why-UnderReplicatedPartitions").click();
  await arrive(page);
  await expect(causes(page)).toContainText(/stopped broker 1/i);
});

test("on a phone, an exception leads to the missing right and its command", async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page, "./#v1;scenario=rights;room=security;at=78.000");
  await id(page, "exception-consumers of billing").click();
  await arrive(page);
  await expect(id(page, "why-right")).toContainText("--operation Describe");
  await expect(id(page, "why-right")).toBeInViewport();
});
