// For the specs that go through all built-in lessons.

import { readdirSync, readFileSync } from "node:fs";
import { id } from "./support.mjs";

const folder = new URL("../../scenarios/", import.meta.url);

/** The lessons with a step whose source matches, each as its id and the numbers of those steps. */
export function lessonsWith(pattern) {
  const names = readdirSync(folder).flatMap((file) => file.match(/^(.+)\.toml$/)?.[1] ?? []);
  const matching = (name) => {
    const steps = readFileSync(new URL(`${name}.toml`, folder), "utf8").split(/^\[\[step\]\]/m);
    return steps.flatMap((step, number) => (pattern.test(step) ? [number] : []));
  };
  return names.map((name) => [name, matching(name)]).filter(([, steps]) => steps.length > 0);
}

/** Presses each of these buttons that is there. A click of the page's own takes less time than one of the mouse. */
export async function press(page, ...names) {
  for (const name of names) await id(page, name).evaluateAll((buttons) => buttons[0]?.click());
}
