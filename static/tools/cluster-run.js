// One topic of a person's cluster as a run of the simulator. A run is `{ settings, actions }`, and each action
// `[seconds, action]`.

const SCENARIO = "empty-cluster";
const [{ roleOf }, { sum }, app, file] = await Promise.all([
  partitura.tool("cluster-settings"),
  partitura.tool("cluster-model"),
  partitura.app,
  partitura.file(`scenarios/${SCENARIO}.toml`),
]);

/** The limits of the engine (`crates/engine/src/base/limits.rs`). */
export const MOST = { brokers: 12, partitions: 128, consumers: 64, controllers: 5 };
/** From this second on, the topic has its real placement and its group is stable. */
export const READY = 10;
/** Records per second where the real rate is not known. */
const SOME_RATE = 100;

/** Settings that shrink with the rate of a run, with their defaults. */
const SCALED = { "max.poll.records": 500, "fetch.min.bytes": 1 };
/** Settings that are kept, but that a run does not take under their own name. */
const NOT_PLAYED = ["retention.ms", "listener.concurrency", "listener.ack.mode"];

/** One made-up key for each partition, with commas between them. */
export const keysFor = (partitions) => app.keysFor(partitions);

/** Whether a setting of a producer turns idempotence off (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`). */
export const isIdempotent = (value) =>
  value("enable.idempotence") !== "false" &&
  (value("acks") ?? "all") === "all" &&
  value("retries") !== "0" &&
  !(value("max.in.flight.requests.per.connection") > 5);

/**
 * The run of a topic with at most `mostRate` records per second: `{ settings, actions, factor, replicas, partitions }`. A busier
 * topic is played `factor` times slower, with longer work on each record, so that its consumers are as busy as the
 * real ones. With `only`, other settings of brokers and clients have their defaults. Throws a sentence if the topic does
 * not fit.
 */
export function runOf(cluster, topic, mostRate, only) {
  const load = cluster.load(topic) ?? {};
  const partitions = mostTroubled(topic, MOST.partitions, load.lags);
  const brokers =
    cluster.brokers.length <= MOST.brokers
      ? cluster.brokers
      : [...new Set(partitions.flatMap(({ replicas }) => replicas))].sort((a, b) => a - b);
  if (brokers.length > MOST.brokers)
    throw `${topic.name} is on ${brokers.length} brokers. The simulator plays at most ${MOST.brokers}.`;
  const rate = sum(partitions.map(({ index }) => load.weights?.get(index) ?? 0)) || Math.min(SOME_RATE, mostRate);
  const factor = Math.max(1, rate / mostRate);
  const isPlayed = (name) => !NOT_PLAYED.includes(name) && (!only || roleOf(name) === "topic" || only.includes(name));
  const value = (name) => (isPlayed(name) ? cluster.value(name, topic) : undefined);
  const pasted = [...cluster.settings.keys(), ...topic.settings.keys()].filter(isPlayed);
  const voters = cluster.voters ?? [];
  const settings = {
    // The simulated cluster has internal topics of its own.
    topic: topic.name.replace(/^__(?=.)/, ""),
    "group.id": /^[\w.-]{1,249}$/.test(load.name ?? "") ? load.name : "app",
    brokers: brokers.length,
    "broker.ids": brokers.join(),
    controllers: Math.min(voters.length || 3, MOST.controllers),
    "process.roles":
      voters.length && voters.every((id, place) => id === brokers[place]) ? "broker,controller" : "controller",
    partitions: partitions.length,
    "replication.factor": cluster.copies(topic),
    "offsets.topic.num.partitions": 1,
    "offsets.topic.replication.factor": 3,
    ...Object.fromEntries(pasted.map((name) => [name, value(name)])),
    "min.insync.replicas": Math.min(cluster.minimum(topic), cluster.copies(topic)),
    "enable.idempotence": isIdempotent(value),
    consumers: load.isStalled
      ? 0
      : Math.min(
          load.members || cluster.value("listener.concurrency") || Math.min(3, partitions.length),
          MOST.consumers,
        ),
    ...(!only && cluster.value("listener.ack.mode") === "record" && { commit: "each-record" }),
    rate: Math.max(1, Math.round(rate / factor)),
    "processing.ms": ((load.workMs ?? 0) * factor).toFixed(3),
    keys: "weights",
    "own.keys": keysFor(partitions.length),
    "own.weights": partitions
      .map(({ index }) =>
        Math.max(
          1,
          Math.round((1e6 * (load.weights?.get(index) || (load.rate ? 0 : rate / partitions.length))) / rate),
        ),
      )
      .join(),
    "start.producers.ms": 6000,
    "start.consumers.ms": 5000,
  };
  settings["offsets.topic.replication.factor"] = Math.min(settings["offsets.topic.replication.factor"], brokers.length);
  fit(settings);
  for (const [name, usual] of factor > 1 ? Object.entries(SCALED) : [])
    settings[name] = Math.ceil((settings[name] ?? usual) / factor);
  if (factor > 1 && !only) settings["max.partition.fetch.bytes"] = Math.ceil(1048576 / factor);
  // The present leader comes first, so that the election makes it the leader here, too.
  const replicas = partitions.map(({ leader, isr, elr, replicas }) => [
    ...new Set([leader ?? isr[0] ?? elr[0] ?? replicas[0], ...replicas]),
  ]);
  const place = placed(replicas);
  return changed({ settings, actions: [], factor, replicas, partitions }, place.settings, place.actions);
}

/** At most that many partitions, in their order. Those with few copies in sync or a large lag come first. */
export function mostTroubled(topic, most, lags) {
  const lagOf = ({ index }) => lags?.get(index) ?? 0;
  const troubled = [...topic.partitions.values()].sort(
    (a, b) => a.isr.length - b.isr.length || lagOf(b) - lagOf(a) || a.index - b.index,
  );
  return troubled.slice(0, most).sort((a, b) => a.index - b.index);
}

/** Brings pasted values into the simulator's ranges, and gives them partners that fit. */
function fit(settings) {
  const clamp = (name, least, most) => {
    if (name in settings) settings[name] = Math.min(Math.max(settings[name], least), most);
  };
  for (const name of Object.keys(settings).filter((name) => roleOf(name) && name.endsWith(".ms")))
    clamp(name, name === "linger.ms" ? 0 : 1, 3_600_000);
  clamp("fetch.min.bytes", 1, 2 ** 31 - 1);
  clamp("session.timeout.ms", 6000, 1_800_000);
  const {
    "delivery.timeout.ms": delivery = 120_000,
    "linger.ms": linger = 5,
    "request.timeout.ms": request = 30_000,
  } = settings;
  if (delivery < linger + request && delivery > linger) settings["request.timeout.ms"] = delivery - linger;
}

/** The settings and actions that put partitions on these brokers. Kafka creates no topic with unequal numbers of copies. */
export function placed(replicas, needsActions) {
  const sizes = new Set(replicas.map(({ length }) => length));
  if (sizes.size === 1 && !needsActions)
    return {
      settings: {
        "replication.factor": replicas[0].length,
        "replica.assignment": replicas.map((own) => own.join(":")).join(),
      },
      actions: [],
    };
  return {
    settings: {},
    actions: [...replicas.map((own, index) => [2, `reassign:${index}:${own}`]), [4, "elect:preferred"]],
  };
}

/** The same run with other settings and further actions. */
export const changed = (run, settings = {}, actions = []) => ({
  ...run,
  settings: { ...run.settings, ...settings },
  actions: [...run.actions, ...actions],
});

const escaped = (value) => encodeURIComponent(value).replace(/%2C|%3A/g, decodeURIComponent);
const settingsOf = (settings, prefix = "") =>
  Object.entries(settings).map(([name, value]) => `${prefix}${name}=${escaped(value)}`);
const actionsOf = (actions, prefix = "") =>
  actions.toSorted(([a], [b]) => a - b).map(([at, action]) => `${prefix}@${at.toFixed(3)}=${action}`);

/** What stands before the title is part of the scenario, and what follows is a change of it (`docs/reference/links.md`). */
function partsOf(
  run,
  at,
  { title = run.settings.topic, task = "This is your topic, with its real placement and made-up keys." } = {},
) {
  const scale = run.factor > 1 ? ` One record here stands for ${Number(run.factor.toPrecision(3))} of yours.` : "";
  const own = settingsOf({ title: title.slice(0, 80), task: `${task}${scale}`, at });
  return [
    "v1",
    `scenario=${SCENARIO}`,
    `seed=${run.seed ?? 1}`,
    ...settingsOf(run.settings),
    ...actionsOf(run.actions),
    ...own,
  ];
}

const partsOfChange = ({ settings = {}, actions = [] }, prefix) => [
  ...settingsOf(settings, prefix),
  ...actionsOf(actions, prefix),
];

/** The link that opens a run at a second. With a change, `{ settings, actions }`, the changed run is beside it. `words` are its `title` and its `task`. */
export const link = (run, at, change = {}, words = {}) =>
  `#${[...partsOf(run, at, words), ...partsOfChange(change, "vs.")].join(";")}`;

/** Plays a run with a change until a second, and returns the measures. The page can draw and react before it. */
export async function figures(run, until, measures, change = {}) {
  await new Promise((done) => {
    // A timer would be slowed down in a tab that is not shown.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = done;
    port2.postMessage(0);
  });
  return app
    .figures([...partsOf(run, until), ...partsOfChange(change, "")].join(";"), file, measures.join())
    .split(",")
    .map(Number);
}
