//! The column right of the consumers: a sum, their database, the service that they call, or the read order of the named
//! records.

use super::consumers::handled;
use super::sources::suffix;
use super::{FlowHighlights, ModelInputs};
use crate::views::flow::record::{FlowRecord, FlowRecordId, Station};
use partitura_draw::{KeyMark, RecordLook};
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::observe::EffectMetrics;
use partitura_engine::trace::PartialCount;
use partitura_lesson::Detail;
use partitura_run::projections::traffic::{Handler, NamedRecord, RecordId, RouteKey, Routes};
use tiny_sort::stable::{sort, sort_by_key};

const WIDTH_FOR_SUM: f64 = 760.0;

#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) enum FlowOutput {
    Sum(FlowSum),
    Database(FlowDatabase),
    Service {
        is_down: bool,
    },
    /// The named records that were read, in the order of reading.
    Order(Vec<FlowRecord>),
}

/// The database that the consumers write to, with the effects of the processed records.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::views::flow) struct FlowDatabase {
    pub(in crate::views::flow) effects: EffectMetrics,
    /// The number of records sent, at which the database is drawn as full.
    pub(in crate::views::flow) sent: u64,
}

/// The total count of one subject (an unsalted key), summed over the consumers.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowSum {
    pub(in crate::views::flow) name: String,
    pub(in crate::views::flow) mark: KeyMark,
    /// The counts of each consumer that has processed records of the subject.
    pub(in crate::views::flow) counts: Vec<ConsumerCounts>,
    pub(in crate::views::flow) total: u64,
    /// The number of the subject's records that were sent; `None` while a lesson question is open, which also hides the
    /// total.
    pub(in crate::views::flow) sent: Option<u64>,
}

/// One consumer's count of the records of a subject (an unsalted key).
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct ConsumerCounts {
    pub(in crate::views::flow) node: NodeId,
    pub(in crate::views::flow) whole: u64,
    /// The count for each key of the subject, labelled with the key's suffix. With too many keys, only the total.
    pub(in crate::views::flow) parts: Vec<(String, u64)>,
}

impl FlowOutput {
    pub(super) fn new(moment: &ModelInputs, highlights: &FlowHighlights) -> Option<Self> {
        if moment.shared.is_some() {
            return None;
        }

        let is_asked = |detail| moment.is_lesson() && moment.draws(detail);
        if is_asked(Detail::Effects) {
            let mut effects = moment.world.effects();
            let sent = moment.world.writes().sent;
            // The duplicates would give away the answer.
            if moment.request.playback.is_asking() {
                (effects.repeated, effects.ignored) = (0, 0);
            }
            return Some(Self::Database(FlowDatabase { effects, sent }));
        }

        let is_down = moment.world.is_sink_down();
        if is_down || is_asked(Detail::Service) {
            return Some(Self::Service { is_down });
        }
        let has_names = moment.draws(Detail::Order) && highlights.named.len() > 1;
        if !is_asked(Detail::Sum) && (is_asked(Detail::Order) || has_names) {
            return Some(Self::Order(order(highlights)));
        }

        if !moment.draws(Detail::Sum) {
            return None;
        }
        let routes = moment.traffic.routes.all(moment.now);
        let mut split = routes.filter(|route| matches!(route.key, RouteKey::Part(_) | RouteKey::Many));
        let split = split.find_map(|route| route.subject);
        let subject = match moment.is_lesson() {
            true => highlights
                .keys
                .first()
                .copied()
                .or(split)
                .or(moment.world.keys().first().copied()),
            // Beside the settings panel, a small window needs its space for the lanes.
            false if moment.request.size.0 < WIDTH_FOR_SUM => None,
            false => split,
        };
        Some(Self::Sum(sum(moment, highlights, subject?)))
    }

    /// Whether the record is in the read order list, and so has its tile there.
    pub(super) fn lists(&self, id: RecordId) -> bool {
        matches!(self, Self::Order(records) if records.iter().any(|record| record.id == FlowRecordId::Record(id)))
    }
}

fn sum(moment: &ModelInputs, highlights: &FlowHighlights, subject: KeyId) -> FlowSum {
    let slot = moment.traffic.routes.index_of(subject);
    let name = highlights.palette.text(subject);
    let (total, key_count) = moment.world.reads().total_about(subject);
    let has_few_keys = key_count <= 2 * Routes::PARTS;
    let partial: Vec<PartialCount> = if has_few_keys {
        moment.world.reads().partial_counts(subject).collect()
    } else {
        Vec::new()
    };

    let count = |node: NodeId| {
        let whole = moment.traffic.work.count(Handler::Node(node), slot?);
        let salted = partial
            .iter()
            .filter(|part| NodeId::Consumer(part.consumer) == node && part.key != subject);
        let mut parts: Vec<(String, u64)> = salted
            .map(|part| {
                (
                    suffix(name, highlights.palette.text(part.key)).unwrap_or_default(),
                    part.count,
                )
            })
            .collect();
        sort(&mut parts);
        let plain = whole.saturating_sub(parts.iter().map(|(_, count)| count).sum());
        parts.splice(0..0, (plain > 0).then(|| (String::new(), plain)));
        (whole > 0).then_some(ConsumerCounts { node, whole, parts })
    };

    let counts = moment.view.consumers.iter().filter_map(|consumer| count(consumer.node));
    FlowSum {
        name: name.to_owned(),
        mark: highlights.palette.mark(subject),
        counts: counts.collect(),
        total,
        sent: (!moment.request.playback.is_asking()).then(|| moment.world.writes().about(subject).sent),
    }
}

fn order(highlights: &FlowHighlights) -> Vec<FlowRecord> {
    let mut read: Vec<&NamedRecord> = highlights
        .named
        .iter()
        .filter(|record| record.handled.is_some())
        .collect();
    sort_by_key(&mut read, |record| record.turn);

    let listed = |named: &&NamedRecord| {
        let (handler, record) = named.handled?;
        let mut shown = match handler {
            Handler::Node(node) => handled(highlights, &record, Station::Listed(node)),
            Handler::Tier(tier) => FlowRecord {
                came_from: (Station::Retry(tier), highlights.age_ms(record.at_us)),
                ..handled(highlights, &record, Station::RetryDone(tier))
            },
        };

        // A record only counts as late relative to the other records in the list.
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
