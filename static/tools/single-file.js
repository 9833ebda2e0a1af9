// Makes one HTML file of the whole site. The button calls `save`, and `site/single-file.mjs` calls `pack` in Node.js.

const PAGE = "index.html";

/** Downloads the site as `partitura.html`, also offline and from such a file. Returns what to tell the person. */
export async function save() {
  const page = await pack(partitura.blob);
  (await partitura.tool("save")).save("partitura.html", "text/html", page);
  return "Saved as partitura.html. It has all lessons, and needs no network.";
}

/** Returns the text of the file. `read` takes the name of a file of the site, and returns a promise of its Blob. */
export async function pack(read) {
  const files = new Map([[PAGE, await read(PAGE)]]);
  const text = (name) => files.get(name).text();
  let page = await text(PAGE);
  const release = page.match(/<meta name="release" content="(.+?)">/)?.[1];
  if (!release) throw new Error("This build has no list of its files. Use cargo xtask build --single-file.");
  files.set(release, await read(release));
  const names = (await text(release)).split("\n");
  for (const [at, blob] of (await Promise.all(names.map((name) => read(name)))).entries()) files.set(names[at], blob);

  /** Replaces each element that matches. `write` gets the first group of the pattern. */
  const replace = async (pattern, write) => {
    const found = [...page.matchAll(pattern)];
    if (!found.length) throw new Error(`The page cannot be packed: it has nothing like ${pattern.source}.`);
    const written = await Promise.all(found.map(([, group]) => write(group)));
    page = page.replace(pattern, () => written.shift());
  };
  // The policy stays strict: no host is allowed, and no inline script but the one below.
  const nonce = await base64(crypto.getRandomValues(new Uint8Array(18)));
  await replace(/(<meta http-equiv="Content-Security-Policy".+?>)/g, (policy) =>
    policy.replace(/(script|style)-src /g, `$&'nonce-${nonce}' `).replaceAll("'self'", "blob:"));
  await replace(/<link rel="icon" href="\.\/(.+?)">/g, async (name) =>
    `<link rel="icon" href="data:image/svg+xml;base64,${await base64(files.get(name))}">`);
  await replace(/<link rel="stylesheet" href="\.\/(.+?)">/g, async (name) => `<style nonce="${nonce}">${await text(name)}</style>`);
  await replace(/ rel="(?:module)?preload"/g, () => "");
  const modules = [...page.matchAll(/<script type="module" src="\.\/(.+?)">/g)].map(([, name]) => name);
  await replace(/<script .+?<\/script>/g, () => "");

  const sizes = [...files].map(([name, blob]) => [name, blob.size]);
  const packed = await base64(new Blob([...files.values()]).stream().pipeThrough(new CompressionStream("gzip")));
  const values = JSON.stringify({ modules, sizes, packed }).replaceAll("<", "\\u003c");
  await replace(/<\/body>/g, () => `<script type="module" nonce="${nonce}">(${unpack})(${values});</script>\n</body>`);
  return page;
}

async function base64(content) {
  const bytes = new Uint8Array(await new Response(content).arrayBuffer());
  let text = "";
  // In pieces, because a call takes only so many arguments.
  for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode.apply(null, bytes.subarray(at, at + 8192));
  return btoa(text);
}

/** Gives each file an address in memory, and starts the page. Its source is copied into the file, so it stands alone. */
async function unpack({ modules, sizes, packed }) {
  const types = { css: "text/css", js: "text/javascript", wasm: "application/wasm" };
  try {
    const text = atob(packed);
    const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
    const all = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
    window.packedFiles = new Map();
    let at = 0;
    for (const [name, size] of sizes) {
      const file = new Blob([new Uint8Array(all, at, size)], { type: types[name.split(".").pop()] });
      packedFiles.set(`./${name}`, URL.createObjectURL(file));
      at += size;
    }
    for (const name of modules) await import(packedFiles.get(`./${name}`));
  } catch (error) {
    console.error(error);
    const trouble = document.createElement("p");
    trouble.role = "alert";
    trouble.textContent = "Partitura could not start. This file is damaged, or the browser is too old. Copy the file again, or try another browser.";
    document.getElementById("loading").replaceChildren(trouble);
    document.documentElement.dataset.place = "run";
  }
}
