// The largest workloads of the page: three scenes and a file. The specs count their work, and `bench.mjs` measures their
// time.

const MATCHES = Array.from({ length: 11 }, (_, index) => `match-${index + 1}`).join(",");

/**
 * 12 partitions on 3 brokers, 10 ms network latency, and 10 000 records per second: about 300 records are in flight.
 */
export const oneRun = `./#v1;scenario=world-cup;seed=2022;own.keys=finale,${MATCHES};value.bytes=100;max.poll.records=20;partitions=12;rate=10000;key=subject;network.latency.ms=10;linger.ms=5;processing.ms=0;at=3.000;room=brokers`;

/** The same scene twice, side by side, with about 400 records in flight on each side. */
export const twoRuns = `${oneRun.replace("rate=10000", "rate=13000")};vs.key=none`;

/** A million records in ten minutes. The last action makes the timeline that long. */
export const tenMinutes = "#v1;scenario=empty-cluster;rate=1667;processing.ms=0;@599.5=rate:0";

/** The text of a file with this many rows, and up to 200 003 different keys. */
export function keyRows(count) {
  let text = "user,weight\n";
  for (let row = 0; row < count; row++) text += `user-${(row * 7919) % 200_003},${(row % 9) + 1}\n`;
  return text;
}

/** What `kafka-topics --describe` prints for this many partitions on 30 brokers. */
export function describedPartitions(length) {
  const line = (_, n, replicas = [0, 1, 2].map((next) => (n + next) % 30)) =>
    `\tTopic: topic-${Math.floor(n / 20)}\tPartition: ${n % 20}\tLeader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}`;
  return Array.from({ length }, line).join("\n");
}

/** The last step of the lesson on salting. */
export const lateStep = "#v1;scenario=salting;step=5";

/** A question whose first answer adds two consumers. */
export const question = "#v1;scenario=hot-partition;step=4";

/** A hot key at 1,000 records a second and half speed, in the lab. Its keys are fixed, so that results stay comparable. */
export const hotKey =
  "#v1;scenario=hot-partition;own.keys=tacos,books,games,pizza;keys=hot:60;partitions=6;consumers=6;rate=1000;processing.ms=2;max.poll.records=500;at=12";

/** A leader that has just died, in the lab. */
export const failover = "#v1;scenario=broker-dies;rate=240;at=7";

/** The most brokers, partitions and consumers that a run can have. */
export const limits = "#v1;scenario=empty-cluster;brokers=12;partitions=128;consumers=64;rate=5000;at=5";

/** The flow of that run, once its rates are steady. All partitions get records: its six keys would reach only six. */
export const flowAtLimits = `${limits.replace("at=5", "at=8.000")};key=none;partitioner.class=round-robin;room=flow`;

/** The map of the most topics that a run can have, each with ten partitions and a group, and as many records. */
export const twelveTopics = (() => {
  const topics = [..."abcdefghijk"];
  const groups = topics.map((topic) => `${topic}-readers:5`).join(",");
  const reads = topics.map((topic) => `${topic}-readers/group.topics=${topic}`).join(";");
  const cluster = "#v1;scenario=empty-cluster;brokers=12;partitions=10;rate=417;consumers=5";
  return `${cluster};more.topics=${topics};more.groups=${groups};${reads};at=8.000;room=system`;
})();

/** Two runs after a crash at the worst moment. Only the left one, with `acks=1`, has lost records. */
export const lostRecords = "#v1;scenario=stage;acks=1;vs.acks=all;room=brokers;at=14;@5=cut:b3:b1,b2;@6=crash:b3";
