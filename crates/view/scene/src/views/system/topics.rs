//! The cards of a topic, of a framework's internal topics, and of a group's retry topics and dead-letter topic.

use super::card::{Card, Heading, RowKind};
use super::graph::{Node, Part};
use super::lanes::CardLane;
use crate::destination::Destination;
use crate::drawing::Click;
use crate::symptom_marks::SymptomMark;
use crate::target::{SystemPart, Target};
use partitura_engine::apps::application::{ConsumerRole, Restore};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{NodeId, Offset, PartitionId};
use partitura_engine::command::Region;
use partitura_engine::log::Log;
use partitura_engine::observe::{PartitionProgress, TierView};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::Focus;
use partitura_format::{counted, grouped, time_down};
use partitura_lesson::ViewId;
use partitura_run::derived::symptom::{Severity, Symptom, SymptomArea, SymptomKind, Symptoms};
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// A backlog of up to this many records comes and goes with each batch, and is not treated as lag.
const TRANSIENT_BACKLOG: u64 = 9;

/// Returns the progress of the group's state restore, from 0 to 1. `None` unless a restore of the kind `from` is
/// running.
pub(super) fn restored_share(group: Focus, from: Restore) -> Option<f64> {
    let running = group
        .own_apps()
        .filter(|(number, _)| group.is_alive(NodeId::Consumer(*number)));
    let (read, total) = running
        .filter_map(|(_, app)| app.restore_progress())
        .reduce(|a, b| (a.0 + b.0, a.1 + b.1))?;
    (group.setup().stream_of(group.group).restore == from).then(|| read as f64 / total.max(1) as f64)
}

/// A group or share group that reads a topic, with its progress there.
struct Reader<'n, 'w> {
    node: &'n Node<'w>,
    progress: Vec<PartitionProgress>,
    restored: Option<f64>,
    symptoms: Rc<Symptoms>,
}

impl Reader<'_, '_> {
    /// Returns the next offset that the group reads in the partition, and the records that wait for it.
    fn backlog(&self, index: u16, log: &Log) -> Option<(Offset, u64)> {
        if let Part::ShareGroup(_, group) = &self.node.part {
            let state = group.partitions.iter().find(|state| state.partition == index)?;
            // A share group has no single position, so the offset follows from its lag.
            return Some((log.end().saturating_sub(state.lag), state.lag));
        }
        let progress = self.progress.get(usize::from(index))?;
        // While the group restores its state by replaying the topic, the cursor shows that progress.
        let restored = self.restored.map(|share| Offset((share * log.end().0 as f64) as u64));
        Some((restored.or(progress.next)?, progress.waiting))
    }
}

/// Draws a topic with a lane for each partition. Each of `readers` has a cursor on it. `writer` is the group whose
/// changelog the topic may be.
pub(super) fn draw_topic(card: &mut Card, readers: &[&Node], writer: Option<&Node>) {
    let topic = card.focus;
    let readers: Vec<Reader> = readers
        .iter()
        .map(|node| Reader {
            node,
            progress: topic.world().on(topic.topic, node.focus.group).progress(),
            // The progress of a reader that restores its state by replaying this topic.
            restored: restored_share(node.focus, Restore::Replay),
            symptoms: match node.part {
                Part::Group => card.symptoms(topic.world().on(topic.topic, node.focus.group)),
                _ => Rc::default(),
            },
        })
        .collect();
    // If this topic is a changelog, its writer may be restoring its state from it.
    let restored = writer.and_then(|writer| restored_share(writer.focus, Restore::Changelog));
    let topic_id = topic.topic_id();
    let count = topic.partition_count();
    let symptoms = card.symptoms(topic);

    let mut lanes = Vec::new();
    let mut stored_records = 0;
    for id in (0..count).filter_map(|index| Some(topic_id?.partition_at(index))) {
        let Some(replica) = topic.world().leader_or_longest_replica(id) else {
            continue;
        };
        let mut lane = lane(card, id, replica, &readers, restored);
        // A fault of the partition itself outranks its readers' symptom.
        let storage_symptoms = symptoms
            .all_of_partition(id.index)
            .filter(|symptom| symptom.kind.area() != SymptomArea::Reading);
        lane.symptom = storage_symptoms
            .map(|symptom| symptom.severity)
            .find(|severity| *severity == Severity::Fault)
            .or(lane.symptom);
        stored_records += replica.log().records();
        lanes.push(lane);
    }

    let waiting: u64 = lanes.iter().map(|lane| lane.waiting).sum();
    if lanes.len() > card.max_rows {
        keep_the_worst(&mut lanes, card.max_rows);
    }
    for lane in &mut lanes {
        if let RowKind::Partition(index) = lane.of {
            lane.label = format!("P{index}");
        }
    }
    card.lanes(lanes);
    // A lesson highlights a partition by its index alone, which means one of the selected topic, in the east.
    if (topic.topic, card.node.region) == (card.sheet.focus.topic, Region::East) {
        for row in card.ports.rows.clone() {
            if let RowKind::Partition(index) = row.of {
                card.sheet.target(Target::Partition(index), row.rect);
            }
        }
    }

    // In a challenge, the note of a topic with producers names their key.
    let challenge = if topic.topic().producers > 0 {
        card.sheet.run.scenario().challenge.as_ref()
    } else {
        None
    };
    let note = match (challenge, topic.key_rule()) {
        _ if topic.topic().log.cleanup.compact => "topic, compacted".to_owned(),
        (None, _) => "topic".to_owned(),
        (Some(_), KeyRule::None) => "no key".to_owned(),
        (Some(challenge), KeyRule::Subject) => format!("key: {}", challenge.subject),
        (Some(challenge), KeyRule::Salt { .. } | KeyRule::TimeSalt { .. }) => {
            format!("key: {} + salt", challenge.subject)
        }
        (Some(challenge), KeyRule::Compound { part, .. }) => format!("key: {} + {part}", challenge.subject),
        (Some(challenge), KeyRule::PerSubject(_)) => format!("key: {} + suffix", challenge.subject),
    };
    let mut facts = vec![counted(count.into(), "partition"), counted(stored_records, "record")];
    let is_behind = !readers.is_empty() && waiting > TRANSIENT_BACKLOG;
    if is_behind {
        facts.push(format!("{} not read yet", grouped(waiting)));
    }
    card.frame(Heading {
        mark: own_mark(&symptoms),
        facts,
        ..Heading::new(&topic.topic().name, note, click(card))
    });
}

/// Returns the symptom to show on a topic's card. Records that wait to be sent are shown on the producers' card
/// instead, and lag on the group's.
fn own_mark(symptoms: &Symptoms) -> Option<SymptomMark> {
    let is_own = |symptom: &&Symptom| {
        !symptom.partitions.is_empty()
            && symptom.kind != SymptomKind::RecordsWait
            && symptom.kind.area() != SymptomArea::Reading
    };
    symptoms.iter().find(is_own).map(SymptomMark::from)
}

/// Draws all internal topics of a framework as one card with a single lane.
pub(super) fn draw_internal(card: &mut Card) {
    let topics: Vec<Focus> = card.node.internal_topics().collect();
    let logs = topics.iter().flat_map(|topic| topic.leaders_or_longest());
    let marks = topics.iter().filter_map(|topic| own_mark(&card.symptoms(*topic)));
    // The worst severity sorts first.
    let mark = marks.min_by_key(|mark| mark.severity);
    let longest = logs.map(Replica::log).max_by_key(|log| log.records());
    let lane = CardLane {
        symptom: mark.as_ref().map(|mark| mark.severity),
        ..CardLane::new(RowKind::Rest, String::new(), longest)
    };
    card.lanes(vec![lane]);
    let note = format!("of {}", card.focus.framework().unwrap_or_default());
    card.frame(Heading {
        short_title: Some("Internal"),
        mark,
        facts: topics.iter().map(|topic| topic.topic().name.clone()).collect(),
        ..Heading::new(counted(topics.len() as u64, "internal topic"), note, click(card))
    });
}

/// Returns the click action of a card, which opens the *Flow* view. The west region has no *Flow* view, so its cards
/// target the region instead.
pub(super) fn click(card: &Card) -> Click {
    match card.node.region {
        Region::East => Click::to(Destination::flow(card.focus)),
        west => Click::on(Target::System(SystemPart::Region(west), Some(ViewId::Regions))),
    }
}

/// Builds the lane of a partition, with a cursor for each reader. `restored` is the progress of a restore from this
/// topic as a changelog. It gets a cursor if the topic has no readers.
fn lane<'w>(
    card: &Card,
    id: PartitionId,
    replica: &'w Replica,
    readers: &[Reader],
    restored: Option<f64>,
) -> CardLane<'w> {
    let log = replica.log();
    let end = replica.high_watermark();
    let backlogs = readers
        .iter()
        .filter_map(|reader| Some((reader, reader.backlog(id.index, log)?)));
    let slowest = backlogs.clone().max_by_key(|(_, (_, waiting))| *waiting);
    let mut cursors: Vec<Offset> = backlogs.map(|(_, (next, _))| next.max(log.start()).min(end)).collect();
    if readers.is_empty()
        && let Some(share) = restored
    {
        cursors.push(Offset((share * end.0 as f64) as u64));
    }

    let waiting = slowest.map_or(0, |(_, (_, waiting))| waiting);
    let symptom = slowest.and_then(|(reader, _)| reader.symptoms.of_partition_in(id.index, SymptomArea::Reading));
    CardLane {
        cursors,
        waiting,
        per_s: card.traffic.written_per_s(id, card.sheet.now),
        symptom: symptom.map(|symptom| symptom.severity),
        ..CardLane::new(RowKind::Partition(id.index), String::new(), Some(log))
    }
}

/// Returns the lane of a retry topic or the DLQ, in which `waiting` records wait. It shows a partition that has some.
fn side_lane<'w>(card: &Card<'_, 'w>, role: ConsumerRole, of: RowKind, label: String, waiting: u64) -> CardLane<'w> {
    let logs = card.focus.retry_logs().logs(role).into_iter().rev();
    let shown = logs.max_by_key(|side| (side.waiting > 0, side.log.records() > 0));
    CardLane {
        cursors: Vec::from_iter(
            shown
                .map(|side| side.next)
                .filter(|next| role != ConsumerRole::DeadLetter || *next > 0),
        ),
        waiting,
        per_s: shown.map_or(0.0, |side| card.traffic.written_per_s(side.id, card.sheet.now)),
        ..CardLane::new(of, label, shown.map(|side| side.log))
    }
}

/// Keeps the `max_lanes` worst lanes. The last one represents all remaining lanes, and shows the backlog of the worst
/// of them.
fn keep_the_worst(lanes: &mut Vec<CardLane>, max_lanes: usize) {
    // Small backlogs come and go all the time, and must not reorder the lanes. So backlogs are compared by their
    // power of two, and all below 32 are equal.
    let backlog_class = |lane: &CardLane| lane.waiting.max(31).ilog2();
    // Faults sort first, then warnings, then the lanes without a symptom.
    sort_by_key(lanes, |lane| {
        (
            lane.symptom.is_none(),
            lane.symptom,
            std::cmp::Reverse(backlog_class(lane)),
        )
    });
    // The last lane stands for these, including itself. Its label is only their number, so the exact backlog can decide
    // which of them it shows.
    let others = lanes.len() + 1 - max_lanes;
    sort_by_key(&mut lanes[max_lanes - 1..], |lane| {
        (lane.symptom.is_none(), lane.symptom, std::cmp::Reverse(lane.waiting))
    });
    lanes.truncate(max_lanes);
    if let Some(last) = lanes.last_mut() {
        last.of = RowKind::Rest;
        last.label = if max_lanes > 1 {
            format!("+{others}")
        } else {
            String::new()
        };
    }
}

/// Draws the card of a group's retry topics, with a lane for each, labelled with its delay.
pub(super) fn draw_retries(card: &mut Card) {
    let tiers = card.focus.retries().tiers;
    let lane = |tier: &TierView| {
        let role = ConsumerRole::Retry(tier.tier);
        let row = RowKind::Tier(tier.tier);
        side_lane(card, role, row, time_down(tier.delay_us), tier.waiting)
    };
    let mut lanes: Vec<CardLane> = tiers.iter().map(lane).collect();
    if lanes.len() > card.max_rows {
        keep_the_worst(&mut lanes, card.max_rows);
    }
    card.lanes(lanes);
    // The name of the first retry topic ends in its number, so the title reads as a range, such as `1…3`.
    let name = card.focus.topic_for(ConsumerRole::Retry(1));
    let title = if tiers.len() > 1 {
        format!("{}…{}", name, tiers.len())
    } else {
        name
    };
    card.frame(Heading {
        short_title: Some("Retries"),
        facts: tiers
            .iter()
            .map(|tier| format!("{} in {}", counted(tier.waiting, "record"), tier.topic))
            .collect(),
        ..Heading::new(title, counted(tiers.len() as u64, "retry topic"), click(card))
    });
}

/// Draws the card of a group's dead-letter topic, with a warning if it has records.
pub(super) fn draw_dead_letters(card: &mut Card) {
    let retries = card.focus.retries();
    let lane = CardLane {
        symptom: (retries.dead > 0 && card.may_reveal_outcome()).then_some(Severity::Warning),
        ..side_lane(
            card,
            ConsumerRole::DeadLetter,
            RowKind::Rest,
            String::new(),
            retries.dead,
        )
    };
    card.lanes(vec![lane]);
    let title = card.focus.topic_for(ConsumerRole::DeadLetter);
    card.frame(Heading {
        short_title: Some("DLQ"),
        ..Heading::new(title, counted(retries.dead, "dead letter"), click(card))
    });
}
