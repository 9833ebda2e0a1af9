// Shows an export in the dialog "Your cluster". Each block of commands can be copied by itself, so that a cure and its
// undoing are never pasted together.

const [{ button, element }, { save }] = await Promise.all(["form", "save"].map((name) => partitura.tool(name)));

function code(text) {
  const block = element("pre", { tabIndex: 0 }, text);
  const copy = async ({ target }) => {
    // Without a clipboard, the text is selected for Ctrl+C.
    const isCopied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    if (isCopied) target.textContent = "Copied";
    else getSelection().selectAllChildren(block);
  };
  return element("div", { className: "cluster-code" }, block, button("Copy", copy));
}

/** `text` is Markdown of `cluster-export.js`. Its first part is left out: the page has the figures and the link already. */
export function takeHome(summary, text) {
  const words = (line) =>
    line.startsWith("## ") ? element("h4", {}, line.slice(3)) : element("p", {}, line.replaceAll("`", ""));
  const parts = text.slice(text.indexOf("## Do")).split(/^```\w*\n/m);
  const steps = parts.map((part, place) =>
    place % 2 ? code(part.trimEnd()) : part.split("\n").filter(Boolean).map(words),
  );
  return element(
    "details",
    {},
    element("summary", {}, summary),
    element(
      "div",
      { className: "cluster-steps" },
      steps,
      button("Download", () => save("cure.md", "text/markdown", text)),
    ),
  );
}
