import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes and prints as the producers in examples/ do, with default settings. For faults.py. */
public class Write extends Clients {
    public static void main(String[] arguments) throws Exception {
        try (var producer = producer()) {
            for (int number = 1; number <= Integer.parseInt(System.getenv("SECONDS")) * 10; number++) {
                String order = "order " + number;
                producer.send(new ProducerRecord<>("orders", order), (answer, error) ->
                    System.out.println(error == null ? "sent " + order : "failed " + order + ": " + error));
                Thread.sleep(100);
            }
        }
    }
}
