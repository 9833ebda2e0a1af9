// The map of the view System: its parts, a followed record, and what a person can do to the systems around Kafka.

import { expect, expectAccessibleEverywhere, id, open, playFast, playUntil, test, visit } from "./support.mjs";

const RUN = "./#v1;scenario=empty-cluster;room=system";
const SINK = "more.groups=sink:2;sink/group.topics=payments";
const PIPELINE = `${RUN};more.topics=payments;events/rate=20;app/output.topic=payments;${SINK}`;

/** The description of a part, which its tooltip and a screen reader have. */
const description = (page, part) => page.getByTestId(`part-${part}`).getAttribute("aria-label");
const says = (page, part, text) => (expect) => expect(id(page, `part-${part}`)).toHaveAttribute("aria-label", text);

const click = (page, part, button = "left") => id(page, `part-${part}`).click({ button, position: { x: 14, y: 14 } });
const choose = (page, entry) => page.getByRole("menuitem", { name: entry }).click();

test("a person follows a record, and it stops in front of a group that is down", async ({ page }) => {
  await open(page, `${PIPELINE};at=6;@5=crash:c4;@5=crash:c5`);
  await id(page, "follow-record").click();
  await expect(id(page, "follow-record")).toHaveAttribute("aria-pressed", "true");
  await playFast(page);
  await playUntil(page, (expect) => expect(page.getByRole("img", { name: /waits in payments/ })).toBeAttached());
  expect(await description(page, "sink")).toMatch(/crashed|down/);
});

test("a person kills the service between its writes, and a row has no event", async ({ page }) => {
  await open(page, `${RUN};service.topic=events;service.rate=5;service.writes=database-first;at=6`);
  await click(page, "service");
  await id(page, "part-faults").click();
  await choose(page, /Kill between its writes/);
  await expect(page).toHaveURL(/=crash-between/);
  await playFast(page);
  await playUntil(page, says(page, "db", /1 without an event/));
  expect(await description(page, "service")).toContain("down");
});

test("the menu of the database and a button lead to the scene of the outbox, and the bar leads back", async ({
  page,
}) => {
  await open(page, `${RUN};service.topic=events;service.rate=5;service.writes=outbox;at=6`);
  await click(page, "db", "right");
  await choose(page, /Look inside/);
  await expect(id(page, "outbox")).toBeVisible();
  await id(page, "view-back").click();
  await id(page, "open-outbox").click();
  await expect(page).toHaveURL(/room=outbox/);
});

test("a person loses a region, and fails over to the other one", async ({ page }) => {
  const regions = "more.topics=west.events;app/group.topics=events,west.events;mirror.topic=events";
  await open(page, `${RUN};${regions};events/rate=20;at=8`);
  await click(page, "east");
  await choose(page, /Lose the region/);
  await click(page, "west");
  await choose(page, /Fail over/);
  await playFast(page);
  await playUntil(page, says(page, "west app", /[1-9]\d* processed/));
  expect(await description(page, "east")).toContain("down");
});

test("the arrow keys go from part to part", async ({ page }) => {
  await open(page, `${PIPELINE};at=6`);
  await id(page, "part-events").focus();
  await page.keyboard.press("ArrowRight");
  await expect(id(page, "part-app")).toBeFocused();
});

test("a term leads to the moment that shows it, also with the keyboard", async ({ page }) => {
  await visit(page, "./#v1;scenario=fan-out;step=3");
  await page.locator(".answers button").first().click();
  await id(page, "finish-clip").click();
  await id(page, "step-why").locator("summary").click();
  const term = id(page, "step-why").locator(".term").first();
  await expect(term).toHaveText("page cache");
  await term.focus();
  await page.keyboard.press("Tab");
  const link = page.getByRole("tooltip").getByRole("link");
  await expect(link).toBeFocused();
  await expect(link).toHaveAttribute("href", /^#v1;scenario=[a-z-]+;step=\d$/);
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Shift+Tab");
  await expect(id(page, "step-why").locator("summary")).toBeFocused();
  await expect(page.getByRole("tooltip")).toHaveCount(0);
});

test("the view is accessible in both themes, on a laptop and on a phone", async ({ page }) => {
  await open(page, `${RUN};rate=20;rabbitmq.queue=on;failure.policy=retry-topics;at=8`);
  await expectAccessibleEverywhere(page);
});
