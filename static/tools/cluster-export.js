// What a person takes back to the real cluster: only what changes, in the format that was pasted, and how to undo it.

const [{ roleOf }, { RUNS, withCopies }] = await Promise.all(
  ["cluster-settings", "cluster-warnings"].map((name) => partitura.tool(name)),
);

const SERVER = '--bootstrap-server "$BOOTSTRAP"';
/** Bytes per second for the copying of a reassignment. */
const THROTTLE = 20_000_000;
const FENCE = "```";
const block = (language, ...lines) => [FENCE + language, ...lines, FENCE].join("\n");

export const verdict = ({ rule }, { harmed, cured }) =>
  `${harmed} of ${RUNS} runs ${rule.harm[2]}. With the cure: ${cured} of ${RUNS}.`;

/** The cure of a warning as Markdown, with the parts Why, Do, Check and Undo. `address` is that of the page. */
export function fix(cluster, suspect, proof, address) {
  const { rule, topic, cure, others } = suspect;
  const parts = rule.parts
    ? [rule.parts]
    : [{ topic, cure }, ...others].flatMap(({ topic, cure: { copies, ...settings } }) => [
        // The copies come first: a higher minimum would stop the writes without them.
        ...(copies ? [reassignment(cluster, topic, copies)] : []),
        ...Object.entries(settings)
          .filter(([name, value]) => cluster.value(name, topic) !== String(value))
          .map(([name, value]) => setting(cluster, topic, name, value)),
      ]);
  const all = (name, list = parts) => [...new Set(list.map((part) => part[name]))];
  const played = others.length ? ` The runs played ${topic.name}. The other topics have the same setting.` : "";
  const why = `Simulated: ${rule.story} ${verdict(suspect, proof)}${played} [One of the runs](${address}${proof.link})`;
  return markdown(rule.title, why, [...all("change"), rule.remark], all("check"), all("undo", parts.toReversed()));
}

function markdown(title, why, change, check, undo) {
  const parts = [
    `# ${title}`,
    "Nothing here was run on your cluster.",
    "## Why",
    why,
    "## Do",
    change,
    "## Check",
    check,
    "## Undo",
    undo,
  ];
  return `${parts.flat().filter(Boolean).join("\n\n")}\n`;
}

/** The same for the answer to a question, `{ sentence, link }`, that has `partitions` or `consumers`. */
export function follow(cluster, topic, { label, partitions, consumers }, { sentence, link }, address) {
  const [title, why] = [
    `${topic.name}: ${label}`,
    `${sentence.replaceAll("\n", " ")}${link ? ` [Both runs](${address}${link})` : ""}`,
  ];
  if (partitions) {
    const warning =
      "This cannot be undone. Keys that move lose their order, so let the group catch up first. With auto.offset.reset=latest, a group can miss the first records of the new partitions.";
    const alter = block("sh", `kafka-topics.sh ${SERVER} --alter --topic ${topic.name} --partitions ${partitions}`);
    return markdown(
      title,
      why,
      [warning, alter],
      describe(topic),
      "Kafka cannot remove partitions. Only a new topic has fewer.",
    );
  }
  const { name, members } = cluster.load(topic);
  const threads = Number(cluster.value("listener.concurrency") ?? 1);
  const more = Math.ceil((consumers - members) / threads);
  const [what, each] = [more === 1 ? "instance" : "instances", threads > 1 ? ` Each has ${threads} consumers.` : ""];
  const check = block(
    "sh",
    `kafka-consumer-groups.sh ${SERVER} --describe --members --group '${name.replaceAll("'", `'\\''`)}'`,
  );
  return markdown(
    title,
    why,
    `Start ${more} more ${what} of the application.${each}`,
    check,
    `Stop the new ${what} again.`,
  );
}

const describe = (topic) => block("sh", `kafka-topics.sh ${SERVER} --describe --topic ${topic.name}`);

function reassignment(cluster, topic, copies) {
  const partitions = [...topic.partitions.values()];
  const before = partitions.map(({ replicas }) => replicas);
  const steps = (file, replicas) => {
    const lines = partitions.map(
      ({ index }, place) => `  ${JSON.stringify({ topic: topic.name, partition: index, replicas: replicas[place] })}`,
    );
    const tool = `kafka-reassign-partitions.sh ${SERVER} --reassignment-json-file ${file}`;
    const verify = `while ${tool} --verify | grep 'still in progress'; do sleep 5; done  # The last round removes the throttle.`;
    return block(
      "sh",
      `cat > ${file} <<'END'`,
      `{"version":1,"partitions":[\n${lines.join(",\n")}\n]}`,
      "END",
      `${tool} --throttle ${THROTTLE} --execute`,
      verify,
    );
  };
  const wait = partitions.some(({ isMoving }) => isMoving)
    ? " A reassignment of this topic is under way. Wait for its end, and paste the topic again."
    : "";
  const cost = `This gives each partition of ${topic.name} ${copies} copies. The new ones need disk space, and are copied at ${THROTTLE / 1e6} MB/s.${wait}`;
  return {
    change: `${cost}\n\n${steps(`${topic.name}-more.json`, withCopies(cluster, before, copies))}`,
    check: describe(topic),
    undo: steps(`${topic.name}-before.json`, before),
  };
}

function setting(cluster, topic, name, value) {
  const role = roleOf(name);
  const own = role === "topic" ? topic.settings.get(name) : cluster.settings.get(name);
  if (role === "topic" && !topic.isStrimzi) {
    const alter = (what) =>
      block("sh", `kafka-configs.sh ${SERVER} --alter --entity-type topics --entity-name ${topic.name} ${what}`);
    return {
      change: alter(`--add-config ${name}=${value}`),
      check: describe(topic),
      undo: alter(own ? `--add-config ${name}=${own.value}` : `--delete-config ${name}`),
    };
  }
  // A setting that was not there goes into the file that has the others of its role.
  const { format } =
    role === "topic"
      ? { format: "strimzi" }
      : (own ?? [...cluster.settings].find(([other]) => roleOf(other) === role)?.[1] ?? {});
  const key =
    own?.key ??
    { spring: `spring.kafka.${role}.properties.${name}`, compose: `KAFKA_${name.toUpperCase().replaceAll(".", "_")}` }[
      format
    ] ??
    name;
  const line = (value) =>
    format in YAML ? block("yaml", YAML[format](key, value, role)) : block("properties", `${key}=${value}`);
  // The controller fences a broker, and it takes the timeout from its own file.
  const node = name === "broker.session.timeout.ms" ? "controller and broker" : role;
  const whose = role === "topic" ? `the KafkaTopic ${topic.name}` : `the settings of each ${node}`;
  return {
    change: `Set this in ${whose}${role === "topic" ? "" : ", and restart one after the other"}:\n\n${line(value)}`,
    check:
      role === "topic"
        ? describe(topic)
        : `Each ${node} logs its settings when it starts. Look for \`${name} = \` there.`,
    undo: own ? line(own.value) : `Remove \`${key}\` again.`,
  };
}

/** Spring reads a name with dots as it reads nested ones. */
const YAML = {
  spring: (key, value) => `${key}: "${value}"`,
  compose: (key, value) => `environment:\n  ${key}: "${value}"`,
  strimzi: (key, value, role) =>
    role === "topic"
      ? `spec:\n  config:\n    ${key}: "${value}"`
      : `spec:\n  kafka:\n    config:\n      ${key}: "${value}"`,
};
