// Shared by the specs of handouts, of the editor and of the worker.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Runs the command line, which `cargo build -p partitura-cli` makes. Throws unless it ends with status 0. */
export const partitura = (...args) =>
  execFileSync(`${root}target/debug/partitura`, args, { cwd: root, encoding: "utf8" });

export const press = (within, name) => within.getByRole("button", { name, exact: true }).click();
export const field = (within, name) => within.getByLabel(name, { exact: true }).filter({ visible: true });

/** Presses a button that saves a file. Returns the file's path. */
export async function saved(page, name = "Save as a file") {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  return download.path();
}

/** Chooses an entry of the menu More that saves a file. Returns the file's text. */
export async function exported(page, name) {
  await page.getByTestId("more").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name }).click()]);
  return readFileSync(await download.path(), "utf8");
}
