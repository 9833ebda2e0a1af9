//! The example commands that the console window offers.

/// Returns the label and the command line of each example. `topic` is the topic shown in the picture.
#[must_use]
pub fn examples(topic: &str) -> [(&'static str, String); 6] {
    const SERVER: &str = "--bootstrap-server $BOOTSTRAP";
    [
        ("Describe", format!("kafka-topics {SERVER} --describe --topic {topic}")),
        ("Produce", format!("kafka-console-producer {SERVER} --topic {topic}")),
        (
            "Consume",
            format!("kafka-console-consumer {SERVER} --topic {topic} --from-beginning"),
        ),
        ("Lag", format!("kafka-consumer-groups {SERVER} --describe --all-groups")),
        (
            "New topic",
            format!("kafka-topics {SERVER} --create --topic orders --partitions 3 --replication-factor 3"),
        ),
        ("Kill a broker", "act crash:b2".to_owned()),
    ]
}
