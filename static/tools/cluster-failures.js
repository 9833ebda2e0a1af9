// What stops when a broker or a zone fails. It is counted from the in-sync replicas, without a run.

/**
 * What happens when these brokers fail. Each of `leaders`, `offline`, `refusing` and `lastCopy` maps the name of a topic
 * to the numbers of its partitions. A partition that is offline or below its minimum already does not count for that.
 */
export function ifLost(cluster, brokers) {
  const result = { leaders: new Map(), offline: new Map(), refusing: new Map(), lastCopy: new Map() };
  const isLeft = (broker) => !brokers.includes(broker);
  for (const { topic, partition } of new Set(brokers.flatMap((broker) => cluster.partitionsOn(broker)))) {
    const { index, leader, replicas, isr, elr } = partition;
    const add = (kind) =>
      (result[kind].get(topic.name) ?? result[kind].set(topic.name, []).get(topic.name)).push(index);
    const inSync = isr.filter(isLeft).length;
    if (!replicas.some(isLeft) && !inSync) add("lastCopy");
    if (leader === undefined || inSync === isr.length) continue;
    // An eligible replica has all committed records, and may lead (KIP-966).
    if (!inSync && !elr.some(isLeft)) {
      add("offline");
      continue;
    }
    if (!isLeft(leader)) add("leaders");
    // `Partition.effectiveMinIsr`
    const least = Math.min(cluster.minimum(topic), replicas.length);
    if (inSync < least && isr.length >= least) add("refusing");
  }
  return result;
}

/**
 * The zones, each `{ name, brokers, isGuess }`. `describe` prints no racks. But with racks, brokers of one zone never
 * share a partition, unless it has more copies than there are zones. If exactly that pattern is there, it is the guess.
 */
export function zones(cluster) {
  const { brokers, racks } = cluster;
  if (brokers.every((broker) => racks.has(broker))) {
    return [...Map.groupBy(brokers, (broker) => racks.get(broker))].map(([name, brokers]) => ({
      name,
      brokers,
      isGuess: false,
    }));
  }
  const partners = new Map(brokers.map((broker) => [broker, new Set()]));
  for (const { partitions } of cluster.described) {
    for (const { replicas } of partitions.values()) {
      for (const one of replicas) for (const other of replicas) if (one !== other) partners.get(one).add(other);
    }
  }
  const apart = (broker) => brokers.filter((other) => !partners.get(broker).has(other)).join();
  const guessed = [...Map.groupBy(brokers, apart)];
  if (guessed.length < 2 || guessed.some(([all, own]) => all !== own.join() || own.length < 2)) return [];
  return guessed.map(([, brokers]) => ({
    name: brokers.map((broker) => racks.get(broker)).find(Boolean),
    brokers,
    isGuess: true,
  }));
}
