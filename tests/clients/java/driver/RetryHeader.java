package driver;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Says where a failed record came from, and when its next attempt is due. */
record RetryHeader(int partition, long offset, long dueUs) {
    private static final String NAME = "retry";

    /** Reads the header. A record without one is at its original position, and due at once. */
    static RetryHeader of(ConsumerRecord<String, String> record) {
        var header = record.headers().lastHeader(NAME);
        if (header == null) {
            return new RetryHeader(record.partition(), record.offset(), 0);
        }
        var bytes = ByteBuffer.wrap(header.value());
        return new RetryHeader(bytes.getInt(), bytes.getLong(), bytes.getLong());
    }

    /** Returns the record to write to another topic. With a null partition, the producer chooses one. */
    static ProducerRecord<String, String> forward(ConsumerRecord<String, String> record, String topic, Integer partition, long dueUs) {
        RetryHeader origin = of(record);
        var bytes = ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES);
        bytes.putInt(origin.partition()).putLong(origin.offset()).putLong(dueUs);
        var headers = new RecordHeaders(record.headers().toArray()).remove(NAME).add(NAME, bytes.array());
        return new ProducerRecord<>(topic, partition, record.key(), record.value(), headers);
    }
}
