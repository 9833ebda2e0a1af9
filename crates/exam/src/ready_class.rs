//! One class of 45 minutes on the five subjects.

use crate::Assignment;

/// A part of the class.
pub struct ClassPart {
    /// Its heading.
    pub title: &'static str,
    /// How long it takes.
    pub minutes: u32,
    /// The id of its lesson or challenge.
    pub id: Option<&'static str>,
    /// For the teacher.
    pub notes: &'static str,
}

/// The parts, in their order.
pub const PARTS: [ClassPart; 7] = [
    ClassPart {
        title: "Start",
        minutes: 2,
        id: None,
        notes: "Project the code. Say: producers write records to a topic, a topic has partitions, and each \
                partition has one consumer in a group. At each question, all guess on their own phones before you \
                show the answer.",
    },
    ClassPart {
        title: "Keys and partitions",
        minutes: 7,
        id: Some("where-does-my-key-go"),
        notes: "Type a student’s name as the key in step 1. Many expect that a hash spreads a few keys evenly. The \
                point: the same key goes to the same partition, and ordering holds only within a partition.",
    },
    ClassPart {
        title: "A hot partition, and salting",
        minutes: 8,
        id: Some("celebrity-ad"),
        notes: "Let neighbours argue at step 3. More consumers and more partitions sound right, but one key has one \
                consumer. Then ask what the salt costs: the ordering, and a second step for the total.",
    },
    ClassPart {
        title: "Leader failover",
        minutes: 6,
        id: Some("broker-dies"),
        notes: "Ask how the cluster can know that a broker is dead. It cannot: it waits for heartbeats. Shorten the \
                session timeout in step 2, and ask what a broker that is only slow would suffer.",
    },
    ClassPart {
        title: "Retries and the DLQ",
        minutes: 7,
        id: Some("retry-topics"),
        notes: "Kafka does not notice a failed record: the application builds all of this. Leave the service down in \
                step 2, until good records land in the DLQ. Waiting helps in an outage, and never for a poison \
                pill.",
    },
    ClassPart {
        title: "A design, in pairs",
        minutes: 12,
        id: Some("ad-clicks"),
        notes: "Add consumers together, and test. Then each pair follows the hints. One answer: no key, 9 partitions \
                and 9 consumers, replication factor 3 with min.insync.replicas=2, the DLQ at once for a poison pill, \
                and an idempotent consumer. What is left is homework.",
    },
    ClassPart {
        title: "Hand in",
        minutes: 3,
        id: None,
        notes: "All press Hand in, and send you the link, for example in the chat of the class. Paste that chat into \
                Mark a class. Play one failed design, and let the room name its cause.",
    },
];

/// What its students do.
#[must_use]
pub fn assignment() -> Assignment {
    Assignment(PARTS.iter().filter_map(|part| part.id).collect())
}
