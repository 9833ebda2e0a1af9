//! What comes after the consumers: the sum of their counts, or the order in which they have read the named records.

use super::consumers::handled;
use super::{Moment, Story};
use crate::flow::record::{FlowRecord, RecordLook, Station, TileId};
use crate::palette::KeyMark;
use partitura_engine::base::{KeyId, NodeId};
use partitura_lesson::Detail;
use partitura_run::account::traffic::{Handler, NamedRecord, RecordId, RouteKey};

#[derive(Debug, Clone, PartialEq)]
pub(in crate::flow) enum Tail {
    Sum(FlowSum),
    /// The named records that were read, the first one first.
    Order(Vec<FlowRecord>),
}

/// The total of one subject.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::flow) struct FlowSum {
    pub(in crate::flow) name: String,
    pub(in crate::flow) mark: KeyMark,
    /// The records about it that each consumer has processed, if there are any.
    pub(in crate::flow) counts: Vec<(NodeId, u64)>,
    pub(in crate::flow) total: u64,
    pub(in crate::flow) sent: u64,
}

impl Tail {
    pub(super) fn new(moment: &Moment, story: &Story) -> Option<Self> {
        if moment.shared.is_some() {
            return None;
        }
        let is_asked = |detail| moment.is_lesson() && moment.draws(detail);
        let has_names = moment.draws(Detail::Order) && story.named.len() > 1;
        if !is_asked(Detail::Sum) && (is_asked(Detail::Order) || has_names) {
            return Some(Self::Order(order(story)));
        }
        let routes = moment.traffic.routes.all(moment.now);
        let mut split = routes.filter(|route| matches!(route.key, RouteKey::Part(_) | RouteKey::Many));
        let split = split.find_map(|route| route.subject);
        let subject = match moment.is_lesson() {
            true => story
                .keys
                .first()
                .copied()
                .or(split)
                .or(moment.world.keys().first().copied()),
            false => split,
        };
        let subject = subject.filter(|_| moment.draws(Detail::Sum))?;
        Some(Self::Sum(sum(moment, story, subject)))
    }

    /// Whether that record has its tile here.
    pub(super) fn lists(&self, id: RecordId) -> bool {
        matches!(self, Self::Order(records) if records.iter().any(|record| record.id == TileId::Record(id)))
    }
}

fn sum(moment: &Moment, story: &Story, subject: KeyId) -> FlowSum {
    let place = moment.traffic.routes.place_of(subject);
    let count = |node| Some((node, moment.traffic.work.count(Handler::Node(node), place?)));
    let counts = moment.view.consumers.iter().filter_map(|consumer| count(consumer.node));
    FlowSum {
        name: story.palette.text(subject).to_owned(),
        mark: story.mark(subject),
        counts: counts.filter(|(_, count)| *count > 0).collect(),
        total: moment.world.reads().total_about(subject).0,
        sent: moment.world.writes().about(subject).sent,
    }
}

fn order(story: &Story) -> Vec<FlowRecord> {
    let mut read: Vec<&NamedRecord> = story.named.iter().filter(|record| record.handled.is_some()).collect();
    read.sort_by_key(|record| record.turn);
    let listed = |named: &&NamedRecord| {
        let (handler, record) = named.handled?;
        let mut shown = match handler {
            Handler::Node(node) => handled(story, &record, Station::Listed(node)),
            Handler::Tier(tier) => FlowRecord {
                came: (Station::Retry(tier), story.age_ms(record.at_us)),
                ..handled(story, &record, Station::RetryDone(tier))
            },
        };
        // Only what the list shows counts as late.
        let overtakes =
            |other: &&NamedRecord| other.turn < named.turn && other.id.0 == named.id.0 && other.id.1 > named.id.1;
        if shown.look != RecordLook::Skipped {
            shown.look = if read.iter().any(overtakes) {
                RecordLook::Late
            } else {
                RecordLook::Plain
            };
        }
        Some(shown)
    };
    read.iter().filter_map(listed).collect()
}
