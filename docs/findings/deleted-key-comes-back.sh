#!/usr/bin/env bash
# Apache Kafka 4.4.0: a key that was deleted from a compacted topic comes back with an in-sync replica.
#
# Broker 2 is stopped cleanly. The key gets a tombstone. Broker 1 removes the value, and after delete.retention.ms the
# tombstone, too. Broker 2 returns, copies what is left, and joins the ISR. It never saw the tombstone, so it keeps the
# value. Once it leads, a new reader gets the deleted record. No election is unclean, and no error is logged.
#
# Seen:  while broker 1 leads: anna filler
#        while broker 2 leads: anna ben filler
#
# Needs Java 25 and Maven. Starts two nodes on three free ports, and takes about a minute.
set -euo pipefail

folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT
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

read -r control port1 port2 < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
format() {
  cat > "$1.properties" <<SETTINGS
node.id=$1
process.roles=$2
listeners=$3
controller.quorum.voters=1@localhost:$control
controller.listener.names=CONTROLLER
log.dirs=$folder/data-$1
log.cleaner.backoff.ms=500
log.cleaner.dedupe.buffer.size=4000000
SETTINGS
  java -cp 'lib/*' kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config "$1.properties" &>/dev/null
}
format 1 broker,controller "PLAINTEXT://localhost:$port1,CONTROLLER://localhost:$control"
format 2 broker "PLAINTEXT://localhost:$port2"
start() { java -Xmx400m -cp 'lib/*' kafka.Kafka "$1.properties" &>/dev/null & }

cat > Step.java <<'JAVA'
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

class Step {
    static final TopicPartition PARTITION = new TopicPartition("profiles", 0);
    static Map<String, Object> client;

    public static void main(String[] arguments) throws Exception {
        client = Map.of("bootstrap.servers", "localhost:" + arguments[0]);
        try (var admin = Admin.create(client);
             var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            switch (arguments[1]) {
                case "write" -> {
                    while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(200);
                    var settings = Map.of("cleanup.policy", "compact", "segment.ms", "500",
                        "delete.retention.ms", "1000", "min.cleanable.dirty.ratio", "0.01");
                    admin.createTopics(List.of(new NewTopic("profiles", Map.of(0, List.of(2, 1))).configs(settings))).all().get();
                    producer.send(new ProducerRecord<>("profiles", "anna", "Rome")).get();
                    producer.send(new ProducerRecord<>("profiles", "ben", "Oslo")).get();
                }
                case "delete" -> {
                    producer.send(new ProducerRecord<>("profiles", "ben", null)).get();
                    for (int round = 0; round < 60 && keys().contains("ben"); round++) {
                        Thread.sleep(700);
                        producer.send(new ProducerRecord<>("profiles", "filler", "closes a segment")).get();
                    }
                }
                default -> {
                    while (partition(admin).isr().size() < 2) Thread.sleep(200);
                    admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).partitions().get();
                    while (partition(admin).leader().id() != 2) Thread.sleep(200);
                }
            }
            System.out.println("while broker " + partition(admin).leader().id() + " leads: " + String.join(" ", keys()));
        }
    }

    static TopicPartitionInfo partition(Admin admin) throws Exception {
        return admin.describeTopics(List.of("profiles")).allTopicNames().get().get("profiles").partitions().get(0);
    }

    /** The keys that a new reader gets, with a value or with a tombstone. */
    static Set<String> keys() {
        var keys = new TreeSet<String>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            while (consumer.position(PARTITION) < end) consumer.poll(Duration.ofMillis(200)).forEach(record -> keys.add(record.key()));
        }
        return keys;
    }
}
JAVA
step() { timeout 180 java -cp 'lib/*' Step.java "$port1" "$1" 2>/dev/null; }

start 1
start 2
second=$!
step write >/dev/null
kill "$second"
wait "$second" || true
deleted=$(step delete)
start 2
returned=$(step return)
printf '%s\n' "$deleted" "$returned"

[[ $deleted == "while broker 1 leads: anna filler" && $returned == "while broker 2 leads: anna ben filler" ]]
