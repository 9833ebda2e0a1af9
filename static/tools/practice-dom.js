// Makes the elements of the practice pages. Text is always inserted as text.

/**
 * Makes an element: `h("a.quiet", { href, onclick }, "text", child)`. The attributes are optional. Attributes and children
 * that are `false` or missing are left out, and lists of children are flattened.
 */
export function h(name, ...children) {
  const [tag, ...classes] = name.split(".");
  const element = document.createElement(tag);
  const isThere = (value) => (value ?? false) !== false;
  element.classList.add(...classes);
  for (const [key, value] of Object.entries(children[0]?.constructor === Object ? children.shift() : {})) {
    if (typeof value === "function") element[key] = value;
    else if (isThere(value)) element.setAttribute(key, value === true ? "" : value);
  }
  element.append(...children.flat(Infinity).filter(isThere));
  return element;
}

/** The nodes of a text in which Kafka's names stand between backticks. */
export const prose = (text) => text.split("`").map((part, index) => (index % 2 ? h("code", part) : part));

/** The heading of a page. It can take the focus, so that a screen reader says it. */
export const heading = (text) => h("h1", { tabindex: -1 }, prose(text));

/** A list to choose from. `options` is a list of `[value, text]`, and `onChoose` gets the value. */
export function choice(label, options, chosen, onChoose) {
  const onchange = ({ target }) => onChoose(options[target.selectedIndex][0]);
  const entries = options.map(([value, text]) => h("option", { selected: value === chosen }, text));
  return h("label", label, h("select.field", { onchange }, entries));
}

/** `1 question`, `2 questions`. */
export const counted = (count) => `${count} question${count === 1 ? "" : "s"}`;

/** Writes whole seconds as `1:05`. */
export const clock = (seconds) => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
