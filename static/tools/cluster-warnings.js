// Every warning is a run. A rule that suspects a setting is played at 20 moments, with the setting and with its cure.

const [{ RULES }, { READY, changed, figures, link, mostTroubled, placed, runOf }, { zones }] = await Promise.all(
  ["cluster-rules", "cluster-run", "cluster-failures"].map((name) => partitura.tool(name)),
);

export const RUNS = 20;
/** Records per second, unless a rule needs more. */
const RATE = 30;
/** The runs have only a few partitions of a topic. Each partition fails by itself, so more would only take longer. */
const PARTITIONS = 6;

/** The rules that suspect something: `{ rule, topic, cure, others }`. `others` are further topics with the same. */
export function suspects(cluster, shown) {
  const [brokers, { hasTwoClients }] = [cluster.running.size, cluster];
  return RULES.flatMap((rule) => {
    const cureOf = (topic) =>
      rule.cure((name) => cluster.value(name, topic), {
        brokers,
        hasTwoClients,
        partitions: topic.partitions.size,
        copies: cluster.copies(topic),
        minimum: cluster.minimum(topic),
      });
    const [topic, ...others] = (rule.of === "topic" ? [...new Set([shown, ...cluster.described])] : [shown]).filter(
      cureOf,
    );
    return topic
      ? [{ rule, topic, cure: cureOf(topic), others: others.map((other) => ({ topic: other, cure: cureOf(other) })) }]
      : [];
  });
}

export const cureInWords = (cure) =>
  Object.entries(cure)
    .map(([name, value]) =>
      name === "copies"
        ? `${value} copies`
        : name === "partitioner.class"
          ? "partitioner=murmur2_random"
          : `${name}=${value}`,
    )
    .join(", ");

/** The replicas of each partition, filled up to `copies`: with brokers of other zones first, then the least loaded. */
export function withCopies(cluster, replicas, copies) {
  const zoneOf = new Map(zones(cluster).flatMap(({ brokers }, zone) => brokers.map((broker) => [broker, zone])));
  const added = new Map([...cluster.running].sort((a, b) => a - b).map((broker) => [broker, 0]));
  return replicas.map((before) => {
    const own = [...before];
    const isNear = (broker) => zoneOf.has(broker) && own.some((other) => zoneOf.get(other) === zoneOf.get(broker));
    while (own.length < copies) {
      const [next] = [...added.keys()]
        .filter((broker) => !own.includes(broker))
        .sort((a, b) => isNear(a) - isNear(b) || added.get(a) - added.get(b));
      if (next === undefined) break;
      added.set(next, added.get(next) + 1);
      own.push(next);
    }
    return own;
  });
}

/**
 * Plays a suspect. Returns `{ harmed, cured, link }`: the numbers of runs with harm, without and with the cure, and the
 * link to one pair. Returns undefined if the cure does not help, or if `isWanted()` has become false.
 */
export async function prove(cluster, { rule, topic, cure }, isWanted) {
  const few = { ...topic, partitions: new Map(mostTroubled(topic, PARTITIONS).map((one) => [one.index, one])) };
  const value = (name) => cluster.value(name, topic);
  // Other bad settings could hide the harm, or the cure.
  const scaled = runOf(cluster, rule.needsLoad ? topic : few, rule.rate ?? RATE, [
    ...Object.keys(cure),
    ...(rule.with ?? []),
  ]);
  const even = { keys: "uniform", consumers: 2, "max.poll.records": value("max.poll.records") ?? 500 };
  const run = changed(scaled, { "processing.ms": 0, ...(!rule.needsLoad && even) });
  const { copies, ...settings } = cure;
  const replicas = copies ? withCopies(cluster, run.replicas, copies) : run.replicas;
  const more = copies ? placed(replicas, run.actions.length > 0) : {};
  const right = { ...more, settings: { ...settings, ...more.settings } };
  const [measure, limit, harm] = rule.harm;
  const task = `${rule.story} The left run has your setting, and it ${harm}. The right run has the cure: ${cureInWords(cure)}. Both have ${run.replicas.length} partitions of ${topic.name}. This is their end. Drag the timeline back to watch them.`;
  const proof = { harmed: 0, cured: 0 };

  for (let seed = 1; seed <= RUNS; seed++) {
    const at = READY + seed * 0.137;
    const place = seed % replicas.length;
    // With a further copy, the same brokers fail as without it.
    const ask = async (name) => (await figures({ ...run, seed }, READY, [name]))[0];
    const trouble = await rule.trouble({ at, replicas: run.replicas[place], run, value, ask });
    const left = { ...changed(run, trouble.settings, trouble.actions), seed };
    const until = Math.ceil(at + rule.seconds);
    if (!isWanted()) return undefined;
    const [[without], [withCure]] = [
      await figures(left, until, [measure]),
      await figures(left, until, [measure], right),
    ];
    proof.harmed += without > limit;
    proof.cured += withCure > limit;
    if (without > limit && withCure <= limit) proof.link ??= link(left, until, right, { title: rule.title, task });
  }
  return proof.cured < proof.harmed ? proof : undefined;
}
