// The forms of a lesson. A part with `data-path` edits the fields at that path, so that a mistake can lead to it.

const [{ button, element, field, note, numberField, row, select }, { questionForm }, { setSteps }] = await Promise.all(
  ["form", "editor-question", "lesson"].map((name) => partitura.tool(name)),
);

const SPEEDS = ["1/100", "1/50", "1/20", "1/10", "1/5", "1/2", "1×", "2×", "5×", "10×", "100×"];
const seconds = (time = 0) => `${Number(time.toFixed(2))} s`;

/** A part that can be folded away. */
export function part(path, title, aside, ...children) {
  const summary = element("summary", {}, element("b", {}, title), element("small", {}, aside));
  return element("details", { "data-path": path }, summary, element("div", { className: "stack" }, children));
}

/** All forms. Throws if the fields do not have the shape of a lesson. */
export function lessonForms(editor, lesson) {
  const remember = (lesson.remember ??= []);
  return [
    field("Title of the lesson", lesson, "title", { placeholder: "My lesson", maxLength: 80 }),
    lesson.step.length === 0 &&
      element(
        "ol",
        { className: "editor-help" },
        element("li", {}, "Build your cluster in Settings: brokers, partitions, a rate."),
        element("li", {}, "Press Record a step, and do something: click a broker to crash it."),
        element("li", {}, "End the step. Write its text, and add a question."),
      ),
    lesson.step.map((step, index) => stepForm(editor, step, index)),
    part(
      "about",
      "Summary",
      "optional",
      field("The question that the lesson answers", lesson, "question"),
      field("What it is about", lesson, "summary", { rows: 2 }),
      [0, 1, 2].map((index) => field(`To remember, ${index + 1} of 3`, remember, index, { rows: 2, name: "remember" })),
    ),
  ];
}

function stepForm(editor, step, index) {
  const title = () => `${index + 1}. ${step.title || "Without a title"}`;
  const move = () => {
    const { lesson } = editor;
    if (lesson.step.every(({ at }, place) => !(at < lesson.step[place - 1]?.at))) return;
    setSteps(lesson, lesson.step);
    editor.change(() => {}, ["step", lesson.step.indexOf(step), "at"]);
  };
  const remove = () => editor.remove("The step", () => setSteps(editor.lesson, editor.lesson.step.toSpliced(index, 1)));
  const speeds = [...new Set([...SPEEDS, step.speed ?? ""])].map((speed) => [speed, speed || "as before"]);
  const checks = () => editor.remove("Each mark and check of the step", () => ["highlight", "figure", "skip", "shows", "expect"].forEach((name) => delete step[name]));
  const form = part(
    `step.${index}`,
    title(),
    seconds(step.at),
    field("Title of the step", step, "title"),
    field("Text", step, "text", { rows: 5, placeholder: "What happens here, and why?" }),
    note("Marks: `acks=all`, *important*, and [leader] for a term with its explanation."),
    row(
      numberField("Starts at (s)", step, "at", { step: "any", onchange: () => queueMicrotask(move) }),
      numberField("Plays for (s)", step, "run", { step: "any" }),
      select("Speed", speeds, step.speed ?? "", (speed) => (step.speed = speed || undefined)),
    ),
    part(`more.${index}`, "More text", "optional", field("Behind “Why?”", step, "why", { rows: 3 }), field("One sentence to say", step, "say", { rows: 2 })),
    questionForm(editor, step, ["step", index, "ask"]),
    (step.shows || step.expect || step.skip || step.figure || step.highlight) && row(button("Remove marks and checks", checks, "ghost", { title: "They may not fit a run that you have changed." })),
    row(button("Go to its start", () => editor.goTo(step.at ?? 0)), button("Remove the step", remove, "ghost")),
  );
  form.oninput = () => {
    form.querySelector("b").textContent = title();
    form.querySelector("small").textContent = seconds(step.at);
  };
  return form;
}

/** `{ min: { insync: 2 } }` as `min.insync = 2`. */
const assignments = (table) =>
  Object.entries(table).flatMap(([name, value]) => (value.constructor === Object ? assignments(value).map((rest) => `${name}.${rest}`) : `${name} = ${value}`));

/** The list of all that happens in the run. */
export function scriptForm(editor, { script = {} }) {
  const lines = (list = [], words) => list.map((entry) => ({ list, entry, at: entry.at ?? entry.from, text: words(entry) }));
  const all = [
    ...lines(script.actions, (action) => action.do ?? assignments(action.set).join(", ")),
    ...lines(script.events, ({ key, value }) => `send ${key}: ${value}`),
    ...lines(script.bursts, ({ rate, until }) => `rate = ${rate} until ${seconds(until)}`),
  ].sort((a, b) => a.at - b.at);
  const item = ({ list, entry, at, text }) => {
    const remove = () => {
      editor.remove(text, () => list.splice(list.indexOf(entry), 1));
      editor.goTo();
    };
    return element("li", {}, element("small", {}, seconds(at)), element("code", {}, text), button("×", remove, "ghost square", { "aria-label": `Remove ${text}` }));
  };
  return part("script", "What happens in the run", String(all.length), all.length ? element("ul", {}, all.map(item)) : note("All that you do to the cluster is listed here."));
}
