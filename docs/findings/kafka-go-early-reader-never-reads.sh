#!/usr/bin/env bash
# kafka-go 0.4.51: a reader of a group that starts before its topic exists creates the topic, and then reads nothing.
#
# The reader asks for the partitions when it has joined. That request creates the topic, but its answer has none yet. The
# reader takes this as an empty assignment, and reports no error. By default it does not ask again. The program works at its
# second start. Kafka's first rebalance takes 3 s, which hides this from tests that write within that time.
#
# Output seen, with Apache Kafka 4.4.0:
#   partitions before the first write: 1
#   first start: fetching message: context deadline exceeded, with 0 errors logged
#   second start: order
#
# Needs Java 25, Maven, Python 3 and Go. Starts a cluster of one node on two free ports.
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
go mod init finding 2>/dev/null
go get github.com/segmentio/kafka-go@v0.4.51 2>/dev/null

cat > main.go <<'GO'
package main

import (
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/segmentio/kafka-go"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	var errors atomic.Int32
	config := kafka.ReaderConfig{Brokers: os.Args[1:], GroupID: "shop", Topic: "orders",
		ErrorLogger: kafka.LoggerFunc(func(string, ...any) { errors.Add(1) })}
	reader := kafka.NewReader(config)
	for reader.Stats().Rebalances == 0 {
		time.Sleep(time.Second)
	}
	time.Sleep(3 * time.Second)

	// A request for all topics creates none.
	client := kafka.Client{Addr: kafka.TCP(os.Args[1])}
	for _, topic := range must(client.Metadata(ctx, &kafka.MetadataRequest{})).Topics {
		if topic.Name == "orders" {
			fmt.Println("partitions before the first write:", len(topic.Partitions))
		}
	}
	// A new cluster has no coordinator at first, and the reader logs that.
	errors.Store(0)
	must(must(kafka.DialLeader(ctx, "tcp", os.Args[1], "orders", 0)).WriteMessages(kafka.Message{Value: []byte("order")}))
	limited, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	_, err := reader.ReadMessage(limited)
	fmt.Printf("first start: %v, with %d errors logged\n", err, errors.Load())
	reader.Close()
	fmt.Printf("second start: %s\n", must(kafka.NewReader(config).ReadMessage(ctx)).Value)
}
GO
go mod tidy 2>/dev/null
go build -o show .
until (: > "/dev/tcp/localhost/$port") 2>/dev/null; do kill -0 "$node"; sleep 1; done
seen=$(timeout 180 ./show "localhost:$port")
echo "$seen"

[[ $seen == *'first write: 1'*'deadline exceeded, with 0 errors'*'second start: order' ]]
