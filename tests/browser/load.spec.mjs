// The loading of the app: its requests, the loading screen, errors, and the page's Content Security Policy.

import { readdir, readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { dist, isProduction } from "./server.mjs";
import { expect, expectAccessible, holdWasm, id, open, playUntil, test, unfold } from "./support.mjs";
import { production } from "./tags.mjs";

const loading = (page) => page.locator("#loading");
const loadError = (page) => page.getByRole("alert").filter({ visible: true });

test("no program has the names of its functions, which would be a large part of the download", production, async () => {
  const programs = (await readdir(dist, { recursive: true })).filter((name) => name.endsWith(".wasm"));
  expect(programs).toHaveLength(3);
  for (const name of programs) {
    const program = await WebAssembly.compile(await readFile(join(dist, name)));
    // wasm-bindgen names the few that it adds.
    expect(WebAssembly.Module.customSections(program, "name")[0]?.byteLength ?? 0, name).toBeLessThan(100_000);
  }
});

test("the loading screen is shown before the wasm arrives", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  const release = await holdWasm(page);
  await page.goto("./#v1;seed=42", { waitUntil: "domcontentloaded" });
  await expect(page.getByRole("heading", { name: "Partitura" })).toBeVisible();
  await expect(page.getByRole("status")).toHaveText("Loading the simulated Kafka …");
  await expect(loading(page)).toHaveCSS("background-color", "rgb(15, 18, 22)");
  await expectAccessible(page);
  release();
  await expect(loading(page)).toHaveCount(0);
});

test("a failed download of the wasm is explained, and can be tried again", async ({ page, complaints }) => {
  complaints.allow(/ERR_FAILED|did not arrive/);
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto("./#v1;seed=42");
  await expect(loadError(page)).toContainText("did not arrive");
  await expect(page.getByRole("status")).toBeHidden();
  await expectAccessible(page);

  await page.unroute("**/*.wasm");
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(loading(page)).toHaveCount(0);
  expect(new URL(page.url()).hash, "the link that was opened").toBe("#v1;seed=42");
});

test("only the opened lesson is loaded, and a failed download is explained", async ({ page, complaints }) => {
  complaints.allow(/ERR_FAILED|did not arrive/);
  const asked = [];
  page.on("request", (request) => asked.push(...(request.url().match(/[a-z-]+(?=\.toml$)/) ?? [])));
  const lessons = "**/*.toml";
  await page.route(lessons, (route) => route.abort());
  await page.goto("./#v1;scenario=broker-dies");
  await expect(loadError(page)).toContainText("The lesson did not arrive");
  await page.unroute(lessons);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(id(page, "situation")).toHaveText("One order, three replicas");
  expect(new Set(asked)).toEqual(new Set(["broker-dies"]));

  await page.route(lessons, (route) => route.abort());
  await page.evaluate(() => (location.hash = "#v1;scenario=one-owner"));
  await expect(id(page, "problems")).toContainText("This lesson did not arrive");
  await expect(id(page, "situation")).toHaveText("One order, three replicas");
  await playUntil(page, (expect) => expect(page).toHaveURL(/scenario=broker-dies/));
  await page.unroute(lessons);
  await page.evaluate(() => (location.hash = "#v1;scenario=one-owner"));
  await expect(id(page, "problems")).toHaveCount(0);
  expect(asked).toContain("one-owner");
});

test("a missing wasm, a browser that is too old, and one without WebAssembly are explained", async ({
  page,
  complaints,
}) => {
  complaints.allow(/404|did not arrive/);
  await page.route("**/*.wasm", (route) => route.fulfill({ status: 404 }));
  await page.goto("./");
  await expect(loadError(page)).toContainText("status 404");

  await page.unroute("**/*.wasm");
  complaints.allow(/CompileError/);
  await page.addInitScript(() => {
    delete HTMLElement.prototype.popover;
    if (globalThis.WebAssembly)
      WebAssembly.instantiateStreaming = () => Promise.reject(new WebAssembly.CompileError("no SIMD"));
  });
  await page.goto("./");
  await expect(page.getByRole("alert")).toContainText("too old: the simulation needs Safari 17");

  complaints.allow(/no WebAssembly/);
  await page.addInitScript(() => delete globalThis.WebAssembly);
  await page.goto("./");
  await expect(loadError(page)).toContainText("This browser has no WebAssembly");
});

test("the app loads from a subfolder, and its policy allows only its own scripts and styles", async ({
  page,
  site,
  complaints,
}) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await open(page);
  await expect(page).toHaveTitle(/Partitura/);
  await expect(page.locator("body")).toContainText("Partitura");
  expect(asked.filter((url) => !url.startsWith(site.url) && !/^(data|blob):/.test(url))).toEqual([]);
  expect(asked.filter((url) => url.endsWith(".wasm"))).toHaveLength(isProduction ? 2 : 1);

  const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute("content");
  const directives = new Map(policy.split(";").map((text) => text.trim().split(/\s+(.*)/)));
  expect(directives.get("default-src")).toBe("'none'");
  expect(directives.get("script-src")).toBe("'self' 'wasm-unsafe-eval'");
  // The hashes are those of the start page's own styles.
  expect(directives.get("style-src")).toMatch(/^('sha256-[\w+/=]+' ){3}'self'$/);

  complaints.allow(/Content Security Policy/);
  const refused = await page.evaluate(async () => {
    const refusal = new Promise((resolve) =>
      document.addEventListener("securitypolicyviolation", resolve, { once: true }),
    );
    const script = document.createElement("script");
    script.textContent = "globalThis.injected = true";
    document.head.append(script);
    return [(await refusal).effectiveDirective, globalThis.injected];
  });
  expect(refused).toEqual(["script-src-elem", undefined]);

  const width = await page.evaluate(() => {
    const element = document.createElement("div");
    element.setAttribute("style", "width: 123px");
    document.body.append(element);
    return getComputedStyle(element).width;
  });
  expect(width).toBe("123px");
});

test(
  "each file of the build has a hash in its name, so that a cache cannot return an old one",
  production,
  async () => {
    const files = (await readdir(dist, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
    const addresses = files.map((file) => relative(dist, join(file.parentPath, file.name)));
    const plain = addresses.filter((address) => !/-[0-9a-f]{8,}[._/]/.test(address));
    const isLinkedTo = /^(partitura\.html|sitemap\.xml|(lessons|handbook)\/([a-z0-9-]+\/)?(index\.html|preview\.png))$/;
    expect(plain.filter((address) => !isLinkedTo.test(address)).sort()).toEqual(["index.html", "service-worker.js"]);
  },
);

test("the server for these tests serves only the build", async ({ request, site }) => {
  for (const path of [
    "/",
    "/index.html",
    "/some/where/../../Cargo.toml",
    "/some/where/%2e%2e/Cargo.toml",
    "/some/where/..%2fCargo.toml",
  ]) {
    expect((await request.get(site.origin + path)).status(), path).toBe(404);
  }
});

test("a question can be chosen before the first lesson has arrived", async ({ page }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/stage.toml", async (route) => {
    await released;
    await route.continue();
  });
  const wanted = page.waitForRequest("**/stage.toml");
  await page.goto("./");
  await wanted;
  await unfold(page);
  await page.getByRole("link", { name: /Do more consumers make a group faster/ }).click();
  release();
  await expect(id(page, "situation")).toBeVisible();
  await expect(page.locator("#app .lesson-top")).toContainText("Do more consumers make a group faster?");
});
