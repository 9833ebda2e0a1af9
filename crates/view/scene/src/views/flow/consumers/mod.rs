//! The consumers: a card for each, and a line to it from each cursor that it owns.

mod lines;
mod members;

pub(super) use lines::{Line, draw_lines};

use super::Flow;
use super::layout::Layout;
use super::output::Output;
use super::partitions::Row;
use crate::drawing::{Click, ConsumerLook, Sheet, Slot};
use crate::target::Target;
use crate::worst_first::sort_by_cached_key;
use members::{Member, members};
use partitura_draw::symbols::{ConsumerStatus, Workers};
use partitura_draw::{Point, RecordLook, Rect, Shape};
use partitura_engine::base::NodeId;
use partitura_format::percent_rounded;
use partitura_lesson::ViewId;
use partitura_run::controls::stage::StageTab;

/// The most cards in a picture.
const MAX_CARDS: usize = 12;
/// The share of its row that a card takes.
const FILL: f64 = 0.88;
/// The most height of a card, in multiples of the font size. A narrow one in a close-up has two lines below its symbol.
const MAX_HEIGHT_EMS: f64 = 4.0;
const MAX_UPRIGHT_HEIGHT_EMS: f64 = 5.0;
/// The space for the buttons below a card, in pixels.
const BUTTONS_HEIGHT: f64 = 35.0;
const WORKERS_PADDING: f64 = 4.0;
/// Tells the records that workers have in hand from those in the log.
const IN_HAND: u16 = Row::INSTANCE + (1 << 14);

/// A consumer with the bounds of its card.
pub(super) struct Card {
    member: Member,
    pub(super) rect: Rect,
}

impl Card {
    /// The consumer; `None` for the card that all others share.
    pub(super) fn node(&self) -> Option<NodeId> {
        self.member.look.node
    }

    /// Whether the consumer belongs to the shown group.
    pub(super) fn is_of_shown_group(&self) -> bool {
        self.member.group == 0
    }

    /// Whether the consumer has that partition.
    pub(super) fn reads(&self, partition: u16) -> bool {
        self.member.partitions.contains(&partition)
    }

    /// Whether the consumer has no partition.
    pub(super) fn is_idle(&self) -> bool {
        self.member.partitions.is_empty()
    }

    /// The middle of the card's right edge.
    pub(super) fn exit(&self) -> Point {
        Point::new(self.rect.right(), self.rect.centre().y)
    }
}

/// Returns the most height of a card.
pub(super) fn max_height(sheet: &Sheet) -> f64 {
    MAX_HEIGHT_EMS * sheet.font
}

/// Lays out the cards. If not all fit, those that the lesson points at or that read a visible row get one.
pub(super) fn lay_out(sheet: &Sheet, flow: &Flow, layout: &Layout) -> Vec<Card> {
    let mut members = members(sheet, flow);
    let column = layout.cards;
    // If some partitions share an overview row, each row gets one card. Otherwise a card needs one line of text.
    let max_cards = match layout.overview {
        Some(_) => layout.rows.len() + 1,
        None => ((FILL * column.h / (sheet.font + 1.0)) as usize).clamp(2, MAX_CARDS),
    };
    if members.len() > max_cards {
        let first_row = |member: &Member| {
            layout
                .rows
                .iter()
                .position(|(index, _)| member.partitions.contains(index))
        };
        let is_pointed = |member: &Member| {
            let target = member.look.node.map(|node| Target::Consumer(node.number()));
            target.is_some_and(|target| sheet.shown.pointed.targets.contains(&target))
        };
        // Members that are pointed at or read a visible row come first, in the order of their rows. Among equals, those
        // with a symptom come first. `false` sorts before `true`.
        sort_by_cached_key(&mut members, |member| {
            let number = member.look.node.map(NodeId::number);
            let row = first_row(member);
            (
                !is_pointed(member) && row.is_none(),
                row.unwrap_or(usize::MAX),
                member.look.severity.is_none(),
                number,
            )
        });
        // With an overview row, a consumer that reads only partitions in it gets no card. It would sit beside a row
        // that it does not read.
        let is_shown =
            |member: &&Member| layout.overview.is_none() || first_row(member).is_some() || is_pointed(member);
        let shown_count = members.iter().take_while(is_shown).count();
        // One card is left for the summary.
        let rest = members.split_off(shown_count.clamp(1, max_cards - 1));
        members.push(summary(&rest));
    }

    // With one consumer for each row, the cards line up with the rows.
    let rows = Vec::from_iter(layout.rows.iter().map(|(_, row)| *row).chain(layout.overview));
    let pitch = column.h / members.len().max(1) as f64;
    let most_workers = members.iter().map(|member| member.workers.len()).max().unwrap_or(0);
    let usual_height = if flow.is_close_up && sheet.is_narrow() {
        MAX_UPRIGHT_HEIGHT_EMS * sheet.font
    } else {
        max_height(sheet)
    };
    let max_height = usual_height.max(most_workers as f64 * Workers::PITCH + 2.0 * WORKERS_PADDING);
    // On the tab *Consumers* the cards keep their places when the partitions move, and have their buttons below them.
    let has_buttons = sheet.style.stage_tab == Some(StageTab::Consumers);
    let is_aligned = members.len() == rows.len() && !has_buttons;
    let below = if has_buttons && pitch >= 2.0 * BUTTONS_HEIGHT {
        BUTTONS_HEIGHT
    } else {
        0.0
    };
    let card = |(index, member): (usize, Member)| {
        let (space, y) = if is_aligned {
            // The card is centred on the line to the row's only reader.
            (rows[index].all, rows[index].line_y(0, 1))
        } else {
            let space = Rect::new(0.0, column.y + pitch * index as f64, 0.0, pitch - below);
            (space, space.centre().y)
        };
        let height = (FILL * space.h).min(max_height).floor();
        let top = (y - height / 2.0).min(space.bottom() - 1.0 - height);

        let rect = Rect::new(column.x, top, column.w, height);
        Card { member, rect }
    };
    members.into_iter().enumerate().map(card).collect()
}

/// Returns one card for all consumers that have none of their own.
fn summary(rest: &[Member]) -> Member {
    let spare = rest
        .iter()
        .filter(|member| member.look.consumer_status() == ConsumerStatus::Spare)
        .count();
    let look = ConsumerLook {
        has_partitions: spare < rest.len(),
        notes: Vec::from_iter((spare > 0).then(|| format!("{spare} idle"))),
        // The worst severity is the smallest.
        severity: rest.iter().filter_map(|member| member.look.severity).min(),
        busy: rest.iter().filter_map(|member| member.look.busy).max_by(f64::total_cmp),
        ..ConsumerLook::several(format!("+{}", rest.len()))
    };
    Member {
        partitions: rest.iter().flat_map(|member| &member.partitions).copied().collect(),
        // The summary counts towards the first group of the picture.
        ..Member::new(look, 0)
    }
}

/// Draws the consumers' cards, and makes them clickable. `output`, the column that shows the result of their work, can
/// replace a card's note with its own.
pub(super) fn draw_cards(sheet: &mut Sheet, flow: &Flow, cards: &[Card], output: Option<&Output>) {
    for Card { member, rect } in cards {
        let mut look = member.look.clone();
        // A recent sample replaces the exact value, so that the text does not flicker.
        look.busy = look.busy.map(|busy| sheet.steady(("busy", look.node), busy));
        if let Some(notes) = look.node.zip(output).and_then(|(node, output)| output.notes_of(node)) {
            look.notes = notes;
        }

        let mut card = sheet.consumer_card(&look);
        card.symbol.timeout = member.timeout;
        let shapes = if member.workers.is_empty() {
            card.shapes(*rect)
        } else {
            [
                card.frame(*rect),
                draw_workers(sheet, flow, member, *rect, card.dial(*rect)),
            ]
            .concat()
        };

        // A card is a consumer, a member of a share group, or the summary of all that have no card.
        let (id, click) = match look.node {
            Some(NodeId::Consumer(number)) => (format!("consumer-{number}"), Click::on(Target::Consumer(number))),
            Some(node) => (format!("member-{}", node.number()), Click::NOTHING),
            None => ("consumer-rest".to_owned(), Click::to(ViewId::Groups.into())),
        };
        sheet.layer(&id, shapes);
        sheet.keep_clear(*rect);
        if let Some(target) = click.target {
            sheet.target(target, *rect);
        }
        let description = describe(&card.name, member, &look);
        sheet.hotspot(id, *rect, description, click).value = card.symbol.busy.map(|busy| (100.0 * busy).round() as u64);
    }

    if sheet.style.stage_tab == Some(StageTab::Consumers) {
        add_slots(sheet, cards);
    }

    // A step can highlight the group as a whole.
    let of_shown_group = cards
        .iter()
        .filter(|card| card.is_of_shown_group())
        .map(|card| card.rect);
    if let Some(bounds) = of_shown_group.reduce(|bounds, card| bounds.union(&card)) {
        sheet.target(Target::Group, bounds);
        if flow.share_group.is_some() {
            sheet.drawing.targets.push(("share groups".to_owned(), bounds));
        }
    }
}

/// Keeps a place for the buttons of each of the shown group's consumers, below its card, if there is space.
fn add_slots(sheet: &mut Sheet, cards: &[Card]) {
    const GAP: f64 = 3.0;
    const MIN_WIDTH: f64 = 50.0;
    for card in cards.iter().filter(|card| card.is_of_shown_group()) {
        let width = card.rect.w.max(MIN_WIDTH);
        let rect = Rect::new(
            card.rect.centre().x - width / 2.0,
            card.rect.bottom() + GAP,
            width,
            BUTTONS_HEIGHT - GAP,
        );
        let has_space = rect.bottom() <= sheet.size.1 && cards.iter().all(|other| !other.rect.overlaps(&rect));
        if has_space && let Some(NodeId::Consumer(number)) = card.node() {
            sheet.slot(Slot::Consumer(number), rect);
        }
    }
}

/// Draws the workers right of the consumer's symbol, each with the record that it processes. `dial` is the centre and
/// the radius of that symbol.
fn draw_workers(sheet: &mut Sheet, flow: &Flow, member: &Member, card: Rect, dial: (Point, f64)) -> Vec<Shape> {
    let (centre, radius) = dial;
    let from = Point::new(centre.x + radius + 2.0, centre.y);
    let bounds = Rect::new(from.x, card.y, card.right() - from.x, card.h).inset(WORKERS_PADDING);
    let workers = Workers::new(bounds, member.workers.len());
    for (index, task) in member.workers.iter().enumerate() {
        let Some(task) = task else { continue };
        let look = if task.has_failed {
            RecordLook::Failed
        } else {
            RecordLook::Plain
        };
        // `IN_HAND` gives the tile another id than that of the same record in the log. It comes from the symbol.
        let tile = sheet.keyed_tile(
            (task.subject, task.sequence),
            IN_HAND,
            workers.slot(index),
            flow.names_keys,
        );
        sheet.record_once(tile.with_look(look).without_name().along([centre]));
    }
    workers.shapes(from, |worker| member.workers[worker].is_some())
}

/// Returns the tooltip of a card, such as `consumer 1: has P0, P1, 40 % busy`.
fn describe(name: &str, member: &Member, look: &ConsumerLook) -> String {
    const MAX_LISTED: usize = 8;
    // The utilization is added below, so the note must not repeat it.
    let without_busy = ConsumerLook {
        busy: None,
        ..look.clone()
    };
    // The first note is the longest variant. The font size does not affect it.
    let mut parts = Vec::from_iter(without_busy.card(0.0).notes.into_iter().take(1));
    let partitions = Vec::from_iter(member.partitions.iter().map(|index| format!("P{index}")));
    parts.extend(match partitions.len() {
        0 => None,
        1..=MAX_LISTED => Some(format!("has {}", partitions.join(", "))),
        count => Some(format!("has {count} partitions")),
    });
    let busy_per_mille = look.busy.map(|busy| (1_000.0 * busy) as u64);
    parts.extend(busy_per_mille.map(|per_mille| percent_rounded(per_mille) + " busy"));
    if !member.workers.is_empty() {
        let at_work = member.workers.iter().flatten().count();
        parts.push(format!("{at_work} of {} workers have a record", member.workers.len()));
    }
    format!("{name}: {}", parts.join(", "))
}
