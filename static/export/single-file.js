// The whole site as one HTML file. The button calls `pack`. In the file itself, this script unpacks the site.
//
// The archive is a line of JSON, `[[name, bytes], …]`, followed by the files, all compressed with zlib.
// `crates/dev/xtask/src/site/single_file.rs` writes the same for each build.

const PAGE = "index.html";
const TYPES = { css: "text/css", js: "text/javascript", svg: "image/svg+xml", wasm: "application/wasm" };
const MARK = /\{\{archive\}\}/;

/** Returns the text of the single file. It also works offline, and in such a file. */
export async function pack() {
  const release = document.querySelector("meta[name=release]")?.content;
  if (!release) throw new Error("A page in development has no list of its files. Use cargo xtask build.");
  const names = [PAGE, release, ...(await (await partitura.blob(release)).text()).split("\n")];
  const files = await Promise.all(names.map(partitura.blob));
  const sizes = JSON.stringify(names.map((name, at) => [name, files[at].size]));
  const packed = new Blob([sizes, "\n", ...files]).stream().pipeThrough(new CompressionStream("deflate"));
  const archive = await base64(await new Response(packed).blob());
  return (await partitura.file("export/shell.html")).replace(MARK, archive);
}

function base64(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.slice(reader.result.indexOf(",") + 1));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/** Returns the files of an archive, as a map from `./NAME` to a Blob. */
async function unpack(archive) {
  const text = atob(archive);
  const packed = new Blob([new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))]);
  const unpacked = packed.stream().pipeThrough(new DecompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(unpacked).arrayBuffer());
  let at = bytes.indexOf(10) + 1;
  const sizes = JSON.parse(new TextDecoder().decode(bytes.subarray(0, at)));
  const file = (name, size) => {
    at += size;
    return new Blob([bytes.subarray(at - size, at)], { type: TYPES[name.split(".").pop()] });
  };
  return new Map(sizes.map(([name, size]) => [`./${name}`, file(name, size)]));
}

/** Gives each file an address in memory, and replaces this page by the site's. */
async function show(files) {
  const addresses = new Map([...files].map(([name, blob]) => [name, URL.createObjectURL(blob)]));
  window.packedFiles = addresses;
  const page = new DOMParser().parseFromString(await files.get(`./${PAGE}`).text(), "text/html");
  // This file has a policy of its own.
  page.querySelector("meta[http-equiv]").remove();
  for (const link of page.querySelectorAll("link[rel$=preload]")) link.removeAttribute("rel");
  for (const link of page.querySelectorAll("link[rel]")) link.href = addresses.get(link.getAttribute("href"));
  // This file has no articles, so a link to one becomes a fragment again.
  for (const link of page.querySelectorAll("a[href^='./']")) {
    link.href = link.hash || `#v1;scenario=${link.getAttribute("href").split("/")[2]}`;
  }
  const styles = [...page.querySelectorAll("link[rel=stylesheet]")];
  const styled = styles.map((link) => new Promise((onload, onerror) => Object.assign(link, { onload, onerror })));
  const src = addresses.get(page.querySelector("script").getAttribute("src"));
  document.head.replaceChildren(...page.head.childNodes);
  document.body.replaceChildren(...page.body.childNodes);
  await Promise.all(styled);
  // A parsed script does not run.
  document.head.append(Object.assign(document.createElement("script"), { src }));
}

const archive = document.getElementById("archive");
if (archive) {
  try {
    await show(await unpack(archive.textContent));
  } catch (error) {
    console.error(error);
    document.getElementById("damaged").hidden = false;
  }
}
