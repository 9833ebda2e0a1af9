//! Draws what a log has at each offset: a record, a transaction marker, or an empty slot.

use super::layout::PlacedLog;
use super::transactions::outcome_ink;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use crate::views::log::brackets::BracketOutcome;
use crate::views::log::strip::{ColumnContent, StripColumn};
use partitura_draw::{Course, Ink, RecordLook, Rect, Shape, Tile, draw_tiles, symbols, text_at};
use partitura_format::grouped;

/// Returns the tile for the record in the column at `index`, or `None` if the column has no record. It looks read once
/// every group has processed it.
pub(super) fn tile(sheet: &Sheet, log: &PlacedLog, index: usize, rect: Rect) -> Option<Tile> {
    let replica = log.replica;
    let column = &log.replica.strip.columns[index];
    let ColumnContent::Record { id, is_tombstone, .. } = &column.content else {
        return None;
    };
    let outcome = replica.outcomes[index];
    // The column at which the high watermark stands, if it holds records back.
    let [_last_stable, high_watermark] = replica.lines;
    let is_uncommitted = matches!(outcome, Some(BracketOutcome::Open | BracketOutcome::Decided))
        || high_watermark.is_some_and(|border| index >= border);
    let look = if *is_tombstone {
        RecordLook::Tombstone
    } else if outcome == Some(BracketOutcome::Aborted) {
        RecordLook::Void
    } else if is_uncommitted {
        RecordLook::Uncommitted
    } else if !replica.readers.is_empty() && replica.readers.iter().all(|reader| reader.got.contains(&index)) {
        RecordLook::Read
    } else {
        RecordLook::Plain
    };

    // A record can be in several topics and replicas, and twice in one log. The instance tells its tiles apart:
    // it has 3 bits of the topic, 5 of the broker, and 8 of the offset.
    let (partition, broker) = replica.id;
    let log_number = (partition.topic.0 % 8) << 5 | u16::from(broker.0 % 32);
    let instance = log_number << 8 | (column.offsets.start.0 % 256) as u16;
    let tile = sheet.tile(*id, instance, rect).with_look(look);
    Some(tile.quiet_if(replica.is_down))
}

/// Returns the texts that the tile of a column can have, the fullest first: the key with the value, its initials with
/// the value, the value, and the key. `None` if the column has no record.
pub(super) fn texts(sheet: &Sheet, column: &StripColumn) -> Option<[String; 4]> {
    let ColumnContent::Record { id, key, value, .. } = &column.content else {
        return None;
    };
    let (subject, _) = id;
    // A key whose tiles show no initials shows no name either.
    let name = if key.letters.is_empty() {
        ""
    } else {
        sheet.shown.palette.text(*subject)
    };
    Some(match value.as_deref() {
        // If there is only one thing to say, all four texts are the same.
        Some(value) if name.is_empty() || value == name => [value; 4].map(str::to_owned),
        Some(value) => [
            format!("{name}: {value}"),
            format!("{}: {value}", key.letters),
            value.to_owned(),
            name.to_owned(),
        ],
        None => [name; 4].map(str::to_owned),
    })
}

/// Returns the index of the fullest of the [`texts`] that fits on all records of the log. A mix of keys and values in one
/// row would not be understood.
fn fitting_text(sheet: &Sheet, log: &PlacedLog) -> Option<usize> {
    let columns = log.replica.strip.columns.iter().enumerate();
    let all = Vec::from_iter(columns.filter_map(|(index, column)| Some((texts(sheet, column)?, log.tile(index).w))));
    (0..4).find(|kind| {
        all.iter()
            .all(|(texts, width)| Tile::width_for(&texts[*kind], sheet.min_font) <= *width)
    })
}

/// Draws each column of `log` with its tooltip. A leader's new record flies in along the producers' ribbon.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    let replica = log.replica;
    let mut shapes = Vec::new();
    let mut still_tiles = Vec::new();
    // A log is busy if it has more records than the strip can show.
    let is_busy = replica
        .strip
        .columns
        .iter()
        .any(|column| column.content == ColumnContent::More);
    // All tiles use the same one of their `texts`: the fullest that fits on each.
    let text_kind = fitting_text(sheet, log);
    // A new record flies along this route, up to its own column.
    let mut route = Vec::from_iter(log.ribbon_courses(sheet).into_iter().flat_map(Course::points));
    route.push(log.next_slot().centre());

    // Columns without offsets are only padding.
    for (index, column) in replica
        .strip
        .columns
        .iter()
        .enumerate()
        .filter(|(_, column)| !column.offsets.is_empty())
    {
        let rect = log.tile(index);
        let centre = rect.centre();
        let radius = 0.42 * rect.w.min(rect.h).min(48.0);
        let offset = column.offsets.start;
        let fits_offset =
            |tile: &Tile| tile.has_two_lines() && Tile::width_for(&offset.to_string(), tile.min_font) <= rect.w;
        let mut tile = tile(sheet, log, index, rect);
        if let Some((kind, texts)) = text_kind.zip(texts(sheet, column)) {
            tile = tile.map(|tile| tile.with_text(&texts[kind]));
        }
        let tile = tile.map(|tile| {
            if fits_offset(&tile) {
                tile.numbered(offset.0)
            } else {
                tile
            }
        });

        match (&column.content, tile) {
            // The record is only in the remote store.
            _ if replica.strip.is_freed(index) && column.content != ColumnContent::More => {
                shapes.extend(empty_slot(sheet, column, rect));
            }
            // The records of a busy log move too often for the eye to follow.
            (_, Some(tile)) if is_busy && !tile.is_named() => still_tiles.push(tile),
            (_, Some(tile)) if replica.is_leader => {
                sheet.record(tile.along(route.iter().copied().take_while(|point| point.x <= centre.x)));
            }
            // A follower's copy appears in place, and leaves the record's name to the leader's tile.
            (_, Some(tile)) => sheet.record(tile.without_name().along(None)),
            (ColumnContent::Marker { commit: true }, _) => shapes.extend(symbols::tick_symbol(centre, radius)),
            (ColumnContent::Marker { .. }, _) => {
                shapes.extend(symbols::cross_symbol(
                    centre,
                    radius,
                    outcome_ink(sheet, BracketOutcome::Aborted),
                ));
            }
            (ColumnContent::More, _) => {
                shapes.push(Ink::Soft.text(text_at(centre.x, centre.y, sheet.font, "…").middle()));
            }
            _ => shapes.extend(empty_slot(sheet, column, rect)),
        }
        add_tooltip(sheet, log, index, rect);
    }
    shapes.extend(draw_tiles(still_tiles.iter()));
    sheet.layer(format!("records-{}", log.id), shapes);
    sheet.keep_clear(log.span(0..log.end(), log.tiles));
}

/// Draws the slot of removed records, with their offsets if they fit.
fn empty_slot(sheet: &Sheet, column: &StripColumn, rect: Rect) -> impl Iterator<Item = Shape> + use<> {
    let label = sheet
        .text(rect.centre().x, rect.centre().y, Ink::Soft, number(column))
        .middle();
    let label = Some(label).filter(|label| label.width() <= rect.w).map(Shape::Text);
    [symbols::empty_slots([rect], Ink::Edge)].into_iter().chain(label)
}

/// Returns the label of an empty slot: its offset, or a short range of deleted offsets.
fn number(column: &StripColumn) -> String {
    match (column.offsets.start, column.offsets.end - 1) {
        (first, last) if first == last => first.to_string(),
        (first, last) if last < 1_000 && column.content == ColumnContent::Deleted => format!("{first}–{last}"),
        _ => String::new(),
    }
}

/// Gives a column its tooltip, and lets a step mark it.
fn add_tooltip(sheet: &mut Sheet, log: &PlacedLog, column_index: usize, rect: Rect) {
    let replica = log.replica;
    let column = &log.replica.strip.columns[column_index];
    let (content, click) = match &column.content {
        ColumnContent::Record {
            id, text, is_tombstone, ..
        } => {
            let kind = if *is_tombstone {
                Some("tombstone")
            } else if replica.strip.is_freed(column_index) {
                Some("only in the remote store")
            } else {
                replica.outcomes[column_index].map(BracketOutcome::label)
            };
            // Only the records of real clients have a content to show.
            let click = if sheet.run.is_live() {
                Click::on(Target::Record(*id))
            } else {
                Click::NOTHING
            };
            (
                kind.map_or_else(|| text.clone(), |kind| format!("{text} ({kind})")),
                click,
            )
        }
        ColumnContent::Marker { commit: true } => ("commit marker".to_owned(), Click::NOTHING),
        ColumnContent::Marker { .. } => ("abort marker".to_owned(), Click::NOTHING),
        ColumnContent::Gap => ("removed by compaction".to_owned(), Click::NOTHING),
        ColumnContent::Deleted => ("deleted".to_owned(), Click::NOTHING),
        ColumnContent::More | ColumnContent::Nothing => ("not shown".to_owned(), Click::NOTHING),
    };
    let tooltip = match (column.offsets.start, column.offsets.end - 1) {
        (first, last) if first == last => format!("Offset {}, {content}", grouped(first.0)),
        (first, last) => format!("Offsets {} to {}, {content}", grouped(first.0), grouped(last.0)),
    };
    sheet.hotspot(format!("entry-{}-{column_index}", log.id), rect, tooltip, click);

    // A step can highlight offsets only in the replica that consumers read.
    if log.topic.is_shown && replica.is_read {
        let pointed = sheet.shown.pointed.clone();
        let (partition, _) = replica.id;
        let partition_index = partition.index;
        let is_here = |target: &Target| match target {
            Target::Offset(partition, offset) => *partition == partition_index && column.offsets.contains(offset),
            _ => false,
        };
        if pointed.is_marking {
            // A lesson's author is picking an element. The lowest third of the tile picks the offset, and the rest
            // picks the record.
            let offset_bounds = Rect::new(rect.x, rect.bottom() - rect.h / 3.0, rect.w, rect.h / 3.0);
            sheet.target(Target::Offset(partition_index, column.offsets.start), offset_bounds);
        }
        for target in pointed.targets.iter().copied().filter(is_here) {
            sheet.target(target, rect);
        }
    }
}
