// 500 connections write with acks=all for ten minutes, under random faults. No acknowledged record may be lost, and the
// server's memory must stay level. Run: node benches/soak.mjs [PARTITURA] [SECONDS]. It reads the memory with `ps`.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

process.env.KAFKAJS_NO_PARTITIONER_WARNING = "1";
const { Kafka, logLevel } = createRequire(new URL("../tests/browser/", import.meta.url))("kafkajs");
const [program = "target/program/partitura", seconds = "600"] = process.argv.slice(2);
/** Each has a connection to each of the three brokers. */
const PRODUCERS = 167;
const FAULTS = ["crash:b?", "stop:b?", "pause:b?", "lose-disk:b?", "cut:b?:b,ctrl", "cut:b?:app", "lose-answer"];

const options = ["serve", "--port", "0", "--json", "--set", "log.retention.check.interval.ms=10000"];
const server = spawn(program, options, { stdio: ["ignore", "pipe", "inherit"] });
const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
const [, bootstrap, url] = (await lines.next()).value.match(/bootstrap (\S+) page (\S+?)\/#/);
const act = (action) => fetch(`${url}/api/actions`, { method: "POST", body: action });
const get = async (path) => (await fetch(`${url}/api/${path}`)).json();
const kafka = (clientId) =>
  new Kafka({ clientId, brokers: bootstrap.split(","), logLevel: logLevel.NOTHING, requestTimeout: 5000 });
const pick = (list) => list[Math.floor(Math.random() * list.length)];

// Retention keeps a minute of records. Without it, the memory has to grow.
const configEntries = [
  { name: "retention.ms", value: "60000" },
  { name: "segment.ms", value: "10000" },
];
await kafka("admin")
  .admin()
  .createTopics({ topics: [{ topic: "soak", numPartitions: 6, replicationFactor: 3, configEntries }] });

const end = Date.now() + Number(seconds) * 1000;
async function write(number) {
  const producer = kafka(`producer-${number}`).producer({ metadataMaxAge: 10_000 });
  await sleep(Math.random() * 2000);
  for (let sent = 0; Date.now() < end; sent++) {
    const messages = [0, 1, 2, 3, 4, 5].map((partition) => ({ partition, key: `${number}`, value: `${sent}-${partition}` }));
    await producer
      .connect()
      .then(() => producer.send({ topic: "soak", acks: -1, messages }))
      .catch(() => {});
    await sleep(2000);
  }
}
for (let number = 0; number < PRODUCERS; number++) write(number);

// One fault at a time: acks=all promises nothing if all replicas fail together.
let faults = 0;
while (Date.now() < end) {
  await sleep(5000);
  const megabytes = Number(execFileSync("ps", ["-o", "rss=", "-p", `${server.pid}`])) / 1000;
  const connections = process.getActiveResourcesInfo().filter((kind) => kind === "TCPSocketWrap").length;
  const fault = pick(FAULTS).replace("?", pick([1, 2, 3]));
  console.log(`${(await get("status")).now_ms / 1000} s: ${megabytes.toFixed(1)} MB, ${connections} connections, ${fault}`);
  await act(fault);
  faults++;
  await sleep(Math.random() * 15_000);
  do {
    await act("recover");
    await sleep(500);
  } while ((await get("status")).topics[0].partitions.some(({ isr }) => isr.length < 3));
  await act("elect-leaders:preferred:");
}
server.kill("SIGINT");
const { acknowledged, lost, stored_again } = JSON.parse((await lines.next()).value);
console.log(`${faults} faults: ${acknowledged} records acknowledged, ${lost} lost, ${stored_again} stored twice`);
process.exit(server.exitCode ?? (await once(server, "exit"))[0]);
