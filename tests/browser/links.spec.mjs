// The engine has the same trace as wasm and natively: `crates/sim/run/tests/links.rs` plays the same links and expects the same
// digests.

import { readFileSync } from "node:fs";
import { expect, open, test } from "./support.mjs";
import { smoke } from "./tags.mjs";

const links = JSON.parse(readFileSync(new URL("../../crates/sim/run/tests/links.json", import.meta.url), "utf8"));

for (const { about, link, digest } of links) {
  test(`same digest as natively: ${about}`, link === links.at(-1).link ? smoke : {}, async ({ page }) => {
    await open(page, `./${link}`);
    await expect(page.getByTestId("digest")).toHaveText(digest);
    // Two runs side by side have a digest each.
    const sides = page.locator("[data-digest]");
    for (const side of await sides.all()) await expect(side).toHaveAttribute("data-digest", digest);
  });
}
