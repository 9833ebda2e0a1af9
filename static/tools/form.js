// Builds the forms of Your cluster and of the calculator. Texts become text nodes, never HTML.

/** An element. Names with a hyphen are attributes, the others properties. Empty children are left out. */
export function element(tag, properties = {}, ...children) {
  const made = document.createElement(tag);
  fill(made, ...children);
  for (const [name, value] of Object.entries(properties)) {
    if (name.includes("-")) made.setAttribute(name, value);
    else made[name] = value;
  }
  return made;
}

export const fill = (parent, ...children) => parent.replaceChildren(...children.flat(Infinity).filter(Boolean));
export const row = (...children) => element("div", { className: "stack-row" }, children);
export const note = (...children) => element("p", { className: "form-note" }, children);
export const labelled = (label, control) =>
  element("label", { className: "form-field" }, element("span", {}, label), control);
export const button = (text, onclick, className = "quiet", more = {}) =>
  element("button", { type: "button", className, onclick, ...more }, text);

/** A field that edits `owner[name]`. With `rows` it has several lines. An empty field makes the value undefined. */
export function field(label, owner, name, more = {}) {
  const oninput = ({ target: { value, type } }) => {
    owner[name] = value === "" ? undefined : type === "number" ? Number(value) : value;
  };
  return labelled(
    label,
    element(more.rows ? "textarea" : "input", { className: "field", name, oninput, ...more, value: owner[name] ?? "" }),
  );
}

export const numberField = (label, owner, name, more) => field(label, owner, name, { type: "number", min: 0, ...more });

/** A list to choose from. `options` are `[value, text]`. */
export function select(label, options, value, choose) {
  const entries = options.map(([value, text]) => element("option", { value }, text));
  return labelled(
    label,
    element(
      "select",
      { className: "field", value, "aria-label": label, oninput: ({ target }) => choose(target.value) },
      entries,
    ),
  );
}

export function checkbox(label, checked, choose) {
  const box = element("input", { type: "checkbox", checked, oninput: () => choose(box.checked) });
  return element("label", { className: "form-check" }, box, label);
}

/** Shows a modal dialog, which is removed when it closes. */
export function dialog(className, title, ...children) {
  const head = element(
    "header",
    {},
    element("h2", {}, title),
    button("Close", () => shown.close(), "ghost"),
  );
  const shown = element(
    "dialog",
    { className: `help ${className}`, "aria-label": title },
    element("div", { className: "help-inside" }, head, children),
  );
  shown.onclose = () => shown.remove();
  // Not a click: a selection of text that ends on the backdrop is one, too.
  shown.onpointerdown = ({ target }) => target === shown && shown.close();
  document.body.append(shown);
  shown.showModal();
  return shown;
}
