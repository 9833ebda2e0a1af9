//! A ready-made class of 45 minutes on the five subjects, with the teacher's notes and the order of its slides.

use crate::{Assignment, ClassPage, is_challenge};
use partitura_lesson::ListedLesson;
use partitura_lesson::practice::PathId;

/// The learning goals of the ready-made class.
pub const GOALS: [&str; 4] = [
    "Say how a key decides the partition, and where Kafka guarantees ordering.",
    "Recognise a hot partition, and name the trade-off of salting.",
    "Explain a leader failover, and what replication protects.",
    "Choose between retries and a DLQ for a record that fails.",
];

/// The knowledge and equipment that students need for the ready-made class.
pub const PREREQUISITES: &str = "Students should know what a server, a database and a hash function are. They need no \
                                 Kafka and no programming. Each needs a phone or a laptop, and no account.";

/// One part of the ready-made class.
pub struct ClassPart {
    /// The part's heading.
    pub title: &'static str,
    /// The planned duration of the part.
    pub minutes: u32,
    /// The id of the part's lesson or challenge, if it has one.
    pub id: Option<&'static str>,
    /// The text of the part's slide. Empty for a lesson, which has its own slides.
    pub slide: &'static str,
    /// The notes for the teacher.
    pub notes: &'static str,
}

const fn lesson(title: &'static str, minutes: u32, id: &'static str, notes: &'static str) -> ClassPart {
    ClassPart {
        title,
        minutes,
        id: Some(id),
        slide: "",
        notes,
    }
}

/// The parts of the ready-made class, in order.
pub const PARTS: [ClassPart; 9] = [
    ClassPart {
        title: "Kafka in 45 minutes",
        minutes: 2,
        id: None,
        slide: "Scan the code, or type the address. At each question, guess on your own screen. A wrong guess costs \
                nothing.",
        notes: "At each question, wait until all have guessed. The next press shows the answer.",
    },
    lesson(
        "What Kafka is for",
        4,
        "kafka-in-one-picture",
        "Ask what happens to an order if the shop calls billing while it is down. Before each later step, name the \
         problem, and let the room suggest a fix.",
    ),
    lesson(
        "Keys and partitions",
        5,
        "keys-and-partitions",
        "Type a student’s name as the key in step 2. Many expect that a hash spreads a few keys evenly. The point: a \
         producer sends the same key to the same partition, and ordering holds only within a partition.",
    ),
    lesson(
        "A hot partition",
        5,
        "hot-partition",
        "Let neighbours argue at step 4. More consumers and more partitions sound right, but one key has one consumer. \
         Play both, and compare them with doing nothing.",
    ),
    lesson(
        "Salting",
        4,
        "salting",
        "Let the room choose at step 2, and play a wrong answer first. Then ask what the salt costs: the ordering, and \
         a second step for the total.",
    ),
    lesson(
        "Leader failover",
        6,
        "broker-dies",
        "Ask how the cluster can know that a broker is dead. It cannot: it waits for heartbeats. Ask what a shorter \
         timeout would do to a broker that is only slow. At step 6, play both answers: one loses orders, and the \
         other refuses them.",
    ),
    lesson(
        "Retries and the DLQ",
        6,
        "retry-topics",
        "Kafka does not notice a failed record: the application builds all of this. Let the room route the orders of \
         steps 2 and 3. Ask what happens if the outage outlasts the retry: good records land in the DLQ.",
    ),
    ClassPart {
        title: "A design, in pairs",
        minutes: 11,
        id: Some("comments"),
        slide: "Open the last part of your assignment. Give each sink its own consumers, and press Test my design. \
                Each failed requirement has a hint.",
        notes: "Say that each sink gets its own consumer group, and that both groups read the same topic. Then the \
                pairs test, and follow the hints. One design that passes:",
    },
    ClassPart {
        title: "Homework",
        minutes: 2,
        id: None,
        slide: "Finish your design. Then type your name under Hand in, and \
                send your teacher the link.",
        notes: "Paste the links into Mark a class, for example the whole chat of the class. Begin the next class with \
                one failed design: click its ✗, and let the room name the cause.",
    },
];

/// Returns the students' assignment for the ready-made class: all its lessons and challenges.
#[must_use]
pub fn assignment() -> Assignment {
    Assignment(PARTS.iter().filter_map(|part| part.id).collect())
}

/// The index of the part that presents a lesson.
#[must_use]
pub fn part_of(lesson: &str) -> Option<usize> {
    PARTS.iter().position(|part| part.id == Some(lesson))
}

/// Returns the URL fragment that presents the class's part at `index`, with its `#`. An index past the last part gives
/// the teacher's notes.
#[must_use]
pub fn address_of(index: usize) -> String {
    match PARTS.get(index).map(|part| part.id) {
        Some(Some(id)) if !is_challenge(id) => PathId::Class.address_of(id, ListedLesson::step_after_recap(id)),
        Some(_) => ClassPage::Slide(index).to_string(),
        None => ClassPage::Ready.to_string(),
    }
}
