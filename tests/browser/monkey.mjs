// A seeded monkey for the page in dist/. It is no part of CI: `cargo xtask monkey` builds the page and runs it.
//
//   node monkey.mjs SEED [ACTIONS]    random actions (default 500), 50 in each session
//   node monkey.mjs SEED MINUTESm     the same for that long: 30m
//   node monkey.mjs SEED MINUTESm work   only the session about saved work (monkey-work.mjs)
//   node monkey.mjs SEED ACTIONS stage   only sessions on the stage
//   node monkey.mjs SEED steps[:N]    opens every step of every lesson by link (or every Nth), and uses its control
//
// A session explores a lesson, the stage or the workbench, presents a lesson, takes a mock interview, marks a class, or saves work.
// The last four run on the real clock, and press their keys without waiting for the page.
//
// After each action it looks for console errors, panics, a blank screen, "null", "undefined" or "NaN" in visible text, and
// things that stick out of the screen. After each lesson it opens the shared link in a fresh page and compares the digests.
// The seed fixes the choices. Timers are real, so two runs can differ: each fault comes with its link.
// CHROMIUM names the browser. SHOTS names a folder for a screenshot of each fault. Exits with 1 if there are faults.

import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { startWork } from "./monkey-work.mjs";
import { serve } from "./server.mjs";
import { switchOn } from "./support.mjs";

const [seedText = "1", amount = "500", only] = process.argv.slice(2);
if (!/^\d+$/.test(seedText) || !/^(\d+m?|steps(:\d+)?)$/.test(amount) || (only && !["work", "stage"].includes(only))) {
  console.log("usage: node monkey.mjs SEED [ACTIONS | MINUTESm | steps[:N]] [work | stage]");
  process.exit(2);
}
const site = await serve();
const base = site.url;

let state = Number(seedText) >>> 0;
function random() {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) >>> 0) / 2 ** 32;
}
const pick = (list) => list[Math.floor(random() * list.length)];
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const FROZEN_MS = 120_000;
const inTime = (promise) =>
  new Promise((done, fail) => {
    const timer = setTimeout(() => fail(new Error("frozen")), FROZEN_MS);
    promise.then(done, fail).finally(() => clearTimeout(timer));
  });

const SIZES = [
  [1280, 720],
  [1280, 720],
  [1920, 1080],
  [1024, 768],
  [800, 450],
  [390, 664],
  [360, 640],
  [844, 340],
];
const KEYS =
  "Space ArrowRight ArrowLeft PageDown PageUp Shift+ArrowLeft Shift+ArrowRight , . 1 2 3 g n p v ? Escape Escape Tab Enter ArrowDown".split(
    " ",
  );
const NUMBERS = "0 1 1 2 2 3 3 4 5 6 8 12 13 64 100 128 500 1000 -1 0.5 1e3 99999999999999999999".split(" ");
const WORDS = ["", " ", "a", "a,b,c", "payments", "<b>x</b>", "x;y=z#%", "lag > 100", "all", "ä".repeat(90)];

const browser = await chromium.launch(launchOptions);
const faults = new Map();
const counts = { actions: 0, missed: 0, sessions: 0, links: 0, saved: 0 };
let page,
  recent = [],
  errors = [];

/** Runs in the page. Frames come only when `drawFrames` asks, so a busy machine paints less. Time within a frame is slowed, not stopped. */
function holdFrames() {
  const realNow = performance.now.bind(performance);
  const waiting = new Map();
  let [now, since, last] = [1, realNow(), 0];
  performance.now = () => now + Math.min((realNow() - since) / 400, 99);
  window.requestAnimationFrame = (run) => {
    waiting.set(++last, run);
    return last;
  };
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  window.drawFrames = async (count) => {
    for (let frame = 0; frame < count; frame++) {
      [now, since] = [now + 100, realNow()];
      const runs = [...waiting.values()];
      waiting.clear();
      for (const run of runs) run(now);
      for (let turn = 0; turn < 10; turn++) await null;
    }
  };
  const style = new CSSStyleSheet();
  style.replaceSync(
    "*, ::before, ::after { animation-duration: 1ms !important; animation-iteration-count: 1 !important; transition-duration: 0s !important }",
  );
  document.adoptedStyleSheets = [style];
}

/** Draws a few frames, and more while the run is on its way to a moment. */
const draw = (which, count = 2) =>
  inTime(
    which.evaluate(async (count) => {
      await drawFrames(count);
      for (let more = 0; more < 3 && document.querySelector(".seeking"); more++) await drawFrames(1);
    }, count),
  );

async function newContext([width, height], hasRealClock) {
  const context = await browser.newContext({
    viewport: { width, height },
    serviceWorkers: "block",
    acceptDownloads: false,
  });
  await context.addInitScript(() => (window.print = () => {}));
  await context.addInitScript(hasRealClock ? () => (window.drawFrames = () => {}) : holdFrames);
  context.on("weberror", (error) => errors.push(error.error().message));
  context.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  for (const name of ["lesson-tools", "workbench"]) await context.addInitScript(switchOn, name);
  // Playwright gives up first, because its error names what it has waited for.
  context.setDefaultTimeout(FROZEN_MS - 10_000);
  return context;
}

async function open(hash, size = SIZES[0], hasRealClock = false) {
  const context = await newContext(size, hasRealClock);
  const opened = await context.newPage();
  opened.on("crash", () => errors.push("the tab crashed"));
  opened.on("dialog", (dialog) => dialog.dismiss().catch(() => {}));
  opened.on("filechooser", () => {});
  await opened.goto(base + hash);
  await opened.waitForFunction(() => !document.querySelector("#loading"), null, { polling: 200 });
  return opened;
}

async function report(kind, what, detail = "") {
  const key = `${kind}: ${what.replace(/\d+/g, "N").slice(0, 120)}`;
  faults.set(key, (faults.get(key) ?? 0) + 1);
  if (faults.get(key) > 1) return;
  const { width, height } = page.viewportSize();
  console.log(
    `FAULT ${faults.size} ${kind}: ${what.slice(0, 400)} ${detail}\n  ${width}x${height} ${page.url().replace(base, "")}\n  after: ${recent.slice(-6).join(" | ")}`,
  );
  if (process.env.SHOTS)
    await page
      .screenshot({ path: `${process.env.SHOTS}/monkey-${seedText}-${faults.size}.png`, timeout: 15_000 })
      .catch(() => {});
}

/** Runs in the page. Returns pairs of a kind of fault and its text. */
function inspect() {
  const found = [];
  // biome-ignore lint/performance/useDomNodeTextContent: only the text that a person can see counts.
  const text = document.body.innerText;
  if (text.trim().length < 20) found.push(["blank", "the screen has no text"]);
  // Kafka has null keys and null values, so a sentence that says so is no fault.
  for (const line of text.split("\n")) {
    const odd = /\b(undefined|NaN|Infinity)\b|\[object |\bSome\(|(?<!0 to )18.?446.?744.?07/.test(line);
    if (odd || (/\bnull\b/.test(line) && !/key|value|tombstone|offset|id\b/i.test(line)))
      found.push(["text", line.trim()]);
  }
  if (document.documentElement.scrollWidth > innerWidth + 1)
    found.push(["overflow", `the page is ${document.documentElement.scrollWidth} wide`]);
  const scrolls = (element, axis) => {
    for (let up = element.parentElement; up; up = up.parentElement)
      if (/auto|scroll/.test(getComputedStyle(up)[axis])) return true;
    return false;
  };
  for (const element of document.querySelectorAll("button, input, select, [role=menu], [role=dialog], dialog[open]")) {
    const box = element.getBoundingClientRect();
    if (
      box.width < 3 ||
      box.height < 3 ||
      !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
    )
      continue;
    if (element.closest(".visually-hidden, [inert]") || box.bottom < 0 || box.right < 0) continue;
    const name = element.dataset.testid ?? element.getAttribute("aria-label") ?? element.className ?? element.tagName;
    if ((box.right > innerWidth + 4 || box.left < -4) && !scrolls(element, "overflowX"))
      found.push(["overflow", `${name} sticks out at the side`]);
    const floats =
      element.matches("[role=menu], [role=dialog], dialog") && getComputedStyle(element).position === "fixed";
    if (floats && (box.bottom > innerHeight + 4 || box.top < -4))
      found.push(["overflow", `${name} sticks out above or below`]);
  }
  return found;
}

async function check() {
  let found = await inTime(page.evaluate(inspect));
  for (let tries = 0; tries < 3 && found.length; tries++) {
    // The page may need a moment for a new size, or for a style that it loads.
    await sleep(800);
    await draw(page);
    found = await inTime(page.evaluate(inspect));
  }
  for (const [kind, what] of found) await report(kind, what);
  for (const error of errors.splice(0)) await report(/panick|unreachable/.test(error) ? "panic" : "console", error);
}

/** Runs in the page. Chooses a visible element, scrolls to it, and returns its position. */
function choose([selector, chance]) {
  const within =
    [...document.querySelectorAll("dialog[open], [role=menu]")].filter((element) => element.checkVisibility()).at(-1) ??
    document;
  // Downloads, other pages and full screen are left out.
  const leaves = /Save|Export|as SVG|as PNG|CSV|JSON|Print|Full screen|Open a file/i;
  const all = [...within.querySelectorAll(selector)].filter(
    (element) =>
      element.checkVisibility({ visibilityProperty: true }) &&
      !element.disabled &&
      element.getBoundingClientRect().width > 2 &&
      !element.matches("a:not([href^='#'], [href^='./']), [data-testid=home], [type=file]") &&
      !leaves.test(element.textContent.slice(0, 60)),
  );
  const element = all[Math.floor(chance * all.length)];
  if (!element) return null;
  element.scrollIntoView({ block: "nearest", inline: "nearest" });
  window.chosen = element;
  const { x, y, width, height } = element.getBoundingClientRect();
  const name = element.dataset.testid ?? element.getAttribute("aria-label") ?? element.textContent.trim();
  return {
    x,
    y,
    width,
    height,
    name: name.slice(0, 40),
    options: element.options && [...element.options].map(({ value }) => value),
  };
}

async function click(selector, { along = 0.5, down = 0.5, button = "left" } = {}) {
  const at = await page.evaluate(choose, [selector, random()]);
  if (at) await page.mouse.click(at.x + at.width * along, at.y + at.height * down, { button });
  return at && `click ${at.name}`;
}

async function press(key) {
  await page.keyboard.press(key);
  return `key ${key}`;
}

/** Uses the control of the open step. A step hides it until its question is answered and its clip has ended. */
async function useControl() {
  for (const name of ["show-me", "finish-clip"]) if (await click(`[data-testid=${name}]`)) await draw(page);
  const did = await click("[data-testid=control] :is(input, button)", { along: 0.05 + 0.9 * random() });
  if (did !== "click control-key") return did;
  const key = pick(WORDS);
  await page.keyboard.insertText(key);
  await page.keyboard.press("Enter");
  await page.evaluate(() => chosen.blur());
  return `type control-key=${key.slice(0, 24)}`;
}

const CONTROLS = "button, summary, a[href], [role^=menuitem], [type=checkbox], [type=radio]";
const ACTIONS = [
  [30, () => click(CONTROLS)],
  [10, () => click("[role=tab], [data-testid^=view-], [data-testid=lab]")],
  [
    6,
    () =>
      click(
        "[data-testid=workbench], .presets button, :is(.stage-tabs, .stage-controls, .stage-foot, .fixes) button, .attempt",
      ),
  ],
  [
    14,
    async () => {
      const node = await click(
        "[data-testid^=broker-], [data-testid^=consumer-], [data-testid^=cell-], [data-testid^=row-], [data-testid^=producer]",
        { down: 0.15, button: pick(["left", "right"]) },
      );
      await draw(page, 1);
      return node && `${node}, ${await click("[role^=menuitem]")}`;
    },
  ],
  [
    12,
    async () => {
      const thing = await click(".drawing-things rect", {
        along: 0.1 + 0.8 * random(),
        button: pick(["left", "left", "right"]),
      });
      if (!thing) return click("[data-testid=view-flow]");
      await draw(page, 1);
      return [thing, await click("[role^=menuitem], .record-attempts button")].filter(Boolean).join(", ");
    },
  ],
  [12, useControl],
  [
    16,
    async () => {
      const value = pick(random() < 0.8 ? NUMBERS : WORDS);
      const at = await page.evaluate(choose, [
        "select, textarea, input:not([type=range], [type=checkbox], [type=radio], [readonly])",
        random(),
      ]);
      if (!at) return click("[data-testid=lab]");
      if (at.options) {
        const option = pick(at.options);
        await page.evaluate((option) => {
          for (const name of ["input", "change"]) {
            chosen.value = option;
            chosen.dispatchEvent(new Event(name, { bubbles: true }));
          }
        }, option);
        return `choose ${at.name}=${option}`;
      }
      await page.evaluate(() => {
        chosen.focus();
        chosen.select();
      });
      await (value ? page.keyboard.insertText(value) : page.keyboard.press("Delete"));
      await page.keyboard.press("Enter");
      await page.evaluate(() => chosen.blur());
      return `type ${at.name}=${value.slice(0, 24)}`;
    },
  ],
  [10, () => click("[data-testid=scrubber]", { along: random(), down: 0.8 })],
  [7, () => press(pick(["Control+z", "Control+z", "Control+Shift+z"]))],
  [14, () => press(pick(KEYS))],
  [
    2,
    async () => {
      await page.reload();
      await page.waitForFunction(() => !document.querySelector("#loading"), null, { polling: 200 });
      return "reload";
    },
  ],
  [
    4,
    async () => {
      const [width, height] = pick(SIZES);
      await page.setViewportSize({ width, height });
      return `resize ${width}x${height}`;
    },
  ],
].flatMap(([weight, action]) => Array(weight).fill(action));

/** The clock and the digest, once they have stopped changing. */
async function settled(which) {
  const read = () =>
    inTime(
      which.evaluate(() =>
        [...document.querySelectorAll("[data-testid=clock], [data-testid=digest]")]
          .map((element) => element.textContent)
          .join(" "),
      ),
    );
  let [before, same] = ["", 0];
  for (let tries = 0; tries < 30 && same < 2; tries++) {
    await draw(which, 3);
    const now = await read();
    [before, same] = [now, now && now === before ? same + 1 : 0];
  }
  return same < 2 ? null : before;
}

async function compareLink() {
  await page.setViewportSize({ width: 1920, height: 1080 });
  for (const key of ["Escape", "Escape"]) await page.keyboard.press(key);
  await page.evaluate(() => document.activeElement.blur());
  if (await page.getByTestId("slide").count()) await page.keyboard.press("p");
  await draw(page);
  if (!(await page.getByTestId("share").isVisible())) return;
  await page.evaluate(() => document.querySelector("[data-testid=play][data-playing=true]")?.click());
  const here = await settled(page);
  if (!here) return;
  await page.getByTestId("share").dispatchEvent("click");
  await draw(page);
  const field = page.getByLabel("Link", { exact: true });
  if (
    !(await field.waitFor({ timeout: 20_000 }).then(
      () => true,
      () => false,
    ))
  )
    return;
  // The monkey may have ticked "Open at the start".
  await page.evaluate(() => document.querySelector("dialog[open] [type=checkbox]:checked")?.click());
  await draw(page);
  const link = await field.inputValue();
  // A task can change the digest (docs/reference/links.md).
  if (!link || /;(title|task)=/.test(link)) return;
  const other = await open(link.slice(link.indexOf("#")), [1920, 1080]);
  await other.getByTestId("play").first().waitFor();
  await draw(other);
  // A link to an unchanged lesson opens without the clock and the digest.
  await other.evaluate(() => document.querySelector("[data-testid=lab]")?.click());
  await other.evaluate(() => document.querySelector("[data-testid=play][data-playing=true]")?.click());
  const there = await settled(other);
  await other.context().close();
  counts.links++;
  if (here !== there)
    await report(
      "link",
      `another run in ${link.match(/scenario=([\w-]+)/)?.[1] ?? "a file"}`,
      `(${here} / ${there}) ${link.slice(link.indexOf("#"))}`,
    );
}

async function guarded(work) {
  try {
    await work();
  } catch (error) {
    const [what, ...callLog] = error.message.split("\n");
    await report(/frozen|Timeout/.test(what) ? "frozen" : "broken", what, callLog.slice(0, 3).join(" "));
    return false;
  }
  return true;
}

const endMs = amount.endsWith("m") ? Date.now() + 60_000 * parseInt(amount, 10) : undefined;
const isOver = () => (endMs ? Date.now() >= endMs : counts.actions >= Number(amount));

/** Makes 50 of these actions. `after` follows each one. */
async function act(actions, after) {
  for (let done = 0; done < 50 && !isOver();) {
    const did = await inTime(pick(actions)());
    if (!did && ++counts.missed) continue;
    recent.push(did);
    done++;
    counts.actions++;
    await after();
  }
}

/** Waits as a person without patience does: mostly not at all, and sometimes for a part of a clip. */
async function impatiently() {
  await sleep(pick([0, 0, 20, 80, 300, 900, 2000]));
  if (errors.length || random() < 0.2) await check();
}

const times = (count, action) => Array(count).fill(action);
const pressOneOf = (keys) => () => press(pick(keys.split(" ")));

async function start(hash, size, hasRealClock) {
  await page.context().close();
  page = await open(hash, size, hasRealClock);
  recent = [`open ${hash}`];
}

async function explore(lesson) {
  await start(`#v1;scenario=${lesson}`);
  await page.getByTestId("play").first().waitFor();
  await act(ACTIONS, async () => {
    await draw(page);
    await check();
  });
  await compareLink();
}

/** Uses the stage, in a window of any size. */
async function playOnStage() {
  await start("#v1;scenario=stage;tab=keys", pick(SIZES));
  await page.getByTestId("tab-keys").waitFor();
  const useControls = () =>
    click(":is(.stage-tabs, .stage-controls, .stage-foot, .fixes) :is(button, input)", { along: random() });
  await act([...ACTIONS, ...times(ACTIONS.length, useControls)], async () => {
    await draw(page);
    await check();
  });
  await compareLink();
}

async function present() {
  await start(`#v1;scenario=${pick(lessons)}`, SIZES[0], true);
  await page.keyboard.press("p");
  await page.getByTestId("slide").waitFor();
  const others = pressOneOf("PageUp PageUp Space ArrowRight ArrowLeft 1 2 3 p v n Enter");
  await act([...times(7, () => press("PageDown")), ...times(3, others), useControl], impatiently);
}

/** The buttons and links that lead on, on the pages of an interview and of a class. */
const WAYS_ON =
  "main :is(button, .answer, a[href], [type=checkbox]), [data-testid=watched] a, .challenge :is(a, button)";

async function takeInterview() {
  await start("#practice;mock", pick(SIZES), true);
  const next =
    /^(Junior|Senior|Staff|Continue|I know|I do not|Reveal|Next|My design|See the|Open the board|Back to the interview|New interview)/;
  const goOn = async () => {
    const way = page.locator("button, a").filter({ hasText: next, visible: true }).last();
    if (!(await way.count())) return click(".answer");
    await way.dispatchEvent("click", {}, { timeout: 2000 }).catch(() => {}); // It may be gone again.
    return "go on";
  };
  await act([...times(6, goOn), ...times(2, () => click(WAYS_ON)), ...times(2, () => press(pick(KEYS)))], impatiently);
}

async function markClass() {
  await start("#assignment;broker-dies,payments", pick(SIZES), true);
  await page.getByRole("link", { name: /leader dies/ }).click();
  const step = ["play-clip", "finish-clip", "next"];
  for (const button of [...step, ...step, `answer-${pick([1, 2, 3])}`]) await page.getByTestId(button).click();
  await page.getByRole("link", { name: "Your assignment" }).click();
  await page.getByRole("link", { name: /Book each payment/ }).click();
  await page.getByTestId("add-consumers").click();
  await page.goto(`${base}#assignment;broker-dies,payments`);
  await page.getByLabel("Your name").fill("Anna");
  const handIn = await page.locator("pre").textContent();
  const paste = async () => {
    await page.goto(`${base}#class;mark`);
    await page
      .getByRole("textbox")
      .first()
      .fill(pick([handIn, handIn, handIn.slice(0, -20)]), { timeout: 2000 })
      .catch(() => {});
    return "paste a hand-in";
  };
  await paste();
  await act([...times(2, paste), ...times(5, () => click(WAYS_ON)), ...times(3, () => press(pick(KEYS)))], impatiently);
}

let work;

async function saveWork() {
  work ??= await startWork({ newContext: () => newContext(SIZES[0], true), base, pick, random, sleep });
  recent = [];
  await act(work.actions, () => {});
  const { checked, lost } = await work.check();
  counts.saved = checked;
  for (const name of lost) await report("lost", name);
}

const exploreAny = () => explore(pick(lessons));
const ALL_SESSIONS = [
  playOnStage,
  () => explore("empty-cluster;rate=20"),
  present,
  exploreAny,
  takeInterview,
  present,
  exploreAny,
  markClass,
  saveWork,
];
const SESSIONS = only ? [{ work: saveWork, stage: playOnStage }[only]] : ALL_SESSIONS;

page = await open("");
const lessons = [...new Set(await page.$$eval("[data-lesson]", (links) => links.map((link) => link.dataset.lesson)))];

if (amount.startsWith("steps")) {
  const every = Number(amount.split(":")[1] ?? 1);
  let seen = Number(seedText);
  for (const lesson of lessons) {
    const file = await page.evaluate((name) => partitura.file(`scenarios/${name}.toml`), lesson);
    counts.sessions++;
    for (let step = 1; step <= file.match(/^\[\[step\]\]/gm).length; step++) {
      if (seen++ % every) continue;
      recent = [`open ${lesson}, step ${step}`];
      counts.actions++;
      const well = await guarded(async () => {
        await page.goto(`${base}#v1;scenario=${lesson};step=${step}`);
        const isOpen = (step) => {
          drawFrames(1);
          return new RegExp(`Step ${step}\\b`, "i").test(
            document.querySelector("[data-testid=step-number]")?.textContent,
          );
        };
        await page.waitForFunction(isOpen, step, { polling: 200 });
        await draw(page);
        await check();
        // Skip the question, and look at the explanation, too.
        await page.evaluate(() => document.querySelector("[data-testid=show-me]")?.click());
        await draw(page, 5);
        await check();
        const did = await useControl();
        if (!did) return;
        recent.push(did);
        await draw(page, 5);
        await check();
      });
      if (!well) {
        await page.context().close();
        page = await open("");
      }
    }
  }
} else {
  while (!isOver() && browser.isConnected()) {
    await guarded(async () => {
      await SESSIONS[counts.sessions++ % SESSIONS.length]();
      await check();
    });
    if (process.env.VERBOSE) console.log(`${counts.actions} ${page.url().replace(base, "").slice(0, 300)}`);
  }
}

await browser.close();
await site.stop();
for (const [fault, count] of faults) console.log(`${count} × ${fault}`);
console.log(
  `${counts.actions} actions in ${counts.sessions} sessions, ${counts.links} links compared, ${counts.saved} saved things checked, ${faults.size} faults`,
);
process.exit(faults.size ? 1 : 0);
