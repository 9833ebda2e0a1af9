// Reads what Kafka's command-line tools print, from version 2.2 to 4.4. Terminals turn tabs into spaces, so only the
// words count. Hosts and the ids of clients are not kept.

const numbers = (list = "") => list.split(",").filter(Boolean).map(Number);
const offset = (text) => (/^\d+$/.test(text) ? Number(text) : undefined);

const TOPIC = /^Topic: ?([\w.-]+)\s+(?:TopicId: \S+\s+)?PartitionCount: ?(\d+)\s+ReplicationFactor: ?\d+\s+Configs: ?(.*)/;
const PARTITION = /^Topic: ([\w.-]+)\s+Partition: (\d+)\s+Leader: (\S+)\s+Replicas: ([\d,]+)\s+Isr: ?([\d,]*)/;
const GROUP_HEADER = /^(GROUP\s+)?TOPIC\s+PARTITION\s.*CURRENT-OFFSET/;
/** Tables that say nothing of use here: members and states of groups, share groups, and the replicas of the quorum. */
const OTHER_HEADER = /^(GROUP\s+(CONSUMER-ID|COORDINATOR|GROUP-INSTANCE-ID|STATE|TYPE|TOPIC\s.*(START|NEW)-OFFSET)|NodeId\s)/;
const CONFIGS_HEADER = /^(?:All|Dynamic|Default) configs for (?:topic ([\w.-]+)|broker)/;
const CONFIG = /^([a-z][a-z0-9.]+)=(\S*) sensitive=/;
const QUOTA = /^(?:Quota c|C)onfigs for (the default )?(?:client-id|user-principal).* are (.*)/;
const VOTERS = /^CurrentVoters:\s+(.*)/;
/** Prompts, commands, logs, and lines of the tools that say nothing of use here. */
const NOISE = /^[$#>]|kafka-[a-z-]+(\.sh|\.bat)?\s|^\[\d{4}-|^Consumer group '|^Warning:|^Quota configs|^(ClusterId|Leader\w+|HighWatermark|MaxFollower\w+|\w*Observers):/;

/** Whether a text has a line that one of the tools prints. */
export const isOutput = (text) => text.split("\n").some((line) => [TOPIC, PARTITION, GROUP_HEADER, OTHER_HEADER, CONFIGS_HEADER, QUOTA, VOTERS].some((form) => form.test(line.trim())));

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

  text.split("\n").forEach((whole, place) => {
    const line = whole.trim();
    let match;
    isInOther &&= Boolean(line);
    if ((match = PARTITION.exec(line))) {
      const [, topic, index, leader, replicas, isr] = match;
      const elr = numbers(/\sElr: ([\d,]+)/.exec(line)?.[1]);
      // During a reassignment the list has the old and the new replicas. A new one is no copy yet.
      const adding = numbers(/\sAdding Replicas: ([\d,]+)/.exec(line)?.[1]);
      const own = numbers(replicas).filter((broker) => !adding.includes(broker));
      found.partitions.push({ topic, index: Number(index), leader: offset(leader), replicas: own, isr: numbers(isr), elr, isMoving: adding.length > 0 });
    } else if ((match = TOPIC.exec(line))) {
      found.topics.push({ name: match[1], size: Number(match[2]) });
      // A value can have commas: `cleanup.policy=compact,delete`.
      for (const pair of match[3].split(/,(?=[a-z.]+=)/).filter(Boolean)) {
        const [name, value] = pair.split("=");
        found.settings.push({ topic: match[1], name, value });
      }
    } else if (GROUP_HEADER.test(line)) {
      [columns, isInOther] = [line.split(/\s+/), false];
    } else if (OTHER_HEADER.test(line)) {
      [columns, isInOther, found.hasOthers] = [undefined, true, true];
    } else if ((match = CONFIGS_HEADER.exec(line))) {
      configsOf = match[1];
    } else if ((match = CONFIG.exec(line))) {
      found.settings.push({ topic: configsOf, name: match[1], value: match[2] });
    } else if ((match = QUOTA.exec(line))) {
      for (const [, name, bytes] of match[2].matchAll(/\b((?:producer|consumer)_byte_rate)=([\d.E]+)/g)) {
        if (Number(bytes) > 0) found.quotas.push({ name, bytes: Number(bytes), isDefault: Boolean(match[1]) });
      }
    } else if ((match = VOTERS.exec(line))) {
      const ids = [...match[1].matchAll(/"id": ?(\d+)/g)].map(([, id]) => Number(id));
      found.voters = ids.length ? ids : numbers(match[1].replace(/[[\]\s]/g, ""));
    } else if ((match = columns && offsetsIn(line, columns, members))) {
      found.offsets.push(match);
    } else if ((match = /\bsleep (\d+)([mh]?)/.exec(line))) {
      found.seconds = match[1] * ({ m: 60, h: 3600 }[match[2]] ?? 1);
    } else if (line && !isInOther && !NOISE.test(line)) {
      found.unread.push(place + 1);
    }
  });
  return found;
}

/** A row of `kafka-consumer-groups --describe`. Members are numbered in the order of their first row. */
function offsetsIn(line, columns, members) {
  const words = line.split(/\s+/);
  // The name of a group can have spaces.
  const extra = columns[0] === "GROUP" ? words.findIndex((_, place) => place > 1 && /^\d+ (\d+|-) (\d+|-)$/.test(words.slice(place, place + 3).join(" "))) - 2 : 0;
  if (extra > 0) words.splice(0, extra + 1, words.slice(0, extra + 1).join(" "));
  const cell = (name) => words[columns.indexOf(name)];
  const [index, committed, end] = ["PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET"].map(cell);
  if (!/^\d+$/.test(index) || ![committed, end].every((text) => /^(\d+|-)$/.test(text))) return undefined;
  const id = cell("CONSUMER-ID") ?? "-";
  if (id !== "-" && !members.has(id)) members.set(id, members.size + 1);
  // Kafka 2.2 does not print the group.
  return { group: cell("GROUP") ?? "group", topic: cell("TOPIC"), index: Number(index), committed: offset(committed), end: offset(end), member: members.get(id) };
}
