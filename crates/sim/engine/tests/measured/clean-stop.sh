#!/usr/bin/env bash
# How many records with acks=1 does a clean stop of their leader lose? Kafka 4.4.0, on an idle machine.
#
# The cluster has three brokers and a separate controller, with the defaults. Each run has a new topic: one partition with
# three copies. A Java producer with acks=1 writes at a steady rate. The leader gets SIGTERM, or another broker is elected.
# A record is lost if it was acknowledged and is not in the topic.
#
# Output seen, with a load average below 1 on two cores:
#   SIGTERM at 10 records a second loses [0, 0, 0, 0, 0, 0, 0, 0, 0]
#   SIGTERM at 1000 records a second loses [5, 0, 0, 0, 0, 0, 0, 0, 0]
#   a preferred election at 1000 records a second loses [0, 0, 0, 0, 0, 0, 0, 0, 6]
#
# Needs Java 25, Maven and Python 3. Takes about four minutes.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>measured</groupId><artifactId>measured</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
XML
timeout 300 mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime

cat > CleanStop.java <<'JAVA'
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

class CleanStop {
    static final Process[] nodes = new Process[4];
    static Map<String, Object> client;
    static Admin admin;
    static int runs;

    public static void main(String[] ports) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        client = Map.of("bootstrap.servers", "localhost:%s,localhost:%s,localhost:%s".formatted(ports[1], ports[2], ports[3]));
        for (int id = 0; id <= 3; id++) {
            Files.writeString(Path.of(id + ".properties"), """
                node.id=%d
                process.roles=%s
                listeners=%s://localhost:%s
                controller.quorum.voters=0@localhost:%s
                controller.listener.names=CONTROLLER
                log.dirs=data-%1$d
                log.cleaner.dedupe.buffer.size=4000000
                """.formatted(id, id == 0 ? "controller" : "broker", id == 0 ? "CONTROLLER" : "PLAINTEXT", ports[id], ports[0]));
            java("kafka.tools.StorageTool", "format", "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAg", "--config", id + ".properties").waitFor();
            nodes[id] = java("kafka.Kafka", id + ".properties");
        }
        admin = Admin.create(client);
        for (int rate : new int[] {10, 1000}) {
            List<Integer> lost = new ArrayList<>();
            for (int round = 0; round < 9; round++) lost.add(run(rate, true));
            System.out.println("SIGTERM at " + rate + " records a second loses " + lost);
        }
        List<Integer> lost = new ArrayList<>();
        for (int round = 0; round < 9; round++) lost.add(run(1000, false));
        System.out.println("a preferred election at 1000 records a second loses " + lost);
        System.exit(0);
    }

    static Process java(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx400m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", "lib/*"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** Returns the number of lost records. */
    static int run(int rate, boolean stops) throws Exception {
        while (admin.describeCluster().nodes().get().size() < 3) Thread.sleep(100);
        // The broker that has just started is the last in the list, so it neither leads nor takes over.
        int leader = runs % 3 + 1, next = leader % 3 + 1, last = next % 3 + 1;
        var partition = new TopicPartition("orders-" + runs++, 0);
        admin.createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, List.of(leader, next, last))))).all().get();
        if (!stops) {
            var reordered = new NewPartitionReassignment(List.of(next, leader, last));
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(reordered))).all().get();
        }
        Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
        var settings = new HashMap<>(client);
        settings.put("acks", "1");
        try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
            producer.send(new ProducerRecord<>(partition.topic(), -1)).get();
            var pause = CompletableFuture.delayedExecutor(1500 + new Random().nextInt(100), TimeUnit.MILLISECONDS);
            pause.execute(stops ? nodes[leader]::destroy : () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)));
            long start = System.nanoTime();
            for (int number = 0; number < 5 * rate / 2; number++) {
                LockSupport.parkNanos(start + number * 1_000_000_000L / rate - System.nanoTime());
                int sent = number;
                producer.send(new ProducerRecord<>(partition.topic(), sent), (stored, error) -> {
                    if (error == null) acknowledged.add(sent);
                });
            }
        }
        if (stops) nodes[leader].waitFor();
        Thread.sleep(600);
        try (var consumer = new KafkaConsumer<>(client, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) consumer.poll(Duration.ofMillis(100)).forEach(record -> acknowledged.remove(record.value()));
        }
        admin.deleteTopics(List.of(partition.topic())).all().get();
        if (stops) nodes[leader] = java("kafka.Kafka", leader + ".properties");
        return acknowledged.size();
    }
}
JAVA
ports=$(python3 -c 'import socket; print(*[socket.create_server(("localhost", 0)).getsockname()[1] for _ in range(4)])')
timeout 900 java -cp 'lib/*' CleanStop.java $ports 2> >(grep -v SLF4J >&2)
