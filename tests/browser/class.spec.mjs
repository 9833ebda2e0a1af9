// A class: its link, a student's work, and the marks. `crates/learn/exam` has the tests of damaged and equal hand-ins.

import { readFileSync } from "node:fs";
import { add, connect } from "./board.mjs";
import { partitura, press, saved } from "./handouts.mjs";
import {
  arrive,
  expect,
  expectAccessible,
  expectAccessibleEverywhere,
  id,
  phone,
  pressNext,
  test,
  visit,
} from "./support.mjs";

const link = (page, name) => page.getByRole("link", { name });

test("the ready class is on the start page, with a worksheet and its answers", async ({ page }) => {
  await page.setViewportSize(phone);
  await visit(page);
  await link(page, /^Teach a class/).click();
  await expect(page.locator("pre")).toContainText("#assignment;kafka-in-one-picture,keys-and-partitions,");
  await expectAccessible(page);
  const failover = page.getByRole("listitem").filter({ hasText: "Who will lead P0?" });
  await link(page, "Worksheet").click();
  await expect(failover).toContainText("☐ No one, until broker 3 is back");
  await page.goBack();
  await link(page, "Answers").click();
  await expect(failover.locator("b")).toHaveText("A follower from the ISR.");
  await expect(id(page, "choices").getByRole("listitem")).toHaveCount(7);
  await expect(page.locator(".worksheet")).toContainText("I fan out with one consumer group per sink");
});

test("the remote control leads from the QR code through a lesson to the next one, and back from the homework", async ({
  page,
}) => {
  await visit(page, "./#class");
  await link(page, "Present this class").click();
  const slide = id(page, "class-slide");
  await expect(slide.getByRole("img", { name: /QR code/ })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  const address = await id(page, "address").textContent();
  for (let presses = 0; !page.url().includes("scenario=keys-and-partitions"); presses++) {
    expect(presses).toBeLessThan(120);
    await page.keyboard.press("PageDown");
    await arrive(page);
  }

  await visit(page, "./#class;slide=9");
  await expect(slide.getByRole("heading")).toHaveText("Homework");
  await page.keyboard.press("PageUp");
  await expect(slide).toContainText("Show live comments");

  // A student types the address. Their lessons are no slides.
  await visit(page, `./${address.slice(address.indexOf("#"))}`);
  await link(page, /leader dies/).click();
  await expect(id(page, "step-number")).toContainText("Step 1");
});

test("homework goes from the teacher's link to the CSV", async ({ page }) => {
  const [name, requests] = ["<b>Anna</b>", []];
  page.on("request", (request) => requests.push(request.url().split("#")[0] + request.postData()));
  await visit(page, "./#class;new");
  await page.getByLabel("Add a challenge").selectOption("payments");
  await expect(page.locator("pre")).toContainText("payments");
  await page.getByLabel("Add a lesson").selectOption("broker-dies");
  await page.getByRole("button", { name: /^Up: What happens/ }).click();
  await expect(page.locator("pre")).toContainText("#assignment;broker-dies,payments");
  await link(page, "Open it").click();

  await link(page, /leader dies/).click();
  for (const _ of ["an order", "the crash"]) await pressNext(page);
  await id(page, "answer-1").click();
  await page.keyboard.press("Control+z");
  await id(page, "answer-2").click();
  await link(page, "Your assignment").click();
  const emptyBoard = await link(page, /Book each payment/).getAttribute("href");
  await link(page, /Book each payment/).click();
  await expect(id(page, "challenge")).toBeVisible();
  await arrive(page);
  await add(page, "consumers", "bookers");
  await connect(page, "in", "payments");
  await connect(page, "out", "ledger");
  await link(page, "Your assignment").click();
  await expect(page).toHaveURL(/#assignment;broker-dies/);
  // An earlier address of the board does not replace the design.
  await visit(page, `./${emptyBoard}`);
  await link(page, "Your assignment").click();
  await page.reload();
  await expect(link(page, /Book each payment/)).toHaveAttribute("href", /bookers/);
  await expect(page.locator(".path-lessons small")).toHaveText(["1 of 3 answered", "design saved"]);
  await page.getByLabel("Your name").fill(name);
  const file = await saved(page, "Save as a file");
  await page.getByLabel("Your name").fill("Ben");
  const copy = await page.locator("pre").textContent();

  await visit(page, "./#class;mark");
  const large = { name: "chat.txt", mimeType: "text/plain", buffer: Buffer.alloc(17 << 20) };
  await page.getByLabel("Choose files").setInputFiles(large);
  await expect(page.getByRole("alert")).toHaveText(
    "chat.txt is not marked: it is larger than 16 MB, which is the limit.",
  );
  await page.reload();
  await page.getByLabel("Choose files").setInputFiles(file);
  await expect(id(page, "marks")).toContainText(name);
  await page.getByRole("textbox").fill(copy.slice(0, -20));
  await expect(page.getByRole("alert")).toContainText("line 1 (Ben): the link is cut off");
  await page.getByRole("textbox").fill(`Sorry, again: ${copy}`);
  await expect(page.getByRole("alert")).toHaveCount(0);
  await expect(id(page, "marked")).toHaveText("2 hand-ins marked.");
  await expect(id(page, "marks").getByRole("row").first()).toContainText("Guesses made, of 3Requirements met, of 6");
  await expect(id(page, "marks")).toContainText("The same design for payments as no. 1.");
  await expect(page.getByText("0 of 2 right. The most common mistake (2): They fail.")).toBeVisible();
  expect(readFileSync(await saved(page, "Save as CSV"), "utf8")).toBe(partitura("mark", file, copy, "--csv"));
  await expectAccessibleEverywhere(page);

  await id(page, "watch").first().click();
  await expect(id(page, "watched")).toBeInViewport();
  await arrive(page);
  await expect(id(page, "play")).toHaveAttribute("data-playing", "true");
  await page.keyboard.press("p");
  await expect(id(page, "slide").getByTestId("watched")).toContainText("Not met: ");
  await page.keyboard.press("p");
  expect(page.url() + (await page.content()) + requests).not.toContain("Anna");
  await id(page, "watched").getByRole("link").click();
  await press(page, "Another class");
  await expect(id(page, "marks")).toHaveCount(0);
});
