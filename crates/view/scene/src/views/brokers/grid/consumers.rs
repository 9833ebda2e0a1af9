//! The shown group, right of the rows: a card for each consumer that fits.

use super::{Cluster, descriptions};
use crate::drawing::{Click, ConsumerLook, Sheet};
use crate::target::Target;
use crate::views::brokers::consumer;
use crate::worst_first::{lag_step, sort_by_cached_key};
use partitura_draw::{Ink, Point, Rect, around, text_at};
use partitura_engine::observe::ConsumerView;
use partitura_format::counted;
use partitura_lesson::{Detail, ViewId};
use std::cmp::Reverse;

// The widths from which the column shows more.
const WIDTH_FOR_GROUP_NAME: f64 = 80.0;
const WIDE_COLUMN: f64 = 110.0;

const CARD_FILL: f64 = 0.86;
const NARROW_CARD_HEIGHT: f64 = 48.0;
const WIDE_CARD_HEIGHT: f64 = 68.0;

// The header's lines are placed at shares of its height.
const NAME_LINE: f64 = 0.32;
const NAME_FONT: f64 = 13.0;
const DETAIL_FONT: f64 = 11.0;
const STATE_LINE: f64 = 0.7;
const OTHER_GROUPS_LINE: f64 = 1.03;

/// The minimum vertical distance from one card to the next, in pixels.
const MIN_PITCH: f64 = 22.0;

/// A consumer with the bounds of its card. A card without a consumer represents all consumers that have no card of
/// their own.
pub(super) type ConsumerSlot<'v> = (Option<&'v ConsumerView>, Rect);

/// Lays out the cards of the consumers in the right column. If not all fit, the worst consumers get a card, in the
/// order of the rows that they own, and a last card without a consumer (`None`) stands for the rest.
pub(super) fn layout_cards<'v>(cluster: &Cluster<'v>) -> Vec<ConsumerSlot<'v>> {
    let grid = &cluster.grid;
    if !grid.parts.consumers {
        return Vec::new();
    }
    let height = grid.right.bottom() - grid.top - 0.5 * grid.gap();
    let first_row = |consumer: &ConsumerView| {
        let rows = consumer.owned.iter().filter_map(|owned| cluster.row(owned.partition));
        rows.map(|row| row.index).min()
    };

    let mut consumers: Vec<&ConsumerView> = cluster.view.consumers.iter().collect();
    // There is always space for one consumer, and for the card of the rest.
    let max_cards = ((height / MIN_PITCH) as usize).max(2);
    let has_rest = consumers.len() > max_cards;
    if has_rest {
        let has_symptom = |consumer: &ConsumerView| cluster.symptoms.of_consumer(consumer.node.number()).is_some();
        // A symptom counts most, then the rough size of the lag, and then owning a row that is drawn.
        sort_by_cached_key(&mut consumers, |consumer| {
            Reverse((
                has_symptom(consumer),
                lag_step(consumer::unprocessed(cluster.view, consumer)),
                first_row(consumer).is_some(),
            ))
        });
        consumers.truncate(max_cards - 1);
        sort_by_cached_key(&mut consumers, |consumer| first_row(consumer).unwrap_or(usize::MAX));
    }

    let cards: Vec<_> = consumers
        .into_iter()
        .map(Some)
        .chain(has_rest.then_some(None))
        .collect();
    let pitch = height / cards.len().max(1) as f64;
    let max_card_height = if grid.right.w < WIDE_COLUMN {
        NARROW_CARD_HEIGHT
    } else {
        WIDE_CARD_HEIGHT
    };
    let card_height = (CARD_FILL * pitch).min(max_card_height);
    let centre = |index: usize| Point::new(grid.right.centre().x, grid.top + pitch * (index as f64 + 0.5));
    cards
        .into_iter()
        .enumerate()
        .map(|(index, card)| (card, around(centre(index), grid.right.w, card_height)))
        .collect()
}

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, readers: &[ConsumerSlot]) {
    if !cluster.grid.parts.consumers {
        return;
    }
    draw_head(sheet, cluster, readers);

    for (consumer, rect) in readers {
        match consumer {
            Some(one) => consumer::draw(sheet, one, *rect),
            None => draw_rest(sheet, cluster.view.consumers.len() + 1 - readers.len(), *rect),
        }
    }
}

/// Draws the header of the consumers' column: the group's name, its state, and the lag of the other groups.
fn draw_head(sheet: &mut Sheet, cluster: &Cluster, readers: &[ConsumerSlot]) {
    let group = &cluster.view.group;
    let head = Rect {
        h: cluster.grid.header,
        ..cluster.grid.right
    };

    // `share` is the line's position, as a fraction of the header's height. Below, `a.or(b, width)` takes the label `a`
    // if it fits, and else `b`.
    let line = |share: f64, size: f64, text: &str| {
        text_at(head.x + 2.0, head.y + share * head.h, size.max(sheet.min_font), text)
    };
    let name = line(NAME_LINE, NAME_FONT, &format!("Group {}", group.id)).strong();
    let short_name: &str = if head.w < WIDTH_FOR_GROUP_NAME {
        "Group"
    } else {
        &group.id
    };
    let short_name = line(NAME_LINE, DETAIL_FONT, short_name).strong();
    let mut shapes = vec![Ink::Text.text(name.or(short_name, head.w))];

    let state = |text: &str| line(STATE_LINE, DETAIL_FONT, text);
    if readers.is_empty() {
        shapes.push(Ink::Soft.text(state("no consumer").or(state("empty"), head.w)));
    } else if sheet.style.details.has(Detail::Group)
        && let Some(generation) = descriptions::generation(group)
    {
        let whole = state(&format!("{generation} · {}", group.state));
        shapes.push(Ink::Soft.text(whole.or(state(&generation), head.w)));
    }
    if head.w >= WIDE_COLUMN
        && let Some(others) = descriptions::other_groups(cluster.view)
    {
        shapes.push(Ink::Soft.text(line(OTHER_GROUPS_LINE, DETAIL_FONT, &format!("+ {others}")).fit(head.w)));
    }

    sheet.layer("group", shapes);
    sheet.target(
        Target::Group,
        readers.iter().fold(head, |all, (_, rect)| all.union(rect)),
    );
    sheet.hotspot(
        "group".to_owned(),
        head,
        descriptions::of_group(cluster.view),
        Click::on(Target::Group),
    );
}

fn draw_rest(sheet: &mut Sheet, count: usize, rect: Rect) {
    sheet.consumer("consumer-rest", &ConsumerLook::several(format!("+{count}")), rect);
    let description = format!("Not drawn: {}.", counted(count as u64, "more consumer"));
    sheet.hotspot(
        "consumer-rest".to_owned(),
        rect,
        description,
        Click::to(ViewId::Groups.into()),
    );
}
