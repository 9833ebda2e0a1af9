//! A replica with its log. All replicas of a partition have the same offsets at the same places in their strips.

use super::descriptions;
use super::partition::PartitionRow;
use super::role::Role;
use crate::drawing::{Click, LogPicture, Sheet, StoredRecord};
use crate::process::ProcessStatus;
use crate::rates::stored_per_s;
use crate::target::Target;
use partitura_draw::{Ink, RecordLook, Rect, Strip, StripContent};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::log::Log;
use partitura_engine::observe::{BrokerView, ReplicaView, TruncationView};
use partitura_format::grouped;
use partitura_lesson::Detail;
use tiny_sort::stable::sort_by_key;

/// How long a truncation is shown, in virtual time.
const FRESH_US: Micros = 5_000_000;
/// The smallest replica lag that is labelled, in records. A smaller lag is normal, because some records are always in
/// flight.
const FAR_BEHIND: u64 = 10;
const FALL_DISTANCE: f64 = 54.0;

/// One replica of a partition.
pub(super) struct Replica<'v> {
    pub(super) view: &'v ReplicaView,
    pub(super) broker: &'v BrokerView,
    pub(super) role: Role,
    log: &'v Log,
    /// How many records the replica is behind the one with the highest log end offset.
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
        let longest = views.clone().map(|view| view.log_end).max().unwrap_or(0);
        let replica = |view: &'v ReplicaView| {
            let broker = cluster.brokers.iter().find(|broker| broker.id == view.broker)?;
            Some(Self {
                view,
                broker,
                role: Role::of(view, row.partition, broker, cluster),
                log: sheet.world.world().replica_at(view.broker, row.id)?.log(),
                behind: longest - view.log_end,
            })
        };
        let mut replicas: Vec<Self> = views.filter_map(replica).collect();
        sort_by_key(&mut replicas, |replica| Some(replica.broker.id) != row.partition.leader);
        replicas
    }

    /// Returns what the strips of all `replicas` must show: the end of each log, where they diverge, and the `cursor` of
    /// a consumer.
    pub(super) fn content(
        sheet: &mut Sheet,
        row: &PartitionRow,
        replicas: &[Self],
        cursor: Option<Offset>,
    ) -> StripContent {
        let views = || replicas.iter().map(|replica| replica.view);
        let end = views().map(|view| view.log_end).max().unwrap_or(0);
        let shortest = views().map(|view| view.log_end.min(view.diverges_at)).min();

        let named = sheet.run.projections().traffic.named.all().iter();
        let named = named.filter(|record| record.partition == row.partition.index && sheet.is_named(record.id));
        let named = named.filter_map(|record| record.offset).collect();
        let mut pinned = Vec::from_iter(
            views()
                .filter(|view| view.diverges_at < view.log_end)
                .map(|view| view.diverges_at),
        );
        pinned.extend(views().map(|view| view.log_end));
        let leader = replicas.first().filter(|first| first.role == Role::Leader);
        pinned.extend(leader.map(|leader| leader.view.high_watermark));
        pinned.extend(
            replicas
                .iter()
                .filter_map(|replica| Some(replica.truncation(sheet)?.to)),
        );
        StripContent {
            offsets: views().map(|view| view.log_start).min().unwrap_or(0)..end,
            cursor: shortest.into_iter().chain(cursor).min(),
            named,
            pinned,
            stride: sheet.stride(row.partition.index, stored_per_s(row.partition)),
            half_backlog: sheet.half_backlog(),
        }
    }

    pub(super) fn id(&self) -> String {
        format!("P{}-B{}", self.view.partition, self.broker.id.0)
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
            .world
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
        let (view, world) = (self.view, sheet.world);
        let is_down = ProcessStatus::from(self.broker.process).is_gone();
        let is_acknowledged = |offset| {
            world
                .record_in(row.id, self.log, offset)
                .is_some_and(|record| record.acknowledged)
        };
        let look = |record: &StoredRecord| match record.offset {
            // The record is not lost if the new leader has acknowledged its retry.
            offset if offset >= view.diverges_at && row.lost > 0 && is_acknowledged(offset) => RecordLook::Lost,
            offset if offset >= view.diverges_at => RecordLook::Void,
            offset if row.duplicates.contains(&offset) => RecordLook::Again,
            // A dead broker has only the high watermark of its last checkpoint.
            offset if offset >= view.high_watermark && !is_down && strip.shows_each_record() => RecordLook::Uncommitted,
            offset if cursor.is_some_and(|cursor| offset < cursor) => RecordLook::Read,
            _ => RecordLook::Plain,
        };
        let id = format!("records-{}", self.id());
        let picture = LogPicture {
            instance: self.broker.id.0.into(),
            look: &look,
            ..LogPicture::new(&id, self.log, strip)
        };
        sheet.log(&picture);
        self.draw_fallen(sheet, strip);
        picture.next_slot()
    }

    /// Animates the records of a recent truncation falling out of the strip, once.
    fn draw_fallen(&self, sheet: &mut Sheet, strip: &Strip) {
        let Some(cut) = self.truncation(sheet) else { return };
        let gone = sheet.arrival((self.id(), cut.at_us));
        let slots = (0..cut.first.len()).map(|index| strip.slot(strip.border(cut.to) + strip.pitch * index as f64));
        let tiles = slots
            .filter(|slot| gone < 1.0 && slot.right() <= strip.rect.right())
            .map(|slot| {
                let y = slot.y + FALL_DISTANCE * gone;
                Ink::Bad.fill().faded(1.0 - gone).record(Rect { y, ..slot })
            });
        sheet.front.extend(tiles);
    }

    /// Returns the x of the leader's high watermark if the step draws it, and lets a step point at it in any case.
    pub(super) fn watermark(&self, sheet: &mut Sheet, strip: &Strip) -> Option<f64> {
        const TARGET_WIDTH: f64 = 8.0;
        let x = Some(strip.border(self.view.high_watermark)).filter(|_| self.role.has_crown())?;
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
