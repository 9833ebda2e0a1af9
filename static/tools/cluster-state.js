// Brings a run into the state of the real topic before it is shown: its lag, and the copies that are out of sync.

const [{ changed }, { sum }] = await Promise.all(["cluster-run", "cluster-model"].map((name) => partitura.tool(name)));

/** The most records of a lag. A browser plays them in about a second. */
const MOST_LAG = 150_000;
/** The producers write the lag between these seconds. */
const [FILL_FROM, FILL_UNTIL] = [6, 8];

/** The run with the real lag and the real ISRs. Its `lagLeftOut` is the part of the real lag that did not fit. */
export function asItIs(cluster, topic, run) {
  const load = cluster.load(topic);
  const lags = run.partitions.map(({ index }) => (load?.lags.get(index) ?? 0) / run.factor);
  const played = Math.min(MOST_LAG, Math.round(sum(lags)));
  const lagging = played > 1 ? withLag(run, lags, played) : run;
  return {
    ...changed(lagging, {}, outOfSync(cluster, run)),
    lagLeftOut: Math.max(0, (load?.lag ?? 0) - played * run.factor - run.factor),
  };
}

/** The group commits offset 0, the producers write the lag, and then the consumers start. */
function withLag(run, lags, records) {
  const { rate, "group.id": group, "own.weights": usual } = run.settings;
  // Key number k is in partition k modulo the number of partitions.
  const weights = usual.split(",").map(Number);
  const ofPartition = (key) => sum(weights.filter((_, other) => other % lags.length === key % lags.length));
  const all = sum(lags);
  const filling = weights.map((weight, key) =>
    Math.round((1e6 * lags[key % lags.length] * weight) / ofPartition(key) / all),
  );
  return changed(run, { "start.consumers.ms": 9000 }, [
    [5, `reset-offsets:${group}:earliest`],
    [FILL_FROM, `own.weights:${filling}`],
    [FILL_FROM, `rate:${Math.ceil(records / (FILL_UNTIL - FILL_FROM))}`],
    [FILL_UNTIL, `own.weights:${usual}`],
    [FILL_UNTIL, `rate:${rate}`],
  ]);
}

/** A broker that is in sync nowhere is taken to be down. Any other one is behind. */
function outOfSync(cluster, { partitions, replicas, settings }) {
  const { running } = cluster;
  const behind = partitions.flatMap(({ isr }, place) => {
    const followers = replicas[place].slice(1).filter((broker) => !isr.includes(broker) && running.has(broker));
    // A leader changes its ISR by one request at a time.
    return followers.map((broker, turn) => [8.3 + turn * 0.05, `fall-behind:${place}:b${broker}`]);
  });
  const down = settings["broker.ids"]
    .split(",")
    .map(Number)
    .filter((broker) => !running.has(broker));
  return [...behind, ...down.map((broker) => [8.8, `stop:b${broker}`])];
}
