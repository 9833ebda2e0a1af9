// Draws the editor of `editor.js`: its head, its forms, its messages and its buttons.

const [{ button, element, fill, note, row, select }, { lessonForms, part, scriptForm }, { titleOf }, drafts] = await Promise.all(
  ["form", "editor-forms", "lesson", "drafts"].map((name) => partitura.tool(name)),
);

export const root = element("section", { className: "editor", "aria-label": "Editor" });
const body = element("div", { className: "editor-body stack" });
const messages = element("div", { className: "editor-messages", role: "status" });
const find = (path) => body.querySelector(`[data-path="${CSS.escape(path)}"]`);

/** Throws if the forms cannot show these fields. */
export const tryForms = (editor, lesson) => [lessonForms(editor, lesson), scriptForm(editor, lesson)];

/** Draws everything. Open parts stay open, and the keyboard stays in the editor. */
export function draw(editor) {
  const [hadFocus, { scrollTop }] = [root.contains(document.activeElement), body];
  const head = (title, action) => element("div", { className: "editor-head" }, element("h2", { className: "eyebrow" }, title), action);
  if (editor.isPreview) {
    fill(root, head("Preview", button("Back to the editor", editor.goBack, "strong")));
  } else {
    const open = [...body.querySelectorAll("details[open]")].map(({ dataset }) => dataset.path);
    fill(body, tryForms(editor, editor.lesson), draftsForm(editor));
    for (const path of open) find(path)?.setAttribute("open", "");
    const record = editor.recorded ? button("End the step", editor.endStep, "strong recording") : button("Record a step", editor.beginStep, "strong");
    const ways = row(button("Preview", editor.preview), button("Save as a file", editor.save), button("Hand out", editor.share));
    fill(root, head("Write a lesson", button("Close", editor.close, "ghost")), body, element("div", { className: "editor-foot stack" }, messages, record, ways));
    body.scrollTop = scrollTop;
  }
  if (hadFocus) focus();
}

export const focus = () => root.querySelector(".strong").focus({ preventScroll: true });

export function drawScript(editor) {
  const before = find("script");
  before.replaceWith(Object.assign(scriptForm(editor, editor.lesson), { open: before.open }));
}

/** The index of the first step that is unfolded, or 0. */
export const openStep = () => Number(body.querySelector("details[open][data-path^=step]")?.dataset.path.split(".")[1] ?? 0);

/** Puts the cursor into the field at a path, or as near to it as the forms go. */
export function reveal(path) {
  const depth = path.findLastIndex((_, last) => find(path.slice(0, last + 1).join("."))) + 1;
  const form = find(path.slice(0, depth).join(".")) ?? body;
  const control = form.querySelector(`.field[name="${CSS.escape(path[depth])}"]${depth ? "" : ":not([data-path^=step] *)"}`) ?? form.querySelector(".field, summary");
  for (const details of body.querySelectorAll("details")) details.open = details.contains(control);
  control.focus();
}

/** Replaces the messages above the buttons. */
export const say = (...children) => fill(messages, children);

/** Lists mistakes. A click on one leads to its field. */
export function listOf(mistakes) {
  const item = ({ path, message }) => {
    const [table, index, inner, , choice] = path;
    const where = [["step", "variant"].includes(table) && `${table} ${index + 1}`, inner === "ask" && (choice >= 0 ? `choice ${choice + 1}` : "question")];
    // The form has other words for bounds than a file has.
    const what = message.startsWith("a checkpoint has either") ? "say for which numbers it is right" : message;
    const lacking = message.match(/needs "(\w+)"|^(\w+) is empty/)?.findLast(Boolean);
    return element("li", {}, button(`${where.filter(Boolean).join(", ") || "lesson"}: ${what}`, () => reveal([...path, lacking ?? ""]), ""));
  };
  return element("ul", { className: "editor-mistakes" }, mistakes.map(item));
}

function draftsForm(editor) {
  const all = drafts.all();
  const file = element("input", { type: "file", accept: ".toml", hidden: true, onclick: () => (file.value = ""), onchange: () => editor.openFile(file.files[0]) });
  const name = ({ lesson }) => `${titleOf(lesson)} (${lesson.step.length} ${lesson.step.length === 1 ? "step" : "steps"})`;
  const list = element("div");
  const form = part(
    "drafts",
    "Drafts",
    String(all.length),
    note("This browser keeps each draft while you type."),
    list,
    row(button("New lesson", editor.startNew), button("Edit a file…", () => file.click()), button("Delete this draft", editor.discard, "ghost")),
    file,
  );
  const choose = (key) => editor.edit(drafts.all().find((draft) => draft.key === key) ?? editor.draft);
  form.ontoggle = () => fill(list, select("Open draft", drafts.all().map((draft) => [draft.key, name(draft)]), editor.draft.key, choose));
  form.oninput = (event) => event.stopPropagation();
  return form;
}
