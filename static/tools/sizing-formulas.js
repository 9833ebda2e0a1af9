// The arithmetic of "How big a cluster?". It knows nothing of the page. `docs/handbook/sizing.md` explains each formula.

/** The inputs that a run does not have. */
export const ASSUMED = {
  peakToAverage: 2,
  compression: 1,
  headroomPercent: 50,
  networkMBs: 1250,
  diskMBs: 250,
  diskTB: 8,
  partitionMBs: 10,
  copiesPerBroker: 4000,
  pricePerGB: 0.08,
};

const rounded = (value, digits) => Number(value.toPrecision(digits));
// 0.1 × 30 is a little more than 3 in floating point. That must not cost a consumer.
const up = (value) => Math.max(1, Math.ceil(rounded(value, 12)));
const largest = (needs) => Object.entries(needs).reduce((most, need) => (need[1] > most[1] ? need : most));

export const number = (value) =>
  (value < 1000 ? rounded(value, 4) : Math.round(value))
    .toLocaleString("en", { maximumFractionDigits: 12 })
    .replaceAll(",", "\u202f");
export const count = (value, thing) => `${number(value)} ${thing}${value === 1 ? "" : "s"}`;
export const money = (dollars) =>
  dollars && dollars < 0.01 ? "under $0.01" : `$${dollars < 100 ? dollars.toFixed(2) : number(Math.round(dollars))}`;

export function bytes(value) {
  const power = Math.min(5, Math.max(0, Math.floor(Math.log10(rounded(value, 4)) / 3)));
  return `${number(value / 1000 ** power)} ${["B", "kB", "MB", "GB", "TB", "PB"][power]}`;
}

const speed = (value) => `${bytes(value)}/s`;

/** A consumer reads whole partitions. So 16 partitions overload one of 15 consumers that are just enough. */
function shareOut(partitions, leastConsumers) {
  const each = Math.min(partitions, Math.max(1, Math.floor(rounded(partitions / leastConsumers, 12))));
  return { each, consumers: up(partitions / each) };
}

/** The size of the cluster, in bytes and seconds. `round` is applied to each figure on the way. */
export function size(given, day = 86_400, round = (value) => value) {
  const { rate, copies, groups } = given;
  const usable = 1 - given.headroomPercent / 100;
  const writes = round((rate * given.recordBytes) / given.compression);
  const networkIn = round(writes * copies);
  const networkOut = round(writes * (copies - 1 + groups));
  const daily = round((writes / given.peakToAverage) * day);
  const disk = round((daily * given.days * copies) / usable);
  const cost = round((disk / 1e9) * given.pricePerGB);
  const byWork = round((rate * given.workMs) / 1000 / usable);
  const byBytes = round(writes / (given.partitionMBs * 1e6 * usable));

  /** How many brokers each resource fills, if each partition has `kept` copies. */
  const fills = (kept) => ({
    // With at least one group, no less goes out than comes in.
    network: (writes * (kept - 1 + groups)) / (given.networkMBs * 1e6 * usable),
    "disk speed": (writes * kept) / (given.diskMBs * 1e6 * usable),
    "disk space": (disk * kept) / copies / (given.diskTB * 1e12),
    "partition limit": (up(Math.max(byWork, byBytes)) * kept) / given.copiesPerBroker,
  });
  const needs = fills(copies);
  const [limit, filled] = largest(needs);
  // With one copy, a spare broker has nothing that it could take over.
  const spare = copies > 1 ? 1 : 0;
  const [brokersSetBy, brokers] = largest({ copies, [limit]: up(filled) + spare });
  const [partitionsSetBy, partitions] = largest({ consumers: up(byWork), writes: up(byBytes), brokers });
  const isOneEnough = up(largest(fills(1))[1]) === 1;
  const traffic = { writes, networkIn, networkOut, daily, disk, cost };
  const ofBrokers = { needs, limit, filled, spare, brokers, brokersSetBy, isOneEnough };
  return {
    given,
    usable,
    ...traffic,
    ...ofBrokers,
    byWork,
    byBytes,
    partitions,
    partitionsSetBy,
    ...shareOut(partitions, byWork),
  };
}

/** The same with numbers for mental arithmetic: inputs have one digit, results two, and a day has 100 000 seconds. */
export function roughSize(given) {
  const rough = ["rate", "recordBytes", "workMs", "days"].map((name) => [name, rounded(given[name], 1)]);
  return size({ ...given, ...Object.fromEntries(rough) }, 100_000, (value) => rounded(value, 2));
}

export function verdict({ isOneEnough, brokers, limit, spare }) {
  const load = isOneEnough
    ? "One broker would carry this load."
    : `One broker is not enough. The ${limit} is the tightest limit.`;
  if (!spare) return `${load} With one copy, a failed broker takes its partitions offline.`;
  return isOneEnough
    ? `${load} You need ${brokers} for failures, not for power.`
    : `${load} With ${number(brokers)} brokers, one can fail.`;
}

/** How each of the `needs` is calculated. */
function needsInNumbers({ given, usable, networkIn, networkOut, disk, byWork, byBytes }) {
  const over = (traffic, MBs) => `${speed(traffic)} ÷ (${number(MBs)} MB/s × ${number(usable)})`;
  return {
    network: over(networkOut, given.networkMBs),
    "disk speed": over(networkIn, given.diskMBs),
    "disk space": `${bytes(disk)} ÷ ${number(given.diskTB)} TB`,
    "partition limit": `${number(up(Math.max(byWork, byBytes)))} × ${given.copies} ÷ ${number(given.copiesPerBroker)}`,
  };
}

/** Each result: its name, its value, its formula in words, the formula with numbers, and a remark. */
export function formulas(sized) {
  const { given, writes, needs, partitions, brokers, disk, spare } = sized;
  const { rate, copies, groups, days } = given;
  const usable = number(sized.usable);
  const need = (name, words) => [
    `Brokers for ${name}`,
    number(rounded(needs[name], 3)),
    words,
    needsInNumbers(sized)[name],
  ];
  return [
    ["Usable share", usable, "1 − headroom", `1 − ${number(given.headroomPercent)} %`],
    [
      "Writes",
      speed(writes),
      "records per second × size ÷ compression",
      `${number(rate)} × ${bytes(given.recordBytes)} ÷ ${number(given.compression)}`,
    ],
    ["Network in", speed(sized.networkIn), "writes × copies", `${speed(writes)} × ${copies}`],
    [
      "Network out",
      speed(sized.networkOut),
      "writes × (copies − 1 + groups)",
      `${speed(writes)} × (${copies} − 1 + ${groups})`,
    ],
    [
      "Disk",
      bytes(disk),
      "writes ÷ peak to average × retention × copies ÷ usable",
      `${speed(writes)} ÷ ${number(given.peakToAverage)} × ${number(days)} × ${number(86_400)} s × ${copies} ÷ ${usable}`,
    ],
    [
      "Cost of retention",
      `${money(sized.cost)} a month`,
      "disk × price",
      `${number(disk / 1e9)} GB × $${number(given.pricePerGB)}`,
      "This is for disks only, without machines and traffic.",
    ],
    [
      "Partitions for consumers",
      number(sized.byWork),
      "records per second × time per record ÷ usable",
      `${number(rate)} × ${number(given.workMs / 1000)} s ÷ ${usable}`,
    ],
    [
      "Partitions for writes",
      number(sized.byBytes),
      "writes ÷ (speed of a partition × usable)",
      `${speed(writes)} ÷ (${number(given.partitionMBs)} MB/s × ${usable})`,
    ],
    need("network", "network out ÷ (network × usable)"),
    need("disk speed", "network in ÷ (disk speed × usable)"),
    need("disk space", "disk ÷ disk of a broker"),
    need("partition limit", "partitions needed × copies ÷ limit"),
    [
      "Brokers",
      number(brokers),
      `the largest need, rounded up${spare ? ", + 1 that is down" : ""}; at least the copies`,
      `max(${number(up(sized.filled))} + ${spare}, ${copies})`,
    ],
    [
      "Partitions",
      number(partitions),
      "the most of: for consumers, for writes, one per broker",
      `max(${[up(sized.byWork), up(sized.byBytes), brokers].map(number).join(", ")})`,
    ],
    [
      "Consumers per group",
      number(sized.consumers),
      "partitions ÷ whole partitions that one can handle",
      `${number(partitions)} ÷ ${number(sized.each)}, rounded up`,
    ],
  ];
}

/** The steps of a `roughSize`: what to write, and what to say. */
export function whiteboard(rough) {
  const { given, writes, daily, disk, brokers, partitions } = rough;
  const { rate, copies, groups, days, compression, peakToAverage } = given;
  const room = number(rounded(1 / rough.usable, 2));
  const divided = (by) => (by === 1 ? "" : ` ÷ ${number(by)}`);
  const tightest = needsInNumbers(rough)[rough.limit];
  return [
    [
      `${number(rate)}/s × ${bytes(given.recordBytes)}${divided(compression)} ≈ ${speed(writes)}`,
      `At peak we write about ${speed(writes)}.`,
    ],
    [
      `× ${copies} ≈ ${speed(rough.networkIn)} in; × ${copies - 1 + groups} ≈ ${speed(rough.networkOut)} out`,
      "Each copy comes in once. Each follower and each group reads it all.",
    ],
    [
      `${speed(writes)}${divided(peakToAverage)} × ${number(1e5)} s ≈ ${bytes(daily)}`,
      `A day has about ${number(1e5)} seconds. So an average day brings ${bytes(daily)}.`,
    ],
    [
      `${bytes(daily)} × ${number(days)} × ${copies} × ${room} ≈ ${bytes(disk)}`,
      `I multiply by the days, by the copies, and by ${room} for headroom. The disks cost ${money(rough.cost)} a month.`,
    ],
    [`${tightest} ≈ ${number(rounded(rough.filled, 2))} → ${count(brokers, "broker")}`, verdict(rough)],
    [
      `${number(rate)}/s × ${number(given.workMs)} ms × ${room} ≈ ${number(rough.byWork)}`,
      `The work needs at least ${count(up(rough.byWork), "consumer")}, and each needs a partition.`,
    ],
    [
      `${speed(writes)} ÷ ${number(given.partitionMBs)} MB/s × ${room} ≈ ${number(rough.byBytes)}`,
      `The writes need ${count(up(rough.byBytes), "partition")}. Each broker should lead one, too. I take the largest number: ${number(partitions)}.`,
    ],
  ];
}

/** The largest run. The counts are those of `crates/engine/src/base/limits.rs`. The two speeds keep a run light for a browser. */
const PLAYABLE = { brokers: 12, partitions: 128, consumers: 64, rate: 20_000, writes: 50e6 };

/** The settings of a run with one group, `factor` times smaller. Nothing, if less than a record per second is left. */
export function playable(sized) {
  const { given } = sized;
  const wanted = { ...sized, rate: given.rate };
  const factor = up(Math.max(...Object.entries(PLAYABLE).map(([name, most]) => wanted[name] / most)));
  if (factor > given.rate) return;
  const partitions = up(sized.partitions / factor);
  const settings = {
    // The scenario has three controllers, each in a broker's process.
    brokers: Math.max(3, given.copies, up(sized.brokers / factor)),
    partitions,
    consumers: shareOut(partitions, sized.byWork / factor).consumers,
    rate: Math.floor(given.rate / factor),
    "replication.factor": given.copies,
    "min.insync.replicas": given.copies > 2 ? 2 : 1,
    "value.bytes": up(given.recordBytes / given.compression),
    "processing.ms": Number(given.workMs.toFixed(3)),
    "broker.bytes.per.second": Math.round(given.diskMBs * 1e6),
    // The formulas assume an even load. Keys and sticky batches do not give one.
    key: "none",
    "partitioner.class": "round-robin",
  };
  return { factor, settings };
}

export function link({ factor, settings }) {
  const scale = factor > 1 ? `This run is ${number(factor)} times smaller than your result. ` : "";
  const task = `${scale}The records are spread evenly over the partitions. Remove consumers and watch the lag, or crash a broker.`;
  const parts = Object.entries({
    scenario: "empty-cluster",
    ...settings,
    title: "The cluster that you calculated",
    task,
    at: 10,
  });
  return `#v1;${parts.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join(";")}`;
}
