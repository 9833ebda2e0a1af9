//! Draws a replica: its role, and its last records with their offsets. A replica that lags has empty slots.

use super::role::Role;
use super::rows::GridRow;
use super::{Cluster, descriptions, duplicate};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_draw::{Ink, Label, PathData, Point, RecordLook, Rect, Shape, Tile, draw_tiles, symbols, text_at};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::{PartitionView, RecordView, ReplicaView, TruncationView};
use partitura_format::{grouped, percent_rounded};
use partitura_lesson::Detail;
use partitura_run::projections::traffic::RecordId;
use tiny_sort::stable::sort_by_key;

const PADDING_SHARE: f64 = 0.05;
const MAX_PADDING: f64 = 12.0;
const SLOT_PITCH: f64 = 21.0;
const RADIUS_SHARE: f64 = 0.3;
const MAX_RADIUS: f64 = 9.0;
const FAULT_STROKE: f64 = 1.5;
const NOTE_WIDTH: f64 = 40.0;

// A flat cell.
const MIN_HEIGHT_FOR_HEADER: f64 = 34.0;
const FLAT_CROWN_SHARE: f64 = 0.25;
const MAX_FLAT_CROWN: f64 = 14.0;
const FLAT_SLOT_TOP_SHARE: f64 = 0.09;
const FLAT_SLOT_HEIGHT_SHARE: f64 = 0.82;
const FLAT_SLOT_DENSITY: f64 = 0.8;

// The header of a cell, with the crown and the labels.
const HEADER_HEIGHT_SHARE: f64 = 0.4;
const HEADER_WIDTH_SHARE: f64 = 0.27;
const MIN_HEADER: f64 = 14.0;
const MAX_HEADER: f64 = 62.0;
const CROWN_SHARE: f64 = 0.66;
const MIN_CROWN: f64 = 11.0;
const CROWN_CENTRE_SHARE: f64 = 0.54;
const FONT_SHARE: f64 = 0.32;
const MIN_FONT: f64 = 10.0;
const MAX_FONT: f64 = 16.0;

// The slots for records below the header.
const SLOT_SQUEEZE: f64 = 20.0;
const SLOT_HEIGHT_SHARE: f64 = 0.7;
const MAX_SLOT_ASPECT: f64 = 2.6;
const MIN_SLOT_HEIGHT: f64 = 14.0;
const SLOT_TOP_SHARE: f64 = 0.25;

// The bar for the length of the log.
const BAR_HEIGHT_SHARE: f64 = 0.18;
const MAX_BAR_HEIGHT: f64 = 10.0;
const BAR_MARGIN_SHARE: f64 = 0.16;
const TRACK_OPACITY: f64 = 0.25;
const PALE_OPACITY: f64 = 0.4;

/// How long a truncation is shown, in virtual time.
const FRESH_US: Micros = 5_000_000;
/// The smallest replica lag that is labelled, in records. A smaller lag is normal, because some records are always in
/// flight.
const FAR_BEHIND: u64 = 10;

/// The layout inside a replica's cell.
pub(super) struct CellLayout {
    rect: Rect,
    /// The centre and the width of the crown.
    pub(super) crown: (Point, f64),
    /// The font size of the labels beside the crown; `None` in a cell of only one line.
    font: Option<f64>,
    /// The bounds of the row of record tiles.
    pub(super) slots: Rect,
    count: usize,
}

impl CellLayout {
    pub(super) fn new(rect: Rect) -> Self {
        let pad = (rect.w * PADDING_SHARE).clamp(2.0, MAX_PADDING);
        let count = |width: f64| ((width / SLOT_PITCH) as usize).clamp(2, 6) / 2 * 2;

        // A flat cell has no header, so the crown sits beside the records.
        if rect.h < MIN_HEIGHT_FOR_HEADER {
            let crown = (FLAT_CROWN_SHARE * rect.w).min(MAX_FLAT_CROWN);
            let left = rect.x + pad + crown + 2.0;
            let slots = Rect::new(
                left,
                rect.y + FLAT_SLOT_TOP_SHARE * rect.h,
                rect.right() - pad - left,
                FLAT_SLOT_HEIGHT_SHARE * rect.h,
            );
            return Self {
                rect,
                crown: (Point::new(rect.x + pad + crown / 2.0, rect.centre().y), crown),
                font: None,
                slots,
                count: count(FLAT_SLOT_DENSITY * slots.w),
            };
        }

        let header = (rect.h * HEADER_HEIGHT_SHARE)
            .min(rect.w * HEADER_WIDTH_SHARE)
            .clamp(MIN_HEADER, MAX_HEADER);
        let width = rect.w - 2.0 * pad;
        let below = rect.h - header;
        let crown = (header * CROWN_SHARE).max(MIN_CROWN);
        let count = count(width + SLOT_SQUEEZE);
        let height = (below * SLOT_HEIGHT_SHARE)
            .min(MAX_SLOT_ASPECT * width / count as f64)
            .max(MIN_SLOT_HEIGHT);
        Self {
            rect,
            crown: (
                Point::new(rect.x + pad + crown / 2.0 + 2.0, rect.y + header * CROWN_CENTRE_SHARE),
                crown,
            ),
            font: Some((header * FONT_SHARE).clamp(MIN_FONT, MAX_FONT).floor()),
            slots: Rect::new(
                rect.x + pad,
                rect.y + header + (below - height) * SLOT_TOP_SHARE,
                width,
                height,
            ),
            count,
        }
    }

    /// Returns the layout with up to a third fewer tiles, so that the digits of `offset` fit on a tile.
    fn with_space_for(self, offset: u64) -> Self {
        let width = Tile::width_for(&offset.to_string());
        let fewest = self.count - self.count / 3;
        let mut faces = (fewest..=self.count).rev().map(|count| Self { count, ..self });
        faces
            .find(|face| face.slot(0).w >= width)
            .unwrap_or(Self { count: fewest, ..self })
    }

    /// Returns the x coordinate of the left border of the slot at `index`.
    fn border(&self, index: usize) -> f64 {
        self.slots.x + self.slots.w * index as f64 / self.count as f64
    }

    fn slot(&self, index: usize) -> Rect {
        let pitch = self.slots.w / self.count as f64;
        let gap = (pitch * 0.1).clamp(1.0, 3.0);
        Rect::new(self.border(index) + gap / 2.0, self.slots.y, pitch - gap, self.slots.h)
    }

    /// The height that is left below the tiles.
    fn below(&self) -> f64 {
        self.rect.bottom() - self.slots.bottom()
    }
}

/// The data for drawing one replica's cell.
struct Cell<'v> {
    replica: &'v ReplicaView,
    role: Role,
    face: CellLayout,
    /// The records that have a tile, the oldest first.
    shown: &'v [RecordView],
    /// How many records the replica is behind the one with the highest log end offset.
    behind: u64,
    /// Whether the replica's process is gone. Its records are then drawn pale.
    is_pale: bool,
}

/// Draws all replicas. Returns the partition, the broker and the bounds of the record tiles of each.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) -> Vec<(u16, BrokerId, Rect)> {
    let view = cluster.view;
    let mut slots = Vec::new();
    let mut records = Vec::new();
    for row in &cluster.rows {
        let longest = cluster.longest_end(row.partition);
        let mut replicas = Vec::from_iter(
            view.replicas
                .iter()
                .filter(|candidate| candidate.partition == row.partition.index),
        );
        // Draw the leader first, so that a record's name appears on the leader's tile.
        sort_by_key(&mut replicas, |candidate| {
            Some(candidate.broker) != row.partition.leader
        });

        for replica in replicas {
            let Some(column) = cluster.column(replica.broker) else {
                continue;
            };
            let broker = &view.brokers[column];
            let face = CellLayout::new(cluster.grid.cell(row.index, column)).with_space_for(longest);
            let behind = longest.saturating_sub(replica.log_end);
            // Records that the leader does not have take priority over empty slots.
            let diverged = replica
                .log_end
                .saturating_sub(replica.diverges_at)
                .min(face.count as u64) as usize;
            let filled = (face.count - behind.min(face.count as u64 / 2) as usize).max(diverged);

            let cell = Cell {
                replica,
                role: Role::of(replica, row.partition, broker, view),
                shown: &replica.last[replica.last.len().saturating_sub(filled)..],
                behind,
                is_pale: ProcessStatus::from(broker.process).is_gone(),
                face,
            };
            slots.push((replica.partition, replica.broker, cell.face.slots));
            cell.draw_frame(sheet, cluster, row);
            cell.draw_records(sheet, cluster, row, &mut records);
        }
    }

    // Named records that newer ones have pushed out of their cell get a label at its left end.
    for (id, label) in sheet.named.clone().into_iter().filter(|(id, _)| !records.contains(id)) {
        let row = sheet
            .world
            .partition_of_record(id.0, id.1)
            .and_then(|index| cluster.row(index));
        if let Some((cell, label)) = row.and_then(|row| cluster.cell(row, row.partition.leader?)).zip(label) {
            sheet.notes.push((Rect { w: NOTE_WIDTH, ..cell }, format!("← {label}")));
        }
    }
    slots
}

impl Cell<'_> {
    fn id(&self) -> String {
        format!("P{}-B{}", self.replica.partition, self.replica.broker.0)
    }

    fn truncation(&self, now: Micros) -> Option<&TruncationView> {
        self.replica
            .truncated
            .as_ref()
            .filter(|cut| now.saturating_sub(cut.at_us) < FRESH_US)
    }

    fn draw_frame(&self, sheet: &mut Sheet, cluster: &Cluster, row: &GridRow) {
        let rect = self.face.rect;
        let index = self.replica.partition;
        let broker = self.replica.broker;

        let mut shapes = symbols::lane(rect, None);
        let edge = match self.role {
            // The ISR has an outline already, and the crown marks its leader.
            Role::Leader if sheet.shown.details.has(Detail::Sync) => None,
            Role::Leader => Some(Ink::Crown.stroke(2.0)),
            Role::Absent | Role::Deposed => Some(Ink::Bad.stroke(FAULT_STROKE).dashed()),
            Role::Eligible | Role::OutOfSync => Some(Ink::Warn.stroke(FAULT_STROKE).dashed()),
            Role::InSync | Role::Fenced | Role::Offline => None,
        };
        shapes.extend(edge.map(|paint| paint.rect(rect, (RADIUS_SHARE * rect.h).min(MAX_RADIUS))));
        shapes.extend(
            self.face
                .font
                .into_iter()
                .flat_map(|size| self.labels(sheet, row, size))
                .map(Shape::Text),
        );
        sheet.layer(format!("cell-{}", self.id()), shapes);

        sheet.keep_clear(self.face.slots);
        sheet.target(Target::Replica(index, broker), rect);
        if self.role.has_crown() {
            sheet.target(Target::Leader(index), rect);
        }
        let click = Click::on(Target::Replica(index, broker));
        let description = descriptions::of_replica(cluster.view, row.partition, self.replica, self.role);
        sheet
            .hotspot(format!("cell-{}", self.id()), rect, description, click)
            .metrics = descriptions::offsets(row.partition, self.replica, self.behind);
    }

    /// Returns the cell's labels, as far as they fit: the role beside the crown, and on the right a truncation, the
    /// load, the leader epoch or the lag.
    fn labels(&self, sheet: &Sheet, row: &GridRow, size: f64) -> Vec<Label> {
        let face = &self.face;
        let role = self.role;
        let (crown, width) = self.face.crown;
        let is_eligible =
            matches!(role, Role::Fenced | Role::Offline) && row.partition.elr.contains(&self.replica.broker);
        let (word, ink, _) = if is_eligible { Role::Eligible } else { role }.row();
        let left = crown.x + width * 0.8;
        let right = face.slots.right() - 2.0;
        let name = |x: f64, text: &str| text_at(x, crown.y, size, text).ink(ink).strong_if(role.has_crown());
        // Without a crown, the role label may use the crown's space.
        let is_crowded = name(left, word).width() > right - left && !role.has_crown() && role != Role::Deposed;
        let left = if is_crowded { face.slots.x } else { left };
        let fitting = [word, word.split(' ').next().unwrap_or(word)].map(|word| name(left, word));
        let name = fitting.into_iter().find(|name| name.width() <= right - left + 3.0);
        let note = |ink, text: String| text_at(right, crown.y, (size - 3.0).max(10.0), text).ink(ink).end();
        let load = row
            .partition
            .heat_permille
            .filter(|_| role == Role::Leader && sheet.shown.details.has(Detail::Load));
        let taken = name.as_ref().map_or(left, |name| name.bounds().right());
        let note = match self.truncation(sheet.now) {
            Some(cut) => {
                let ink = if row.lost > 0 { Ink::Bad } else { Ink::Soft };
                Some(note(ink, format!("{} deleted", grouped(cut.records))).strong())
            }
            None if let Some(load) = load => {
                let ink = descriptions::load_ink(load);
                let share = percent_rounded(load.into());
                Some(note(ink, format!("load {share}")).or(note(ink, share), right - taken - 2.0))
            }
            None if role == Role::Leader && sheet.shown.details.has(Detail::Epoch) => {
                Some(note(Ink::Soft, format!("epoch {}", self.replica.leader_epoch)))
            }
            None => (self.behind >= FAR_BEHIND).then(|| note(Ink::Soft, format!("−{}", grouped(self.behind)))),
        };

        note.filter(|note| taken + 2.0 <= note.bounds().x)
            .into_iter()
            .chain(name)
            .collect()
    }

    /// Draws the replica's records and the markers on its log. `named` collects the highlighted records whose name is
    /// already drawn.
    fn draw_records(&self, sheet: &mut Sheet, cluster: &Cluster, row: &GridRow, named: &mut Vec<RecordId>) {
        let face = &self.face;
        let mut tiles = Vec::new();
        for (index, record) in self.shown.iter().enumerate() {
            let id = (record.subject, record.sequence);
            let tile = self.tile(sheet, row, record, face.slot(index));
            // In a lesson, a duplicate that the step is not about would distract.
            if self.role == Role::Leader && (tile.is_named() || !sheet.playback.is_lesson()) {
                duplicate::draw(
                    sheet,
                    cluster,
                    (self.replica.partition, record),
                    tile.rect,
                    face.below(),
                );
            }

            if !tile.is_named() {
                if sheet.shown.pointed.is_marking {
                    sheet.target(Target::Record(id), tile.rect);
                }
                tiles.push(tile);
            } else if named.contains(&id) {
                sheet.record(tile.without_name());
            } else {
                named.push(id);
                sheet.record(tile);
            }
        }

        let mut shapes = draw_tiles(tiles.iter());
        let empty = (self.shown.len()..face.count).map(|index| face.slot(index));
        if self.shown.len() < face.count {
            shapes.push(symbols::empty_slots(empty, Ink::Edge));
        }
        if sheet.shown.details.has(Detail::Acks) {
            shapes.extend(self.acknowledgements(row));
        }
        shapes.extend(self.watermark(sheet));
        if self.role == Role::Leader && cluster.grid.parts.consumers && sheet.shown.details.has(Detail::Commits) {
            shapes.extend(self.cursors(row.partition));
        }
        if cluster.grid.parts.lost {
            shapes.extend(self.length(row));
        }
        shapes.extend(self.fallen(sheet));
        sheet.layer(format!("records-{}", self.id()), shapes);
    }

    fn tile(&self, sheet: &Sheet, row: &GridRow, record: &RecordView, rect: Rect) -> Tile {
        let look = match record.offset {
            // The record is not lost if the new leader has acknowledged its retry.
            offset if offset >= self.replica.diverges_at && record.acknowledged && row.lost > 0 => RecordLook::Lost,
            offset if offset >= self.replica.diverges_at => RecordLook::Void,
            offset if row.duplicates.contains(&offset) => RecordLook::Again,
            // A dead broker has only the high watermark of its last checkpoint.
            offset if offset >= self.replica.high_watermark && !self.is_pale => RecordLook::Uncommitted,
            _ => RecordLook::Plain,
        };
        // A record can be in a log twice, so the tile's id includes the offset.
        let instance = u16::from(self.replica.broker.0) << 8 | (record.offset % 256) as u16;
        let tile = sheet
            .tile((record.subject, record.sequence), instance, rect)
            .with_look(look);
        let is_quiet = tile.is_quiet || self.is_pale;
        tile.quiet_if(is_quiet).numbered(record.offset)
    }

    /// Draws a tick below each acknowledged record, and a dot below the others. Empty unless the replica is or was the
    /// leader, because only a leader acknowledges.
    fn acknowledgements(&self, row: &GridRow) -> Vec<Shape> {
        let has_led =
            self.role.has_crown() || self.role == Role::Deposed || self.replica.diverges_at < self.replica.log_end;
        if !has_led || self.face.below() < 16.0 {
            return Vec::new();
        }
        let mut ticks = PathData::default();
        let mut dots = PathData::default();
        let y = self.face.slots.bottom() + 8.0;
        // The new leader has acknowledged the retry of a record that this replica will delete.
        let is_own = |(_, record): &(usize, &RecordView)| record.offset < self.replica.diverges_at || row.lost > 0;
        for (index, record) in self.shown.iter().enumerate().filter(is_own) {
            let x = self.face.slot(index).centre().x;
            match record.acknowledged {
                true => ticks.add_lines(&[(x - 4.0, y), (x - 1.0, y + 3.0), (x + 4.0, y - 3.0)]),
                false => dots.add_lines(&[(x, y), (x + 0.1, y)]),
            }
        }
        vec![Ink::Ok.stroke(1.8).path(ticks), Ink::Warn.stroke(4.0).path(dots)]
    }

    fn watermark(&self, sheet: &mut Sheet) -> Vec<Shape> {
        let face = &self.face;
        let counts = self.role == Role::Leader;
        let Some(first) = self.shown.first() else {
            return Vec::new();
        };
        let index = (self.replica.high_watermark.saturating_sub(first.offset) as usize).min(self.shown.len());
        let x = face.border(index);
        let ends = (face.slots.y - 2.0, face.slots.bottom() + 2.0);
        if self.role.has_crown() {
            let line = Rect::new(x - 4.0, ends.0, 8.0, ends.1 - ends.0);
            sheet.target(Target::HighWatermark(self.replica.partition), line);
        }
        if !sheet.shown.details.has(Detail::Watermark) {
            return Vec::new();
        }
        let name = text_at(0.0, face.slots.bottom() + 24.0, 11.0, "high watermark").middle();
        let half = name.width() / 2.0;
        let y = name.at.y;
        let has_name = counts && face.below() >= 34.0 && 2.0 * half <= face.slots.w;
        let name = has_name.then(|| name.at(x.clamp(face.slots.x + half, face.slots.right() - half), y));
        [symbols::watermark(x, ends, counts)]
            .into_iter()
            .chain(name.map(|name| Ink::Ok.text(name)))
            .collect()
    }

    /// Draws the group's committed offset and its consumer's position. An offset older than the visible tiles is drawn
    /// in front of the first tile.
    fn cursors(&self, partition: &PartitionView) -> Vec<Shape> {
        let slots = self.face.slots;
        let first = self.shown.first().map_or(0, |record| record.offset);
        let x = |offset: u64| {
            self.face
                .border((offset.saturating_sub(first) as usize).min(self.shown.len()))
        };
        let below = slots.bottom() + self.face.below().clamp(6.0, 10.0);
        let committed = partition
            .committed
            .map(|offset| symbols::commit_mark(x(offset), (slots.bottom(), below)));
        let position = partition
            .position
            .map(|offset| symbols::position_mark(x(offset), (slots.y, slots.y + 4.0), true));
        committed.into_iter().chain(position).flatten().collect()
    }

    /// Draws the length of the replica's log, relative to the longest replica. The part that the leader does not have
    /// is red if acknowledged records are lost.
    fn length(&self, row: &GridRow) -> Vec<Shape> {
        let replica = self.replica;
        let face = &self.face;
        let height = (face.below() * BAR_HEIGHT_SHARE).clamp(2.0, MAX_BAR_HEIGHT);
        let track = Rect::new(
            face.slots.x,
            face.rect.bottom() - height - face.below() * BAR_MARGIN_SHARE,
            face.slots.w,
            height,
        );

        let width = |records: u64| track.w * records as f64 / (replica.log_end + self.behind).max(1) as f64;
        let whole = width(replica.log_end);
        let diverged = replica.log_end.saturating_sub(replica.diverges_at);
        // A minimum width keeps a few diverged records visible among hundreds.
        let red = if diverged > 0 {
            width(diverged).max(height).min(whole)
        } else {
            0.0
        };
        let shared = Rect {
            w: whole - red,
            ..track
        };

        let mut shapes = vec![
            Ink::Edge.fill().faded(TRACK_OPACITY).rect(track, 2.0),
            Ink::Focus
                .fill()
                .faded(if self.is_pale { PALE_OPACITY } else { 1.0 })
                .rect(shared, 2.0),
        ];
        let ink = if row.lost > 0 { Ink::Bad } else { Ink::Edge };
        let tail = Rect::new(shared.right(), track.y, red, height);
        if diverged > 0 {
            shapes.push(ink.fill().rect(tail, 2.0));
        }
        shapes
    }

    /// Animates the records of a recent truncation falling out of the cell, once.
    fn fallen(&self, sheet: &mut Sheet) -> Vec<Shape> {
        let Some(cut) = self.truncation(sheet.now) else {
            return Vec::new();
        };
        let face = &self.face;
        let gone = sheet.arrival((self.id(), cut.at_us));
        let indices = face.count.saturating_sub(cut.first.len())..face.count;
        let tile = |index| {
            let slot = face.slot(index);
            Ink::Bad.fill().faded(1.0 - gone).record(Rect {
                y: slot.y + 54.0 * gone,
                ..slot
            })
        };
        indices.filter(|_| gone < 1.0).map(tile).collect()
    }
}
