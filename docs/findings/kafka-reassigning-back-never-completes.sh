#!/usr/bin/env bash
# Apache Kafka 4.4.0: a reassignment that is undone by reassigning the partition back stays listed as in progress.
#
# The second request removes the replica that the first one is still adding. The controller keeps the first request's
# list of added replicas, so the broker is both added and removed. The partition keeps working, with one replica more
# than was asked for, even after that replica has caught up. Cancelling the reassignment does what was meant.
#
# Output seen:
#   in sync: 2
#   after reassigning back: replicas [1, 2], adding [2], removing [2]
#   after cancelling: no reassignment
#
# Needs Java 25, Maven and Python 3. Starts a cluster of two nodes on three free ports.
set -euo pipefail

folder=$(mktemp -d)
nodes=()
trap 'kill -KILL "${nodes[@]}" 2>/dev/null; wait 2>/dev/null; rm -rf "$folder"' EXIT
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

read -r control first second < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
cluster=$(run kafka.tools.StorageTool random-uuid)
start() {
  printf '%s\n' "node.id=$1" "process.roles=$2" "listeners=$3" "log.dirs=$folder/data-$1" \
    "controller.quorum.voters=1@localhost:$control" controller.listener.names=CONTROLLER > "$1.properties"
  run kafka.tools.StorageTool format --cluster-id "$cluster" --config "$1.properties" >/dev/null
  java -Xmx512m -XX:TieredStopAtLevel=1 -cp 'lib/*' kafka.Kafka "$1.properties" >/dev/null 2>&1 &
  nodes+=($!)
}
start 1 broker,controller "PLAINTEXT://localhost:$first,CONTROLLER://localhost:$control"
start 2 broker "PLAINTEXT://localhost:$second"

cat > Show.java <<'JAVA'
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.TopicPartition;

public class Show {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    public static void main(String[] arguments) throws Exception {
        try (var broker = Admin.create(Map.of("bootstrap.servers", arguments[0]));
                var controller = Admin.create(Map.of("bootstrap.controllers", arguments[1]))) {
            while (broker.describeCluster().nodes().get().size() < 2) Thread.sleep(200);
            broker.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1))))).all().get();

            // A short pause stands in for the time that a large partition takes to replicate.
            signal("STOP", arguments[2]);
            reassign(controller, List.of(1, 2));
            reassign(controller, List.of(1));
            signal("CONT", arguments[2]);
            Thread.sleep(20_000);

            var topic = broker.describeTopics(List.of("orders")).allTopicNames().get().get("orders");
            System.out.println("in sync: " + topic.partitions().get(0).isr().size());
            System.out.println("after reassigning back: " + state(controller));
            reassign(controller, null);
            System.out.println("after cancelling: " + state(controller));
        }
    }

    static void signal(String name, String pid) throws Exception {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).start().waitFor();
    }

    static void reassign(Admin admin, List<Integer> replicas) throws Exception {
        admin.alterPartitionReassignments(Map.of(ORDERS, Optional.ofNullable(replicas).map(NewPartitionReassignment::new))).all().get();
    }

    static String state(Admin admin) throws Exception {
        var open = admin.listPartitionReassignments().reassignments().get().get(ORDERS);
        return open == null ? "no reassignment"
                : "replicas " + open.replicas() + ", adding " + open.addingReplicas() + ", removing " + open.removingReplicas();
    }
}
JAVA
seen=$(timeout 180 java -cp 'lib/*' Show.java "localhost:$first" "localhost:$control" "${nodes[1]}" 2>/dev/null)
echo "$seen"

[[ $seen == *'in sync: 2'*'adding [2], removing [2]'*'cancelling: no reassignment' ]]
