// The page of a running `partitura serve`, with kafkajs as the real client. Real clients need the real clock, so the
// tests wait for what they expect, and never for a time.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { test as base, expect } from "@playwright/test";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import { QUICK } from "./brokers.mjs";
import { paintedTexts, watchCanvases } from "./canvas.mjs";
import { dist } from "./server.mjs";
import { id } from "./support.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const TOKENS = ["--token", "teacher", "--read-only-token", "class"];

/** Starts a server on free ports. */
async function serve(...more) {
  const program = spawn("target/debug/partitura", ["serve", "--port", "0", "--page", dist, ...more], {
    cwd: root,
    stdio: ["ignore", "pipe", "pipe"],
  });
  let notices = "";
  program.stderr.on("data", (text) => (notices += text));
  const ended = once(program, "exit");
  const [line] = await once(createInterface(program.stdout), "line");
  const [, bootstrap, link, address, token] = line.match(/^ready: bootstrap (\S+) page ((\S+#live)(?:;token=(\S+))?)/);
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const api = (path, body) => fetch(new URL(`/api/${path}`, address), { method: body ? "POST" : "GET", headers, body });
  const stop = async () => {
    program.kill("SIGKILL");
    await ended;
  };
  return { bootstrap, link, address, api, port: new URL(address).port, notices: () => notices, stop };
}

const connect = (server, clientId) =>
  new Kafka({ clientId, brokers: server.bootstrap.split(","), logLevel: logLevel.NOTHING });

const test = base.extend({
  /** A server, with its page open. No exception may happen there. */
  server: async ({ page }, use) => {
    const server = await serve("--set", "num.partitions=3", ...QUICK, ...TOKENS);
    const exceptions = [];
    page.on("pageerror", (error) => exceptions.push(error.message));
    await page.addInitScript(watchCanvases);
    await page.goto(server.link);
    await use(server);
    await server.stop();
    expect(exceptions).toEqual([]);
  },

  /** A producer "shop" that has written the keys anna and ben, and a consumer "clerk" of the group "billing". */
  clients: async ({ server }, use) => {
    const producer = connect(server, "shop").producer({ createPartitioner: Partitioners.DefaultPartitioner });
    const consumer = connect(server, "clerk").consumer({ groupId: "billing", maxWaitTimeInMs: 200 });
    const message = (key) => ({ key, value: `order of ${key}`, headers: { source: "till" } });
    const send = (acks = -1) => producer.send({ topic: "sales", acks, messages: ["anna", "ben"].map(message) });
    await producer.connect();
    await send();
    await consumer.connect();
    await consumer.subscribe({ topic: "sales", fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });
    await send();
    await use({ send, disconnect: () => Promise.all([producer.disconnect(), consumer.disconnect()]) });
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
  },
});

const expectPainted = (page, text) => expect.poll(async () => (await paintedTexts(page)).join()).toContain(text);
const status = async (server) => (await server.api("status")).json();

/** Waits until the page has compared a digest from after this moment, and has found no difference. */
async function expectAgreement(page, server) {
  const { now_ms } = await status(server);
  const agreedMs = async () => Number(await id(page, "live").getAttribute("data-agreed-us")) / 1000;
  await expect.poll(agreedMs).toBeGreaterThan(now_ms);
  await expect(id(page, "live")).toHaveAttribute("data-state", "now");
}

test("real clients appear with their keys, and a click on a record shows what they wrote", async ({
  page,
  server,
  clients,
}) => {
  for (const name of ["sales", "shop", "billing", "clerk"]) await expectPainted(page, name);
  await id(page, "view-flow").click();
  await clients.send();
  for (const name of ["anna", "ben", "clerk"]) await expectPainted(page, name);
  await page.locator('.drawing-things [data-testid^="record-"]').first().dispatchEvent("click");
  await expect(id(page, "real-record")).toContainText(/order of (anna|ben).*Header source.*till/);
  await page.keyboard.press("Escape");
  await id(page, "view-log").click();
  await page
    .getByRole("button", { name: /^Offset \d+, ben/ })
    .first()
    .click();
  await expect(id(page, "real-record")).toContainText("order of ben");
  await expectAgreement(page, server);
});

test("a click crashes a broker of the server, and the picture can go back while the server goes on", async ({
  page,
  server,
  clients,
}) => {
  await id(page, "view-brokers").click();
  await expectPainted(page, "clerk");
  await clients.disconnect();
  await id(page, "broker-B2").click({ position: { x: 40, y: 20 } });
  await expect(page.getByRole("menuitem", { name: /^Lose an answer/ })).toBeVisible();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(id(page, "broker-B2")).toHaveAccessibleName(/crashed/);
  expect((await status(server)).brokers[1].state).toBe("crashed");

  await id(page, "restart").click();
  await expect(id(page, "live")).toHaveAttribute("data-state", "past");
  await id(page, "live-now").click();
  await expect(id(page, "broker-B2")).toHaveAccessibleName(/crashed/);
  await expectAgreement(page, server);
  expect(page.url()).toBe(server.address);
});

test("the result names a lost record, with its value and its cause", async ({ page, server, clients }) => {
  await server.api("actions", "leader:isolate");
  await clients.send(1);
  const lost = id(page, "verdict-rows-lost").getByRole("listitem").first();
  await lost.getByTitle("Show its value").click();
  await expect(id(page, "real-record")).toContainText(/order of (anna|ben)/);
  await page.keyboard.press("Escape");
  const verdict = await (await server.api("verdict")).json();
  await expect(id(page, "verdict-lost")).toHaveAttribute("data-value", String(verdict.lost));
  await expect(id(page, "verdict-clients")).toContainText("shopwrote 6 records");
  await id(lost, "verdict-why").click();
  await expect(id(page, "why")).toContainText(/fenced broker.*You cut the network/);
  await server.api("actions", "recover");
  await expectAgreement(page, server);
});

test("the page waits for the first topic, says when the server is gone, and follows the next one", async ({
  page,
  server,
}) => {
  await expect(id(page, "live-waiting")).toContainText(`bootstrap.servers=${server.bootstrap}`);
  await server.stop();
  await expect(id(page, "live")).toContainText("The server does not answer");
  // That one has other tokens, and needs none on this machine.
  const next = await serve("--http-port", server.port);
  try {
    await expect(id(page, "live-waiting")).toContainText(`bootstrap.servers=${next.bootstrap}`);
    await expectAgreement(page, next);
  } finally {
    await next.stop();
  }
});

test("the printed read-only link shows the run and changes nothing", async ({ page, server, clients }) => {
  const printed = /^Read-only link.*: (\S+)\n/m;
  await expect.poll(server.notices).toMatch(printed);
  const [, link] = server.notices().match(printed);
  // The tab has had the full token before.
  await expect(page).toHaveURL(server.address);
  await page.goto(link);
  await expect(id(page, "live")).toContainText("Read-only");
  await expectAgreement(page, server);
  await id(page, "view-brokers").click();
  await expectPainted(page, "clerk");
  await clients.disconnect();
  await id(page, "broker-B2").click({ position: { x: 40, y: 20 } });
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(page.getByText("This link is read-only.")).toBeVisible();
  expect((await status(server)).brokers[1].state).toBe("running");
  expect(page.url()).toBe(link);
});

test.describe(() => {
  // A route does not see what passes through a service worker.
  test.use({ serviceWorkers: "block" });

  test("the page asks for a token, and keeps the full one out of sight", async ({ page, server }) => {
    await expect(page).toHaveURL(server.address);
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
    await expect(id(page, "live")).toContainText("This page needs a token. Open the whole link");
    await page.goto(`${server.address};token=teacher`);
    await expectAgreement(page, server);
    expect(page.url()).toBe(server.address);

    // The same holds in a page that starts with the link, and after a reload.
    await page.evaluate(() => sessionStorage.clear());
    await page.goto("about:blank");
    await page.goto(`${server.address};token=teacher`);
    await expectAgreement(page, server);
    expect(page.url()).toBe(server.address);
    await page.reload();
    await expectAgreement(page, server);
    expect(await page.content()).not.toContain("token=teacher");
  });

  test("the picture ends when the journal is too large for the page, and says so", async ({ page, server }) => {
    await expectAgreement(page, server);
    // The start of one entry, so that the page has nothing to play.
    const body = Buffer.alloc(50_000_000);
    body.writeUInt32LE(body.length);
    await page.route("**/api/journal*", async (route) => route.fulfill({ response: await route.fetch(), body }), {
      times: 1,
    });
    await expect(id(page, "live")).toContainText("The picture ends here: the journal has more than 50 MB.");
    await expect(id(page, "live")).toHaveAttribute("data-state", "broken");
  });
});
