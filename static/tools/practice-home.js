// The pages before and after a round: the choices, the list of all questions, and the result.

const ROUND = "#practice;round";
const MARKS = { new: "", known: "✓ known · ", missed: "↻ comes back · " };
/** The ids of the subjects whose lists are open. */
const opened = new Set();
/** Brings the answers back, just after they were forgotten. */
let undo;

function start({ memory, redraw }, questions) {
  memory.startRound(questions);
  if (location.hash === ROUND) redraw();
  else location.hash = ROUND;
}

/** The first page of the practice. */
export function view(context) {
  const { dom: { h, heading }, subjects, questions } = context;
  return h(
    "main",
    heading("Practise for a Kafka interview"),
    h("p.practice-lead", "Answer aloud, compare with a model answer, and watch the run that proves it."),
    choices(context),
    h("h2", `All ${questions.size} questions`),
    subjects.map((subject) => subjectPart(context, subject)),
    progress(context),
  );
}

function choices(context) {
  const { dom: { h, choice, counted }, subjects, memory } = context;
  const begin = h(memory.current ? "button.quiet" : "button.strong", { onclick: () => start(context, memory.draw()) });
  const showSize = () => begin.replaceChildren(`Start a round of ${counted(memory.draw().length)}`);
  const option = (name, label, options) =>
    choice(label, options, memory.options[name], (value) => {
      memory.options[name] = value;
      memory.save();
      showSize();
    });
  showSize();
  return h(
    "div.practice-box",
    h(
      "div.practice-options",
      option("level", "Level", [["", "All levels"], ["junior", "Junior"], ["senior", "Senior"], ["staff", "Staff"]]),
      option("subject", "Subject", [["", "All subjects"], ...subjects.map(({ id, title }) => [id, title])]),
      option("size", "Questions", [[5, "5"], [10, "10"], [20, "20"], [0, "All"]]),
      option("seconds", "Time for each", [[30, "30 seconds"], [60, "1 minute"], [120, "2 minutes"], [0, "No timer"]]),
    ),
    h("div.practice-buttons", memory.current && h("a.strong", { href: ROUND }, "Continue your round"), begin, repeat(context)),
  );
}

function repeat(context) {
  const missed = context.memory.having("missed");
  const onclick = () => start(context, missed);
  return missed.length > 0 && context.dom.h("button.quiet", { onclick }, `Repeat the ${missed.length} you missed`);
}

function list({ dom: { h, prose }, memory }, questions) {
  const row = (question) => {
    const status = memory.status(question);
    const mark = h("small", { "data-status": status }, MARKS[status] + question.level);
    return h("li", h("a", { href: `#practice;question=${question.id}` }, h("span", prose(question.question)), mark));
  };
  return h("ul.practice-list", questions.map(row));
}

function subjectPart(context, { id, title, questions }) {
  const { dom: { h }, memory } = context;
  const ontoggle = ({ target }) => (target.open ? opened.add(id) : opened.delete(id));
  const known = h("small", `${memory.having("known", questions).length} of ${questions.length} known`);
  return h("details", { open: opened.has(id), ontoggle }, h("summary", title, known), list(context, questions));
}

function progress({ dom: { h }, memory, questions, redraw }) {
  const restore = undo;
  undo = undefined;
  const button = (text, act) => {
    const onclick = () => {
      act();
      redraw();
    };
    return h("button.quiet", { onclick, "data-first": Boolean(restore) }, text);
  };
  if (restore) return h("p.practice-foot", "Your answers are forgotten.", button("Undo", restore));
  const hasAnswers = memory.having("new").length < questions.size;
  const forget = hasAnswers && button("Forget my answers", () => (undo = memory.forget()));
  return h("p.practice-foot", "Only this browser remembers your answers.", forget);
}

/** The page after the last question of a round. */
export function result(context) {
  const { dom: { h, heading, counted }, memory, questions } = context;
  const { known, missed } = memory.round;
  const part = (title, ids) => ids.length > 0 && [h("h2", title), list(context, ids.map((id) => questions.get(id)))];
  return h(
    "main",
    heading(`You knew ${known.length} of ${counted(known.length + missed.length)}`),
    h("p.practice-lead", "A question that you missed comes back until you know it twice in a row."),
    h(
      "div.practice-buttons",
      h("button.strong", { onclick: () => start(context, memory.draw()) }, "Next round"),
      repeat(context),
      h("a.quiet", { href: "#practice" }, "Choose other questions"),
    ),
    part("Missed at the first try", missed),
    part("Known at the first try", known),
  );
}
