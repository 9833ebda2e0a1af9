// Reads settings from properties, compose files, Spring's YAML and Strimzi resources. It keeps only the settings that
// are listed here, and only values of their form. So no password and no host can get any further.

const NUMBER = /^-?\d{1,15}$/;
const SWITCH = /^(true|false)$/;
/** A line that a file of keys, such as `cart-1:{…}` or `anna.k=3`, hardly has. */
const PROPERTY =
  /^\s*(acks|retries|listeners|(auto|batch|bootstrap|broker|buffer|client|compression|controlled|controller|default|delivery|enable|fetch|group|heartbeat|isolation|key|linger|log|max|min|node|num|offsets|partition|process|replica|request|retention|sasl|security|session|spring|ssl|unclean|value|zookeeper)(\.[a-zA-Z-]+)+)\s*[=:]/m;
/** Files of variables and of JAAS have no setting of use here. They must not be taken for keys. */
const OTHER_SETTING = /^\s*(export\s+)?[A-Z][A-Z0-9]*(_[A-Z0-9]+)+=|^\s*password\s*=|LoginModule\s+required/m;
const STRATEGIES = {
  RangeAssignor: "range",
  RoundRobinAssignor: "roundrobin",
  StickyAssignor: "sticky",
  CooperativeStickyAssignor: "cooperative-sticky",
};
const numeric = (names) => Object.fromEntries(names.split(" ").map((name) => [name, NUMBER]));

/** The settings of each role, with the form of their values. */
const ROLES = {
  topic: { ...numeric("min.insync.replicas retention.ms"), "unclean.leader.election.enable": SWITCH },
  broker: {
    ...numeric("broker.session.timeout.ms replica.lag.time.max.ms offsets.topic.replication.factor"),
    "controlled.shutdown.enable": SWITCH,
  },
  producer: {
    ...numeric(
      "retries max.in.flight.requests.per.connection delivery.timeout.ms request.timeout.ms linger.ms batch.size buffer.memory",
    ),
    acks: /^(0|1|all)$/,
    "enable.idempotence": SWITCH,
    "compression.type": /^(none|gzip|snappy|lz4|zstd)$/,
  },
  consumer: {
    ...numeric(
      "max.poll.records max.poll.interval.ms session.timeout.ms heartbeat.interval.ms fetch.min.bytes fetch.max.wait.ms auto.commit.interval.ms",
    ),
    "auto.offset.reset": /^(earliest|latest|none)$/,
    "enable.auto.commit": SWITCH,
    "isolation.level": /^read_(un)?committed$/,
    "partition.assignment.strategy": /^(,?(range|roundrobin|sticky|cooperative-sticky))+$/,
  },
  listener: { "listener.concurrency": /^[1-9]\d{0,3}$/, "listener.ack.mode": /^(record|batch)$/ },
};
/** Spring's names that are not Kafka's with hyphens (`KafkaProperties`). */
const SPRING = {
  "fetch.min.size": "fetch.min.bytes",
  "fetch.max.wait": "fetch.max.wait.ms",
  "heartbeat.interval": "heartbeat.interval.ms",
  "auto.commit.interval": "auto.commit.interval.ms",
};
const UNITS = { b: 1, kb: 1024, mb: 1024 ** 2, gb: 1024 ** 3, ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

export const roleOf = (name) => Object.keys(ROLES).find((role) => Object.hasOwn(ROLES[role], name));

/** The value as the simulator writes it. Undefined if the setting does not matter here, or the value is none of its. */
export function settingValue(name, given) {
  let value = String(given).trim();
  if (name === "partition.assignment.strategy")
    value = value
      .split(",")
      .map((one) => STRATEGIES[one.trim().split(".").pop()] ?? one.trim())
      .join();
  value = value.toLowerCase().replace("read-", "read_");
  if (name === "acks" && value === "-1") value = "all";
  const [, amount, unit] = /^(\d+)(b|kb|mb|gb|ms|s|m|h)$/.exec(value) ?? [];
  if (unit) value = String(amount * UNITS[unit]);
  return ROLES[roleOf(name)]?.[name].test(value) ? value : undefined;
}

/**
 * Reads a file. Returns `{ format, settings }`, or undefined if it is none of the formats. A setting is
 * `{ topic, name, value, key }`, where `key` is its name in the file. In a compose file it has the number of its `service`.
 * Throws `{ line }` for broken YAML.
 */
export async function readSettings(text) {
  if (/^(spring|services|apiVersion):(\s|$)/m.test(text)) return readYaml(text);
  if (!PROPERTY.test(text) && !OTHER_SETTING.test(text)) return undefined;
  const { getProperties } = await partitura.tool("properties-file");
  const pairs = Object.entries(getProperties(text));
  const isConsumer = pairs.some(([key]) => key === "group.id");
  // A consumer has a `request.timeout.ms`, too, and a broker a `compression.type`.
  const isOther = (key) =>
    roleOf(key) === "producer" && (isConsumer || pairs.some(([key]) => /^(node|broker)\.id$/.test(key)));
  return {
    format: "properties",
    settings: pairs.map(([key, value]) =>
      key.startsWith("spring.") ? ofSpring(key, value) : { key, name: isOther(key) ? "" : key, value },
    ),
  };
}

async function readYaml(text) {
  const { loadAll, CORE_SCHEMA, mergeTag } = await partitura.tool("js-yaml");
  let documents;
  try {
    documents = loadAll(text, { schema: CORE_SCHEMA.withTags(mergeTag) })
      .flatMap((one) => (one?.kind === "List" ? one.items : one))
      .filter(Boolean);
  } catch ({ mark }) {
    // The library's message quotes the file, which can have a password.
    throw { line: (mark?.line ?? 0) + 1 };
  }
  const [format, read] = documents.some((one) => one.spring)
    ? ["spring", spring]
    : documents.some((one) => one.services)
      ? ["compose", compose]
      : ["strimzi", strimzi];
  return { format, settings: documents.flatMap(read) };
}

/** Aliases can make a document circular, so the depth has a limit. */
function flat(value, path, depth = 0) {
  if (typeof value !== "object" || value === null) return [[path, value]];
  return depth > 3 ? [] : Object.entries(value).flatMap(([key, inner]) => flat(inner, `${path}.${key}`, depth + 1));
}

function spring({ spring: all }) {
  const pairs = flat(all ?? {}, "spring", -1);
  const isForTests = pairs.some(([key, value]) => /on-profile$|^spring\.profiles$/.test(key) && !/prod/i.test(value));
  return isForTests
    ? []
    : pairs.filter(([key]) => key.startsWith("spring.kafka.")).map(([key, value]) => ofSpring(key, value));
}

function ofSpring(key, value) {
  const [, role, rest = ""] = /^spring\.kafka\.(?:(producer|consumer)\.)?(?:properties\.)?(.*)/.exec(key) ?? [];
  const dotted = rest.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`).replaceAll("-", ".");
  const name = SPRING[dotted] ?? dotted;
  return { key, name: role && role !== roleOf(name) ? "" : name, value };
}

function compose(document) {
  const pairs = ({ environment }) =>
    Array.isArray(environment) ? environment.map((pair) => String(pair).split("=")) : Object.entries(environment ?? {});
  const setting = ([key, value]) => ({
    key,
    name: key
      .replace(/^KAFKA_(CFG_)?/, "")
      .toLowerCase()
      .replaceAll("_", "."),
    value,
  });
  const ofService = (one, service) =>
    pairs(one)
      .filter(([key]) => key.startsWith("KAFKA_"))
      .map((pair) => ({ ...setting(pair), service }));
  return Object.values(document.services ?? {})
    .filter(Boolean)
    .flatMap(ofService)
    .filter(isOfBroker);
}

function strimzi({ kind, metadata, spec }) {
  const topic = kind === "KafkaTopic" ? String(spec?.topicName ?? metadata?.name) : undefined;
  const config = (kind === "Kafka" ? spec?.kafka?.config : topic && spec?.config) || {};
  // The first entry only says that the operator owns the topic.
  return [
    ...(topic ? [{ topic }] : []),
    ...Object.entries(config)
      .map(([key, value]) => ({ topic, key, name: key, value }))
      .filter(isOfBroker),
  ];
}

const isOfBroker = ({ name }) => roleOf(name) !== "producer" && roleOf(name) !== "consumer";
