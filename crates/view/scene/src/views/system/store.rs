//! Draws the state store of a counting application as a bar chart: one bar for each key, as high as its count.

use super::card::Card;
use partitura_draw::{Ink, PathData, Point, Rect, symbols};
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::{KeyId, NodeId, ShortMap};
use partitura_format::grouped;

/// The maximum number of keys that get a bar.
const COLUMNS: usize = 6;

/// Returns the expected count of each unsalted key. For a merge, this is the sum over the counting applications that it
/// reads from.
fn expected_counts(card: &Card) -> ShortMap<KeyId, u32> {
    let group = card.focus;
    let setup = card.focus.setup();
    let counters = match group.group().application.stream.operation {
        StreamOperation::Merge => setup.writers_of(group.topic).collect(),
        _ => vec![group.group],
    };
    let mut expected = ShortMap::new();
    for (subject, count) in counters.into_iter().flat_map(|of| card.traffic.expected_counts(of)) {
        *expected.or_default(subject) += count;
    }
    expected
}

/// Draws a bar for each key into `bounds`. A dashed outline marks the expected count, so missing records leave a gap
/// and duplicates rise above it. Returns a text description of each bar.
pub(super) fn draw(card: &mut Card, bounds: Rect) -> Vec<String> {
    let group = card.focus;
    let running_apps = || {
        group
            .own_apps()
            .filter(|(number, _)| group.is_alive(NodeId::Consumer(*number)))
    };
    // A subject is a key without its salt. Its bar sums all salted variants.
    let count_of = |subject: KeyId| {
        let counts = running_apps()
            .flat_map(|(_, app)| app.stores())
            .flat_map(|store| &store.counts);
        let is_variant = |key: KeyId| key == subject || group.dictionary().plain(key) == subject;
        let of_subject = counts.filter(|((_window, key), _)| is_variant(*key));
        of_subject.map(|(_, count)| u64::from(*count)).sum()
    };
    let expected = expected_counts(card).into_iter().take(COLUMNS);
    let columns: Vec<(KeyId, u64, u64)> = expected
        .map(|(subject, expected)| (subject, count_of(subject), expected.into()))
        .collect();

    // A small chart has no room for the names below its bars.
    let has_names = bounds.h >= 56.0 && bounds.w >= 120.0;
    let floor = bounds.bottom() - if has_names { 16.0 } else { 0.0 };
    let max_count = columns
        .iter()
        .map(|(_, count, expected)| *count.max(expected))
        .max()
        .unwrap_or(0) as f64;
    // The scale follows the highest bar, and leaves space for 6 more records and 12 pixels above it.
    let height_per_record = (floor - bounds.y - 12.0).max(0.0) / (max_count + 6.0);
    let pitch = bounds.w / columns.len().max(1) as f64;

    let mut descriptions = Vec::new();
    for (index, (subject, count, expected)) in columns.into_iter().enumerate() {
        // Each bar is centred in its column.
        let x = bounds.x + (index as f64 + 0.16) * pitch;
        let width = 0.68 * pitch;
        let bar_between = |from: u64, to: u64| {
            Rect::new(
                x,
                floor - to as f64 * height_per_record,
                width,
                (to - from) as f64 * height_per_record,
            )
        };
        let ink = Ink::without_letters(card.sheet.shown.palette.colour(subject));
        // Duplicates are hidden during a question, because they could be its answer.
        let excess = if card.may_reveal_outcome() {
            count.saturating_sub(expected)
        } else {
            0
        };
        card.shapes
            .push(ink.fill().rect(bar_between(0, count.min(expected)), 3.0));
        if count < expected {
            card.shapes
                .push(Ink::Soft.stroke(1.2).dashed().rect(bar_between(0, expected), 3.0));
        } else if excess > 0 {
            let extra = bar_between(expected, count);
            let line = PathData::lines(&[(x - 3.0, extra.bottom()), (x + width + 3.0, extra.bottom())]);
            card.shapes
                .extend([Ink::Bad.fill().rect(extra, 3.0), Ink::Text.stroke(1.5).path(line)]);
            card.shapes
                .extend(symbols::cross_symbol(Point::new(extra.right(), extra.y), 7.0, Ink::Bad));
        }

        let name = card.sheet.shown.palette.text(subject);
        if has_names {
            let label_centre = Point::new(x + width / 2.0, floor + 9.0);
            let long = card.small(label_centre, format!("{name} {}", grouped(count)));
            let short = card.small(label_centre, name);
            let label = if pitch >= 6.0 * card.sheet.font { long } else { short };
            card.shapes.push(Ink::Soft.text(label.middle().fit_parts(pitch - 2.0)));
        }
        let twice = if excess > 0 {
            format!(" ({} counted twice)", grouped(excess))
        } else {
            String::new()
        };
        descriptions.push(format!("{name} has {}{twice}", grouped(count)));
    }
    card.shapes.push(
        Ink::Edge
            .stroke(1.5)
            .path(PathData::lines(&[(bounds.x, floor), (bounds.right(), floor)])),
    );
    descriptions
}
