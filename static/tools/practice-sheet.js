// The cheat sheet: one line for each question, by subject.

/** The id of the only subject that is shown and printed. Empty for all. */
let chosen = "";

/** The page. `first` is the id of the line that gets the focus, or `null`. */
export function view({ dom: { h, prose, heading, choice }, subjects, questions, signal }, first) {
  if (first && questions.get(first)?.subject.id !== chosen) chosen = "";
  const line = ({ id, line }) => {
    // The browser's Back button then returns to this line.
    const onclick = () => history.replaceState(null, "", `#cheat-sheet;line=${id}`);
    const link = { href: `#cheat-sheet;show=${id}`, "data-first": id === first, onclick };
    return h("li", h("a", link, prose(line), " ", h("small.on-screen", "Show me"), h("small.on-paper", id)));
  };
  const sheet = h("div.cheat-subjects");
  const show = (subject) => {
    chosen = subject;
    const shown = subjects.filter(({ id }) => !chosen || id === chosen);
    sheet.replaceChildren(...shown.map(({ title, questions }) => h("section", h("h2", title), h("ul", questions.map(line)))));
  };
  show(chosen);
  // A PDF loses the links to the page that it was printed from. With another query, they count as links to another page.
  const setQuery = (query) => sheet.querySelectorAll("a").forEach((link) => (link.href = query + link.hash));
  addEventListener("beforeprint", () => setQuery(location.search === "?sheet" ? "?" : "?sheet"), { signal });
  addEventListener("afterprint", () => setQuery(""), { signal });
  const address = h("code", `${location.href.split("#")[0]}#cheat-sheet;show=`);
  return h(
    "main.cheat-sheet",
    heading("Kafka cheat sheet"),
    h(
      "p.practice-lead",
      "For Kafka 4 and its Java clients. ",
      h("span.on-screen", "Each line opens the run that shows it."),
      h("span.on-paper", "To see a line happen, add its grey name to ", address),
    ),
    h(
      "div.practice-buttons.on-screen",
      choice("Subject", [["", "All subjects"], ...subjects.map(({ id, title }) => [id, title])], chosen, show),
      h("button.strong", { onclick: () => print() }, "Print"),
    ),
    sheet,
  );
}
