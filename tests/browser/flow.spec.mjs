// The view Flow, as a visitor uses it. The runs are made in their links, so that no test depends on a lesson's text.

import { CALM, HOT, LIMITS, layer, openFlow, POISON, settle, things } from "./flow.mjs";
import { partitura } from "./handouts.mjs";
import { measure } from "./slides.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectNothingSticksOut,
  frames,
  id,
  open,
  paintedPixels,
  pause,
  phone,
  playInRealTime,
  playUntil,
  test,
  value,
} from "./support.mjs";

const lanes = (page) => things(page, "lane-");
const expectView = (page, name) => expect(page.locator(".page")).toHaveAttribute("data-view", name);
const expectText = (thing, text) => expect(thing).toHaveAttribute("aria-label", text);
const partitionOf = (key, partitions) =>
  Number.parseInt(partitura("hash", "--partitions", String(partitions), key), 10);

/** The position of a layer's shapes without their texts. */
const extent = (page, name) =>
  layer(page, name).evaluate((group) => {
    const boxes = [...group.querySelectorAll("path")].map((path) => path.getBBox()).filter(({ width }) => width > 0);
    const left = Math.min(...boxes.map(({ x }) => x));
    return { left, length: Math.max(...boxes.map(({ x, width }) => x + width)) - left };
  });

async function jumpAhead(page) {
  await page.keyboard.press("Shift+ArrowRight");
  await settle(page);
}

test.describe("piles", () => {
  test("the pile of a hot key grows, in its number and in its length, and the others stay short", async ({ page }) => {
    await openFlow(page, `${HOT};at=6`);
    const hot = `lane-${partitionOf("anna", 4)}`;
    const look = async () => [await value(id(page, hot)), await extent(page, `${hot}-pile`)];
    const [few, short] = await look();
    await jumpAhead(page);
    const [many, long] = await look();
    expect(few).toBeGreaterThan(50);
    expect(many).toBeGreaterThan(few + 200);
    expect(long.left).toBeLessThan(short.left - 5);
    for (const lane of await lanes(page).all()) {
      if ((await lane.getAttribute("data-testid")) !== hot) expect(await value(lane)).toBeLessThan(30);
    }
    expect(await value(page.getByRole("button", { name: `has P${hot.at(-1)}` })), "its consumer, in %").toBe(100);
  });

  test("with a salt the pile drains, and the counts of several consumers make one total", async ({ page }) => {
    await openFlow(page, `${HOT};at=8;@8=key:salt:8`);
    const longest = async () => Math.max(...(await Promise.all((await lanes(page).all()).map(value))));
    const before = await longest();
    for (let jumps = 0; jumps < 3; jumps++) await jumpAhead(page);
    expect(await longest()).toBeLessThan(before / 4);
    await expect(id(page, "stage-summary")).toContainText(/counts of [2-4] consumers for anna add up to/);
    await expect(layer(page, "sum")).toBeVisible();
    await expect(layer(page, "hash")).toContainText(/anna.\d/);
  });

  test("the description in words names the busiest key and the highest lag", async ({ page }) => {
    await openFlow(page, `${HOT};at=10`);
    const partition = partitionOf("anna", 4);
    const picture = page.getByRole("group", { name: /^The picture/ });
    await expect(picture).toHaveAccessibleDescription(new RegExp(`busiest key is anna: \\d+/s go to P${partition}`));
    const match = (await id(page, "stage-summary").textContent()).match(/highest lag is in P(\d): ([\d\s]+) records/);
    expect(match.slice(1).map((text) => Number(text.replace(/\D/g, "")))).toEqual([
      partition,
      await value(id(page, `lane-${partition}`)),
    ]);
  });
});

test.describe("keys", () => {
  test("a typed key lands in the lane that the command line names", async ({ page }) => {
    await openFlow(page, `${CALM};partitions=6;at=4`);
    for (const key of ["pasta 1", "Zoë", "<b>;#%", "42", "日本"]) {
      await id(page, "flow-key").fill(key);
      await settle(page);
      const partition = partitionOf(key, 6);
      await expect(layer(page, "hash")).toHaveText(new RegExp(`mod 6P${partition}$`));
      await expect(id(page, "stage-summary")).toContainText(`The key ${key} goes to P${partition}.`);
      const tile = await layer(page, "travellers").getByText(key).boundingBox();
      const lane = await id(page, `lane-${partition}`).boundingBox();
      expect(tile.x, key).toBeGreaterThan(lane.x);
      expect(Math.abs(tile.y + tile.height / 2 - lane.y - lane.height / 2), key).toBeLessThan(lane.height / 2);
    }
  });

  test("Enter sends a record with the typed key, and the link has both", async ({ page }) => {
    await openFlow(page, "rate=0;partitions=6;at=5;@4=consumers:0");
    const lane = id(page, `lane-${partitionOf("pasta 1", 6)}`);
    expect(await value(lane)).toBe(0);
    await id(page, "flow-key").pressSequentially("pasta 1");
    await id(page, "flow-key").press("Enter");
    await playInRealTime(page);
    await playUntil(page, async (expect) => expect(await value(lane)).toBe(1));
    await id(page, "play").click();
    await playUntil(page, (expect) => expect(page.url()).toMatch(/room\.key=pasta%201.*=send:pasta%201:/));
    await page.reload();
    await expect(id(page, "flow-key")).toHaveValue("pasta 1");
    await playUntil(page, async (expect) => expect(await value(lane)).toBe(1));
  });

  test("a very long key stays inside the page, and an empty one sends nothing", async ({ page }) => {
    await page.setViewportSize(phone);
    await openFlow(page, `${CALM};at=4`);
    await id(page, "flow-key").press("Enter");
    await id(page, "flow-key").fill("W".repeat(200));
    await settle(page);
    await expectNothingSticksOut(page);
    await expect(layer(page, "hash")).toBeInViewport({ ratio: 1 });
    expect(page.url()).not.toContain("send:");
  });

  test("a click on a key shows its hash", async ({ page }) => {
    await openFlow(page, `${CALM};at=4`);
    await id(page, "key-carla").click();
    await expect(layer(page, "hash")).toHaveText(new RegExp(`"carla".*P${partitionOf("carla", 3)}$`));
  });
});

test.describe("ways to other views", () => {
  test("a lane leads to its log", async ({ page }) => {
    await openFlow(page, `${CALM};at=4`);
    await id(page, "lane-2").click({ position: { x: 20, y: 12 } });
    await page.getByRole("menuitem", { name: /^Open its log/ }).click();
    await expectView(page, "log");
    await arrive(page);
    await expect(page.locator("[data-testid^='log-events-2-']").first()).toBeInViewport();
  });

  test("Keys, Brokers, Groups, Retries and Queue are one click away", async ({ page }) => {
    await openFlow(page, `${CALM};at=4`);
    for (const [thing, view] of [
      ["head-keys", "keys"],
      ["hash", "keys"],
      ["head-lanes", "brokers"],
      ["head-consumers", "groups"],
      ["to-retries", "retries"],
      ["to-queue", "queue"],
      ["to-clients", "clients"],
    ]) {
      await id(page, thing).click();
      await expectView(page, view);
      await id(page, view === "brokers" ? "view-flow" : "view-back").click();
      await settle(page);
      await expect(id(page, "clock")).toHaveText("00:04.000");
    }
  });
});

test.describe("groups", () => {
  test("a crashed consumer holds its lane until the session ends, and then another one takes it", async ({ page }) => {
    await openFlow(page, `${CALM};session.timeout.ms=6000;at=5`);
    const links = layer(page, "links");
    const broken = links.locator("[stroke='var(--bad)'][stroke-dasharray]");
    await expectText(id(page, "consumer-2"), /has P1/);
    await expect(broken).toHaveCount(0);
    await id(page, "consumer-2").click();
    await page.getByRole("menuitem", { name: /^Crash/ }).click();
    await playInRealTime(page);
    await playUntil(page, async (expect) => expect(await value(id(page, "lane-1"))).toBeGreaterThan(30));
    await expectText(id(page, "consumer-2"), /crashed/);
    await expect(broken).toHaveCount(1);

    const owner = page.getByRole("button", { name: /^consumer [13]: .*has .*P1/ });
    await playUntil(page, (expect) => expect(owner).toHaveCount(1));
    await expect(broken).toHaveCount(0);
    await expect(id(page, "consumer-2")).not.toHaveAttribute("aria-label", /has P/);
    await playUntil(page, async (expect) => expect(await value(id(page, "lane-1"))).toBeLessThan(5));
  });

  test("a share group uses the same lanes, and several members share one", async ({ page }) => {
    await openFlow(page, `${CALM};partitions=1;share.groups=workers:3;at=8`);
    await id(page, "show-share-group").click();
    await settle(page);
    await expect(lanes(page)).toHaveCount(1);
    await expect(things(page, "consumer-")).toHaveCount(0);
    for (const member of [1, 2, 3]) await expectText(id(page, `member-${member}`), /has P0/);
    await expect(id(page, "stage-summary")).toContainText("to the share group workers");
    await expectAccessible(page);
    await id(page, "show-share-group").click();
    await expect(things(page, "consumer-")).toHaveCount(3);
  });
});

test.describe("retries", () => {
  test("a failed record passes each retry lane, and ends as a dead letter", async ({ page }) => {
    await openFlow(page, `${POISON};at=2`);
    for (const lane of ["retry-1", "retry-2", "dead-letters"]) {
      await playInRealTime(page);
      await playUntil(page, async (expect) => expect(await value(id(page, lane)), lane).toBe(1));
      await pause(page);
      await expectText(things(page, "record-"), lane.startsWith("retry") ? /waits in retry topic/ : /a dead letter/);
    }
    expect([await value(id(page, "retry-1")), await value(id(page, "retry-2"))]).toEqual([0, 0]);
  });

  test("a click on a dead letter gives its history, and it can be sent back", async ({ page }) => {
    await openFlow(page, `${POISON};at=14;@13=poison:none`);
    await things(page, "record-").click();
    await expect(id(page, "journey-state")).toContainText("in the DLQ");
    await expect(id(page, "journey-place")).toHaveText([/P1 @ 20/, /retry-1/, /retry-2/, /dlq/]);
    await expectAccessibleInBothThemes(page);
    await id(page, "redrive-this").click();
    await playInRealTime(page);
    await playUntil(page, (expect) => expect(id(page, "journey-state")).toContainText("processed at"));
    expect(await value(id(page, "dead-letters"))).toBe(0);
    await id(page, "journey").getByRole("button", { name: "Stop following" }).click();
    await expect(id(page, "journey")).toHaveCount(0);
  });

  test("Redrive sends all dead letters back, and a poison record fails again", async ({ page }) => {
    await openFlow(page, `${POISON};at=14`);
    await id(page, "flow-redrive").click();
    await playInRealTime(page);
    await playUntil(page, async (expect) => expect(await value(id(page, "retry-1"))).toBe(1));
    expect(await value(id(page, "dead-letters"))).toBe(0);
    await expect(id(page, "flow-redrive")).toHaveCount(0);
  });

  test("with retries in place, the pile grows behind the failed record", async ({ page }) => {
    await openFlow(page, `${CALM};failure.policy=in-place;retry.delays.ms=30000;poison=offset:1:20;at=6`);
    await expectText(things(page, "record-"), /has failed, and blocks P1/);
    const before = await value(id(page, "lane-1"));
    await jumpAhead(page);
    expect(await value(id(page, "lane-1"))).toBeGreaterThan(before + 40);
  });
});

test.describe("the limits", () => {
  test("the worst lane is shown, and all other partitions and consumers are summed up", async ({ page }) => {
    await openFlow(page, `${LIMITS};at=8;@6=crash:c49`);
    const shown = (await lanes(page).count()) - 1;
    await expectText(id(page, "lane-rest"), new RegExp(`^${128 - shown} other partitions`));
    await expectText(id(page, "consumer-49"), /crashed/);
    await expect(id(page, "consumer-rest")).toBeVisible();
    expect(await value(id(page, "lane-87"))).toBeGreaterThan(await value(id(page, "lane-rest")));
    for (const thing of await things(page, "").all()) await expect(thing).toBeInViewport({ ratio: 0.99 });
  });

  test("a run without records or consumers, and one without a topic yet, have a picture", async ({ page }) => {
    for (const link of ["at=0", "rate=0;partitions=1;consumers=0;at=4"]) {
      await openFlow(page, link);
      await expect(page.locator(".drawing-picture text").first()).toBeVisible();
      expect(await id(page, "flow").innerHTML()).not.toMatch(/NaN|inf\b/);
    }
  });
});

test("two runs have a flow each, with piles of their own", async ({ page }) => {
  await openFlow(page, `${HOT};at=10;vs.key=none`);
  const hot = (side) => id(id(page, `side-${side}`), `lane-${partitionOf("anna", 4)}`);
  expect(await value(hot("left"))).toBeGreaterThan(4 * (await value(hot("right"))));
  await expectAccessible(page);
  await id(id(page, "side-right"), "consumer-1").click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await settle(page);
  for (const side of ["left", "right"]) await expectText(id(id(page, `side-${side}`), "consumer-1"), /crashed/);
});

test("in Present all type is large, a click only points, and the right button opens a menu", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const link of [`${POISON};at=14`, `${LIMITS};at=5`, `${HOT};at=10`]) {
    await openFlow(page, link);
    if (!(await id(page, "slide").count())) await page.keyboard.press("p");
    await expect(async () => {
      await settle(page);
      const { count, minSize, cut } = await measure(page);
      expect(count).toBeGreaterThan(20);
      expect(minSize, link).toBeGreaterThanOrEqual(720 / 40);
      expect(cut, link).toEqual([]);
    }).toPass({ timeout: 30_000 });
  }
  const centre = async (name) => {
    const { x, y, width, height } = await id(page, name).boundingBox();
    return [x + width / 2, y + height / 2];
  };
  for (const name of ["lane-0", "consumer-1"]) await page.mouse.click(...(await centre(name)));
  await expect(id(page, "flow")).toBeVisible();
  await expect(page.locator(".stage-tip, .menu")).toBeHidden();
  await page.mouse.click(...(await centre("consumer-1")), { button: "right" });
  await expect(page.getByRole("menuitem", { name: /^Crash/ })).toBeVisible();
});

test("the picture is one stop of Tab, the arrows move in it, and Enter opens a thing", async ({ page }) => {
  await openFlow(page, `${CALM};at=5`);
  const focused = page.locator(".drawing-things :focus");
  const press = async (key, name) => {
    await page.keyboard.press(key);
    await expect(focused, key).toHaveAttribute("data-testid", name);
  };
  await press("g", "lane-0");
  await expect(focused).not.toHaveCSS("stroke", "none");
  await expect(page.locator(".stage-tip")).toContainText("P0");
  await press("ArrowDown", "lane-1");
  await press("ArrowRight", "consumer-2");
  await press("ArrowRight", "consumer-2");
  await page.keyboard.press("Tab");
  await expect(focused).toHaveCount(0);
  await press("Shift+Tab", "consumer-2");

  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await press("Escape", "consumer-2");
  await jumpAhead(page);
  await expect(id(page, "clock")).toHaveText("00:10.000");
  await press("ArrowLeft", "lane-1");

  // The same keys as in the view Brokers.
  await page.keyboard.press("Shift+Enter");
  await expect(id(page, "menu")).toContainText("P1");
  await press("Escape", "lane-1");
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: /^Open its log/ }).press("Enter");
  await expectView(page, "log");
  await arrive(page);
  await expect(page.locator("body")).not.toBeFocused();
});

test("records fly on the canvas; with reduced motion nothing does, and the pile still grows", async ({ page }) => {
  await openFlow(page, `${HOT};at=6`);
  await playInRealTime(page);
  await playUntil(page, async (expect) => expect(await paintedPixels(page)).toBeGreaterThan(200));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await frames(page, 3);
  const lane = id(page, `lane-${partitionOf("anna", 4)}`);
  const before = await value(lane);
  for (let looks = 0; looks < 4; looks++) {
    await frames(page, 3);
    expect(await paintedPixels(page)).toBe(0);
  }
  expect(await value(lane)).toBeGreaterThan(before);
});

for (const viewport of [{ width: 1440, height: 900 }, { width: 1280, height: 720 }, phone]) {
  test(`the flow is accessible in both themes at ${viewport.width}×${viewport.height}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    for (const address of [
      "./#v1;scenario=celebrity-ad;step=3",
      `./#v1;scenario=empty-cluster;room=flow;${POISON};at=14`,
    ]) {
      await open(page, address);
      await settle(page);
      await expect(lanes(page).first()).toBeVisible();
      await expectAccessibleInBothThemes(page);
      await expectNothingSticksOut(page);
    }
  });
}

test("the steps inside murmur2 open on a click, and close again", async ({ page }) => {
  await openFlow(page, `${HOT};at=10`);
  for (const count of [0, 1, 0]) {
    await expect(layer(page, "hash").getByText("final mix")).toHaveCount(count);
    await id(page, "flow-hash").click();
    await settle(page);
  }
});
