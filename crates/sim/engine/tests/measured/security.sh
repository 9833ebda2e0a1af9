#!/usr/bin/env bash
# Apache Kafka 4.4.0: what a Java producer and the broker say when a password, a right or a certificate is wrong.
#
# One node. The producer has its default settings, but max.block.ms is 5 s. Each case sends twice with one producer.
#
# Output seen for the first send, shortened. The three controls were written.
#   (a) TLS, but no SASL: TimeoutException: Topic orders not present in metadata after 5000 ms.
#       The broker: Unexpected Kafka request of type METADATA during SASL handshake.
#   (b) wrong password, PLAIN: SaslAuthenticationException: Authentication failed: Invalid username or password
#       SCRAM: SaslAuthenticationException: Authentication failed during authentication due to invalid credentials
#   (c) no Write ACL anywhere: ClusterAuthorizationException: Cluster authorization failed. The broker logs nothing.
#       Idempotence off, or a Write ACL on another topic: TopicAuthorizationException: Not authorized to access topics
#   (d) expired client certificate: SslAuthenticationException: Failed to process post-handshake messages
#   (e) expired broker certificate: SslAuthenticationException: SSL handshake failed
#
# Needs Java 25, Maven and Python 3. Takes about a minute.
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
certificate client -1d
certificate expired -10d

read -r control inside sasl mutual old < <(python3 -c '
import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(5)]
print(*(s.getsockname()[1] for s in sockets))')
# The listener INSIDE is for the set-up. The listener OLD has the expired certificate.
cat > node.properties <<SETTINGS
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@localhost:$control
controller.listener.names=CONTROLLER
inter.broker.listener.name=INSIDE
listeners=CONTROLLER://localhost:$control,INSIDE://localhost:$inside,SASL_SSL://localhost:$sasl,SSL://localhost:$mutual,OLD://localhost:$old
listener.security.protocol.map=CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL,OLD:SSL
log.dirs=$folder/data
log.cleaner.dedupe.buffer.size=4000000
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
ssl.keystore.location=broker.p12
ssl.keystore.password=example
ssl.truststore.type=PEM
ssl.truststore.location=ca.pem
listener.name.ssl.ssl.client.auth=required
listener.name.old.ssl.client.auth=required
listener.name.old.ssl.keystore.location=expired.p12
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_writer="right" user_reader="right" user_other="right";
listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
SETTINGS
timeout 60 java -cp 'lib/*' kafka.tools.StorageTool format --cluster-id AAAAAAAAAAAAAAAAAAAAAg --config node.properties \
  --add-scram 'SCRAM-SHA-256=[name=writer,password=right]' &>/dev/null
java -Xmx400m -XX:TieredStopAtLevel=1 -cp 'lib/*' kafka.Kafka node.properties &>broker.log &

cat > Cases.java <<'JAVA'
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.serialization.*;

class Cases {
    public static void main(String[] ports) throws Exception {
        try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", "localhost:" + ports[0]))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            admin.createAcls(List.of(allow("writer", "orders", AclOperation.WRITE), allow("CN=client", "orders", AclOperation.WRITE),
                allow("reader", "orders", AclOperation.READ), allow("reader", "orders", AclOperation.DESCRIBE),
                allow("other", "orders", AclOperation.READ), allow("other", "another", AclOperation.WRITE))).all().get();
        }
        Thread.sleep(2000);
        run("control: right password", ports[1], password("PLAIN", "writer", "right"));
        run("control: right password, SCRAM", ports[1], password("SCRAM-SHA-256", "writer", "right"));
        run("control: valid certificates", ports[2], certificate("client"));
        run("(a) TLS, but no SASL", ports[1], Map.of("security.protocol", "SSL"));
        run("(b) wrong password, PLAIN", ports[1], password("PLAIN", "writer", "wrong"));
        run("(b) wrong password, SCRAM", ports[1], password("SCRAM-SHA-256", "writer", "wrong"));
        var reader = password("PLAIN", "reader", "right");
        run("(c) no Write ACL anywhere, idempotence on", ports[1], reader);
        reader.put("enable.idempotence", "false");
        run("(c) no Write ACL anywhere, idempotence off", ports[1], reader);
        run("(c) a Write ACL on another topic only, idempotence on", ports[1], password("PLAIN", "other", "right"));
        run("(d) expired client certificate", ports[2], certificate("expired"));
        run("(e) expired broker certificate", ports[3], certificate("client"));
    }

    static AclBinding allow(String user, String topic, AclOperation operation) {
        return new AclBinding(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    static Map<String, Object> password(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return new HashMap<>(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism, "sasl.jaas.config",
            "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";".formatted(module, user, password)));
    }

    static Map<String, Object> certificate(String name) {
        return Map.of("security.protocol", "SSL", "ssl.keystore.location", name + ".p12", "ssl.keystore.password", "example");
    }

    static void run(String name, String port, Map<String, Object> own) throws Exception {
        System.out.println(name);
        var log = Path.of("broker.log");
        int before = Files.readAllLines(log).size();
        var settings = new HashMap<>(own);
        settings.putAll(Map.of("bootstrap.servers", "localhost:" + port, "max.block.ms", "5000",
            "ssl.truststore.type", "PEM", "ssl.truststore.location", "ca.pem"));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int send = 1; send <= 2; send++) {
                long start = System.nanoTime();
                String outcome = "written", place = "send()";
                try {
                    var future = producer.send(new ProducerRecord<>("orders", "x"));
                    place = "get()";
                    future.get();
                } catch (Exception error) {
                    outcome = place + " throws " + error;
                    for (var cause = error.getCause(); cause != null; cause = cause.getCause())
                        if (!outcome.contains(cause.toString())) outcome += "\n      caused by " + cause;
                }
                System.out.printf("  send %d, after %d ms: %s%n", send, (System.nanoTime() - start) / 1_000_000, outcome);
            }
        }
        Thread.sleep(700);
        // The start of what the broker logged, without stack frames.
        var lines = Files.readAllLines(log).stream().skip(before).filter(line -> !line.startsWith("\t")).toList();
        System.out.println("  the broker logged " + lines.size() + " lines");
        lines.stream().limit(2).forEach(line -> System.out.println("    " + line.replaceFirst("^\\[.*?\\] ", "")));
    }
}
JAVA
timeout 150 java -Xmx200m -XX:TieredStopAtLevel=1 -cp 'lib/*' Cases.java "$inside" "$sasl" "$mutual" "$old" 2>client.log ||
  { tail -n 20 client.log broker.log; exit 1; }
