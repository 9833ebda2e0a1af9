#!/usr/bin/env bash
# Kafka's Java producer 4.4.0: when no broker is reachable, send() blocks instead of buffering, although the buffer is empty.
#
# One expects buffer.memory and delivery.timeout.ms to carry a producer through an outage. But the default
# metadata.recovery.strategy=rebootstrap drops the metadata once all known brokers are down. From then on each send() waits
# for max.block.ms, and fails its record. With the strategy none, the same record is buffered.
#
# Output seen:
#   rebootstrap: blocked, and failed with Topic orders not present in metadata after 2000 ms.
#   none: buffered
#
# Needs Java 25, Maven and Python 3. Starts a cluster of one node on two free ports.
set -euo pipefail

folder=$(mktemp -d)
node=
trap '[[ -z $node ]] || kill "$node" 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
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

read -r port control < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(2)]
print(*(s.getsockname()[1] for s in sockets))')
cat > server.properties <<SETTINGS
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:$control
listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$control
controller.listener.names=CONTROLLER
log.dirs=$folder/data
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
SETTINGS
cluster=$(run kafka.tools.StorageTool random-uuid)
run kafka.tools.StorageTool format --cluster-id "$cluster" --config server.properties >/dev/null
java -Xmx512m -XX:TieredStopAtLevel=1 -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

cat > Show.java <<'JAVA'
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

public class Show {
    public static void main(String[] arguments) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        }
        var record = new ProducerRecord<String, String>("orders", "order");
        var producers = new LinkedHashMap<String, KafkaProducer<String, String>>();
        for (String strategy : List.of("rebootstrap", "none")) {
            Map<String, Object> config =
                    Map.of("bootstrap.servers", arguments[0], "max.block.ms", 2000, "metadata.recovery.strategy", strategy);
            producers.put(strategy, new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
            producers.get(strategy).send(record).get();
        }

        ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow().destroyForcibly();
        Thread.sleep(3000);
        for (var entry : producers.entrySet()) {
            var result = entry.getValue().send(record);
            try {
                System.out.println(entry.getKey() + ": " + (result.isDone() ? result.get() : "buffered"));
            } catch (ExecutionException e) {
                System.out.println(entry.getKey() + ": blocked, and failed with " + e.getCause().getMessage());
            }
        }
    }
}
JAVA
seen=$(timeout 180 java -cp 'lib/*' Show.java "localhost:$port" "$node" 2>/dev/null)
echo "$seen"

[[ $seen == 'rebootstrap: blocked, and failed with Topic orders not present in metadata'*'none: buffered' ]]
