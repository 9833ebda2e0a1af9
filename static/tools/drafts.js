// The drafts of the editor. The browser keeps each under a name of its own, until the person deletes it.

const PREFIX = "partitura.draft:";
const newKey = () => PREFIX + Math.random().toString(36).slice(2);

/** Drafts that the browser has refused. They last as long as the page. */
const refused = new Set();
addEventListener("beforeunload", (event) => refused.size && event.preventDefault());

/** A browser can refuse each use of its storage, and an entry can be damaged. */
function attempt(use) {
  try {
    return use();
  } catch {
    return undefined;
  }
}

/** A draft is `{ key, lesson, turn }`. The one that was changed last has the highest turn. */
export const create = (lesson) => ({ key: newKey(), lesson });

/** All drafts, the newest first. */
export function all() {
  const isStored = (key) => key.startsWith(PREFIX) && ![...refused].some((draft) => draft.key === key);
  const keys = attempt(() => Object.keys(localStorage).filter(isStored)) ?? [];
  const stored = keys.map((key) => ({ ...attempt(() => JSON.parse(localStorage.getItem(key))), key }));
  for (const draft of stored) draft.stored = JSON.stringify(draft.lesson);
  return [...refused, ...stored.filter(({ lesson }) => Array.isArray(lesson?.step))].sort((a, b) => b.turn - a.turn);
}

/** Stores a draft. Returns whether the browser took it. */
export function keep(draft) {
  const found = attempt(() => JSON.stringify(JSON.parse(localStorage.getItem(draft.key)).lesson));
  // Another tab has changed it. Both versions stay.
  if (found && found !== draft.stored) draft.key = newKey();
  draft.turn = (all()[0]?.turn ?? 0) + 1;
  try {
    localStorage.setItem(draft.key, JSON.stringify({ lesson: draft.lesson, turn: draft.turn }));
    draft.stored = JSON.stringify(draft.lesson);
    refused.delete(draft);
  } catch {
    refused.add(draft);
  }
  return !refused.has(draft);
}

export function remove(draft) {
  refused.delete(draft);
  attempt(() => localStorage.removeItem(draft.key));
}
