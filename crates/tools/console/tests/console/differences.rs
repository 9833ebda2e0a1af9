//! The recordings that the console does not match, each with its reason.

use regex_lite::Regex;

/// Hides the part of an output that is known to differ.
type Loosen = fn(&str) -> String;

pub(crate) struct Difference {
    pub(crate) reason: &'static str,
    /// Whether two runs of the real tool differ in the same way. Then ours may also match.
    pub(crate) is_chance: bool,
    /// With this both outputs must still be equal. `None` if too little would be left.
    pub(crate) loosen: Option<Loosen>,
}

pub(crate) fn known(number: u64) -> Option<Difference> {
    let (is_chance, loosen, reason): (bool, Option<Loosen>, _) = match number {
        36 | 493 => (true, Some(numbers), "the milliseconds since the last fetch"),
        156..=158 | 160 | 162 | 165 | 172 | 470 | 471 => (true, Some(order_of_lines), "which partition is read first"),
        181 | 182 => (true, None, "which partitions are read before --max-messages is reached"),
        243 | 244 => (
            true,
            Some(|text| replaced(text, r"([:,])\d", "${1}0")),
            "which partition the share assignor moves, which depends on the topic id",
        ),
        451 | 453..=455 | 475 | 544 | 546 | 547 => (true, Some(numbers), "producer ids, and the age of a transaction"),
        457 | 458 => (true, None, "producer ids, which also decide the order of the rows"),
        601 | 625 => (
            true,
            Some(order_of_words),
            "the order of two partitions in the same bucket of a hash map",
        ),
        647 => (true, Some(numbers), "the broker at which a proposal begins"),
        1025 => (true, Some(order_of_words), "the order of two options in a hash set"),
        178 => (
            false,
            None,
            "the simulated coordinator writes no records about the members of a group",
        ),
        202 | 420 | 774 => (
            false,
            None,
            "groups of Kafka Streams have no type and no assignor of their own here",
        ),
        216 | 219 => (
            false,
            Some(leader_epochs),
            "the test sets these offsets as an administrator, so they have no leader epoch",
        ),
        385 => (false, None, "the simulated brokers have no loggers"),
        590 | 591 => (
            false,
            None,
            "the simulated quorum is static, so the directories of its voters have no ids",
        ),
        609 | 611 => (
            false,
            Some(warnings),
            "the tools ask a running broker at once, so they log no failed connection",
        ),
        617 => (
            false,
            Some(warnings),
            "the producer logs its retries, but no failed connections",
        ),
        664 => (
            false,
            Some(log_directories),
            "a broker always knows the directory of its replica",
        ),
        764 | 766 => (
            false,
            None,
            "an unknown host fails at once; bootstrap.resolve.timeout.ms has no effect",
        ),
        484 | 485 | 658 => (
            false,
            Some(|text| replaced(text, r#""size":\d+"#, "size")),
            "the test does not write the very bytes that the recorded programs wrote",
        ),
        476 | 3056 => (true, Some(order_of_lines), "the order of the results"),
        3005..=3008 | 3054 => (
            false,
            Some(|text| text.replace("size: 95", "size: 94")),
            "typed headers count with the length of their text, which is one byte less here",
        ),
        3021 => (
            true,
            Some(|text| replaced(text, r"(timestamp: time offset: \d+\n)+", "entries\n")),
            "which records were sent in the same millisecond",
        ),
        3024 => (
            true,
            Some(correlation_ids),
            "how often the producer has asked for its coordinator",
        ),
        3072 => (true, Some(order_of_lines), "the order of the topics"),
        1027 => (false, None, "a tool takes no time to start, so 5 ms are enough"),
        _ => return None,
    };
    Some(Difference {
        reason,
        is_chance,
        loosen,
    })
}

fn replaced(text: &str, pattern: &str, with: &str) -> String {
    Regex::new(pattern)
        .expect("a pattern")
        .replace_all(text, with)
        .into_owned()
}

fn numbers(text: &str) -> String {
    replaced(&replaced(text, r"\d+", "0"), " +", " ")
}

fn order_of_lines(text: &str) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines.join("\n")
}

fn order_of_words(text: &str) -> String {
    let mut words: Vec<&str> = text.split([' ', ',', '[', ']', '\n']).collect();
    words.sort_unstable();
    words.join(" ")
}

/// The fourth column.
fn leader_epochs(text: &str) -> String {
    replaced(text, r"(?m)^(\S+ +\S+ +\d+ +)0", "${1}-")
}

fn correlation_ids(text: &str) -> String {
    replaced(text, r"correlation id \d+", "correlation id")
}

fn warnings(text: &str) -> String {
    replaced(text, r"(?m)^\[date\] WARN .*\n", "")
}

fn log_directories(text: &str) -> String {
    replaced(text, r"/var/lib/kafka/data-\d", "any")
}
