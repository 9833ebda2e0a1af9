// A minimal static host, which serves only the build, below a folder.

import { createReadStream, readFileSync } from "node:fs";
import { stat } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, normalize, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

/** Whether the tests open the production build. `cargo xtask test` can choose the development build instead. */
export const isProduction = process.env.PARTITURA_BUILD !== "development";

export const dist = fileURLToPath(new URL(isProduction ? "../../dist" : "../../target/browser/site", import.meta.url));

const types = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".toml": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};

/**
 * Serves `root` under the path `base`. Returns the address, and a function that stops the server.
 * `intercept(request, response)` returns whether it has taken a request over. With `gzip`, it packs each file once.
 */
export async function serve({ root = dist, base = "/some/where/", port = 0, intercept, gzip = false } = {}) {
  const packed = new Map();
  const server = createServer(async (request, response) => {
    if (intercept?.(request, response)) return;
    const file = await fileFor(request.url, root, base);
    if (!file) {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("Not found\n");
      return;
    }
    if (gzip && !packed.has(file.path)) packed.set(file.path, gzipSync(readFileSync(file.path)));
    response.writeHead(200, {
      "Content-Type": types[extname(file.path)] ?? "application/octet-stream",
      ...(gzip ? { "Content-Encoding": "gzip" } : { "Content-Length": file.size }),
      "Cache-Control": "no-store",
    });
    if (gzip) response.end(packed.get(file.path));
    else createReadStream(file.path).pipe(response);
  });
  await new Promise((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const stop = () =>
    new Promise((resolve) => {
      server.close(resolve);
      server.closeAllConnections();
    });
  return { origin, url: origin + base, stop };
}

/** Returns the file for an address, if the file is inside `root`. */
async function fileFor(address, root, base) {
  let path;
  try {
    path = decodeURIComponent(address.split(/[?#]/, 1)[0]);
  } catch {
    return undefined;
  }
  if (!path.startsWith(base) || path.includes("\0")) return undefined;
  const name = path.slice(base.length) + (path.endsWith("/") ? "index.html" : "");
  const file = normalize(join(root, name));
  if (!file.startsWith(root + sep)) return undefined;
  const found = await stat(file).catch(() => undefined);
  return found?.isFile() ? { path: file, size: found.size } : undefined;
}
