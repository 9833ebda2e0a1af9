//! A broker: its name, its state, its rack, its heartbeat.

use super::failover::heartbeats::SessionRing;
use super::grid::Grid;
use super::label::{Badge, Kind, seconds};
use super::layout::Captions;
use super::offices::{controller_title, offices, place_badges};
use super::warmth::{HeatBar, load};
use crate::process::ProcessStatus;
use crate::trouble_marks::trouble_ink;
use partitura_draw::{Ink, Label, Point, Rect};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::{BrokerView, ClusterView, ControllerView};
use partitura_engine::sim::ProcessState;
use partitura_lesson::Detail;
use partitura_run::format::counted;
use partitura_run::trouble::{Severity, TroubleKind};

/// The column of a broker, with its head.
#[derive(Debug, Clone, PartialEq)]
pub struct BrokerHead {
    /// The engine's id, which can differ from the number in its name.
    pub broker: BrokerId,
    /// The whole column, from the head to below the last row.
    pub rect: Rect,
    /// Decides the style of the column.
    pub status: ProcessStatus,
    /// Name, state, rack, silence.
    pub labels: Vec<Label>,
    /// Controller, coordinator, slow disk.
    pub badges: Vec<Badge>,
    /// The last heartbeats on a time axis that ends now.
    pub beats: Vec<Rect>,
    /// The time axis.
    pub beat_line: Option<Rect>,
    /// How bad it is that its disk is full or slow; `None` if it is neither.
    pub disk_trouble: Option<Severity>,
    /// What is left of its session. With a ring, the head has no other clock.
    pub ring: Option<SessionRing>,
    /// In a close-up: its last heartbeats as a line with spikes.
    pub pulse: Vec<Point>,
    /// Load; `None` without a capacity.
    pub heat: Option<HeatBar>,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

/// Time span of the heartbeat axis.
const SPAN_US: f64 = 18_000_000.0;
/// A silence is reported if it is longer than this many usual pauses.
const PAUSES: u64 = 2;
/// A shorter heartbeat axis is left out.
const SHORTEST_LINE: f64 = 12.0;
/// The shortest queue that is reported.
const QUEUE_TO_SAY_US: Micros = 50_000;
/// The usual pause until enough heartbeats are known: `broker.heartbeat.interval.ms`.
const FIRST_PAUSE_US: Micros = 2_000_000;

impl BrokerHead {
    /// Lays out the head at the top of `rect`: in three lines if the grid is spacious, and else in two.
    pub fn new(broker: &BrokerView, view: &ClusterView, captions: &Captions, grid: &Grid, rect: Rect) -> Self {
        let status = ProcessStatus::from_broker(broker, view);
        let silence = silence(broker, view.now_us);
        let pad = if rect.w >= 108.0 {
            14.0
        } else {
            (rect.w * 0.12).clamp(2.0, 8.0)
        };
        let mut troubles = captions.troubles.iter();
        let disk = troubles.find(|one| one.kind == TroubleKind::DiskLimited && one.nodes.contains(&broker.id.into()));
        let mut head = Self {
            broker: broker.id,
            rect,
            status,
            labels: Vec::new(),
            badges: Vec::new(),
            beats: Vec::new(),
            beat_line: None,
            ring: SessionRing::new(broker, view, &captions.failover, grid, &rect),
            disk_trouble: disk.map(|trouble| trouble.severity),
            pulse: Vec::new(),
            heat: None,
            title: title(broker, view, status, silence),
        };
        let space = (rect.x + pad, rect.right() - pad);
        if grid.parts.close_up {
            head.close_up(broker, view, grid);
        } else if grid.spacious {
            head.three_lines(broker, view, silence, space);
        } else {
            head.two_lines(broker, view, silence, space);
        }
        if grid.limited {
            head.asked(broker, grid, space);
        }
        head
    }

    /// The last line: load, and how long new work waits. Only the width decides which words are there, so that nothing
    /// moves.
    fn asked(&mut self, broker: &BrokerView, grid: &Grid, (left, right): (f64, f64)) {
        let bottom = self.rect.y + grid.header;
        let permille = broker.heat_permille.filter(|_| !self.status.is_gone());
        let bar = HeatBar::new(Rect::new(left, bottom - 5.0, right - left, 4.0), permille);
        let size = if grid.spacious { 10.5 } else { 9.0 };
        let characters = (right - left) / Label::new(0.0, 0.0, size, Ink::Soft, "0").mono().width();
        let line = |x: f64, word: &str, figure: String| {
            let label = Label::new(x, bottom - 10.0, size, bar.warmth.tone(), format!("{word}{figure}")).mono();
            if bar.warmth.is_hot() { label.strong() } else { label }
        };
        let (load_word, queue_word) = match characters {
            22.0.. => ("load ", "queue "),
            17.0.. => ("", "queue "),
            _ => ("", ""),
        };
        let asked = line(left, load_word, load(permille)).fit(right - left);
        let waits = Some(broker.queue_us).filter(|us| *us >= QUEUE_TO_SAY_US);
        let queue = waits.map(|us| line(right, queue_word, seconds(us)).end());
        let queue = queue.filter(|queue| asked.bounds().right() + 2.0 <= queue.bounds().x);
        self.labels.extend(queue.into_iter().chain([asked]));
        self.heat = Some(bar);
    }

    pub(super) fn tone(&self) -> Ink {
        match self.status {
            ProcessStatus::Running => self.disk_trouble.map_or(Ink::Text, trouble_ink),
            status => status.tone(),
        }
    }

    /// Line 1: name and heartbeats. Line 2: state, or else the rack. Line 3: offices, or else the silence. Each line
    /// has a fixed place, so that nothing moves.
    fn three_lines(
        &mut self,
        broker: &BrokerView,
        view: &ClusterView,
        silence: Option<Micros>,
        (left, right): (f64, f64),
    ) {
        let (y, tone) = (self.rect.y, self.tone());
        // The first two lines stand beside the ring, and may use the margin.
        let (start, end) = match &self.ring {
            Some(ring) => (ring.centre.x + ring.radius + 7.0, self.rect.right() - 3.0),
            None => (left, right),
        };
        let silence = silence.filter(|_| self.ring.is_none());
        let name = Label::new(start, y + 23.0, 14.0, tone, "").strong();
        let name = named(name, view.broker_ids.of(broker.id), end - start, 0.0);
        let line = (right - name.bounds().right() - 6.0).min(44.0);
        self.labels.push(name);
        if line >= SHORTEST_LINE && self.ring.is_none() {
            self.heartbeat(broker, view.now_us, Rect::new(right - line, y + 11.0, line, 12.0));
        }
        self.badges = place_badges(&offices(broker, view), left, right, y + 58.0);
        let silent = silence.map(|us| (format!("no heartbeat {}", seconds(us)), seconds(us)));
        let silent_tone = if broker.unfenced || broker.process == ProcessState::Stopped {
            Ink::Warn
        } else {
            Ink::Bad
        };
        let line = |tone: Ink, text: String| Label::new(start, y + 41.0, 11.0, tone, text);
        let second = match (self.notice(), &broker.rack) {
            (Some(word), _) => {
                let long = line(tone, self.said(&word, broker));
                let shorter = long.clone().size(10.0).or(line(tone, word).strong(), end - start);
                long.strong().or(shorter, end - start)
            }
            (None, Some(rack)) if rack.starts_with("rack") => line(Ink::Soft, rack.clone()),
            (None, Some(rack)) => line(Ink::Soft, format!("rack {rack}")),
            (None, None) => line(Ink::Soft, format!("leads {}", broker.leads)),
        };
        let below = |tone: Ink, text: String| Label::new(left, y + 58.0, 11.0, tone, text);
        match silent {
            Some((long, short)) if self.badges.is_empty() => {
                let short = below(silent_tone, format!("silent {short}"));
                self.labels.push(below(silent_tone, long).or(short, right - left));
            }
            Some((_, short)) => {
                let beside = Label::new(right, y + 41.0, 10.5, silent_tone, short);
                let beside = beside.mono().end().detail(Detail::Heartbeats.name());
                if second.width() <= beside.bounds().x - 6.0 - left {
                    self.labels.push(beside);
                }
            }
            None if self.status.is_gone() && self.badges.is_empty() => {
                let known = if broker.unfenced { "not noticed yet" } else { "fenced" };
                self.labels.push(below(Ink::Soft, known.to_owned()).fit(right - left));
            }
            None => {}
        }
        self.labels.push(second.fit(end - start));
    }

    /// What is unusual about it, in a word or two.
    pub(super) fn notice(&self) -> Option<String> {
        let is_full = self.disk_trouble == Some(Severity::Fault);
        self.status.notice().or_else(|| is_full.then(|| "disk full".to_owned()))
    }

    /// The controller fences a dead broker only when it notices.
    pub(super) fn said(&self, word: &str, broker: &BrokerView) -> String {
        if !broker.unfenced && !matches!(self.status, ProcessStatus::Fenced | ProcessStatus::Removed) {
            format!("{word}, fenced")
        } else {
            word.to_owned()
        }
    }

    fn two_lines(
        &mut self,
        broker: &BrokerView,
        view: &ClusterView,
        silence: Option<Micros>,
        (left, right): (f64, f64),
    ) {
        let (y, tone) = (self.rect.y, self.tone());
        let offices = offices(broker, view);
        let name = Label::new(left, y + 18.0, 13.0, tone, "").strong();
        let badge = if offices.is_empty() { 0.0 } else { 22.0 };
        let name = named(name, view.broker_ids.of(broker.id), right - left, badge);
        self.badges = place_badges(&offices, name.bounds().right() + 4.0, right, y + 17.5);
        self.labels.push(name);
        let line = Label::new(left, y + 33.0, 10.0, tone, String::new());
        match (self.notice(), silence) {
            (Some(word), _) => self.labels.push(line.text(word).fit(right - left)),
            (None, Some(us)) if right - left >= 40.0 => {
                self.labels.push(line.text(seconds(us)).ink(Ink::Warn).mono());
            }
            _ => self.heartbeat(broker, view.now_us, Rect::new(left, y + 26.0, right - left, 8.0)),
        }
    }

    /// One bar for each heartbeat. A silent broker leaves the right end empty.
    fn heartbeat(&mut self, view: &BrokerView, now: Micros, space: Rect) {
        for beat in &view.heartbeats_us {
            let age = now.saturating_sub(*beat) as f64 / SPAN_US;
            if age < 1.0 {
                let height = space.h * (1.0 - 0.55 * age);
                let x = space.right() - 2.0 - age * (space.w - 2.0);
                self.beats.push(Rect::new(x, space.bottom() - height, 2.0, height));
            }
        }
        self.beat_line = Some(Rect::new(space.x, space.bottom() - 0.5, space.w, 1.0));
    }
}

/// The longest name that fits: `Broker 101`, `B101` or `101`. The first one leaves space for a badge.
fn named(label: Label, id: u32, space: f64, badge: f64) -> Label {
    let long = label.text(format!("Broker {id}"));
    if long.width() + badge <= space {
        return long;
    }
    let short = long.text(format!("B{id}")).size(12.0);
    let bare = short.clone().text(id.to_string()).size(9.0);
    short.or(bare, space)
}

/// Time since the last heartbeat, if that is longer than usual.
fn silence(view: &BrokerView, now: Micros) -> Option<Micros> {
    let latest = *view.heartbeats_us.first()?;
    let pauses = view
        .heartbeats_us
        .windows(2)
        .map(|beats| beats[0].saturating_sub(beats[1]));
    let mut pauses: Vec<Micros> = pauses.collect();
    pauses.sort_unstable();
    let pause = if pauses.len() < 2 {
        FIRST_PAUSE_US
    } else {
        pauses[pauses.len() / 2]
    };
    let silent = now.saturating_sub(latest);
    let is_long = silent > PAUSES * pause.max(1_000);
    let is_expected = view.process != ProcessState::Removed;
    (is_expected && (is_long || (!view.unfenced && silent > 0))).then_some(silent)
}

fn title(broker: &BrokerView, view: &ClusterView, status: ProcessStatus, silence: Option<Micros>) -> String {
    let mut text = format!("Broker {}", view.broker_ids.of(broker.id));
    if let Some(rack) = &broker.rack {
        text += &format!(" in {}{rack}", if rack.starts_with("rack") { "" } else { "rack " });
    }
    text += &format!(
        ": leads {} of this topic",
        counted(u64::from(broker.leads), "partition")
    );
    if broker.coordinates {
        text += ", coordinates the group";
    }
    if broker.parked_produces > 0 {
        text += &format!(", {} produce requests wait for followers", broker.parked_produces);
    }
    if let Some(word) = status.notice() {
        text += &format!(", {word}");
        if !status.runs() {
            text += &format!(
                " since {}",
                seconds(view.now_us.saturating_sub(broker.process_since_us))
            );
        }
    }
    if !broker.unfenced && !matches!(status, ProcessStatus::Fenced | ProcessStatus::Removed) {
        text += ", fenced";
    }
    if let Some(us) = silence {
        text += &format!(", no heartbeat for {}", seconds(us));
    }
    if broker.disk_bytes_per_s.is_some() {
        text += ", slow disk";
    }
    if broker.heat_permille.is_some() {
        text += &format!(", load {} of what it can write", load(broker.heat_permille));
    }
    if broker.queue_us >= QUEUE_TO_SAY_US {
        text += &format!(", new writes wait {}", seconds(broker.queue_us));
    }
    text.push('.');
    if let Some(number) = broker.controller {
        text.push(' ');
        text += &controller_title(view, number);
    }
    text
}

const LOST: &str = "no active controller: no new leaders";
const LOST_SHORT: &str = "no active controller";

/// The line above the brokers, with the controllers that have a process of their own.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Quorum {
    /// The word `controllers`; `None` without seats or without space.
    pub label: Option<Label>,
    /// From left to right.
    pub seats: Vec<ControllerSeat>,
    /// The message that there is no active controller.
    pub lost: Option<Label>,
}

/// A controller in the line of the quorum.
#[derive(Debug, Clone, PartialEq)]
pub struct ControllerSeat {
    /// The number in its badge and in its `NodeId`.
    pub number: u8,
    /// The title describes its role in the quorum.
    pub badge: Badge,
    /// Its process is down or paused.
    pub down: bool,
}

/// Width of a seat, with the gap to the next one.
const SEAT: f64 = 24.0;

impl Quorum {
    /// Empty if the view has no controllers.
    pub fn new(view: &ClusterView, grid: &Grid) -> Self {
        let Some(Point { x, y }) = grid.quorum else {
            return Self::default();
        };
        let isolated = || view.controllers.iter().filter(|c| c.with_broker.is_none());
        let count = isolated().count() as f64;
        // The active controller has a box of its own. The seats are a list in the corner, as far as they fit.
        if let Some(active) = grid.controller {
            let left = grid.buffer.map_or(grid.heads.0, |buffer| buffer.x);
            let wire = grid.columns.first().map_or(active.x, |column| column.x.min(active.x));
            let y = active.y + 12.0;
            let seats = isolated().enumerate().filter(|_| left + SEAT * count <= wire);
            return Self {
                seats: seats
                    .map(|(place, one)| seat(view, one, left + SEAT * place as f64, y))
                    .collect(),
                ..Self::default()
            };
        }
        // With captions, the line ends where the group does, and the message takes the place of the captions.
        let right = grid.group.right();
        let left = if grid.captions.is_some() {
            right - SEAT * count + 4.0
        } else {
            x
        };
        let seats: Vec<ControllerSeat> = isolated()
            .enumerate()
            .map(|(place, controller)| seat(view, controller, left + SEAT * place as f64, y))
            .collect();
        let word = if count > 1.0 { "controllers" } else { "controller" };
        let name = Label::new(left - 6.0, y, 11.0, Ink::Faint, word)
            .end()
            .detail(Detail::Offices.name());
        let labelled = grid.captions.is_some() && !seats.is_empty();
        let free = if labelled { name.bounds().x - 8.0 } else { right };
        let from = if grid.captions.is_some() {
            x
        } else {
            left + SEAT * count
        };
        let lost = (view.active_controller.is_none() && !view.controllers.is_empty()).then(|| {
            let long = Label::new(from, y, 11.0, Ink::Bad, LOST).strong();
            let short = long.clone().text(LOST_SHORT);
            long.or(short, free - from)
        });
        let behind = (grid.low && !seats.is_empty() && lost.is_none()).then(|| name.clone().start().at(from, y));
        Self {
            label: labelled.then_some(name).or(behind),
            seats,
            lost,
        }
    }
}

fn seat(view: &ClusterView, controller: &ControllerView, x: f64, y: f64) -> ControllerSeat {
    let number = controller.number;
    let down = !ProcessStatus::from(controller.process).runs();
    let kind = match (down, view.active_controller == Some(number)) {
        (true, _) => Kind::Bad,
        (false, true) => Kind::Active,
        (false, false) => Kind::Standby,
    };
    let mut badge = Badge::new(x, y, kind, &number.to_string(), controller_title(view, number));
    badge.rect = Rect::new(x, badge.rect.y, SEAT - 4.0, Badge::HEIGHT);
    badge.label.at.x = badge.rect.centre().x;
    ControllerSeat { number, badge, down }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broker(beats: &[Micros]) -> BrokerView {
        BrokerView {
            unfenced: true,
            heartbeats_us: beats.to_vec(),
            ..super::super::sample::view(1, 3, 0, 1).brokers.remove(2)
        }
    }

    #[test]
    fn silence_is_measured_against_the_usual_pause() {
        let view = broker(&[6_000_000, 4_000_000, 2_000_000]);
        assert_eq!(silence(&view, 9_900_000), None);
        assert_eq!(silence(&view, 11_000_000), Some(5_000_000));
        assert_eq!(
            title(
                &view,
                &ClusterView::default(),
                ProcessStatus::Running,
                silence(&view, 11_000_000)
            ),
            "Broker 3 in rack c: leads 1 partition of this topic, no heartbeat for 5.0\u{a0}s."
        );
    }

    #[test]
    fn a_broker_that_was_never_heard_is_not_silent() {
        assert_eq!(silence(&broker(&[]), 99_000_000), None);
    }

    #[test]
    fn early_heartbeats_do_not_define_the_usual_pause() {
        assert_eq!(silence(&broker(&[60_000, 20_000]), 3_000_000), None);
        assert_eq!(silence(&broker(&[60_000, 20_000]), 5_060_000), Some(5_000_000));
    }
}
