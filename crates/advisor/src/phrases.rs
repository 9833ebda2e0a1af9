//! Helpers that format counts, lists and names for use in sentences.

use crate::cluster::{Client, NodeNumber};
use partitura_format::{counted, for_count, grouped, listed_up_to};
use std::fmt::Display;

/// Formats a count with its noun: `1 partition`, `2 partitions`.
pub(crate) fn count(number: usize, one: &str) -> String {
    counted(number as u64, one)
}

/// Formats a replica count: `1 replica`, `3 replicas`.
pub(crate) fn replica_count(number: usize) -> String {
    format!("{number} {}", for_count(number, "replica", "replicas"))
}

/// Joins items as `a, b and c`. After eight items, says how many more there are.
pub(crate) fn and_list(things: impl IntoIterator<Item = impl Display>) -> String {
    listed_up_to(8, things)
}

/// Names brokers by their ids: `broker 3`, `brokers 2 and 3`.
pub(crate) fn brokers(ids: &[NodeNumber]) -> String {
    format!("{} {}", for_count(ids.len(), "broker", "brokers"), and_list(ids))
}

/// Names a client in a sentence: `the producer`, `the consumer billing`.
pub(crate) fn client(client: &Client) -> String {
    format!("the {} {}", client.settings.role.name(), client.name)
        .trim_end()
        .to_owned()
}

/// Rounds to an integer and groups the digits: `1 304`.
pub(crate) fn rounded(number: f64) -> String {
    grouped(number.round() as u64)
}

/// Formats a rate, with decimals only if it is small: `0.25`, `2.5`, `1 304`.
pub(crate) fn per_second(rate: f64) -> String {
    match rate {
        ..0.995 => ((rate * 100.0).round() / 100.0).to_string(),
        0.995..9.95 => ((rate * 10.0).round() / 10.0).to_string(),
        _ => rounded(rate),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_has_and_before_its_end() {
        assert_eq!([brokers(&[3]), brokers(&[1, 2, 3])], ["broker 3", "brokers 1, 2 and 3"]);
        assert_eq!(and_list(1..=11), "1, 2, 3, 4, 5, 6, 7, 8 and 3 more");
    }
}
