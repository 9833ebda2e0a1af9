// Settings that can do harm. A rule only suspects: `cluster-warnings.js` shows it when runs have confirmed it.
//
// A rule has:
// - `of`: "topic" if it is checked for each topic, else it is played on the topic that is shown;
// - `cure(value, facts)`: the better settings, or nothing if all is well. `copies` is a new replication factor;
// - `trouble(moment)`: `{ settings, actions }` for one run. `moment` has the second `at`, a partition's `replicas`, the
//   `run`, and `ask(measure)` for a figure of that run before the trouble;
// - `harm`: a measure, the value above which it counts, and the words for it;
// - `seconds`: how long the run is after `at`, and `rate`: its records per second;
// - `with`: further settings of the person that the runs have. `needsLoad`: they have the real load, too;
// - `parts`: the texts for Do, Check and Undo, if the cure has other names in the simulator than in real life.

const { isIdempotent } = await partitura.tool("cluster-run");

const LOST = ["lost", 0, "lost acknowledged records"];
const FAILED = ["failed", 0, "failed to send records"];
const stopped = (seconds) => ["unavailable_ms", seconds * 1000, `stopped writes for more than ${seconds} s`];
const brokers = (ids) => ids.map((id) => `b${id}`).join();
const kill = (at, ids, how = "crash") => ids.map((id) => [at, `${how}:b${id}`]);
const killLeader = ({ at, replicas }) => ({ actions: kill(at, replicas.slice(0, 1)) });
const stopLeader = ({ at, replicas }) => ({ actions: kill(at, replicas.slice(0, 1), "stop") });

export const RULES = [
  {
    title: "Only one copy",
    of: "topic",
    story: "A broker loses its disk.",
    cure: (_, { copies, brokers }) => copies === 1 && brokers >= 3 && { copies: 3, "min.insync.replicas": 2 },
    trouble: ({ at, replicas: [leader] }) => ({
      actions: [...kill(at, [leader], "lose-disk"), [at + 2, `start:b${leader}`]],
    }),
    harm: LOST,
    seconds: 14,
  },
  {
    title: "min.insync.replicas needs every copy",
    of: "topic",
    story: "One broker stops cleanly, as in each upgrade.",
    cure: (_, { copies, minimum, brokers }) =>
      copies > 1 &&
      minimum >= copies &&
      (copies > 2 ? { "min.insync.replicas": copies - 1 } : brokers >= 3 && { copies: 3 }),
    trouble: stopLeader,
    harm: stopped(3),
    seconds: 5,
  },
  {
    title: "min.insync.replicas=1",
    of: "topic",
    story: "The followers stop for a moment. Then the leader loses its disk.",
    cure: (_, { copies, minimum, brokers }) =>
      copies > 1 && minimum === 1 && brokers >= 3 && { "min.insync.replicas": 2, ...(copies < 3 && { copies: 3 }) },
    trouble: ({ at, replicas: [leader, ...followers] }) => ({
      actions: [
        ...kill(at, followers, "stop"),
        ...kill(at + 3, [leader], "lose-disk"),
        ...kill(at + 4, [...followers, leader], "start"),
      ],
    }),
    harm: LOST,
    seconds: 10,
  },
  {
    title: "Unclean leader election",
    of: "topic",
    story: "The followers stop, then the leader. The followers come back first.",
    cure: (value) => value("unclean.leader.election.enable") === "true" && { "unclean.leader.election.enable": false },
    trouble: ({ at, replicas: [leader, ...followers] }) => ({
      settings: { "unclean.leader.election.interval.ms": 1000 },
      actions: [
        ...kill(at, followers, "stop"),
        ...kill(at + 3, [leader], "stop"),
        ...kill(at + 4, followers, "start"),
        [at + 8, `start:b${leader}`],
      ],
    }),
    harm: LOST,
    seconds: 11,
  },
  {
    title: "acks is not all",
    story: "The followers are 20 ms behind, and the leader is killed.",
    cure: (value, { copies }) => copies > 1 && (value("acks") ?? "all") !== "all" && { acks: "all" },
    trouble: ({ at, replicas: [leader, ...followers] }) => ({
      actions: [[at - 1, `impair:b${leader}:${brokers(followers)}:20:0`], ...kill(at, [leader])],
    }),
    harm: LOST,
    seconds: 11,
    rate: 200,
  },
  {
    title: "The producer is not idempotent",
    story: "The answers of a leader do not reach the producers for a while.",
    cure: (value) =>
      !isIdempotent(value) &&
      value("acks") !== "0" &&
      value("retries") !== "0" && {
        "enable.idempotence": true,
        acks: "all",
        "max.in.flight.requests.per.connection": 5,
      },
    trouble: ({ at, replicas: [leader] }) => ({
      settings: { "request.timeout.ms": 2000 },
      actions: [
        [at, `cut-one-way:b${leader}:p`],
        [at + 3, "heal"],
      ],
    }),
    harm: ["duplicated", 0, "stored records twice"],
    seconds: 6,
  },
  {
    title: "Few retries",
    story: "Only one replica is up for 8 s. The producer has acks=all, and min.insync.replicas is 2.",
    cure: (value, { copies }) => copies > 1 && value("retries") < 100 && { retries: 2147483647 },
    trouble: ({ at, replicas: [, ...followers] }) => ({
      settings: { acks: "all", "min.insync.replicas": 2 },
      actions: [...kill(at, followers, "stop"), ...kill(at + 8, followers, "start")],
    }),
    harm: FAILED,
    seconds: 11,
  },
  {
    title: "A short delivery.timeout.ms",
    story: "The leader is killed.",
    cure: (value) =>
      value("delivery.timeout.ms") < Number(value("broker.session.timeout.ms") ?? 9000) + 5000 && {
        "delivery.timeout.ms": 120000,
      },
    trouble: killLeader,
    harm: FAILED,
    seconds: 25,
    with: ["request.timeout.ms", "broker.session.timeout.ms"],
  },
  {
    title: "A long broker.session.timeout.ms",
    story: "The leader is killed.",
    cure: (value, { copies, minimum }) =>
      copies > minimum && value("broker.session.timeout.ms") > 12000 && { "broker.session.timeout.ms": 9000 },
    trouble: killLeader,
    harm: stopped(11),
    seconds: 13,
  },
  {
    title: "No controlled shutdown",
    story: "One broker stops, as in each upgrade.",
    cure: (value) => value("controlled.shutdown.enable") === "false" && { "controlled.shutdown.enable": true },
    trouble: stopLeader,
    harm: stopped(3),
    seconds: 5,
  },
  {
    title: "The offsets topic has one copy",
    story: "The broker that coordinates the group stops.",
    cure: (value, { brokers }) =>
      value("offsets.topic.replication.factor") === "1" && brokers >= 3 && { "offsets.topic.replication.factor": 3 },
    trouble: async ({ at, ask }) => ({ actions: kill(at, [await ask("coordinator")], "stop") }),
    harm: ["lag_ms", 5000, "stopped the commits of the whole group"],
    seconds: 8,
    remark:
      "This setting counts only when `__consumer_offsets` is created. If the topic exists, give it more copies with a reassignment.",
  },
  {
    title: "max.poll.records does not fit into max.poll.interval.ms",
    story: "The consumer has a backlog, and its database needs 50 ms for each record.",
    cure(value) {
      const fits = Math.floor((value("max.poll.interval.ms") ?? 300000) / 50);
      return (
        (value("max.poll.records") ?? 500) > fits && {
          "max.poll.records": Math.max(1, Math.min(500, Math.floor(fits / 2))),
        }
      );
    },
    // Ten times faster, so that the run is short: 5 ms for each record, and a tenth of the interval.
    trouble: ({ at, value }) => ({
      settings: {
        consumers: 1,
        "processing.ms": 5,
        "max.poll.interval.ms": Math.ceil((value("max.poll.interval.ms") ?? 300000) / 10),
        "start.consumers.ms": Math.round(at * 1000),
        "linger.ms": 500,
        "auto.offset.reset": "earliest",
      },
      actions: [
        [6.5, `rate:${Math.min(20000, 3 * (value("max.poll.records") ?? 500))}`],
        [9.5, "rate:0"],
      ],
    }),
    harm: ["redelivered", 0, "processed records again"],
    seconds: 20,
  },
  {
    title: "auto.offset.reset=latest",
    story: "The topic gets more partitions, and the producers learn of them before the group.",
    cure: (value) => value("auto.offset.reset") === "latest" && { "auto.offset.reset": "earliest" },
    // Clients refresh their metadata every 5 s here instead of every 5 minutes.
    trouble: ({ at, run }) => ({
      settings: { "metadata.max.age.ms": 5000, "start.consumers.ms": Math.round((at * 5000) % 4900) },
      actions: [[at, `add-partitions:${Math.min(128, 2 * run.replicas.length)}`]],
    }),
    harm: ["skipped_by_reset", 0, "skipped records that the group never reads"],
    seconds: 14,
  },
  {
    title: "A large fetch.min.bytes",
    story: "Nothing fails. The brokers wait until they have that many bytes.",
    cure: (value) => value("fetch.min.bytes") > 1000 && { "fetch.min.bytes": 1 },
    trouble: () => ({}),
    harm: ["p50_us", 100_000, "delayed half of the records by more than 100 ms"],
    seconds: 3,
    needsLoad: true,
    with: ["fetch.max.wait.ms"],
  },
  {
    title: "Java and librdkafka hash keys differently",
    story: "Nothing fails. Both write the same keys.",
    cure: (_, { hasTwoClients, partitions }) =>
      hasTwoClients && partitions > 1 && { "partitioner.class": "default,murmur2_random" },
    trouble: () => ({ settings: { subjects: "all", "partitioner.class": "default,consistent_random" } }),
    harm: ["keys_spread", 0, "put the records of one key into two partitions, where they have no order"],
    seconds: 2,
    remark:
      "The keys of these producers change their partitions once. Let the consumers catch up before you restart them.",
    parts: {
      change: "Set this in each producer with librdkafka:\n\n```properties\npartitioner=murmur2_random\n```",
      check: "Send one key with each client. Both records must have the same partition.",
      undo: "Remove `partitioner` again.",
    },
  },
];
