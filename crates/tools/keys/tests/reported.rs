//! Keys from public bug reports, with the partitions that their authors saw.

use partitura_keys::ClientHash::{ConsistentRandom, Java, KafkaJsLegacy};

#[test]
fn each_reported_key_has_the_reported_partition() {
    let reports = [
        // Blizzard/node-rdkafka issue 616.
        ("354afe16-939a-4ea8-8e17-8bb0840b6886", 10, Java, 4),
        ("354afe16-939a-4ea8-8e17-8bb0840b6886", 10, ConsistentRandom, 9),
        ("f562ac3b-2224-4e25-a0ab-56094e10c239", 10, Java, 5),
        ("f562ac3b-2224-4e25-a0ab-56094e10c239", 10, ConsistentRandom, 6),
        // tulios/kafkajs issue 357.
        ("100:48069", 12, Java, 9),
        ("100:48069", 12, KafkaJsLegacy, 6),
        // nodefluent/node-sinek issue 39.
        ("wu", 10, Java, 0),
        // Blizzard/node-rdkafka issue 817.
        ("fd7af248-ce5c-46a5-93d7-1c0c9005b99d", 32, Java, 26),
    ];
    for (key, partitions, client, partition) in reports {
        assert_eq!(
            client.partition(key.as_bytes(), partitions),
            Some(partition),
            "{key} with {client:?}"
        );
    }
}
