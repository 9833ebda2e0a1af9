// The page in the frame of a course.

import { arrive, expect, id, playUntil, test } from "./support.mjs";

const ASSIGNMENT = "#assignment;broker-dies";

/** Opens a long page that has the focus in a field, and the app in a frame far below. Returns that frame. */
async function host(page, site, address, attributes = "") {
  const body = `<!doctype html><title>A course</title><input autofocus><div style="height: 2000px"></div>
    <iframe src="${site.url}${address}" width="800" height="450" ${attributes}></iframe><div style="height: 2000px"></div>`;
  await page.unroute("**/course.html");
  await page.route("**/course.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${site.origin}/course.html`);
  const frame = page.frames()[1];
  await expect(frame.locator("#loading")).toHaveCount(0);
  return frame;
}

const hostState = (page) => page.evaluate(() => [scrollY, document.activeElement.tagName]);

for (const [address, shown] of [
  [ASSIGNMENT, ".path-lessons"],
  ["#v1;scenario=broker-dies", ".lesson-body"],
  ["?embed#v1;scenario=broker-dies", ".slide"],
  ["#handbook;chapter=keys;heading=clients-differ", "#app h2"],
  ["#console", ".console"],
  ["#calculator", "dialog"],
]) {
  test(`${address} in a frame neither scrolls its host nor takes the focus`, async ({ page, site }) => {
    const frame = await host(page, site, address);
    await expect(frame.locator(shown).first()).toBeVisible();
    await arrive(frame);
    expect(await hostState(page)).toEqual([0, "INPUT"]);
  });
}

test("a click in an embedded picture gives it the keyboard", async ({ page, site }) => {
  const frame = await host(page, site, "?embed#v1;scenario=broker-dies");
  await arrive(frame);
  await page.locator("iframe").evaluate((iframe) => iframe.scrollIntoView());
  await page.mouse.click(400, 200);
  const [top, focused] = await hostState(page);
  expect(focused).toBe("IFRAME");
  await page.keyboard.press("PageDown");
  await playUntil(frame, (expect) => expect(id(frame, "play")).toHaveAttribute("data-playing", "true"));
  expect(await hostState(page)).toEqual([top, "IFRAME"]);
});

test("a framed assignment leads to its own tab, and says what is blocked", async ({ page, site, complaints }) => {
  complaints.allow(/sandbox/i);
  await page.addInitScript(() => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("blocked", "NotAllowedError"));
  });
  const frame = await host(page, site, ASSIGNMENT, 'sandbox="allow-scripts allow-same-origin"');
  await expect(frame.getByRole("link", { name: "Open in a new tab" })).toHaveAttribute("href", site.url + ASSIGNMENT);

  await frame.getByLabel("Your name").fill("Anna");
  await frame.getByRole("button", { name: "Copy" }).last().click();
  await expect(frame.getByText("Copying is blocked")).toBeVisible();
  for (const name of ["Save as a file", "I am another student"]) {
    await frame.getByRole("button", { name }).click();
    await expect(id(frame, "frame-blocks")).toContainText("blocks downloads or questions");
    await id(frame, "frame-blocks-close").click();
  }
});
