// The Share dialog: the link to the open run, a title and a task for it, its QR code, and the same as a file.
// `page` is the `Author` of `src/lesson/editor/author.rs`.

const [{ button, checkbox, dialog, element, field, fill, labelled, note, row }, qr, lessons] = await Promise.all(
  ["form", "qr", "lesson"].map((name) => partitura.tool(name)),
);

/** What was typed for each lesson, so that it is still there after a look at the run. */
const typed = new Map();

/** Opens the dialog. With `fromStart`, the link opens the start of the lesson, and not this moment. */
export async function share(page, fromStart = false) {
  await partitura.style("author");
  if (document.querySelector(".sharing[open]")) return;
  const state = page.state();
  const about = JSON.stringify([state.id, state.title, state.task]);
  const words = typed.get(about) ?? { title: state.title, task: state.task };
  typed.set(about, words);
  words.fromStart ||= fromStart;

  const link = element("input", { className: "field mono", readOnly: true, onfocus: () => link.select() });
  const said = element("p", { className: "form-note", role: "status" });
  const say = (text) => (said.textContent = text);
  const copy = button("Copy link", () => copyFrom(link).then(say), "strong");
  const visit = element("a", { className: "quiet", target: "_blank" }, "Try it in a new tab");
  const saveFile = () => download(page, words).then(say, (problem) => say(`No file: ${problem.message ?? problem}`));
  const [code, effect] = [element("div", { className: "share-code" }), note()];

  function update() {
    say("");
    effect.textContent = effectOf(state, words);
    const address = new URL(location.href);
    address.search = "";
    try {
      address.hash = page.link(words.title?.trim() ?? "", words.task?.trim() ?? "", words.fromStart);
      link.value = visit.href = address.href;
      fill(code, codeOf(address, words));
    } catch (problem) {
      link.value = "";
      fill(code, note(`This run does not fit in a link: ${problem}. Hand out the file instead.`));
    }
    code.append(button("Save as a file", saveFile));
    copy.disabled = visit.hidden = !link.value;
  }

  const form = element(
    "div",
    { className: "stack", oninput: update },
    labelled("Link", link),
    row(copy, visit),
    said,
    element("h3", {}, "For a class"),
    field("Title", words, "title", { maxLength: 80 }),
    field("Task", words, "task", { maxLength: 2000, rows: 3, placeholder: "What should they find out?" }),
    checkbox("Open at the start, not at this moment", words.fromStart, (is) => (words.fromStart = is)),
    effect,
  );
  update();
  dialog("sharing", "Share", element("div", { className: "share-parts" }, form, code));
  copy.focus();
}

function effectOf({ isChanged, hasSteps }, { title, task }) {
  if (!isChanged || !hasSteps) return "The title and the task appear beside the run.";
  if (title || task) return "Your task replaces the text of the lesson. Your changes are where the class starts.";
  return "The text of the lesson does not describe your changes. A title or a task replaces it.";
}

async function copyFrom(link) {
  try {
    await navigator.clipboard.writeText(link.value);
    return "Link copied.";
  } catch {
    link.focus();
    return "The browser does not allow copying. The link is selected: copy it by hand.";
  }
}

function codeOf({ href, protocol, hostname }, words) {
  if (protocol === "file:") return note("This page is a file on your computer, so others cannot open its links. Hand out the lesson as a file.");
  const isLocal = ["localhost", "127.0.0.1", "[::1]"].includes(hostname);
  const local = isLocal && element("p", { className: "form-note form-warning" }, "This address works only on this computer. Publish the page for a class.");
  if (href.length > qr.WITH_ZOOM) {
    const why = `It has ${href.length} characters, and a code for the back row holds ${qr.WITH_ZOOM}.`;
    return [element("h3", {}, "Too long for a QR code"), note(`The link works. ${why} Send the link, or hand out the file.`), local];
  }
  const project = () => dialog("projected", words.title || "Scan to open the run", qr.draw(href), element("p", { tabIndex: 0 }, words.task));
  const reach = href.length > qr.FROM_THE_BACK ? "The link is long: the back row has to zoom in." : "Short enough for the back row.";
  return [qr.draw(href), note(reach), local, button("Project the code", project)];
}

/** Saves the run as a lesson whose first step is the task. Returns what to tell the person. */
async function download(page, { title, task, fromStart }) {
  const { isChanged, isComparing, now } = page.state();
  const opened = await lessons.opened(page);
  const lesson = isChanged ? { title: opened.title, step: [] } : opened;
  const lacking = isChanged ? lessons.takeRun(page, lesson) : "";
  if (title) Object.assign(lesson, { title, question: undefined });
  if (task?.trim()) {
    const at = lesson.step[0]?.at ?? (fromStart ? 0 : now);
    lessons.setSteps(lesson, [{ at, title: "Your task", text: lessons.unmarked(task), speed: "1×" }, ...lesson.step]);
  }
  return `Saved as ${lessons.download(lesson)}. “Open a file” plays it. ${isComparing ? "It has only the left run. " : ""}${lacking}`;
}
