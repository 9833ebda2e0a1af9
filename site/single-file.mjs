// node site/single-file.mjs DIST FILE: packs the site in the folder DIST into one HTML file, with the code of the page's button.

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

const [dist, file] = process.argv.slice(2);
// Imported as text, because Node.js 20 does not take a `.js` file for a module.
const tool = await readFile(new URL("../static/tools/single-file.js", import.meta.url), "base64");
const { pack } = await import(`data:text/javascript;base64,${tool}`);
const page = await pack(async (name) => new Blob([await readFile(join(dist, name))]));
await writeFile(file, page);
console.log(`  ${file}, ${(Buffer.byteLength(page) / 1e6).toFixed(1)} MB`);
