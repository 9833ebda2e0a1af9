// The picture on the screen as a file. The SVG has only shapes, text and images, with no styles and no `foreignObject`,
// because programs for slides and drawings do not show HTML.

/** The app marks the controls in a picture with this attribute. */
const LEFT_OUT = "[data-screen-only]";
/** And each view with this one. It may scroll on the screen, and is whole in the file. */
const VIEWS = "[data-picture]";
const PAINT = ["fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "opacity"];
const FONT = ["font-family", "font-size", "font-weight", "font-style"];
const SHAPE = ["d", "x", "y", "width", "height", "rx", "cx", "cy", "r", "transform", "viewBox", "text-anchor"];
/** Pixels of the PNG for each pixel of the page. */
const SHARPNESS = 2;

/** Puts the PNG on the clipboard. Returns a sentence about the outcome. */
export async function copy() {
  try {
    await navigator.clipboard.write([new ClipboardItem({ "image/png": png() })]);
    return "Picture copied.";
  } catch {
    return "The browser does not allow copying. Download the picture instead.";
  }
}

export async function png() {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg())}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), {
    width: image.width * SHARPNESS,
    height: image.height * SHARPNESS,
  });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve));
}

export function svg() {
  const place = document.querySelector(".place-stage");
  const views = [...place.querySelectorAll(VIEWS)].filter((view) => view.clientHeight);
  if (!views.length) throw new Error("No picture is on the screen.");
  const scrolled = views.map((view) => view.scrollTop);
  for (const view of views) view.scrollTop = 0;
  const { x, y, width } = boxOf(place);
  const height = Math.max(...views.map((view) => boxOf(view).y + view.scrollHeight)) - y;
  const file = add(null, "svg", { width, height, viewBox: `${x} ${y} ${width} ${height}` });
  add(file, "rect", { x, y, width, height, fill: getComputedStyle(document.body).backgroundColor });
  drawElement(file, place);
  for (const [index, view] of views.entries()) view.scrollTop = scrolled[index];
  return new XMLSerializer().serializeToString(file);
}

function boxOf(thing) {
  const { x, y, width, height } = thing.getBoundingClientRect();
  return { x, y, width, height };
}

const pick = (style, names) => Object.fromEntries(names.map((name) => [name, style.getPropertyValue(name)]));

/** Adds an element. Colours are written as SVG 1.1 has them: `rgb()`, and the opacity apart. */
function add(parent, name, attributes) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) {
    if (/^(rgba|color)\(/.test(value)) {
      const [red, green, blue, opacity = 1] = value.match(/[\d.]+/g);
      const scale = value.startsWith("color") ? 255 : 1;
      made.setAttribute(key, `rgb(${[red, green, blue].map((part) => Math.round(part * scale))})`);
      made.setAttribute(`${key}-opacity`, opacity);
    } else if (value !== null) {
      made.setAttribute(key, value);
    }
  }
  parent?.append(made);
  return made;
}

function drawElement(parent, element) {
  const style = getComputedStyle(element);
  // Text for screen readers is clipped away, and an SVG `title` is a tooltip.
  const isUnseen = style.display === "none" || style.clipPath === "inset(50%)" || element.localName === "title";
  if (isUnseen || element.matches(LEFT_OUT)) return;
  if (element instanceof SVGElement) return drawShape(parent, element, style);
  const box = boxOf(element);
  if (element.localName === "canvas") return add(parent, "image", { ...box, href: element.toDataURL() });
  if (style.opacity !== "1") parent = add(parent, "g", { opacity: style.opacity });
  drawBox(parent, box, style);
  // An inner `svg` cuts off what sticks out of it.
  if (style.overflow !== "visible" && !element.matches(VIEWS))
    parent = add(parent, "svg", { ...box, viewBox: Object.values(box).join(" ") });
  for (const name of ["::before", "::after"]) drawDecoration(parent, box, getComputedStyle(element, name));
  for (const child of element.childNodes) {
    if (child instanceof Text) drawText(parent, child, style);
    else if (child instanceof Element) drawElement(parent, child);
  }
}

function drawShape(parent, element, style) {
  const name = element.localName;
  const shape = Object.fromEntries(SHAPE.map((key) => [key, element.getAttribute(key)]));
  const made = add(parent, name, {
    ...shape,
    ...pick(style, PAINT),
    ...(name === "text" && pick(style, FONT)),
    ...(name === "svg" && boxOf(element)),
  });
  if (name === "text") made.textContent = element.textContent;
  for (const child of element.children) drawElement(made, child);
}

/** Arrows, dots and labels that the styles add to an element. */
function drawDecoration(parent, { x, y }, style) {
  if (!style.content.startsWith('"')) return;
  if (style.position === "absolute") {
    const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(parseFloat);
    drawBox(parent, { x: x + left, y: y + top, width, height }, style);
  } else {
    add(parent, "text", { x, y: y + 1.3 * parseFloat(style.fontSize), fill: style.color, ...pick(style, FONT) }).append(
      style.content.slice(1, -1),
    );
  }
}

function drawBox(parent, box, style) {
  const { x, y, width, height } = box;
  const rx = Math.min(parseFloat(style.borderTopLeftRadius), height / 2);
  if (style.backgroundColor !== "rgba(0, 0, 0, 0)") add(parent, "rect", { ...box, rx, fill: style.backgroundColor });
  const sides = ["Top", "Right", "Bottom", "Left"];
  const widths = sides.map((side) => parseFloat(style[`border${side}Width`]));
  const [top, right, bottom, left] = widths;
  if (widths.every(Boolean)) {
    const dashes = style.borderTopStyle === "dashed" ? "3 3" : null;
    return add(parent, "rect", {
      ...box,
      rx,
      fill: "none",
      stroke: style.borderTopColor,
      "stroke-width": top,
      "stroke-dasharray": dashes,
    });
  }
  // A single border has slanted ends, which is how the styles draw the head of an arrow.
  const corners = (x0, y0, x1, y1) => [
    [x0, y0],
    [x1, y0],
    [x1, y1],
    [x0, y1],
    [x0, y0],
  ];
  const outer = corners(x, y, x + width, y + height);
  const inner = corners(x + left, y + top, x + width - right, y + height - bottom);
  sides.forEach((side, at) => {
    if (widths[at])
      add(parent, "polygon", {
        points: [outer[at], outer[at + 1], inner[at + 1], inner[at]].join(" "),
        fill: style[`border${side}Color`],
      });
  });
}

/** One `text` for each line that the browser has made. */
function drawText(parent, node, style) {
  /** The baseline, as a part of the height of a letter's box. */
  const BASELINE = 0.8;
  const range = new Range();
  let line, top;
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    const { x, y, height } = boxOf(range);
    if (y !== top) line = add(parent, "text", { x, y: y + BASELINE * height, fill: style.color, ...pick(style, FONT) });
    top = y;
    line.append(letter);
  }
}
