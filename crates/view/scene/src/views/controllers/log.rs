//! Draws the latest entries of the metadata log. All replicas show the same offsets, so a lagging replica has empty
//! slots.

use crate::drawing::Sheet;
use partitura_draw::symbols::crown_outline;
use partitura_draw::{Colour, Ink, Placement, Point, Rect, Route, Shape, Transit, around, text_at};
use partitura_engine::base::{MetadataOffset, Micros};
use partitura_engine::wire::{MetadataEntry, MetadataRecord};
use std::rc::Rc;

/// The range of metadata log offsets that all replicas show, and the tiles of their entries.
pub(super) struct MetadataLog<'r> {
    /// The log of the active controller, or else the longest one.
    pub(super) entries: &'r [MetadataEntry],
    /// The offset in the first slot.
    first_offset: usize,
    slots: usize,
    tiles: Vec<Shape>,
}

/// One replica of the metadata log, on a controller or a broker.
pub(super) struct ReplicaLog<'r> {
    /// Tells the replica from the others.
    pub(super) part: u32,
    pub(super) rect: Rect,
    pub(super) entries: &'r [MetadataEntry],
    /// Entries from this offset on are not known to be committed, and are hollow.
    pub(super) committed: MetadataOffset,
    /// The bounds of the replica that this one fetches from; `None` for the active controller, or if none is active.
    pub(super) source: Option<Rect>,
    pub(super) runs: bool,
}

/// How long a new entry is highlighted outside a lesson.
const FRESH_US: Micros = 10_000_000;

impl<'r> MetadataLog<'r> {
    /// Takes the last `slots` entries of the log of the active controller, or else of the longest log.
    pub(super) fn new(sheet: &Sheet<'r>, slots: usize) -> Self {
        let world = sheet.focus.world();
        let active = world.active_controller();
        let best = world
            .controllers()
            .max_by_key(|one| (Some(one.number()) == active, one.log_end()));
        let entries = best.map_or(&[][..], |controller| controller.metadata_log());
        Self {
            entries,
            first_offset: entries.len().saturating_sub(slots),
            slots,
            tiles: Vec::new(),
        }
    }

    /// Returns the elected controllers in the log, most recent first.
    pub(super) fn leaders(&self) -> impl Iterator<Item = u8> {
        self.entries.iter().rev().filter_map(|entry| match entry.record {
            MetadataRecord::LeaderChange { leader, .. } => Some(leader),
            _ => None,
        })
    }

    fn slot(&self, strip: Rect, index: usize) -> Rect {
        let pitch = strip.w / self.slots as f64;
        let x = strip.x + pitch * (index as f64 + 0.5);
        around(Point::new(x, strip.centre().y), pitch * 0.88, strip.h.min(pitch * 1.2))
    }

    /// Returns the empty slots of one replica of the metadata log. The tiles of its entries go into `self.tiles`, for
    /// [`MetadataLog::draw_entries`] to draw later, because a new one must pass in front of other cards.
    pub(super) fn shapes(&mut self, sheet: &Sheet, replica: &ReplicaLog) -> Vec<Shape> {
        let shown = replica.entries.iter().enumerate().skip(self.first_offset);
        for (index, (offset, entry)) in shown.take(self.slots).enumerate() {
            let slot = self.slot(replica.rect, index);
            // A new entry flies in from the same slot of the replica that is fetched from, or else from above.
            let above = Point::new(slot.centre().x, slot.y - slot.h);
            let from = replica.source.map_or(above, |source| self.slot(source, index).centre());
            // Older entries, and those of a replica that is down, are faded.
            let opacity = if replica.runs && is_fresh(sheet, entry) {
                1.0
            } else {
                0.4
            };
            let transit = Transit {
                route: Rc::new(Route::new([from, slot.centre()])),
                distance: from.distance(slot.centre()),
                is_departing: true,
            };
            let is_committed = (offset as MetadataOffset) < replica.committed;
            let shapes = tile(sheet, entry, slot, is_committed, opacity);
            self.tiles
                .push(Shape::group((replica.part, offset), Placement::Route(transit), shapes));
        }

        let empty = |index: usize| {
            Ink::Edge
                .stroke(1.0)
                .faded(0.5)
                .rect(self.slot(replica.rect, index), 3.0)
        };
        (0..self.slots).map(empty).collect()
    }

    pub(super) fn draw_entries(self, sheet: &mut Sheet) {
        sheet.layer("entries", self.tiles);
    }
}

/// Whether the entry was written during the current lesson step or, outside a lesson, within `FRESH_US`.
fn is_fresh(sheet: &Sheet, entry: &MetadataEntry) -> bool {
    let since_us = sheet.style.clip_start_us.unwrap_or(sheet.now.saturating_sub(FRESH_US));
    let cause = sheet.focus.world().trace().since(entry.cause.saturating_sub(1)).next();
    cause.is_some_and(|event| event.id == entry.cause && event.at >= since_us)
}

/// Returns the tile of a metadata entry, which is hollow until it is committed. The colour shows its epoch, and the
/// label what has changed.
fn tile(sheet: &Sheet, entry: &MetadataEntry, rect: Rect, is_committed: bool, opacity: f64) -> Vec<Shape> {
    /// The ranks of the colours that the epochs take in turn.
    const EPOCH_COLOURS: [usize; 3] = [4, 6, 7];
    let ink = Ink::Key(Colour::from_rank(
        EPOCH_COLOURS[entry.epoch as usize % EPOCH_COLOURS.len()],
    ));
    let (paint, label_ink) = if is_committed {
        (ink.fill().faded(opacity), Ink::OnKey)
    } else {
        (Ink::Paper.fill().edged(ink, 2.0), Ink::Text)
    };
    let label_ink = if opacity < 1.0 { Ink::Soft } else { label_ink };
    let mut shapes = vec![Ink::Paper.fill().record(rect), paint.record(rect)];

    let text = match &entry.record {
        // The election of a controller has a crown instead of a text.
        MetadataRecord::LeaderChange { .. } => {
            shapes.push(
                label_ink
                    .fill()
                    .path(crown_outline(rect.centre(), rect.w.min(rect.h) * 0.7)),
            );
            return shapes;
        }
        MetadataRecord::Partition { partition, .. } => format!("P{}", partition.index),
        MetadataRecord::RegisterBroker { broker, .. }
        | MetadataRecord::BrokerRegistrationChange { broker, .. }
        | MetadataRecord::UnregisterBroker { broker } => format!("B{}", sheet.shown.view.broker_ids.of(*broker)),
        MetadataRecord::Topic { .. } | MetadataRecord::RemoveTopic(_) => "T".to_owned(),
        MetadataRecord::ProducerIds { .. } => "id".to_owned(),
        _ => "set".to_owned(),
    };
    let font = (rect.h * 0.4).min(14.0).max(sheet.min_font);
    let label = text_at(rect.centre().x, rect.centre().y, font, text).strong().middle();
    if label.width() + 2.0 <= rect.w && rect.h >= font + 2.0 {
        shapes.push(label_ink.text(label));
    }
    shapes
}
