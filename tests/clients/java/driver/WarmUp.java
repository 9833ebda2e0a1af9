package driver;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.internals.Topic;

/** Sends some traffic before the run, so that its first seconds aren't spent loading and compiling classes. */
final class WarmUp {
    private static final String NAME = "driver-warm-up";
    private static final int ROUNDS = 20;
    private static final int RECORDS_PER_ROUND = 50;
    private static final String PRODUCER = """
            key.serializer=org.apache.kafka.common.serialization.StringSerializer
            value.serializer=org.apache.kafka.common.serialization.StringSerializer
            """;

    static void run(Plan plan, Cluster cluster) throws Exception {
        int brokers = plan.servers().brokers();
        cluster.admin.createTopics(List.of(new NewTopic(NAME, brokers, (short) brokers))).all().get();

        // Without this topic in the plan, the scenario either has no group, or shows that none can work.
        boolean hasGroups = plan.topics().stream().anyMatch(topic -> topic.name().equals(Topic.GROUP_METADATA_TOPIC_NAME));
        var properties = Plan.clientProperties(Logs.CONSUMER, cluster.bootstrapServers());
        if (hasGroups) {
            properties.put("group.id", NAME);
        }
        try (var producer = new KafkaProducer<String, String>(Plan.clientProperties(PRODUCER, cluster.bootstrapServers()));
                var consumer = new KafkaConsumer<String, String>(properties)) {
            if (hasGroups) {
                consumer.subscribe(List.of(NAME));
            }
            for (int round = 0; round < ROUNDS; round++) {
                for (int key = 0; key < RECORDS_PER_ROUND; key++) {
                    producer.send(new ProducerRecord<>(NAME, "key-" + key, "value"));
                }
                producer.flush();
                if (hasGroups) {
                    consumer.poll(Duration.ofSeconds(30));
                    consumer.commitSync();
                }
            }
        }
        cluster.admin.deleteTopics(List.of(NAME)).all().get();
    }
}
