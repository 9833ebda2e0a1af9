// The terminal below the picture. It only shows text and sends keys: `src/app/console.rs` runs the commands.

const { element, button } = await partitura.tool("form");
await partitura.style("console");

/** By the number of a `Stream` of the console crate. */
const STREAMS = ["out", "err", "usage", "note", "echo"];
/** Older output is dropped, so that the page stays fast. */
const MOST_CHARACTERS = 200_000;
const MOST_FILE_BYTES = 2_000_000;
const SERVER = "--bootstrap-server $BOOTSTRAP";

let send;
const history = [];
/** The place in the history while the arrows move through it, and the line that was being typed before. */
let recalled = { place: 0, draft: "" };

const output = element("pre", { className: "console-output", role: "log", "aria-label": "Output", tabIndex: 0 });
const prompt = element("span", { className: "console-prompt", "aria-hidden": "true" }, "$ ");
const input = element("input", { "aria-label": "Command", autocapitalize: "off", autocomplete: "off", spellcheck: false, onkeydown, onpaste });
const screen = element("div", { className: "console-screen", onclick: focusUnlessSelecting }, output, element("label", { className: "console-line" }, prompt, input));
const examples = element("div", { className: "console-examples" });
const keys = {
  tab: button("Tab", askToComplete, "ghost", { title: "Completes the word" }),
  end: button("Ctrl-D", () => press("end"), "ghost", { title: "Ends the input", hidden: true }),
  stop: button("Ctrl-C", () => press("interrupt"), "ghost", { title: "Ends the command", hidden: true }),
};
const larger = button("Larger", () => resize(!document.documentElement.hasAttribute("data-console-large")), "ghost console-larger");
const shown = element(
  "section",
  { className: "console", "aria-label": "Console", ondragover: (event) => event.preventDefault(), ondrop },
  element("header", {}, element("h2", {}, "Console"), examples, keys.tab, keys.end, keys.stop, larger, button("Close", close, "ghost")),
  screen,
);

/** Shows the terminal. `topic` is the one in the picture. */
export function open(sendToApp, topic) {
  send = sendToApp;
  if (!shown.isConnected) document.body.append(shown);
  if (!output.hasChildNodes()) add("note", "Kafka's own tools work here, on the cluster above. Type help, or begin with an example.\n");
  offerExamples(topic);
  document.documentElement.toggleAttribute("data-console", true);
  input.focus();
}

function offerExamples(topic) {
  if (examples.dataset.topic === topic) return;
  examples.dataset.topic = topic;
  examples.replaceChildren(
    ...[
      ["Describe", `kafka-topics ${SERVER} --describe --topic ${topic}`],
      ["Produce", `kafka-console-producer ${SERVER} --topic ${topic}`],
      ["Consume", `kafka-console-consumer ${SERVER} --topic ${topic} --from-beginning`],
      ["Lag", `kafka-consumer-groups ${SERVER} --describe --all-groups`],
      ["New topic", `kafka-topics ${SERVER} --create --topic orders --partitions 3 --replication-factor 3`],
      ["Kill a broker", "act crash:b2"],
    ].map(([name, line]) => button(name, () => setLine(line), "quiet", { title: line })),
  );
}

function close() {
  if (!keys.stop.hidden) press("interrupt");
  shown.remove();
  document.documentElement.removeAttribute("data-console");
  document.querySelector("[data-testid=more]")?.focus();
}

function resize(isLarge) {
  document.documentElement.toggleAttribute("data-console-large", isLarge);
  larger.textContent = isLarge ? "Smaller" : "Larger";
}

/** Adds `[stream, text]` pairs. The prompt is empty while a command runs that reads nothing. */
export function print(parts, next, topic = examples.dataset.topic) {
  offerExamples(topic);
  const isAtEnd = screen.scrollHeight - screen.scrollTop - screen.clientHeight < 40;
  for (const [stream, text] of parts) add(STREAMS[stream], text);
  for (let size = output.textContent.length; size > MOST_CHARACTERS; output.firstChild.remove()) size -= output.firstChild.textContent.length;
  prompt.textContent = next;
  input.placeholder = { "": "Running. Ctrl-C ends it.", ">": "Type records. Ctrl-D ends." }[next] ?? "";
  keys.stop.hidden = next === "$ ";
  keys.end.hidden = next !== ">";
  keys.tab.hidden = examples.hidden = next !== "$ ";
  if (isAtEnd || parts.some(([stream]) => STREAMS[stream] === "echo")) screen.scrollTop = screen.scrollHeight;
}

function add(stream, text) {
  output.append(element("span", { className: `console-${stream}` }, text.slice(-MOST_CHARACTERS / 2)));
}

/** The answer to Tab for the text `before` the cursor. */
export function complete(before, completed, choices) {
  if (!input.value.startsWith(before)) return;
  input.setRangeText(completed, 0, before.length, "end");
  if (!choices || completed !== before) return;
  add("choices", `${choices}\n`);
  screen.scrollTop = screen.scrollHeight;
}

function askToComplete() {
  send("tab", input.value.slice(0, input.selectionStart), "");
  input.focus();
}

function setLine(line) {
  input.value = line;
  input.focus();
  screen.scrollTop = screen.scrollHeight;
}

function press(kind) {
  send(kind, "", "");
  input.focus();
}

function enter(line) {
  if (line.trim() && line !== history.at(-1) && prompt.textContent === "$ ") history.push(line);
  recalled = { place: history.length, draft: "" };
  if (line.trim() === "clear" && prompt.textContent === "$ ") output.replaceChildren();
  else if (line.trim() === "exit" && prompt.textContent === "$ ") close();
  else send("line", line, "");
}

function recall(step) {
  if (recalled.place === history.length) recalled.draft = input.value;
  recalled.place = Math.min(Math.max(recalled.place + step, 0), history.length);
  input.value = history[recalled.place] ?? recalled.draft;
}

function onkeydown(event) {
  if (event.isComposing) return;
  const hasSelection = input.selectionStart !== input.selectionEnd;
  const key = event.ctrlKey ? `^${event.key.toLowerCase()}` : event.key;
  if (key === "Enter") {
    enter(input.value);
    input.value = "";
  } else if (key === "^c" && !hasSelection) {
    input.value = "";
    press("interrupt");
  } else if (key === "^d") press("end");
  else if (key === "^l") output.replaceChildren();
  else if (key === "ArrowUp" || key === "ArrowDown") recall(key === "ArrowUp" ? -1 : 1);
  // On an empty line Tab leaves the field, so that the keyboard is not trapped.
  else if (key === "Tab" && !event.shiftKey && input.value && prompt.textContent === "$ ") askToComplete();
  else return;
  event.preventDefault();
}

/** Runs the whole lines of a pasted text. The rest stays in the field. */
function onpaste(event) {
  const pasted = event.clipboardData.getData("text");
  if (!pasted.includes("\n")) return;
  event.preventDefault();
  const lines = (input.value.slice(0, input.selectionStart) + pasted).split(/\r?\n/);
  input.value = lines.pop() + input.value.slice(input.selectionEnd);
  lines.forEach(enter);
}

async function ondrop(event) {
  event.preventDefault();
  for (const file of [...event.dataTransfer.files]) {
    const fits = file.size <= MOST_FILE_BYTES;
    if (fits) send("file", await file.text(), file.name);
    print([[STREAMS.indexOf("note"), fits ? `Commands can read ${file.name} now.\n` : `${file.name} is larger than 2 MB.\n`]], prompt.textContent);
  }
}

function focusUnlessSelecting() {
  if (getSelection().isCollapsed) input.focus({ preventScroll: true });
}
