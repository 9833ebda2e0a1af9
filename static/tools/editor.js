// The editor for lessons. While it is open, the page plays the run of a draft without its steps. Each change of that
// run and each typed letter goes into the draft at once. `page` is the `Author` of `src/lesson/editor/author.rs`.

const [{ button, element, note, row }, view, lessons, drafts] = await Promise.all(
  ["form", "editor-view", "lesson", "drafts"].map((name) => partitura.tool(name)),
);

/** A new cluster has its topic and its group after this many seconds. */
const READY_AT = 4;
const MOST_FILE_BYTES = 1_000_000;

/** What the forms show, and what they can do. */
const editor = {
  page: undefined,
  draft: undefined,
  get lesson() {
    return this.draft.lesson;
  },
  /** The step that is being recorded. */
  recorded: undefined,
  isPreview: false,
  ...{ edit, startNew, openFile, discard, close, change, remove, goTo, goBack, beginStep, endStep, preview, save, share: handOut },
};
/** Whether the run on the page is that of the draft. It is not in a preview, or if the draft cannot be played. */
let followsRun = false;
let showsMistakes = false;
let isKept = true;

/** Continues the newest draft, or starts a lesson. */
export async function open(page) {
  await attach(page);
  const [newest] = drafts.all();
  await (newest ? edit(newest) : startNew());
}

/** Opens the editor again after a reload. A link that is opened in the same tab stays as it is. */
export async function resume(page) {
  if (performance.getEntriesByType("navigation")[0]?.type !== "navigate") await open(page);
}

/** Starts a draft from the open lesson, with the person's changes. */
export async function copy(page) {
  await attach(page);
  const { isEditing, isChanged, hasSteps, title } = page.state();
  const opened = isEditing ? structuredClone(editor.lesson) : await lessons.opened(page);
  const lesson = isEditing || hasSteps || !isChanged ? opened : { title: title || opened.title, step: [] };
  const lacking = isChanged && lessons.takeRun(page, lesson);
  edit(drafts.create(lesson));
  if (lacking) say(warning(lacking));
}

export { handOut as share };

async function attach(page) {
  await partitura.style("author");
  editor.page = page;
}

function edit(draft) {
  Object.assign(editor, { draft, recorded: undefined });
  keep();
  editor.page.dock(view.root);
  goBack();
  // The page shows the editor in its next turn.
  queueMicrotask(view.focus);
}

async function startNew() {
  try {
    const { until, settings } = lessons.read(editor.page, await partitura.file("scenarios/empty-cluster.toml"));
    edit(drafts.create({ until, settings, step: [] }));
  } catch (problem) {
    if (!view.root.isConnected) throw problem;
    say(warning(problem.message));
  }
}

async function openFile(file) {
  try {
    if (file.size > MOST_FILE_BYTES) throw "It is too large for a lesson.";
    const text = await file.text();
    edit(drafts.create(editable(text)));
  } catch (problem) {
    say(warning(`${file.name} cannot be edited. ${problem}`));
  }
}

/** An unfinished lesson can be edited, if its fields have the right shape. Otherwise this throws its mistakes. */
function editable(text) {
  try {
    const lesson = lessons.read(editor.page, text);
    view.tryForms(editor, lesson);
    lessons.fileOf(lesson);
    if (lesson.format === 1) return lesson;
  } catch {
    // The page's reader has the better message.
  }
  throw editor.page.mistakes(text, false).replace(/^(\d+):\d+/gm, "Line $1");
}

async function discard() {
  const { draft, page } = editor;
  if (!confirm(`Delete the draft “${lessons.titleOf(draft.lesson)}”? Files that you saved stay.`)) return;
  drafts.remove(draft);
  await open(page);
}

function close() {
  endStep();
  // The page then shows the lesson with its steps, if it is finished.
  if (lessons.mistakesOf(editor.page, editor.lesson, false).length === 0) editor.page.show(lessons.fileOf(editor.lesson).text, 0);
  followsRun = false;
  editor.page.dock();
  document.querySelector(".lessons").focus();
}

const warning = (text) => element("p", { className: "form-note form-warning" }, text);

function say(...messages) {
  showsMistakes = false;
  view.say(!isKept && warning("The browser cannot keep this draft. Save it as a file before you leave."), messages);
}

/** Stores the draft, and brings the messages up to date. */
function keep() {
  isKept = drafts.keep(editor.draft);
  if (showsMistakes) isSound(false);
  else say(editor.recorded && note("Recording. Click a broker or a consumer, or change a setting. You can pause."));
}

/** Changes the shape of the lesson, and puts the cursor at `path`. */
function change(how, path) {
  how();
  keep();
  view.draw(editor);
  if (path) view.reveal(path);
}

/** Removes a part of the lesson. It can be put back until the next change. */
function remove(what, how) {
  const before = structuredClone(editor.lesson);
  const putBack = () => {
    editor.recorded = undefined;
    change(() => (editor.draft.lesson = before));
    goTo();
  };
  change(how);
  say(row(note(`${what} is removed.`), button("Put it back", putBack)));
}

/** Plays the run of the draft until `at`, in seconds. What was done so far is its script from now on. */
function goTo(at = editor.page.state().now) {
  followsRun = false;
  try {
    editor.page.show(lessons.withSteps(editor.lesson, []), 0, at);
    followsRun = true;
  } catch {
    isSound(false, warning("The run of this draft cannot be played, so nothing is recorded."));
  }
}

/** Shows the forms, and the run where the next step would start. */
function goBack() {
  editor.isPreview = false;
  say();
  view.draw(editor);
  goTo(Math.max(READY_AT, ...editor.lesson.step.map(lessons.endOf)));
}

function followRun() {
  if (!followsRun) return;
  try {
    const lacking = lessons.takeRun(editor.page, editor.lesson);
    extendStep();
    keep();
    view.drawScript(editor);
    if (lacking) say(warning(lacking));
  } catch (problem) {
    say(warning(`The last change is not recorded: ${problem}.`));
  }
}

function beginStep() {
  if (!followsRun) return goTo();
  const { page, lesson } = editor;
  showsMistakes = false;
  editor.recorded = { at: Math.floor(page.state().now * 1000 + 1e-6) / 1000, title: "", text: "" };
  change(() => lessons.setSteps(lesson, [...lesson.step, editor.recorded]));
  page.play(true);
}

/** Lets the recorded step last until now, and show what the page shows. */
function extendStep() {
  const { page, recorded: step } = editor;
  if (!step) return;
  const { now, speed, room, topic, group } = page.state();
  const highlight = ["brokers", "keys"].includes(room) ? undefined : [`room ${room}`];
  Object.assign(step, { run: now > step.at ? Math.ceil((now - step.at) * 1000 - 1e-6) / 1000 : undefined, speed, topic, group, highlight });
}

function endStep() {
  const step = editor.recorded;
  if (!step) return;
  extendStep();
  change(() => (editor.recorded = undefined), ["step", editor.lesson.step.indexOf(step), "title"]);
  goTo(lessons.endOf(step));
}

/** Whether the lesson has no mistakes. Otherwise they are listed, followed by `more`. */
function isSound(play, more) {
  const { page, lesson } = editor;
  const mistakes = lessons.mistakesOf(page, lesson, play);
  // Variants come only from files, and have no form.
  const drop = mistakes.some(({ path }) => path[0] === "variant") && button("Remove the variants", () => remove("Each variant", () => delete lesson.variant));
  say(mistakes.length > 0 && [view.listOf(mistakes), drop, more]);
  showsMistakes = mistakes.length > 0;
  return !showsMistakes;
}

function show(step) {
  followsRun = false;
  editor.isPreview = true;
  view.draw(editor);
  editor.page.show(lessons.fileOf(editor.lesson).text, step);
}

function preview() {
  endStep();
  if (isSound(true)) show(view.openStep());
}

function save() {
  endStep();
  const download = () => say(note(`Saved as ${lessons.download(editor.lesson)}.`));
  if (isSound(true, button("Save it unfinished", download))) download();
}

async function handOut() {
  endStep();
  if (!editor.isPreview && !isSound(true)) return;
  try {
    const { share } = await partitura.tool("share");
    show(0);
    await share(editor.page, true);
  } catch (problem) {
    goBack();
    say(warning(problem.message));
  }
}

view.root.oninput = keep;
// The page is still busy with the change when it tells of it.
addEventListener("run-changed", () => queueMicrotask(followRun));
