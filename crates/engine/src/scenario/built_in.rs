//! The scenarios that come with Partitura, in the recommended reading order.
//!
//! Native builds contain the files. In a browser only the questions are compiled in, and the page loads each file when
//! a user opens the scenario ([`Scenario::take_in`]).

use super::{Answers, Scenario, Text};
use std::sync::OnceLock;

/// Defines the built-in scenarios from a list of ids.
macro_rules! built_in {
    ($($id:literal),* $(,)?) => {
        /// Ids and files of the scenarios that come with Partitura, in the recommended reading order. In a browser the
        /// files are empty.
        pub const BUILT_IN: [(&str, &str); [$($id),*].len()] = [$(($id, {
            const FILE: &str = include_str!(concat!("../../../../scenarios/", $id, ".toml"));
            if cfg!(target_arch = "wasm32") { "" } else { FILE }
        })),*];

        /// The question of each scenario, or its title if it has none.
        const QUESTIONS: [&str; BUILT_IN.len()] = [$({
            const FILE: &str = include_str!(concat!("../../../../scenarios/", $id, ".toml"));
            const PLACE: (usize, usize) = question_in(FILE);
            // Copies the text: a slice of the file would keep the whole file in the program.
            const COPY: [u8; PLACE.1] = cut(FILE, PLACE.0);
            match std::str::from_utf8(&COPY) {
                Ok(question) => question,
                Err(_) => panic!("a question is text"),
            }
        }),*];
    };
}

/// Start and length, in bytes, of the question in a scenario's file, or of the title if there is no question.
const fn question_in(file: &str) -> (usize, usize) {
    match value_in(file, "\nquestion = \"") {
        Some(place) => place,
        None => match value_in(file, "\ntitle = \"") {
            Some(place) => place,
            None => panic!("a scenario has a title"),
        },
    }
}

/// Start and length of the value after `start`, up to the next quotation mark.
const fn value_in(file: &str, start: &str) -> Option<(usize, usize)> {
    let (file, start) = (file.as_bytes(), start.as_bytes());
    let mut at = 0;
    while at + start.len() < file.len() {
        let mut same = 0;
        while same < start.len() && file[at + same] == start[same] {
            same += 1;
        }
        at += 1;
        if same == start.len() {
            let from = at - 1 + same;
            let mut to = from;
            while file[to] != b'"' {
                to += 1;
            }
            return Some((from, to - from));
        }
    }
    None
}

const fn cut<const LENGTH: usize>(file: &str, from: usize) -> [u8; LENGTH] {
    let mut copy = [0; LENGTH];
    let mut place = 0;
    while place < LENGTH {
        copy[place] = file.as_bytes()[from + place];
        place += 1;
    }
    copy
}

built_in![
    "world-cup",
    "where-does-my-key-go",
    "no-key-at-all",
    "celebrity-ad",
    "compound-keys",
    "twelve-instead-of-six",
    "two-services",
    "backpressure",
    "broker-dies",
    "what-acks-buys",
    "last-replica",
    "said-twice",
    "slow-follower",
    "network-cut",
    "three-ways",
    "one-owner",
    "consumer-dies",
    "stop-the-world",
    "slow-not-dead",
    "before-or-after",
    "rewind-the-group",
    "queue-or-stream",
    "poison-record",
    "retry-topics",
    "retries-in-order",
    "effectively-once",
    "order-pipeline",
    "retention",
    "user-profiles",
    "tombstone-came-back",
    "batches",
    "topic-to-topic",
    "died-in-transaction",
    "lag-of-one",
    "event-sourcing",
    "dual-write",
    "outbox",
    "ingestion",
    "fan-out",
    "ticket-queue",
    "video-pointer",
    "live-comments",
    "clicks-per-minute",
    "repartition",
    "stream-restart",
    "table-join",
    "schema-change",
    "registry-down",
    "which-broker",
    "rabbitmq",
    "sqs",
    "pulsar",
    "queue-to-kafka",
    "region-failover",
    "way-back",
    "stretched",
    "upgrade",
    "alerts",
    "full-disk",
    "security",
    "zookeeper",
    "how-big",
    "new-disk",
    "all-killed",
    "frozen-leader",
    "no-controllers",
    "one-broker",
    "acknowledged-invisible",
    "commit-returned",
    "half-committed",
    "retention-in-transaction",
    "new-transactional-id",
    "refused-and-written",
    "empty-cluster",
];

/// Id of a cluster without events or load, for experiments. It is not a lesson.
pub const EMPTY: &str = "empty-cluster";

/// The subjects of the lessons: name and first lesson of each.
pub const SUBJECTS: [(&str, &str); 13] = [
    ("Keys and order", "world-cup"),
    ("When brokers fail", "broker-dies"),
    ("Consumers", "one-owner"),
    ("Records that fail", "poison-record"),
    ("What a log keeps", "retention"),
    ("Transactions", "topic-to-topic"),
    ("Patterns", "event-sourcing"),
    ("Streams and schemas", "clicks-per-minute"),
    ("Other brokers", "which-broker"),
    ("Several regions", "region-failover"),
    ("Running a cluster", "upgrade"),
    ("What surprises experts", "new-disk"),
    ("Surprises in transactions", "commit-returned"),
];

/// Lessons with the most common interview questions, for half an hour of preparation.
pub const BEFORE_AN_INTERVIEW: [&str; 9] = [
    "broker-dies",
    "what-acks-buys",
    "consumer-dies",
    "stop-the-world",
    "world-cup",
    "celebrity-ad",
    "before-or-after",
    "poison-record",
    "effectively-once",
];

/// Scenarios that were already parsed. Parsing is slow compared with everything else that a page does with a file, and
/// pages need the same scenario many times.
static READ: [OnceLock<Scenario>; BUILT_IN.len()] = [const { OnceLock::new() }; BUILT_IN.len()];

fn place_of(id: &str) -> Option<usize> {
    BUILT_IN.iter().position(|(known, _)| *known == id)
}

/// The question of a built-in scenario, or its title if it has no question.
#[must_use]
pub fn question_of(id: &str) -> Option<&'static str> {
    place_of(id).map(|place| QUESTIONS[place])
}

impl Scenario {
    /// The built-in scenario with that id. In a browser, only available after [`Scenario::take_in`] has received its
    /// file.
    ///
    /// # Panics
    /// Never, unless its file was broken when this was compiled; a test reads all of them.
    #[must_use]
    pub fn built_in(id: &str) -> Option<Self> {
        let place = place_of(id)?;
        let file = BUILT_IN[place].1;
        if file.is_empty() {
            return READ[place].get().cloned();
        }
        let read = READ[place].get_or_init(|| {
            let read = Self::parse(file);
            read.unwrap_or_else(|error| panic!("invariant scenario-is-valid: {id}.toml:{error}"))
        });
        Some(read.clone())
    }

    /// Receives the file of a built-in scenario, so that [`Scenario::built_in`] can return it. Returns whether the file
    /// is valid and has that id, because a server may send something else.
    #[must_use]
    pub fn take_in(id: &str, file: &str) -> bool {
        let read = Self::parse(file).ok().filter(|scenario| scenario.id == id);
        match (place_of(id), read) {
            (Some(place), Some(scenario)) => {
                READ[place].get_or_init(|| scenario);
                true
            }
            _ => false,
        }
    }

    /// Time to read the steps, watch the clips and answer the questions, in whole minutes.
    #[must_use]
    pub fn minutes(&self) -> u64 {
        /// Reading time per word: 200 words a minute, with pauses to think.
        const WORD_MS: u64 = 350;
        const QUESTION_MS: u64 = 15_000;
        let words = |texts: &[Text]| -> u64 {
            let words = texts.iter().map(|text| text.to_string().split_whitespace().count());
            words.sum::<usize>() as u64
        };
        let steps = self.steps.iter().map(|step| {
            let asked = step.ask.as_ref().map_or(0, |ask| {
                let choices = match &ask.answers {
                    Answers::Choices(choices) => choices.iter().map(|choice| choice.answer.clone()).collect(),
                    Answers::Number(_) => Vec::new(),
                };
                QUESTION_MS + (words(std::slice::from_ref(&ask.question)) + words(&choices)) * WORD_MS
            });
            let said = step.say.as_ref().map_or(0, |say| words(std::slice::from_ref(say)));
            let watched = step.viewing_us(&(step.at_us..step.until_us())) / 1000;
            asked + watched + (words(&step.paragraphs) + said) * WORD_MS
        });
        let whole: u64 = steps.sum::<u64>() + words(&self.remember) * WORD_MS;
        whole.div_ceil(60_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn questions_equal_those_of_the_files() {
        for (id, _) in BUILT_IN {
            let scenario = Scenario::built_in(id).unwrap();
            let question = scenario.question.unwrap_or(scenario.title);
            assert_eq!(question_of(id), Some(question.as_str()), "{id}");
        }
        assert_eq!(question_of("one-of-my-own"), None);
    }

    #[test]
    fn only_the_file_with_the_same_id_is_accepted() {
        let file = BUILT_IN[0].1;
        assert!(Scenario::take_in("world-cup", file));
        assert!(!Scenario::take_in("broker-dies", file));
        assert!(!Scenario::take_in("one-of-my-own", file));
        assert!(!Scenario::take_in("world-cup", "<!doctype html>"));
    }
}
