// The window of a slide (`src/slide`): its zoom, the halo of the pointer, and the full screen.

const root = document.documentElement;
/** A slide is laid out this high, with type of at least 10 pixels, and then enlarged. So type is 1/40 of the height. */
const HEIGHT = 400;
/** A window narrower than 5:4 gets less zoom. */
const LEAST_WIDTH = 500;

let listeners;

/** Prepares the window for slides, or undoes that. */
export async function show(on) {
  await partitura.style("slide");
  listeners?.abort();
  if (!on) {
    root.style.removeProperty("--zoom");
    if (document.fullscreenElement) toggleFullScreen();
    return;
  }
  listeners = new AbortController();
  const listen = (name, handle, capture = true) => addEventListener(name, handle, { capture, signal: listeners.signal });
  listen("resize", fit);
  listen("keydown", onKey, false);
  for (const name of ["mousedown", "click"]) listen(name, onlyPoint);
  for (const name of ["pointerover", "pointerdown", "focusin", "click"]) listen(name, updateLink);
  listen("click", ({ target }) => target.closest(".full-screen") && toggleFullScreen());

  const halo = Object.assign(document.createElement("div"), { className: "halo", hidden: true });
  document.body.append(halo);
  listeners.signal.onabort = () => halo.remove();
  listen("pointermove", ({ clientX, clientY }) => {
    halo.hidden = false;
    halo.style.translate = `${clientX}px ${clientY}px`;
  });
  listen("pointerout", ({ relatedTarget }) => (halo.hidden ||= !relatedTarget));
  listen("keydown", () => (halo.hidden = true));
  fit();
  updateLink();
}

function fit() {
  root.style.setProperty("--zoom", Math.max(1, Math.min(innerHeight / HEIGHT, innerWidth / LEAST_WIDTH)));
}

/** In front of a class, a click points at a thing. The right button and Enter still open its menu. */
function onlyPoint(event) {
  if (!event.target.closest(".slide .stage")) return;
  event.preventDefault();
  event.stopPropagation();
}

/** The link of an embedded run opens the same moment. */
function updateLink() {
  const link = document.querySelector(".whole-run");
  if (link) link.href = location.pathname + location.hash;
}

/** The button that a key presses. The start button of a remote control sends F5. */
const BUTTONS = { f: ".full-screen", f5: ".full-screen", n: ".figure", escape: ".leave" };

function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || event.defaultPrevented) return;
  if (event.target.closest("input, textarea, dialog, .menu")) return;
  const wanted = BUTTONS[event.key.toLowerCase()];
  const button = wanted && document.querySelector(`.slide ${wanted}`);
  if (!button) return;
  event.preventDefault();
  button.click();
}

function toggleFullScreen() {
  // If the browser refuses, the slide still fills the window.
  (document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen?.())?.catch(() => {});
}
