// Starts an app that is split into two modules (docs/reference/site.md#the-two-modules). On a slow first visit it starts
// with the first one. What needs the second one then waits behind a dialog.

/** The lessons of the story, whose code is in the first module. */
export const STORY = "kafka-in-one-picture keys-and-partitions hot-partition salting broker-dies retry-topics".split(
  " ",
);
const LESSON = `(${STORY.join("|")})`;
const FRAGMENT = `#v1;scenario=(${LESSON}|stage(-\\w+)?)(;(revision|seed|step|at|tab|room)=[\\w.]+)*`;
/** The addresses that the first module can show, relative to the start page. */
const EARLY_PLACE = new RegExp(`^(lessons/${LESSON}/)?(index\\.html)?(${FRAGMENT})?$`);
/** The controls that it serves. A reload loses nothing that they have done. */
const EARLY_CONTROL = `#start summary, .live, .lesson-body, .lesson-nav, .caption, .stage-tabs, .stage-foot button,
  .stage-controls .widget:not(.of-menu) button:not([data-testid=compare-fixes]), .more-controls`;
const EARLY_KEY = /^(Tab|Shift|Control|Alt|Meta|Escape|Enter| |F?\d+|Arrow\w+|Page\w+)$/;
const FIELD = "input, textarea, select";
/** If the first module has arrived this soon, the second one is worth waiting for. */
const SLOW_MS = 1500;

const DIALOG = `<form method="dialog"><p role="status">Loading the rest of Partitura …</p>
  <p class="panic-ways"><button value="retry" hidden>Try again</button><button>Cancel</button></p></form>`;

/** @typedef {{ home: string, bar: Element, load: () => Promise<WebAssembly.Module>, run: () => void }} App */

/** @param {string} address @param {string} home */
const isEarlyPlace = (address, home) => address.startsWith(home) && EARLY_PLACE.test(address.slice(home.length));

/** A reload never starts early, so an early call cannot lead to a loop. @param {string} home */
function mayStartEarly(home) {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (visit?.type !== "navigate" || !isEarlyPlace(location.href, home)) return false;
  try {
    const isNew = !Object.keys(localStorage).some((name) => name.startsWith("partitura:"));
    return isNew && !document.querySelector("#search input:is(:focus, :not(:placeholder-shown)), dialog[open]");
  } catch {
    return false; // Without a storage, a reload would lose the guesses.
  }
}

/** Whether the app may need its second module for an event. @param {Event} event @param {string} home */
function needsRest(event, home) {
  if (event.type === "hashchange" || event.type === "popstate") return !isEarlyPlace(location.href, home);
  if (!(event.target instanceof Element)) return event.type === "import-cluster";
  const { target } = event;
  if (target.closest("#article, .awaits-rest")) return false;
  if (target.matches(FIELD)) return true;
  if (event instanceof KeyboardEvent) {
    const isInPicture = target.closest("svg") && (event.key === "Enter" || event.key === " ");
    return Boolean(isInPicture) || !(EARLY_KEY.test(event.key) || event.ctrlKey || event.metaKey);
  }
  if (event.type === "drop") return true;
  if (event instanceof FocusEvent) return false;
  const control = target.closest("a, button, summary, .drawing-things");
  if (control instanceof HTMLAnchorElement) return !isEarlyPlace(control.href, home);
  return control !== null && !control.closest(EARLY_CONTROL);
}

/** Runs the app on its first module, until the second one is there. @param {WebAssembly.Exports} primary @param {App} app */
async function runEarly(primary, { home, bar, load, run }) {
  const dialog = Object.assign(document.createElement("dialog"), { className: "panic awaits-rest", innerHTML: DIALOG });
  const [status, retry] = /** @type {NodeListOf<HTMLElement>} */ (dialog.querySelectorAll("[role=status], button"));
  dialog.ariaLabel = "Loading";
  document.body.append(dialog);
  /** @type {Event | undefined} */
  let held;
  let isBroken = false;
  // Whether the address has changed unseen by the app, which *Cancel* cannot take back.
  let hasMoved = false;
  const wait = () => {
    status.after(bar);
    dialog.showModal();
  };
  const gate = new AbortController();
  /** @param {string} types @param {(event: Event) => void} listener */
  const listen = (types, listener) => {
    for (const type of types.split(" ")) addEventListener(type, listener, { capture: true, signal: gate.signal });
  };

  listen("click contextmenu keydown focus blur input change drop hashchange popstate import-cluster", (event) => {
    if (!needsRest(event, home)) return;
    event.stopImmediatePropagation();
    event.preventDefault();
    if (event.type === "blur") return;
    held = event;
    hasMoved ||= event.type === "hashchange" || event.type === "popstate";
    // Otherwise *Cancel* would return the focus to the field, and so open the dialog again.
    if (event.type === "focus") /** @type {HTMLElement} */ (event.target).blur();
    wait();
  });
  // A call of a missing function traps, and leaves the app halfway through a change. So none of it may run again.
  listen("error unhandledrejection", (event) => {
    const { error, reason } = /** @type {ErrorEvent & PromiseRejectionEvent} */ (event);
    if (!isBroken && !((error ?? reason) instanceof WebAssembly.RuntimeError)) return;
    event.preventDefault();
    if (isBroken) return;
    isBroken = true;
    // The dialog takes the focus, which the app must not hear of either.
    listen("blur focusout", (later) => later.stopImmediatePropagation());
    for (const table of Object.values(primary).filter((one) => one instanceof WebAssembly.Table)) {
      for (let index = 0; index < table.length; index++) table.set(index, null);
    }
    wait();
  });
  dialog.onclose = () => {
    held = undefined;
    if (isBroken) wait();
  };
  queueMicrotask(run);

  /** @param {Error} error */
  const askAndLoad = async (error) => {
    status.textContent = error.message;
    retry.hidden = false;
    await new Promise((pressed) => (retry.onclick = (event) => pressed(event.preventDefault())));
    return load();
  };
  // After two failures the host may have a new release, which only a reload finds.
  const rest = await load()
    .catch(askAndLoad)
    .catch(() => undefined);
  if (rest && !isBroken) await WebAssembly.instantiate(rest, { primary });
  const target = held?.target instanceof HTMLElement ? held.target : undefined;
  if (!rest || isBroken) {
    const link = target?.closest("a");
    if (link?.href.startsWith(home)) history.pushState(null, "", link.href);
    return location.reload();
  }

  gate.abort();
  dialog.close();
  dialog.remove();
  if (hasMoved) dispatchEvent(new Event("hashchange"));
  else if (held?.type === "focus") target?.focus();
  else held?.target?.dispatchEvent(Reflect.construct(held.constructor, [held.type, held]));
}

/** Starts the app, and resolves when it is complete. @param {Promise<WebAssembly.Exports>} first @param {App} app */
export async function start(first, app) {
  // Otherwise the first module gets the whole connection.
  const [primary, rest] = await Promise.all([first, mayStartEarly(app.home) ? undefined : app.load()]);
  if (!rest && performance.now() > SLOW_MS && mayStartEarly(app.home)) return runEarly(primary, app);
  await WebAssembly.instantiate(rest ?? (await app.load()), { primary });
  app.run();
}
