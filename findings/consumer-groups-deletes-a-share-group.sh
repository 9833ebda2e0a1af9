#!/usr/bin/env bash
# Apache Kafka 4.4.0: `kafka-consumer-groups --delete` deletes a share group, which that tool does not list.
#
# The tool's --list leaves the share group out. Its --delete reports success, and the share group is gone with its offsets.
# The tool for share groups checks the type first, and refuses to delete a consumer group.
#
# Output seen: "Deletion of requested consumer groups ('workers') was successful."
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
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
SETTINGS
run kafka.tools.StorageTool format --cluster-id "$(run kafka.tools.StorageTool random-uuid)" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

tool() { run "org.apache.kafka.tools.$1" --bootstrap-server "localhost:$port" "${@:2}"; }
consumer_groups() { tool consumer.group.ConsumerGroupCommand "$@"; }
share_groups() { tool consumer.group.ShareGroupCommand "$@"; }
tool TopicCommand --create --topic orders
consumer_groups --reset-offsets --group billing --topic orders --to-earliest --execute > /dev/null
share_groups --reset-offsets --group workers --topic orders --to-earliest --execute > /dev/null

before="$(consumer_groups --list) $(share_groups --list)"
share_groups --delete --group billing
deleted=$(consumer_groups --delete --group workers)
after="$(consumer_groups --list) $(share_groups --list)"
echo "$deleted"
echo "consumer groups and share groups before: $before; after: $after"

[[ $before == "billing workers" && $deleted == *"was successful"* && $after == "billing " ]]
