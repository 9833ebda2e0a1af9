// Each lesson and chapter is a page of plain HTML. The app loads behind it, and takes its place.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import sharp from "sharp";
import { lessonsWith } from "./lessons.mjs";
import { dist } from "./server.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectNothingSticksOut,
  holdWasm,
  id,
  phone,
  playUntil,
  test,
  unfold,
  visit,
} from "./support.mjs";

const HOT_KEY = "./lessons/hot-partition/";
const SALTING = "./lessons/salting/";
const QUESTION = `${SALTING}#v1;scenario=salting;step=2`;
const built = (name) => readFileSync(join(dist, name), "utf8");
const seen = (page, selector) => page.locator(selector).filter({ visible: true });
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const tick = (within, name) => within.getByRole("checkbox", { name }).click();

test.use({ hasLessonTools: false });

/** Opens an article. The returned function lets the app arrive, and waits until it has taken over. */
async function read(page, address) {
  const release = await holdWasm(page);
  await page.goto(address, { waitUntil: "domcontentloaded" });
  return async () => {
    release();
    await expect(page.locator("#loading")).toHaveCount(0);
    await playUntil(page, (expect) => expect(page.locator("#article")).toHaveCount(0));
    await arrive(page);
  };
}

test("the sitemap has each lesson and chapter, and each page has its steps, its preview and links that exist", async () => {
  const folders = [...built("sitemap.xml").matchAll(/<loc>\.\/(.*?)<\/loc>/g)].map(([, folder]) => folder);
  const chapters = [...built("handbook/index.html").matchAll(/href="\.\.\/(handbook\/[a-z-]+\/)/g)];
  expect(chapters.length).toBeGreaterThan(10);
  for (const [lesson, steps] of lessonsWith(/^text = /m)) {
    expect(folders).toContain(`lessons/${lesson}/`);
    expect(built("index.html")).toContain(`href="./lessons/${lesson}/"`);
    const sections = built(`lessons/${lesson}/index.html`).split(" data-step=");
    for (const step of steps)
      expect(/class="told".*(<svg[^>]*for-phone|<table)/s.test(sections[step]), `${lesson} ${step}`).toBe(true);
  }
  for (const folder of folders) {
    const page = built(`${folder}index.html`);
    const tag = (name) => page.match(`property="og:${name}" content="(.*?)"`)[1];
    expect(tag("description").length, folder).toBeGreaterThan(20);
    expect(await sharp(join(dist, folder, tag("image"))).metadata(), folder).toMatchObject({
      format: "png",
      width: 1200,
      height: 630,
    });
    const linked = [...page.matchAll(/<a [^>]*?href="(\.[^"#]*)/g)].map(([, path]) => join("/", folder, path).slice(1));
    expect(
      linked.filter((other) => !folders.includes(other)),
      folder,
    ).toEqual([]);
  }
});

for (const [size, guess] of [[phone, "book + a random number"], [{ width: 1280, height: 720 }]]) {
  test(`nothing moves when the app takes over ${guess ? "a guess" : "a question"} at ${size.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    const takeOver = await read(page, QUESTION);
    await expect(page.getByRole("progressbar")).toBeVisible();
    await expect(page.getByRole("heading", { level: 2 })).toHaveText([/Which new key ends the lag/]);
    if (guess) await tick(page, guess);
    await expect(page.getByRole("img")).toBeInViewport({ ratio: 0.99 });
    await expectAccessible(page);
    await expectNothingSticksOut(page);
    const parts = seen(
      page,
      ".lesson-body h2, .answer > span, .verdict, .say, .lesson-nav > *, .drawing-picture, .drawing-canvas",
    );
    const positions = () =>
      parts.evaluateAll((all) =>
        all.map((part) => {
          const { x, y, width, height } = part.getBoundingClientRect();
          return `${part.matches("svg, canvas") ? "picture" : part.textContent}: ${[x, y, width, height].map(Math.round)}`;
        }),
      );
    const before = await positions();
    expect(before.join()).toContain(guess ? "Three keys instead of one" : "Show me");
    await takeOver();
    expect(await positions()).toEqual(before);
  });
}

test("a reader can go on while the app loads, and finds each guess again", async ({ page }) => {
  const takeOver = await read(page, "./lessons/broker-dies/");
  for (const action of ["Send an order", "Kill broker 3", "They fail", "No one, until broker 3 is back"]) {
    await tick(page, action);
    await press(page, "Next");
  }
  await tick(page, "Kill broker 2");
  await seen(page, "summary").click();
  await takeOver();
  await expect(id(page, "step-number")).toHaveText("Step 5 of 6");
  await expect(id(page, "step-why")).toHaveAttribute("open");
  await expect(id(page, "step-title")).toHaveText("Only the leader is left in the ISR");
  await press(page, "Back");
  await playUntil(page, (expect) => expect(id(page, "verdict")).toContainText("You said “No one"));
});

test("Share leads to the article at the same step, unless the run was changed", async ({ page, site }) => {
  const shared = async (address, task = "") => {
    await visit(page, address);
    if (!(await id(page, "share").count())) await id(page, "lesson-tools").click();
    await id(page, "share").click();
    await page.getByLabel("Task", { exact: true }).fill(task);
    return page.getByLabel("Link", { exact: true }).inputValue();
  };
  expect(await shared("./#v1;scenario=hot-partition;partitions=7")).toContain(`${site.url}#v1;`);
  for (const [moment, task, title] of [
    ["", "", /Which new key ends the lag/],
    [";at=22", "", /Three keys instead of one/],
    ["", "Find the hot key. ".repeat(9), /Which new key ends the lag/],
  ]) {
    const link = await shared(`./#v1;scenario=salting;step=2${moment}`, task);
    expect(link).toContain(`${site.url}lessons/salting/`);
    const takeOver = await read(page, link);
    await expect(seen(page, ".lesson-body h2")).toHaveText(title);
    await takeOver();
    await expect(seen(page, ".lesson-body h2")).toHaveText(title);
    await expect(id(page, "task")).toHaveCount(task ? 1 : 0);
  }
});

test("the folder follows the lesson, and Back and the logo lead where they should", async ({ page, site }) => {
  const title = page.locator("#app .lesson-top");
  await visit(page, HOT_KEY);
  await page.evaluate(() => (location.hash = "#v1;scenario=one-owner"));
  await expect(page).toHaveURL(`${site.url}lessons/one-owner/#v1;scenario=one-owner`);
  await expect(page).not.toHaveTitle(/A hot key/);
  await page.goBack();
  await expect(title).toContainText("One key gets 70 %");
  await id(page, "home").click();
  await expect(id(page, "write")).toBeVisible();

  await page.evaluate(() => (globalThis.isSamePage = true));
  await unfold(page);
  await page.locator("[data-lesson=broker-dies]").click();
  await expect(title).toContainText("What happens when a leader dies?");
  await expect(page).toHaveURL(/lessons\/broker-dies\/#/);
  await page.goBack();
  await expect(id(page, "write")).toBeVisible();
  expect(await page.evaluate(() => globalThis.isSamePage)).toBe(true);
});

test("the bar is full when the app has arrived, and the article stays if it cannot start", async ({
  page,
  complaints,
}) => {
  complaints.allow(/ERR_FAILED|did not arrive/);
  await page.route("**/*.toml", (route) => route.abort());
  await page.goto(QUESTION);
  await expect(page.getByRole("alert")).toContainText("did not arrive");
  await expect(page.locator("#loading progress")).toHaveJSProperty("position", 1);
  expect(Number(await page.locator("#loading progress").getAttribute("max"))).toBeGreaterThan(1e6);
  await tick(page, "lamp + a random number");
  await expect(seen(page, ".tried")).toContainText("that does not work");
  await expect(seen(page, ".caption")).toContainText("P2 falls behind");
});

test("a chapter opens at its heading, and stays where its reader is", async ({ page }) => {
  const takeOver = await read(page, "./handbook/failures/#handbook;chapter=failures;heading=a-clean-stop");
  const heading = page.getByRole("heading", { name: "A clean stop" });
  await expect(heading).toBeInViewport();
  await page.evaluate(() => scrollBy(0, -150));
  const box = await heading.boundingBox();
  await takeOver();
  expect(await heading.boundingBox()).toEqual(box);
  await expect(id(page, "open-search")).toBeVisible();
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false, viewport: phone });
  test("a lesson has all its steps, and a guess comes before its answer", async ({ page }) => {
    await page.goto("./");
    await expect(page.locator(".loading-noscript")).toBeVisible(); // `getByText` does not look into <noscript>.
    await page.getByRole("link", { name: /^Salting/ }).click();
    await expect(page.getByRole("img")).toHaveCount(5);
    await expect(page.getByRole("img").first()).toBeInViewport();
    const step = page.locator("[data-step='2']");
    await expect(step.getByRole("heading")).toHaveText([/Which new key ends the lag/]);
    await tick(step, "book + the hour");
    await expect(step.getByRole("heading")).toHaveText([
      /Which new key ends the lag/,
      "book + the hour: that does not work.",
    ]);
    await expect(seen(step, ".caption")).toContainText("Total lag");
    await page.goto("./lessons/sqs-and-pulsar/");
    await expect(page.getByRole("img", { name: /SQS hides a job/ }).first()).toBeVisible();
  });
});

test("the folder of a merged lesson leads to the step that has taken its place", async ({ page }) => {
  for (const [fragment, lesson] of [
    ["", "hot-partition"],
    ["#v1;scenario=celebrity-ad;step=3", "salting"],
  ]) {
    await page.goto("about:blank");
    await visit(page, `./lessons/celebrity-ad/${fragment}`);
    await expect(page).toHaveURL(new RegExp(`/lessons/${lesson}/`));
    await expect(id(page, "step-number")).toContainText(fragment ? "2" : "1");
  }
});
