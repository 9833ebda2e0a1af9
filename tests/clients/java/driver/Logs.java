package driver;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads topics to their end, for a redrive and for the final count of lost and duplicated records. */
final class Logs {
    static final String CONSUMER = """
            key.deserializer=org.apache.kafka.common.serialization.StringDeserializer
            value.deserializer=org.apache.kafka.common.serialization.StringDeserializer
            auto.offset.reset=earliest
            enable.auto.commit=false
            fetch.max.wait.ms=10
            request.timeout.ms=2000
            """;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Returns the log of each partition. Throws a `TimeoutException` if one has no leader. */
    static List<History.Log> read(Run run, String topic) {
        try (var consumer = new KafkaConsumer<String, String>(run.clientProperties(CONSUMER))) {
            var partitions = assignAll(consumer, topic);
            var starts = consumer.beginningOffsets(partitions, TIMEOUT);
            var logs = partitions.stream().map(partition -> new History.Log(starts.get(partition), new ArrayList<>())).toList();
            readToEnd(consumer).forEach(record -> logs.get(record.partition()).records().add(RecordIds.of(record)));
            return logs;
        }
    }

    static List<TopicPartition> assignAll(KafkaConsumer<String, String> consumer, String topic) {
        int count = consumer.partitionsFor(topic, TIMEOUT).size();
        var partitions = IntStream.range(0, count).mapToObj(index -> new TopicPartition(topic, index)).toList();
        consumer.assign(partitions);
        return partitions;
    }

    static List<ConsumerRecord<String, String>> readToEnd(KafkaConsumer<String, String> consumer) {
        var ends = consumer.endOffsets(consumer.assignment(), TIMEOUT);
        var records = new ArrayList<ConsumerRecord<String, String>>();
        while (ends.keySet().stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            var polled = consumer.poll(TIMEOUT);
            if (polled.nextOffsets().isEmpty()) {
                throw new TimeoutException("Cannot read to the end of " + ends.keySet());
            }
            polled.forEach(records::add);
        }
        return records;
    }
}
