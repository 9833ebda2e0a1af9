#!/usr/bin/env bash
# Apache Kafka 4.4.0: `kafka-topics --create` refuses `--config cleanup.policy=`, although a broker accepts an empty
# policy, and the same tool describes such a topic in just this way. `kafka-configs` can set it, as `cleanup.policy=[]`.
#
# Output seen: "Invalid topic config: all configs to be added must be in the format "key=val"", and then
# "Configs: ...cleanup.policy=".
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
SETTINGS
run kafka.tools.StorageTool format --cluster-id "$(run kafka.tools.StorageTool random-uuid)" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

tool() { java -cp 'lib/*' "org.apache.kafka.tools.$1" --bootstrap-server "localhost:$port" "${@:2}" 2>&1; }
tool TopicCommand --create --topic kept >/dev/null
created=$(tool TopicCommand --create --topic refused --config cleanup.policy= || true)
tool ConfigCommand --alter --topic kept --add-config 'cleanup.policy=[]' >/dev/null
described=$(tool TopicCommand --describe --topic kept | grep Configs:)
grep -m1 key=val <<<"$created"
echo "$described"

[[ $created == *'must be in the format "key=val"'* && $described =~ cleanup\.policy=(,|$) ]]
