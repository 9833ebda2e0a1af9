// The Retries tab: retry topics, dead letters, the journey of a record, and the cost of each policy.

import {
  arrive,
  expect,
  expectAccessibleEverywhere,
  id,
  open,
  openDetail,
  phone,
  playUntil,
  test,
  value,
} from "./support.mjs";

const run = "./#v1;scenario=world-cup;partitions=2;rate=60;processing.ms=1";
const topics = `${run};failure.policy=retry-topics;retry.delays.ms=2000,5000`;
/** Opens the Retries tab with the run at this second. */
const view = async (page, settings, at, actions = "") => {
  await open(page, `${settings};at=${at}.000;room=retries${actions}`);
  await expect(id(page, "clock")).toHaveText(new RegExp(`^00:${String(at).padStart(2, "0")}`));
};

/** Opens the same link at this second, because a click on the timeline is not exact. */
async function playTo(page, at) {
  const address = page.url().replace(/;at=[\d.]+/, `;at=${at}.000`);
  await page.goto("about:blank");
  await open(page, address);
  await expect(id(page, "clock")).toHaveText(new RegExp(`^00:${String(at).padStart(2, "0")}`));
}

test("records that fail in an outage are processed in the first retry topic when they are due", async ({ page }) => {
  await view(page, topics, 5, ";@4.000=downstream:down;@5.000=downstream:up");
  expect(await value(id(page, "flow-retry-1-waiting"))).toBeGreaterThan(20);
  const first = id(page, "flow-retry-1");
  await expect(first).toContainText(/next\s*due in [01]\.\d s/);
  await expect(first).toContainText(/P\d\s*paused \d\.\d s/);
  await expect(first.locator(".flow-cell")).toHaveCount(20);
  expect(await value(id(page, "flow-retry-1-processed"))).toBe(0);
  await playTo(page, 12);
  expect(await value(id(page, "flow-retry-1-waiting"))).toBe(0);
  expect(await value(id(page, "flow-retry-1-processed"))).toBeGreaterThan(20);
  expect(await value(id(page, "flow-dlq-waiting"))).toBe(0);
});

test("a poison record becomes a dead letter, and is processed after the bug is fixed", async ({ page }) => {
  await view(page, `${topics};poison=offset:1:20`, 16);
  expect(await value(id(page, "flow-dlq-waiting"))).toBe(1);
  const letter = id(page, "dead-letter");
  await expect(letter).toContainText("PoisonRecord");
  await expect(letter).toContainText("3 attempts");
  await letter.locator(".retries-record").click();
  const stops = id(page, "journey-place");
  await expect(stops).toHaveCount(4);
  await expect(stops.nth(0)).toContainText("P1 @ 20");
  await expect(stops.nth(1)).toContainText("retry-1");
  await expect(stops.nth(3)).toContainText("dlq");
  await expect(id(page, "headers")).toContainText("retry-original-offset");
  await playUntil(page, (expect) => expect(page.url()).toContain("room=retries;room.record="));
  // The cause of each move can be shown.
  await stops.nth(0).getByTestId("journey-why").first().click();
  await expect(id(page, "why")).toContainText("could not process record");
  // After the fix, the record is sent back and processed. Both actions are in the link.
  await id(page, "mend").click();
  await id(page, "redrive-this").click();
  await playUntil(page, (expect) => expect(page.url()).toContain("redrive:"));
  expect(page.url()).toContain("poison:none");
  await playTo(page, 18);
  expect(await value(id(page, "flow-dlq-waiting"))).toBe(0);
  expect(await value(id(page, "flow-dlq-redriven"))).toBe(1);
  await expect(id(page, "journey-state")).toContainText("processed at");
});

test("a step opens the journey of its record, and on a phone the text comes before the tab", async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page, "./#v1;scenario=retry-topics;step=4");
  await id(page, "to-retries").click();
  await expect(id(page, "journey")).toContainText("ben #4");
  await playUntil(page, (expect) => expect(id(page, "journey-state")).toContainText("processed at 01:02"));
  await expect(id(page, "journey-place")).toHaveCount(6);
  const top = async (name) => (await id(page, name).boundingBox()).y;
  expect(await top("step-title")).toBeLessThan(await top("retries"));
  await id(page, "back").click();
  await id(page, "play-clip").click();
  await id(page, "view-flow").click();
  await id(page, "to-retries").click();
  await playUntil(page, (expect) => expect(id(page, "journey-state")).toContainText("in the DLQ"));
});

test("all dead letters can be sent back at once, and poison records return", async ({ page }) => {
  const several = "poison=offset:1:20,offset:1:24,offset:0:20";
  await view(page, `${topics};${several}`, 16);
  await expect(id(page, "dead-letter")).toHaveCount(3);
  await id(page, "redrive-all").click();
  await playTo(page, 17);
  await expect(id(page, "dead-letter")).toHaveCount(0);
  await playTo(page, 28);
  await expect(id(page, "dead-letter")).toHaveCount(3);
  await expect(id(page, "dead-letter").first()).toContainText("sent back 1 time before");
  await id(page, "mend").click();
  await id(page, "redrive-all").click();
  await playTo(page, 30);
  await expect(id(page, "dead-letter")).toHaveCount(0);
});

test("with failure.policy=stop a partition is blocked, and the tab shows at which record", async ({ page }) => {
  await view(page, `${run};failure.policy=stop;poison=offset:1:20`, 10);
  await expect(id(page, "stand")).toHaveCount(1);
  await expect(id(page, "stand")).toContainText("P1 is blocked at offset 20");
  expect(await value(id(page, "behind"))).toBeGreaterThan(20);
  expect(await value(id(page, "cost-waited"))).toBe(await value(id(page, "behind")));
  // The same run, compared with retry topics.
  await id(page, "compare-retry-topics").click();
  await arrive(page);
  await expect(id(page, "title-right")).toHaveText("error handling = retry-topics");
  const right = id(page, "side-right");
  await expect(right.getByTestId("flow-retry-1")).toBeVisible();
  expect(await value(right.getByTestId("cost-waited"))).toBe(0);
});

test("without failures the tab suggests one, and a click causes it", async ({ page }) => {
  await view(page, topics, 4);
  await expect(id(page, "retries-empty")).toContainText("Nothing has failed");
  await id(page, "make-outage").click();
  await expect(id(page, "downstream-up")).toBeVisible();
  // The tab is updated while the run plays.
  await id(page, "play").click();
  await playUntil(page, async (expect) => expect(await value(id(page, "flow-retry-1-waiting"))).toBeGreaterThan(0));
  await id(page, "downstream-up").click();
  await expect(id(page, "downstream-up")).toHaveCount(0);
  await playUntil(page, (expect) => expect(page.url()).toContain("downstream:up"));
});

test("the open tab is in the link, and works from the keyboard", async ({ page }) => {
  await open(page, run);
  await openDetail(page, "Retries");
  await expect(id(page, "retries")).toBeVisible();
  await expect(id(page, "brokers")).toHaveCount(0);
  await playUntil(page, (expect) => expect(page.url()).toContain("room=retries"));
  await view(page, topics, 5, ";@4.000=downstream:down");
  const cell = id(page, "flow-retry-1").locator(".flow-cell").first();
  await cell.focus();
  await page.keyboard.press("Enter");
  await expect(cell).toHaveAttribute("aria-pressed", "true");
  await expect(id(page, "journey")).toContainText("DownstreamUnavailable");
  await expect(id(page, "journey-state")).toContainText("due in");
});

test("the Retries tab is accessible, and the page cannot be scrolled sideways", async ({ page }) => {
  await view(page, `${topics};poison=offset:1:20`, 16, ";@15.000=downstream:down");
  await id(page, "dead-letter").first().locator(".retries-record").click();
  await expect(id(page, "journey-place")).toHaveCount(4);
  await expectAccessibleEverywhere(page);
});

test("with only a share group, the tab shows its dead letters and no policy", async ({ page }) => {
  const share = "share.groups=workers:1;share.acknowledgement.mode=explicit;share.auto.offset.reset=earliest";
  await view(page, `${run};consumers=0;${share};errors.deadletterqueue.topic.name=dlq.jobs;poison=offset:0:1`, 15);
  await expect(id(page, "share-flow-dlq-waiting")).toHaveText("1");
  await expect(id(page, "share-flow-dlq")).toContainText("dlq.jobs");
  await expect(id(page, "retries")).not.toContainText(/Nothing has failed|spring-default/);
});
