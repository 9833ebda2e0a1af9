import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

/** Kafka's clients for the cluster of the environment. Settings are written `name=value`. */
class Clients {
    static final Duration TICK = Duration.ofMillis(50);

    static Map<String, Object> config(String... settings) {
        var config = new HashMap<String, Object>(Map.of("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS")));
        for (String line : System.getenv().getOrDefault("JAVA_SECURITY", "").lines().toList()) {
            config.put(line.split("=", 2)[0], line.split("=", 2)[1]);
        }
        for (String setting : settings) config.put(setting.split("=")[0], setting.split("=")[1]);
        return config;
    }

    static void create(String topic, int partitions) throws Exception {
        try (var admin = Admin.create(config())) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 3))).all().get();
        }
    }

    static Producer<String, String> producer(String... settings) {
        return new KafkaProducer<>(config(settings), new StringSerializer(), new StringSerializer());
    }

    static Consumer<String, String> member(String group, String topic, String... settings) {
        var config = config(settings);
        config.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest", "enable.auto.commit", "false"));
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    static List<ConsumerRecord<String, String>> read(Consumer<String, String> consumer, int atLeast) {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        while (records.size() < atLeast) consumer.poll(TICK).forEach(records::add);
        return records;
    }

    static List<String> values(Consumer<String, String> consumer, int atLeast) {
        return read(consumer, atLeast).stream().map(ConsumerRecord::value).toList();
    }
}
