// Several topics: adding and removing one, its own settings, the link, and a lesson that moves between topics.

import { fileURLToPath } from "node:url";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  frames,
  goOn,
  id,
  open,
  phone,
  set,
  test,
} from "./support.mjs";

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
  await press(page, "open-board");
  await press(page, "part-payments");
  await press(page, "remove-part");
  await press(page, "part-producers-2");
  await press(page, "remove-part");
  await expect(id(page, "topics")).toHaveCount(0);
  await expect(page).not.toHaveURL(/payments/);
});

test("each step of a lesson shows its topic, and the bar says how the others are doing", async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page);
  await id(page, "file").setInputFiles(fileURLToPath(new URL("../../examples/shop.toml", import.meta.url)));
  await expect(id(page, "topic-orders")).toHaveAttribute("aria-pressed", "true");
  await arrive(page);
  await expect(id(page, "topic-orders")).toContainText("under-replicated");
  await expect(id(page, "topic-clicks")).toContainText("no leader");
  await goOn(page);
  await frames(page, 14);
  await expect(id(page, "topic-payments")).toHaveAttribute("aria-pressed", "true");
  await expect(id(page, "group")).toHaveAccessibleName(/billing/);
  await expectNothingSticksOut(page);
});

test("brokers with ids of their own have them everywhere on the page, and in the link", async ({ page }) => {
  await open(page, "./#v1;scenario=world-cup;@5.000=crash:b70;broker.ids=70,80,90;rate=40;at=16.000;room=brokers");
  await expect(id(page, "broker-B1")).toHaveAccessibleName(/Broker 70.*crashed/);
  await page.getByRole("tab", { name: "Events" }).click();
  await id(page, "broker-B2").click({ position: { x: 30, y: 16 } });
  await expect(id(page, "menu")).toContainText("Broker 80");
  await page.getByRole("menuitem", { name: /^Pause/ }).click();
  await arrive(page);
  await expect(page).toHaveURL(/crash:b70.*pause:b80/);
  const html = await page.locator(".page").innerHTML();
  expect(html.match(/.{20}broker [123]\b.{20}/gi)).toBeNull();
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
