package driver;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The driver's input. `crates/dev/differential/src/plan` writes it, and documents each field. */
record Plan(long endUs, long sampleIntervalUs, Servers servers, List<Topic> topics, List<Producer> producers,
        List<Group> groups, List<Send> sends, List<TimedAction> actions) {

    record Servers(int brokers, int controllers, boolean combined, int activeController, long addedLatencyUs,
            Map<String, String> configs) {}

    record Topic(String name, List<List<Integer>> replicas, Map<String, String> configs) {}

    record Producer(String topic, String properties, boolean hashesWithCrc32) {}

    record Group(List<Stage> stages, Stage deadLetters, String consumerProperties, String producerProperties,
            long processingUs, String commit, String failurePolicy, List<Long> retryDelaysUs, boolean retriesPoison) {}

    record Stage(String groupId, List<String> topics) {}

    record Send(long atUs, int producer, String key, String subject, int sequence, Integer valueBytes, Integer partition,
            Long timestampUs) {}

    record TimedAction(long atUs, Action action) {}

    /** Parses a file of `partitura export`, and points it at the cluster. */
    static Properties clientProperties(String file, String bootstrapServers) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        properties.put("bootstrap.servers", bootstrapServers);
        properties.put("metric.reporters", "");
        return properties;
    }
}
