package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.stereotype.Component;

/** Reads the orders. One that fails waits in `orders-retry`, so that it holds up no other, and ends in `orders-dlt`. */
@Component
class Payments {
    @RetryableTopic(attempts = "2", backOff = @BackOff(1000))
    @KafkaListener(topics = "orders", groupId = "payments")
    void pay(ConsumerRecord<String, String> record) {
        String order = record.value();
        // Orders 7, 17, 27 and so on fail once. Orders 13, 113 and so on always fail.
        if (order.endsWith("13") || order.endsWith("7") && record.topic().equals("orders")) {
            throw new IllegalStateException("The bank has refused " + order);
        }
        System.out.println("paid " + order + " from " + record.topic());
    }

    @DltHandler
    void giveUp(String order) {
        System.out.println("gave up " + order);
    }
}
