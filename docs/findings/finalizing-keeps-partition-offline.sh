#!/usr/bin/env bash
# Apache Kafka 4.4.0: a partition stays offline after its only broker is back, if an upgrade was finalized meanwhile.
#
# The broker crashes while the cluster has the features of 4.0, so it stays the last member of the ISR. Finalizing switches
# eligible leader replicas on (KIP-966). The broker then registers after an unclean shutdown, and leaves the ISR. The
# controller would now elect the last known leader, but it notes one only when a leader goes while the feature is on.
#
# Output seen: "Leader: none", and Isr, Elr and LastKnownElr all empty, while the broker runs and takes a new topic.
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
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
  run kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config "$1.properties" --release-version 4.0 \
    --ignore-formatted >/dev/null
  java -Xmx512m -cp 'lib/*' kafka.Kafka "$1.properties" >/dev/null 2>&1 &
}
start 1 broker,controller "PLAINTEXT://localhost:$first,CONTROLLER://localhost:$control"
start 2 broker "PLAINTEXT://localhost:$second"

second_process=$!

tool() { run "org.apache.kafka.tools.$1" --bootstrap-server "localhost:$first" "${@:2}"; }
partition() { tool TopicCommand --describe --topic orders | grep 'Partition: 0'; }
until tool TopicCommand --create --topic orders --replica-assignment 2 >/dev/null; do sleep 1; done
kill -9 $second_process
until [[ $(partition) == *"Leader: none"* ]]; do sleep 1; done
tool FeatureCommand upgrade --release-version 4.4 | grep eligible
start 2 broker "PLAINTEXT://localhost:$second"
until tool TopicCommand --create --topic later --replica-assignment 2 >/dev/null; do sleep 1; done
sleep 15
seen=$(partition)
echo "$seen"

[[ $seen == *"Leader: none"* ]]
