#!/usr/bin/env bash
# Apache Kafka 4.4.0: two topics whose names collide are both created if they come in one request.
#
# Kafka refuses `a_b` beside `a.b`, because their metrics would have the same name. It compares a new name only with the
# topics that exist. So a tool that creates all topics at once succeeds, and one that creates them in turn fails.
#
# Output seen: "in turn: ['created', 'TOPIC_EXCEPTION']", "together: ['created', 'created']".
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
python3 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check confluent-kafka==2.16.2

cat > show.py <<'PYTHON'
import sys
import time

from confluent_kafka.admin import AdminClient, NewTopic

admin = AdminClient({"bootstrap.servers": sys.argv[1]})
admin.list_topics(timeout=60)


def create(*names, **options):
    futures = admin.create_topics([NewTopic(name, 1, 1) for name in names], **options)
    errors = [futures[name].exception() for name in names]
    return [error.args[0].name() if error else "created" for error in errors]


print("in turn:", create("a.b") + create("a_b"))
print("together:", create("c.d", "c_d"))
time.sleep(3)
print("topics:", *sorted(admin.list_topics(timeout=60).topics))
PYTHON
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 venv/bin/python show.py "localhost:$port")
echo "$seen"

[[ $seen == *'TOPIC_EXCEPTION'* ]]
[[ $seen == *'topics: a.b c.d c_d'* ]]
