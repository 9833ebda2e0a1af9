// A compose file with the cluster of a run: its brokers with their ids and settings, one controller, and its topic.

const [{ roleOf }, { runOf }, { zones }] = await Promise.all(
  ["cluster-settings", "cluster-run", "cluster-failures"].map((name) => partitura.tool(name)),
);

const IMAGE = "apache/kafka:4.4.0";

/** The text of the file. Throws a sentence if the topic does not fit into a run. */
export function compose(cluster, topic) {
  const { settings, replicas } = runOf(cluster, topic, Infinity);
  const brokers = settings["broker.ids"].split(",").map(Number);
  const copies = Math.min(...replicas.map(({ length }) => length));
  const controller = brokers.at(-1) + 1;
  const shared = {
    "controller.quorum.voters": `${controller}@controller:9093`,
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
    ...Object.fromEntries(Object.entries(settings).filter(([name]) => roleOf(name) === "broker")),
  };
  const all = zones(cluster);
  const rack = (id) =>
    all.flatMap(({ name, brokers }, place) =>
      brokers.includes(id) ? [["broker.rack", name ?? `zone-${place + 1}`]] : [],
    );
  const service = (name, own) => [
    `  ${name}:`,
    `    image: ${IMAGE}`,
    "    environment:",
    ...Object.entries({ ...own, ...shared }).map(
      ([key, value]) => `      KAFKA_${key.toUpperCase().replaceAll(".", "_")}: "${value}"`,
    ),
  ];
  const broker = (id) =>
    service(`broker-${id}`, {
      "node.id": id,
      "process.roles": "broker",
      listeners: `PLAINTEXT://broker-${id}:9092`,
      ...Object.fromEntries(rack(id)),
    });
  const configs = Object.entries(settings)
    .filter(([name]) => roleOf(name) === "topic")
    .map(([name, value]) => `--config ${name}=${value}`);
  const create = `--create --if-not-exists --topic ${topic.name} --replica-assignment ${replicas.map((own) => own.slice(0, copies).join(":"))} ${configs.join(" ")}`;
  return [
    `# ${topic.name} with the brokers and the placement of your cluster. Start it with: docker compose up`,
    "services:",
    ...service("controller", {
      "node.id": controller,
      "process.roles": "controller",
      listeners: "CONTROLLER://controller:9093",
    }),
    ...brokers.flatMap(broker),
    "  create-topic:",
    `    image: ${IMAGE}`,
    "    restart: on-failure # It needs all brokers.",
    `    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server broker-${brokers[0]}:9092 ${create}`,
    "",
  ].join("\n");
}
