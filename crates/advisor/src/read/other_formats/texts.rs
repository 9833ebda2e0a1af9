//! Patterns that recognise unsupported texts, such as logs, programs and lists.

use super::OtherFormat;
use crate::read::commands::{BROKER_SETTINGS, CLIENT_SETTINGS, GROUPS, STRIMZI, TOPICS};

/// Unsupported kinds of text, of which the first match wins. These texts can contain settings, so they are only refused
/// if none was found.
pub(super) const OTHER_TEXTS: &[OtherFormat] = &[
    OtherFormat {
        name: "a table of kubectl get",
        advice: "",
        command: STRIMZI,
        patterns: &[
            r"^(NAMESPACE\s+)?NAME\s+(CLUSTER\s+PARTITIONS|DESIRED (KAFKA )?REPLICAS|READY\s+(METADATA|WARNINGS))",
        ],
    },
    OtherFormat {
        name: "a table of kubectl get",
        advice: "",
        command: TOPICS,
        patterns: &[r"^(NAMESPACE\s+)?NAME\s+(READY|TYPE|STATUS)\s.*\bAGE\b"],
    },
    OtherFormat {
        name: "a list of containers",
        advice: "",
        command: TOPICS,
        patterns: &[r"^CONTAINER ID\s+IMAGE", r"^NAME\s+(IMAGE\s+)?COMMAND\s"],
    },
    OtherFormat {
        name: "the error of a tool",
        advice: "Mend its cause, and run the tool again.",
        command: TOPICS,
        patterns: &[
            r"^Error while executing (topic|config) command",
            r"^Error: (Executing consumer group command|Consumer group ')",
            r"^org\.apache\.kafka\.common\.errors\.\w+Exception: .*replication factor",
        ],
    },
    OtherFormat {
        name: "the log of a broker",
        advice: "It tells what has happened, but not how the cluster is now.",
        command: TOPICS,
        patterns: &[
            r"\d\] [A-Z]{4,5} .*\((kafka\.|state\.change)",
            r"\d\] [A-Z]{4,5} .*\(org\.apache\.kafka\.(controller|raft|storage|server|coordinator)",
        ],
    },
    OtherFormat {
        name: "the log of a client",
        advice: "It lacks the lines in which the client lists its settings at its start.",
        command: CLIENT_SETTINGS,
        patterns: &[r"\[(Consumer|Producer|AdminClient) (instanceId|clientId)="],
    },
    OtherFormat {
        name: "the log of librdkafka",
        advice: "Paste the settings of that client as name=value.",
        command: "",
        patterns: &[r"^%\d\|\d+\.\d+\|[A-Z]+\|"],
    },
    OtherFormat {
        name: "a file of MirrorMaker's settings",
        advice: "They are not checked here, but the topics that it has created can be.",
        command: TOPICS,
        patterns: &[r"^[\w-]+->[\w-]+\.[\w.]+ *[=:]"],
    },
    OtherFormat {
        name: "a stack trace",
        advice: "",
        command: TOPICS,
        patterns: &[
            r"^at [\w.$/<>]+\(.*\)",
            r"^Traceback \(most recent",
            r"^goroutine \d+ \[",
            r#"^Exception in thread ""#,
        ],
    },
    OtherFormat {
        name: "a log",
        advice: "It tells what has happened, but not how the cluster is now.",
        command: TOPICS,
        patterns: &[
            r"^[^{]{0,60}\d\d:\d\d:\d\d[^{]*\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|info|warn|error)\b",
            r#"^[^{\t]*\{("[@\w]+":"[^"]*",){0,3}"(level|severity)":"#,
            r"^\[?(DEBUG|INFO|WARN|ERROR)\]?:? ",
        ],
    },
    OtherFormat {
        name: "a JAAS file",
        advice: "Security is not checked here.",
        command: BROKER_SETTINGS,
        patterns: &[
            r"^(KafkaServer|KafkaClient|Client|Server) *\{",
            r"^[\w.]+LoginModule (required|sufficient)",
        ],
    },
    OtherFormat {
        name: "a certificate or a private key",
        advice: "Security is not checked here.",
        command: TOPICS,
        patterns: &[r"^-----BEGIN [A-Z ]+-----"],
    },
    OtherFormat {
        name: "a Dockerfile",
        advice: "",
        command: BROKER_SETTINGS,
        patterns: &[r"^FROM [a-z$]\S+( [Aa][Ss] \S+)?$"],
    },
    OtherFormat {
        name: "XML",
        advice: "",
        command: BROKER_SETTINGS,
        patterns: &[
            r"^<\?xml ",
            r"^<(project|dependency|dependencies|configuration|beans)[ >]",
        ],
    },
    OtherFormat {
        name: "source code",
        advice: "Paste the settings that a Java client logs when it starts, or write them as name=value.",
        command: CLIENT_SETTINGS,
        patterns: &[
            r#"^(import [\w{"(*]|from [\w.]+ import |package [\w.]+;?$|using [\w.]+;|#include [<"])"#,
            r"^((public|private) \w+|(def|func|fn|function) \w+\(|(const|let|var|val) \w+ ?[=:])",
            r"\.(put|setProperty)\(.*\);",
        ],
    },
    OtherFormat {
        name: "a shell script",
        advice: "Only its kafka-topics --create would be read, and none was found.",
        command: TOPICS,
        patterns: &[r"^#!/", r"^set -[eux]", r"^(fi|done|esac)$"],
    },
    OtherFormat {
        name: "a list of topics without their partitions",
        advice: "",
        command: TOPICS,
        patterns: &[r"^__consumer_offsets$", r"^_schemas$"],
    },
    OtherFormat {
        name: "a list of groups without their offsets",
        advice: "",
        command: GROUPS,
        patterns: &[r"^console-consumer-\d+$"],
    },
    OtherFormat {
        name: "a text with kafka-topics --list",
        advice: "A list of topics has no partitions.",
        command: TOPICS,
        patterns: &[r"kafka-topics\S* .*--list\b"],
    },
    OtherFormat {
        name: "a text with kafka-consumer-groups --list",
        advice: "A list of groups has no offsets.",
        command: GROUPS,
        patterns: &[r"kafka-consumer-groups\S* .*--list\b"],
    },
    OtherFormat {
        name: "the output of kafka-get-offsets",
        advice: "It has no replicas.",
        command: TOPICS,
        patterns: &[r"^[\w.-]*[A-Za-z][\w.-]*:\d+:\d+$"],
    },
    OtherFormat {
        name: "a command",
        advice: "No output that describes the cluster was found with it.",
        command: TOPICS,
        patterns: &[
            r"kafka-(topics|configs|consumer-groups|reassign-partitions|metadata-quorum)(\.sh|\.bat)? +-",
            r"^\W*(rpk|kcat|kafkacat|kafkactl) ",
        ],
    },
    OtherFormat {
        name: "a list of variables",
        advice: "None of them has a name that is read here.",
        command: BROKER_SETTINGS,
        patterns: &[r"^(export )?[A-Z][A-Z0-9]*_[A-Z0-9_]+="],
    },
    OtherFormat {
        name: "the output of one of Kafka's other tools",
        advice: "",
        command: TOPICS,
        patterns: &[r"kafka-(acls|cluster|delete-records|features|leader-election|transactions|\w+-groups)\S* +[-a-z]"],
    },
];
