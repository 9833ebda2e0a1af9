// One question: think against the timer, reveal the model answer, and say whether you knew it.

const MOST_NOTES = 4000;

/** The page of the current question of the round. */
export function inRound(context) {
  const { memory, redraw } = context;
  const { waiting, known, missed } = memory.round;
  const size = new Set([...waiting, ...known, ...missed]).size;
  return view(context, memory.current, {
    place: missed.includes(memory.current.id) ? "Second try" : `Question ${known.length + missed.length + 1} of ${size}`,
    address: "#practice;round",
    onAnswer(isKnown) {
      memory.answerInRound(isKnown);
      redraw();
    },
  });
}

/** The page of a question from the list. It leads to the next one on its subject. */
export function single(context, question) {
  const { questions } = question.subject;
  const number = questions.indexOf(question) + 1;
  return view(context, question, {
    place: `Question ${number} of ${questions.length}`,
    address: "#practice",
    onAnswer(isKnown) {
      context.memory.answer(question, isKnown);
      location.hash = number < questions.length ? `#practice;question=${questions[number].id}` : "#practice";
    },
  });
}

function view(context, question, way) {
  const { dom: { h, heading }, memory, signal } = context;
  const card = memory.open(question);
  const about = h("p", `${way.place} · ${question.subject.title} · ${question.level}`);
  const page = h(
    "main.practice-card",
    { "data-question": question.id },
    h("div.practice-about", about, memory.options.seconds > 0 && timer(context, card)),
    heading(question.question),
    card.revealed ? answer(context, question, card, way) : thinking(context, card),
  );
  document.addEventListener("keydown", (event) => pressShortcut(page, event), { signal });
  return page;
}

/** Presses the button that has this key. In the notes, only Ctrl+Enter does that. */
function pressShortcut(page, event) {
  const { key, target, altKey, repeat } = event;
  const hasControl = event.ctrlKey || event.metaKey;
  const isTaken = key === "Enter" ? !hasControl && target.closest("a, button, textarea") : hasControl;
  const button = page.querySelector(`[aria-keyshortcuts="${CSS.escape(key)}" i]`);
  if (!button || isTaken || altKey || repeat) return;
  event.preventDefault();
  button.click();
}

function withKey({ dom: { h } }, name, attributes, text, key) {
  return h(name, { ...attributes, "aria-keyshortcuts": key }, text, h("kbd", { "aria-hidden": "true" }, key));
}

/** Counts down while the question is in sight. At zero it reveals nothing, so that one can finish a sentence. */
function timer({ dom: { h, clock }, memory, signal }, card) {
  const used = () => Math.round(card.usedMs / 1000);
  if (card.revealed) return h("p", `You took ${clock(used())}`);
  const { seconds } = memory.options;
  const [over, left] = [h("span", { role: "status" }), h("b", { role: "timer", "aria-label": "Time left" })];
  const bar = h("progress", { max: seconds, "aria-hidden": "true" });
  let last = performance.now();
  const tick = () => {
    if (!document.hidden) card.usedMs += performance.now() - last;
    last = performance.now();
    bar.value = Math.max(seconds - used(), 0);
    left.textContent = clock(bar.value);
    if (bar.value === 0) over.textContent ||= "Time is up";
  };
  tick();
  const ticking = setInterval(tick, 1000);
  signal.addEventListener("abort", () => clearInterval(ticking));
  document.addEventListener("visibilitychange", () => (last = performance.now()), { signal });
  return [h("p.practice-timer", over, left), bar];
}

function thinking(context, card) {
  const { dom: { h }, memory, redraw } = context;
  const oninput = ({ target }) => {
    card.notes = target.value;
    memory.save();
  };
  const onclick = () => {
    card.revealed = true;
    memory.save();
    redraw();
  };
  const notes = h("textarea.field", { rows: 4, maxlength: MOST_NOTES, oninput }, card.notes);
  return [
    h("label", "Say your answer aloud, or write it here.", notes),
    h("div.practice-buttons", withKey(context, "button.strong", { onclick }, "Reveal the answer", "Enter")),
  ];
}

function answer(context, question, card, { address, onAnswer }) {
  const { h, prose } = context.dom;
  // The second half of a double click on Reveal must not count as an answer.
  const grade = (isKnown) => ({ onclick: ({ detail }) => detail < 2 && onAnswer(isKnown) });
  return [
    card.notes.trim() && h("section.practice-notes", h("h2", "You wrote"), h("p", card.notes)),
    h(
      "section.practice-box",
      h("h2", { tabindex: -1, "data-first": true }, "You could say"),
      question.answer.map((paragraph) => h("p", prose(paragraph))),
      h(
        "div.practice-show",
        withKey(context, "a.strong", { href: `${address};show=${question.id}` }, "Show me", "S"),
        h("p", prose(question.see)),
      ),
    ),
    h(
      "div.practice-buttons.practice-grade",
      withKey(context, "button.quiet", grade(false), "I missed it", "1"),
      withKey(context, "button.quiet", grade(true), "I knew it", "2"),
    ),
  ];
}
