import java.nio.file.*;
import java.util.*;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.Stores;

/** Kafka Streams with `exactly_once_v2`. It needs a repartition topic and a changelog, and creates them itself. */
class WordCount extends Clients {
    static KafkaStreams start(Path state) {
        var builder = new StreamsBuilder();
        var text = Serdes.String();
        builder.stream("lines", Consumed.with(text, text))
            .flatMapValues(line -> List.of(line.split(" ")))
            .groupBy((key, word) -> word, Grouped.with(text, text))
            .count(Materialized.as(Stores.inMemoryKeyValueStore("words")))
            .toStream()
            .map((word, count) -> KeyValue.pair(word, word + "=" + count))
            .to("counts", Produced.with(text, text));
        var config = config("application.id=counter", "processing.guarantee=exactly_once_v2");
        config.putAll(Map.of("state.dir", state.toString(), "statestore.cache.max.bytes", 0));
        var streams = new KafkaStreams(builder.build(), new StreamsConfig(config));
        streams.start();
        return streams;
    }

    /** The second instance has no state, so it can only go on counting from the changelog. */
    static void check() throws Exception {
        create("lines", 2);
        create("counts", 1);
        var producer = producer();
        var counts = member("readers", "counts", "isolation.level=read_committed");
        for (var expected : List.of(List.of("be=1", "to=1", "to=2"), List.of("be=2", "to=3", "to=4"))) {
            producer.send(new ProducerRecord<>("lines", "to be to")).get();
            var state = Files.createTempDirectory("counter");
            var streams = start(state);
            Checks.equal(values(counts, 3).stream().sorted().toList(), expected);
            streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
            Utils.delete(state.toFile());
        }
    }
}
