import java.net.*;
import java.util.*;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Checks with Kafka's own client. The argument names one. run.py ends a check that hangs. */
public class Checks extends Clients {
    static void equal(Object got, Object expected) {
        if (!Objects.equals(got, expected)) throw new AssertionError("Got " + got + " instead of " + expected);
    }

    static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }

    static void codecs() throws Exception {
        create("bytes", 1);
        var sent = new ArrayList<ProducerRecord<String, String>>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (var producer = producer("compression.type=" + codec, "linger.ms=1000")) {
                for (String value : Arrays.asList("größe\0".repeat(500), "", null)) {
                    long timestamp = System.currentTimeMillis() - 1000 * sent.size();
                    var record = new ProducerRecord<>("bytes", 0, timestamp, "".equals(value) ? null : codec, value);
                    record.headers().add("twice", new byte[] {0, -1}).add("other", new byte[0]).add("twice", null);
                    sent.add(record);
                    producer.send(record);
                }
            }
        }
        var got = read(member("readers", "bytes"), sent.size()).stream();
        equal(got.map(r -> new ProducerRecord<>("bytes", 0, r.timestamp(), r.key(), r.value(), r.headers())).toList(),
            sent);
    }

    /** Two members share four partitions. Then one leaves, and the other goes on at its commits. */
    static void group(String... settings) throws Exception {
        create("orders", 4);
        var one = member("billing", "orders", settings);
        var two = member("billing", "orders", settings);
        while (one.assignment().size() != 2 || two.assignment().size() != 2) {
            one.poll(TICK);
            two.poll(TICK);
        }
        var producer = producer();
        for (int n = 0; n < 40; n++) producer.send(new ProducerRecord<>("orders", n % 4, null, "" + n));
        var got = new ArrayList<>(values(one, 20));
        got.addAll(values(two, 20));
        one.commitSync();
        two.commitSync();
        two.close();
        // An eager rebalance would repeat what the first member has read since its commit.
        while (one.assignment().size() != 4) one.poll(TICK);
        for (int n = 40; n < 80; n++) producer.send(new ProducerRecord<>("orders", n % 4, null, "" + n));
        got.addAll(values(one, 40));
        got.sort(Comparator.comparing(Integer::valueOf));
        equal(got, numbers(0, 80));
    }

    static ShareConsumer<String, String> worker(String... settings) {
        var config = config(settings);
        config.putAll(Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit"));
        var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("jobs"));
        return worker;
    }

    /** Waits for records, and acknowledges them in these ways. Returns each value with its delivery count. */
    static List<String> work(ShareConsumer<String, String> worker, AcknowledgeType... types) {
        var got = new ArrayList<String>();
        while (got.size() < types.length) {
            for (var record : worker.poll(TICK)) {
                if (types[got.size()] != null) worker.acknowledge(record, types[got.size()]);
                got.add(record.value() + "#" + record.deliveryCount().get());
            }
        }
        worker.commitSync().values().forEach(error -> equal(error, Optional.empty()));
        return got;
    }

    /** A released record comes again. One that a member holds when it closes goes to the other member. */
    static void shareGroup() throws Exception {
        create("jobs", 1);
        try (var producer = producer("linger.ms=1000")) {
            for (String number : numbers(0, 4)) producer.send(new ProducerRecord<>("jobs", number));
        }
        var admin = Admin.create(config());
        var jobs = new TopicPartition("jobs", 0);
        // With these two, no member has to wait for its second heartbeat.
        var atOnce = new AlterConfigOp(new ConfigEntry("share.assignment.interval.ms", "0"), AlterConfigOp.OpType.SET);
        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        admin.incrementalAlterConfigs(Map.of(group, List.of(atOnce))).all().get();
        admin.alterShareGroupOffsets("workers", Map.of(jobs, 1L)).all().get();
        var offsets = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()));
        equal(offsets.all().get().get("workers").get(jobs).startOffset(), 1L);
        equal(offsets.all().get().get("workers").get(jobs).lag(), Optional.of(3L));

        var one = worker();
        var types = new AcknowledgeType[] {AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT};
        equal(work(one, types), List.of("1#1", "2#1", "3#1"));
        equal(work(one, new AcknowledgeType[1]), List.of("2#2"));
        var two = worker();
        while (admin.describeShareGroups(List.of("workers")).all().get().get("workers").members().size() < 2) {
            equal(two.poll(TICK).count(), 0);
        }
        one.close();
        equal(work(two, AcknowledgeType.RENEW), List.of("2#3"));
        equal(two.acquisitionLockTimeoutMs(), Optional.of(30_000));
        equal(work(two, AcknowledgeType.ACCEPT), List.of("2#3"));
        two.close();

        admin.alterShareGroupOffsets("workers", Map.of(jobs, 0L)).all().get();
        try (var modest = worker("share.acquire.mode=record_limit", "max.poll.records=1")) {
            equal(work(modest, AcknowledgeType.ACCEPT), List.of("0#1"));
        }
        try (var next = worker()) {
            // The other records of the batch were not acquired. The member before may have fetched one ahead.
            equal(work(next, new AcknowledgeType[3]).contains("3#1"), true);
        }

        equal(admin.listGroups(ListGroupsOptions.forShareGroups()).all().get().size(), 1);
        admin.deleteShareGroupOffsets("workers", Set.of("jobs")).all().get();
        admin.deleteShareGroups(List.of("workers")).all().get();
        equal(admin.listGroups().all().get().size(), 0);
    }

    /** A rejected record is copied to the dead-letter topic, with the broker's headers instead of its own. */
    static void shareDeadLetters() throws Exception {
        create("jobs", 1);
        var admin = Admin.create(config());
        var topic = new NewTopic("dlq.jobs", 1, (short) 3);
        admin.createTopics(List.of(topic.configs(Map.of("errors.deadletterqueue.group.enable", "true")))).all().get();
        var configs = List.of(
                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"),
                new ConfigEntry("errors.deadletterqueue.copy.record.enable", "true"));
        var changes = configs.stream().map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET)).toList();
        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
        admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 0L)).all().get();

        try (var producer = producer("linger.ms=1000", "compression.type=gzip")) {
            var bad = new ProducerRecord<>("jobs", "key", "bad");
            bad.headers().add("own", new byte[1]);
            producer.send(new ProducerRecord<>("jobs", "good"));
            producer.send(bad);
        }
        work(worker(), AcknowledgeType.ACCEPT, AcknowledgeType.REJECT);

        var reader = new KafkaConsumer<>(config(), new StringDeserializer(), new StringDeserializer());
        reader.assign(List.of(new TopicPartition("dlq.jobs", 0)));
        reader.seekToBeginning(List.of());
        var got = new ArrayList<String>();
        while (got.isEmpty()) {
            for (var letter : reader.poll(TICK)) {
                got.add(letter.key() + "=" + letter.value());
                for (var header : letter.headers()) got.add(header.key() + "=" + new String(header.value()));
            }
        }
        equal(got, List.of(
                "key=bad", "__dlq.errors.topic=jobs", "__dlq.errors.partition=0", "__dlq.errors.offset=1",
                "__dlq.errors.group=workers", "__dlq.errors.delivery.count=1",
                "__dlq.errors.message=Offset rejected by client."));
    }

    /** The offsets of the input are committed or aborted with the output. */
    static void transactions() throws Exception {
        create("orders", 1);
        create("bills", 1);
        producer().send(new ProducerRecord<>("orders", "order")).get();
        var input = member("billing", "orders");
        read(input, 1);
        var orders = new TopicPartition("orders", 0);
        var producer = producer("transactional.id=till");
        producer.initTransactions();
        long committed = 0;
        for (long offset = 1; offset <= 3; offset++) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "" + offset)).get();
            producer.sendOffsetsToTransaction(Map.of(orders, new OffsetAndMetadata(offset)), input.groupMetadata());
            if (offset == 2) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
                committed = offset;
            }
            equal(input.committed(Set.of(orders)).get(orders).offset(), committed);
        }
        equal(values(member("careful", "bills", "isolation.level=read_committed"), 2), List.of("1", "3"));
        equal(values(member("hasty", "bills"), 3), List.of("1", "2", "3"));

        producer.beginTransaction();
        producer.send(new ProducerRecord<>("bills", "zombie")).get();
        producer("transactional.id=till").initTransactions();
        try {
            producer.commitTransaction();
            throw new AssertionError("A producer has committed after its successor has started.");
        } catch (ProducerFencedException expected) {
            // The successor has the transactional id now.
        }
    }

    /** Each record is stored once and in order, although the leader crashes while some are on their way. */
    static void crash() throws Exception {
        create("orders", 1);
        var producer = producer();
        var answers = new ArrayList<Future<RecordMetadata>>();
        for (String number : numbers(0, 200)) {
            answers.add(producer.send(new ProducerRecord<>("orders", number)));
            if (number.equals("0")) producer.flush();
            if (number.equals("100")) act("leader:crash");
            Thread.sleep(2);
        }
        for (int n = 0; n < answers.size(); n++) equal(answers.get(n).get().offset(), (long) n);
        equal(values(member("readers", "orders"), 200), numbers(0, 200));
    }

    static void act(String action) throws Exception {
        var url = URI.create(System.getenv("PARTITURA_URL") + "/api/actions").toURL();
        var request = (HttpURLConnection) url.openConnection();
        request.setDoOutput(true);
        request.getOutputStream().write(action.getBytes());
        equal(request.getResponseCode(), 200);
    }

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "codecs" -> codecs();
            case "classic_group" -> group("group.protocol=classic", "heartbeat.interval.ms=200");
            case "consumer_group" -> group("group.protocol=consumer");
            case "share_group" -> shareGroup();
            case "share_dead_letters" -> shareDeadLetters();
            case "transactions" -> transactions();
            case "crash" -> crash();
            case "streams" -> WordCount.check();
            default -> throw new IllegalArgumentException("There is no check " + arguments[0]);
        }
    }
}
