// The monkey's session about saved work. One browser profile lasts for the whole run. Two tabs work in it on the real
// clock, with reloads, a full storage and a slow processor. All that the page has called saved must stay.

import { setStorageFull } from "./support.mjs";

const LESSONS = "keys-and-partitions hot-partition salting broker-dies retry-topics retention how-big".split(" ");
const SLOWDOWN = 12;

/** Returns the session's actions, and a check of all that was saved. `monkey` has the helpers of `monkey.mjs`. */
export async function startWork({ newContext, base, pick, random, sleep }) {
  const context = await newContext();
  /** What the page has called saved, by a name. The function tells whether it is still there. */
  const promises = new Map();
  const tabs = [await openTab(), await openTab()];
  let serial = 0;
  const parts = [...LESSONS, "payments"];
  const assignment = `#assignment;${parts}`;

  async function openTab() {
    const tab = await context.newPage();
    // The only question here is the one before a reload with unsaved work.
    tab.on("dialog", (dialog) => dialog.accept().catch(() => {}));
    return tab;
  }

  /** Waits until the tab has handled what it was given, and has rendered that. */
  const rendered = (tab) =>
    tab.evaluate(async () => {
      for (let turn = 0; turn < 3; turn++) await new Promise((done) => setTimeout(done));
    });

  /** Opens an address from the start page, so that nothing of the previous one is left on the screen. */
  async function go(tab, hash) {
    // A tab that is still reloading would reopen its editor on top of the start page.
    await tab.locator("#loading").waitFor({ state: "detached" });
    await tab.goto(`${base}#`);
    await tab.locator("#own-lessons button").first().waitFor({ state: "attached" });
    await tab.goto(base + hash);
  }

  /** Whether the page is silent about a failed write. Its banner is never closed here. */
  async function saysSaved(tab) {
    await rendered(tab);
    return (await tab.getByTestId("storage-problem").count()) === 0;
  }

  /** The banner may cover a button, and the keyboard would reach it anyway. */
  const press = (button) => button.first().dispatchEvent("click");

  async function openStep(tab, hash) {
    await go(tab, hash);
    await tab.locator("#app .lesson-nav").waitFor();
  }

  const files = await Promise.all(
    LESSONS.map(async (id) => {
      const reader = await openTab();
      await go(reader, assignment);
      // The assignment must be stored before anything fills the storage.
      await reader.locator("#app .path-lessons").waitFor();
      const file = await reader.evaluate((id) => partitura.file(`scenarios/${id}.toml`), id);
      await reader.close();
      return file;
    }),
  );
  const questions = files.flatMap((file, index) =>
    file
      .split(/^\[\[step\]\]/m)
      .flatMap((step, number) => (/^\[step\.ask\]/m.test(step) ? [`${LESSONS[index]};step=${number}`] : [])),
  );

  async function guess(tab) {
    const hash = `#v1;scenario=${pick(questions)}${pick(["", ";path=assignment"])}`;
    await openStep(tab, hash);
    const answers = await tab.locator("#app .answers .answer").all();
    if (!answers.length) return null;
    const answer = pick(answers);
    const words = await answer.locator("span").first().textContent();
    await press(answer);
    const isThere = async (tab) => {
      await openStep(tab, hash);
      const text = tab.locator("#app .lesson-body");
      if ((await text.textContent()).includes(`Trying: ${words}`)) return true;
      if (await tab.getByTestId("question").count()) return false;
      // The clip may have ended by itself.
      await tab.evaluate(() => document.querySelector("[data-testid=finish-clip]")?.click());
      await text.locator(".told").waitFor();
      return (await text.textContent()).includes(words);
    };
    // An answer in the assignment also becomes the lesson's latest one.
    promises.delete(hash.replace(";path=assignment", ""));
    if (await saysSaved(tab)) promises.set(hash, isThere);
    return `guess ${hash}`;
  }

  async function design(tab) {
    // The start page has a link of the same name, which leads outside the assignment.
    const board = (tab) => tab.locator("#app .path-lessons").getByRole("link", { name: /Book each payment/ });
    await go(tab, assignment);
    await press(board(tab));
    await tab.getByTestId("add-consumers").waitFor();
    // The board has space for only a few parts, so the design often starts afresh.
    if (random() < 0.5) await go(tab, "#v1;scenario=payments;path=assignment");
    await press(tab.getByTestId(pick(["add-consumers", "add-topic"])));
    await sleep(pick([0, 0, 200]));
    await press(tab.getByRole("link", { name: "Your assignment" }));
    const href = await board(tab).getAttribute("href");
    promises.delete("design");
    if ((await tab.locator(".path-lessons small").last().textContent()) === "design saved") {
      promises.set("design", async (tab) => {
        await go(tab, assignment);
        return (await board(tab).getAttribute("href")) === href;
      });
    }
    return "edit the design";
  }

  async function openDrafts(tab) {
    await go(tab, "#");
    await press(tab.getByTestId("write"));
    await tab.getByLabel("Title of the lesson").waitFor();
    await tab.locator(".editor details", { hasText: "Open draft" }).evaluate((part) => (part.open = true));
  }

  async function write(tab) {
    const title = `Draft ${++serial}.`;
    await openDrafts(tab);
    const key = await tab.getByLabel("Open draft").inputValue();
    await press(tab.getByRole("button", { name: "New lesson" }));
    while ((await tab.getByLabel("Open draft").inputValue()) === key) await sleep(50);
    await tab.getByLabel("Title of the lesson").fill(title);
    if (await saysSaved(tab)) {
      promises.set(title, async (tab) => {
        if (!(await tab.getByLabel("Open draft").count())) await openDrafts(tab);
        return (await tab.getByLabel("Open draft").textContent()).includes(title);
      });
    }
    return `write ${title}`;
  }

  async function missFlashcard(tab) {
    await go(tab, "#practice");
    const cards = tab.locator("details .practice-list a");
    await cards.first().waitFor({ state: "attached" });
    const href = await cards.nth(Math.floor(random() * 60)).getAttribute("href");
    await tab.goto(base + href);
    const [reveal, miss] = [/^Reveal/, /^I missed it/].map((name) => tab.getByRole("button", { name }));
    await reveal.or(miss).first().waitFor();
    if (await reveal.count()) await press(reveal);
    await press(miss);
    if (await saysSaved(tab)) {
      promises.set(href, async (tab) => {
        await go(tab, "#practice");
        const row = tab.locator(`details .practice-list li:has(a[href="${href}"])`);
        return (await row.evaluate((row) => row.outerHTML)).includes('data-status="missed"');
      });
    }
    return `miss ${href}`;
  }

  const conditions = [
    async (tab) => {
      await tab.reload();
      return "reload";
    },
    async (tab) => {
      const isFull = random() < 0.4;
      await go(tab, "#");
      await tab.evaluate(setStorageFull, isFull);
      return isFull ? "fill the storage" : "free the storage";
    },
    async (tab) => {
      const rate = pick([1, SLOWDOWN]);
      tab.devtools ??= await context.newCDPSession(tab);
      await tab.devtools.send("Emulation.setCPUThrottlingRate", { rate });
      return `slow down ${rate} times`;
    },
    async (tab) => {
      tabs[tabs.indexOf(tab)] = await openTab();
      await tab.close();
      return "close the tab";
    },
  ];
  const edits = [guess, guess, guess, design, write, write, missFlashcard, missFlashcard];
  const editThenReload = async (tab) => {
    const did = await pick(edits)(tab);
    await tab.reload();
    return did && `${did}, reload`;
  };

  return {
    actions: [...edits, ...conditions, editThenReload, editThenReload, editThenReload].map(
      (action) => () => action(pick(tabs)),
    ),
    /** Returns the number of promises, and the names of the broken ones. A new tab has only what the storage has. */
    async check() {
      const tab = await openTab();
      const lost = [];
      for (const [name, isThere] of promises) if (!(await isThere(tab))) lost.push(name);
      await tab.close();
      for (const name of lost) promises.delete(name);
      return { checked: promises.size + lost.length, lost };
    },
  };
}
