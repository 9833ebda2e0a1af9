// The console on the page. `crates/tools/console/tests/console` compares the output of its tools with that of the real ones.

import { expect, expectAccessibleEverywhere, holdWasm, id, open, playUntil, test, unfold, visit } from "./support.mjs";

const SERVER = "--bootstrap-server $BOOTSTRAP";
const input = (page) => page.getByLabel("Command", { exact: true });
const prints = (page, text) =>
  playUntil(page, (expect) => expect(page.getByRole("log", { name: "Output" })).toContainText(text));

async function type(page, line) {
  await input(page).fill(line);
  await input(page).press("Enter");
}

async function openFromMenu(page) {
  await id(page, "more").click();
  await page.getByRole("menuitem", { name: /^Console/ }).click();
}

test("a topic is created, written and read, and the link has all of it", async ({ page, context }) => {
  await visit(page);
  await unfold(page);
  await page.getByRole("link", { name: "Console" }).click();
  await type(page, `kafka-topics ${SERVER} --create --topic shop --partitions 2`);
  await prints(page, "Created topic shop.");
  await type(page, `kafka-console-producer ${SERVER} --topic shop`);
  await playUntil(page, (expect) => expect(page.getByRole("button", { name: "Ctrl-D" })).toBeVisible());
  await type(page, "a; b & <c>");
  await input(page).press("Control+d");
  await playUntil(page, (expect) => expect(page.getByRole("button", { name: "Describe" })).toBeVisible());
  await playUntil(page, (expect) => expect(page).toHaveURL(/console-close/));
  await expectAccessibleEverywhere(page);

  const other = await context.newPage();
  await visit(other, page.url());
  await openFromMenu(other);
  await type(
    other,
    `kafka-console-consumer ${SERVER} --topic shop --partition 0 --offset earliest --timeout-ms 1500 > got`,
  );
  await type(
    other,
    `kafka-console-consumer ${SERVER} --topic shop --partition 1 --offset earliest --timeout-ms 1500 >> got; cat got`,
  );
  await prints(other, "a; b & <c>");
});

test("pasted lines run, a dropped file can be read, the screen follows, and all outlasts exit", async ({ page }) => {
  await visit(page, "./#console");
  const output = page.getByRole("log", { name: "Output" });
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.setData("text/plain", "ho first\r\nseq 300\ncat ");
    transfer.items.add(new File(["from the file"], "notes.toml"));
    return transfer;
  });
  await input(page).fill("ec");
  await input(page).evaluate((field, clipboardData) => {
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, dataTransfer);
  await expect(output).toContainText(/\$ echo first\nfirst\n\$ seq 300\n1\n/);
  await expect(input(page)).toHaveValue("cat ");
  await expect(input(page)).toBeInViewport();

  await output.dispatchEvent("drop", { dataTransfer });
  await expect(output).toContainText("Commands can read notes.toml now.");
  await input(page).press("Tab");
  await input(page).press("Enter");
  await expect(output).toContainText("from the file");

  await type(page, "exit");
  await expect(id(page, "more")).toBeFocused();
  await openFromMenu(page);
  await expect(input(page)).toBeFocused();
  await expect(output).toContainText("from the file");
  await input(page).press("Control+l");
  await expect(output).toBeEmpty();
});

test("Tab completes, the arrows recall, Ctrl-C ends a consumer, and an old command gets its successor", async ({
  page,
}) => {
  await open(page);
  await openFromMenu(page);
  await input(page).fill("kafka-top");
  await input(page).press("Tab");
  await expect(input(page)).toHaveValue("kafka-topics ");
  await type(page, "kafka-topics --zookeeper localhost:2181 --list");
  await expect(page.locator(".console-note").last()).toContainText("Use --bootstrap-server");
  await input(page).press("ArrowUp");
  await expect(input(page)).toHaveValue("kafka-topics --zookeeper localhost:2181 --list");

  await page.getByRole("button", { name: "Consume", exact: true }).click();
  await input(page).press("Enter");
  await page.getByRole("button", { name: "Ctrl-C" }).click();
  await prints(page, "Processed a total of");
  await page.getByRole("region", { name: "Console" }).getByRole("button", { name: "Close" }).click();
  await expect(input(page)).toHaveCount(0);
});

test("a click on Console before the app is there opens it, and Back leads to the start page", async ({ page }) => {
  const release = await holdWasm(page);
  await page.goto("./", { waitUntil: "domcontentloaded" });
  await unfold(page);
  await page.getByRole("link", { name: "Console" }).click();
  await expect(page.locator("#loading")).toBeVisible();
  release();
  await expect(input(page)).toBeFocused();
  await expect(page).toHaveURL(/scenario=empty-cluster/);
  await page.goBack();
  await expect(page.getByRole("link", { name: "Console" })).toBeVisible();
  await expect(input(page)).toBeHidden();
});
