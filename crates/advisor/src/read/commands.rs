//! The commands that are suggested when a pasted text is rejected. The advisor can read their output.

pub(super) const TOPICS: &str = "kafka-topics.sh --bootstrap-server localhost:9092 --describe";
pub(super) const GROUPS: &str = "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --all-groups";
pub(super) const BROKER_SETTINGS: &str =
    "kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type brokers --all";
pub(super) const KEYS: &str = partitura_keys::DUMP_COMMAND;
pub(super) const CLIENT_SETTINGS: &str = "grep -A 130 -E '(Producer|Consumer)Config values' application.log";
pub(super) const STRIMZI: &str = "kubectl get kafka,kafkanodepool,kafkatopic -o yaml";
