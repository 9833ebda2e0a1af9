#!/usr/bin/env bash
# Apache Kafka 4.4.0: `kafka-consumer-groups --reset-offsets --to-datetime` drops the minutes of a zone offset that has
# no colon, without a word.
#
# `+0530` is valid ISO 8601, and what `date +%z` prints in India. The tool reads it as `+05`, so the group is reset to a
# time that is half an hour later, and skips those records.
#
# Output seen: of three records at 06:15, 06:45 and 07:15 UTC, noon at `+05:30` resets to offset 1, and noon at `+0530`
# to offset 2.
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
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

tool() { run "org.apache.kafka.tools.$1" --bootstrap-server "localhost:$port" "${@:2}"; }
tool TopicCommand --create --topic orders --config retention.ms=-1

cat > Send.java <<'JAVA'
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

class Send {
    public static void main(String[] args) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", args[0]);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (var time : List.of("06:15", "06:45", "07:15")) {
                long timestamp = Instant.parse("2026-01-01T" + time + ":00Z").toEpochMilli();
                producer.send(new ProducerRecord<>("orders", 0, timestamp, "key", time)).get();
            }
        }
    }
}
JAVA
run Send.java "localhost:$port"

offset() {
  tool consumer.group.ConsumerGroupCommand --group billing --topic orders --reset-offsets --dry-run \
    --to-datetime "2026-01-01T12:00:00.000$1" | awk '$2 == "orders" { print $4 }'
}
with_colon=$(offset +05:30)
without_colon=$(offset +0530)
printf '%s\n' "+05:30: offset $with_colon" "+0530: offset $without_colon"

[[ $with_colon == 1 && $without_colon == 2 ]]
