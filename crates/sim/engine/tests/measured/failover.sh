#!/usr/bin/env bash
# How long does a producer wait when the leader goes away? Kafka 3.9.1 with ZooKeeper against Kafka 4.4.0 with KRaft.
#
# Each cluster has three brokers, and one ZooKeeper or one separate controller. All timeouts are the defaults.
# Each run has a new topic: one partition, three replicas, min.insync.replicas=2.
# The same producer (4.4.0, acks=all) sends every 50 ms. The script prints the longest gap between acknowledgements.
#
# Output seen, on two busy cores. No send failed.
#   zookeeper, kill -9 of the leader: 16051, 18154 and 17031 ms
#   zookeeper, kill -9 of the leader that is the controller: 16418 ms
#   zookeeper, SIGTERM of the leader: 263 ms
#   kraft, kill -9 of the leader: 10128, 10888 and 8718 ms
#   kraft, SIGTERM of the leader: 421 ms
#
# Needs Java 25, Maven and Python 3. Takes about six minutes.
set -euo pipefail

folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"

install() {
  cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$2</version></dependency>
  </dependencies>
</project>
XML
  timeout 300 mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory="$1" -DincludeScope=runtime
}
install zookeeper 3.9.1
install kraft 4.4.0

cat > Failover.java <<'JAVA'
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

class Failover {
    static String mode;
    static String[] ports;
    static Map<String, Object> client;
    static final Process[] brokers = new Process[4];
    static int runs;

    public static void main(String[] arguments) throws Exception {
        mode = arguments[0];
        ports = Arrays.copyOfRange(arguments, 1, 5);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        client = Map.of("bootstrap.servers", "localhost:%s,localhost:%s,localhost:%s".formatted(ports[1], ports[2], ports[3]));
        boolean zookeeper = mode.equals("zookeeper");
        if (zookeeper) java("-Dzookeeper.admin.enableServer=false", "org.apache.zookeeper.server.ZooKeeperServerMain", ports[0], "zookeeper-data");
        for (int id = zookeeper ? 1 : 0; id <= 3; id++) {
            String settings = "log.dirs=%s-data-%d\nlog.cleaner.dedupe.buffer.size=4000000\nlisteners=%s://localhost:%s\n"
                .formatted(mode, id, id == 0 ? "CONTROLLER" : "PLAINTEXT", ports[id]);
            settings += zookeeper ? "broker.id=%d\nzookeeper.connect=localhost:%s\n".formatted(id, ports[0])
                : "node.id=%d\nprocess.roles=%s\ncontroller.quorum.voters=0@localhost:%s\ncontroller.listener.names=CONTROLLER\n"
                    .formatted(id, id == 0 ? "controller" : "broker", ports[0]);
            Files.writeString(Path.of(id + ".properties"), settings);
            if (!zookeeper) java("kafka.tools.StorageTool", "format", "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAg", "--config", id + ".properties").waitFor();
        }
        if (!zookeeper) java("kafka.Kafka", "0.properties");
        for (int round = 0; round < 3; round++) run(true, false);
        if (zookeeper) run(true, true);
        run(false, false);
        System.exit(0);
    }

    static Process java(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of("java", "-Xmx300m", "-XX:TieredStopAtLevel=1", "-cp", mode + "/*"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }

    static void run(boolean kill, boolean controller) throws Exception {
        for (int id = 1; id <= 3; id++)
            if (brokers[id] == null || !brokers[id].isAlive()) brokers[id] = java("kafka.Kafka", id + ".properties");
        String topic = "run-" + ++runs;
        int leader;
        try (var admin = Admin.create(client)) {
            while (admin.describeCluster().nodes().get().size() < 3) Thread.sleep(200);
            // With KRaft no broker is the controller.
            int boss = mode.equals("zookeeper") ? admin.describeCluster().controller().get().id() : runs % 3 + 1;
            leader = controller ? boss : boss % 3 + 1;
            var replicas = List.of(leader, leader % 3 + 1, (leader + 1) % 3 + 1);
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(Map.of("min.insync.replicas", "2")))).all().get();
            Thread.sleep(1000);
            var last = new AtomicLong();
            var longest = new AtomicLong();
            var failed = new AtomicInteger();
            try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>(topic, "first")).get();
                var timer = Executors.newSingleThreadScheduledExecutor();
                timer.scheduleAtFixedRate(() -> producer.send(new ProducerRecord<>(topic, "x"), (written, error) -> {
                    if (error != null) { failed.incrementAndGet(); return; }
                    long now = System.nanoTime() / 1_000_000;
                    longest.accumulateAndGet(now - last.getAndSet(now), Math::max);
                }), 0, 50, TimeUnit.MILLISECONDS);
                // A random wait moves the failure against the heartbeats.
                Thread.sleep(2000 + new Random().nextInt(3000));
                var state = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0);
                if (state.leader().id() != leader || state.isr().size() != 3) throw new IllegalStateException(state.toString());
                longest.set(0);
                if (kill) brokers[leader].destroyForcibly(); else brokers[leader].destroy();
                brokers[leader].waitFor();
                long gone = System.nanoTime() / 1_000_000;
                while (last.get() < gone + 1500) Thread.sleep(100);
                timer.shutdown();
                timer.awaitTermination(5, TimeUnit.SECONDS);
            }
            System.out.printf("%s, %s of the leader%s: longest gap %d ms, failed sends %d%n",
                mode, kill ? "kill -9" : "SIGTERM", controller ? " that is the controller" : "", longest.get(), failed.get());
        }
    }
}
JAVA

for mode in ${1:-zookeeper kraft}; do
  read -ra ports < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(4)]
print(*(s.getsockname()[1] for s in sockets))')
  timeout 330 java -Xmx200m -XX:TieredStopAtLevel=1 -cp 'kraft/*' Failover.java "$mode" "${ports[@]}" 2> >(grep -v SLF4J >&2) &
  wait $!
done
