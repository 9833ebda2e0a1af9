#!/usr/bin/env bash
# confluent-kafka 2.16.2 and Apache Kafka 4.4.0: `create_topics` with `operation_timeout=0` succeeds, and creates no topic.
#
# The library documents 0 as the way not to wait until the new topic has propagated. The controller takes it as a
# deadline that has passed, drops the request and answers `REQUEST_TIMED_OUT`. The library reports a success.
#
# Output seen: "without a wait: ['created']", "topics: usual".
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


print("documented:", "A value of 0 returns immediately" in AdminClient.create_topics.__doc__)
print("usual:", create("usual"))
print("without a wait:", create("hasty", operation_timeout=0))
time.sleep(3)
print("topics:", *sorted(admin.list_topics(timeout=60).topics))
PYTHON
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 venv/bin/python show.py "localhost:$port")
echo "$seen"

[[ $seen == *'documented: True'* ]]
[[ $seen == *"without a wait: ['created']"* ]]
[[ $seen == *'topics: usual' ]]
