#!/usr/bin/env bash
# Measures `partitura serve` beside three nodes of Kafka 4.4.0, one after the other. It is no part of CI.
#
# Usage: serve.sh [RECORDS]. Needs Java 25, Maven, Python 3, and six free ports from PORT (default 19092).
# PARTITURA names the program; without it, this builds the one that `cargo xtask install` installs.
set -euo pipefail
shopt -s inherit_errexit

root=$(cd "$(dirname "$0")/.." && pwd)
records=${1:-5000000}
port=${PORT:-19092}
PARTITURA=${PARTITURA:-$(cd "$root" && cargo build --quiet --profile program -p partitura-cli && echo target/program/partitura)}
PARTITURA=$(cd "$root" && realpath "$PARTITURA")
(cd "$root/tests/clients" && python3 -c 'import install; install.java()')
jars="$root/target/clients/kafka/*"
folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"

# Each node is broker and controller. Formatting is not measured.
for node in 1 2 3; do
  cat > "$node.properties" <<PROPERTIES
process.roles=broker,controller
node.id=$node
controller.quorum.voters=1@127.0.0.1:$((port + 3)),2@127.0.0.1:$((port + 4)),3@127.0.0.1:$((port + 5))
listeners=PLAINTEXT://127.0.0.1:$((port + node - 1)),CONTROLLER://127.0.0.1:$((port + node + 2))
controller.listener.names=CONTROLLER
log.dirs=$folder/data-$node
min.insync.replicas=2
PROPERTIES
  java -XX:TieredStopAtLevel=1 -cp "$jars" kafka.tools.StorageTool format --cluster-id q1Sh-9_ISia_zwGINzRvyQ \
    --config "$node.properties" > format.log 2>&1 || { cat format.log >&2; exit 1; }
done

start_kafka() {
  for node in 1 2 3; do
    # The options of kafka-server-start.sh.
    java -Xmx1G -Xms1G -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
      -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -cp "$jars" kafka.Kafka "$node.properties" >&2 &
    servers+=($!)
  done
}

start_partitura() {
  "$PARTITURA" serve --port "$port" --http-port 0 >&2 &
  servers+=($!)
}

# Writes ms until the first record is read back, records a second, and resident MB to the file NAME.figures.
measure() {
  local name=$1 servers=() probe began steps
  # The client is running before the clock starts, so that its own start does not count.
  exec {probe}< <(python3 "$root/benches/first_record.py" "$port")
  read -r -u "$probe"
  began=$(date +%s%N)
  "start_$name" 2> "$name.log"
  # Each step, with the ms from the start until it was done.
  steps=$(while read -r -u "$probe" step at; do echo "$step $(((at - began) / 1000000))"; done)
  paste -sd , <<< "$steps"
  grep -q '^read ' <<< "$steps" || { cat "$name.log" >&2; exit 1; }
  java -Xmx512M -cp "$jars" org.apache.kafka.tools.ProducerPerformance --topic bench --num-records "$records" \
    --record-size 100 --throughput -1 --bootstrap-server "127.0.0.1:$port" --command-property acks=all > perf.log 2>&1
  # The tool ends well even if writes have failed.
  grep "^$records records sent.*99.9th" perf.log | tee summary || { tail perf.log "$name.log" >&2; exit 1; }
  echo "${steps##* }" "$(awk '{ print int($4) }' summary)" \
    "$(ps -o rss= -p "${servers[*]}" | awk '{ sum += $1 } END { print int(sum / 1024) }')" > "$name.figures"
  kill -9 "${servers[@]}"
  wait "${servers[@]}" 2>/dev/null || true
}

measure kafka
measure partitura
paste kafka.figures partitura.figures | awk '{
  print "\n| | Kafka 4.4.0 | Partitura | ratio | aim |\n| --- | --- | --- | --- | --- |"
  printf "| until the first record is read back in a group | %d ms | %d ms | 1/%.1f | 1/50 |\n", $1, $4, $1 / $4
  printf "| records a second | %d | %d | %.1f times | 3 times |\n", $2, $5, $5 / $2
  printf "| resident memory after these records | %d MB | %d MB | 1/%.1f | 1/10 |\n", $3, $6, $3 / $6
}'
