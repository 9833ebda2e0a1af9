#!/usr/bin/env bash
# kafka-python 3.0.13: after old records were deleted, a running consumer no longer notices a truncation, and skips
# records.
#
# An answer to a fetch that names the partition and has no records sets the leader epoch of the position to -1. In a
# fetch session Kafka sends such an answer when the log's start has moved. Without an epoch the consumer does not check
# its position with the next leader. The next record gives it an epoch again, so this hits partitions that are quiet.
#
# Two consumers have read offsets 0 to 19 of two topics. In one topic, offsets 0 to 4 are deleted. Then the broker is
# killed and both logs lose their last ten records, as in a power cut. Twenty new records take offsets 10 to 29.
#
# Output seen, with Apache Kafka 4.4.0: "untouched: goes on at 10" and "trimmed: goes on at 20".
#
# Needs Java 17, Maven and Python 3. Starts a cluster of one node on two free ports.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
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
SETTINGS
cluster=$(run kafka.tools.StorageTool random-uuid)
run kafka.tools.StorageTool format --cluster-id "$cluster" --config server.properties >/dev/null
python3 -m pip install --quiet --target python kafka-python==3.0.13 2>/dev/null

cat > epoch.py <<'PYTHON'
import os, socket, subprocess, sys, time
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition

SERVER, TOPICS = f"localhost:{sys.argv[1]}", ["untouched", "trimmed"]
log = lambda topic: f"data/{topic}-0/{0:020}.log"


def start():
    global node
    node = subprocess.Popen(["java", "-cp", "lib/*", "kafka.Kafka", "server.properties"],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    while socket.socket().connect_ex(("localhost", int(sys.argv[1]))):
        assert node.poll() is None
        time.sleep(1)


def write(count):
    producer = KafkaProducer(bootstrap_servers=SERVER, enable_idempotence=False)
    for topic in TOPICS * count:
        producer.send(topic, b"order").get(60)
    producer.close()


def read(consumer, count):
    offsets = []
    for _ in range(120):
        offsets += [record.offset for records in consumer.poll(500).values() for record in records]
        if len(offsets) >= count:
            return offsets
    sys.exit("Too few records have come.")


try:
    start()
    write(10)
    sizes = {topic: os.path.getsize(log(topic)) for topic in TOPICS}
    write(10)
    consumers = {name: KafkaConsumer(name, bootstrap_servers=SERVER, auto_offset_reset="earliest") for name in TOPICS}
    for consumer in consumers.values():
        read(consumer, 20)
    KafkaAdminClient(bootstrap_servers=SERVER).delete_records({TopicPartition("trimmed", 0): 5})
    for consumer in [*consumers.values()] * 3:
        consumer.poll(1000)
    node.kill()
    node.wait()
    for topic in TOPICS:
        os.truncate(log(topic), sizes[topic])
    start()
    write(20)
    for topic, consumer in consumers.items():
        print(f"{topic}: goes on at {read(consumer, 1)[0]}")
finally:
    node.kill()
    node.wait()
PYTHON
seen=$(PYTHONPATH=python python3 epoch.py "$port")
echo "$seen"

[[ $seen == *"untouched: goes on at 10"*"trimmed: goes on at 20"* ]]
