#!/usr/bin/env bash
# Apache Kafka 4.4.0: if a Metadata request names one topic by its id, the topics that it names by name are left out.
#
# The protocol allows both in one list from version 12 on. The response has no entry and no error for the named topic.
#
# Output seen: "by name: True", "by name, beside an id: False".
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

cat > show.py <<'PYTHON'
import socket
import struct
import sys
import time


def has_orders(*topics):
    """Sends Metadata version 12 for pairs of id and name, which may create topics."""
    body = struct.pack(">hhih", 3, 12, 1, -1) + bytes([0, len(topics) + 1])
    for topic_id, name in topics:
        body += topic_id.to_bytes(16, "big") + (bytes([len(name) + 1]) + name if name else b"\0") + b"\0"
    body += bytes([1, 0, 0])
    with socket.create_connection(sys.argv[1].split(":")) as connection:
        connection.sendall(struct.pack(">i", len(body)) + body)
        stream = connection.makefile("rb")
        return b"orders" in stream.read(int.from_bytes(stream.read(4), "big"))


has_orders((0, b"orders"))
time.sleep(3)
print("by name:", has_orders((0, b"orders")))
print("by name, beside an id:", has_orders((0, b"orders"), (7 << 64, None)))
PYTHON
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 python3 show.py "localhost:$port")
echo "$seen"

[[ $seen == *'by name: True'* ]]
[[ $seen == *'beside an id: False'* ]]
