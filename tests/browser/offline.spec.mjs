// The page without a network: after a first visit, across releases, and as one file.
//
// Each test has its own browser context and host, because a service worker outlives its page.

import { cp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { test as base } from "@playwright/test";
import { exported } from "./handouts.mjs";
import { dist, serve } from "./server.mjs";
import { Complaints, expect, expectAccessible, id, stopTime, switchOn, unfold, visit } from "./support.mjs";

const test = base.extend({
  tab: async ({ browser }, use) => {
    const context = await browser.newContext();
    await stopTime(context);
    await context.addInitScript(switchOn, "lesson-tools");
    await use(await context.newPage());
    await context.close();
  },

  /** A host with a copy of the build. `remote` is an address that the worker does not take for this computer. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from the pattern which fixtures this one needs.
  host: async ({}, use, info) => {
    const root = info.outputPath("site");
    await cp(dist, root, { recursive: true });
    const host = { root, asked: [], intercept: () => false };
    const intercept = (request, response) => {
      host.asked.push(request.url);
      return host.intercept(request, response);
    };
    const site = await serve({ root, intercept });
    await use(Object.assign(host, site, { remote: site.url.replace("127.0.0.1", "class.localhost") }));
    await site.stop();
    await rm(root, { recursive: true });
  },
});

const project = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const LESSON = "#v1;scenario=one-owner";

/** Begins and ends on the start page. */
async function expectSearchAndHandbook(tab) {
  await id(tab, "search").fill("tiered storage");
  await expect(id(tab, "search-status")).toHaveText(/^\d+ results?\.$/);
  await tab.getByRole("list", { name: "Handbook" }).getByRole("link").first().click();
  await expect(tab.getByRole("heading", { name: "Tiered storage" })).toBeInViewport();
  await tab.getByRole("link", { name: "Partitura" }).click();
}

const expectLesson = (tab) =>
  expect(tab.locator(".lesson-top")).toContainText("Do more consumers make a group faster?");
const expectKept = (tab) => expect(tab.getByText("Works offline")).toBeVisible();

/** Fails unless the page can load each lesson and script of the project. */
async function expectAllFiles(tab) {
  for (const [folder, source] of [
    ["scenarios", "scenarios"],
    ["export", "static/export"],
    ["panic", "static/panic"],
  ]) {
    const names = (await readdir(project(source), { recursive: true })).filter((name) => /\.(toml|js)$/.test(name));
    const paths = names.map((name) => `${folder}/${name}`);
    const texts = await tab.evaluate((paths) => Promise.all(paths.map(partitura.file)), paths);
    expect(texts).toEqual(await Promise.all(names.map((name) => readFile(project(`${source}/${name}`), "utf8"))));
  }
}

/** Fails unless the Web Worker can play the open run. */
const expectWorker = async (tab) => expect(await exported(tab, "CSV")).toMatch(/^now_us,.*\n0,.*\n1000000,/);

/** Lets the host lose each request for the file `name`. The response may not have its socket yet, and could not close it. */
const lose = (host, name) => (host.intercept = (request) => request.url.endsWith(name) && request.socket.destroy());

/** Tells the page that the network is back, until `locator` appears. */
const reconnectUntil = (tab, locator) =>
  expect(async () => {
    await tab.evaluate(() => dispatchEvent(new Event("online")));
    expect(await locator.isVisible()).toBe(true);
  }).toPass();

/** Replaces the host's release by one with another heading and another folder of lessons. */
async function publishAgain({ root }) {
  const renamed = (text) => text.replace(/(release|scenarios)-[0-9a-f]{16}/g, "$1-0000000000000002");
  for (const name of await readdir(root)) {
    const file = join(root, renamed(name));
    await rename(join(root, name), file);
    if (!/^(index|service-worker|release)/.test(name)) continue;
    await writeFile(file, renamed(await readFile(file, "utf8")).replace("<h1>See how", "<h1>Second: see how"));
  }
}

async function saveAsOneFile(tab, file) {
  const download = tab.waitForEvent("download");
  await id(tab, "more").click();
  await tab.getByText("Save the page as one file").click();
  await (await download).saveAs(file);
  return pathToFileURL(file).href;
}

test("after one visit on bad Wi-Fi, everything works with a silent host and without one", async ({
  tab,
  host,
}, info) => {
  lose(host, "all-killed.toml");
  await visit(tab, host.remote);
  await expect.poll(() => host.asked.join()).toContain("all-killed.toml");
  await expect
    .poll(() => tab.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration())?.installing)))
    .toBe(false);
  await expect(tab.getByText("Works offline")).toBeHidden();
  host.intercept = () => false;
  await reconnectUntil(tab, tab.getByText("Works offline"));
  expect(
    host.asked.filter((url) => url.includes("/release-")),
    "what has arrived is kept",
  ).toHaveLength(1);

  host.intercept = () => true;
  await tab.reload();
  await expectKept(tab);

  await host.stop();
  await visit(tab, host.remote);
  await expectSearchAndHandbook(tab);
  await visit(tab, `${host.remote}lessons/one-owner/`);
  await expectLesson(tab);
  await visit(tab, `${host.remote}handbook/failures/`);
  await expect(tab.getByRole("heading", { name: "A clean stop" })).toBeVisible();
  await visit(tab, `${host.remote}index.html?from=mail${LESSON}`);
  await expectLesson(tab);
  await expectAllFiles(tab);
  await expectWorker(tab);
  expect(await tab.evaluate(() => document.fonts.size)).toBe(1);
  await visit(tab, (await saveAsOneFile(tab, info.outputPath("saved.html"))) + LESSON);
  await expectLesson(tab);
});

test("a new release takes over only when it is complete, and an open tab keeps its files", async ({ tab, host }) => {
  const heading = (page) => page.getByRole("heading", { level: 1 });
  await visit(tab, host.remote);
  await expectKept(tab);
  await publishAgain(host);
  host.asked.length = 0;
  host.intercept = (request, response) =>
    request.url.endsWith("all-killed.toml") &&
    response.writeHead(200, { "Content-Type": "text/html" }).end("Not here yet");
  await tab.reload();
  await expect.poll(() => host.asked.join()).toContain("all-killed.toml");
  await expect
    .poll(() => tab.evaluate(async () => Boolean((await navigator.serviceWorker.ready).installing)))
    .toBe(false);
  await tab.reload();
  await expect(heading(tab)).toHaveText(/^See how/);

  host.intercept = () => false;
  await reconnectUntil(tab, tab.getByText("A new version is ready."));
  await expectAccessible(tab);
  expect(host.asked.join(), "unchanged files are not loaded again").not.toContain(".wasm");
  await host.stop();
  const other = await tab.context().newPage();
  await other.goto(host.remote);
  await expect(heading(other)).toHaveText(/^Second/);
  await expectKept(other);
  await expectAllFiles(tab);

  await other.goto("about:blank");
  await tab.getByRole("button", { name: "Reload" }).click();
  await expect(heading(tab)).toHaveText(/^Second/);
  await expect.poll(() => tab.evaluate(() => caches.keys())).toEqual([expect.stringContaining("0000000000000002")]);
  await expectAllFiles(tab);
});

test("on one's own computer the server's page wins, and a tool that did not arrive is loaded again", async ({
  tab,
  host,
}) => {
  const loadTool = () => tab.evaluate(async () => Object.keys(await partitura.module("export/single-file")));
  lose(host, "single-file.js");
  await visit(tab, host.url);
  await expect(loadTool()).rejects.toThrow("Check the connection");
  host.intercept = () => false;
  expect(await loadTool()).toContain("pack");
  await reconnectUntil(tab, tab.getByText("Works offline"));

  await writeFile(join(host.root, "index.html"), "<title>Another project</title>");
  await tab.reload();
  await expect(tab).toHaveTitle("Another project");
  await host.stop();
  await tab.reload();
  await expectKept(tab);
});

test("the single file opens from a disk without any request, and saves itself again", async ({ tab }, info) => {
  const file = info.outputPath("on a stick.html");
  await cp(join(dist, "partitura.html"), file);
  const [address, asked, complaints] = [pathToFileURL(file).href, [], new Complaints()];
  complaints.listen(tab.context(), "null");
  tab.on("request", (request) => asked.push(request.url()));
  await visit(tab, address);
  await expectSearchAndHandbook(tab);
  await unfold(tab);
  await tab.getByRole("link", { name: /Do more consumers/ }).click();
  await expectLesson(tab);
  await expectAllFiles(tab);
  await expectWorker(tab);
  expect(await tab.evaluate(() => [...document.fonts].map(({ family }) => family))).toEqual(["Inter"]);
  const copy = await saveAsOneFile(tab, info.outputPath("copy.html"));
  await visit(tab, `${copy}#v1;scenario=broker-dies`);
  await expect(id(tab, "situation")).toHaveText("One order, three replicas");
  expect(asked.filter((url) => !/^(blob|data):/.test(url))).toEqual([address, copy]);
  expect(complaints.list).toEqual([]);
  await expect(tab.addScriptTag({ content: "globalThis.injected = true" })).rejects.toThrow(/Content.Security.Policy/);

  await writeFile(file, (await readFile(file, "utf8")).replace('octet-stream">', "$&AAAA"));
  await tab.goto(address);
  await expect(tab.getByRole("alert")).toContainText("This file is damaged");
});

test("index.html on a disk says what to do", async ({ tab }) => {
  await tab.goto(pathToFileURL(join(dist, "index.html")).href);
  await expect(tab.getByRole("heading", { level: 1 })).toHaveText("This file needs a web server");
  await expect(tab.getByText("Open the single file")).toBeVisible();
});
