// The usual questions about one topic. Each is two runs, as it is and with one change, and an answer with figures.

const TOOLS = ["cluster-run", "cluster-state", "cluster-model", "cluster-keys"];
const [{ MOST, READY, changed, figures, keysFor, link, runOf }, { asItIs }, { count, sum }, { moving, sharesOf }] =
  await Promise.all(TOOLS.map((name) => partitura.tool(name)));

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

/** `isBack` if the brokers have returned by the end of the run. */
function aboutWrites(after, before, { acks = "all" }, isBack) {
  const [failed, lost, offline] = ["failed", "lost", "offline"].map((name) => Math.max(0, after[name] - before[name]));
  const refusing = isBack ? 0 : stuckIn(after) - stuckIn(before) - offline;
  const pause =
    after.unavailable_ms < 100
      ? "writes do not stop"
      : `writes stop for up to ${(after.unavailable_ms / 1000).toFixed(1)} s`;
  return [
    stuckIn(before) && `Already now, ${count(stuckIn(before), "partition")} cannot be written.`,
    offline && `In this run ${count(offline, "partition")} cannot be written until it is back.`,
    refusing > 0 && `In this run ${count(refusing, "partition")} cannot be written with acks=all until it is back.`,
    refusing > 0 &&
      acks !== "all" &&
      `Your producers have acks=${acks}, so they still write. Consumers see none of that until then.`,
    // The longest outage is that of a stuck partition, if there is one.
    !stuckIn(after) && `In this run ${pause}.`,
    before.under_replicated &&
      !stuckIn(after) &&
      "The copies that are out of sync catch up here, if they get a new leader. The table says what stops if yours cannot.",
    failed + lost
      ? `Failed records: ${number(failed)}. Lost after their acknowledgement: ${number(lost)}.`
      : "No record has failed or was lost so far.",
  ]
    .filter(Boolean)
    .join("\n");
}

/** Whether more consumers stop the lag from growing, and if not, why. */
function moreConsumers({ rate, weights, workMs, members }, consumers, partitions) {
  const [hot, most] = [...weights].reduce((a, b) => (b[1] > a[1] ? b : a));
  const can = 1000 / workMs;
  const say = (after, before) => {
    let verdict = after.lag < before.lag ? "That helps." : "That does not help.";
    if (members >= partitions) verdict = `That does not help: only ${partitions} consumers can have a partition.`;
    else if (most > can)
      verdict = `That is not enough: partition ${hot} gets ${number(most)} records per second, and one consumer can process ${number(can)}. Split its busiest key, or make the work faster.`;
    else if (rate > can * consumers)
      verdict = `That is not enough: it takes ${Math.ceil(rate / can)} consumers to keep up.`;
    return `${verdict}\n${aboutLag(after, before)}`;
  };
  return { label: `${consumers} consumers`, consumers, settings: { consumers }, until: A_MINUTE, say };
}

function aboutLag({ lag, redelivered }, before) {
  return `After a minute the lag is ${number(lag)} instead of ${number(before.lag)}.${redelivered ? ` Processed again: ${count(redelivered, "record")}.` : ""}`;
}

/** `brokers` fail together. */
export const failure = (brokers) => ({
  actions: brokers.map((broker) => [READY + 1, `crash:b${broker}`]),
  until: READY + 40,
  say: aboutWrites,
});

function restart(brokers) {
  const say = (after, before, settings) => {
    if (before.under_replicated && !after.restarted_brokers)
      return `A careful restart does not begin, because a copy is out of sync in ${count(before.under_replicated, "partition")}.`;
    return `${after.restarted_brokers} of ${brokers} brokers have restarted.\n${aboutWrites(after, before, settings, true)}`;
  };
  return {
    label: "Restart all, one by one",
    actions: [[READY + 1, "rolling-restart"]],
    until: READY + 5 + 6 * brokers,
    say,
  };
}

/** Twice the partitions, with the person's keys. The run has one made-up key for each new partition. */
function morePartitions({ keys }, topic, load) {
  const [from, to] = [topic.partitions.size, 2 * topic.partitions.size];
  const [now, then] = [sharesOf(keys, from), sharesOf(keys, to)];
  const [most, mostThen] = [now, then].map((shares) => shares.reduce((a, b) => Math.max(a, b)));
  const reason =
    keys.heaviest?.share > mostThen / 2
      ? `, because ${keys.heaviest.name} alone has ${percent(keys.heaviest.share)}`
      : "";
  const differs =
    load?.rate && sum(now.map((share, index) => Math.abs(share - (load.weights.get(index) ?? 0) / load.rate))) > 0.4;
  const counted = [
    differs &&
      "These keys do not fit the rates of this topic's partitions. They may belong to another topic, or to a client with another hash.",
    `${mostThen > 0.8 * most ? "That hardly helps" : "That helps"}: the busiest partition gets ${percent(mostThen)} of the records instead of ${percent(most)}${reason}.`,
    `${number(moving(keys, from, to))} of ${count(keys.hashes.length, "key")} move, and lose their order.`,
  ]
    .filter(Boolean)
    .join("\n");
  const question = { label: `${to} partitions`, partitions: to };
  if (to > MOST.partitions)
    return {
      ...question,
      counted: `${counted}\nThis is counted, because a run has at most ${MOST.partitions} partitions.`,
    };
  const skipped = ({ skipped_by_reset: records }) =>
    records
      ? `\nWarning: the group skips ${count(records, "record")} of the new partitions, because of auto.offset.reset=latest.`
      : "";
  return {
    ...question,
    // Clients learn of the new partitions within 5 s here, instead of 5 minutes.
    both: {
      "own.keys": keysFor(to),
      "own.weights": then.map((share) => Math.max(1, Math.round(1e6 * share))).join(),
      "metadata.max.age.ms": 5000,
    },
    actions: [[READY + 1, `add-partitions:${to}`]],
    until: A_MINUTE,
    say: (after, before) => `${counted}${load?.workMs ? `\n${aboutLag(after, before)}` : ""}${skipped(after)}`,
  };
}

/** The questions for a topic, each with a `label`. Those that a person can act on have `partitions` or `consumers`. */
export function questions(cluster, topic) {
  const { settings, factor, replicas } = runOf(cluster, topic, RATE);
  const load = cluster.load(topic);
  const weights = settings["own.weights"].split(",").map(Number);
  const busiest = replicas[weights.indexOf(Math.max(...weights))][0];
  const consumers = Math.min(MOST.consumers, Math.ceil(settings.consumers * 1.5));
  return [
    { label: `Broker ${busiest} fails`, ...failure([busiest]) },
    restart(settings.brokers),
    cluster.keys && cluster.isWhole(topic) && morePartitions(cluster, topic, load),
    load?.workMs && consumers > load.members && moreConsumers(load, consumers, topic.partitions.size),
    !load?.isStalled && {
      label: `The database is slow: ${SLOW_MS} ms a record`,
      settings: { "processing.ms": (SLOW_MS * factor).toFixed(3) },
      until: A_MINUTE,
      say: aboutLag,
    },
  ].filter(Boolean);
}

/** Plays both runs. Returns `{ sentence, link }`, with one fact on each line of `sentence`. Numbers of records are those of the real rate. */
export async function answer(cluster, topic, { label, counted, both, settings, actions, until, say }) {
  if (counted) return { sentence: counted };
  const left = asItIs(cluster, topic, changed(runOf(cluster, topic, RATE), both));
  const right = { settings, actions };
  const read = async (change) => {
    const values = await figures(left, until, MEASURES, change);
    const real = (name, value) =>
      COUNTS.includes(name) ? Math.round(value * left.factor + (name === "lag" ? left.lagLeftOut : 0)) : value;
    return Object.fromEntries(MEASURES.map((name, place) => [name, real(name, values[place])]));
  };
  const [before, after] = [await read(), await read(right)];
  const scale =
    left.factor > 1
      ? `\nThe run has ${RATE} records per second, so its counts were multiplied by ${Number(left.factor.toPrecision(3))}.`
      : "";
  const cut =
    left.partitions.length < topic.partitions.size
      ? `\nThe run has only ${left.partitions.length} of the partitions: those with the fewest copies in sync, or the largest lag.`
      : "";
  const said = say(after, before, left.settings);
  const task = `The left run is your topic as it is. In the right one: ${label}. Press play, and compare them.`;
  return { sentence: said + cut + scale, link: link(left, READY, right, { title: `${label}, ${topic.name}`, task }) };
}

/** The link to the topic as it is. */
export const stage = (cluster, topic) => link(asItIs(cluster, topic, runOf(cluster, topic, RATE)), READY);
