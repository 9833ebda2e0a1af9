#!/usr/bin/env bash
# Does the export of "Your cluster" work on a real Kafka 4.4.0?
#
# It starts the services of an exported compose file as Java processes, and creates the topics with the exported commands.
# Then it runs "Do" of each cure, checks the topic, runs "Undo", and checks that the topic is as before.
#
# It adds partitions as exported. It adds the cures of brokers to the file of one broker, restarts it, and asks it for the
# values. It gives the cures of clients to Kafka's ProducerConfig and ConsumerConfig, after the harmful settings.
#
# Output seen: "cured and undone" for four topics, the new partitions, and "takes" for three settings of brokers and nine
# of clients. It takes about two minutes.
#
# Needs the built page (cargo xtask build), the packages of tests/browser, Java 17, Maven and Python 3.
set -euo pipefail

project=$(cd "$(dirname "$0")/../../../.." && pwd)
folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT

# Each topic with what its cure must give: the copies of each partition, and a setting.
declare -A cured=(
  [scans.dlq]="3 min.insync.replicas=2"
  [customs.declarations.v1]="3 min.insync.replicas=2"
  [payments.refunds.v1]="3 min.insync.replicas=2"
  [van.telemetry]="2 unclean.leader.election.enable=false"
)
(cd "$project/tests/browser" && node exports.mjs "$folder" "${!cured[@]}")
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>measured</groupId><artifactId>measured</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
XML
timeout 300 mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime

JAVA=(java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$folder/lib/*")
kafka-topics.sh() { "${JAVA[@]}" org.apache.kafka.tools.TopicCommand "$@" 2>> tools.log; }
kafka-configs.sh() { "${JAVA[@]}" org.apache.kafka.tools.ConfigCommand "$@" 2>> tools.log; }
kafka-reassign-partitions.sh() { "${JAVA[@]}" org.apache.kafka.tools.reassign.ReassignPartitionsCommand "$@" 2>> tools.log; }

# Does what the image does: KAFKA_NODE_ID becomes node.id. Each host name becomes a free port.
BOOTSTRAP=$(python3 - scans.dlq.yml <<'PYTHON'
import re, socket, sys
text = open(sys.argv[1]).read()
listeners = {host: socket.create_server(("localhost", 0)) for host in set(re.findall(r"[\w-]+:909[23]", text))}
address = lambda found: f"localhost:{listeners[found[0]].getsockname()[1]}"
text = re.sub(r"[\w-]+:909[23]", address, text)
for name, body in re.findall(r"^  ([\w-]+):\n((?:    .*\n)+)", text, re.M):
    settings = [f"{key.lower().replace('_', '.')}={value}" for key, value in re.findall(r'KAFKA_(\w+): "(.*)"', body)]
    if settings:
        local = [f"log.dirs={name}-data", "log.cleaner.dedupe.buffer.size=4000000"]
        open(f"{name}.properties", "w").write("\n".join(settings + local))
print(re.search(r"--bootstrap-server (\S+)", text)[1])
PYTHON
)
for file in *.properties; do
  "${JAVA[@]}" kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config "$file" > "$file.log" 2>&1
done
declare -A process
for file in *.properties; do
  "${JAVA[@]}" kafka.Kafka "$file" > "$file.log" 2>&1 &
  process[$file]=$!
done

# The shell blocks of one part of a cure.
part() { sed -n "/^## $2/,/^## [^D]/p" "$1" | awk '/^```/ { inside = $0 == "```sh"; next } inside'; }
# The settings of a topic, and the replicas of each partition.
state() { kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --describe --topic "$1" | grep -o 'Configs: .*\|Replicas: [0-9,]*'; }
fail() { echo "$1"; tail tools.log; exit 1; }

for topic in "${!cured[@]}"; do
  create=$(sed -n 's/.*--bootstrap-server [^ ]* //p' "$topic.yml")
  for try in {1..20}; do
    # shellcheck disable=SC2086
    kafka-topics.sh --bootstrap-server "$BOOTSTRAP" $create > /dev/null && break
    ((try < 20)) || fail "$topic cannot be created"
  done
done

# One cure can be for several topics.
for topic in "${!cured[@]}"; do
  before=$(state "$topic")
  read -r copies setting <<< "${cured[$topic]}"
  eval "$(part "$topic.md" Do)" > /dev/null
  after=$(state "$topic")
  grep -q "$setting" <<< "$after" || fail "$topic lacks $setting: $after"
  [[ $(awk -F, '/^Replicas/ { print NF }' <<< "$after" | sort -u) == "$copies" ]] || fail "$topic has other copies: $after"
  [[ $after != "$before" && $after != *throttled* ]] || fail "$topic is unchanged or still throttled: $after"
  eval "$(part "$topic.md" Undo)" > /dev/null
  undone=$(state "$topic")
  [[ $undone == "$before" ]] || fail "$topic is not as before: $undone instead of $before"
  echo "$topic: cured and undone"
done

before=$(state payments.refunds.v1 | grep -c Replicas)
eval "$(part partitions.md Do)"
[[ $(eval "$(part partitions.md Check)" | grep -c 'Partition: ') == $((2 * before)) ]] || fail "there are not twice the partitions"
echo "payments.refunds.v1: $((2 * before)) partitions"

# The properties that one cure sets for a role.
settings() {
  awk -v role="$2" '/^## / { doing = $2 == "Do" } /^Set this/ { own = index($0, role) } /^```/ { inside = $0 == "```properties"; next } doing && own && inside' "$1"
}

file=broker-16.properties
kill "${process[$file]}"
wait "${process[$file]}" || true
echo >> "$file"
for cure in setting-*.md; do settings "$cure" broker; done | tee broker.cure >> "$file"
"${JAVA[@]}" kafka.Kafka "$file" > "$file.log" 2>&1 &
all=$(kafka-configs.sh --bootstrap-server "$BOOTSTRAP" --describe --broker 16 --all) || fail "broker 16 does not come back"
while read -r setting; do
  grep -q "STATIC_BROKER_CONFIG:$setting" <<< "$all" || fail "broker 16 lacks $setting"
  echo "broker 16 takes $setting"
done < broker.cure

cat > Check.java <<'JAVA'
import java.io.FileReader;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Arguments: the role, a file with the harmful settings, and a file with one cure. */
class Check {
    public static void main(String[] words) throws Exception {
        Properties all = new Properties(), cure = new Properties();
        all.load(new FileReader(words[1]));
        cure.load(new FileReader(words[2]));
        all.putAll(cure);
        all.put("bootstrap.servers", "localhost:9092");
        for (String part : new String[] {"key", "value"}) {
            all.put(part + ".serializer", "org.apache.kafka.common.serialization.StringSerializer");
            all.put(part + ".deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        }
        var values = (words[0].equals("producer") ? new ProducerConfig(all) : new ConsumerConfig(all)).values();
        for (String name : cure.stringPropertyNames()) {
            String wanted = cure.getProperty(name);
            if (!String.valueOf(values.get(name)).equals(wanted.replace("all", "-1"))) throw new Error(name + " is " + values.get(name));
            System.out.println("a " + words[0] + " takes " + name + "=" + wanted);
        }
    }
}
JAVA
for cure in setting-*.md; do
  for role in producer consumer; do
    settings "$cure" $role > cure
    [[ ! -s cure ]] || "${JAVA[@]}" Check.java $role $role.before cure 2>> tools.log || fail "a $role refuses $(cat cure)"
  done
done
