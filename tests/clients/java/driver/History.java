package driver;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** The driver's output: what the clients have seen. `crates/dev/differential/src/history.rs` documents each field. */
final class History {
    public final String kafkaVersion = AppInfoParser.getVersion();
    public final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    public final Queue<Completion> completions = new ConcurrentLinkedQueue<>();
    public final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
    public final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
    public final Queue<String> refusedRequests = new ConcurrentLinkedQueue<>();
    public final Map<String, List<Log>> logs = new ConcurrentHashMap<>();

    record Sent(int record, long atUs) {}

    record Completion(int record, long atUs, int partition, long offset, String error) {}

    enum Outcome { PROCESSED, FAILED, SKIPPED, DEAD_LETTERED, REDRIVEN }

    record Delivery(int record, long atUs, int group, Outcome outcome) {}

    record Sample(long atUs, Map<String, List<PartitionState>> topics, List<Ownership> owners) {}

    record PartitionState(int leader, int inSync) {}

    record Ownership(int group, int consumer, String topic, int partition) {}

    record Log(long startOffset, List<Integer> records) {}
}
