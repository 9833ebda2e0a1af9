// Files and paper.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { HOT, openFlow } from "./flow.mjs";
import { lostRecords } from "./scenes.mjs";
import { expect, frames, id, open, openInBrokers, playInRealTime, test } from "./support.mjs";

const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

async function download(page, name) {
  await id(page, "more").click();
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name }).click()]);
  return readFileSync(await file.path());
}

/** The colour of the first key, as ABGR. */
const ORANGE = 0xff009fe6;

/** Saves the picture in both formats. Returns the texts of the SVG, and the PNG's pixels of that colour. */
async function exportPicture(page, colour) {
  const files = [String(await download(page, "SVG")), (await download(page, "PNG")).toString("base64")];
  // An image in the file is text in Base64, which can have any three letters.
  expect(files[0].replace(/base64,[^"]*/g, "")).not.toMatch(/var\(|foreignObject|NaN/);
  expect(files[0]).toContain("data:font/woff2;base64,d09GMg");
  const found = await page.evaluate(
    async ([svg, png, colour]) => {
      // A parsed document has the page's policy, which allows no such style.
      const file = new DOMParser().parseFromString(svg.replace(/<style>.*<\/style>/, ""), "image/svg+xml");
      const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
      await image.decode();
      const pen = new OffscreenCanvas(image.width, image.height).getContext("2d");
      pen.drawImage(image, 0, 0);
      const pixels = new Uint32Array(pen.getImageData(0, 0, image.width, image.height).data.buffer);
      return {
        errors: file.querySelectorAll("parsererror").length,
        texts: [...file.querySelectorAll("text")].map((text) => text.textContent),
        coloured: pixels.filter((pixel) => pixel === colour).length,
      };
    },
    [...files, colour],
  );
  expect(found.errors).toBe(0);
  return found;
}

test("the trace is that of the command line, and the metrics count its events", async ({ page }, info) => {
  await open(page, "./#v1;scenario=broker-dies;at=30.500");
  const trace = await download(page, "JSON Lines");
  // `cargo xtask test` has built it for the tests of the command line.
  execFileSync(inProject("target/debug/partitura"), [
    "run",
    inProject("scenarios/broker-dies.toml"),
    "--trace",
    info.outputPath("trace"),
  ]);
  expect(trace.equals(readFileSync(info.outputPath("trace")))).toBe(true);
  const events = String(trace)
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));

  const [head, ...lines] = String(await download(page, "CSV"))
    .trimEnd()
    .split("\n")
    .map((line) => line.split(","));
  expect(lines.map((line) => line.filter((value) => /^\d+$/.test(value)).length)).toEqual(Array(57).fill(head.length));
  expect(Number(lines.at(-1)[head.indexOf("sent")])).toBe(events.filter(({ fact }) => fact === "RecordSent").length);
});

/** A record with a name waits behind the pile of its key. */
const NAMED = `${HOT};at=10;@9=send:anna:GOAL%20Messi`;

test("an exported flow has its lanes, its keys and its named records, also while it plays", async ({ page }) => {
  await openFlow(page, NAMED);
  for (const state of ["paused", "playing"]) {
    const { texts, coloured } = await exportPicture(page, ORANGE);
    expect(texts, state).toEqual(expect.arrayContaining(["P0", "P1", "P2", "P3", "anna", "GOAL Messi"]));
    expect(texts.join("\n"), state).not.toMatch(/Type a key|›|Records flow through/);
    expect(coloured, state).toBeGreaterThan(2_000);
    await playInRealTime(page);
    await frames(page, 3);
  }
});

test("an exported comparison has both titles, and says which run has lost nothing", async ({ page }) => {
  await open(page, `./${lostRecords}`);
  const { texts } = await exportPicture(page, ORANGE);
  for (const text of [/acks ?= ?1/, /acks ?= ?all/, /No acknowledged record is lost/])
    expect(texts.join("\n")).toMatch(text);
});

test("picture, step and metrics print on one page, dark on white", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await openInBrokers(page, "./#v1;scenario=hot-partition;step=2");
  for (const landscape of [true, false]) {
    const pdf = await page.pdf({ format: "A4", landscape });
    expect(pdf.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(1);
  }
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");

  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  const [paper, picture] = [page.locator(".paper"), page.locator(".drawing-picture")];
  for (const part of [picture, id(paper, "step-title"), id(paper, "left-lag")])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(picture.getByText("P0", { exact: true })).toHaveCSS("fill", "rgb(27, 31, 36)");
  await expect(page.locator(".panel.right")).toBeHidden();
  await page.emulateMedia({ media: null });
});

test("a playing run prints on one page, with the real clock and while Yew would put off its work", async ({
  browser,
  site,
}) => {
  const context = await browser.newContext({ serviceWorkers: "block" });
  const page = await context.newPage();
  await page.goto(`${site.url}#v1;scenario=empty-cluster;rate=20;at=5`);
  await page.locator("[data-picture]").waitFor();
  await page.keyboard.press("Space");
  await expect(id(page, "play")).toHaveAttribute("data-playing", "true");
  // The slowest computer, on any computer: each update seems to take long, and Yew's timer for the rest never comes.
  await page.evaluate(
    () =>
      new Promise((afterFrame) => {
        const [now, later] = [Date.now, setTimeout];
        let calls = 0;
        Date.now = () => now() + 20 * calls++;
        window.setTimeout = (run, ms) => (ms === 0 ? 0 : later(run, ms));
        addEventListener("beforeprint", () => {
          window.printed = document.querySelector(".paper")?.textContent;
        });
        requestAnimationFrame(() => requestAnimationFrame(afterFrame));
      }),
  );
  const sheets = async () =>
    (await page.pdf({ format: "A4", landscape: true })).toString("latin1").match(/\/Type \/Page\b/g);
  expect(await sheets()).toHaveLength(1);
  expect(await page.evaluate("window.printed")).toMatch(/^Free mode.*acknowledged/is);

  // The style alone, without the parts that the app adds, gives the picture on one sheet, too.
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".paper")).toHaveCount(0);
  await expect(id(page, "play")).toBeHidden();
  await expect(page.locator("[data-picture]")).toBeInViewport({ ratio: 0.99 });
  await context.close();
});

test("Print opens the browser's dialog when the paper is drawn", async ({ page }) => {
  await open(page, "./#v1;scenario=broker-dies");
  await page.evaluate(() => {
    window.print = () => {
      window.printed = document.querySelector(".paper h1")?.textContent;
    };
  });
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: /^Print/ }).click();
  await expect.poll(() => page.evaluate("window.printed")).toContain("What happens when a leader dies?");
});

test("a dialog shows the embed code if the browser does not copy it", async ({ page }) => {
  await open(page, "./#v1;scenario=empty-cluster;title=A%22%3E");
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("refused"));
  });
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: "embed code" }).click();
  const code = page.getByRole("textbox", { name: "Embed code" });
  await expect(code).toBeFocused();
  await expect(code).toHaveValue(
    /^<iframe src="http.*\?embed#v1.*" title="A&quot;(>|&gt;)" width="800" height="450"><\/iframe>$/,
  );
  await page.keyboard.press("Escape");
  await expect(code).toHaveCount(0);
});

test("exported Brokers and Log have their texts, and the colours of the keys", async ({ page }) => {
  for (const [link, text] of [
    ["at=15.000", "Broker 1 now leads P0"],
    ["at=15.000;room=log", "orders P0"],
  ]) {
    await open(page, `./#v1;scenario=broker-dies;${link}`);
    const found = await exportPicture(page, ORANGE);
    expect(found.texts).toContain(text);
    // Buttons, and text for screen readers.
    expect(found.texts.join("\n")).not.toMatch(/^(Crash|Add it to this run)$|the same records three times|^At 15/m);
    expect(found.coloured).toBeGreaterThan(500);
  }
});

test("a playing flow prints on one page, dark on white, with its lanes and its named records", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await openFlow(page, NAMED);
  await playInRealTime(page);
  await frames(page, 3);
  for (const landscape of [true, false]) {
    const pdf = await page.pdf({ format: "A4", landscape });
    expect(pdf.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(1);
  }

  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  const picture = page.locator(".drawing-picture");
  for (const part of [picture, picture.getByText("GOAL Messi")]) await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(picture.getByText("P0", { exact: true })).toHaveCSS("fill", "rgb(27, 31, 36)");
  await expect(id(page, "flow-key")).toBeHidden();
  await page.emulateMedia({ media: null });
});
