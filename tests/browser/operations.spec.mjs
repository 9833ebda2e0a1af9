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
  const parts = [
    "scenario=empty-cluster;security.protocol=SASL_SSL;topic=orders;partitions=1;rate=1;more.topics=payments",
    "group.id=billing;consumers=1;group.sasl.username=alice;room=security;at=15.000",
    "@4.000=alter-configs:users/bob:SCRAM-SHA-256=secret",
    "@4.000=add-acl:bob:operation=Read,topic=payments",
    "@4.000=add-acl:bob:operation=Read,group=billing",
    "@8.000=console-consumer:billing:topic=payments,sasl.username=bob",
  ];
  await open(page, `./#v1;${parts.join(";")}`);
  await id(page, "exception-consumers of billing").click();
  await arrive(page);
  await expect(id(page, "why-right")).toContainText("--operation Describe");
  await expect(id(page, "why-right")).toBeInViewport();
});
