#!/usr/bin/env bash
# Apache Kafka 4.4.0: a coordinator that resumes from a long pause removes some healthy consumers, and keeps others.
#
# The consumers have sent their heartbeats on time, and those wait in the broker's sockets. But the timers of their
# sessions are overdue, too. Which comes first is a race, so groups with equal settings end differently. The broker stays
# the coordinator all along.
#
# Output seen, with session.timeout.ms=6000. The second number varies:
#   paused for 2 s: 0 of 20 members removed
#   paused for 9 s: 18 of 20 members removed
#
# Needs Java, Maven and Python.
set -euo pipefail

folder=$(mktemp -d)
node=
trap '[[ -z $node ]] || kill -KILL "$node" 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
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
group.initial.rebalance.delay.ms=0
broker.session.timeout.ms=120000
SETTINGS
cluster=$(run kafka.tools.StorageTool random-uuid)
run kafka.tools.StorageTool format --cluster-id "$cluster" --config server.properties >/dev/null
java -Xmx512m -XX:TieredStopAtLevel=1 -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

cat > Show.java <<'JAVA'
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.StringDeserializer;

public class Show {
    static final List<KafkaConsumer<String, String>> consumers = new ArrayList<>();

    public static void main(String[] arguments) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        }
        for (int group = 0; group < 20; group++) {
            Map<String, Object> config = Map.of("bootstrap.servers", arguments[0], "group.id", "billing-" + group,
                    "session.timeout.ms", 6000, "heartbeat.interval.ms", 500, "enable.auto.commit", false);
            var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of("orders"));
            consumers.add(consumer);
        }
        while (consumers.stream().anyMatch(consumer -> consumer.assignment().isEmpty())) poll(1);

        for (int seconds : new int[] {2, 9}) {
            var removed = memberIds();
            signal("-STOP", arguments[1]);
            poll(seconds);
            signal("-CONT", arguments[1]);
            poll(10);
            removed.removeAll(memberIds());
            System.out.println("paused for " + seconds + " s: " + removed.size() + " of 20 members removed");
        }
    }

    static List<String> memberIds() {
        return new ArrayList<>(consumers.stream().map(consumer -> consumer.groupMetadata().memberId()).toList());
    }

    static void poll(int seconds) {
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        while (System.nanoTime() < end) consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(20)));
    }

    static void signal(String name, String pid) throws Exception {
        new ProcessBuilder("kill", name, pid).start().waitFor();
    }
}
JAVA
seen=$(timeout 240 java -cp 'lib/*' Show.java "localhost:$port" "$node" 2>/dev/null)
echo "$seen"

[[ $seen == *'2 s: 0 of 20'*'9 s: '[1-9]* ]]
