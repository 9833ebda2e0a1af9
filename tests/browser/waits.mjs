// Times each feature on the page and in the command line, with a small and a large input, and prints one table.
// `cargo xtask bench waits` runs this file:
//
//   node waits.mjs [--other DIST] [--only PATTERN] [--rounds N]
//
// The build in DIST is measured in turns with this one. So is its program, if its checkout has built one.

import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { chromium } from "@playwright/test";
import { launchOptions } from "./chromium.mjs";
import { firstVisit } from "./first-visit.mjs";
import { lastStep, randomJumps } from "./jumps.mjs";
import { describedPartitions, keyRows, lateStep, tenMinutes } from "./scenes.mjs";
import { dist, serve } from "./server.mjs";
import { answerTime, exportTime, keysTime, median, pasteTime, seekTime } from "./speed.mjs";
import { CONTROLS, controlTimes, fixesTime, LARGE, STAGE } from "./stage-speed.mjs";
import { designTimes, handIns, incidentTimes, markingTimes } from "./verdict.mjs";

const project = fileURLToPath(new URL("../..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "partitura-"));
const file = (name, text) => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
const design = (path) => [path.split("/")[0], join(project, "crates/learn/judge/tests/designs", `${path}.toml`)];

const DESIGNS = {
  "`comments`, failing": design("comments/fail-1-no-key"),
  "`payments`, passing": design("payments/pass-new-protocol"),
  "`ad-clicks`, exactly once": design("ad-clicks/pass-count-exactly-once"),
};
const KEYS = { "1,000 rows": file("few.csv", keyRows(1e3)), "a million rows": file("many.csv", keyRows(1e6)) };
const CLUSTERS = { "200 partitions": describedPartitions(200), "20,000 partitions": describedPartitions(20_000) };
const CLASSES = { "3 designs": handIns(3), "30 designs": handIns(30) };
const RUNS = {
  "300 records": "#v1;scenario=empty-cluster;rate=5",
  "60,000 records": "#v1;scenario=empty-cluster;rate=1000;processing.ms=0",
};
const STAGES = { "at first": STAGE, "12 partitions, after 5 min": LARGE };

/** Returns a row for each input. `measure` returns the milliseconds for each of the `waits`. */
const rowsOf = (where, waits, inputs, measure) =>
  Object.entries(inputs).map(([size, input]) => ({ where, waits, size, time: (build) => measure(build, input) }));
const onPage = (waits, inputs, measure) =>
  rowsOf("page", waits, inputs, ({ url }, input) => measure(browser, url, input));
const inProgram = (wait, inputs, toArguments) =>
  rowsOf("command", [wait], inputs, ({ program }, input) => {
    if (!existsSync(program)) return [Number.NaN];
    const began = performance.now();
    try {
      execFileSync(program, toArguments(input), { cwd: project, stdio: "ignore" });
    } catch (error) {
      // A design that fails its challenge is a result, too.
      if (error.status !== 1) throw error;
    }
    return [performance.now() - began];
  });

const ROWS = [
  ...onPage(
    ["first visit: its text", "first visit: it plays"],
    { "1.6 Mbit/s, 150 ms": 1, "the same, CPU ÷ 4": 4 },
    firstVisit,
  ),
  ...onPage(["opening a step, CPU ÷ 4"], { first: "#v1;scenario=salting", "last of *Salting*": lateStep }, seekTime),
  ...onPage(["an answer, CPU ÷ 4"], { "two more consumers": null }, answerTime),
  ...onPage(["a jump"], { "to the last step of *Salting*": null }, lastStep),
  ...onPage(["a jump, median", "a jump, p95"], { "ten minutes": null }, randomJumps),
  ...onPage(
    CONTROLS.map(({ name }) => `stage: ${name}, CPU ÷ 4`),
    STAGES,
    controlTimes,
  ),
  ...onPage(["the table of fixes"], STAGES, fixesTime),
  ...onPage(["testing a design", "testing a design: longest frame"], DESIGNS, designTimes),
  ...onPage(["an incident", "an incident: longest frame"], { "the worst of five": null }, incidentTimes),
  ...onPage(["marking", "marking: longest frame"], CLASSES, markingTimes),
  ...onPage(["reading keys"], KEYS, keysTime),
  ...onPage(["importing a cluster"], CLUSTERS, pasteTime),
  ...onPage(["metrics as CSV"], RUNS, exportTime),

  ...inProgram("`run`", { ...RUNS, "ten minutes": `${tenMinutes};at=600` }, (link) => ["run", link]),
  ...inProgram("`check`", { "`broker-dies`": "broker-dies", "`alerts`": "alerts" }, (lesson) => ["check", lesson]),
  ...inProgram("`picture`", { "step 1": "1", "step 5": "5" }, (step) => ["picture", "salting", "--step", step]),
  ...inProgram("`challenge`", DESIGNS, (both) => ["challenge", ...both]),
  ...inProgram("`mark`", CLASSES, (links) => ["mark", file("class.txt", links)]),
  ...inProgram("`keys`", KEYS, (path) => ["keys", path]),
  ...inProgram("`import`", CLUSTERS, (text) => ["import", file("cluster.txt", text)]),
  ...inProgram("`size`", { "50,000 a second": "50000" }, (rate) => ["size", "--rate", rate]),
  ...inProgram("`export`", { shop: "examples/shop.toml" }, (path) => ["export", path, "--force", "--to", folder]),
  ...inProgram("`console`", { "1 topic": 1, "10 topics": 10 }, (count) => [
    "console",
    "-c",
    `for n in $(seq ${count}); do kafka-topics --bootstrap-server localhost:9092 --create --topic t$n; done`,
  ]),
];

const text = { type: "string" };
const { other, only = "", rounds = 3 } = parseArgs({ options: { other: text, only: text, rounds: text } }).values;
const browser = await chromium.launch(launchOptions);
const builds = [];
for (const root of other ? [dist, resolve(other)] : [dist]) {
  builds.push({ ...(await serve({ root, gzip: true })), program: join(root, "../target/program/partitura") });
}

const printRow = (cells) => console.log(`| ${cells.join(" | ")} |`);
const head = ["Wait", "Where", "Input", "ms", ...(other ? ["ms of the other", "Ratio"] : [])];
printRow(head);
printRow(head.map(() => "---"));
for (const { where, waits, size, time } of ROWS) {
  if (!new RegExp(only).test(`${waits} ${where} ${size}`)) continue;
  const results = builds.map(() => []);
  for (let round = 0; round < Number(rounds); round++) {
    for (const [index, build] of builds.entries()) results[index].push(await time(build));
  }
  for (const [index, wait] of waits.entries()) {
    const [own, others] = results.map((all) => median(all.map((times) => times[index])));
    printRow([wait, where, size, own.toFixed(0), ...(other ? [others.toFixed(0), (own / others).toFixed(2)] : [])]);
  }
}
await browser.close();
await Promise.all(builds.map((build) => build.stop()));
rmSync(folder, { recursive: true });
