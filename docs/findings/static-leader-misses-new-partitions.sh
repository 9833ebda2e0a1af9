#!/usr/bin/env bash
# Apache Kafka 4.4.0, Java consumer, classic protocol: partitions that are added while a group's static leader restarts get no owner.
#
# Only the leader watches the number of partitions, and starts a rebalance when it changes. A static leader that comes back within
# its session keeps its old assignment (KIP-814), but takes the metadata of now as what that assignment was made from. So it never
# sees a change. The group is stable, and nobody reads the new partitions until something else causes a rebalance.
# A leader that keeps running gets new partitions within metadata.max.age.ms.
#
# Output seen: "restarted: 1 of 3 partitions", and "kept running: 4 of 4 partitions".
#
# Needs Java 25 and Maven. Starts a cluster of one node on two free ports.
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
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
SETTINGS
run kafka.tools.StorageTool format --cluster-id "$(run kafka.tools.StorageTool random-uuid)" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

cat > Static.java <<'JAVA'
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

class Static {
    static KafkaConsumer<String, String> member(String address) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", "billing",
            "group.instance.id", "clerk", "metadata.max.age.ms", 1000, "session.timeout.ms", 120_000);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
        return consumer;
    }

    static void report(String when, KafkaConsumer<?, ?> consumer) {
        for (long end = System.nanoTime() + 20_000_000_000L; System.nanoTime() < end; ) consumer.poll(Duration.ofMillis(100));
        System.out.printf("%s: %d of %d partitions%n", when, consumer.assignment().size(), consumer.partitionsFor("orders").size());
    }

    public static void main(String[] address) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", address[0]))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            member(address[0]).close();
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all().get();
            Thread.sleep(3000);
            try (var again = member(address[0])) {
                report("restarted", again);
                admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(4))).all().get();
                report("kept running", again);
            }
        }
    }
}
JAVA
seen=$(run Static.java "localhost:$port")
echo "$seen"
[[ $seen == $'restarted: 1 of 3 partitions\nkept running: 4 of 4 partitions' ]]
