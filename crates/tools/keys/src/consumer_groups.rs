//! Clients that can be members of one consumer group. They need an assignor in common.
//!
//! Measured on Kafka 4.4.0 with the clients' default settings. The results are in
//! `crates/sim/engine/tests/vectors/mixed-groups.json`.

/// A client that can join a consumer group.
#[derive(Debug, Eq, PartialEq)]
pub struct Member {
    /// The name of the library.
    pub name: &'static str,
    /// The version that was measured.
    pub version: &'static str,
    /// The assignors that the client offers by default (`partition.assignment.strategy`), in order of preference.
    pub assignors: &'static [&'static str],
    /// The error that the application sees when the group refuses the client; `None` if this was not measured.
    pub refused: Option<&'static str>,
}

const fn member(
    name: &'static str,
    version: &'static str,
    assignors: &'static [&'static str],
    refused: Option<&'static str>,
) -> Member {
    Member {
        name,
        version,
        assignors,
        refused,
    }
}

const RANGE_AND_ROUND_ROBIN: &[&str] = &["range", "roundrobin"];
const KAFKA_JS: &[&str] = &["RoundRobinAssigner"];

/// All measured clients.
pub static MEMBERS: [Member; 11] = [
    member(
        "Java KafkaConsumer",
        "4.4.0",
        &["range", "cooperative-sticky"],
        Some("poll() throws InconsistentGroupProtocolException"),
    ),
    member(
        "confluent-kafka",
        "2.16.2",
        RANGE_AND_ROUND_ROBIN,
        Some("poll() gives a message whose error() is INCONSISTENT_GROUP_PROTOCOL, every 2 seconds; it keeps trying"),
    ),
    member(
        "kafka-python",
        "3.0.12",
        RANGE_AND_ROUND_ROBIN,
        Some("poll() raises InconsistentGroupProtocolError"),
    ),
    member("kafka-python-ng", "2.2.3", RANGE_AND_ROUND_ROBIN, None),
    member("quixstreams", "3.28.1", &["range"], None),
    member(
        "aiokafka",
        "0.14.0",
        &["roundrobin"],
        Some("start() raises InconsistentGroupProtocolError"),
    ),
    member(
        "@platformatic/kafka",
        "2.15.0",
        &["roundrobin"],
        Some("consume() rejects with an AggregateError"),
    ),
    member(
        "@confluentinc/kafka-javascript",
        "1.11.1, KafkaJS API",
        &["roundrobin"],
        Some("run() succeeds; one log line every 2 seconds; it keeps trying and gets in once the other has gone"),
    ),
    member(
        "kafkajs",
        "2.2.4",
        KAFKA_JS,
        Some(
            "run() succeeds; one log line and a consumer.crash event with restart=false; the process lives on and reads \
             nothing, also after the other member has gone",
        ),
    ),
    member(
        "kafka-ts",
        "1.5.0",
        KAFKA_JS,
        Some("startConsumer() succeeds; log lines; it keeps trying and gets in once the other has gone"),
    ),
    member("faust-streaming", "0.15.3", &["faust"], None),
];

/// Explains the refusal of a member without a common assignor, and how to avoid it.
pub const ABOUT_REFUSAL: &str = "All members of a consumer group need an assignor in common. A new member without one \
                                 gets error 23, INCONSISTENT_GROUP_PROTOCOL. The others keep reading.";
/// Explains what changes with KIP-848.
pub const ABOUT_NEW_PROTOCOL: &str = "If one member has group.protocol=consumer, the broker assigns, and any client \
                                      can join. Members without that setting still need an assignor in common.";

/// Returns the first assignor that all these clients know, or `None` if they cannot be in one group.
#[must_use]
pub fn common_assignor(members: &[&Member]) -> Option<&'static str> {
    let (first, others) = members.split_first()?;
    let mut known = first.assignors.iter().copied();
    known.find(|name| others.iter().all(|other| other.assignors.contains(name)))
}

/// Lists each assignor with the clients that know it, in the order of [`MEMBERS`].
#[must_use]
pub fn by_assignor() -> Vec<(&'static str, Vec<&'static Member>)> {
    let mut all: Vec<(&str, Vec<&Member>)> = Vec::new();
    for member in &MEMBERS {
        for assignor in member.assignors {
            match all.iter_mut().find(|(name, _)| name == assignor) {
                Some((_, members)) => members.push(member),
                None => all.push((assignor, vec![member])),
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    fn measured() -> Value {
        let text = include_str!("../../../sim/engine/tests/vectors/mixed-groups.json");
        serde_json::from_str(text).expect("it is JSON")
    }

    fn texts(value: &Value) -> Vec<&str> {
        value
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .collect()
    }

    #[test]
    fn members_match_the_measured_clients() {
        let measured = measured();
        let rows = measured["assignors"].as_array().expect("there are some");
        assert_eq!(rows.len(), MEMBERS.len());
        for (member, row) in MEMBERS.iter().zip(rows) {
            let name = format!("{} {}", member.name, member.version);
            assert_eq!(
                (Some(&*name), member.assignors),
                (row["client"].as_str(), &*texts(&row["names"]))
            );
            assert_eq!(
                member.refused,
                measured["how_the_refusal_shows"][&name].as_str(),
                "{name}"
            );
        }
    }

    #[test]
    fn a_group_needs_a_common_assignor() {
        let measured = measured();
        let mut seen = 0;
        for group in measured["seen"].as_array().expect("there are some") {
            let names = texts(&group["members"]);
            // With the new protocol (KIP-848) the broker assigns, so these groups need no common assignor.
            if names.iter().any(|name| name.contains("group.protocol=consumer")) {
                continue;
            }
            let member = |name: &&str| {
                let found = MEMBERS
                    .iter()
                    .find(|member| member.name.split(' ').next() == Some(name));
                found.unwrap_or_else(|| panic!("{name}"))
            };
            let members: Vec<&Member> = names.iter().map(member).collect();
            let expected = group["assignor"].as_str();
            assert_eq!(expected.is_some(), group["result"] == "shared");
            assert_eq!(common_assignor(&members), expected, "{names:?}");
            seen += 1;
        }
        assert!(seen > 10);
    }

    #[test]
    fn assignors_are_listed_with_their_clients() {
        let all = by_assignor();
        let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
        assert_eq!(
            names,
            [
                "range",
                "cooperative-sticky",
                "roundrobin",
                "RoundRobinAssigner",
                "faust"
            ]
        );
        assert_eq!(all[2].1.len(), 6);
    }
}
