//! Patterns that recognise the output of unsupported tools.

use super::OtherFormat;
use crate::read::commands::{GROUPS, STRIMZI, TOPICS};

/// The outputs of unsupported tools, of which the first match wins. No configuration file matches any of these
/// patterns.
pub(super) const OTHER_TOOLS: &[OtherFormat] = &[
    OtherFormat {
        name: "the output of kafka_exporter",
        advice: "It counts the replicas of a partition, but does not name their brokers.",
        command: TOPICS,
        patterns: &[r"^(# (HELP|TYPE) )?kafka_(brokers|topic_partitions?(_\w+)?|consumergroup_\w+)(\{\w+=| \w)"],
    },
    OtherFormat {
        name: "the output of the JMX exporter",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^(kafka_(server|controller|cluster|log|network|consumer|producer)|jvm|jmx)_\w+(\{\w+=| [\d.])",
            r"^# TYPE (kafka_(server|controller|cluster|log|network)|jvm|jmx)_",
        ],
    },
    OtherFormat {
        name: "a list of metrics for Prometheus",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^# TYPE \w+ (gauge|counter|untyped|summary|histogram)$",
            r#"^[a-z_]+\{\w+=".*\} [\d.]"#,
        ],
    },
    OtherFormat {
        name: "the output of kafka-jmx",
        advice: "",
        command: TOPICS,
        patterns: &[r#"^"?(time",")?kafka\.(server|controller|cluster):type="#],
    },
    OtherFormat {
        name: "an answer of Confluent's REST API",
        advice: "",
        command: TOPICS,
        patterns: &[
            r#""kind" ?: ?"Kafka(Topic|Partition|Replica|Broker|Cluster|Consumer)\w*(List|Config|Data)""#,
            r#""partitions_count" ?:"#,
            r#""in_sync" ?: ?(true|false)"#,
        ],
    },
    OtherFormat {
        name: "a table of the Confluent CLI",
        advice: "",
        command: GROUPS,
        patterns: &[r"(?i)^\|? *(cluster|consumer group)( id)? +\|.*\| +lag\b"],
    },
    OtherFormat {
        name: "a table of the Confluent CLI",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"(?i)^\|? *(name|topic|partition( id)?) +\| +(value|internal|partition|leader|replication factor)\b",
            r"(?i)^\|? *cluster( id)? +\| +(topic name|partition)\b",
        ],
    },
    OtherFormat {
        name: "the output of kaf",
        advice: "",
        command: TOPICS,
        patterns: &[r"^Partition\s+High Watermark\s+Leader\s", r"^Summed HighWatermark:"],
    },
    OtherFormat {
        name: "the output of kaf",
        advice: "",
        command: GROUPS,
        patterns: &[r"^Partition\s+Group Offset\s+High Watermark"],
    },
    OtherFormat {
        name: "a page or an answer of a web console, such as kafka-ui",
        advice: "",
        command: TOPICS,
        patterns: &[
            r#""(inSyncReplicas|underReplicatedPartitions|bytesInPerSec)" ?:"#,
            r"^Topic Name\s+Partitions\s+Out of sync replicas",
            r"^Partition ID\s+Replicas\s+First Offset",
        ],
    },
    OtherFormat {
        name: "an answer of AKHQ",
        advice: "",
        command: TOPICS,
        patterns: &[
            r#""(inSyncReplica|logDirSize|offsetLag|activeTopics)" ?:.*"(nodes|coordinator|replicaCount)" ?:"#,
            r#""(replicaCount|inSyncReplicaCount)" ?: ?\d+, ?"\w*(inSync|logDir)"#,
        ],
    },
    OtherFormat {
        name: "an answer of Burrow",
        advice: "",
        command: GROUPS,
        patterns: &[r#""(totallag|maxlag|current_lag)" ?:"#],
    },
    OtherFormat {
        name: "a page of CMAK",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^Partition\s+Latest Offset\s+Leader\s",
            r"Brokers (Spread|Skew(ed)?) %",
        ],
    },
    OtherFormat {
        name: "a page of a web console, such as Kafdrop",
        advice: "",
        command: TOPICS,
        patterns: &[r"^Cluster id\s+Brokers", r"^Partition\s+First Offset\s+Last Offset"],
    },
    OtherFormat {
        name: "the YAML or JSON of kafkactl",
        advice: "Its table is read.",
        command: "kafkactl describe topic TOPIC",
        patterns: &[r#"^"?(oldest|newest)Offset"?:"#, r#"^"?(Oldest|Newest)Offset"?:"#],
    },
    OtherFormat {
        name: "the output of zookeeper-shell",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^\[zk: ",
            r"^Welcome to ZooKeeper",
            r"^WatchedEvent state:",
            r"^cZxid = ",
            r#""controller_epoch" ?:"#,
            r#"^\{"version":\d,("topic_id":"\S+",)?"(partitions|config)":\{"#,
            r#""listener_security_protocol_map" ?: ?\{"#,
        ],
    },
    OtherFormat {
        name: "the output of kafka-log-dirs",
        advice: "It has sizes, but no leaders.",
        command: TOPICS,
        patterns: &[r"^Querying brokers for log directories", r#""logDirs" ?: ?\["#],
    },
    OtherFormat {
        name: "the output of kafka-acls",
        advice: "Security is not checked here.",
        command: TOPICS,
        patterns: &[r"^(Current|Adding) ACLs for ", r"^\(principal=\w+:"],
    },
    OtherFormat {
        name: "the output of kafka-dump-log",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^Dumping \S+\.(log|index|timeindex|snapshot|checkpoint)",
            r"^baseOffset: \d+ lastOffset",
            r"^offset: \d+ position: \d+",
        ],
    },
    OtherFormat {
        name: "the progress of a reassignment",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^Status of partition reassignment",
            r"^Reassignment of partition \S+ (is|completed)",
            r"^(Current|No) partition reassignments",
        ],
    },
    OtherFormat {
        name: "the output of kafka-features",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^Feature: \S+\s+SupportedMinVersion",
            r"^metadata\.version=\d+ \(",
            r"^[a-z.]+\.version=\d+ (has|requires)",
        ],
    },
    OtherFormat {
        name: "the output of kafka-transactions",
        advice: "",
        command: TOPICS,
        patterns: &[r"^(TransactionalId|CoordinatorId|ProducerId)\s+(Coordinator|TransactionalId|ProducerEpoch)"],
    },
    OtherFormat {
        name: "the output of a performance test",
        advice: "",
        command: TOPICS,
        patterns: &[r"^\d+ records sent, [\d.]+ records/sec", r"^start\.time, end\.time"],
    },
    OtherFormat {
        name: "the output of aws kafka",
        advice: "It has no partitions.",
        command: TOPICS,
        patterns: &[
            r#""(ClusterInfo(List)?|BrokerNodeGroupInfo|NodeInfoList|BootstrapBrokerString\w*|ClusterArn)" ?:"#,
        ],
    },
    OtherFormat {
        name: "the output of kubectl describe",
        advice: "",
        command: STRIMZI,
        patterns: &[r"^API Version:\s+kafka\.strimzi\.io"],
    },
    OtherFormat {
        name: "the output of kubectl describe",
        advice: "",
        command: TOPICS,
        patterns: &[r"^(Annotations|Controlled By):\s\s+\S"],
    },
    OtherFormat {
        name: "the output of rpk cluster health",
        advice: "It has no replicas.",
        command: "rpk cluster info --print-detailed-topics",
        patterns: &[r"^CLUSTER HEALTH OVERVIEW", r"^Leaderless partitions"],
    },
    OtherFormat {
        name: "a list of groups without their offsets",
        advice: "",
        command: GROUPS,
        patterns: &[r"^CONSUMER_GROUP\s+TOPICS", r"^BROKER\s+GROUP(\s+STATE)?$"],
    },
    OtherFormat {
        name: "a table of partitions from a tool that is not known here",
        advice: "",
        command: TOPICS,
        patterns: &[r"(?i)^\|? *(id|partition)\W+leader\W+replicas\W+(isr|in.sync)"],
    },
    OtherFormat {
        name: "a web page",
        advice: "Copy only the text that you need from it.",
        command: TOPICS,
        patterns: &[r"(?i)^<!doctype html", r"^<html[ >]"],
    },
];
