// Keeps all files of one release in the browser, and answers from them without waiting for the network (docs/guide/offline.md).

/** The name of the file that lists the others. `crates/dev/xtask/src/site/release.rs` fills it in. */
const RELEASE = "{{release}}";
const { scope } = registration;
const PAGE = "index.html";
/** The start page, and the articles. */
const PAGES = /^((lessons|handbook)\/[a-z0-9-]+\/|handbook\/)?(index\.html)?$/;
// Several copies of the site can share a host, and so its caches.
const PREFIX = `partitura ${scope} `;
const CACHE = PREFIX + RELEASE;
/** Downloads at a time: few, so that the lesson which the visitor opens meanwhile gets through. */
const LANES = 3;
/** On one's own computer the network is fast, and the same port may serve something else tomorrow. */
const IS_LOCAL = ["localhost", "127.0.0.1", "[::1]"].includes(location.hostname);

const kept = (address, cacheName) => caches.match(address, { cacheName, ignoreVary: true }).catch(() => undefined);

async function downloadPage() {
  const response = await fetch(PAGE, { cache: "no-cache" });
  const page = await response.text();
  if (!page.includes(RELEASE)) throw new Error("The host has the page of another release.");
  // Some hosts redirect index.html, and a browser refuses a redirected response as a page.
  return new Response(page, { headers: response.headers });
}

async function download(name) {
  const response = await fetch(name, { priority: "low" });
  // Some hosts answer with a page if a file is missing.
  const isPage = response.headers.get("Content-Type")?.startsWith("text/html") && !name.endsWith(".html");
  if (!response.ok || isPage) throw new Error(`${name} did not arrive.`);
  return response;
}

/** Stores the files that are missing. If it fails, the next call goes on from there. */
async function keepAll() {
  const cache = await caches.open(CACHE);
  const keep = async (name) => {
    if (await kept(name, CACHE)) return;
    await cache.put(name, name === PAGE ? await downloadPage() : ((await kept(name)) ?? (await download(name))));
  };
  await keep(RELEASE);
  const names = (await (await kept(RELEASE, CACHE)).text()).split("\n");
  const lane = async () => {
    while (names.length) await keep(names.pop());
  };
  await Promise.all(Array.from({ length: LANES }, lane));
  await keep(PAGE);
}

/** Deletes earlier releases, unless another tab or the next release may still need their files. */
async function tidy() {
  const tabs = await clients.matchAll();
  if (tabs.length > 1 || registration.installing || registration.waiting) return;
  // The oldest cache comes first.
  for (const name of await caches.keys()) {
    if (name === CACHE) return;
    if (name.startsWith(PREFIX)) await caches.delete(name);
  }
}

/** The articles are not stored. With the app at hand, the start page opens what their addresses name. */
async function pageFor(request, name) {
  const start = await kept(PAGE, CACHE);
  if (!start) return fetch(request);
  const up = "../".repeat(name.split("/").length - 1) || "./";
  const text = (await start.text()).replace(/(<(?:link|script)\b[^>]* (?:href|src)=")\.\//g, `$1${up}`);
  const page = new Response(text, { headers: start.headers });
  return IS_LOCAL ? fetch(request).catch(() => page) : page;
}

/** A tab names its release. The answer names the release that is complete here. */
async function answer({ data: release, source: tab }) {
  await keepAll();
  if (release === RELEASE) await tidy();
  tab.postMessage(RELEASE);
}

// A release takes over only when it is complete.
addEventListener("install", (event) => event.waitUntil(keepAll().then(() => skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("message", (event) => event.waitUntil(answer(event)));
addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(scope)) return;
  const [name] = request.url.slice(scope.length).split(/[?#]/);
  if (PAGES.test(name)) event.respondWith(pageFor(request, name));
  // From any cache: an open tab may belong to an earlier release. All other names in the list have a hash.
  else event.respondWith(kept(name).then((file) => file ?? fetch(request)));
});
