#!/usr/bin/env bash
# Do the exports of "Your cluster" work on a real Kafka 4.4.0, and do the remedies work?
#
# It starts the services of an exported compose file as Java processes, and creates topics with the exported commands. For each
# topic it shows the harm, gives the real describe to `partitura advise`, and runs "Do" of the remedy. Then it shows that the harm
# and the warning are gone, runs "Undo", and checks that the topic is as before.
#
# It also adds partitions as exported, restarts a broker with the remedies of brokers, and gives the remedies of clients to Kafka's
# ProducerConfig and ConsumerConfig.
#
# Output seen: a line that ends in "remedied and undone" for each of five topics and for the brokers' minimum, the new partitions,
# and "takes" for three settings of brokers and eight of clients. It takes about three minutes.
#
# Needs Rust, Java 17 with javac, Maven and Python 3.
set -euo pipefail
shopt -s inherit_errexit

tests=$(cd "$(dirname "$0")/.." && pwd)
PARTITURA=${PARTITURA:-$(cd "$tests/../../.." && cargo build --quiet -p partitura-cli && echo "$PWD/target/debug/partitura")}
folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT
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
javac -proc:none -cp 'lib/*' -d . "$tests"/measured/*.java

JAVA=(java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$folder:$folder/lib/*")
kafka-topics.sh() { "${JAVA[@]}" org.apache.kafka.tools.TopicCommand "$@" 2>> tools.log; }
kafka-configs.sh() { "${JAVA[@]}" org.apache.kafka.tools.ConfigCommand "$@" 2>> tools.log; }
kafka-reassign-partitions.sh() { "${JAVA[@]}" org.apache.kafka.tools.reassign.ReassignPartitionsCommand "$@" 2>> tools.log; }
fail() { { echo "$1"; grep -v SLF4J tools.log | tail; cat described; } >&2; exit 1; }
# Status 1 only says that the cluster has a warning.
advise() { "$PARTITURA" advise "$@" || [[ $? == 1 ]]; }

# Does what the image does: KAFKA_NODE_ID becomes node.id. Each host name becomes a free port.
advise --compose bakery.ledger "$tests/pastes/minimum-above-replicas.txt" > compose.yml
BOOTSTRAP=$(python3 - <<'PYTHON'
import re, socket
text = open("compose.yml").read()
listeners = {host: socket.create_server(("localhost", 0)) for host in set(re.findall(r"[\w-]+:909[23]", text))}
address = lambda found: f"localhost:{listeners[found[0]].getsockname()[1]}"
text = re.sub(r"[\w-]+:909[23]", address, text)
for name, body in re.findall(r"^  ([\w-]+):\n((?:    .*\n)+)", text, re.M):
    settings = [f"{key.lower().replace('_', '.')}={value}" for key, value in re.findall(r'KAFKA_(\w+): "(.*)"', body)]
    if settings:
        local = [f"log.dirs={name}-data", "log.cleaner.dedupe.buffer.size=4000000"]
        open(f"{name}.properties", "w").write("\n".join(settings + local) + "\n")
print(re.search(r"--bootstrap-server (\S+)", text)[1])
PYTHON
)
declare -A process
launch() { "${JAVA[@]}" kafka.Kafka "$1.properties" >> "$1.log" 2>&1 & process[$1]=$!; }
for node in controller broker-{1,2,3}; do
  "${JAVA[@]}" kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config $node.properties > $node.log 2>&1
  launch $node
done

topics() { kafka-topics.sh --bootstrap-server "$BOOTSTRAP" "$@"; }
stop() { for id; do kill "${process[broker-$id]}"; wait "${process[broker-$id]}" || true; done; }
start() {
  for id; do launch "broker-$id"; done
  for _ in {1..60}; do
    # A describe that fails lists no partition either.
    unwell=$(topics --describe --under-replicated-partitions --unavailable-partitions) && [[ -z $unwell ]] && return
  done
  fail "the brokers do not come back"
}
create() {
  for _ in {1..20}; do topics "$@" > /dev/null && return; done
  fail "no topic is created with $*"
}
# A broker that has just started may not know the topic yet.
describe() {
  for _ in {1..30}; do topics --describe --topic "$1" > described && grep -q Replicas: described && cat described && return; done
  fail "$1 cannot be described"
}
# The replicas of each partition, and the settings that the topic has itself.
state() {
  describe "$1" | grep -o 'Replicas: [0-9,]*'
  kafka-configs.sh --bootstrap-server "$BOOTSTRAP" --describe --topic "$1" | grep -o '^ *[a-z.]*=[^ ]*' | sort || true
}
# The partitions that refuse a write with acks=all.
refusing() { "${JAVA[@]}" Write "$BOOTSTRAP" "$@" 2>> tools.log; }
# The Markdown of one warning in a JSON report; nothing if it has no such warning.
remedy_in() { python3 -c 'import json, sys; print(*(c["markdown"] for c in json.load(sys.stdin)["cures"] if sys.argv[1] in ("", c["warning"])))' "$1"; }
# The remedy that the real describe of a topic gives. The other topic only shows all brokers.
remedy_for() { { describe "$1"; describe sound; } | advise --json - | remedy_in "$2"; }
# The shell blocks of one part of a remedy.
part() { awk -v part="$2" '/^##+ / { own = $2 == part } /^```/ { inside = $0 == "```sh"; next } own && inside' "$1"; }
find_cure() {
  original=$(state "$1")
  remedy_for "$1" "$2" > remedy.md
  grep -q 'With the fix: 0 of 20' remedy.md || fail "$1 has no proven remedy for: $2"
}
undo() {
  [[ -z $(remedy_for "$1" "$2") ]] || fail "$1 still has the warning: $2"
  [[ $(state "$1") != *throttled* ]] || fail "$1 is still throttled"
  eval "$(part remedy.md Undo)" > /dev/null
  [[ $(state "$1") == "$original" ]] || fail "$1 is not as before: $(state "$1") instead of $original"
  echo "$1: $3; remedied and undone"
}

# shellcheck disable=SC2046
create $(sed -n 's/.*--bootstrap-server [^ ]* //p' compose.yml)
create --create --topic sound --replica-assignment 1:2:3 --config min.insync.replicas=2

# Two copies and a minimum of three. Three copies alone would not help.
warning="min.insync.replicas needs every replica"
stop 3
[[ $(refusing bakery.ledger) == "1 2" ]] || fail "a stopped broker does not stop bakery.ledger"
start 3
find_cure bakery.ledger "$warning"
eval "$(part remedy.md Do)" > /dev/null
stop 3
[[ -z $(refusing bakery.ledger) ]] || fail "a stopped broker still stops bakery.ledger"
start 3
undo bakery.ledger "$warning" "a stopped broker stops no write any more"

# One copy is in sync, and the minimum of one is inherited. A minimum of two must wait.
warning="min.insync.replicas=1"
create --create --topic bakery.vans --replica-assignment 1:2:3
stop 2 3
find_cure bakery.vans "$warning"
grep -q 'Do not change the setting now' remedy.md || fail "the remedy of bakery.vans has no caution"
eval "$(part remedy.md Do)" > /dev/null &
curing=$!
[[ -z $(refusing bakery.vans 15) ]] || fail "the remedy stops bakery.vans"
start 2 3
wait $curing
[[ -z $(refusing bakery.vans) ]] || fail "bakery.vans takes no write after its remedy"
stop 2 3
[[ $(refusing bakery.vans) == 0 ]] || fail "bakery.vans still acknowledges a record that has one copy"
start 2 3
undo bakery.vans "$warning" "the minimum waited for the copies, and no write was refused"

# One copy and a minimum of two. The new copies would raise the effective minimum before they are in sync.
create --create --topic bakery.recipes --replica-assignment 1,2 --config min.insync.replicas=2
"${JAVA[@]}" org.apache.kafka.tools.ProducerPerformance --bootstrap-server "$BOOTSTRAP" --topic bakery.recipes \
  --num-records 6000 --record-size 20000 --throughput -1 > /dev/null 2>> tools.log
find_cure bakery.recipes "Only one replica"
refusing bakery.recipes 30 > refused &
writing=$!
eval "$(part remedy.md Do)" > /dev/null
wait $writing
[[ -z $(< refused) ]] || fail "the remedy stops bakery.recipes"
undo bakery.recipes "Only one replica" "no write was refused while the copies caught up"

create --create --topic bakery.notes --replica-assignment 1,2,3
find_cure bakery.notes "Only one replica"
eval "$(part remedy.md Do)" > /dev/null
undo bakery.notes "Only one replica" "three copies and a minimum of two"

create --create --topic bakery.tills --replica-assignment 1:2:3 --config unclean.leader.election.enable=true
find_cure bakery.tills "Unclean leader election"
eval "$(part remedy.md Do)" > /dev/null
undo bakery.tills "Unclean leader election" "no unclean election"

topics --describe --topic bakery.notes | advise --what-if bakery.notes - "$tests/harbour/scan-keys.csv" | sed -n '/^## 6 partitions/,$p' > more.md
eval "$(part more.md Do)"
[[ $(eval "$(part more.md Check)" | grep -c 'Partition: ') == 6 ]] || fail "there are not twice the partitions"
echo "bakery.notes: 6 partitions"

# The brokers' minimum is dynamic in a cluster that runs, so their files alone would not change it.
minimum() { topics --describe --topic bakery.vans | grep -o 'min.insync.replicas=[0-9]*'; }
echo min.insync.replicas=1 | advise --json - | remedy_in "min.insync.replicas=1" > brokers.md
eval "$(part brokers.md Do)" > /dev/null
[[ $(minimum) == *=2 ]] || fail "a topic does not inherit the new minimum"
eval "$(part brokers.md Undo)" > /dev/null
[[ $(minimum) == *=1 ]] || fail "the brokers' minimum is not as before"
echo "the brokers' minimum: remedied and undone"

# The properties that the remedies set, for a file of harmful ones.
remedied() { advise --json "$1" | remedy_in "" | awk '/^##+ / { own = $2 == "Do" } /^```/ { inside = $0 == "```properties"; next } own && inside' | sort -u; }

printf '%s\n' controlled.shutdown.enable=false offsets.topic.replication.factor=1 broker.session.timeout.ms=18000 > broker.harmful
stop 3
remedied broker.harmful | tee broker.remedy >> broker-3.properties
start 3
all=$(kafka-configs.sh --bootstrap-server "$BOOTSTRAP" --describe --broker 3 --all)
while read -r setting; do
  grep -q "STATIC_BROKER_CONFIG:$setting" <<< "$all" || fail "broker 3 lacks $setting"
  echo "broker 3 takes $setting"
done < broker.remedy

printf '%s\n' acks=1 enable.idempotence=false retries=3 delivery.timeout.ms=8000 request.timeout.ms=5000 \
  max.in.flight.requests.per.connection=10 > producer.harmful
printf '%s\n' group.id=app auto.offset.reset=latest max.poll.records=2000 max.poll.interval.ms=60000 \
  fetch.min.bytes=65536 > consumer.harmful
for role in producer consumer; do
  remedied $role.harmful > $role.remedy
  "${JAVA[@]}" Check $role $role.harmful $role.remedy 2>> tools.log || fail "a $role refuses $(< $role.remedy)"
done
