//! Hints for the obsolete tools, options and configs that older blog posts and books still use.

const BOOTSTRAP: &str = "Use --bootstrap-server localhost:9092.";

pub(crate) const NO_FILE: &str =
    "This terminal has only the files that you make, as with cat > NAME <<EOF, or drop on it. ls lists them.";

/// Obsolete options, configs, classes and tools, each with a hint on what to use instead.
const REPLACED: [(&str, &str); 26] = [
    (
        "--zookeeper",
        "Kafka 4.0 has no ZooKeeper. Use --bootstrap-server localhost:9092.",
    ),
    ("--broker-list", BOOTSTRAP),
    (
        "--new-consumer",
        "Leave out --new-consumer: there is no other consumer since Kafka 2.0.",
    ),
    ("--whitelist", "Use --include."),
    ("--force", "Leave out --force: the tool asks no questions."),
    (
        "--disable-rack-aware",
        "Leave out --disable-rack-aware, or place the replicas with --replica-assignment.",
    ),
    (
        "--offsets",
        "Leave out --offsets: the tool prints one offset for each partition.",
    ),
    (
        "--path-to-json-file",
        "Add --election-type preferred. That was the only type of kafka-preferred-replica-election.",
    ),
    (
        "--delete-config",
        "Use kafka-configs --alter --topic NAME --delete-config.",
    ),
    (
        "message.format.version",
        "Leave out message.format.version: Kafka 4.0 writes only format v2.",
    ),
    (
        "message.downconversion.enable",
        "Leave out message.downconversion.enable: Kafka 4.0 converts no records.",
    ),
    (
        "message.timestamp.difference.max.ms",
        "Use message.timestamp.before.max.ms and message.timestamp.after.max.ms.",
    ),
    (
        "kafka.tools.DefaultMessageFormatter",
        "Leave out --formatter: this one is the default.",
    ),
    (
        "kafka.coordinator.group.GroupMetadataManager",
        "Use --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter.",
    ),
    ("kafka.tools.GetOffsetShell", "Use kafka-get-offsets."),
    ("kafka.tools.DumpLogSegments", "Use kafka-dump-log."),
    (
        "kafka.tools.ConsumerOffsetChecker",
        "Use kafka-consumer-groups --describe --group NAME.",
    ),
    ("kafka.tools.ConsoleConsumer", "Use kafka-console-consumer."),
    ("kafka.tools.ConsoleProducer", "Use kafka-console-producer."),
    ("--threads", "Leave out --threads: the tool has one consumer."),
    (
        "--num-fetch-threads",
        "Leave out --num-fetch-threads: the tool has one consumer.",
    ),
    ("kafka.admin.ConfigCommand", "Use kafka-configs."),
    ("kafka.admin.ConsumerGroupCommand", "Use kafka-consumer-groups."),
    ("kafka.admin.TopicCommand", "Use kafka-topics."),
    (
        "kafka-preferred-replica-election",
        "Use kafka-leader-election --election-type preferred.",
    ),
    (
        "kafka-consumer-offset-checker",
        "Use kafka-consumer-groups --describe --group NAME.",
    ),
];

/// Returns a hint on what to use instead, if the error output `errors` shows that the command failed because of
/// something obsolete or a missing file.
pub(crate) fn replacement(words: &[String], errors: &str) -> Option<&'static str> {
    let has = |word: &str| words.iter().any(|given| given.contains(word));
    // This is the error of `kafka-topics --alter --config`.
    if errors.contains("the kafka-configs tool can be used") {
        return Some("Use kafka-configs --alter --topic NAME --add-config NAME=VALUE.");
    }
    // `kafka-dump-log` reads a broker's files, so the hint about the terminal's own files would mislead.
    if errors.contains("NoSuchFileException") && !words[0].ends_with("dump-log") {
        return Some(NO_FILE);
    }
    // `REPLACED` pairs each obsolete word with its hint. The hint applies only if that word has caused the error. Two
    // old options have error messages of their own.
    let is_reason = |word: &str| match word {
        "--path-to-json-file" => errors.contains("option(s): election-type"),
        "--delete-config" => errors.contains("delete-config option"),
        _ if word.starts_with("--") => errors.contains(&format!("{} is not a recognized", &word[2..])),
        _ => errors.contains(word),
    };
    let found = REPLACED.iter().find(|(word, _)| has(word) && is_reason(word));
    found.map(|(_, line)| *line)
}
