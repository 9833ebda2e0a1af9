//! The logs of the replicas, and the marks on them: the high watermark, the acknowledgements, and a dropped duplicate.

use super::Stack;
use crate::drawing::{CaptionStyle, Sheet};
use crate::palette::record_of;
use crate::views::brokers::replica::Replica;
use crate::views::brokers::role::Role;
use partitura_draw::symbols::{commit_mark, cursor, tick_symbol, watermark};
use partitura_draw::{Ink, Placement, Point, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::Offset;
use partitura_lesson::Detail;

/// How long a dropped duplicate is shown, in wall-clock time.
const DUPLICATE_MS: f64 = 4_000.0;
/// The instance of its tile.
const DUPLICATE: u16 = u16::MAX;

/// Draws each replica's log. Consumers read the leader's, so only that has their cursor and committed offset.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack) {
    let row = &stack.row;
    for (replica, strip) in &stack.replicas {
        let is_leader = replica.role.has_crown();
        let read_up_to = if is_leader { stack.cursor } else { None };
        let free_slot = replica.draw_log(sheet, row, strip, read_up_to);
        replica.add_hotspot(sheet, row, strip.rect);

        // A note on a truncation or a lag goes into the empty end of the strip, or else below it. The first variant
        // that covers nothing is drawn.
        if let Some((ink, texts)) = replica.note(sheet, row) {
            let (x, y) = (free_slot.right().midpoint(strip.rect.right()), free_slot.centre().y);
            let inside = texts.iter().map(|text| sheet.text(x, y, ink, text).strong().middle());
            let inside = inside.filter(|label| label.width() <= strip.rect.right() - free_slot.right());
            let below_y = strip.rect.bottom() + 0.65 * sheet.font;
            let below = sheet.text(free_slot.right(), below_y, ink, &texts[0]);
            let variants = Vec::from_iter(inside.chain([below.strong().end()]));
            sheet.caption(CaptionStyle::Patched, variants);
        }

        // The marks on the log: acknowledgements, and on the leader also the group's offsets and the high watermark.
        let mut shapes = acknowledgements(sheet, stack, replica, strip);
        if is_leader {
            if let Some(position) = stack.cursor {
                if sheet.style.details.has(Detail::Commits)
                    && let Some(committed) = row.partition.progress.committed
                    && strip.shows(committed.0)
                {
                    shapes.extend(commit_mark(strip.border(committed.0), strip.rect));
                }
                shapes.push(cursor(strip.border(position.0), strip.rect, Ink::Text));
            }
            draw_watermark(sheet, stack, replica, strip);
            draw_duplicate(sheet, stack, strip, free_slot);
        }
        sheet.layer(format!("marks-{}", replica.id()), shapes);
    }
}

/// Draws a tick on each acknowledged record, and a dot on the others. Empty unless the replica is or was the leader,
/// because only a leader acknowledges.
fn acknowledgements(sheet: &Sheet, stack: &Stack, replica: &Replica, strip: &Strip) -> Vec<Shape> {
    let view = replica.view;
    // A log that diverges from the leader's is taken for that of a former leader.
    let has_led = replica.role.has_crown() || replica.role == Role::Deposed || view.diverges_at < view.log_end;
    let shows_acks = sheet
        .style
        .details
        .chosen()
        .is_some_and(|details| details.has(Detail::Acks));
    if !shows_acks || !has_led || !strip.has_cells() {
        return Vec::new();
    }

    // A record that this replica will truncate also counts as acknowledged once the new leader has acknowledged its
    // retry. A tick on it would suggest a loss, so such records get marks only if some are really lost.
    let end = if stack.row.lost > 0 {
        view.log_end
    } else {
        view.log_end.min(view.diverges_at)
    };
    let radius = (0.2 * strip.pitch.cell.min(strip.rect.h))
        .clamp(3.5, 8.0)
        .min(0.45 * strip.pitch.record);
    let mut shapes = Vec::new();
    for (offset, cell) in strip.visible_records().filter(|(offset, _)| end > *offset) {
        let centre = Point::new(cell.centre().x, strip.rect.bottom() + 0.3 * radius);
        let mark = match replica.is_acknowledged(sheet, &stack.row, Offset(offset)) {
            true => tick_symbol(centre, radius).to_vec(),
            false => vec![Ink::Paper.fill().edged(Ink::Warn, 1.5).circle(centre, 0.75 * radius)],
        };
        shapes.push(Shape::group(offset, Placement::Layout, mark));
    }
    shapes
}

/// Draws the leader's high watermark across all replicas, with its name in a gap between two of them.
fn draw_watermark(sheet: &mut Sheet, stack: &Stack, leader: &Replica, strip: &Strip) -> Option<()> {
    let x = leader.watermark(sheet, strip)?;
    let strips = stack
        .replicas
        .iter()
        .map(|(_, strip)| strip.rect)
        .reduce(|all, rect| all.union(&rect))?;
    let is_on_leader = true;
    let line = watermark(x, (strips.y - 3.0, strips.bottom() + 3.0), is_on_leader);
    sheet.front.push(line);

    // The caption may go into the gap above any follower's row (its shelf), or below the last strip, on either side of
    // the line.
    let shelves = stack
        .layout
        .shelves
        .iter()
        .filter(|shelf| shelf.broker.id != leader.broker.id);
    let gaps = shelves
        .map(|shelf| stack.layout.ribbon_y(shelf) + 1.0)
        .filter(|y| *y > strips.y);
    let labels = gaps.chain([strips.bottom() + sheet.font]).flat_map(|y| {
        let label = |x: f64| sheet.text(x, y, Ink::Ok, "high watermark").strong();
        [label(x - 6.0).end(), label(x + 6.0)]
    });
    let labels = Vec::from_iter(labels.filter(|label| label.bounds().x >= stack.layout.shelves[0].frame.x));
    sheet.caption(CaptionStyle::Patched, labels);
    Some(())
}

/// Draws a retried record that the leader already has. It gets as far as the free `slot`, and is dropped there.
fn draw_duplicate(sheet: &mut Sheet, stack: &Stack, strip: &Strip, slot: Rect) -> Option<()> {
    let dropped = sheet.run.projections().dropped_duplicate?;
    if dropped.partition != stack.row.partition.index || sheet.age_ms(dropped.at_us) > DUPLICATE_MS {
        return None;
    }

    // In a lesson, a duplicate that the step is not about would distract.
    let record = sheet.focus.record_at(dropped.partition, dropped.offset)?;
    let id = (record.subject, record.sequence);
    let is_named = sheet
        .drawing
        .tiles
        .iter()
        .any(|tile| tile.is_named() && record_of(tile) == Some(id));
    if sheet.style.is_simplified && !is_named {
        return None;
    }

    // `DUPLICATE` gives the tile another id than that of the original. It enters from the top of the strip.
    let shows_key = true;
    let tile = sheet.keyed_tile(id, DUPLICATE, slot, shows_key);
    let tile = tile.with_look(RecordLook::Void);
    sheet.record(
        tile.named("duplicate, dropped".to_owned())
            .along([Point::new(slot.centre().x, strip.rect.y)]),
    );
    sheet.say(format!("The leader drops a duplicate of offset {}.", dropped.offset));
    Some(())
}
