// Reads what Kafka's command-line tools print, from version 2.2 to 4.4. Terminals turn tabs into spaces, so only the
// words count. Hosts and the ids of clients are not kept.

const numbers = (list = "") => list.split(",").filter(Boolean).map(Number);
const offset = (text) => (/^\d+$/.test(text) ? Number(text) : undefined);

const TOPIC =
  /^Topic: ?([\w.-]+)\s+(?:TopicId: \S+\s+)?PartitionCount: ?(\d+)\s+ReplicationFactor: ?\d+\s+Configs: ?(.*)/;
const PARTITION = /^Topic: ([\w.-]+)\s+Partition: (\d+)\s+Leader: (\S+)\s+Replicas: ([\d,]+)\s+Isr: ?([\d,]*)/;
const GROUP_HEADER = /^(GROUP\s+)?TOPIC\s+PARTITION\s.*CURRENT-OFFSET/;
/** Tables that say nothing of use here: members and states of groups, share groups, and the replicas of the quorum. */
const OTHER_HEADER =
  /^(GROUP\s+(CONSUMER-ID|COORDINATOR|GROUP-INSTANCE-ID|STATE|TYPE|TOPIC\s.*(START|NEW)-OFFSET)|NodeId\s)/;
const CONFIGS_HEADER = /^(?:All|Dynamic|Default) configs for (?:topic ([\w.-]+)|broker)/;
const CONFIG = /^([a-z][a-z0-9.]+)=(\S*) sensitive=/;
const QUOTA = /^(?:Quota c|C)onfigs for (the default )?(?:client-id|user-principal).* are (.*)/;
const VOTERS = /^CurrentVoters:\s+(.*)/;
/** Prompts, commands, logs, and lines of the tools that say nothing of use here. */
const NOISE =
  /^[$#>]|kafka-[a-z-]+(\.sh|\.bat)?\s|^\[\d{4}-|^Consumer group '|^Warning:|^Quota configs|^(ClusterId|Leader\w+|HighWatermark|MaxFollower\w+|\w*Observers):/;

/** Whether a text has a line that one of the tools prints. */
export const isOutput = (text) =>
  text
    .split("\n")
    .some((line) =>
      [TOPIC, PARTITION, GROUP_HEADER, OTHER_HEADER, CONFIGS_HEADER, QUOTA, VOTERS].some((form) =>
        form.test(line.trim()),
      ),
    );

/**
 * Reads a text. Returns `{ topics, partitions, offsets, settings, quotas, voters, seconds, hasOthers, unread }`. A setting is
 * `{ topic, name, value }`, without a topic for a broker. A quota is `{ name, bytes, isDefault }`, without its client.
 * `unread` has the numbers of lines, from 1.
 */
export function readOutput(text) {
  const found = { topics: [], partitions: [], offsets: [], settings: [], quotas: [], unread: [] };
  const members = new Map();
  let columns;
  let configsOf;
  let isInOther = false;

  function addPartition([, topic, index, leader, replicas, isr], line) {
    const elr = numbers(/\sElr: ([\d,]+)/.exec(line)?.[1]);
    // During a reassignment the list has the old and the new replicas. A new one is no copy yet.
    const adding = numbers(/\sAdding Replicas: ([\d,]+)/.exec(line)?.[1]);
    const own = numbers(replicas).filter((broker) => !adding.includes(broker));
    found.partitions.push({
      topic,
      index: Number(index),
      leader: offset(leader),
      replicas: own,
      isr: numbers(isr),
      elr,
      isMoving: adding.length > 0,
    });
  }
  function addTopic([, topic, size, configs]) {
    found.topics.push({ name: topic, size: Number(size) });
    // A value can have commas: `cleanup.policy=compact,delete`.
    for (const pair of configs.split(/,(?=[a-z.]+=)/).filter(Boolean)) {
      const [name, value] = pair.split("=");
      found.settings.push({ topic, name, value });
    }
  }
  function beginOffsets(_, line) {
    [columns, isInOther] = [line.split(/\s+/), false];
  }
  function beginOther() {
    [columns, isInOther, found.hasOthers] = [undefined, true, true];
  }
  function beginConfigs([, topic]) {
    configsOf = topic;
  }
  function addConfig([, name, value]) {
    found.settings.push({ topic: configsOf, name, value });
  }
  function addQuotas([, theDefault, quotas]) {
    for (const [, name, bytes] of quotas.matchAll(/\b((?:producer|consumer)_byte_rate)=([\d.E]+)/g)) {
      if (Number(bytes) > 0) found.quotas.push({ name, bytes: Number(bytes), isDefault: Boolean(theDefault) });
    }
  }
  function setVoters([, voters]) {
    const ids = [...voters.matchAll(/"id": ?(\d+)/g)].map(([, id]) => Number(id));
    found.voters = ids.length ? ids : numbers(voters.replace(/[[\]\s]/g, ""));
  }
  const readers = [
    [PARTITION, addPartition],
    [TOPIC, addTopic],
    [GROUP_HEADER, beginOffsets],
    [OTHER_HEADER, beginOther],
    [CONFIGS_HEADER, beginConfigs],
    [CONFIG, addConfig],
    [QUOTA, addQuotas],
    [VOTERS, setVoters],
  ];

  for (const [place, whole] of text.split("\n").entries()) {
    const line = whole.trim();
    isInOther &&= Boolean(line);
    const [form, read] = readers.find(([form]) => form.test(line)) ?? [];
    if (form) {
      read(form.exec(line), line);
      continue;
    }
    const row = columns && offsetsIn(line, columns, members);
    const sleep = /\bsleep (\d+)([mh]?)/.exec(line);
    if (row) found.offsets.push(row);
    else if (sleep) found.seconds = sleep[1] * ({ m: 60, h: 3600 }[sleep[2]] ?? 1);
    else if (line && !isInOther && !NOISE.test(line)) found.unread.push(place + 1);
  }
  return found;
}

/** A row of `kafka-consumer-groups --describe`. Members are numbered in the order of their first row. */
function offsetsIn(line, columns, members) {
  const words = line.split(/\s+/);
  // The name of a group can have spaces.
  const extra =
    columns[0] === "GROUP"
      ? words.findIndex(
          (_, place) => place > 1 && /^\d+ (\d+|-) (\d+|-)$/.test(words.slice(place, place + 3).join(" ")),
        ) - 2
      : 0;
  if (extra > 0) words.splice(0, extra + 1, words.slice(0, extra + 1).join(" "));
  const cell = (name) => words[columns.indexOf(name)];
  const [index, committed, end] = ["PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET"].map(cell);
  if (!/^\d+$/.test(index) || ![committed, end].every((text) => /^(\d+|-)$/.test(text))) return undefined;
  const id = cell("CONSUMER-ID") ?? "-";
  if (id !== "-" && !members.has(id)) members.set(id, members.size + 1);
  // Kafka 2.2 does not print the group.
  return {
    group: cell("GROUP") ?? "group",
    topic: cell("TOPIC"),
    index: Number(index),
    committed: offset(committed),
    end: offset(end),
    member: members.get(id),
  };
}
