// Reads what the canvas of a picture shows, by watching the calls that paint it.

/**
 * Runs in the page, before its scripts. `painted(selector)` then returns the last frame of the canvases in that part of
 * the page: the texts, with their sizes and boxes in pixels of the window, and the number of dots.
 */
export function watchCanvases() {
  const pen = CanvasRenderingContext2D.prototype;
  const after = (name, watch) => {
    const call = pen[name];
    pen[name] = function (...given) {
      watch(this, ...given);
      return call.apply(this, given);
    };
  };
  after("clearRect", ({ canvas }) => (canvas.frame = { texts: [], dots: 0 }));
  after("fillText", ({ canvas, font, textAlign }, text, x, y) =>
    canvas.frame?.texts.push({ text, x, y, font, textAlign }),
  );
  after("arc", ({ canvas }, _x, _y, radius) => {
    if (canvas.frame && radius >= 2.8 && radius <= 3.4) canvas.frame.dots++;
  });
  // A square in flight is a path. Those in a log are painted with `fillRect`.
  after("rect", ({ canvas }, _x, _y, width, height) => {
    if (canvas.frame && Math.abs(width - height) < 0.01) canvas.frame.dots++;
  });

  const ruler = new OffscreenCanvas(1, 1).getContext("2d");
  const textsOf = (canvas) => {
    const { x: left, y: top, width: shown } = canvas.getBoundingClientRect();
    const scale = shown / canvas.offsetWidth;
    return canvas.frame.texts.map(({ text, x, y, font, textAlign }) => {
      ruler.font = font;
      const [size, width] = [Number(/([\d.]+)px/.exec(font)[1]), ruler.measureText(text).width];
      const start = x - { start: 0, center: width / 2, end: width }[textAlign];
      const box = new DOMRect(left + scale * start, top + scale * (y - 0.75 * size), scale * width, scale * size);
      return { text: text.replace(/\s/g, " "), size: scale * size, box, x, y, canvas };
    });
  };
  const isShown = (canvas) => canvas.frame && canvas.offsetWidth > 0;
  globalThis.painted = (selector = "#app") => {
    const canvases = [...document.querySelectorAll(`${selector} .drawing-sheet > canvas`)].filter(isShown);
    // A picture has its still shapes on one canvas, and the others on a second one.
    const inReadingOrder = (sheet) =>
      canvases
        .filter((canvas) => canvas.parentNode === sheet)
        .flatMap(textsOf)
        .sort((a, b) => Math.round(a.y - b.y) || a.x - b.x);
    const sheets = [...new Set(canvases.map((canvas) => canvas.parentNode))];
    return { texts: sheets.flatMap(inReadingOrder), dots: canvases.reduce((sum, { frame }) => sum + frame.dots, 0) };
  };
}

/** Returns the texts in the pictures, from top to bottom and from left to right. */
export const paintedTexts = (page, selector) =>
  page.evaluate((selector) => painted(selector).texts.map(({ text }) => text), selector);

/** Counts the dots and squares that stand for records in flight. */
export const paintedDots = (page) => page.evaluate(() => painted().dots);
