// A fixture for Node's test runner: one `partitura serve` for all tests, and an empty cluster for each.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { after, beforeEach, test } from "node:test";
import { Kafka, logLevel, Partitioners } from "kafkajs";

const server = spawn(process.env.PARTITURA ?? "partitura", ["serve", "--port", "0"]);
const [ready] = await once(createInterface(server.stdout), "line");
const [, bootstrap, url, token] = ready.match(/^ready: bootstrap (\S+) page (\S+)\/#live(?:;token=(\S+))?/);
const headers = token ? { Authorization: `Bearer ${token}` } : {};

async function api(path, body) {
  const response = await fetch(`${url}/api/${path}`, {
    method: body ? "POST" : "GET",
    headers,
    body: JSON.stringify(body),
  });
  const answer = await response.json();
  assert.ok(response.ok, answer.error);
  return answer;
}

beforeEach(() => api("reset", {}));
after(() => server.kill());

test("billing reads each order", async (context) => {
  const kafka = new Kafka({ brokers: bootstrap.split(","), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const [consumer, billed] = [kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 100 }), []];
  context.after(() => Promise.all([producer.disconnect(), consumer.disconnect()]));
  await Promise.all([producer.connect(), consumer.connect()]);
  await producer.send({ topic: "orders", messages: [{ value: "order 1" }, { value: "order 2" }] });
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => billed.push(String(message.value)) });
  await api("wait", { for: "no-lag", group: "billing" });
  assert.deepEqual(billed, ["order 1", "order 2"]);
  assert.equal((await api("verdict")).never_fetched, 0);
});
