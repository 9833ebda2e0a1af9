// The form of a question. The author says what is counted, and the run decides which answer is right.

const [{ button, checkbox, element, field, fill, note, numberField, row, select }, { withSteps }] = await Promise.all(
  ["form", "lesson"].map((name) => partitura.tool(name)),
);

const MOST_CHOICES = 5;
const countedBy = ({ observe, topic, group, partition, key, since }) => ({ observe, topic, group, partition, key, since });
const newChoice = (counted) => ({ answer: "", why: "", when: [countedBy(counted)] });

/** The question of a step, or the buttons that add one. */
export function questionForm(editor, step, path) {
  const { ask } = step;
  if (!ask) {
    const add = (answers) => () => editor.change(() => (step.ask = { question: "", ...answers }), [...path, "question"]);
    const counted = { observe: "lost" };
    return row(
      button("Ask with choices", add({ choices: [newChoice(counted), newChoice(counted)] })),
      button("Ask for a number", add({ number: counted, unit: "records" })),
    );
  }
  return element(
    "div",
    { className: "stack editor-question", "data-path": path.join(".") },
    field("Question", ask, "question", { rows: 2, placeholder: "It is asked before the step plays." }),
    field("Hint (optional)", ask, "hint"),
    ask.choices ? choicesForm(editor, step, path) : numberForm(editor, step),
    row(button("Remove the question", () => editor.remove("The question", () => delete step.ask), "ghost")),
  );
}

const numberForm = (editor, step) => [
  measureForm(editor, step, [step.ask.number]),
  row(field("Unit", step.ask, "unit"), numberField("May be off by", step.ask, "within")),
  field("Why it is this number", step.ask, "why", { rows: 2 }),
];

function choicesForm(editor, step, path) {
  const { choices } = step.ask;
  const conditions = choices.flatMap((choice) => choice.when);
  // Choices from a file may each count something else.
  const isShared = new Set(conditions.map((condition) => JSON.stringify(countedBy(condition)))).size === 1;
  const choiceForm = (choice, index) =>
    element(
      "fieldset",
      { className: "stack", "data-path": [...path, "choices", index].join(".") },
      element("legend", {}, `Choice ${index + 1}`),
      field("Answer", choice, "answer"),
      choice.when.map((condition) => [!isShared && measureForm(editor, step, [condition]), boundsForm(condition)]),
      field("Why it is right or wrong", choice, "why", { rows: 2 }),
      choices.length > 2 && row(button("Remove the choice", () => editor.remove("The choice", () => choices.splice(index, 1)), "ghost")),
    );
  const add = () => editor.change(() => choices.push(newChoice(conditions[0])), [...path, "choices", choices.length]);
  return [isShared && measureForm(editor, step, conditions), choices.map(choiceForm), choices.length < MOST_CHOICES && row(button("Add a choice", add))];
}

function boundsForm(condition) {
  const bounds = { at_least: condition.at_least ?? condition.equals, at_most: condition.at_most ?? condition.equals };
  const form = row(numberField("Right if at least", bounds, "at_least"), numberField("and at most", bounds, "at_most"));
  form.oninput = () => Object.assign(condition, bounds, { equals: undefined });
  return form;
}

/** Chooses what all these checkpoints count. */
function measureForm(editor, step, checkpoints) {
  const measures = editor.page.measures().sort((a, b) => a.name.localeCompare(b.name));
  const counted = countedBy(checkpoints[0]);
  const [details, result] = [element("div", { className: "stack" }), element("output")];
  const measure = () => measures.find(({ name }) => name === counted.observe) ?? {};
  const drawDetails = () => {
    const { about, ofRun, ofPartition, ofKey } = measure();
    const more = { placeholder: ofRun ? "all" : "" };
    fill(details, about && note(about), row(ofPartition && numberField("Partition", counted, "partition", more), (ofKey || counted.key) && field("Key", counted, "key", more)));
  };
  const choose = (observe) => {
    Object.assign(counted, { observe, key: undefined });
    counted.partition = measure().ofPartition && !measure().ofRun ? 0 : undefined;
    drawDetails();
  };
  const oninput = () => {
    for (const checkpoint of checkpoints) Object.assign(checkpoint, counted);
    result.value = "";
  };
  drawDetails();
  return element(
    "div",
    { className: "stack", oninput },
    select("The number that decides, at the end of the step", measures.map(({ name }) => [name, name.replaceAll("_", " ")]), counted.observe, choose),
    details,
    checkbox("Count only during this step", Boolean(counted.since), (is) => (counted.since = is ? editor.lesson.step.indexOf(step) + 1 : undefined)),
    row(button("Show the number", () => (result.value = numberOf(editor, step, counted))), result),
  );
}

/** Plays a lesson with only this question, so that unfinished texts do not matter. */
function numberOf({ page, lesson }, { at, run, topic, group }, counted) {
  const ask = { question: "?", unit: "?", why: "?", number: { ...counted, since: counted.since && 1 } };
  try {
    return `The run gives ${page.answer(withSteps(lesson, [{ at, run, topic, group, title: "?", text: "?", ask }]))}.`;
  } catch (mistakes) {
    return String(mistakes).replace(/^\d+:\d+: /gm, "");
  }
}
