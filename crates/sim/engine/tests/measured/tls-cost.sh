#!/usr/bin/env bash
# Apache Kafka 4.4.0: how much CPU time does a broker need for 300 MB, with and without TLS?
#
# One node, one partition, records of 1000 random bytes, no compression. The clients have their default settings.
# The time is that of the broker's process, from /proc/PID/stat. Two rounds warm up. Three more count.
#
# Output seen in the three rounds, on two busy cores with AES instructions:
#   PLAINTEXT  produce 3870, 3970 and 3180 ms, consume  480,  480 and  490 ms
#   SSL        produce 4790, 4870 and 4800 ms, consume 1070, 1060 and 1070 ms
# So TLS took 1.3 times as much for writing, and 2.2 times for reading.
#
# Needs Linux, Java 25, Maven, Python 3 and 3 GB of disk. Takes about four minutes.
set -euo pipefail

folder=$(mktemp -d)
trap 'jobs -p | xargs -r kill -9; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
XML
timeout 300 mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime

# A throwaway authority signs the certificates.
keys() { timeout 60 keytool -J-XX:TieredStopAtLevel=1 -storepass example "$@" 2>/dev/null; }
keys -genkeypair -keystore ca.p12 -alias ca -keyalg EC -dname CN=ca -ext bc:c -startdate -30d -validity 60
keys -exportcert -keystore ca.p12 -alias ca -rfc > ca.pem
# Arguments: the name, and the first of the five days on which the certificate is valid.
certificate() {
  cp ca.p12 "$1.p12"
  keys -genkeypair -keystore "$1.p12" -alias own -signer ca -keyalg EC -dname "CN=$1" -ext san=dns:localhost -startdate "$2" -validity 5
  keys -delete -keystore "$1.p12" -alias ca
}
certificate broker -1d

read -r control plain tls < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*(s.getsockname()[1] for s in sockets))')
cat > node.properties <<SETTINGS
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@localhost:$control
controller.listener.names=CONTROLLER
listeners=CONTROLLER://localhost:$control,PLAINTEXT://localhost:$plain,SSL://localhost:$tls
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL
log.dirs=$folder/data
log.cleaner.dedupe.buffer.size=4000000
log.segment.delete.delay.ms=0
ssl.keystore.location=broker.p12
ssl.keystore.password=example
SETTINGS
timeout 60 java -cp 'lib/*' kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config node.properties &>/dev/null
java -Xms512m -Xmx512m -cp 'lib/*' kafka.Kafka node.properties &>broker.log &
broker=$!

cat > Cost.java <<'JAVA'
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

class Cost {
    static final int RECORDS = 300_000;
    static String broker;

    public static void main(String[] arguments) throws Exception {
        broker = arguments[0];
        var value = new byte[1000];
        new Random(1).nextBytes(value);
        try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", "localhost:" + arguments[1]))) {
            for (int round = -1; round <= 3; round++) for (String protocol : List.of("PLAINTEXT", "SSL")) {
                Map<String, Object> client = Map.of("bootstrap.servers", "localhost:" + arguments[protocol.equals("SSL") ? 2 : 1],
                    "security.protocol", protocol, "ssl.truststore.type", "PEM", "ssl.truststore.location", "ca.pem");
                var partition = new TopicPartition(protocol + round, 0);
                admin.createTopics(List.of(new NewTopic(partition.topic(), 1, (short) 1))).all().get();
                Thread.sleep(500);
                long[] start = cpu();
                try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
                    for (int record = 0; record < RECORDS; record++) producer.send(new ProducerRecord<>(partition.topic(), value));
                }
                long[] written = cpu();
                try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                    consumer.assign(List.of(partition));
                    consumer.seek(partition, 0);
                    for (int read = 0; read < RECORDS; ) read += consumer.poll(Duration.ofMillis(200)).count();
                }
                System.out.printf("%s %-9s produce %s, consume %s%n", round < 1 ? "warm-up" : "round " + round, protocol,
                    spent(start, written), spent(written, cpu()));
                admin.deleteTopics(List.of(partition.topic())).all().get();
            }
        }
    }

    /** User and system time in ms. Linux counts them in hundredths of a second. */
    static long[] cpu() throws Exception {
        String[] fields = Files.readString(Path.of("/proc", broker, "stat")).split(" ");
        return new long[] {Long.parseLong(fields[13]) * 10, Long.parseLong(fields[14]) * 10};
    }

    static String spent(long[] from, long[] to) {
        long user = to[0] - from[0], system = to[1] - from[1];
        return "%d ms (user %d, system %d)".formatted(user + system, user, system);
    }
}
JAVA
timeout 300 java -Xmx300m -cp 'lib/*' Cost.java "$broker" "$plain" "$tls" 2>client.log || { tail -n 20 client.log broker.log; exit 1; }
