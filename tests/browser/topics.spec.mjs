// A second topic: its own settings, the link, and its removal.

import { arrive, expect, expectAccessible, id, open, set, test } from "./support.mjs";

const partitions = (page) => page.locator("[data-testid^='cell-'][data-testid$='-B1']");

async function press(page, name) {
  await id(page, name).click();
  await arrive(page);
}

test("a second topic can be changed by itself, shared in a link, and removed", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;more.topics=payments;rate=40;at=6.000;room=brokers");
  await press(page, "topic-payments");
  await expect(id(page, "topic-payments")).toHaveAttribute("aria-pressed", "true");
  await expect(id(page, "group")).toHaveAccessibleName(/payments-rea/);
  await set(page, "partitions", 2);
  await set(page, "rate", 5);
  await expect(partitions(page)).toHaveCount(2);
  await expect(page).toHaveURL(/payments\/partitions=2.*room\.topic=payments.*=payments\/rate:5/);

  await page.reload();
  await open(page, page.url());
  await expect(partitions(page)).toHaveCount(2);
  await expect(id(page, "setting-rate")).toHaveValue("5");
  await expectAccessible(page);
  await press(page, "topic-match-events");
  await expect(partitions(page)).toHaveCount(4);
  await expect(id(page, "setting-rate")).toHaveValue("40");

  await press(page, "topic-payments");
  await id(page, "all-settings").click();
  await press(page, "open-board");
  await press(page, "part-payments");
  await press(page, "remove-part");
  await press(page, "part-producers-2");
  await press(page, "remove-part");
  await expect(id(page, "topics")).toHaveCount(0);
  await expect(page).not.toHaveURL(/payments/);
});

test("of twelve topics, four have a button and the others are in a list", async ({ page }) => {
  const more = Array.from({ length: 11 }, (_, number) => `topic-${number}`).join(",");
  await open(page, `./#v1;scenario=empty-cluster;more.topics=${more};at=5`);
  const list = id(page, "topics").getByRole("combobox");
  await expect(id(page, "topics").getByRole("button")).toHaveCount(4);
  await expect(list).toBeInViewport({ ratio: 1 });
  await expect(list.getByRole("option").first()).toHaveText("8 more topics");
  await list.selectOption("topic-9");
  await arrive(page);
  await expect(id(page, "topic-topic-9")).toHaveAttribute("aria-pressed", "true");
  await expectAccessible(page);
});
