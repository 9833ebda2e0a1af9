//! Draws a replica: its role, and its last records with their offsets. A replica that lags has empty slots.

use super::cell_layout::{CellLayout, MIN_FONT};
use super::role::Role;
use super::rows::GridRow;
use super::{Cluster, descriptions, duplicate};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_draw::{Ink, Label, PathData, RecordLook, Rect, Shape, Tile, draw_tiles, symbols, text_at};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::{PartitionView, RecordView, ReplicaView, TruncationView};
use partitura_format::{grouped, percent_rounded};
use partitura_lesson::Detail;
use partitura_run::projections::traffic::RecordId;
use tiny_sort::stable::sort_by_key;

const RADIUS_SHARE: f64 = 0.3;
const MAX_RADIUS: f64 = 9.0;
const FAULT_STROKE: f64 = 1.5;
const NOTE_WIDTH: f64 = 40.0;
const FALL_DISTANCE: f64 = 54.0;

// The labels beside the crown.
const ROLE_INDENT_SHARE: f64 = 0.8;
const ROLE_OVERFLOW: f64 = 3.0;
const NOTE_FONT_STEP: f64 = 3.0;

// The marks below the slots.
const HEIGHT_FOR_ACKS: f64 = 16.0;
const ACK_DROP: f64 = 8.0;
const TICK: [(f64, f64); 3] = [(-4.0, 0.0), (-1.0, 3.0), (4.0, -3.0)];
const DOT_LENGTH: f64 = 0.1;
const WATERMARK_TARGET_WIDTH: f64 = 8.0;
const HEIGHT_FOR_WATERMARK_LABEL: f64 = 34.0;
const WATERMARK_LABEL_DROP: f64 = 24.0;
const WATERMARK_FONT: f64 = 11.0;
const MIN_COMMIT_MARK_HEIGHT: f64 = 6.0;
const MAX_COMMIT_MARK_HEIGHT: f64 = 10.0;
const POSITION_MARK_HEIGHT: f64 = 4.0;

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

/// The data for drawing one replica's cell.
struct Cell<'v> {
    replica: &'v ReplicaView,
    role: Role,
    layout: CellLayout,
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
            let layout = CellLayout::new(cluster.grid.cell(row.index, column)).with_space_for(longest);
            let behind = longest.saturating_sub(replica.log_end);
            // Records that the leader does not have take priority over empty slots.
            let diverged = replica
                .log_end
                .saturating_sub(replica.diverges_at)
                .min(layout.count as u64) as usize;
            let filled = (layout.count - behind.min(layout.count as u64 / 2) as usize).max(diverged);

            let cell = Cell {
                replica,
                role: Role::of(replica, row.partition, broker, view),
                shown: &replica.last[replica.last.len().saturating_sub(filled)..],
                behind,
                is_pale: ProcessStatus::from(broker.process).is_gone(),
                layout,
            };
            slots.push((replica.partition, replica.broker, cell.layout.slots));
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
        let rect = self.layout.rect;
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
            self.layout
                .font
                .into_iter()
                .flat_map(|size| self.labels(sheet, row, size))
                .map(Shape::Text),
        );
        sheet.layer(format!("cell-{}", self.id()), shapes);

        sheet.keep_clear(self.layout.slots);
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

    /// Returns the cell's labels, as far as they fit: a note on the right, and the role beside the crown.
    fn labels(&self, sheet: &Sheet, row: &GridRow, font: f64) -> Vec<Label> {
        let (crown, crown_width) = self.layout.crown;
        let right = self.layout.slots.right() - 2.0;
        let is_eligible =
            matches!(self.role, Role::Fenced | Role::Offline) && row.partition.elr.contains(&self.replica.broker);
        let (role_text, ink, _) = if is_eligible { Role::Eligible } else { self.role }.row();
        let label = |x: f64, text: &str| {
            text_at(x, crown.y, font, text)
                .ink(ink)
                .strong_if(self.role.has_crown())
        };

        // A role that is too long uses the crown's space if there is no crown, and else only its first word.
        let mut left = crown.x + crown_width * ROLE_INDENT_SHARE;
        if label(left, role_text).width() > right - left && !self.role.has_crown() && self.role != Role::Deposed {
            left = self.layout.slots.x;
        }
        let first_word = role_text.split(' ').next().unwrap_or(role_text);
        let candidates = [label(left, role_text), label(left, first_word)];
        let role = candidates
            .into_iter()
            .find(|label| label.width() <= right - left + ROLE_OVERFLOW);

        let role_right = role.as_ref().map_or(left, |role| role.bounds().right());
        let blank = text_at(right, crown.y, (font - NOTE_FONT_STEP).max(MIN_FONT), "").end();
        let note = self.note(sheet, row, &blank, right - role_right - 2.0);
        let note = note.filter(|note| role_right + 2.0 <= note.bounds().x);
        note.into_iter().chain(role).collect()
    }

    /// Returns the most important of these, in the style of `blank`: a truncation, the load, the leader epoch, the lag.
    fn note(&self, sheet: &Sheet, row: &GridRow, blank: &Label, space: f64) -> Option<Label> {
        let note = |ink, text: String| blank.clone().text(text).ink(ink);
        let leader_shows = |detail| self.role == Role::Leader && sheet.shown.details.has(detail);
        if let Some(cut) = self.truncation(sheet.now) {
            let ink = if row.lost > 0 { Ink::Bad } else { Ink::Soft };
            Some(note(ink, format!("{} deleted", grouped(cut.records))).strong())
        } else if leader_shows(Detail::Load)
            && let Some(load) = row.partition.heat_permille
        {
            let ink = descriptions::load_ink(load);
            let percent = percent_rounded(load.into());
            Some(note(ink, format!("load {percent}")).or(note(ink, percent), space))
        } else if leader_shows(Detail::Epoch) {
            Some(note(Ink::Soft, format!("epoch {}", self.replica.leader_epoch)))
        } else if self.behind >= FAR_BEHIND {
            Some(note(Ink::Soft, format!("−{}", grouped(self.behind))))
        } else {
            None
        }
    }

    /// Draws the replica's records and the markers on its log. `named` collects the highlighted records whose name is
    /// already drawn.
    fn draw_records(&self, sheet: &mut Sheet, cluster: &Cluster, row: &GridRow, named: &mut Vec<RecordId>) {
        let layout = &self.layout;
        let mut tiles = Vec::new();
        for (index, record) in self.shown.iter().enumerate() {
            let id = (record.subject, record.sequence);
            let tile = self.tile(sheet, row, record, layout.slot(index));
            // In a lesson, a duplicate that the step is not about would distract.
            if self.role == Role::Leader && (tile.is_named() || !sheet.playback.is_lesson()) {
                duplicate::draw(
                    sheet,
                    cluster,
                    (self.replica.partition, record),
                    tile.rect,
                    layout.below(),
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
        let empty = (self.shown.len()..layout.count).map(|index| layout.slot(index));
        if self.shown.len() < layout.count {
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
        if !has_led || self.layout.below() < HEIGHT_FOR_ACKS {
            return Vec::new();
        }
        let mut ticks = PathData::default();
        let mut dots = PathData::default();
        let y = self.layout.slots.bottom() + ACK_DROP;
        // The new leader has acknowledged the retry of a record that this replica will delete.
        let is_own = |(_, record): &(usize, &RecordView)| record.offset < self.replica.diverges_at || row.lost > 0;
        for (index, record) in self.shown.iter().enumerate().filter(is_own) {
            let x = self.layout.slot(index).centre().x;
            if record.acknowledged {
                ticks.add_lines(&TICK.map(|(dx, dy)| (x + dx, y + dy)));
            } else {
                dots.add_lines(&[(x, y), (x + DOT_LENGTH, y)]);
            }
        }
        vec![Ink::Ok.stroke(1.8).path(ticks), Ink::Warn.stroke(4.0).path(dots)]
    }

    /// Draws the high watermark as a line between two tiles. Only the leader's has a label.
    fn watermark(&self, sheet: &mut Sheet) -> Vec<Shape> {
        let layout = &self.layout;
        let Some(first) = self.shown.first() else {
            return Vec::new();
        };
        let committed_tiles = (self.replica.high_watermark.saturating_sub(first.offset) as usize).min(self.shown.len());
        let x = layout.border(committed_tiles);
        let top = layout.slots.y - 2.0;
        let bottom = layout.slots.bottom() + 2.0;
        if self.role.has_crown() {
            let bounds = Rect::new(
                x - WATERMARK_TARGET_WIDTH / 2.0,
                top,
                WATERMARK_TARGET_WIDTH,
                bottom - top,
            );
            sheet.target(Target::HighWatermark(self.replica.partition), bounds);
        }
        if !sheet.shown.details.has(Detail::Watermark) {
            return Vec::new();
        }

        let is_leader = self.role == Role::Leader;
        let mut shapes = vec![symbols::watermark(x, (top, bottom), is_leader)];
        let label = text_at(
            0.0,
            layout.slots.bottom() + WATERMARK_LABEL_DROP,
            WATERMARK_FONT,
            "high watermark",
        )
        .middle();
        if is_leader && layout.below() >= HEIGHT_FOR_WATERMARK_LABEL && label.width() <= layout.slots.w {
            let half = label.width() / 2.0;
            let baseline = label.at.y;
            let centre = x.clamp(layout.slots.x + half, layout.slots.right() - half);
            shapes.push(Ink::Ok.text(label.at(centre, baseline)));
        }
        shapes
    }

    /// Draws the group's committed offset and its consumer's position. An offset older than the visible tiles is drawn
    /// in front of the first tile.
    fn cursors(&self, partition: &PartitionView) -> Vec<Shape> {
        let slots = self.layout.slots;
        let first = self.shown.first().map_or(0, |record| record.offset);
        let x = |offset: u64| {
            self.layout
                .border((offset.saturating_sub(first) as usize).min(self.shown.len()))
        };
        let below = slots.bottom()
            + self
                .layout
                .below()
                .clamp(MIN_COMMIT_MARK_HEIGHT, MAX_COMMIT_MARK_HEIGHT);
        let committed = partition
            .committed
            .map(|offset| symbols::commit_mark(x(offset), (slots.bottom(), below)));
        let position = partition
            .position
            .map(|offset| symbols::position_mark(x(offset), (slots.y, slots.y + POSITION_MARK_HEIGHT), true));
        committed.into_iter().chain(position).flatten().collect()
    }

    /// Draws the length of the replica's log, relative to the longest replica. The part that the leader does not have
    /// is red if acknowledged records are lost.
    fn length(&self, row: &GridRow) -> Vec<Shape> {
        let replica = self.replica;
        let layout = &self.layout;
        let height = (layout.below() * BAR_HEIGHT_SHARE).clamp(2.0, MAX_BAR_HEIGHT);
        let track = Rect::new(
            layout.slots.x,
            layout.rect.bottom() - height - layout.below() * BAR_MARGIN_SHARE,
            layout.slots.w,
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
        let layout = &self.layout;
        let gone = sheet.arrival((self.id(), cut.at_us));
        if gone >= 1.0 {
            return Vec::new();
        }

        let indices = layout.count.saturating_sub(cut.first.len())..layout.count;
        let tile = |index| {
            let slot = layout.slot(index);
            Ink::Bad.fill().faded(1.0 - gone).record(Rect {
                y: slot.y + FALL_DISTANCE * gone,
                ..slot
            })
        };
        indices.map(tile).collect()
    }
}
