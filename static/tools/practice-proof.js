// Show me: opens the run of a question, with a bar above it that says what to look for and leads back.

const root = document.documentElement;
/** `static/boot.js` looks for it, too. */
const KEY = "partitura.proof";
/** `{ id, place, inRound }` of the run that was opened last. */
let last = null;

/** Lets the bar outlast a reload of this tab. */
function keep(proof) {
  try {
    if (proof) sessionStorage.setItem(KEY, JSON.stringify(proof));
    else sessionStorage.removeItem(KEY);
  } catch {
    // Then the browser's Back button is the way back.
  }
}

function kept() {
  try {
    return JSON.parse(sessionStorage.getItem(KEY));
  } catch {
    return null;
  }
}

/**
 * Makes the button that shows all figures of two runs. Until it is pressed, their table has only the rows that the
 * checkpoints are about. The app draws that table, so a style hides the other rows.
 */
function allFigures({ dom: { h }, signal }, { expect }) {
  const cells = expect.map(({ observe }) => `[data-testid="left-${CSS.escape(observe)}"]`);
  const style = new CSSStyleSheet();
  style.replaceSync(`.proof.few ~ #app :is(.compared, .compared table, .compared tbody tr):not(:has(${cells})) { display: none !important }`);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, style];
  signal.addEventListener("abort", () => (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== style)));
  const onclick = ({ target }) => (target.textContent = target.parentElement.classList.toggle("few") ? "All figures" : "Fewer figures");
  return h("button.quiet", { onclick }, "All figures");
}

/** Opens the run. `place` is where the way back leads: `"practice"` or `"cheat-sheet"`. */
export function open({ id, link }, place, inRound) {
  last = { id, place, inRound };
  // The app reads this when it opens the link (`src/app/practice.rs`).
  root.dataset.proof = link;
  location.replace(location.href.split("#")[0] + link);
}

/** Shows the bar while the run of the last question is open, and removes it otherwise. */
export function follow(context, isFirstAddress) {
  const { dom: { h, prose }, questions } = context;
  if (isFirstAddress) last = kept();
  const question = questions.get(last?.id);
  // The app writes into the address what the person has done. So after a reload only the scenario is the same.
  const run = (link) => (isFirstAddress ? link.split(";")[1] : link);
  const isOpen = question && run(location.hash) === run(question.link);
  document.querySelector(".proof")?.remove();
  keep(isOpen && last);
  if (!isOpen) return root.removeAttribute("data-proof");

  root.dataset.proof = question.link;
  const [href, text] =
    last.place === "cheat-sheet"
      ? [`#cheat-sheet;line=${question.id}`, "Back to the cheat sheet"]
      : [last.inRound ? "#practice;round" : `#practice;question=${question.id}`, "Back to the question"];
  const bar = h("aside.proof", { "aria-label": "What to look for", tabindex: -1 }, h("a.strong", { href }, text), h("p", prose(question.see)));
  if (bar.classList.toggle("few", question.expect.some(({ right }) => right))) bar.append(allFigures(context, question));
  bar.classList.toggle("of-shares", question.expect[0].observe.startsWith("share_"));
  document.body.prepend(bar);
  bar.focus();
}
