// What opens and closes again leaves no listener behind.

import { add, openCard } from "./board.mjs";
import { arrive, expect, id, test, visit } from "./support.mjs";

/** Runs in the page. `countListeners()` then counts those of the window and of the nodes in the document. */
function watchListeners() {
  const counts = new Map();
  for (const [method, change] of Object.entries({ addEventListener: 1, removeEventListener: -1 })) {
    const original = EventTarget.prototype[method];
    EventTarget.prototype[method] = function (...parameters) {
      const target = this ?? window;
      counts.set(target, (counts.get(target) ?? 0) + change);
      return original.apply(target, parameters);
    };
  }
  globalThis.countListeners = () =>
    [...counts].reduce((sum, [target, count]) => sum + (target === window || target.isConnected ? count : 0), 0);
}

test.beforeEach(({ page }) => page.addInitScript(watchListeners));

/** Returns by how many the page's listeners grow in `rounds` repetitions, after a first one has set all up. */
async function growth(page, rounds, repeat) {
  const count = () => page.evaluate(() => countListeners());
  await repeat();
  const before = await count();
  for (let round = 0; round < rounds; round++) await repeat();
  return (await count()) - before;
}

test("the cards of the board leave no listeners", async ({ page }) => {
  await visit(page, "./#v1;scenario=empty-cluster;rate=20;room=system");
  await add(page, "database", "rows");
  const repeat = async () => {
    await id(page, "close-card").click();
    await openCard(page, "app");
  };
  expect(await growth(page, 3, repeat)).toBe(0);
});

test("the start page leaves no listeners", async ({ page }) => {
  await visit(page, "./");
  const repeat = async () => {
    for (const hash of ["#v1;scenario=broker-dies", ""]) {
      await page.evaluate((hash) => (location.hash = hash), hash);
      await expect(page.locator("html")).toHaveAttribute("data-place", hash ? "run" : "start");
      await arrive(page);
    }
  };
  expect(await growth(page, 3, repeat)).toBe(0);
});
