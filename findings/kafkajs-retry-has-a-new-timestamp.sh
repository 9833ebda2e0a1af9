#!/usr/bin/env bash
# kafkajs 2.2.4: each attempt of a send gets a new timestamp, so a duplicate differs from its original.
#
# kafkajs reads the clock when it encodes a request, and it encodes each retry anew. So CreateTime is the time of the
# attempt, not of send(). A consumer cannot tell a duplicate by key, value and timestamp, and the two copies can fall
# into two windows. The way out is to give each message a timestamp. Here a proxy drops the answer to the first attempt
# of each send.
#
# Output seen, with Apache Kafka 4.4.0: "default: 2 copies, 2 timestamps" and "own: 2 copies, 1 timestamps".
#
# Needs Java 17, Maven, Python 3 and Node.js. Starts a cluster of one node and a proxy on three free ports.
set -euo pipefail

folder=$(mktemp -d)
node=
trap '[[ -z $node ]] || kill "$node"; wait; rm -rf "$folder"' EXIT
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version>
    </dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime
run() { java -cp 'lib/*' "$@" 2>/dev/null; }

read -r port control proxy < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
cat > server.properties <<SETTINGS
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:$control
listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$control
advertised.listeners=PLAINTEXT://localhost:$proxy
controller.listener.names=CONTROLLER
log.dirs=$folder/data
offsets.topic.replication.factor=1
SETTINGS
cluster=$(run kafka.tools.StorageTool random-uuid)
run kafka.tools.StorageTool format --cluster-id "$cluster" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!
npm install --silent --no-audit --ignore-scripts --prefix . kafkajs@2.2.4

cat > retry.mjs <<'JS'
import net from "node:net";
import { Kafka, logLevel } from "kafkajs";

const [port, proxy] = process.argv.slice(2).map(Number);
let victim = null;
net.createServer((client) => {
  const broker = net.connect(port, "localhost");
  let dropsAnswer = false;
  client.on("data", (bytes) => {
    if (victim && bytes.includes(victim)) [dropsAnswer, victim] = [true, null];
    broker.write(bytes);
  });
  broker.on("data", (bytes) => (dropsAnswer ? broker.destroy() : client.write(bytes)));
  broker.on("error", () => {}).on("close", () => client.end());
  client.on("error", () => {}).on("close", () => broker.end());
}).listen(proxy, "localhost");

const kafka = new Kafka({ brokers: [`localhost:${proxy}`], logLevel: logLevel.NOTHING });
const admin = kafka.admin({ retry: { retries: 20 } });
await admin.connect();
await admin.createTopics({ topics: [{ topic: "orders" }] });
const producer = kafka.producer();
await producer.connect();
const send = (message) => producer.send({ topic: "orders", messages: [message] });
await send({ value: "start" });
victim = "default";
await send({ value: "default" });
victim = "own";
await send({ value: "own", timestamp: String(Date.now()) });
await send({ value: "end" });

const times = { start: [], default: [], own: [] };
const consumer = kafka.consumer({ groupId: "billing" });
await consumer.subscribe({ topic: "orders", fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    if (`${message.value}` !== "end") return times[message.value].push(message.timestamp);
    for (const name of ["default", "own"]) {
      console.log(`${name}: ${times[name].length} copies, ${new Set(times[name]).size} timestamps (${times[name]})`);
    }
    process.exit(0);
  },
});
JS
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 120 node retry.mjs "$port" "$proxy")
echo "$seen"

[[ $seen == *"default: 2 copies, 2 timestamps"*"own: 2 copies, 1 timestamps"* ]]
