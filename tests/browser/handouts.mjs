// Shared by the specs of handouts and of the editor.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Runs the command line, which `cargo build -p partitura-cli` makes. Throws unless it ends with status 0. */
export const partitura = (...words) => execFileSync(`${root}target/debug/partitura`, words, { cwd: root, encoding: "utf8" });

export const press = (within, name) => within.getByRole("button", { name, exact: true }).click();
export const field = (within, name) => within.getByLabel(name, { exact: true }).filter({ visible: true });

/** Presses a button that saves a file. Returns the file's path. */
export async function saved(page, name = "Save as a file") {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  return download.path();
}
