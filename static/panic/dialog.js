// The dialog after a panic. The app cannot run then, so this module shows the message and the two ways on.

const DIALOG = `
<dialog class="panic" role="alertdialog" aria-labelledby="panic-title" data-testid="panic">
  <h1 id="panic-title">Partitura has crashed</h1>
  <p>This is a bug in the page, and you did nothing wrong. <span></span></p>
  <pre></pre>
  <p class="panic-ways">
    <button type="button" value="reload" autofocus>Reload</button>
    <button type="button" value="home">Go to the start page</button>
  </p>
</dialog>`;

let recovery = {};

/** Says where a reload continues: the fragment of a run, and the text of the button (`src/app/recovery.rs`). */
export function setRecovery(fragment, label) {
  recovery = { fragment, label };
}

let store;

/** Takes the app's functions that still work after a panic (`src/store/mod.rs`). */
export function setStore(isSaved, offerRun) {
  store = { isSaved, offerRun };
}

/** Returns the result of a call into the app, or `undefined` if that fails, too. */
function tryInApp(call) {
  try {
    return call();
  } catch {
    return undefined;
  }
}

/** Shows the dialog with that message, unless it is open already. */
export function show(message) {
  console.error(message);
  // The frames and timers that follow fail, too.
  if (document.querySelector(".panic")) return;
  document.body.insertAdjacentHTML("beforeend", DIALOG);
  const dialog = document.querySelector(".panic");
  const [reload, leave] = dialog.querySelectorAll("button");
  const { fragment, label } = recovery;
  dialog.querySelector("pre").textContent = message;
  dialog.querySelector("span").textContent = tryInApp(() => store.isSaved())
    ? "Your progress and your work are saved."
    : "Your latest changes may not be saved.";
  if (fragment) reload.textContent = label;
  reload.onclick = () => {
    if (fragment) history.replaceState(null, "", fragment);
    location.reload();
  };
  leave.onclick = () => {
    if (fragment) tryInApp(() => store.offerRun(fragment));
    location.assign(partitura.home());
  };
  // The keys of the app would panic again. A teacher has only the remote control, so its key reloads.
  const onKey = (event) => {
    event.stopPropagation();
    if (event.key === "Escape") event.preventDefault();
    if (event.key === "PageDown") reload.click();
  };
  addEventListener("keydown", onKey, { capture: true });
  dialog.showModal();
}

// A trap without a panic, as when the memory is full. Until the app is complete, `split/start.js` handles traps.
addEventListener("error", ({ error }) => {
  if (error?.name === "RuntimeError" && !document.querySelector(".awaits-rest")) show(String(error));
});
