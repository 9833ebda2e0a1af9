// `partitura serve` with a real client, kafkajs. These tests open no page.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { connect } from "node:net";
import { expect } from "@playwright/test";
import kafkajs from "kafkajs";
import { program, QUICK, test } from "./brokers.mjs";

const topic = "orders";
const numbers = (from, to) => Array.from({ length: to - from }, (_, index) => String(from + index));
const values = (member) => member.read.map((message) => String(message.value));
const leader = async (server) => (await server.get("status")).topics.find((t) => t.name === topic).partitions[0].leader;

/** Sends each value in a request of its own. kafkajs gives a retry a new timestamp. */
async function write(producer, list, acks = -1) {
  for (const value of list) {
    await producer.send({ topic, acks, messages: [{ key: `key-${value}`, value }] });
  }
}

test("keys, values, headers, timestamps and a tombstone come back byte for byte", async ({ serve }) => {
  const server = await serve();
  const producer = await server.producer();
  const allBytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  const timestamp = String(Date.now() - 1234);
  const messages = [
    { key: allBytes, value: allBytes, headers: { twice: [allBytes, Buffer.from("b")] }, timestamp },
    { key: null, value: Buffer.alloc(0), headers: {}, timestamp },
    { key: Buffer.from("gone"), value: null, headers: { größe: Buffer.from("1") }, timestamp },
  ];
  await producer.send({ topic, messages });
  await producer.send({ topic, messages, compression: kafkajs.CompressionTypes.GZIP });
  const member = await server.member(topic, "readers");
  await expect.poll(() => member.read.length).toBe(6);
  const read = member.read.map(({ key, value, headers, timestamp }) => ({ key, value, headers, timestamp }));
  expect(read).toEqual([...messages, ...messages]);
  expect(member.read.map((message) => message.offset)).toEqual(numbers(0, 6));
});

test("a group shares the partitions, and one member goes on where the other has left", async ({ serve }) => {
  const server = await serve();
  const admin = await server.connect(server.kafka.admin());
  await admin.createTopics({ topics: [{ topic, numPartitions: 4, replicationFactor: 3 }] });
  const [one, two] = await Promise.all([server.member(topic, "billing"), server.member(topic, "billing")]);
  await expect.poll(() => [one.partitions.length, two.partitions.length]).toEqual([2, 2]);
  const producer = await server.producer();
  const committed = async () => {
    const [{ partitions }] = await admin.fetchOffsets({ groupId: "billing", topics: [topic] });
    return partitions.reduce((sum, { offset }) => sum + Math.max(0, Number(offset)), 0);
  };
  await write(producer, numbers(0, 20));
  await expect.poll(committed).toBe(20);
  expect(Math.min(one.read.length, two.read.length)).toBeGreaterThan(0);
  await two.consumer.disconnect();
  await write(producer, numbers(20, 40));
  await expect.poll(committed).toBe(40);
  expect([...values(one), ...values(two)].sort((a, b) => a - b)).toEqual(numbers(0, 40));
});

test("only a reader of uncommitted records sees an aborted transaction", async ({ serve }) => {
  const server = await serve();
  const producer = await server.producer({ transactionalId: "till", idempotent: true, maxInFlightRequests: 1 });
  for (const [value, end] of Object.entries({ first: "commit", second: "abort", third: "commit" })) {
    const transaction = await producer.transaction();
    await write(transaction, [value]);
    await transaction[end]();
  }
  const careful = await server.member(topic, "careful");
  const hasty = await server.member(topic, "hasty", { readUncommitted: true });
  await expect.poll(() => values(careful)).toEqual(["first", "third"]);
  await expect.poll(() => values(hasty)).toEqual(["first", "second", "third"]);
});

test("with acks=all a leader's crash loses nothing, and the journal replays to the same digest", async ({ serve }) => {
  const journal = test.info().outputPath("crash.journal");
  const server = await serve(...QUICK, "--journal", journal);
  const producer = await server.producer();
  await write(producer, numbers(0, 10));
  const before = await leader(server);
  await server.act("leader:crash");
  await write(producer, numbers(10, 20));
  expect(await leader(server)).not.toBe(before);
  const member = await server.member(topic, "readers");
  await expect.poll(() => values(member)).toEqual(numbers(0, 20));
  const { status, verdict } = await server.stop();
  expect(verdict).toMatchObject({ acknowledged: 20, lost: 0, stored_again: 0, never_fetched: 0 });
  expect(status).toBe(0);
  expect(execFileSync(program, ["run", journal], { encoding: "utf8" })).toMatch(
    new RegExp(`digest +${verdict.digest}`),
  );
});

test("after a lost answer the record is stored again", async ({ serve }) => {
  const server = await serve();
  const producer = await server.producer();
  await write(producer, ["0"]);
  await server.act("lose-answer");
  await write(producer, ["1", "2"]);
  const member = await server.member(topic, "readers");
  await expect.poll(() => values(member)).toEqual(["0", "1", "1", "2"]);
  const { status, verdict } = await server.stop();
  expect(verdict).toMatchObject({ lost: 0, stored_again: 1, records_stored_again: [{ key: "key-1", offset: 2 }] });
  expect(status).toBe(0);
});

test("with acks=1 an isolated leader loses what it has acknowledged, and the status is 1", async ({ serve }) => {
  const server = await serve(...QUICK);
  const producer = await server.producer();
  await write(producer, ["kept"]);
  await server.act("leader:isolate");
  // kafkajs still knows the old leader, which takes these however late they come.
  await write(producer, numbers(0, 3), 1);
  await expect.poll(async () => (await server.get("verdict")).lost).toBe(3);
  const { status, verdict } = await server.stop();
  expect(verdict).toMatchObject({ acknowledged: 4, lost: 3 });
  expect(verdict.lost_records.map((record) => record.key)).toEqual(["key-0", "key-1", "key-2"]);
  expect(status).toBe(1);
});

test("an answer to a client that has hung up is no acknowledgement", async ({ serve }) => {
  const server = await serve();
  const impatient = new kafkajs.Kafka({ clientId: "test", brokers: server.brokers, logLevel: 0, requestTimeout: 3000 });
  await write(await server.producer(), ["first"]);
  const producer = await server.connect(impatient.producer({ retry: { retries: 0 } }));
  await write(producer, ["second"]);
  await server.act(`cut:b${await leader(server)}:app`);
  // These are more than the server reads without an answer.
  await Promise.allSettled(numbers(0, 100).map((value) => write(producer, [value], 1)));
  await producer.disconnect();
  await expect.poll(async () => (await server.get("verdict")).clients[0].sent).toBe(102);
  await server.act("heal");
  expect((await server.stop()).verdict).toMatchObject({ acknowledged: 2, lost: 0 });
});

test("SIGTERM reaches the command, and the verdict has a line of its own", async ({ start }) => {
  const script = `process.on("SIGTERM", () => process.stdout.write("cleaned up", () => process.exit(0)));
    setInterval(() => {}, 1000); console.log("waiting");`;
  const server = await start("--port", "0", "--", process.execPath, "-e", script).ready();
  await expect.poll(() => server.output).toContain("waiting");
  server.process.kill("SIGTERM");
  expect(await server.ended).toMatchObject({ verdict: { lost: 0 } });
  expect(server.output).toContain("cleaned up\n");
});

test("a server that cannot start leaves its files alone", async ({ serve, start }) => {
  const [journal, verdict] = ["run.journal", "verdict.json"].map((name) => test.info().outputPath(name));
  writeFileSync(verdict, "earlier");
  const first = await serve("--journal", journal);
  expect((await start("--port", first.brokers[0].split(":")[1], "--verdict", verdict).ended).status).toBe(2);
  expect(readFileSync(verdict, "utf8")).toBe("earlier");
  expect((await start("--port", "0", "--journal", journal).ended).errors).toContain("in use by another server");
});

test("each error of the API is JSON", async ({ serve }) => {
  const server = await serve();
  for (const path of ["nothing", "actions", "records/x/y", "records/0/0", "journal?from=x"]) {
    expect(await server.get(path)).toEqual({ error: expect.stringMatching(/./) });
  }
});

test("a command gets the addresses and the token, and its status is the server's", async ({ start }) => {
  const script = `const { KAFKA_BOOTSTRAP_SERVERS, PARTITURA_URL, PARTITURA_TOKEN } = process.env;
    console.log("given", KAFKA_BOOTSTRAP_SERVERS, PARTITURA_URL, PARTITURA_TOKEN);
    process.exitCode = Number(process.argv[1]);`;
  const run = (status) => start("--port", "0", "--token", "t1", "--", process.execPath, "-e", script, status).ready();
  const server = await run("0");
  const { status, output } = await server.ended;
  expect(output).toContain(`given ${server.brokers.join(",")} ${server.url} t1\n`);
  expect(status).toBe(0);
  expect((await (await run("7")).ended).status).toBe(7);
});

test("another web page can neither read nor cause a fault", async ({ serve }) => {
  const server = await serve();
  const statusWith = async (path, headers) => {
    const [answer] = await once(get(`${server.url}/api/${path}`, { headers, agent: false }), "response");
    return answer.resume().statusCode;
  };
  for (const path of ["status", "verdict", "journal?from=0"]) {
    expect(await statusWith(path, { origin: server.url })).toBe(200);
    expect(await statusWith(path, { origin: "https://example.org" })).toBe(403);
    expect(await statusWith(path, { host: `example.org:${new URL(server.url).port}` })).toBe(403);
  }
  const { brokers } = await server.get("status");
  const request = { method: "POST", body: "crash:b1", headers: { origin: "https://example.org" } };
  expect((await fetch(`${server.url}/api/actions`, request)).status).toBe(403);
  expect((await server.get("status")).brokers).toEqual(brokers);
});

test("a port in use ends the second server with a message, and Ctrl+C frees it", async ({ serve, start }) => {
  const first = await serve();
  const port = first.brokers[0].split(":")[1];
  const second = await start("--port", port, "--http-port", "0").ended;
  expect(second.errors).toMatch(new RegExp(`${port}.*in use`));
  expect(second.status).toBeGreaterThan(0);
  expect(await first.stop()).toMatchObject({ status: 0, verdict: { acknowledged: 0, lost: 0 } });
  const [error] = await once(connect(Number(port), "127.0.0.1"), "error");
  expect(error.code).toBe("ECONNREFUSED");
});
