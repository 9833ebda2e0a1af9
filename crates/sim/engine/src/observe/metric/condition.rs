//! A comparison of a metric with a number, as a person types it: `lag > 100`, `lag P2 = 0`.

use super::{Metric, MetricScope, UnknownMetric};
use crate::setup::decimal::{self, ParseNumberError};
use crate::sim::Focus;
use std::cmp::Ordering::{self, Equal, Greater, Less};

/// The comparison operators, each with the orderings that satisfy it. Longer operators come first.
const OPERATORS: [(&str, &[Ordering]); 7] = [
    (">=", &[Greater, Equal]),
    ("<=", &[Less, Equal]),
    ("!=", &[Less, Greater]),
    ("==", &[Equal]),
    (">", &[Greater]),
    ("<", &[Less]),
    ("=", &[Equal]),
];

/// Why a text is not a valid [`Condition`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParseConditionError {
    /// The text has no comparison operator.
    #[error("a condition needs >, < or =, as in lag > 100")]
    MissingOperator,
    /// The left side is not a metric.
    #[error(transparent)]
    Metric(#[from] UnknownMetric),
    /// The right side is not a whole number.
    #[error(transparent)]
    Number(#[from] ParseNumberError),
    /// The topic has no such partition.
    #[error("there is no partition {0}")]
    UnknownPartition(String),
    /// The metric only exists per key.
    #[error("{0} is counted for each key, and a condition cannot name a key")]
    NeedsKey(&'static str),
    /// The metric only exists per partition, but the text names none.
    #[error("{0} needs a partition, as in {0} P0")]
    NeedsPartition(&'static str),
    /// The text names a partition, but the metric only exists for the whole run.
    #[error("{0} is not counted for each partition")]
    UnexpectedPartition(&'static str),
}

/// A comparison of a metric with a number, such as `lag > 100`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Condition {
    metric: &'static Metric,
    partition: Option<u16>,
    accepts: &'static [Ordering],
    bound: u64,
}

impl Condition {
    /// Parses `metric operator number`, with an optional partition after the metric. The number has the metric's
    /// unit.
    ///
    /// # Errors
    ///
    /// Returns the part that is wrong. `partitions` is the number of partitions that exist.
    pub fn parse(text: &str, partitions: u16) -> Result<Self, ParseConditionError> {
        // `accepts` has the orderings that satisfy the operator. Longer operators are tried first, so `>=` is not read
        // as `>`.
        let split = |(operator, accepts): &(&str, _)| Some((text.split_once(operator)?, *accepts));
        let found = OPERATORS.iter().find_map(split);
        let ((left, bound), accepts) = found.ok_or(ParseConditionError::MissingOperator)?;

        // The left side is the metric's name, perhaps followed by a partition such as `P3`.
        let (name, partition) = left.trim().split_once(' ').unwrap_or((left.trim(), ""));
        let metric = Metric::named(name)?;
        let index = |text: &str| text.strip_prefix(['P', 'p'])?.parse().ok().filter(|n| *n < partitions);
        let partition = match partition.trim() {
            "" => None,
            text => Some(index(text).ok_or_else(|| ParseConditionError::UnknownPartition(decimal::shorten(text)))?),
        };

        // A condition has no syntax for a key.
        let has_key = false;
        if !metric.allows(partition.is_some(), has_key) {
            return Err(match metric.of {
                MetricScope::Key => ParseConditionError::NeedsKey(metric.name),
                MetricScope::Partition => ParseConditionError::NeedsPartition(metric.name),
                _ => ParseConditionError::UnexpectedPartition(metric.name),
            });
        }
        let decimal_places = 0;
        Ok(Self {
            metric,
            partition,
            accepts,
            bound: decimal::parse(bound.trim(), decimal_places)?,
        })
    }

    /// The metric that is compared.
    #[must_use]
    pub fn metric(&self) -> &'static Metric {
        self.metric
    }

    /// The current value of the metric.
    #[must_use]
    pub fn value(&self, focus: Focus) -> u64 {
        self.metric.read(focus, self.partition, None)
    }

    /// Returns whether the condition is true now.
    #[must_use]
    pub fn holds(&self, focus: Focus) -> bool {
        self.accepts.contains(&self.value(focus).cmp(&self.bound))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::Setup;
    use crate::sim::World;

    #[test]
    fn each_sign_compares_as_it_is_read() {
        let mut world = World::new(&Setup::new(1, "orders"));
        world.run_until(1_000_000);
        let events = world.trace().count();
        let results = |sign: &str| {
            [events - 1, events, events + 1].map(|bound| {
                let condition = Condition::parse(&format!(" events{sign} {bound} "), 1).unwrap();
                condition.holds(world.first())
            })
        };
        assert_eq!(results(">"), [true, false, false]);
        assert_eq!(results(">="), [true, true, false]);
        assert_eq!(results(" ="), [false, true, false]);
        assert_eq!(results("=="), [false, true, false]);
        assert_eq!(results("!="), [true, false, true]);
        assert_eq!(results("<="), [false, true, true]);
        assert_eq!(results("<"), [false, false, true]);
    }

    #[test]
    fn a_mistake_is_named() {
        assert_eq!(Condition::parse("lag  P2 > 5", 3).unwrap().partition, Some(2));
        for (text, expected) in [
            ("lag", "needs >, < or ="),
            ("lagg > 1", "did you mean"),
            ("lag > many", "\"many\" is not a number"),
            ("lag > -1", "\"-1\" is not a number"),
            ("lag P3 > 1", "there is no partition P3"),
            ("share > 1", "share needs a partition"),
            ("skew P0 > 1", "not counted for each partition"),
            ("aggregate > 1", "for each key"),
        ] {
            let message = Condition::parse(text, 3).unwrap_err().to_string();
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
