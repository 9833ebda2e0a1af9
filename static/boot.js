// Starts the page: shows the start page or the run that the address names, loads the app, and says so if it cannot
// start. It is a classic script, because a browser loads no module from a disk.
// biome-ignore lint/suspicious/noRedundantUseStrict: Biome takes each script for a module.
"use strict";

const root = document.documentElement;
/** The lesson or the chapter that this page has as plain HTML (`src/articles`). */
const article = document.getElementById("article");
/** The address of the start page. This script lies beside it. */
const home = document.currentScript.getAttribute("src").startsWith("../")
  ? new URL(".", document.currentScript.src).href
  : location.href.split(/[?#]/)[0];
/** The address of the site's file `./NAME`. The single file has them all in memory (`export/single-file.js`). */
const inSite = (name) => window.packedFiles?.get(name) ?? new URL(name, home).href;
const address = (id) => inSite(`./${document.getElementById(id).getAttribute("href").split("/").pop()}`);
/** The name of the list of this build's files. A page that `trunk serve` has built has none. */
const release = document.querySelector("meta[name=release]")?.content;

/** The address of `FOLDER/NAME`, where the name may have subfolders. The page knows the hash in the folder's name. */
function locate(path) {
  const [, folder, name] = /^([^/]+)\/(.*)/.exec(path);
  const hashed = document.querySelector(`meta[name="${folder}"]`)?.content ?? `./${folder}/`;
  // The search reads all lessons. Only the one in the address is worth watching.
  const isOpenLesson = name.endsWith(".toml") && location.hash.includes(`=${name.slice(0, -5)}`);
  if (!release && isOpenLesson) reloadOnChange(hashed + name);
  return inSite(hashed + name);
}

const loads = new Map();
let failures = 0;
/** A browser remembers a failed import, so another try needs another address. */
const anew = (href) => (failures ? `${href}#${failures}` : href);

/** Calls `load` with the file's address, once. After a failure, the next call tries again. */
function once(path, load) {
  if (!loads.has(path)) {
    const forget = (error) => {
      loads.delete(path);
      failures++;
      throw error;
    };
    loads.set(
      path,
      arrived([load(locate(path))]).then(([loaded]) => loaded, forget),
    );
  }
  return loads.get(path);
}

/** The app needs this before it starts. */
async function loadPanicDialog() {
  partitura.panic = await import(anew(locate("panic/dialog.js")));
}

/** The files that *Import a cluster* is asked to read. The start page can ask before the app is there. */
let importRequest;

function requestImport(files) {
  importRequest = [...(importRequest ?? []), ...files];
  dispatchEvent(new Event("import-cluster"));
}

/** Loads what only some visitors need. Each function returns a promise, whose error has a sentence for the visitor. */
const partitura = {
  locate,
  home: () => home,
  hasArticles: () => Boolean(release) && !window.packedFiles,
  /** The text of `FOLDER/NAME`. */
  file: async (path) => (await arrived([fetch(locate(path))]))[0].text(),
  /** Any file of the site as a Blob, by its name with the hash. */
  blob: async (name) => (await arrived([fetch(inSite(`./${name}`))]))[0].blob(),
  /** The module `FOLDER/NAME.js`. */
  module: (path) => once(`${path}.js`, (href) => import(anew(href))),
  /** The compiled `FOLDER/NAME.wasm`. */
  compile: (path) => once(path, compile),
  /** Calls a function that the module `FOLDER/NAME.js` exports. */
  call: async (path, exported, values) => (await partitura.module(path))[exported](...values),
  /** For `src/dialogs/import_cluster`, once for each request. */
  takeImportRequest() {
    const files = importRequest;
    importRequest = undefined;
    return files;
  },
};
window.partitura = partitura;

// The start page can be read before the app is there. From then on the app says what is open (`src/app/mod.rs`).
function showPlace() {
  root.dataset.place = location.hash.length > 1 || location.href.split(/[?#]/)[0] !== home ? "run" : "start";
  markProgress();
  if (article) showArticle();
}

/** Shows the step that the address names. `src/lesson/takeover.rs` goes on from where the reader then is. */
function showArticle() {
  const starts = [";", "#v1z;", `${article.dataset.fragment};`];
  if (!starts.some((start) => `${location.hash};`.startsWith(start))) return article.remove();
  const part = (name) => new RegExp(`[;?&]${name}=([\\d.]+)`).exec(location.hash + location.search)?.[1];
  // The steps of another revision have other numbers, and only the app can follow them.
  const namesStep = part("step") || location.hash.startsWith("#v1z;");
  if (namesStep && (part("revision") ?? "1") !== article.dataset.revision) return article.remove();
  // The summary has the reader's score, which only the app knows.
  if (location.hash.includes(";step=summary")) return article.remove();
  const step = showStep(part("step")) ?? showStep(1);
  // A link into the clip shows the answer.
  const pass = step?.querySelector("[value=pass]");
  if (pass && Number(part("at") ?? step.dataset.at) !== Number(step.dataset.at)) pass.checked = true;
  article.onclick = ({ target }) => {
    if (!target.matches(".lesson-nav button")) return;
    article.dataset.turnedTo = target.value;
    showStep(target.value).querySelector(".lesson-body").focus({ preventScroll: true });
  };
}

function showStep(number) {
  for (const step of article.querySelectorAll("[data-step]")) {
    step.toggleAttribute("data-open", step.dataset.step === String(number));
  }
  return article.querySelector("[data-open]");
}

/** Reads an entry of the app's store (`crates/app/store`). Only the app writes, and it upgrades older entries at its start. */
function stored(name) {
  try {
    return JSON.parse(localStorage.getItem(`partitura:${name}`)).data ?? {};
  } catch {
    return {}; // A browser that keeps nothing is no error.
  }
}

function markProgress() {
  const done = Object.keys(stored("done"));
  for (const link of document.querySelectorAll("[data-lesson]")) {
    // `data-was` lists the lessons that were merged into this one. A single one is only a part of it.
    const parts = link.dataset.was?.split(" ") ?? [];
    const seen = parts.filter((part) => done.includes(part)).length;
    const isDone = done.includes(link.dataset.lesson) || (seen > 1 && seen === parts.length);
    link.toggleAttribute("data-done", isDone);
    link.toggleAttribute("data-begun", !isDone && seen > 0);
  }
  const { link: href = "", text } = stored("open");
  const resume = document.getElementById("continue");
  if (!resume) return;
  resume.hidden = !/^#v1z?;/.test(href);
  resume.href = href;
  resume.querySelector("span").textContent = text;
}

/** Nothing waits for the font. Until it arrives, and if it never does, the device's own stands in. */
async function loadFont() {
  const font = new FontFace("Inter", `url("${locate("fonts/inter-latin.woff2")}")`, { weight: "100 900" });
  document.fonts.add(await font.load());
  dispatchEvent(new Event("font-loaded"));
}

async function start() {
  if (typeof WebAssembly !== "object") {
    throw new Error(
      "This browser has no WebAssembly, or it is switched off. Partitura runs Kafka inside the page and cannot do without it.",
    );
  }
  const first = document.getElementById("app-wasm").getAttribute("href").split("/").pop();
  const [app, wasm, split] = await arrived([
    import(address("app-glue")),
    fetch(address("app-wasm")),
    first.endsWith("_first.wasm") && import(locate("split/start.js")),
    loadPanicDialog(),
  ]);
  const instance = app.default({ module_or_path: withProgress(wasm) });
  if (!split) return instance.then(app.start);
  const load = () => compile(inSite(`./${first.replace("_first.", "_rest.")}`), withProgress);
  await split.start(instance, { home, bar, load, run: app.start });
}

/** The host says only how large the packed file is, so the build writes the size into the bar. */
const bar = document.querySelector("#loading progress");

/** Lets the bar follow the download of `response`, and returns that. */
function withProgress(response) {
  const follow = async (reader) => {
    for (let part = await reader.read(); !part.done; part = await reader.read()) bar.value += part.value.length;
  };
  // The download itself reports a failure.
  follow(response.clone().body.getReader()).catch(() => {});
  return response;
}

/** Returns the compiled wasm at `href`. A browser keeps the optimised code only of a stream with the right type. */
async function compile(href, watch = (response) => response) {
  const response = watch((await arrived([fetch(href, { priority: "low" })]))[0]);
  const isTyped = response.headers.get("Content-Type") === "application/wasm";
  const module = isTyped ? WebAssembly.compileStreaming(response) : response.arrayBuffer().then(WebAssembly.compile);
  return (await arrived([module]))[0];
}

/** All parts of the app, or an error that blames the way and not the app. */
async function arrived(parts) {
  try {
    const all = await Promise.all(parts);
    const refused = all.find((part) => part instanceof Response && !part.ok);
    if (refused) throw new Error(`status ${refused.status}`);
    return all;
  } catch (cause) {
    throw new Error(`A part of the page did not arrive (${cause.message}). Check the connection, then try again.`, {
      cause,
    });
  }
}

const TOO_OLD =
  "This browser is too old: the simulation needs Safari 17.4, Firefox 128 or Chrome 122. You can still read the lessons.";

function explain(error) {
  console.error(error);
  const loading = document.getElementById("loading");
  if (!loading) return; // The app is on the screen, and speaks for itself.
  // A damaged download fails to compile, too. So the browser must also lack a feature of the supported versions.
  const isTooOld = error.name === "CompileError" && !("popover" in HTMLElement.prototype);
  for (const notice of document.querySelectorAll(".loading-error")) {
    notice.querySelector("p").textContent = `Partitura could not start. ${isTooOld ? TOO_OLD : error.message}`;
    notice.querySelector("button").hidden = isTooOld;
    notice.querySelector("button").onclick = () => location.reload();
    notice.hidden = false;
  }
  loading.dataset.failed = "";
}

/** Keeps the site for visits without a network. After a failure it tries again, less and less often. */
async function keepOffline() {
  if (!release || window.packedFiles || !("serviceWorker" in navigator)) return;
  for (let waitMs = 5000; ; waitMs = Math.min(2 * waitMs, 300_000)) {
    try {
      return await keepNewestRelease(navigator.serviceWorker);
    } catch {
      await new Promise((again) => {
        window.ononline = again;
        setTimeout(again, waitMs);
      });
    }
  }
}

/** Lets `service-worker.js` store the host's newest release. Throws if a file did not arrive. */
async function keepNewestRelease(workers) {
  let hasNewest = false;
  workers.onmessage = ({ data: kept }) => {
    if (kept === release) document.getElementById("offline")?.removeAttribute("hidden");
    else if (hasNewest) offerReload();
  };
  // What follows needs the network. This does not.
  workers.controller?.postMessage(release);

  const registration = await workers.register(inSite("./service-worker.js"));
  if (!registration.installing) await registration.update();
  const newest = registration.installing ?? registration.waiting ?? registration.active;
  while (newest.state !== "activated") {
    if (newest.state === "redundant") throw new Error("A part of the page did not arrive.");
    await new Promise((changed) => (newest.onstatechange = changed));
  }
  hasNewest = true;
  newest.postMessage(release);
}

/** The page never reloads by itself: a class may be watching. */
function offerReload() {
  const note = document.getElementById("new-version");
  note.hidden = window !== top;
  note.querySelector("[value=reload]").onclick = () => location.reload();
  note.querySelector("[value=later]").onclick = () => (note.hidden = true);
}

const watched = new Set();

/** Trunk does not watch the lessons, because they need no build. So the page watches those that it has opened. */
async function reloadOnChange(name) {
  if (watched.has(name)) return;
  watched.add(name);
  // A file may be missing for a moment, while Trunk replaces the site.
  const read = () =>
    fetch(name, { cache: "no-store" })
      .then((response) => (response.ok ? response.text() : undefined))
      .catch(() => undefined);
  const opened = await read();
  while (((await read()) ?? opened) === opened) await new Promise((again) => setTimeout(again, 150));
  location.reload();
}

showPlace();
// The app may put another folder into the address bar, and a browser then looks for the icon again.
const icon = document.querySelector("link[rel=icon]");
icon.setAttribute("href", icon.href);
addEventListener("lesson-missing", () =>
  explain(new Error("The lesson did not arrive. Check the connection, then try again.")),
);
addEventListener("progress-changed", markProgress);
addEventListener("popstate", () => (document.getElementById("loading") ? showPlace() : markProgress()));
// A wide window has space for all lessons and challenges.
if (matchMedia("(min-width: 901px)").matches) {
  for (const section of document.querySelectorAll(".subjects details, .start-challenges")) section.open = true;
}
document.getElementById("import-cluster")?.addEventListener("click", () => requestImport([]));
// A file that is no scenario is about a person's cluster. Other dialogs, the console and the view Keys take their own.
const isForCluster = (target, files) =>
  target.closest?.(".import-cluster") ||
  !(target.closest?.("dialog, .console, .keys-view") || files.some(({ name }) => /\.toml(\.txt)?$/i.test(name)));
addEventListener("dragover", (event) => event.dataTransfer.types.includes("Files") && event.preventDefault());
addEventListener(
  "drop",
  (event) => {
    const files = [...event.dataTransfer.files];
    // *Mark a class* takes its own, and a drop beside it must not close the page.
    if (files.length && document.querySelector(".marking")) return event.preventDefault();
    if (!files.length || !isForCluster(event.target, files)) return;
    event.preventDefault();
    event.stopPropagation();
    requestImport(files);
  },
  { capture: true },
);
if (location.protocol === "file:" && !window.packedFiles) {
  root.dataset.place = "run";
  document.getElementById("loading").replaceChildren(document.getElementById("from-disk").content);
} else {
  start().then(keepOffline, explain);
  loadFont().catch(console.warn);
}
