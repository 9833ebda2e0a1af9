// Interview practice and the cheat sheet: reads the address, loads the questions, and shows the right page.
// `docs/guide/practice.md` has the addresses and the format of the questions.

const root = document.documentElement;
const usualTitle = document.title;
/** Counts the addresses, so that a page that arrives late does not replace a newer one. */
let visits = 0;
/** Ends the timer and the listeners of the open page. */
let leaving = new AbortController();
let loaded;

async function load() {
  const read = async (name) => JSON.parse(await partitura.file(`scenarios/questions/${name}.json`));
  const subject = async (id) => ({ id, ...(await read(id)) });
  const [subjects, dom, memory, home, card, sheet, proof] = await Promise.all([
    read("index").then((ids) => Promise.all(ids.map(subject))),
    ...["dom", "memory", "home", "card", "sheet", "proof"].map((name) => partitura.tool(`practice-${name}`)),
    partitura.style("practice"),
  ]);
  for (const subject of subjects) for (const question of subject.questions) question.subject = subject;
  const questions = new Map(subjects.flatMap(({ questions }) => questions).map((question) => [question.id, question]));
  return { subjects, questions, dom, memory: new memory.Memory(questions), home, card, sheet, proof };
}

/** Shows what the address names. Rejects with a sentence for the visitor if a file does not arrive. */
export async function follow() {
  const visit = ++visits;
  loaded ??= await load();
  if (visit !== visits) return;
  leaving.abort();
  leaving = new AbortController();
  document.getElementById("practice")?.remove();
  document.title = usualTitle;

  // Each page gets this: the questions, the helpers, a signal for its end, and a way to be drawn again.
  const context = { ...loaded, signal: leaving.signal, redraw: follow };
  const [place, ...rest] = location.hash.slice(1).split(";");
  const parts = new URLSearchParams(rest.join("&"));
  const shown = loaded.questions.get(parts.get("show"));
  loaded.proof.follow(context, visit === 1);
  if (!("practice" in root.dataset)) return;
  if (shown) return loaded.proof.open(shown, place, parts.has("round"));
  draw(context, place, parts);
}

function pageOf(context, place, parts) {
  const { questions, memory, home, card, sheet } = context;
  if (place === "cheat-sheet") return sheet.view(context, parts.get("line"));
  if (questions.has(parts.get("question"))) return card.single(context, questions.get(parts.get("question")));
  if (parts.has("round") && memory.round) return memory.current ? card.inRound(context) : home.result(context);
  return home.view(context);
}

function draw(context, place, parts) {
  const { dom: { h }, questions, signal } = context;
  const asked = parts.get("question") ?? parts.get("show") ?? parts.get("line");
  const tab = (name, text) => h("a", { href: `#${name}`, "aria-current": name === place && "page" }, text);
  const main = pageOf(context, place, parts);
  if (asked !== null && !questions.has(asked)) {
    main.prepend(h("p.practice-problem", { role: "alert" }, `There is no question “${asked.slice(0, 60)}”. Choose one below.`));
  }
  const brand = h("a.start-brand", { href: "#" }, document.querySelector(".start-brand svg").cloneNode(true), "Partitura");
  const tabs = h("nav", { "aria-label": "Before an interview" }, tab("practice", "Practice"), tab("cheat-sheet", "Cheat sheet"));
  document.body.prepend(h("div.practice", { id: "practice" }, h("header", brand, tabs), main));
  document.title = `${place === "practice" ? "Kafka interview practice" : "Kafka cheat sheet"} · Partitura`;

  // The app listens on the window. Its shortcuts would take Space and the arrow keys, which scroll here.
  document.addEventListener("keydown", (event) => event.stopPropagation(), { signal });
  scrollTo(0, 0);
  (main.querySelector("[data-first]") ?? main.querySelector("h1")).focus();
}
