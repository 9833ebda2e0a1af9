// A smoke test in Firefox and WebKit, through WebDriver. `cargo xtask test browsers` installs them, and runs it.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { Builder, By, Key } from "selenium-webdriver";
import { waitForServer } from "selenium-webdriver/http/util.js";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { watchCanvases } from "./canvas.mjs";
import { installClock } from "./clock.mjs";
import { CORE_LESSONS, lessonsWith } from "./lessons.mjs";
import { dist, serve } from "./server.mjs";

/** WebKitWebDriver can leave a command unanswered. */
const timeout = 180_000;

const BROWSERS = {
  Firefox: {
    program: process.env.GECKODRIVER,
    capabilities: {
      browserName: "firefox",
      "moz:firefoxOptions": {
        binary: process.env.FIREFOX,
        args: ["-headless", "--width=1400", "--height=1000"],
        // A proxy on a closed port stops the browser's own requests. Those to 127.0.0.1 use no proxy.
        prefs: { "network.proxy.type": 1, "network.proxy.socks": "127.0.0.1", "network.proxy.socks_port": 9 },
      },
    },
  },
  WebKit: {
    program: "WebKitWebDriver",
    capabilities: {
      browserName: "MiniBrowser",
      "webkitgtk:browserOptions": { args: ["--automation", "--geometry=1400x1000"] },
    },
  },
};

const inProject = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** Runs in the page. Keeps its errors in `errors`. */
function collectErrors() {
  globalThis.errors = [];
  // Browsers report this when a picture changes its own size. Nothing is lost.
  addEventListener("error", ({ message }) => message.startsWith("ResizeObserver loop") || errors.push(message));
  addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
  addEventListener("securitypolicyviolation", ({ violatedDirective }) => errors.push(violatedDirective));
  console.error = (...parts) => errors.push(parts.join(" "));
}

/** While this is set, the connection counts as slow, and the app's second module waits for the promise. */
let rest;

/** Puts a script in front of the page's own, because WebDriver cannot do that. */
function addTestScript({ url }, response) {
  const send = (type, body) =>
    response.writeHead(200, { "Content-Type": `${type}; charset=utf-8`, "Cache-Control": "no-store" }).end(body);
  if (url === "/test.js") {
    return send(
      "text/javascript",
      `delete Navigator.prototype.serviceWorker; (${collectErrors})(); (${installClock})(); (${watchCanvases})();
      ${rest ? "passTime(10_000);" : ""}`,
    );
  }
  if (rest && url.endsWith("_rest.wasm")) {
    const wasm = readFileSync(join(dist, url.split("/").pop()));
    return rest.then(() => response.writeHead(200, { "Content-Type": "application/wasm" }).end(wasm));
  }
  if (!url.endsWith("/")) return false;
  const page = readFileSync(join(dist, "index.html"), "utf8");
  return send("text/html", page.replace("<script", '<script src="/test.js"></script><script'));
}

/** Runs in the page. Opens `text` as if the user had chosen a file with it. */
function chooseFile(field, text) {
  const transfer = new DataTransfer();
  transfer.items.add(new File([text], "design.toml"));
  field.files = transfer.files;
  field.dispatchEvent(new Event("change", { bubbles: true }));
}

for (const [name, { program, capabilities }] of Object.entries(BROWSERS)) {
  describe(name, () => {
    let site, server, driver;

    const byId = (id) => By.css(`#app [data-testid="${id}"]`);
    const has = async (id) => (await driver.findElements(byId(id))).length > 0;
    const textOf = async (id) => ((await has(id)) ? driver.findElement(byId(id)).getProperty("textContent") : "");
    const frames = () =>
      driver.executeAsyncScript(async (done) => {
        for (let frame = 0; frame < 4; frame++) await passTime(100);
        done();
      });
    const playUntil = (check) => driver.wait(() => frames().then(check), timeout / 2, `waiting for ${check}`);

    /** Clicks each of these buttons that is there. */
    async function press(...ids) {
      for (const id of ids) {
        if (!(await has(id))) continue;
        await driver.findElement(byId(id)).click();
        await frames();
      }
    }

    async function visit(fragment) {
      await driver.get("about:blank");
      await driver.get(site.url + fragment);
      await playUntil(() => has("caption"));
      await frames();
    }

    before(
      async () => {
        site = await serve({ intercept: addTestScript });
        const port = await findFreePort();
        const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
        server = spawn(program, [`--port=${port}`], { env, stdio: "ignore" });
        const address = `http://127.0.0.1:${port}`;
        await waitForServer(address, timeout);
        driver = await new Builder().usingServer(address).withCapabilities(capabilities).build();
      },
      { timeout },
    );
    afterEach(async () => assert.deepEqual(await driver.executeScript("return errors"), []), { timeout });
    after(async () => await driver?.quit(), { timeout });
    after(async () => {
      server?.kill();
      await site?.stop();
    });

    const questions = new Map(lessonsWith(/^\[step\.ask\]/m));
    for (const lesson of CORE_LESSONS) {
      test(`${lesson} draws each step, and judges each guess`, { timeout }, async () => {
        await visit(`#v1;scenario=${lesson}`);
        const steps = Number(/of (\d+)/.exec(await textOf("step-number"))[1]);
        for (let step = 1; step <= steps; step++) {
          assert.match(await textOf("step-number"), new RegExp(`Step ${step} of`));
          if (await has("answer-number")) await driver.findElement(byId("answer-number")).sendKeys("1");
          await press("answer-1", "answer-check", "play-clip", "finish-clip");
          // An action that works gets only a check mark on its attempt.
          const isJudged = (await has("verdict")) || (await has("attempt-1"));
          assert.equal(isJudged, questions.get(lesson).includes(step), `the verdict of step ${step}`);
          await playUntil(async () => (await driver.executeScript("return painted().texts.length")) > 5);
          // After a wrong action, the lesson first plays the remaining ones.
          while (await has("show-me")) await press("show-me", "finish-clip");
          await press("next");
        }
      });
    }

    test("a run has the same digest as natively", { timeout }, async () => {
      const [{ link, digest }] = JSON.parse(inProject("crates/sim/run/tests/links.json"));
      await visit(link);
      await press("show-me", "play-clip", "lab");
      await playUntil(async () => (await textOf("digest")) === digest);
    });

    test("the stage takes a name and a rate, compares the fixes, and steps to an election", { timeout }, async () => {
      await visit("#v1;scenario=stage;room=flow");
      await playUntil(() => has("rate-1"));
      await press("key-name-1");
      await driver.actions().sendKeys(Key.END, Key.BACK_SPACE.repeat(4), "nike", Key.ENTER).perform();
      await frames();
      await driver.findElement(byId("rate-1")).sendKeys(Key.END);
      await playUntil(async () => (await textOf("caption")).includes("hot key nike"));
      await press("compare-fixes");
      await driver.wait(async () => (await textOf("fixes")).includes("Throttle"), timeout);
      await press("close-fixes", "tab-failover", "power-3", "next", "next", "next", "next");
      await playUntil(async () => (await textOf("caption")).includes("leaves the ISR"));
    });

    test("a slow first visit starts on the first module, and the workbench waits for the rest", {
      timeout,
    }, async () => {
      await driver.executeScript("localStorage.clear()");
      await driver.get("about:blank");
      const { promise, resolve: releaseRest } = Promise.withResolvers();
      rest = promise;
      await driver.get(`${site.url}#v1;scenario=stage;tab=keys`);
      await playUntil(() => has("suggestion"));
      await press("suggestion");
      await playUntil(async () => (await textOf("caption")).includes("hot key book"));
      await press("workbench");
      assert.equal(await has("view-system"), false);
      rest = undefined;
      releaseRest();
      await playUntil(() => has("view-system"));
      await press("workbench");
    });

    test("the single file runs a worker from a disk", { timeout }, async () => {
      await driver.get(`${pathToFileURL(join(dist, "partitura.html"))}#v1;scenario=stage;tab=keys;at=5;fixes=5`);
      await driver.wait(async () => (await textOf("fixes")).includes("Throttle"), timeout / 2);
      await driver.get(site.url);
    });

    test("the workers judge a design", { timeout }, async () => {
      await visit("#v1;scenario=empty-cluster");
      const design = inProject("crates/learn/judge/tests/designs/ad-clicks/pass-salt-and-merge.toml");
      await driver.executeScript(chooseFile, await driver.findElement(byId("file")), design);
      await playUntil(() => has("test-design"));
      await press("test-design");
      await driver.wait(async () => (await textOf("verdict")).startsWith("Your design passes"), timeout);
      assert.equal(await textOf("verdict"), "Your design passes 7 of 7");
    });
  });
}
