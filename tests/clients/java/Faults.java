import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Java's program for faults.py. fault_clients.py says what it does. */
public class Faults extends Clients {
    static void write() throws Exception {
        try (var producer = producer()) {
            for (int number = 1; number <= Integer.parseInt(System.getenv("SECONDS")) * 10; number++) {
                String order = "order " + number;
                producer.send(new ProducerRecord<>("orders", order), (answer, error) ->
                    System.out.println(error == null ? "sent " + order : "failed " + order + ": " + error));
                Thread.sleep(100);
            }
        }
    }

    static void read(String fault) throws Exception {
        var config = config("group.id=billing", "auto.offset.reset=earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                for (var record : consumer.poll(TICK)) {
                    if (fault.equals("handler_throws") && record.offset() == 10) {
                        System.out.println("throws");
                        throw new IllegalStateException("The handler has failed.");
                    }
                    System.out.println("handled " + record.offset());
                    if (fault.equals("closed_in_mid_batch") && record.offset() == 10) return;
                    if (fault.equals("consumer_killed")) Thread.sleep(100);
                }
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("write")) write();
        else read(System.getenv("FAULT"));
    }
}
