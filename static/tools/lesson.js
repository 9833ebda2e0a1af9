// A lesson as the fields of its file (`scenarios/README.md`). Fields that no form shows are kept as they are.
// `page` is the `Author` of `src/lesson/editor/author.rs`.

const [{ write }, { save }] = await Promise.all(["toml", "save"].map((name) => partitura.tool(name)));

/** The fields that make the run. The page records them. */
const OF_RUN = ["seed", "until", "settings", "topic", "group", "script"];
const runOf = (lesson) => Object.fromEntries(OF_RUN.map((name) => [name, lesson[name]]));

export const titleOf = (lesson) => lesson.title?.trim() || "My lesson";
export const endOf = (step) => (step.at ?? 0) + (step.run ?? 0);
/** Plain text as a text of a lesson, in which some characters are marks. */
export const unmarked = (text) => text.replace(/[`*[\\]/g, "\\$&");

const idOf = (lesson) => titleOf(lesson).normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().match(/[a-z0-9]+/g)?.join("-").slice(0, 40) ?? "lesson";

/** The file of a lesson, as `{ text, paths }` of `toml.js`. */
export function fileOf(lesson) {
  const title = titleOf(lesson);
  const until = Math.max(lesson.until ?? 1, ...lesson.step.map((step) => Math.ceil(endOf(step))));
  const head = { format: 1, id: idOf(lesson), title, summary: lesson.summary ?? unmarked(title), until };
  const remember = lesson.remember?.filter(Boolean);
  // The head comes first in the file, and its values count.
  return write({ ...head, ...lesson, ...head, remember: remember?.length ? remember : undefined, step: lesson.step.length ? lesson.step : undefined });
}

/** The text of a file with the same run, and only these steps. */
export const withSteps = (lesson, step) => fileOf({ ...runOf(lesson), title: lesson.title, step }).text;

/** Downloads the lesson. Returns the name of the file. */
export function download(lesson) {
  const name = `${idOf(lesson)}.toml`;
  save(name, "application/toml", fileOf(lesson).text);
  return name;
}

/** Reads a file. Throws its mistakes if it is not TOML. */
export const read = (page, text) => ({ step: [], ...page.fields(text) });

/** The lesson that is open, without the person's changes. */
export async function opened(page) {
  const { file, id } = page.state();
  return read(page, file ?? (await partitura.file(`scenarios/${id}.toml`)));
}

/** Gives the lesson the run that is on the page. Returns a sentence if something is left out. */
export function takeRun(page, lesson) {
  const { file, lacking } = page.run();
  Object.assign(lesson, runOf(page.fields(file)));
  return lacking ? `A file cannot hold ${lacking} of the records that you sent by hand. Send them with a key, and leave the partition open.` : "";
}

/** Gives the lesson these steps, by time. Checkpoints name steps by number, so they get the new numbers. */
export function setSteps(lesson, steps) {
  const before = lesson.step;
  lesson.step = steps.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const renumber = (value) => {
    if (value?.since) value.since = lesson.step.indexOf(before[value.since - 1]) + 1;
    if (value && typeof value === "object") Object.values(value).forEach(renumber);
  };
  renumber(lesson.step);
  // A checkpoint cannot count from a step that is gone.
  for (const step of lesson.step) step.expect &&= step.expect.filter(({ since }) => since !== 0);
}

/** The mistakes of a lesson, as `{ path, message }`. With `play`, also those that only its run shows. */
export function mistakesOf(page, lesson, play) {
  const { text, paths } = fileOf(lesson);
  const lines = page.mistakes(text, play).matchAll(/^(\d+):\d+: (.*)$/gm);
  return [...lines].map(([, line, message]) => ({ path: paths[line - 1] ?? [], message }));
}
