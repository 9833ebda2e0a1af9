// For the specs that go through all built-in lessons.

import { readdirSync, readFileSync } from "node:fs";
import { id } from "./support.mjs";
import { sweep } from "./tags.mjs";

const folder = new URL("../../scenarios/", import.meta.url);
const names = readdirSync(folder)
  .flatMap((file) => file.match(/^(.+)\.toml$/)?.[1] ?? [])
  .filter((name) => name !== "revisions");
const sourceOf = (lesson) => readFileSync(new URL(`${lesson}.toml`, folder), "utf8");

/** The sample of each sweep over the lessons. */
export const CORE_LESSONS = ["keys-and-partitions", "hot-partition", "salting", "broker-dies", "retry-topics"];

/** The lessons of the path *Interview tomorrow?*, which are all about the shop. */
export const INTERVIEW_PATH = JSON.parse(
  sourceOf("index")
    .match(/^before_an_interview = (\[.*?\])/ms)[1]
    .replace(/,\s*\]/, "]"),
);

/** The lessons with a step whose source matches, each as its id and the numbers of those steps. */
export function lessonsWith(pattern) {
  const matching = (name) => {
    const steps = sourceOf(name).split(/^\[\[step\]\]/m);
    return steps.flatMap((step, number) => (pattern.test(step) ? [number] : []));
  };
  return names.map((name) => [name, matching(name)]).filter(([, steps]) => steps.length > 0);
}

/** The views that a lesson opens. A lesson that names none before its first table opens Brokers. */
export function viewsOf(lesson) {
  const source = sourceOf(lesson);
  const named = [...source.matchAll(/^view = "(.+)"/gm)].map(([, view]) => view);
  const hasOwnView = /^view = /m.test(source.split(/^\[/m)[0]);
  return [...new Set(hasOwnView ? named : ["brokers", ...named])];
}

/** The tags of a lesson's test in a sweep. With `views`, a change in one of those views selects the test, too. */
export const tagsOf = (lesson, views = []) => ({
  tag: [
    ...(CORE_LESSONS.includes(lesson) ? [] : [sweep.tag]),
    `@lesson-${lesson}`,
    ...views.map((view) => `@view-${view}`),
  ],
});

/** Presses each of these buttons that is there. A click of the page's own takes less time than one of the mouse. */
export async function press(page, ...names) {
  for (const name of names) await id(page, name).evaluateAll((buttons) => buttons[0]?.click());
}
