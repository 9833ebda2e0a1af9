#!/usr/bin/env bash
# Apache Kafka 4.4.0: a Java consumer with a `SubscriptionPattern` gets `__consumer_offsets`, although
# `exclude.internal.topics` is true.
#
# The same consumer with the same text as a `Pattern` does not. The broker resolves a `SubscriptionPattern` (KIP-848), and
# never learns of that config.
#
# Output seen: "Pattern: [orders-0]", "SubscriptionPattern: [__consumer_offsets-0, orders-0]".
#
# Needs Java 17, Maven and Python 3. Starts a cluster of one node on two free ports.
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
import java.time.Duration;
import java.util.*;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

public class Show {
    public static void main(String[] args) throws Exception {
        try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", args[0]))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        }
        // The first group makes the broker create its topic, so the second finds that, too.
        for (var kind : List.of("SubscriptionPattern", "Pattern")) {
            Map<String, Object> configs = Map.of("bootstrap.servers", args[0], "group.id", kind,
                "group.protocol", "consumer", "exclude.internal.topics", "true");
            try (var consumer = new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                if (kind.equals("Pattern")) consumer.subscribe(Pattern.compile(".*"));
                else consumer.subscribe(new SubscriptionPattern(".*"));
                while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(200));
                System.out.println("with " + kind + ": " + consumer.assignment().stream().map(Object::toString).sorted().toList());
            }
        }
    }
}
JAVA
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 java -XX:TieredStopAtLevel=1 -cp 'lib/*' Show.java "localhost:$port")
echo "$seen"

[[ $seen == *'with Pattern: [orders-0]'* ]]
[[ $seen == *'with SubscriptionPattern: [__consumer_offsets-0, orders-0]'* ]]
