// The browser's part of the menu More (`src/app/more.rs`). A sentence that is returned or thrown is shown on the page.

const TYPES = { csv: "text/csv", jsonl: "application/jsonl" };
/** A browser may fail with a larger file. */
const MOST_BYTES = 1e9;
/** The page gets a turn after this many pieces of a file. */
const PIECES = 50;

/** Waits until the page has had a turn. Unlike a timer, this is not slowed down in a hidden tab. */
function nextTurn() {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(0);
  return new Promise((resolve) => (port1.onmessage = resolve)).then(() => port1.close());
}

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function openDialog(title, content, closing) {
  const close = element("button", { className: "quiet", onclick: () => dialog.close() }, closing);
  const inside = element("div", { className: "help-inside" }, element("header", {}, element("h2", {}, title), close), content);
  const dialog = element("dialog", { className: "help", ariaLabel: title, onclose: () => dialog.remove() }, inside);
  content.style.width = "100%";
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** Downloads files. Each is `[name, next]`, and `next()` returns `[text, progress from 0 to 1]`, or null at the end. */
export async function saveFiles(...files) {
  const { save } = await partitura.tool("save");
  for (const [name, next] of files) {
    const bar = element("progress", { ariaLabel: "Progress" });
    const dialog = openDialog(`Writing ${name}`, bar, "Cancel");
    const content = await collect(next, bar, dialog).finally(() => dialog.close());
    if (!content) return;
    save(name, TYPES[name.split(".").pop()], content);
  }
}

/** All pieces as a Blob, or nothing if the dialog is closed before the end. */
async function collect(next, bar, dialog) {
  const parts = [];
  let bytes = 0;
  while (dialog.open) {
    const pieces = Array.from({ length: PIECES }, () => next()).filter(Boolean);
    if (!pieces.length) return new Blob(parts);
    // The browser can keep a Blob on disk.
    parts.push(new Blob(pieces.map(([text]) => text)));
    bytes += parts.at(-1).size;
    if (bytes > MOST_BYTES) throw new Error("This file would be larger than 1 GB. The command line can write it: partitura run --trace.");
    bar.value = pieces.at(-1)[1];
    await nextTurn();
  }
}

/** Copies an iframe for the run with that fragment. If the browser refuses, a dialog shows the code. */
export async function copyEmbedCode(fragment, title) {
  if (location.protocol === "file:") return "An iframe needs the page on a web server. This copy is a file.";
  const src = new URL(`?embed${fragment}`, location.href);
  const code = element("iframe", { src, title, width: 800, height: 450 }).outerHTML;
  try {
    await navigator.clipboard.writeText(code);
    return "Embed code copied.";
  } catch {
    const field = element("textarea", { className: "field", readOnly: true, ariaLabel: "Embed code" }, code);
    openDialog("Copy the embed code", field, "Close");
    field.focus();
    field.select();
  }
}

/** Opens the browser's print dialog. */
export async function printPage() {
  // The app cannot draw while a script waits for `print`, so it is told before.
  dispatchEvent(new Event("beforeprint"));
  await nextTurn();
  print();
}
