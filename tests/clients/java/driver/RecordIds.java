package driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;

/** Tags each record with its index in the plan. The id goes into the value if it fits, so the record keeps its size. */
final class RecordIds {
    private static final String HEADER = "id";
    private static final int RADIX = Character.MAX_RADIX;

    /** Returns a value of this size, or null for a tombstone. Adds a header if the value has no room for the id. */
    static String newValue(int id, Integer bytes, Headers headers) {
        String text = Integer.toString(id, RADIX);
        if (bytes != null && bytes >= text.length()) {
            return text + " ".repeat(bytes - text.length());
        }
        headers.add(HEADER, text.getBytes(UTF_8));
        return bytes == null ? null : " ".repeat(bytes);
    }

    static int of(ConsumerRecord<String, String> record) {
        var header = record.headers().lastHeader(HEADER);
        return Integer.parseInt(header == null ? record.value().trim() : new String(header.value(), UTF_8), RADIX);
    }
}
