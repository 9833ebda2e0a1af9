import static org.junit.jupiter.api.Assertions.*;

import java.net.URI;
import java.net.http.*;
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.*;

/** A fixture for JUnit: one `partitura serve` for all tests, and an empty cluster for each. */
class OrdersTest {
    static Process server;
    static String bootstrap, page;

    @BeforeAll static void start() throws Exception {
        var program = System.getenv().getOrDefault("PARTITURA", "partitura");
        server = new ProcessBuilder(program, "serve", "--port", "0").redirectError(ProcessBuilder.Redirect.DISCARD).start();
        var ready = server.inputReader().readLine().split(" ");
        bootstrap = ready[2];
        page = ready[4];
    }

    @BeforeEach void reset() throws Exception { api("reset", ""); }

    @AfterAll static void stop() { server.destroy(); }

    static String api(String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(page).resolve("/api/" + path));
        if (page.contains(";token=")) request.header("Authorization", "Bearer " + page.split(";token=")[1]);
        request.POST(HttpRequest.BodyPublishers.ofString(body));
        var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    @Test void anOrderIsWrittenAfterItsLeaderHasStopped() throws Exception {
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", bootstrap), text, text)) {
            producer.send(new ProducerRecord<>("orders", "order 1")).get();
            int leader = producer.partitionsFor("orders").get(0).leader().id();
            api("actions", "leader:stop");
            api("wait", "{\"for\": \"leader-changed\", \"topic\": \"orders\", \"from\": " + leader + "}");
            producer.send(new ProducerRecord<>("orders", "order 2")).get();
        }
        // A reset returns the last verdict.
        assertTrue(api("reset", "").startsWith("{\"acknowledged\":2,\"lost\":0,"));
    }
}
