#!/usr/bin/env bash
# aiokafka 0.15.0: with idempotence, one batch that is too large makes the small records after it fail, too.
#
# The broker refuses a batch above the topic's max.message.bytes, and aiokafka fails its records without splitting it.
# It keeps the sequence numbers that the batch has used, so the broker sees a gap before each later batch.
#
# Output seen, with Apache Kafka 4.4.0:
#   1 sent: RecordMetadata
#   100 sent: MessageSizeTooLargeError
#   1 sent: OutOfOrderSequenceNumber
#   1 sent: OutOfOrderSequenceNumber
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
venv/bin/pip install --quiet --disable-pip-version-check aiokafka==0.15.0

cat > show.py <<'PYTHON'
import asyncio
import sys

from aiokafka import AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic

SERVER, TOPIC = sys.argv[1], "orders"


async def main():
    admin = AIOKafkaAdminClient(bootstrap_servers=SERVER)
    await admin.start()
    await admin.create_topics([NewTopic(TOPIC, 1, 1, topic_configs={"max.message.bytes": "5000"})])
    await admin.close()
    async with AIOKafkaProducer(bootstrap_servers=SERVER, enable_idempotence=True, linger_ms=500) as producer:
        for count in (1, 100, 1, 1):
            futures = [await producer.send(TOPIC, b"x" * 100) for _ in range(count)]
            results = await asyncio.gather(*futures, return_exceptions=True)
            print(f"{count} sent:", *sorted({type(result).__name__ for result in results}))


asyncio.run(main())
PYTHON
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 venv/bin/python show.py "localhost:$port")
echo "$seen"

[[ $seen == "1 sent: RecordMetadata
100 sent: MessageSizeTooLargeError
1 sent: OutOfOrderSequenceNumber
1 sent: OutOfOrderSequenceNumber" ]]
