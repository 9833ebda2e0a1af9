//! A replica: role, last records, high watermark.

use super::close_up::LogLength;
use super::cursors::{self, Cursors};
use super::face::Face;
use super::grid::{Detail, Grid};
use super::warmth::{Warmth, load};
use crate::palette::{self, Palette};
use crate::process::ProcessStatus;
use partitura_draw::{Colour, Ink, Label, Point, Rect};
use partitura_engine::base::{BrokerId, BrokerIds, KeyId, LeaderEpoch, Micros};
use partitura_engine::observe::{PartitionView, RecordView, ReplicaView, TruncationView};

/// State of a replica. The number of a follower says how many records it is behind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// Leads in this epoch.
    Leader(LeaderEpoch),
    /// The controller's leader of this epoch, but its process is down or paused.
    Absent(LeaderEpoch),
    /// Acts as leader, but the controller has elected another one.
    Deposed,
    /// A follower in the ISR.
    InSync(u64),
    /// Outside of the ISR, but may lead (ELR, KIP-966).
    Eligible(u64),
    /// A follower outside of both the ISR and the ELR.
    OutOfSync(u64),
    /// Its broker runs, but is fenced.
    Fenced(u64),
    /// Its broker does not run.
    Offline(u64),
}

impl Role {
    /// Whether the controller sees it as the leader.
    pub fn has_crown(self) -> bool {
        matches!(self, Role::Leader(_) | Role::Absent(_))
    }

    /// CSS class, word in the cell with its colour, and words in the title.
    pub fn look(self) -> (&'static str, &'static str, Ink, &'static str) {
        match self {
            Role::Leader(_) => ("leader", "leader", Ink::Text, "leader"),
            Role::Absent(_) => ("absent", "offline", Ink::Bad, "leader, but it does not answer"),
            Role::Deposed => (
                "deposed",
                "was leader",
                Ink::Bad,
                "old leader, does not know the new one yet",
            ),
            Role::InSync(_) => ("in-sync", "follower", Ink::Soft, "follower, in sync"),
            Role::Eligible(_) => (
                "eligible",
                "eligible (ELR)",
                Ink::Warn,
                "follower, out of sync, eligible to lead (ELR)",
            ),
            Role::OutOfSync(_) => ("out-of-sync", "out of sync", Ink::Warn, "follower, out of sync"),
            Role::Fenced(_) => ("fenced", "fenced", Ink::Warn, "fenced"),
            Role::Offline(_) => ("offline", "offline", Ink::Soft, "offline"),
        }
    }
}

/// One replica, where the row of its partition meets the column of its broker.
#[derive(Debug, Clone, PartialEq)]
pub struct ReplicaCell {
    /// The index of its partition in the shown topic.
    pub partition: u16,
    /// The broker that holds it.
    pub broker: BrokerId,
    /// Its frame.
    pub rect: Rect,
    /// Decides the style of the frame, and the first word in it.
    pub role: Role,
    /// Centre and width of the crown, if this replica leads; `None` without space.
    pub crown_place: Option<(Point, f64)>,
    /// Role, epoch or lag, offsets, high watermark.
    pub labels: Vec<Label>,
    /// The last records, oldest first.
    pub tiles: Vec<RecordTile>,
    /// In a close-up: the places of the newest records that it has not copied.
    pub empty_slots: Vec<Rect>,
    /// In a close-up: how long its log is.
    pub length: Option<LogLength>,
    /// Font size of the letters on the tiles; `None` without space for letters.
    pub letters: Option<f64>,
    /// The high watermark that this replica knows.
    pub watermark: Option<Watermark>,
    /// Committed offset and position of the group.
    pub cursors: Cursors,
    /// The last truncation, while it is fresh.
    pub truncated: Option<Truncated>,
    /// Load of the partition, on its leader only.
    pub warmth: Warmth,
    /// The same as a word on the edge of the cell.
    pub sign: Option<(Rect, Label)>,
    /// Its process is gone: the records stay readable, but pale.
    pub faded: bool,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

/// One record in a cell.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordTile {
    /// All tiles of a cell have the same size.
    pub rect: Rect,
    /// Subject of the record.
    pub key: KeyId,
    /// Number within the subject, from 1.
    pub sequence: u32,
    /// The colour of its subject.
    pub colour: Colour,
    /// The letters of its subject: `A`.
    pub label: String,
    /// What a salted or compound key has beyond its subject: `3` of `ad-1#3`. `None` without space.
    pub shard: Option<String>,
    /// Below the high watermark that this replica knows.
    pub committed: bool,
    /// The leader does not have it, so it will be truncated.
    pub missing: bool,
    /// Its producer treats it as stored. If it is also missing, it is lost.
    pub acknowledged: bool,
    /// It was sent without a key. It still has the letter of its subject.
    pub keyless: bool,
    /// Place of the sign beneath it that says whether it is acknowledged; `None` if it has none.
    pub dot: Option<Point>,
}

/// Records that a replica has deleted lately, because its leader does not have them.
#[derive(Debug, Clone, PartialEq)]
pub struct Truncated {
    /// Time of the truncation, which also identifies it.
    pub at_us: Micros,
    /// The deleted records, where they were.
    pub tiles: Vec<RecordTile>,
    /// Where the log was cut, if that place is visible.
    pub cut: Option<Watermark>,
}

/// Separates the records that consumers may read from those that they may not.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Watermark {
    /// Between two tiles, or at an end of them.
    pub x: f64,
    /// The upper end of the line.
    pub top: f64,
    /// The lower end of the line.
    pub bottom: f64,
    /// Whether it is the leader's, which is authoritative.
    pub counts: bool,
}

impl ReplicaCell {
    /// Lays out a replica in `rect`. The grid's [`Detail`] decides what is left out.
    pub fn new(view: &ReplicaInCluster, grid: &Grid, rect: Rect, palette: &Palette) -> Self {
        if grid.parts.close_up {
            return Self::close_up(view, grid, rect, palette);
        }
        let role = view.role();
        let face = Face::new(grid, rect);
        let replica = view.replica;
        let shown = &replica.last[replica.last.len().saturating_sub(face.tiles)..];
        let slot = face.slots.w / face.tiles as f64;
        let gap = if slot >= 8.0 { 2.0 } else { 1.0 };
        let spacious = slot - gap >= palette::LEAST_WIDTH && face.slots.h >= palette::LEAST_HEIGHT;
        let tile = |(i, record): (usize, &RecordView)| RecordTile {
            rect: Rect::new(face.slots.x + slot * i as f64, face.slots.y, slot - gap, face.slots.h),
            key: record.subject,
            sequence: record.sequence,
            shard: spacious.then(|| palette::index(record, palette)).flatten(),
            colour: palette.colour(record.subject),
            label: palette.label(record.subject).to_owned(),
            committed: record.offset < replica.high_watermark,
            missing: record.offset >= replica.parts_at,
            acknowledged: record.acknowledged,
            keyless: record.key.is_none(),
            dot: (!record.acknowledged && face.has_dots).then(|| {
                let middle = face.slots.x + slot * (i as f64 + 0.5) - gap / 2.0;
                Point::new(middle, face.slots.bottom() + 3.5)
            }),
        };
        let tiles: Vec<RecordTile> = shown.iter().enumerate().map(tile).collect();
        let letters =
            (face.slots.h >= 11.0 && slot >= 9.5).then(|| (slot * 0.62).min(face.slots.h * 0.5).clamp(8.0, 15.0));
        let reach = if grid.detail == Detail::Full { 5.0 } else { 2.0 };
        let line_at = |first: &RecordView, offset: u64, counts: bool| {
            let below = offset.saturating_sub(first.offset).min(shown.len() as u64);
            Watermark {
                x: (face.slots.x + slot * below as f64 - 1.0).max(rect.x + 1.0),
                // The space above the tiles is for the cursors.
                top: face.slots.y - 1.0,
                bottom: face.slots.bottom() + reach,
                counts,
            }
        };
        let leads = matches!(role, Role::Leader(_));
        let watermark = shown.first().map(|first| line_at(first, replica.high_watermark, leads));
        let cursors = Cursors::new(&face, shown, view.partition);
        let truncated = view.truncated().map(|truncation| {
            let fallen = &truncation.first[..truncation.first.len().min(face.tiles)];
            let before = face.tiles - fallen.len();
            Truncated {
                at_us: truncation.at_us,
                tiles: (before..).zip(fallen).map(tile).collect(),
                cut: shown
                    .first()
                    .filter(|first| truncation.to > first.offset)
                    .map(|first| line_at(first, truncation.to, false)),
            }
        });
        let warmth = view.warmth(role);
        Self {
            partition: replica.partition,
            broker: replica.broker,
            rect,
            role,
            warmth,
            sign: warmth
                .word()
                .filter(|_| grid.detail >= Detail::Medium)
                .map(|word| sign(word, warmth, rect)),
            crown_place: face.crown,
            empty_slots: Vec::new(),
            length: None,
            labels: face.labels(view, role, &tiles, watermark, cursors.beyond(view.partition)),
            tiles,
            letters,
            watermark,
            cursors,
            truncated,
            faded: view.status.is_gone(),
            title: view.title(role, palette),
        }
    }
}

/// A word on the upper edge of the cell.
fn sign(word: &str, warmth: Warmth, rect: Rect) -> (Rect, Label) {
    let label = Label::new(0.0, rect.y + 3.0, 9.0, warmth.tone(), word).strong();
    let (w, h) = (label.width() + 8.0, 13.0);
    let frame = Rect::new(rect.right() - w - 8.0, rect.y - h / 2.0, w, h);
    let middle = frame.centre().x;
    (frame, label.clone().at(middle, label.at.y).middle())
}

/// A replica, with what the rest of the cluster knows about it.
pub struct ReplicaInCluster<'v> {
    /// Translates brokers to the numbers that the user sees.
    pub ids: &'v BrokerIds,
    /// Its log, as its own broker knows it.
    pub replica: &'v ReplicaView,
    /// Leader, ISR and ELR, as the controller has them.
    pub partition: &'v PartitionView,
    /// Log end of the leader.
    pub leader_end: Option<u64>,
    /// The highest log end among the replicas of the partition.
    pub longest_end: u64,
    /// The state of its broker.
    pub status: ProcessStatus,
    /// Whether its broker is registered and unfenced.
    pub unfenced: bool,
    /// Whether brokers have a capacity, so that load is shown.
    pub limited: bool,
    /// The virtual time of the picture.
    pub now_us: Micros,
}

impl ReplicaInCluster<'_> {
    /// How long a truncation is shown, in virtual time.
    const FRESH_US: Micros = 5_000_000;

    pub(super) fn role(&self) -> Role {
        let ReplicaView {
            broker,
            is_leader,
            in_sync,
            leader_epoch,
            log_end,
            ..
        } = *self.replica;
        let behind = self.leader_end.unwrap_or(log_end).saturating_sub(log_end);
        let is_chosen = self.partition.leader == Some(broker);
        let absent = !self.status.runs() || !self.unfenced;
        match (self.status.is_gone(), is_leader) {
            _ if is_chosen && absent => Role::Absent(self.partition.leader_epoch),
            (true, _) => Role::Offline(behind),
            _ if !self.unfenced && !is_leader => Role::Fenced(behind),
            (_, true) if is_chosen => Role::Leader(leader_epoch),
            (_, true) => Role::Deposed,
            _ if in_sync => Role::InSync(behind),
            _ if self.is_eligible() => Role::Eligible(behind),
            _ => Role::OutOfSync(behind),
        }
    }

    /// In the ELR: may be elected while the ISR is empty (KIP-966).
    pub(super) fn is_eligible(&self) -> bool {
        self.partition.elr.contains(&self.replica.broker)
    }

    /// The last truncation, while it is fresh.
    pub(super) fn truncated(&self) -> Option<&TruncationView> {
        let truncated = self.replica.truncated.as_ref()?;
        (self.now_us.saturating_sub(truncated.at_us) < Self::FRESH_US).then_some(truncated)
    }

    /// Load of the partition, on its leader only.
    fn warmth(&self, role: Role) -> Warmth {
        let asked = self.partition.heat_permille;
        Warmth::from_permille(asked.filter(|_| self.limited && matches!(role, Role::Leader(_))))
    }

    pub(super) fn title(&self, role: Role, palette: &Palette) -> String {
        let ReplicaView {
            partition,
            broker,
            log_start,
            log_end,
            high_watermark,
            ..
        } = self.replica;
        let (.., words) = role.look();
        let id = self.ids.of(*broker);
        let mut title = format!("P{partition} on broker {id}: {words}");
        match role {
            Role::Leader(epoch) | Role::Absent(epoch) => title += &format!(", epoch {epoch}"),
            Role::InSync(n) | Role::Eligible(n) | Role::OutOfSync(n) | Role::Fenced(n) | Role::Offline(n) if n > 0 => {
                title += &format!(", {n} behind");
            }
            _ => {}
        }
        title += &format!(". Log {log_start} to {log_end}, high watermark {high_watermark}.");
        if matches!(role, Role::Leader(_)) && self.partition.heat_permille.is_some() {
            let asked = load(self.partition.heat_permille);
            title += &format!(" Load: {asked} of what broker {id} can write.");
        }
        title += &cursors::said(self.partition);
        let keys = palette::said(&self.replica.last, palette);
        if !keys.is_empty() {
            title += &format!(" Last keys: {keys}.");
        }
        let open = self.replica.last.iter().filter(|record| !record.acknowledged).count();
        if open > 0 {
            title += &format!(" Of the last {}, {open} not acknowledged.", self.replica.last.len());
        }
        let missing = self.replica.log_end.saturating_sub(self.replica.parts_at);
        if missing > 0 {
            title += &format!(" The leader does not have the last {missing}.");
        }
        if let Some(cut) = &self.replica.truncated {
            title += &format!(" Truncated to offset {}: {} records deleted.", cut.to, cut.records);
        }
        title
    }
}
