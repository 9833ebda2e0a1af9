//! A replica with its log. All replicas of a partition have the same offsets at the same places in their strips.

use super::descriptions;
use super::partition::PartitionRow;
use super::role::Role;
use crate::drawing::{Click, LogPicture, Sheet, StoredRecord, StripContent};
use crate::process::ProcessStatus;
use crate::rates::stored_per_s;
use crate::target::Target;
use partitura_draw::{Ink, Pitch, Placement, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::{Micros, Offset, RecordId};
use partitura_engine::log::{Log, LogEntry};
use partitura_engine::observe::{BrokerView, ReplicaView, TruncationView};
use partitura_engine::sim::Focus;
use partitura_format::grouped;
use partitura_lesson::Detail;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// How long a truncation is shown, in virtual time.
const FRESH_US: Micros = 5_000_000;
/// The smallest replica lag that is labelled, in records. A smaller lag is normal, because some records are always in
/// flight.
const FAR_BEHIND: u64 = 10;
/// How far truncated records fall, and for how many milliseconds on the screen.
const FALL_DISTANCE: f64 = 54.0;
const FALL_MS: f64 = 700.0;

/// Returns the offsets of the partition's records that the picture names.
fn named_offsets(sheet: &Sheet, row: &PartitionRow) -> Vec<Offset> {
    let named = sheet.run.projections().traffic.named.all().iter();
    let own = named.filter(|record| record.partition == row.partition.index && sheet.is_named(record.id));
    own.filter_map(|record| record.offset).collect()
}

/// One replica of a partition.
pub(super) struct Replica<'v> {
    pub(super) view: &'v ReplicaView,
    pub(super) broker: &'v BrokerView,
    pub(super) role: Role,
    log: &'v Log,
    /// How many records the replica is behind the leader, or behind the longest log if there is no leader.
    behind: u64,
}

impl<'v> Replica<'v> {
    /// Returns the replicas of a partition, the leader first.
    pub(super) fn all(sheet: &Sheet<'v>, row: &PartitionRow) -> Vec<Self> {
        let cluster = &*sheet.shown.view;
        let views = cluster
            .replicas
            .iter()
            .filter(|view| view.partition == row.partition.index);
        let longest = views.clone().map(|view| view.log_end).max().unwrap_or(Offset::ZERO);
        // An old leader can have a longer log than the leader, but no follower will ever fetch those records.
        let leader = views.clone().find(|view| Some(view.broker) == row.partition.leader);
        let target_end = leader.map_or(longest, |leader| leader.log_end);
        let replica = |view: &'v ReplicaView| {
            let broker = cluster.brokers.iter().find(|broker| broker.id == view.broker)?;
            Some(Self {
                view,
                broker,
                role: Role::of(view, row.partition, broker, cluster),
                log: sheet.focus.world().replica_at(view.broker, row.id)?.log(),
                behind: target_end.since(view.log_end).offsets(),
            })
        };
        let mut replicas: Vec<Self> = views.filter_map(replica).collect();
        // `false` sorts first.
        sort_by_key(&mut replicas, |replica| Some(replica.broker.id) != row.partition.leader);
        replicas
    }

    /// Lays out the strip of one of the partition's `replicas` in `rect`. It shows the end of each log, where they
    /// diverge, and the `cursor` of a consumer.
    pub(super) fn strip(
        sheet: &mut Sheet,
        row: &PartitionRow,
        replicas: &[Self],
        cursor: Option<Offset>,
        rect: Rect,
        shows_keys: bool,
    ) -> Strip {
        let views = || replicas.iter().map(|replica| replica.view);
        // A record that the picture labels by name keeps its place, also if no replica has it any more.
        let named_ends = named_offsets(sheet, row).into_iter().map(|offset| offset + 1);
        let end = views()
            .map(|view| view.log_end)
            .chain(named_ends)
            .max()
            .unwrap_or(Offset::ZERO);
        // A dead replica falls behind without end, which is no reason to zoom out.
        let running = replicas
            .iter()
            .filter(|replica| ProcessStatus::from(replica.broker.process).runs());
        let shortest_end = running
            .map(|replica| replica.view.log_end.min(replica.view.diverges_at))
            .min();
        // The strip reaches back to the last record of the shortest log, or to the consumer's cursor if that is lower.
        let last_of_shortest = shortest_end.map(|end| end.saturating_sub(1));
        let content = StripContent {
            offsets: views().map(|view| view.log_start).min().unwrap_or(Offset::ZERO)..end,
            cursor: last_of_shortest.into_iter().chain(cursor).min(),
            per_s: stored_per_s(row.partition),
        };

        // The forecast is the most that the strip has to show during the clip, which the zoom takes into account.
        let index = row.partition.index;
        let forecast = sheet
            .style
            .forecast
            .map(|load| load.of_replicas(index, cursor.is_some()));
        let cells = Pitch::of_cells(rect.w, sheet.cell_width(rect, end, shows_keys));
        let pitch = sheet.zoom(index, cells, std::slice::from_ref(&content), forecast);
        content.strip(rect, pitch)
    }

    /// Stops the `shared` strip of the replicas from scrolling if this one's broker is down, so that its records do not
    /// leave the picture as if they were lost. A follower first stays aligned for half a strip, to show what it lacks.
    pub(super) fn frozen(&self, sheet: &mut Sheet, shared: Strip) -> Strip {
        if ProcessStatus::from(self.broker.process).runs() {
            return shared;
        }
        let Pitch { record, cell, room } = shared.pitch;
        let mut end = self.view.log_end.0 + (0.5 * room / record).ceil() as u64;
        if self.role.has_crown() {
            end = end.min(shared.end_offset());
        }
        let end = sheet.state.first((self.id(), "end"), end as f64) as u64;
        if shared.end_offset() < end {
            return shared;
        }
        let record = cell * sheet.state.first((self.id(), "zoom"), record / cell);
        let offsets = self.view.log_start.0..end.max(self.view.log_end.0);
        Strip::new(shared.rect, Pitch { record, ..shared.pitch }, offsets)
    }

    pub(super) fn id(&self) -> String {
        format!("P{}-B{}", self.view.partition, self.broker.id.0)
    }

    /// The free slot for the next record of the replica's log.
    pub(super) fn next_slot(&self, strip: &Strip) -> Rect {
        LogPicture::new("", self.log, strip).next_slot()
    }

    fn truncation(&self, sheet: &Sheet) -> Option<&'v TruncationView> {
        self.view
            .truncated
            .as_ref()
            .filter(|cut| sheet.now.saturating_sub(cut.at_us) < FRESH_US)
    }

    /// Returns the replica's role with its colour.
    pub(super) fn role_text(&self, row: &PartitionRow) -> (&'static str, Ink) {
        let is_eligible =
            matches!(self.role, Role::Fenced | Role::Offline) && row.partition.elr.contains(&self.broker.id);
        let (text, ink, _) = if is_eligible { Role::Eligible } else { self.role }.row();
        (text, ink)
    }

    /// Returns the colour and the variants of a note on the log: a recent truncation, or how far it is behind.
    pub(super) fn note(&self, sheet: &Sheet, row: &PartitionRow) -> Option<(Ink, [String; 2])> {
        if let Some(cut) = self.truncation(sheet) {
            let count = grouped(cut.records);
            let ink = if row.lost > 0 { Ink::Bad } else { Ink::Soft };
            return Some((ink, [format!("{count} truncated"), format!("{count} cut")]));
        }
        let count = grouped(self.behind);
        (self.behind >= FAR_BEHIND).then(|| (Ink::Soft, [format!("{count} behind"), format!("−{count}")]))
    }

    /// Whether the producer considers the record at `offset` stored.
    pub(super) fn is_acknowledged(&self, sheet: &Sheet, row: &PartitionRow, offset: Offset) -> bool {
        sheet
            .focus
            .record_in(row.id, self.log, offset)
            .is_some_and(|record| record.acknowledged)
    }

    /// Draws the replica's log in `strip`, and returns its free slot. The records before `cursor` are drawn as read.
    pub(super) fn draw_log(
        &self,
        sheet: &mut Sheet,
        row: &PartitionRow,
        strip: &Strip,
        cursor: Option<Offset>,
    ) -> Rect {
        let view = self.view;
        let focus = sheet.focus;
        let retried = LazyCell::new(|| leaders_records_from(focus, view.partition, view.diverges_at));
        let is_lost = |offset| {
            let record = focus.record_in(row.id, self.log, offset);
            record.is_some_and(|record| record.acknowledged && !retried.contains(&(record.subject, record.sequence)))
        };
        // After a crash, a broker has only the high watermark of its last checkpoint.
        let known = sheet
            .run
            .projections()
            .known_high_watermark(self.broker.id, view.partition);
        let is_uncommitted = |offset| offset >= view.high_watermark.max(known);
        let look = |record: &StoredRecord| match record.offset {
            // From `diverges_at` on, the leader has other records. An acknowledged one is lost, unless the new leader
            // has stored its retry.
            offset if offset >= view.diverges_at && row.lost > 0 && is_lost(offset) => RecordLook::Lost,
            offset if offset >= view.diverges_at => RecordLook::Void,
            offset if row.duplicates.contains(&offset) => RecordLook::Again,
            // Only a record with a cell of its own is marked. In a zoomed-out strip the records merge into a band.
            offset if strip.has_cells() && is_uncommitted(offset) => RecordLook::Uncommitted,
            offset if cursor.is_some_and(|cursor| offset < cursor) => RecordLook::Read,
            _ => RecordLook::Plain,
        };

        let id = format!("records-{}", self.id());
        let named = named_offsets(sheet, row);
        let picture = LogPicture {
            instance: self.broker.id.0.into(),
            named: Some(&named),
            look: &look,
            ..LogPicture::new(&id, self.log, strip)
        };
        sheet.log(&picture);
        self.draw_fallen(sheet, strip);
        picture.next_slot()
    }

    /// Draws the records of a recent truncation as they fall out of the strip.
    fn draw_fallen(&self, sheet: &mut Sheet, strip: &Strip) {
        let truncation = self.view.truncated.as_ref();
        // `progress` starts from 0 when the time that it is given changes between two drawings. So it is called before
        // the first truncation too, with the time 0.
        let progress = sheet.progress(
            (self.view.partition, self.broker.id),
            truncation.map_or(0, |truncation| truncation.at_us),
            FALL_MS,
        );
        let Some(truncation) = truncation else { return };

        let is_falling = progress < 1.0;
        // `first` has the first few of the removed records.
        let slots = (0..truncation.first.len())
            .map(|index| strip.slot(strip.border(truncation.to.0) + strip.pitch.cell * index as f64));
        let tiles = slots
            .filter(|slot| is_falling && slot.right() <= strip.rect.right())
            .map(|slot| {
                let y = slot.y + FALL_DISTANCE * progress;
                Ink::Bad.fill().faded(1.0 - progress).record(Rect { y, ..slot })
            });
        sheet.front.push(Shape::group(
            (self.id(), truncation.at_us),
            Placement::Layout,
            tiles.collect(),
        ));
    }

    /// Returns the x at which to draw the leader's high watermark, or `None` if it gets no line. Also registers it as a
    /// target that a lesson step can highlight.
    pub(super) fn watermark(&self, sheet: &mut Sheet, strip: &Strip) -> Option<f64> {
        const TARGET_WIDTH: f64 = 8.0;
        // The elected leader has the crown even while it is down. It is then a target, but gets no line.
        if !self.role.has_crown() {
            return None;
        }

        let x = strip.border(self.view.high_watermark.0);
        let bounds = Rect {
            x: x - TARGET_WIDTH / 2.0,
            w: TARGET_WIDTH,
            ..strip.rect
        };
        sheet.target(Target::HighWatermark(self.view.partition), bounds);
        (sheet.style.details.has(Detail::Watermark) && self.role == Role::Leader).then_some(x)
    }

    /// Makes the replica in `bounds` clickable, and lets a step point at it.
    pub(super) fn add_hotspot(&self, sheet: &mut Sheet, row: &PartitionRow, bounds: Rect) {
        let target = Target::Replica(self.view.partition, self.broker.id);
        sheet.target(target, bounds);
        if self.role.has_crown() {
            sheet.target(Target::Leader(self.view.partition), bounds);
        }
        let description = descriptions::of_replica(&sheet.shown.view, row.partition, self.view, self.role);
        let hotspot = sheet.hotspot(format!("cell-{}", self.id()), bounds, description, Click::on(target));
        hotspot.metrics = descriptions::offsets(row.partition, self.view, self.behind);
    }
}

/// Returns the first records of a partition's leader from `offset` on. A producer's retries come before its new records.
fn leaders_records_from(focus: Focus, partition: u16, offset: Offset) -> BTreeSet<RecordId> {
    const MAX_RECORDS: usize = 2_000;
    let leader = focus.leader_of(partition).into_iter();
    let entries = leader.flat_map(|leader| leader.log().entries_from(offset));
    let records = entries.flat_map(LogEntry::records).take(MAX_RECORDS);
    records.map(|(_, record)| record.id()).collect()
}
