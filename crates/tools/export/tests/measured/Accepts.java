// Gives files to Kafka's own classes, by the start of their names, and lists all that these refuse or do not know.
// real-kafka.sh runs it.

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.streams.StreamsConfig;

class Accepts {
    public static void main(String[] files) throws Exception {
        int refused = 0;
        for (String file : files) {
            var properties = new Properties();
            try (var reader = Files.newBufferedReader(Path.of(file))) {
                properties.load(reader);
                check(Path.of(file).getFileName().toString().split("-")[0], properties);
            } catch (RuntimeException problem) {
                System.out.println(file + ": " + problem + (problem.getCause() == null ? "" : ", " + problem.getCause()));
                refused++;
            }
        }
        System.out.println(files.length + " files, " + refused + " refused");
        System.exit(refused == 0 ? 0 : 1);
    }

    static void check(String kind, Properties properties) {
        Set<String> names = properties.stringPropertyNames();
        switch (kind) {
            case "producer" -> {
                known(names, ProducerConfig.configNames());
                // Only the producer itself compares its timeouts.
                new KafkaProducer<>(properties).close(java.time.Duration.ZERO);
            }
            case "consumer" -> {
                known(names, ConsumerConfig.configNames());
                new ConsumerConfig(properties);
            }
            case "share" -> {
                known(names, ConsumerConfig.configNames());
                new KafkaShareConsumer<>(properties).close(java.time.Duration.ZERO);
            }
            case "streams" -> {
                var config = new StreamsConfig(properties);
                for (String name : names) {
                    if (name.startsWith("main.consumer.")) known(Set.of(name.substring(14)), ConsumerConfig.configNames());
                    else if (name.startsWith("producer.")) known(Set.of(name.substring(9)), ProducerConfig.configNames());
                    else if (!ConsumerConfig.configNames().contains(name)) known(Set.of(name), StreamsConfig.configDef().names());
                }
                config.getMainConsumerConfigs("group", "client", 1);
                config.getProducerConfigs("client");
            }
            case "topic" -> {
                Map<String, String> configs = names.stream().collect(Collectors.toMap(name -> name, properties::getProperty));
                LogConfig.validate(configs);
            }
            case "server" -> {
                known(names, KafkaConfig.configDef().names());
                KafkaConfig.fromProps(properties, false);
            }
            default -> throw new IllegalArgumentException("no class for " + kind);
        }
    }

    static void known(Set<String> names, Set<String> all) {
        for (String name : names) {
            if (!all.contains(name)) throw new IllegalArgumentException("Kafka does not know " + name);
        }
    }
}
