package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Writes ten numbered orders a second to the topic `orders`, until Ctrl+C. */
@SpringBootApplication
@EnableScheduling
public class Shop {
    private final KafkaTemplate<String, String> kafka;
    private int number;

    Shop(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    @Scheduled(fixedDelay = 100)
    void order() {
        String order = "order " + ++number;
        kafka.send("orders", "customer-" + number % 5, order).whenComplete((result, error) ->
            System.out.println(error == null ? "sent " + order : "failed " + order + ": " + error.getMessage()));
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }
}
