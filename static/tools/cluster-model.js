// All that is known about a person's cluster. Several pastes add up, and a later one replaces what it names again.

const [{ isOutput, readOutput }, { readSettings, roleOf, settingValue }, { readKeys }] = await Promise.all(
  ["cluster-describe", "cluster-settings", "cluster-keys"].map((name) => partitura.tool(name)),
);

const MOST_CHARACTERS = 8_000_000;
const FORMATS = {
  properties: "properties",
  spring: "Spring's settings",
  compose: "a compose file",
  strimzi: "Strimzi resources",
};

export const count = (number, word) => `${number.toLocaleString("en-US")} ${word}${number === 1 ? "" : "s"}`;
export const sum = (numbers) => numbers.reduce((all, one) => all + one, 0);
const entry = (map, key, make) => map.get(key) ?? map.set(key, make()).get(key);

/** PowerShell writes the output of a command as UTF-16. */
function decoded(bytes) {
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()];
  return new TextDecoder(encoding).decode(bytes);
}

export class Cluster {
  /**
   * By name: `{ name, size, partitions, settings, isStrimzi }`. `size` is the number of partitions in its first line. A
   * partition is `{ index, leader, replicas, isr, elr, isMoving }`.
   */
  topics = new Map();
  /** By group and topic: `{ name, topic, tables, rows }`. `rows` has the last two readings of each partition. */
  groups = new Map();
  /** Of brokers and clients, by name: `{ value, format, key }`. */
  settings = new Map();
  /** The rack of each broker whose settings were pasted. */
  racks = new Map();
  /** By `producer_byte_rate` and `consumer_byte_rate`: `{ bytes, isDefault }`. Of several, the smallest. */
  quotas = new Map();
  /** The last file of keys (`cluster-keys.js`). */
  keys;
  /** Whether the person has said that both Java and librdkafka write the topic. No tool prints that. */
  hasTwoClients = false;
  voters;
  /** The time between the two readings of a group. */
  seconds = 60;
  #byBroker;

  /** Reads a text, or the bytes of a file. Returns `{ said, unread }`: sentences about what it has found, and the lines that it could not read. */
  async add(pasted) {
    if (pasted.length > MOST_CHARACTERS) return { said: ["This is more than 8 MB. Paste fewer topics."], unread: [] };
    const isText = typeof pasted === "string";
    const text = (isText ? pasted : decoded(pasted))
      .replace(/^\ufeff/, "")
      .replace(/\r\n?/g, "\n")
      .replaceAll("\u00a0", " ");
    // Only the start of a line is shown, because a password can follow.
    const shown = (line) =>
      `Line ${line}: ${text.split("\n", line)[line - 1]?.trim().split(/[=:/]/)[0].split(/\s+/, 3).join(" ").slice(0, 40) ?? ""}…`;
    if (isOutput(text)) {
      const found = readOutput(text);
      const more = found.unread.length > 5 ? [`And ${count(found.unread.length - 5, "more line")}.`] : [];
      return { said: this.#addOutput(found), unread: [...found.unread.slice(0, 5).map(shown), ...more] };
    }
    try {
      const file = await readSettings(text);
      if (!file) return await this.#addKeys(isText ? new TextEncoder().encode(pasted) : pasted, shown);
      for (const own of Map.groupBy(file.settings, ({ service }) => service).values()) this.#addRack(own);
      return { said: [`Read ${FORMATS[file.format]}.`, ...this.#addSettings(file.settings, file.format)], unread: [] };
    } catch (error) {
      if (!error.line) throw error;
      return { said: ["This is not valid YAML. Nothing of it was read."], unread: [shown(error.line)] };
    }
  }

  async #addKeys(bytes, shown) {
    const keys = await readKeys(bytes);
    // Its first line could be a password, so nothing of it is shown.
    if (!keys)
      return {
        said: ["This is none of the formats: no output of a tool, no settings, and no list of keys."],
        unread: [],
      };
    this.keys = keys;
    const without = keys.withoutKey ? ` ${count(keys.withoutKey, "record")} without a key were left out.` : "";
    return {
      said: [`Read ${count(keys.hashes.length, "key")}.${without}`, ...keys.remarks],
      unread: keys.badLines.slice(0, 5).map(shown),
    };
  }

  #topic = (name) => entry(this.topics, name, () => ({ name, partitions: new Map(), settings: new Map() }));

  /** Keeps the last two tables of a group, in the order of their offsets. A table that is pasted again counts once. */
  #addOffsets(offsets) {
    for (const [key, own] of Map.groupBy(offsets, ({ group, topic }) => `${group} ${topic}`)) {
      const group = entry(this.groups, key, () => ({ name: own[0].group, topic: own[0].topic, tables: [] }));
      const tables = [];
      for (const { index, committed, end, member } of own) {
        if (tables.at(-1)?.has(index) ?? true) tables.push(new Map());
        tables.at(-1).set(index, { committed, end, member });
      }
      const progress = (table) => sum([...table.values()].map(({ committed = 0, end = 0 }) => committed + end));
      group.tables = [...new Map([...group.tables, ...tables].map((table) => [progress(table), table]))]
        .sort(([a], [b]) => a - b)
        .slice(-2)
        .map(([, table]) => table);
      group.rows = new Map(
        [...group.tables.at(-1).keys()].map((index) => [
          index,
          group.tables.map((table) => table.get(index)).filter(Boolean),
        ]),
      );
    }
  }

  #addOutput({ topics, partitions, offsets, settings, quotas, voters, seconds, hasOthers }) {
    // The first line of a topic begins a whole new description.
    for (const { name, size } of topics)
      Object.assign(this.#topic(name), { size, partitions: new Map(), settings: new Map() });
    for (const { topic, ...partition } of partitions) this.#topic(topic).partitions.set(partition.index, partition);
    this.#byBroker = undefined;
    this.#addOffsets(offsets);
    for (const { name, ...quota } of quotas)
      if (!(this.quotas.get(name)?.bytes < quota.bytes)) this.quotas.set(name, quota);
    this.voters = voters ?? this.voters;
    this.seconds = seconds || this.seconds;
    const different = (list, field) => new Set(list.map((one) => one[field])).size;
    const aboutSettings = this.#addSettings(settings, "tool");
    return [
      partitions.length &&
        `Read ${count(different(partitions, "topic"), "topic")} with ${count(partitions.length, "partition")}.`,
      offsets.length && `Read the offsets of ${count(different(offsets, "group"), "group")}.`,
      hasOthers && "Left out a table that says nothing of use here.",
      partitions.some(({ topic }) => !this.isWhole(this.#topic(topic))) &&
        "Some topics lack their first line or partitions. Paste a describe without a filter.",
      quotas.length && `Read ${count(quotas.length, "quota")}.`,
      voters && `Read ${count(voters.length, "controller")}.`,
      ...(partitions.length ? [] : aboutSettings),
    ].filter(Boolean);
  }

  #addSettings(settings, format) {
    const [kept, wrong, others] = [new Set(), new Set(), new Set()];
    for (const { topic, name, key = name, value: given } of settings) {
      if (topic && format === "strimzi") this.#topic(topic).isStrimzi = true;
      if (key === undefined) continue;
      const value = settingValue(name, given);
      if (!roleOf(name) || (topic && roleOf(name) !== "topic")) others.add(key);
      else if (value === undefined) wrong.add(name);
      else {
        (topic ? this.#topic(topic).settings : this.settings).set(name, { value, format, key });
        kept.add(key);
      }
    }
    return [
      settings.length && `Kept ${count(kept.size, "setting")}.`,
      others.size && `Left out ${others.size} without an effect here.`,
      wrong.size && `The value of ${[...wrong].join(", ")} could not be read.`,
    ].filter(Boolean);
  }

  #addRack(settings) {
    const value = (...names) => settings.find(({ name }) => names.includes(name))?.value;
    const [id, rack] = [Number(value("node.id", "broker.id")), String(value("broker.rack") ?? "")];
    if (id >= 0 && /^[\w-]{1,40}$/.test(rack)) this.racks.set(id, rack);
  }

  /** The topics whose partitions are known. Kafka's own come last. */
  get described() {
    return [...this.topics.values()]
      .filter(({ partitions }) => partitions.size)
      .sort((a, b) => a.name.startsWith("__") - b.name.startsWith("__"));
  }

  /** The partitions of which a broker has a copy, each as `{ topic, partition }`. */
  partitionsOn(broker) {
    if (!this.#byBroker) {
      this.#byBroker = new Map();
      for (const topic of this.described) {
        for (const partition of topic.partitions.values()) {
          const both = { topic, partition };
          for (const id of partition.isMoving ? new Set([...partition.replicas, ...partition.isr]) : partition.replicas)
            entry(this.#byBroker, id, () => []).push(both);
        }
      }
    }
    return this.#byBroker.get(broker) ?? [];
  }

  isWhole = ({ size, partitions }) => size === partitions.size;

  /** The brokers that are in sync somewhere. The others are taken to be down. */
  get running() {
    const online = this.described
      .flatMap(({ partitions }) => [...partitions.values()])
      .filter(({ leader }) => leader !== undefined);
    return new Set(online.flatMap(({ leader, isr }) => [leader, ...isr]));
  }

  get brokers() {
    const ids = new Set(
      this.described.flatMap(({ partitions }) => [...partitions.values()].flatMap(({ replicas }) => replicas)),
    );
    return [...ids].sort((a, b) => a - b);
  }

  /** Where a setting comes from: the topic's own, or else that of the brokers or clients. */
  source = (name, topic) => topic?.settings.get(name) ?? this.settings.get(name);
  value = (name, topic) => this.source(name, topic)?.value;
  minimum = (topic) => Number(this.value("min.insync.replicas", topic) ?? 1);
  copies = (topic) => Math.min(...[...topic.partitions.values()].map(({ replicas }) => replicas.length));

  /**
   * The group of a topic with the largest lag: `{ name, members, lag, lags }`, with the `lags` by partition. After two readings also `weights` and `rate`
   * (records per second), the `growths` of the lags, and `workMs` if a member falls behind and so shows its limit. A group
   * `isStalled` if it commits nothing although records come, or if it has no members.
   */
  load(topic) {
    const groups = [...this.groups.values()].filter((group) => group.topic === topic.name);
    return groups.map((group) => this.#loadOf(group)).sort((a, b) => b.lag - a.lag)[0];
  }

  #loadOf({ name, rows }) {
    const latest = [...rows.values()].map((readings) => readings.at(-1));
    const members = new Set(latest.map(({ member }) => member).filter(Boolean));
    const lags = new Map(
      [...rows.keys()].map((index, place) => [index, Math.max(0, latest[place].end - latest[place].committed || 0)]),
    );
    const load = { name, members: members.size, lag: sum([...lags.values()]), lags, isStalled: !members.size };
    const twice = [...rows].filter(([, readings]) => readings.length === 2);
    const perSecond = (field, [before, after]) => Math.max(0, after[field] - before[field] || 0) / this.seconds;
    const weights = new Map(twice.map(([index, readings]) => [index, perSecond("end", readings)]));
    const rate = sum([...weights.values()]);
    if (!rate) return load;
    const work = [...members].map((member) => {
      const own = twice.map(([, readings]) => readings).filter(([, after]) => after.member === member);
      return ["end", "committed"].map((field) => sum(own.map((readings) => perSecond(field, readings))));
    });
    // Commits come in steps, so a small difference says nothing.
    const limits = work.filter(([comes, goes]) => goes >= 1 && comes > 1.1 * goes).map(([, goes]) => goes);
    const growths = new Map(
      twice.map(([index, readings]) => [index, weights.get(index) - perSecond("committed", readings)]),
    );
    const commits = twice.some(([, readings]) => perSecond("committed", readings) > 0);
    return {
      ...load,
      isStalled: !commits && (rate >= 1 || !members.size),
      weights,
      rate,
      growths,
      workMs: limits.length ? 1000 / Math.max(...limits) : undefined,
    };
  }
}
