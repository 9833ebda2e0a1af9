// The dialog "Import a cluster". `crates/tools/import/tests` has the tests of what it reads and answers.

import { readFileSync } from "node:fs";
import { arrive, expect, expectAccessibleEverywhere, id, test, unfold, visit } from "./support.mjs";

const DESCRIBE = readFileSync(
  new URL("../../crates/tools/import/tests/outputs/broker-down.txt", import.meta.url),
  "utf8",
);
const COMPOSE = "services:\n  kafka:\n    environment:\n      PASSWORD: not-a-real-password\n";

const dialog = (page) => page.getByRole("dialog", { name: "Import a cluster" });

const paste = (page, text) =>
  page.getByLabel("Paste here").evaluate((box, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

test("a pasted topic opens in the simulator, and going back returns to the report", async ({ page }) => {
  await visit(page);
  await unfold(page);
  await page.getByRole("button", { name: "Import a cluster" }).click();
  await expect(page.getByLabel("Paste here")).toBeFocused();
  await paste(page, DESCRIBE);
  await expect(id(page, "import-now")).toContainText("1 partition is offline. audit: P2");
  await expect(id(page, "import-failures")).toContainText("assumed to be down already");
  await expectAccessibleEverywhere(page);

  await dialog(page).getByLabel("Topic").selectOption("orders");
  await page.getByRole("button", { name: "Open in the simulator" }).click();
  await expect(dialog(page)).toBeHidden();
  await arrive(page);
  await expect(page.getByText("This is your topic, with its real placement.")).toBeVisible();

  await page.goBack();
  await expect(id(page, "import-now")).toContainText("audit: P2");
});

test("a dropped file of another kind is refused with the command, and is not shown", async ({ page }) => {
  await visit(page);
  await page.locator("body").evaluate((body, text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "compose.yaml"));
    body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, COMPOSE);
  await expect(dialog(page).getByRole("alert")).toContainText("This is not the output of kafka-topics --describe");
  await expect(dialog(page).locator("pre")).toContainText("--describe");
  await expect(dialog(page)).not.toContainText("not-a-real-password");
});
