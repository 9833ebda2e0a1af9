package driver;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** An application that sends the records of one simulated producer, each at its time. */
final class ProducerApp {
    /** How long before its first record a producer is created. */
    private static final long HEAD_START_US = 200_000;

    private final Run run;
    private final int index;
    private final Plan.Producer config;

    ProducerApp(Run run, int index) {
        this.run = run;
        this.index = index;
        this.config = run.plan.producers().get(index);
    }

    void sendAll() {
        KafkaProducer<String, String> producer = null;
        for (int id = 0; id < run.plan.sends().size(); id++) {
            Plan.Send send = run.plan.sends().get(id);
            if (send.producer() != index) {
                continue;
            }
            if (producer == null) {
                run.clock.sleepUntil(send.atUs() - HEAD_START_US);
                producer = newProducer();
            }
            run.clock.sleepUntil(send.atUs());
            send(producer, id, send);
        }
    }

    private KafkaProducer<String, String> newProducer() {
        var properties = run.clientProperties(config.properties());
        // As in the simulation, the producers of a topic share one quota.
        properties.putIfAbsent("client.id", config.topic());
        if (config.hashesWithCrc32()) {
            properties.put("partitioner.class", Crc32Partitioner.class.getName());
        }
        return new KafkaProducer<>(properties);
    }

    private void send(KafkaProducer<String, String> producer, int id, Plan.Send send) {
        var headers = new RecordHeaders();
        String value = RecordIds.newValue(id, send.valueBytes(), headers);
        Long timestamp = send.timestampUs() == null ? null : Math.max(0, run.clock.toEpochMs(send.timestampUs()));
        var record = new ProducerRecord<>(config.topic(), send.partition(), timestamp, send.key(), value, headers);

        producer.send(record, (stored, exception) -> {
            String error = exception == null ? null : exception.getClass().getSimpleName();
            run.history.completions.add(new History.Completion(id, run.clock.nowUs(), stored.partition(), stored.offset(), error));
        });
        run.history.sent.add(new History.Sent(id, run.clock.nowUs()));
    }
}
