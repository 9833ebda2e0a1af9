//! The cards of consumers: a group, a share group, and the consumers of a message broker other than Kafka.

use super::card::{Card, CardRow, Heading, RowKind};
use super::graph::{Part, real_outputs};
use super::layout::STORE;
use super::topics::click;
use crate::destination::Destination;
use crate::drawing::{Click, ConsumerLook};
use crate::process::ProcessStatus;
use crate::rates::utilization;
use crate::real_clients::{SHORT_NAME, client_name, member_names};
use crate::symptom_marks::{SymptomMark, severity_ink};
use crate::target::Target;
use partitura_draw::symbols::cross_symbol;
use partitura_draw::{Ink, Point, Rect};
use partitura_engine::apps::application::{StreamOperation, StreamRefusal};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::apps::systems::OtherConsumer;
use partitura_engine::base::{NodeId, System};
use partitura_engine::command::Region;
use partitura_engine::observe::{PartitionProgress, ShareGroupView, ShareMemberView};
use partitura_engine::sim::{Focus, Selection};
use partitura_format::{capitalised, counted, grouped};
use partitura_lesson::ViewId;
use partitura_run::derived::symptom::Severity;
use tiny_sort::stable::sort_by_key;

/// The backlog from which a consumer names it.
const MIN_BACKLOG: u64 = 5;

/// Draws the card of a consumer group, with its simulated and its real members. `shares_a_topic` says that other groups
/// read the same topic. The topic's card shows only the slowest reader's lag, so each consumer then shows its own.
pub(super) fn draw_group(card: &mut Card, shares_a_topic: bool) {
    let group = card.focus;
    let name = group.group().name();
    let application = &group.group().application;
    let symptoms = card.symptoms(group);
    let topics = group.setup().topics_of(group.group).into_iter();
    let progress = Vec::from_iter(topics.flat_map(|topic| group.world().on(topic, group.group).progress()));
    let view = card.sheet.shown.view.clone();

    let backlog_of = |number: u8| -> u64 {
        if !shares_a_topic {
            return 0;
        }
        let owned = progress.iter().filter(|progress| progress.owner == Some(number));
        owned.map(|progress| progress.waiting).sum()
    };

    let member = |(number, app): (u8, &ConsumerApp)| {
        let node = NodeId::Consumer(number);
        // The snapshot `view` covers only the shown cluster, which is that of the region East.
        let consumer_view = view
            .consumers
            .iter()
            .find(|consumer| consumer.node == node && card.node.region == Region::East);
        let status = consumer_view.map_or_else(|| ProcessStatus::of(node, &group), ProcessStatus::from_consumer);
        let is_restoring = app.restore_progress().is_some() && group.is_alive(node);
        let notes = match backlog_of(number) {
            _ if is_restoring => vec!["restores".to_owned()],
            waiting @ MIN_BACKLOG.. if status.runs() => vec![format!("lag {}", grouped(waiting))],
            _ => Vec::new(),
        };
        let has_partitions = app.consumer().owned().len() > 0;
        ConsumerLook {
            busy: utilization(group, number),
            shows_busy: true,
            severity: symptoms.of_node(node).map(|symptom| symptom.severity),
            notes,
            ..ConsumerLook::new(Some(node), status, has_partitions)
        }
    };
    let mut members: Vec<ConsumerLook> = group.own_apps().map(member).collect();
    for real in group.own_real_members() {
        let node = NodeId::Consumer(real.number);
        members.push(ConsumerLook {
            name: Some(client_name(&group, real.client_id, SHORT_NAME)),
            ..ConsumerLook::new(Some(node), ProcessStatus::Running, !real.partitions.is_empty())
        });
    }

    let count = members.len();
    let mut bounds = card.body;
    let mut facts = vec![
        counted(count as u64, "consumer"),
        // The group has only real clients, and no broker knows what those have processed.
        if group.is_group_of_real_clients() {
            format!(
                "committed lag {}",
                grouped(PartitionProgress::total_committed_lag(&progress))
            )
        } else {
            format!("{} processed", grouped(group.sink().applied))
        },
    ];
    if card.node.has_counts() && card.max_rows > 1 {
        // An application that counts by key also shows its state store. That and the members, at 40 pixels each, share
        // the body in proportion to their heights.
        let rows_height = 40.0 * count.clamp(1, card.max_rows) as f64;
        bounds.h *= rows_height / (rows_height + STORE);
        let top = bounds.bottom() + 6.0;
        facts.extend(super::store::draw(
            card,
            Rect::new(bounds.x, top, bounds.w, card.body.bottom() - top),
        ));
    }

    let is_down = count > 0 && members.iter().all(|member| member.status.is_gone());
    draw_members(card, members, bounds);
    // A lesson that highlights the group means the selected one, in the east.
    if card.node.region == Region::East && group.group == card.sheet.focus.group {
        card.sheet.target(Target::Group, card.ports.rect);
    }

    let real_member_names = member_names(group);
    let note = match application.stream.operation {
        // Real producers write to some topic on behalf of this group.
        _ if real_outputs(group).next().is_some() => "reads and writes",
        _ if let Some(names) = &real_member_names => names,
        StreamOperation::None => "group",
        StreamOperation::Repartition => "repartitions",
        StreamOperation::Count if application.stream.window_us > 0 => "counts in windows",
        StreamOperation::Count => "counts by key",
        StreamOperation::Merge => "merges counts",
        StreamOperation::Join => "joins",
        StreamOperation::Map => "stream step",
    };
    let mut mark = symptoms.of_group().map(SymptomMark::from);
    // During a lesson's question, the reason for a standstill could give the answer away.
    if mark.is_none() && card.may_reveal_outcome() {
        mark = standstill(group);
    }
    card.frame(Heading {
        mark,
        is_down,
        facts,
        ..Heading::new(name, note, click(card))
    });
}

/// Returns the symptom that stops an application although its group is healthy, if any.
fn standstill(group: Focus) -> Option<SymptomMark> {
    let (label, sentence) = if group.own_apps().any(|(_, app)| app.waits_for_schema()) {
        ("no schema", "It waits for the registry.")
    } else {
        match group.stream().refusal? {
            StreamRefusal::Join => ("join refused", "Its topics are not co-partitioned."),
            StreamRefusal::Changelog => ("topic refused", "Its changelog has the wrong number of partitions."),
            StreamRefusal::Repartition => (
                "topic refused",
                "Its repartition topic has the wrong number of partitions.",
            ),
        }
    };
    Some(SymptomMark {
        severity: Severity::Fault,
        label: label.to_owned(),
        sentence: sentence.to_owned(),
    })
}

/// Draws the card of a share group, with a row for each member.
pub(super) fn draw_share_group(card: &mut Card, group: &ShareGroupView) {
    let member = |member: &ShareMemberView| {
        let status = if member.closed {
            ProcessStatus::Closed
        } else {
            member.process.into()
        };
        ConsumerLook::new(Some(member.node), status, !member.partitions.is_empty())
    };
    draw_members(card, group.members.iter().map(member).collect(), card.body);
    let flow = Destination::Flow(Selection {
        topic: Some(card.focus.topic().name.clone()),
        group: Some(group.id.clone()),
    });
    card.frame(Heading {
        facts: vec![counted(group.members.len() as u64, "member")],
        ..Heading::new(&group.id, "share group", Click::to(flow))
    });
}

/// Draws the card of the consumers of `system`, a message broker other than Kafka.
pub(super) fn draw_other_consumers(card: &mut Card, system: System) {
    let Some(other) = card.focus.world().other_broker(system) else {
        return;
    };
    let member = |(number, consumer): (u8, &OtherConsumer)| {
        let status = if consumer.is_up() {
            ProcessStatus::Running
        } else {
            ProcessStatus::Crashed
        };
        // A consumer without partitions would be drawn as idle.
        let has_partitions = true;
        // The messages that the consumer has prefetched or is processing. Consumers are numbered from 1.
        let waiting = other.held_by(usize::from(number - 1));
        ConsumerLook {
            notes: Vec::from_iter((waiting >= MIN_BACKLOG).then(|| format!("holds {}", grouped(waiting)))),
            ..ConsumerLook::new(Some(NodeId::Consumer(number)), status, has_partitions)
        }
    };
    draw_members(card, (1..).zip(other.consumers()).map(member).collect(), card.body);
    let title = format!("Consumers of {}", capitalised(system.title()));
    let click = Click::to(ViewId::OtherBrokers.into());
    card.frame(Heading::new(
        title,
        format!("{} processed", grouped(other.metrics().processed())),
        click,
    ));
}

/// Draws a row for each member. If not all fit, those with the worst symptoms come first, and the last row represents
/// the rest.
fn draw_members(card: &mut Card, mut members: Vec<ConsumerLook>, bounds: Rect) {
    if card.max_rows == 1 && members.len() > 1 {
        return draw_as_discs(card, &members, bounds);
    }
    if members.len() > card.max_rows {
        // Faults sort first, then warnings, then the members without a symptom. Among equals, idle members come last.
        sort_by_key(&mut members, |member| {
            (member.severity.is_none(), member.severity, !member.has_partitions)
        });
        // The last row counts its own member, too.
        let others = members.len() + 1 - card.max_rows;
        members.truncate(card.max_rows);
        if let Some(last) = members.last_mut() {
            last.node = None;
            last.name = Some(format!("{others} consumers"));
            last.notes = Vec::new();
        }
    }

    let rects = Card::rows_in(bounds, members.len());
    for (member, rect) in members.into_iter().zip(rects) {
        let shapes = card.sheet.consumer_card(&member).shapes(rect);
        card.shapes.extend(shapes);
        // Other cards use the same consumer numbers. A lesson that highlights one means a group's member in the east.
        let is_of_group = matches!(card.node.part, Part::Group) && card.node.region == Region::East;
        if is_of_group && let Some(NodeId::Consumer(number)) = member.node {
            card.sheet.target(Target::Consumer(number), rect);
        }
        card.ports.rows.push(CardRow {
            of: member.node.map_or(RowKind::Rest, RowKind::Consumer),
            rect,
            tile_bounds: at_the_right(rect),
            strip: None,
        });
    }
}

/// Draws all members as small discs in a single row. A member with a symptom is drawn as a cross, and one that is
/// idle or not running as a dashed circle.
fn draw_as_discs(card: &mut Card, members: &[ConsumerLook], bounds: Rect) {
    let pitch = (bounds.w / members.len() as f64).min(bounds.h).min(26.0);
    for (index, look) in members.iter().enumerate() {
        let centre = Point::new(bounds.x + (index as f64 + 0.5) * pitch, bounds.centre().y);
        let radius = 0.38 * pitch;
        match look.severity {
            Some(severity) => card.shapes.extend(cross_symbol(centre, radius, severity_ink(severity))),
            None if look.status.runs() && look.has_partitions => {
                card.shapes.push(Ink::Ok.stroke(0.3 * radius).circle(centre, radius));
            }
            None => card.shapes.push(Ink::Faint.stroke(1.0).dashed().circle(centre, radius)),
        }
    }
    // Records flow to and from a card's rows. All discs share one.
    card.ports.rows.push(CardRow {
        of: RowKind::Rest,
        rect: bounds,
        tile_bounds: at_the_right(bounds),
        strip: None,
    });
}

/// Returns the bounds of a named record's tile, on the upper right corner of `row`, where it has no text.
fn at_the_right(row: Rect) -> Rect {
    let side = row.h.min(20.0);
    Rect::new(row.right() - 0.4 * side, row.y - 0.8 * side, 0.8 * side, side)
}
