#!/usr/bin/env bash
# Apache Kafka 4.4.0, Java producer: with idempotence, the failure of one record can make a duplicate of another.
#
# When a batch fails for good, the producer begins a new epoch and renumbers all its unacknowledged batches of that partition.
# That includes a retry which is on its way, and which the broker stores. If the response to that retry is lost, the next attempt
# has other numbers, and the broker stores it again. The application is told of one successful send.
# Here two records with old timestamps fail. A proxy delays the second refusal, and then closes the connection.
#
# Output seen: "acknowledged at offset 2, the log has [first, valid, valid]".
#
# Needs Java 25 and Maven. Starts a cluster of one node and a proxy on three free ports.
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime
run() { java -cp 'lib/*' "$@" 2>/dev/null; }

read -r port control proxy < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
cat > server.properties <<SETTINGS
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:$control
listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$control
advertised.listeners=PLAINTEXT://localhost:$proxy
controller.listener.names=CONTROLLER
log.dirs=$folder/data
offsets.topic.replication.factor=1
SETTINGS
run kafka.tools.StorageTool format --cluster-id "$(run kafka.tools.StorageTool random-uuid)" --config server.properties >/dev/null
java -cp 'lib/*' kafka.Kafka server.properties >/dev/null 2>&1 &
node=$!

cat > Renumbered.java <<'JAVA'
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

class Renumbered {
    /** The number of Produce requests so far: the first record, then three more, then the retry. */
    static final AtomicInteger produced = new AtomicInteger();

    static void background(Callable<Void> work) {
        var thread = new Thread(new FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }

    static byte[] frame(Socket from) throws IOException {
        var input = new DataInputStream(from.getInputStream());
        int size = input.readInt();
        return ByteBuffer.allocate(4 + size).putInt(size).put(input.readNBytes(size)).array();
    }

    static void relay(Socket client, Socket broker) {
        var numbers = new LinkedBlockingQueue<Integer>();
        background(() -> {
            while (true) {
                byte[] request = frame(client);
                numbers.put(ByteBuffer.wrap(request).getShort(4) == 0 ? produced.incrementAndGet() : 0);
                broker.getOutputStream().write(request);
            }
        });
        background(() -> {
            while (true) {
                byte[] response = frame(broker);
                int number = numbers.take();
                while (number == 2 && produced.get() < 4 || number == 4 && produced.get() < 5) Thread.sleep(10);
                if (number == 5) {
                    Thread.sleep(500);
                    client.close();
                    return null;
                }
                client.getOutputStream().write(response);
            }
        });
    }

    public static void main(String[] ports) throws Exception {
        int port = Integer.parseInt(ports[0]);
        var proxy = new ServerSocket(Integer.parseInt(ports[1]));
        background(() -> {
            while (true) {
                Socket client = proxy.accept();
                try { relay(client, new Socket("localhost", port)); } catch (ConnectException starting) { client.close(); }
            }
        });
        Map<String, Object> settings = Map.of("bootstrap.servers", "localhost:" + ports[1], "linger.ms", 0);
        try (var admin = Admin.create(settings)) {
            var topic = new NewTopic("orders", 1, (short) 1).configs(Map.of("message.timestamp.before.max.ms", "3600000"));
            admin.createTopics(List.of(topic)).all().get();
            Thread.sleep(3000);
        }
        long offset;
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "first")).get();
            var old = new ProducerRecord<String, String>("orders", 0, System.currentTimeMillis() - 7_200_000, null, "old");
            producer.send(old);
            while (produced.get() < 2) Thread.sleep(10);
            var valid = producer.send(new ProducerRecord<>("orders", "valid"));
            while (produced.get() < 3) Thread.sleep(10);
            producer.send(old);
            offset = valid.get().offset();
        }
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition("orders", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            var log = new ArrayList<String>();
            while (consumer.position(partition) <= offset) consumer.poll(Duration.ofSeconds(1)).forEach(r -> log.add(r.value()));
            System.out.printf("acknowledged at offset %d, the log has %s%n", offset, log);
        }
    }
}
JAVA
seen=$(run Renumbered.java "$port" "$proxy")
echo "$seen"
[[ $seen == "acknowledged at offset 2, the log has [first, valid, valid]" ]]
