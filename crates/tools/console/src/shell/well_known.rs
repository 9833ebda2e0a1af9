//! Hints for well-known tools that this terminal lacks. Each names the equivalent here, or says that the tool is not
//! simulated.

use super::containers::RUNS_ALREADY;
use super::launch::is_among;

/// Hints for the tools that install or start a cluster, which is unnecessary here. These tools exit with status 0, so
/// that commands after `&&` still run.
const DONE: [(&str, &str); 4] = [
    (
        "kafka-server-start",
        "The cluster runs already. If broker 2 is down, act start:b2 starts it. The number of brokers is a setting.",
    ),
    (
        "zookeeper-server-start zookeeper-server-stop zkServer zkserver",
        "Kafka 4.0 has no ZooKeeper, and the cluster runs already. Continue with kafka-topics.",
    ),
    (
        "kafka-storage",
        "The cluster runs already, and its folders are formatted. Continue with kafka-topics.",
    ),
    (
        "wget tar unzip git apt apt-get yum dnf apk helm kind cub dub wait-for-it wait",
        RUNS_ALREADY,
    ),
];

const OTHERS: [(&str, &str); 33] = [
    (
        "kill pkill killall kafka-server-stop",
        "Only the brokers run in the background here, and Ctrl-C ends a tool. act crash:b2 kills broker 2. Use stop:b2 for a \
        clean stop, and start:b2 to start it.",
    ),
    (
        "systemctl service brew supervisorctl",
        "The cluster runs already. act stop:b2 stops broker 2, act crash:b2 kills it, and act start:b2 starts it.",
    ),
    (
        "ps jps top htop netstat ss lsof nc telnet ping nslookup dig",
        "There are no real processes or sockets here. docker ps shows which brokers run, and kcat -b localhost -L \
        their addresses.",
    ),
    (
        "iptables tc toxiproxy-cli pumba",
        "Faults of the network are actions here: open the menu of a broker in the picture. act heal ends them.",
    ),
    ("du df", "kafka-log-dirs --describe prints the size of each partition."),
    (
        "find tree strings hexdump xxd",
        "ls /var/lib/kafka/data lists the partitions, and kafka-dump-log --files prints a segment.",
    ),
    (
        "vi vim nano emacs notepad code cp mv",
        "Write a file with cat > NAME <<EOF, or drop it on the console. kafka-configs changes the brokers' configs.",
    ),
    (
        "kafka-delegation-tokens keytool openssl kinit",
        "The console has no tokens or certificates. kafka-configs makes users, and kafka-acls authorizes them.",
    ),
    (
        "kafka-broker-api-versions",
        "The versions of requests are not simulated. kcat -b localhost -L lists the brokers.",
    ),
    (
        "kafka-cluster",
        "kafka-metadata-quorum describe --status prints the cluster's id. act unregister:b3 unregisters broker 3.",
    ),
    (
        "kafka-client-metrics kafka-jmx jconsole jmxterm",
        "JMX and client metrics are not simulated. The picture and its charts show the metrics of the run.",
    ),
    (
        "kafka-groups",
        "Use kafka-consumer-groups --list, and kafka-share-groups --list.",
    ),
    (
        "kafka-streams-groups",
        "Groups of Kafka Streams are consumer groups here. Use kafka-consumer-groups.",
    ),
    (
        "kafka-streams-application-reset",
        "Use kafka-consumer-groups --reset-offsets --to-earliest --all-topics --execute --group APPLICATION_ID.",
    ),
    (
        "kafka-console-share-consumer kafka-share-consumer-perf-test kafka-verifiable-share-consumer",
        "The console has no share consumer. The setting share.groups gives a run some, and kafka-share-groups shows \
        them.",
    ),
    (
        "kafka-verifiable-producer trogdor",
        "Use kafka-producer-perf-test --payload-monotonic. act rate:500 lets the run's own producers send.",
    ),
    (
        "kafka-verifiable-consumer kafka-simple-consumer-shell kafka-replay-log-producer",
        "Use kafka-console-consumer --formatter-property print.offset=true.",
    ),
    (
        "kafka-e2e-latency",
        "kafka-producer-perf-test measures the time to the acknowledgement. The charts show the time to the consumer.",
    ),
    (
        "kafka-replica-verification kafka-replica-status",
        "Use kafka-topics --describe --under-replicated-partitions. The tab Log shows the replicas side by side.",
    ),
    (
        "kafka-metadata-shell",
        "The metadata log has no files here. Use kafka-metadata-quorum describe --status, and kafka-topics --describe.",
    ),
    (
        "zookeeper-shell zkCli zkcli zookeeper-security-migration",
        "Kafka 4.0 has no ZooKeeper. kcat -b localhost -L lists brokers and topics, and kafka-metadata-quorum the \
        controllers.",
    ),
    (
        "connect-standalone connect-distributed connect-plugin-path connect-internal-topics confluent-hub kcctl",
        "The console cannot run Kafka Connect. The lesson on the outbox has it. Here, kafka-console-producer < FILE \
        sends a file.",
    ),
    (
        "connect-mirror-maker kafka-mirror-maker replicator",
        "The console has one cluster. The lessons on regions have two, with MirrorMaker.",
    ),
    (
        "kafka-avro-console-producer kafka-protobuf-console-producer kafka-json-schema-console-producer",
        "The console has no schema registry. kafka-console-producer sends the same lines as text.",
    ),
    (
        "kafka-avro-console-consumer kafka-protobuf-console-consumer kafka-json-schema-console-consumer",
        "The console has no schema registry. kafka-console-consumer prints the records as text.",
    ),
    (
        "curl http schema-registry-start kafka-rest-start control-center-start",
        "There is no HTTP here: the REST interfaces of Connect, the schema registry and the REST proxy are not \
        simulated. \
        Use kafka-topics, kafka-console-producer and kafka-console-consumer.",
    ),
    (
        "ksql ksql-server-start ksql-datagen flink sql-client spark-submit",
        "ksqlDB, Flink and Spark are not simulated. kafka-console-consumer prints a topic, and \
        kafka-producer-perf-test fills one.",
    ),
    (
        "rpk kafkactl kaf kcl confluent ccloud kafka-cli topicctl kt zoe",
        "This tool is not simulated. Kafka's own do the same: kafka-topics --list, --create or --describe; \
        kafka-console-producer; kafka-console-consumer; kafka-consumer-groups --describe; kafka-configs.",
    ),
    (
        "confluent-rebalancer kafka-rebalance-cluster kafka-add-brokers kafka-remove-brokers",
        "Use kafka-reassign-partitions --generate, and then --execute.",
    ),
    (
        "kafka-cluster-links kafka-mirrors",
        "Cluster Linking is not simulated. The lessons on regions have two clusters, with MirrorMaker.",
    ),
    (
        "java mvn mvnw gradle gradlew python python3 pip pip3 node npm go dotnet make",
        "Programs of your own cannot run here. kafka-console-producer and kafka-console-consumer stand in for them.",
    ),
    (
        "aws az gcloud terraform",
        "The clouds are not simulated. echo $BOOTSTRAP prints the brokers of this run.",
    ),
    ("man", "Add --help to a tool, or type help."),
];

/// Returns the hint and the exit status for a well-known command that this terminal lacks, or `None` for any other
/// name.
pub(crate) fn advice(name: &str) -> Option<(&'static str, i32)> {
    let find = |table: &[(&str, &'static str)]| table.iter().find(|(names, _)| is_among(name, names)).map(|row| row.1);
    let done = find(&DONE).map(|line| (line, 0));
    done.or_else(|| find(&OTHERS).map(|line| (line, 127)))
}
