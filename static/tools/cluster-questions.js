// The usual questions about one topic. Each is two runs, as it is and with one change, and one sentence with figures.

const TOOLS = ["cluster-run", "cluster-state", "cluster-model", "cluster-keys"];
const [{ MOST, READY, changed, figures, keysFor, link, runOf }, { asItIs }, { count, sum }, { moving, sharesOf }] = await Promise.all(TOOLS.map((name) => partitura.tool(name)));

/** The most records per second. A browser plays a minute of this in about a second. */
const RATE = 300;
const SLOW_MS = 50;
const COUNTS = ["failed", "lost", "lag", "redelivered", "skipped_by_reset"];
const MEASURES = [...COUNTS, "unavailable_ms", "offline", "under_min_isr", "under_replicated", "restarted_brokers"];
const A_MINUTE = READY + 60;

const number = (value) => Math.round(value).toLocaleString("en-US");
/** Rounded down, as in the tab Keys. */
const percent = (share) => `${(Math.floor(1000 * share + 1e-6) / 10).toFixed(1)} %`;
const stuckIn = ({ offline, under_min_isr }) => Math.max(offline, under_min_isr);

function aboutWrites(after, before, stuck = stuckIn(after) - stuckIn(before)) {
  const [failed, lost] = ["failed", "lost"].map((name) => Math.max(0, after[name] - before[name]));
  const records = failed + lost ? `Failed records: ${number(failed)}. Lost after their acknowledgement: ${number(lost)}.` : "No record failed or was lost.";
  const already = stuckIn(before) ? `${count(stuckIn(before), "partition")} cannot be written now. ` : "";
  if (stuck > 0) return `${already}In this run ${count(stuck, already ? "more partition" : "partition")} cannot be written until it is back. ${records}`;
  // The longest outage is then that of the partitions that are stuck already.
  if (already) return `${already}In this run no further one stays so.`;
  return `In this run ${after.unavailable_ms < 100 ? "writes do not stop" : `writes stop for up to ${(after.unavailable_ms / 1000).toFixed(1)} s`}. ${records}`;
}

function aboutLag({ lag, redelivered }, before) {
  return `After a minute the lag is ${number(lag)} instead of ${number(before.lag)}.${redelivered ? ` Processed again: ${count(redelivered, "record")}.` : ""}`;
}

/** `brokers` fail together. */
export const failure = (brokers) => ({ actions: brokers.map((broker) => [READY + 1, `crash:b${broker}`]), until: READY + 40, say: aboutWrites });

function restart(brokers) {
  const say = (after, before) => {
    if (before.under_replicated && !after.restarted_brokers) return `A careful restart does not begin, because ${count(before.under_replicated, "partition")} of this topic lack a copy that is in sync.`;
    return `${after.restarted_brokers} of ${brokers} brokers have restarted. ${aboutWrites(after, before, 0)}`;
  };
  return { label: "Restart all, one by one", actions: [[READY + 1, "rolling-restart"]], until: READY + 5 + 6 * brokers, say };
}

/** Twice the partitions, with the person's keys. The run has one made-up key for each new partition. */
function morePartitions({ keys }, topic, load) {
  const [from, to] = [topic.partitions.size, 2 * topic.partitions.size];
  const [now, then] = [sharesOf(keys, from), sharesOf(keys, to)];
  const [most, mostThen] = [now, then].map((shares) => shares.reduce((a, b) => Math.max(a, b)));
  const reason = keys.heaviest?.share > mostThen / 2 ? `, because ${keys.heaviest.name} alone has ${percent(keys.heaviest.share)}` : "";
  const differs = load?.rate && sum(now.map((share, index) => Math.abs(share - (load.weights.get(index) ?? 0) / load.rate))) > 0.4;
  const counted = [
    differs && "These keys do not fit the rates of this topic's partitions. They may belong to another topic, or to a client with another hash.",
    `${mostThen > 0.8 * most ? "That hardly helps" : "That helps"}: the busiest partition gets ${percent(mostThen)} of the records instead of ${percent(most)}${reason}.`,
    `${number(moving(keys, from, to))} of ${count(keys.hashes.length, "key")} move, and lose their order.`,
  ].filter(Boolean).join(" ");
  const question = { label: `${to} partitions`, partitions: to };
  if (to > MOST.partitions) return { ...question, counted: `${counted} This is counted, because a run has at most ${MOST.partitions} partitions.` };
  const skipped = ({ skipped_by_reset: records }) => (records ? ` The group never reads ${count(records, "record")} of the new partitions.` : "");
  return {
    ...question,
    // Clients learn of the new partitions within 5 s here, instead of 5 minutes.
    both: { "own.keys": keysFor(to), "own.weights": then.map((share) => Math.max(1, Math.round(1e6 * share))).join(), "metadata.max.age.ms": 5000 },
    actions: [[READY + 1, `add-partitions:${to}`]],
    until: A_MINUTE,
    say: (after, before) => `${counted}${load?.workMs ? ` ${aboutLag(after, before)}` : ""}${skipped(after)}`,
  };
}

/** The questions for a topic, each with a `label`. Those that a person can act on have `partitions` or `consumers`. */
export function questions(cluster, topic) {
  const { settings, factor, replicas } = runOf(cluster, topic, RATE);
  const load = cluster.load(topic);
  const weights = settings["own.weights"].split(",").map(Number);
  const busiest = replicas[weights.indexOf(Math.max(...weights))][0];
  const consumers = Math.min(MOST.consumers, Math.ceil(settings.consumers * 1.5));
  const lag = { until: A_MINUTE, say: aboutLag };
  return [
    { label: `Broker ${busiest} fails`, ...failure([busiest]) },
    restart(settings.brokers),
    cluster.keys && morePartitions(cluster, topic, load),
    load?.workMs && consumers > load.members && { label: `${consumers} consumers`, consumers, settings: { consumers }, ...lag },
    { label: `The database is slow: ${SLOW_MS} ms a record`, settings: { "processing.ms": (SLOW_MS * factor).toFixed(3) }, ...lag },
  ].filter(Boolean);
}

/** Plays both runs. Returns `{ sentence, link }`. Numbers of records are those of the real rate. */
export async function answer(cluster, topic, { counted, both, settings, actions, until, say }) {
  if (counted) return { sentence: counted };
  const left = asItIs(cluster, topic, changed(runOf(cluster, topic, RATE), both));
  const right = { settings, actions };
  const read = async (change) => {
    const values = await figures(left, until, MEASURES, change);
    const real = (name, value) => (COUNTS.includes(name) ? Math.round(value * left.factor + (name === "lag" ? left.lagLeftOut : 0)) : value);
    return Object.fromEntries(MEASURES.map((name, place) => [name, real(name, values[place])]));
  };
  const [before, after] = [await read(), await read(right)];
  const scale = left.factor > 1 ? ` The run has ${RATE} records per second, so its counts were multiplied by ${Number(left.factor.toPrecision(3))}.` : "";
  return { sentence: say(after, before) + scale, link: link(left, READY, right) };
}

/** The link to the topic as it is. */
export const stage = (cluster, topic) => link(asItIs(cluster, topic, runOf(cluster, topic, RATE)), READY);
