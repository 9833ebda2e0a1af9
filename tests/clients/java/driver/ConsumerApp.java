package driver;

import driver.History.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * One instance of a consuming application: it polls, processes, and commits. Its stage is 0, or the number of a retry topic.
 * It stops as the documentation of {@link KafkaConsumer} shows: another thread sets a flag and calls {@code wakeup()}.
 */
final class ConsumerApp implements ConsumerRebalanceListener {
    private static final long MAX_POLL_WAIT_US = 100_000;

    final int group;
    final int stage;
    final Set<TopicPartition> owned = ConcurrentHashMap.newKeySet();
    volatile Long slowUs;
    volatile boolean isStalled;
    private volatile boolean isStopping;
    private volatile boolean isCrashed;
    private final CountDownLatch closed = new CountDownLatch(1);

    private final Run run;
    private final Plan.Group config;
    private final int number;
    private final String clientId;
    private volatile KafkaConsumer<String, String> consumer;
    private KafkaProducer<String, String> producer;

    private final Map<TopicPartition, OffsetAndMetadata> uncommitted = new HashMap<>();
    private final Map<TopicPartition, Long> pausedUntilUs = new HashMap<>();
    private final Map<TopicPartition, Integer> failedAttempts = new HashMap<>();
    private final List<Future<?>> forwarded = new ArrayList<>();
    private long busyUntilUs;
    private boolean isInterrupted;

    ConsumerApp(Run run, int number, int group, int stage, Plan.Group config) {
        this.run = run;
        this.number = number;
        this.group = group;
        this.stage = stage;
        this.config = config;
        // Assignors sort the members by this prefix of their ids. The time tells a restarted consumer from its predecessor.
        clientId = "consumer-%s-%d-%d".formatted(config.stages().get(stage).groupId(), number, run.clock.nowUs());
    }

    boolean isRunning() {
        return !isCrashed && closed.getCount() > 0;
    }

    void stop() {
        isStopping = true;
        if (consumer != null) {
            consumer.wakeup();
        }
    }

    void crash() {
        run.cluster.network.kill(clientId);
        isCrashed = true;
        stop();
    }

    /** Waits for the end of a clean stop. */
    void awaitStop() throws InterruptedException {
        if (!isCrashed) {
            closed.await();
        }
    }

    void pollUntilStopped() throws Exception {
        open();
        try {
            while (!isStopping) {
                handle(consumer.poll(resumeDuePartitions()));
            }
        } catch (WakeupException e) {
            if (!isStopping) {
                throw e;
            }
        } finally {
            consumer.close(CloseOptions.timeout(isCrashed ? Duration.ZERO : null));
            closed.countDown();
        }
    }

    private void handle(ConsumerRecords<String, String> records) throws Exception {
        if (config.commit().equals("before-processing") && !records.isEmpty()) {
            uncommitted.putAll(records.nextOffsets());
            commit();
        }

        busyUntilUs = run.clock.nowUs();
        for (TopicPartition partition : records.partitions()) {
            process(partition, records.records(partition));
        }
        commit();
    }

    private void open() {
        var properties = run.clientProperties(config.consumerProperties());
        properties.put("client.id", clientId);
        properties.put("group.id", config.stages().get(stage).groupId());
        // The exported file has the id of the first instance.
        properties.computeIfPresent("group.instance.id", (name, id) -> id.toString().replaceAll("1$", "" + number));
        if (stage > 0) {
            properties.put("auto.offset.reset", "earliest");
        }
        consumer = new KafkaConsumer<>(properties);
        consumer.subscribe(config.stages().get(stage).topics(), this);

        if (config.producerProperties() != null) {
            var producerProperties = run.clientProperties(config.producerProperties());
            producerProperties.put("client.id", clientId);
            producer = new KafkaProducer<>(producerProperties);
        }
    }

    private void process(TopicPartition partition, List<ConsumerRecord<String, String>> records) throws Exception {
        for (var record : records) {
            if (!finish(partition, record)) {
                return;
            }
            failedAttempts.remove(partition);
            if (config.commit().startsWith("each-")) {
                uncommitted.put(partition, new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
            }
            if (config.commit().equals("each-record")) {
                commit();
                busyUntilUs = run.clock.nowUs();
            }
        }
    }

    /** Processes a record, or applies the failure policy. Returns whether the consumer can move on to the next record. */
    private boolean finish(TopicPartition partition, ConsumerRecord<String, String> record) throws InterruptedException {
        RetryHeader header = RetryHeader.of(record);
        if (header.dueUs() > run.clock.nowUs()) {
            pause(partition, record.offset(), header.dueUs());
            return false;
        }
        if (!work(failedAttempts.containsKey(partition) && config.failurePolicy().equals("in-place"))) {
            giveBack(partition, record.offset());
            return false;
        }
        Downstream downstream = run.downstreams.get(group);
        boolean isPoison = downstream.isPoison(run.plan.sends().get(RecordIds.of(record)).subject(), header);
        if (!isPoison && downstream.accepts()) {
            run.report(group, record, Outcome.PROCESSED);
            return true;
        }

        run.report(group, record, Outcome.FAILED);
        int attempt = stage + failedAttempts.merge(partition, 1, Integer::sum);
        List<Long> delaysUs = config.retryDelaysUs();
        boolean isRetriable = !isPoison || config.retriesPoison();
        boolean hasRetryLeft = isRetriable && attempt <= delaysUs.size();
        long dueUs = run.clock.nowUs() + delaysUs.get(Math.min(attempt, delaysUs.size()) - 1);
        String policy = config.failurePolicy();
        if (policy.equals("stop") && isRetriable) {
            pause(partition, record.offset(), dueUs);
            return false;
        } else if (policy.equals("in-place") && hasRetryLeft) {
            busyUntilUs = dueUs;
            return finish(partition, record);
        } else if (policy.equals("retry-topics") && hasRetryLeft) {
            forward(record, config.stages().get(attempt), dueUs);
        } else if (config.deadLetters() != null) {
            forward(record, config.deadLetters(), 0);
            run.report(group, record, Outcome.DEAD_LETTERED);
        } else {
            run.report(group, record, Outcome.SKIPPED);
        }
        return true;
    }

    /** Spends the time of one attempt. Returns false after a crash, or if a stop has interrupted a retry or a stall. */
    private boolean work(boolean isRetry) throws InterruptedException {
        Long slow = slowUs;
        busyUntilUs += slow == null ? config.processingUs() : slow;
        while (true) {
            isInterrupted |= isCrashed || isStopping && (isRetry || isStalled);
            long nowUs = run.clock.nowUs();
            if (isInterrupted || nowUs >= busyUntilUs && !isStalled) {
                return !isInterrupted;
            } else if (nowUs < busyUntilUs) {
                run.clock.sleepUntil(Math.min(busyUntilUs, nowUs + MAX_POLL_WAIT_US));
            } else {
                Thread.sleep(10);
                busyUntilUs = run.clock.nowUs();
            }
        }
    }

    /** Leaves a record, and those after it, to the next owner of the partition. */
    private void giveBack(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        if (config.commit().equals("before-processing")) {
            uncommitted.put(partition, new OffsetAndMetadata(offset));
        }
    }

    private void forward(ConsumerRecord<String, String> record, Plan.Stage to, long dueUs) {
        String topic = to.topics().get(0);
        int partition = record.partition() % run.initialPartitions(topic);
        forwarded.add(producer.send(RetryHeader.forward(record, topic, partition, dueUs)));
    }

    private void pause(TopicPartition partition, long offset, long untilUs) {
        consumer.seek(partition, offset);
        consumer.pause(List.of(partition));
        pausedUntilUs.put(partition, untilUs);
    }

    /** Resumes the partitions whose pause is over, and returns how long the next poll may block. */
    private Duration resumeDuePartitions() {
        long nowUs = run.clock.nowUs();
        var due = pausedUntilUs.keySet().stream().filter(partition -> pausedUntilUs.get(partition) <= nowUs).toList();
        if (!due.isEmpty()) {
            consumer.resume(due);
            due.forEach(pausedUntilUs::remove);
        }
        long wakeUpUs = pausedUntilUs.values().stream().reduce(nowUs + MAX_POLL_WAIT_US, Math::min);
        return Duration.ofMillis((wakeUpUs - nowUs) / 1000 + 1);
    }

    private void commit() throws Exception {
        if (isCrashed) {
            return;
        }
        // A failed record may be committed only after its next topic has acknowledged it.
        for (Future<?> write : forwarded) {
            write.get();
        }
        forwarded.clear();
        if (uncommitted.isEmpty()) {
            return;
        }

        try {
            consumer.commitSync(uncommitted);
            uncommitted.clear();
        } catch (WakeupException e) {
            // The call was meant for poll(). It interrupts only once.
            commit();
        } catch (RebalanceInProgressException e) {
            // The offsets are committed after the next poll, if their partitions stay with this consumer.
        } catch (CommitFailedException | TimeoutException e) {
            uncommitted.clear();
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        owned.addAll(partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        for (var state : List.of(owned, uncommitted.keySet(), pausedUntilUs.keySet(), failedAttempts.keySet())) {
            state.removeAll(partitions);
        }
    }
}
