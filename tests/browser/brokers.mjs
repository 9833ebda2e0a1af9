// Starts `partitura serve` for a test, and connects kafkajs to it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { test as base, expect } from "@playwright/test";
import { Kafka, logLevel, Partitioners } from "kafkajs";

const root = fileURLToPath(new URL("../..", import.meta.url));
export const program = resolve(root, process.env.PARTITURA ?? "target/debug/partitura");

/** With these, a dead leader is replaced after two seconds instead of nine. */
export const QUICK = ["--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=400"];

/** One process of `partitura serve`. `ended` gives its status, its output, and the verdict if it has printed one. */
class Server {
  constructor(args) {
    this.process = spawn(program, ["serve", "--json", ...args], { cwd: root });
    this.output = "";
    this.errors = "";
    this.clients = [];
    this.process.stdout.on("data", (text) => (this.output += text));
    this.process.stderr.on("data", (text) => (this.errors += text));
    this.ended = once(this.process, "close").then(([status]) => {
      const last = this.output.trimEnd().split("\n").at(-1);
      return { status, output: this.output, errors: this.errors, verdict: last.startsWith("{") && JSON.parse(last) };
    });
  }

  async ready() {
    const line = /^ready: bootstrap (\S+) page (http:\/\/[^/]+)/m;
    await expect.poll(() => this.output + this.errors, { intervals: [20] }).toMatch(line);
    const [, bootstrap, url] = this.output.match(line);
    this.url = url;
    this.brokers = bootstrap.split(",");
    const retry = { initialRetryTime: 50, maxRetryTime: 500, retries: 100 };
    this.kafka = new Kafka({ clientId: "test", brokers: this.brokers, logLevel: logLevel.NOTHING, retry });
    return this;
  }

  async connect(client) {
    this.clients.push(client);
    await client.connect();
    return client;
  }

  producer(options) {
    return this.connect(this.kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...options }));
  }

  /** A member of a group. Its list `read` grows, and `partitions` is its share of the topic. */
  async member(topic, groupId, options) {
    const settings = { groupId, maxWaitTimeInMs: 100, heartbeatInterval: 200, ...options };
    const consumer = await this.connect(this.kafka.consumer(settings));
    const member = { consumer, read: [], partitions: [] };
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
      member.partitions = payload.memberAssignment[topic] ?? [];
    });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void member.read.push(message) });
    return member;
  }

  async get(path) {
    return (await fetch(`${this.url}/api/${path}`)).json();
  }

  async act(action) {
    const answer = await fetch(`${this.url}/api/actions`, { method: "POST", body: action });
    expect(answer.status, await answer.text()).toBe(200);
  }

  /** Disconnects the clients, and presses Ctrl+C. */
  async stop() {
    await Promise.all(this.clients.splice(0).map((client) => client.disconnect()));
    this.process.kill("SIGINT");
    return this.ended;
  }
}

/** `start(...words)` starts a server with those arguments. `serve(...words)` takes free ports, and waits for it. */
export const test = base.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from this pattern which fixtures are needed.
  start: async ({}, use) => {
    const servers = [];
    await use((...args) => {
      servers.push(new Server(args));
      return servers.at(-1);
    });
    await Promise.all(servers.map((server) => server.stop()));
  },
  serve: ({ start }, use) => use((...args) => start("--port", "0", ...args).ready()),
});
