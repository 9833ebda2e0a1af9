#!/usr/bin/env bash
# Apache Kafka 4.4.0: after a pause, a former leader tells an end offset that is before acknowledged records.
#
# A leader has no lease. It answers until the metadata tells it of its successor, and the admin client's ListOffsets has no
# leader epoch. Kafka Streams makes this same call to learn where a changelog ends
# (StoreChangelogReader.endOffsetForChangelogs), and restores only up to there. So its state can lack committed updates.
#
# Output seen: "acknowledged at offset 1, but the end is 1".
#
# Needs Java 25, Maven and Python 3. Starts a cluster of two nodes on three free ports.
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
run() { java -cp 'lib/*' "$@" 2>/dev/null; }

read -r first second control < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
start() {
  printf '%s\n' "node.id=$1" "process.roles=$2" "listeners=$3" "controller.quorum.voters=1@localhost:$control" \
    controller.listener.names=CONTROLLER "log.dirs=$folder/data-$1" > "$1.properties"
  run kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config "$1.properties" --ignore-formatted >/dev/null
  java -Xmx512m -cp 'lib/*' kafka.Kafka "$1.properties" >/dev/null 2>&1 &
}
start 1 broker,controller "PLAINTEXT://localhost:$first,CONTROLLER://localhost:$control"
start 2 broker "PLAINTEXT://localhost:$second"
leader=$!

cat > Ends.java <<'JAVA'
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringSerializer;

public class Ends {
  public static void main(String[] args) throws Exception {
    var admin = Admin.create(Map.of("bootstrap.servers", args[0]));
    while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(500);
    admin.createTopics(List.of(new NewTopic("changelog", Map.of(0, List.of(2, 1))))).all().get();
    Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "acks", "all", "request.timeout.ms", 2000);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    var partition = new TopicPartition("changelog", 0);
    var latest = Map.of(partition, OffsetSpec.latest());
    var options = new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED);
    producer.send(new ProducerRecord<>("changelog", "anna", "1")).get();
    admin.listOffsets(latest, options).all().get();

    new ProcessBuilder("sh", "-c", "kill -STOP " + args[1]).start().waitFor();
    long offset = producer.send(new ProducerRecord<>("changelog", "anna", "2")).get().offset();
    var asked = admin.listOffsets(latest, options).partitionResult(partition);
    Thread.sleep(1000);
    new ProcessBuilder("sh", "-c", "kill -CONT " + args[1]).start().waitFor();
    long end = asked.get().offset();
    System.out.println("acknowledged at offset " + offset + ", but the end is " + end);
    System.exit(end <= offset ? 0 : 1);
  }
}
JAVA
run Ends.java "localhost:$first" $leader
