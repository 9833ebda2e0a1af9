#!/usr/bin/env bash
# Gives what `partitura export` writes to the real Kafka 4.4.0. It is no part of CI.
#
# For every lesson and some links:
# - Kafka's own classes must accept each .properties file, each container's environment and each topic's configs, and know
#   each name (Accepts.java).
# - The compose file must fit the schema of the Compose specification.
# Then one broker starts with the environment of a compose file, and create-topics.sh runs against it.
# It starts no container: the image, its health check and the network of Compose are not tried.
#
# Usage: real-kafka.sh PARTITURA. Needs Java 25, Maven, Python 3, and the free ports 9092, 19092 and 19093.
set -euo pipefail

partitura=$(realpath "$1")
here=$(dirname "$(realpath "$0")")
root=$here/../../../../..
folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>check</groupId><artifactId>check</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime
python3 -m pip install --quiet --target python check-jsonschema pyyaml
export PYTHONPATH=$folder/python
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m -cp "$folder/lib/*")

for file in $(grep -l '^format = ' "$root"/scenarios/*.toml "$root"/examples/*.toml); do
  "$partitura" export "$file" --to "designs/$(basename "$file" .toml)" >/dev/null
done
link() { "$partitura" export "v1;scenario=empty-cluster;$2" --to "designs/link-$1" >/dev/null; }
counts='more.topics=counts;app/output.topic=counts'
link streams "$counts;stream.operation=count;processing.guarantee=exactly_once_v2;group.protocol=streams;failure.policy=skip"
link pipeline "more.topics=a,b;a/producers=0;b/producers=0;app/output.topic=a,b;processing.guarantee=exactly_once_v2;failure.policy=retry-topics"
link by-hand "$counts;processing.guarantee=exactly_once_v2;acks=1;linger.ms=0.5;group.instance.id=worker;racks=3"
link new-protocol 'group.protocol=consumer;group.remote.assignor=range;group.consumer.session.timeout.ms=6000;group.consumer.heartbeat.interval.ms=1000'
link libraries 'producer.client=sarama;consumer.client=kafkajs;broker.ids=0,101,102;process.roles=controller'
link one-broker "brokers=1;controllers=1;replication.factor=1;min.insync.replicas=1;cleanup.policy=compact,delete;\
log.compression.type=zstd;failure.policy=retry-topics;retry.delays.ms=1000;more.topics=-a;-a/cleanup.policy=;\
share.groups=workers:2;share.auto.offset.reset=earliest;errors.deadletterqueue.topic.name=dlq.events;producer_byte_rate=100000"

python3 -m check_jsonschema --builtin-schema vendor.compose-spec designs/*/compose.yaml

# Writes the settings of each container as the image does, and those of each topic as the shell passes them.
python3 - <<'PYTHON'
import pathlib, shlex, yaml
for design in pathlib.Path("designs").iterdir():
    for name, service in yaml.safe_load((design / "compose.yaml").read_text())["services"].items():
        if name != "create-topics":
            lines = (f"{key[6:].lower().replace('_', '.')}={value}\n" for key, value in service["environment"].items())
            (design / f"server-{name}.properties").write_text("".join(lines))
    for line in (design / "create-topics.sh").read_text().replace("\\\n", "").splitlines():
        if line.startswith("kafka-topics.sh"):
            words = shlex.split(line)
            configs = (value + "\n" for option, value in zip(words, words[1:]) if option == "--config")
            (design / f"topic-{words[words.index('--topic') + 1]}.properties").write_text("".join(configs))
PYTHON
"${java[@]}" "$here/Accepts.java" designs/*/*.properties 2> >(grep -v SLF4J >&2)

{ sed 's/broker-1:/localhost:/g' designs/link-one-broker/server-broker-1.properties; echo "log.dirs=$folder/data"; } > server.properties
"${java[@]}" kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config server.properties >/dev/null 2>&1
"${java[@]}" kafka.Kafka server.properties >/dev/null 2>&1 &
mkdir bin
tool() { printf '#!/usr/bin/env bash\nexec %s%s "$@" 2> >(grep -v SLF4J >&2)\n' "$(printf '%q ' "${java[@]}")" "$2" > "bin/$1"; chmod +x "bin/$1"; }
tool kafka-topics.sh org.apache.kafka.tools.TopicCommand
tool kafka-configs.sh org.apache.kafka.tools.ConfigCommand
for _ in {1..90}; do bash -c '</dev/tcp/localhost/19092' 2>/dev/null && break; sleep 1; done
KAFKA_BIN=$folder/bin sh designs/link-one-broker/create-topics.sh
bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe | grep PartitionCount | tee described
[[ $(wc -l < described) == 5 ]] && grep -q 'Topic: events\s.*cleanup.policy=compact,delete' described
grep -qE 'Topic: -a\s.*cleanup.policy=(,|$)' described
echo "Kafka accepts all designs."
