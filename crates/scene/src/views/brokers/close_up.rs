//! The close-up: only the brokers and their copies, drawn large. Its sizes follow the space without steps.

use super::cells::{RecordTile, ReplicaCell, ReplicaInCluster, Role, Watermark};
use super::columns::BrokerHead;
use super::cursors::Cursors;
use super::failover::heartbeats::pulse;
use super::grid::Grid;
use super::label::brief;
use super::warmth::Warmth;
use crate::palette::Palette;
use crate::process::ProcessStatus;
use partitura_draw::{Colour, Ink, Label, Point, Rect};
use partitura_engine::observe::{BrokerView, ClusterView, RecordView};
use partitura_lesson::Detail;

/// The length of a log, in proportion to the longest one of its partition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct LogLength {
    /// The longest log.
    pub track: Rect,
    /// The part that the leader has, too.
    pub shared: Rect,
    /// The part that the leader does not have; `None` if there is none.
    pub diverged: Option<Rect>,
}

impl LogLength {
    fn new(view: &ReplicaInCluster, track: Rect) -> Self {
        let replica = view.replica;
        let length = |records: u64| track.w * records as f64 / view.longest_end.max(1) as f64;
        let (whole, diverged) = (
            length(replica.log_end),
            replica.log_end.saturating_sub(replica.parts_at),
        );
        // A few records among hundreds stay visible.
        let diverged = (diverged > 0).then(|| length(diverged).max(track.h).min(whole));
        let shared = Rect::new(track.x, track.y, whole - diverged.unwrap_or(0.0), track.h);
        Self {
            track,
            shared,
            diverged: diverged.map(|width| Rect::new(shared.right(), track.y, width, track.h)),
        }
    }
}

/// The places in a cell.
struct CellFace {
    pad: f64,
    header: f64,
    slots: Rect,
    /// How many tiles fit.
    count: usize,
}

impl CellFace {
    fn new(rect: Rect) -> Self {
        let pad = (rect.w * 0.05).clamp(3.0, 12.0);
        let header = (rect.h * 0.4).min(rect.w * 0.27).clamp(14.0, 62.0);
        let width = rect.w - 2.0 * pad;
        let count = if width >= 130.0 { 6 } else { 4 };
        let below = rect.h - header;
        let height = (below * 0.7).min(2.6 * width / count as f64);
        Self {
            pad,
            header,
            slots: Rect::new(rect.x + pad, rect.y + header + (below - height) * 0.25, width, height),
            count,
        }
    }

    fn slot(&self, place: usize) -> Rect {
        let pitch = self.slots.w / self.count as f64;
        let gap = (pitch * 0.1).clamp(1.0, 3.0);
        Rect::new(
            self.slots.x + pitch * place as f64 + gap / 2.0,
            self.slots.y,
            pitch - gap,
            self.slots.h,
        )
    }
}

impl ReplicaCell {
    /// A copy in a close-up. Records have their offsets instead of their keys. A copy that is behind has empty places.
    pub(super) fn close_up(view: &ReplicaInCluster, grid: &Grid, rect: Rect, palette: &Palette) -> Self {
        let (role, replica, face) = (view.role(), view.replica, CellFace::new(rect));
        let behind = view.longest_end.saturating_sub(replica.log_end);
        let empty = behind.min(face.count as u64 / 2) as usize;
        let shown = &replica.last[replica.last.len().saturating_sub(face.count - empty)..];
        let (slot, below) = (face.slot(0), rect.bottom() - face.slots.bottom());
        // Only a leader acknowledges.
        let has_signs = role.has_crown() || role == Role::Deposed || replica.parts_at < replica.log_end;
        // The last digits are enough to compare the copies.
        let digits = ((slot.w - 4.0) / 7.0).clamp(1.0, 6.0) as u32;
        let tile = |(place, record): (usize, &RecordView)| RecordTile {
            rect: face.slot(place),
            key: record.subject,
            sequence: record.sequence,
            colour: Colour::NONE,
            label: last_digits(record.offset, digits),
            shard: None,
            committed: record.offset < replica.high_watermark,
            missing: record.offset >= replica.parts_at,
            acknowledged: record.acknowledged,
            keyless: record.key.is_none(),
            dot: (below >= 16.0 && has_signs)
                .then(|| Point::new(face.slot(place).centre().x, face.slots.bottom() + 8.0)),
        };
        let tiles: Vec<RecordTile> = shown.iter().enumerate().map(tile).collect();
        let watermark = shown.first().map(|first| {
            let place = replica
                .high_watermark
                .saturating_sub(first.offset)
                .min(shown.len() as u64);
            Watermark {
                x: face.slots.x + face.slots.w * place as f64 / face.count as f64,
                top: face.slots.y - 2.0,
                bottom: face.slots.bottom() + 2.0,
                counts: matches!(role, Role::Leader(_)),
            }
        });
        let crown = (face.header * 0.66).max(11.0);
        let crown_place = Point::new(rect.x + face.pad + crown / 2.0 + 2.0, rect.y + face.header * 0.54);
        let thickness = (below * 0.18).clamp(2.0, 10.0);
        let track = Rect::new(
            face.slots.x,
            rect.bottom() - thickness - below * 0.16,
            face.slots.w,
            thickness,
        );
        Self {
            partition: replica.partition,
            broker: replica.broker,
            rect,
            role,
            crown_place: Some((crown_place, crown)),
            labels: cell_labels(view, role, &face, crown_place, crown),
            letters: (slot.h >= 13.0 && digits >= 2).then_some(11.0),
            empty_slots: (tiles.len()..face.count).map(|place| face.slot(place)).collect(),
            truncated: view.truncated().map(|truncation| {
                let fallen = &truncation.first[..truncation.first.len().min(face.count)];
                super::cells::Truncated {
                    at_us: truncation.at_us,
                    tiles: (face.count - fallen.len()..).zip(fallen).map(tile).collect(),
                    cut: None,
                }
            }),
            tiles,
            watermark,
            length: grid.parts.lost.then(|| LogLength::new(view, track)),
            cursors: Cursors::default(),
            warmth: Warmth::Cool,
            sign: None,
            faded: view.status.is_gone(),
            title: view.title(role, palette),
        }
    }
}

fn last_digits(offset: u64, digits: u32) -> String {
    let text = offset.to_string();
    text[text.len().saturating_sub(digits as usize)..].to_owned()
}

/// The role beside the place of the crown, and at the right what has happened to the log, if both fit.
fn cell_labels(view: &ReplicaInCluster, role: Role, face: &CellFace, crown_place: Point, crown: f64) -> Vec<Label> {
    /// Fewer records than this are always on their way.
    const FAR_BEHIND: u64 = 10;
    let size = (face.header * 0.32).clamp(10.0, 16.0).floor();
    let (left, right) = (crown_place.x + crown * 0.8, face.slots.right() - 2.0);
    let line = |x: f64, tone, text: &str| Label::new(x, crown_place.y + size * 0.4, size, tone, text);
    let (word, tone) = match role {
        Role::Leader(_) => ("leader", Ink::Text),
        Role::Absent(_) => ("leader", Ink::Bad),
        Role::Deposed => ("old leader", Ink::Bad),
        Role::InSync(_) => ("follower", Ink::Soft),
        _ if view.is_eligible() => ("eligible", Ink::Warn),
        Role::Offline(_) => ("offline", Ink::Soft),
        _ => ("out of sync", Ink::Warn),
    };
    let name = line(left, tone, word).strong_if(role.has_crown());
    // Without a crown, the word may take its place.
    let is_crowded = name.width() > right - left && !role.has_crown() && role != Role::Deposed;
    let left = if is_crowded { face.slots.x } else { left };
    let name = name.at(left, crown_place.y + size * 0.4);
    let short = name.clone().text(word.split(' ').next().unwrap_or(word));
    let name = name.or(short, right - left);
    let behind = view.longest_end.saturating_sub(view.replica.log_end);
    let note = |tone, text: String| line(right, tone, &text).size((size - 3.0).max(10.0)).end();
    let note = match (view.truncated(), role) {
        (Some(cut), _) => Some(note(Ink::Bad, format!("{} deleted", brief(cut.records))).strong()),
        (None, Role::Leader(epoch)) => Some(note(Ink::Soft, format!("epoch {epoch}")).detail(Detail::Epoch.name())),
        _ if behind >= FAR_BEHIND => Some(note(Ink::Soft, format!("−{}", brief(behind)))),
        _ => None,
    };
    let note = note.filter(|note| name.bounds().right() + 2.0 <= note.bounds().x);
    note.into_iter().chain([name]).collect()
}

impl BrokerHead {
    /// Name, state and pulse, right of the ring of the session.
    pub(super) fn close_up(&mut self, broker: &BrokerView, view: &ClusterView, grid: &Grid) {
        let (rect, header) = (self.rect, grid.header);
        let pad = (rect.w * 0.06).clamp(2.0, 16.0);
        let left = self.ring.as_ref().map_or(rect.x, |ring| ring.centre.x + ring.radius) + pad;
        let space = rect.right() - pad / 2.0 - left;
        let has_pulse = self.ring.is_some() && header >= 72.0;
        let size = (header * 0.3).min(space / 5.2).clamp(11.0, 19.0).floor();
        let [first, second] = if has_pulse { [0.27, 0.5] } else { [0.32, 0.7] };
        let line = |part: f64, size: f64, text: &str| {
            Label::new(left, rect.y + header * part + size * 0.36, size, self.tone(), text).strong()
        };
        let id = view.broker_ids.of(broker.id);
        let slow = self.disk_trouble.map(|_| "slow disk".to_owned());
        let name = line(first, size, &format!("Broker {id}")).or(line(first, size, &format!("B{id}")), space);
        let state = self.notice().or(slow).map(|word| {
            let word = if self.status == ProcessStatus::Paused {
                "frozen".to_owned()
            } else {
                word
            };
            let size = (size - 5.0).max(10.0);
            let short = line(second, size, &word).or(line(second, size, &self.status.simple_words()), space);
            line(second, size, &self.said(&word, broker)).or(short, space)
        });
        self.labels.extend(state.into_iter().chain([name]));
        if has_pulse {
            let space = Rect::new(left, rect.y + header * 0.63, space - pad / 2.0, header * 0.25);
            self.pulse = pulse(broker, view.now_us, space);
        }
    }
}
