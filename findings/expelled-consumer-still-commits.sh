#!/usr/bin/env bash
# Apache Kafka 4.4.0: with `group.protocol=consumer`, a consumer that has exceeded `max.poll.interval.ms` can still commit.
#
# It has left its group, and commits like a consumer that never had one. A group without members takes that. With the classic
# protocol, the same call throws CommitFailedException. So a test with one consumer no longer shows that the work takes too long.
#
# Output seen: "classic: 0 members, CommitFailedException" and "consumer: 0 members, committed".
#
# Needs Java 17 and Maven. Starts a cluster of one node on two free ports.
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version></dependency>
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
SETTINGS
run kafka.tools.StorageTool format --cluster-id "$(run kafka.tools.StorageTool random-uuid)" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

cat > Finding.java <<'JAVA'
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

public class Finding {
    static int members(Admin admin, String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().size();
    }

    public static void main(String[] arguments) throws Exception {
        var admin = Admin.create(Map.of("bootstrap.servers", arguments[0]));
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        for (String protocol : List.of("classic", "consumer")) {
            Map<String, Object> config = Map.of("bootstrap.servers", arguments[0], "group.id", protocol,
                "group.protocol", protocol, "max.poll.interval.ms", "2000", "enable.auto.commit", "false");
            var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
            for (int n = 0; n < 30 && members(admin, protocol) > 0; n++) Thread.sleep(1000);
            System.out.print(protocol + ": " + members(admin, protocol) + " members, ");
            try {
                consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
                System.out.println("committed");
            } catch (CommitFailedException refused) {
                System.out.println("CommitFailedException");
            }
        }
        System.exit(0);
    }
}
JAVA
seen=$(run Finding.java "localhost:$port")
echo "$seen"

[[ $seen == *"classic: 0 members, CommitFailedException"* && $seen == *"consumer: 0 members, committed"* ]]
