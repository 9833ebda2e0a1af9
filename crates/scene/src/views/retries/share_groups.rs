//! The failed records of the topic's share groups. The broker redelivers them, so there are no retry topics.

use super::flow::{Arrow, ColumnExit, ColumnKind, TopicColumn};
use partitura_engine::observe::{Measure, Readings};
use partitura_engine::server::share::AcknowledgementMode;
use partitura_engine::sim::Focus;
use partitura_format::grouped;

/// The section of the *Retries* view for a topic's share groups. Its counts are sums over these groups.
#[derive(Debug, Clone, PartialEq)]
pub struct ShareGroupFailures {
    /// The heading, with the names of the groups: `Share group workers`.
    pub title: String,
    /// What happens to a record that fails.
    pub about: &'static str,
    /// Whether an attempt has failed, or a record has reached the delivery limit.
    pub has_failed: bool,
    /// The topic, and the DLQ if a group has one.
    pub columns: Vec<TopicColumn>,
}

impl ShareGroupFailures {
    /// Describes the share groups at the current moment. Returns `None` if the topic has none.
    #[must_use]
    pub fn from_topic(topic: Focus) -> Option<Self> {
        let groups = topic.topic().share_groups.iter();
        let names: Vec<&str> = groups.map(|group| group.name.as_str()).collect();
        let title = match names[..] {
            [] => return None,
            [name] => format!("Share group {name}"),
            _ => format!("Share groups {}, together", names.join(", ")),
        };

        let counters = &topic.writes().share;
        let mut columns = vec![main_column(topic)];
        columns.extend(dead_letter_column(topic, &names));
        Some(Self {
            title,
            about: about(topic),
            has_failed: counters.failed + counters.rejected + counters.archived > 0,
            columns,
        })
    }
}

fn about(topic: Focus) -> &'static str {
    match topic.topic().acknowledgement_mode {
        AcknowledgementMode::Implicit => "The next poll() accepts every record, so one that has failed is skipped.",
        AcknowledgementMode::Explicit => {
            "A failed record is released, and delivered again up to the delivery limit. A poison pill is rejected."
        }
    }
}

fn main_column(topic: Focus) -> TopicColumn {
    let counters = &topic.writes().share;
    TopicColumn {
        topic: topic.topic().name.clone(),
        about: "every attempt".to_owned(),
        waiting: Readings::new(topic).value(Measure::SHARE_LAG, None),
        facts: vec![
            ("failed".to_owned(), grouped(counters.failed)),
            ("redelivered".to_owned(), grouped(counters.acquired_again)),
        ],
        ends: ColumnExit::processed_and_skipped(counters.processed, topic.skipped_by_share_groups()),
        ..TopicColumn::default()
    }
}

/// Returns `None` if no group has a DLQ, or has had one.
fn dead_letter_column(topic: Focus, groups: &[&str]) -> Option<TopicColumn> {
    let configs = groups.iter().map(|group| topic.share_group_config(group));
    let mut names: Vec<String> = configs.map(|config| config.dead_letter_topic.to_string()).collect();
    names.retain(|name| !name.is_empty());
    names.dedup();

    let dead = topic.share_dead_letters();
    let lost = topic.lost_share_dead_letters();
    if names.is_empty() && dead + lost == 0 {
        return None;
    }

    let counters = &topic.writes().share;
    let lost = (lost > 0).then_some(ColumnExit {
        id: "lost",
        label: "lost",
        count: lost,
        is_good: false,
    });
    Some(TopicColumn {
        of: ColumnKind::DeadLetters,
        topic: if names.is_empty() {
            "DLQ".to_owned()
        } else {
            names.join(", ")
        },
        about: "written by the broker".to_owned(),
        arrow: Some(Arrow {
            failed: counters.rejected + counters.archived,
            label: "given up",
            followed: 0,
        }),
        waiting: dead,
        ends: lost.into_iter().collect(),
        ..TopicColumn::default()
    })
}
