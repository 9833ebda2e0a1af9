//! A partition: its name, its share of the traffic, its keys and its metrics.

use super::drains;
use super::failover::facts::PartitionFacts;
use super::grid::{Detail, Grid};
use super::label::{Badge, Kind, grouped, seconds};
use super::metrics::{Metric, metrics};
use super::warmth::{HeatBar, MEDIUM_BAR_PX, TALL_BAR_PX, THIN_BAR_PX, Warmth, load};
use crate::palette::Palette;
use partitura_draw::{Colour, Ink, Label, Point, Rect};
use partitura_engine::base::{BrokerIds, KeyId, Micros};
use partitura_engine::observe::{ClusterView, Drain, PartitionView};
use partitura_lesson as lesson;
use partitura_run::trouble::Trouble;

/// The head of a partition's row, left of the brokers.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RowHead {
    /// The index of the partition in the shown topic.
    pub partition: u16,
    /// The head alone.
    pub rect: Rect,
    /// The whole row, up to the right edge of the group.
    pub band: Rect,
    /// Name, and what is unusual.
    pub labels: Vec<Label>,
    /// Its share: `14 %`.
    pub share: Option<Label>,
    /// The share as a bar: the track, which is the share of the busiest row, and the filled part. With capacities, the
    /// load takes this place.
    pub bar: Option<(Rect, Rect)>,
    /// Load on its leader.
    pub heat: Option<RowHeat>,
    /// The most frequent keys.
    pub chips: Vec<Chip>,
    /// Kafka's metrics that count it.
    pub badges: Vec<Badge>,
    /// Gets much more than its fair share.
    pub hot: bool,
    /// It has a fault, which colours the whole row.
    pub is_faulty: bool,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

/// The load of a partition, where brokers have a capacity.
#[derive(Debug, Clone, PartialEq)]
pub struct RowHeat {
    /// In the place of the bar of the share.
    pub bar: HeatBar,
    /// `load 140 %`
    pub label: Option<Label>,
}

/// What the head of a row is made from.
pub struct RowFacts<'v> {
    /// Translates brokers to the numbers that the user sees.
    pub ids: &'v BrokerIds,
    /// Its leader, replicas and traffic.
    pub partition: &'v PartitionView,
    /// When its lag is gone.
    pub drain: Option<&'v Drain>,
    /// Its share of the topic's records, from 0 to 1000: see [`share_of`].
    pub share_permille: u32,
    /// The share of the busiest row, which has a full bar.
    pub busiest_permille: u32,
    /// Its worst trouble.
    pub trouble: Option<&'v Trouble>,
    /// Number of partitions in the topic.
    pub partitions: usize,
    /// Records that wait for it or are lost.
    pub failover: PartitionFacts,
    /// Whether brokers have a capacity, so that load has a place.
    pub limited: bool,
    /// The virtual time of the picture.
    pub now_us: Micros,
}

impl RowFacts<'_> {
    /// Whether its load has a place. A row without a leader keeps the place, so that nothing moves.
    fn has_heat(&self) -> bool {
        self.limited && (self.partition.heat_permille.is_some() || self.partition.leader.is_none())
    }
}

/// Width of a head with share and load side by side.
const WIDE_ENOUGH_FOR_BOTH: f64 = 112.0;
/// Width of a head with the word `load` beside the name.
const WIDE_ENOUGH_FOR_WORD: f64 = 104.0;

impl RowHead {
    /// The bar compares with the share of the busiest row, or with the capacity of the leader.
    pub fn new(seen: &RowFacts, row: usize, grid: &Grid, palette: &Palette) -> Self {
        let view = seen.partition;
        let (x, w) = grid.heads;
        let rect = Rect::new(x, grid.row_top(row), w, grid.cell_height());
        let hot = is_hot(view, seen.partitions) && !grid.parts.close_up;
        let mut head = Self {
            partition: view.index,
            rect,
            band: grid.band(row),
            hot,
            is_faulty: seen.trouble.is_some_and(Trouble::is_fault),
            title: title(seen, hot, palette),
            ..Self::default()
        };
        match grid.detail {
            _ if grid.parts.close_up => {
                let size = (w * 0.6).min(17.0);
                head.labels.push(head.name(rect.h / 2.0 + size * 0.36, size));
            }
            Detail::Full => head.full(seen, palette),
            Detail::Medium => head.medium(seen, palette),
            Detail::Line => head.line(seen),
        }
        head
    }

    fn name(&self, y: f64, size: f64) -> Label {
        let text = format!("P{}", self.partition);
        Label::new(self.rect.x, self.rect.y + y, size, Ink::Text, text).strong()
    }

    /// Draws the bar of the share or of the load.
    fn draw_bar(&mut self, seen: &RowFacts, x: f64, y: f64, w: f64, h: f64) {
        let track = Rect::new(x, self.rect.y + y, w, h);
        if seen.has_heat() {
            let (bar, label) = (HeatBar::new(track, seen.partition.heat_permille), None);
            self.heat = Some(RowHeat { bar, label });
        } else {
            let part = f64::from(seen.share_permille) / f64::from(seen.busiest_permille.max(1));
            self.bar = Some((track, Rect::new(track.x, track.y, (w * part).clamp(0.0, w), h)));
        }
    }

    /// Adds the figure beside the bar: the share, or the load with its word if there is space.
    fn figure(&mut self, seen: &RowFacts, label: Label, with_word: bool) {
        if let Some(heat) = &mut self.heat {
            let (asked, warmth) = (load(seen.partition.heat_permille), heat.bar.warmth);
            let text = if with_word { format!("load {asked}") } else { asked };
            let label = label.mono().text(text).ink(warmth.tone());
            heat.label = Some(label.strong_if(warmth.is_hot()));
        } else {
            self.share = Some(self.share(seen, label));
        }
    }

    fn share(&self, seen: &RowFacts, label: Label) -> Label {
        let is_warned = self.hot && !seen.has_heat();
        let tone = if is_warned { Ink::Warn } else { Ink::Soft };
        let text = percent(seen.share_permille);
        label.mono().text(text).ink(tone).strong_if(is_warned)
    }

    fn at(&self, x: f64, y: f64, size: f64) -> Label {
        Label::new(x, self.rect.y + y, size, Ink::Soft, String::new())
    }

    /// Name; share or load with its bar; keys; what is unusual.
    fn full(&mut self, seen: &RowFacts, palette: &Palette) {
        let view = seen.partition;
        let (x, w, rect) = (self.rect.x, self.rect.w, self.rect);
        let (name, narrow) = (self.name(20.0, 17.0), w < 80.0);
        self.draw_bar(seen, x, 48.0, w, TALL_BAR_PX);
        let both = seen.has_heat() && w >= WIDE_ENOUGH_FOR_BOTH;
        if both {
            self.share = Some(self.share(seen, self.at(x, 40.0, 12.0)));
            self.figure(seen, self.at(x + w, 40.0, 10.5).end(), true);
        } else {
            let size = if seen.has_heat() && !narrow { 11.0 } else { 12.0 };
            self.figure(seen, self.at(x, 40.0, size), !narrow);
        }
        // Name and share each have space for a badge beside them, even while there is none.
        let beside = |label: &Label| (label.bounds().right() + 6.0, x + w + 8.0, label.at.y - 1.0);
        let places = match &self.share {
            _ if narrow => vec![(x - 2.0, x + w + 8.0, rect.bottom() - 6.0)],
            Some(share) if !both => vec![beside(&name), beside(share)],
            _ => vec![beside(&name)],
        };
        self.place(&metrics(view), &places);
        let taken = narrow && !self.badges.is_empty();
        if narrow && seen.has_heat() {
            let word = self.at(x + w, 20.0, 9.0).end().text("load");
            if word.bounds().x >= name.bounds().right() {
                self.labels.push(word);
            }
        }
        self.labels.push(name);
        self.chips = chips(view, palette, Point::new(x + 8.0, rect.y + 70.0), 8.0, w);
        let below = |tone: Ink, text: String| {
            let label = Label::new(x, rect.y + (rect.h - 3.0).min(93.0), 11.0, tone, text);
            label.clone().strong().or(label.size(10.0), w + 8.0)
        };
        let lost = Some(seen.failover.lost).filter(|lost| *lost > 0);
        let fault = seen.trouble.filter(|trouble| trouble.is_fault());
        let fault = fault.map(|fault| fault.kind.label().to_owned());
        let fault = lost.map(|lost| format!("{} lost", grouped(lost))).or(fault);
        if let Some(fault) = fault.filter(|_| rect.h >= 90.0 && !taken) {
            self.labels.push(below(Ink::Bad, fault));
        } else if self.hot && rect.h >= 96.0 && !taken {
            self.labels
                .push(below(Ink::Warn, why_hot(view)).detail(lesson::Detail::Load.name()));
        } else if self.hot && !seen.has_heat() && rect.h < 96.0 && self.badges.is_empty() {
            self.labels.push(word_hot(x + w, rect.y + 20.0).end());
        }
    }

    /// Name and figure over the bar; keys and a badge beneath it.
    fn medium(&mut self, seen: &RowFacts, palette: &Palette) {
        let view = seen.partition;
        let (x, w, rect) = (self.rect.x, self.rect.w, self.rect);
        let (name, aside) = (self.name(14.0, 14.0), w >= 80.0);
        self.draw_bar(seen, x, 21.0, w, MEDIUM_BAR_PX);
        if aside {
            let size = if seen.has_heat() { 10.5 } else { 11.0 };
            self.figure(seen, self.at(x + w, 14.0, size).end(), w >= WIDE_ENOUGH_FOR_WORD);
        } else if rect.h >= 48.0 {
            self.figure(seen, self.at(x, 40.0, 10.5), false);
        }
        let word = word_hot(x + name.width() + if aside { 8.0 } else { 3.0 }, rect.y + 14.0);
        let fits = word.bounds().right() <= x + w - if aside { 36.0 } else { 0.0 };
        if self.hot && fits && !(aside && seen.has_heat()) {
            self.labels.push(word);
        }
        self.labels.push(name);
        let place = match (aside, rect.h) {
            (true, 42.0..) => Some((x, x + w + 4.0, rect.y + 40.0)),
            (false, 60.0..) => Some((x - 2.0, x + w + 8.0, rect.bottom() - 5.0)),
            _ => None,
        };
        let counting = metrics(view);
        self.place(&counting, place.as_slice());
        if self.badges.is_empty() {
            self.warn(seen, rect.y + 14.0);
        }
        if aside && rect.h >= 42.0 {
            let space = self.badges.first().map_or(w, |badge| badge.rect.x - 4.0 - x);
            self.chips = chips(view, palette, Point::new(x + 7.0, rect.y + 36.0), 7.0, space);
        }
    }

    /// Name, bar and figure in one line.
    fn line(&mut self, seen: &RowFacts) {
        let (x, w, rect) = (self.rect.x, self.rect.w, self.rect);
        let middle = rect.h / 2.0;
        let baseline = middle + 4.0;
        self.labels.push(self.name(baseline, 12.0));
        self.warn(seen, rect.y + baseline);
        if w < 80.0 {
            let name = if seen.partitions > 100 { 35.0 } else { 28.0 };
            return self.draw_bar(seen, x + name, middle - THIN_BAR_PX / 2.0, w - name, THIN_BAR_PX);
        }
        let (is_heat, worded) = (seen.has_heat(), w >= 100.0);
        // Names with three digits are wider.
        let (x, w) = if seen.partitions > 100 {
            (x + 5.0, w - 5.0)
        } else {
            (x, w)
        };
        let left = match (worded, is_heat, self.hot) {
            (true, true, _) => 60.0,
            (true, false, true) => 58.0,
            _ => 32.0,
        };
        let right = if is_heat { 42.0 } else { 38.0 };
        self.draw_bar(
            seen,
            x + left,
            middle - THIN_BAR_PX / 2.0,
            w - left - right,
            THIN_BAR_PX,
        );
        self.figure(seen, self.at(x + w, baseline, 10.5).end(), false);
        if worded && is_heat {
            self.labels.push(self.at(x + 32.0, baseline, 10.5).text("load"));
        } else if worded && self.hot {
            self.labels.push(word_hot(x + 32.0, rect.y + baseline));
        }
    }

    /// Fills the places with badges, as far as they go.
    fn place(&mut self, counting: &[Metric], places: &[(f64, f64, f64)]) {
        let placed = counting.iter().zip(places);
        self.badges
            .extend(placed.filter_map(|(metric, (left, right, y))| metric.badge(*left, *right, *y)));
    }

    /// Where no badge fits: a sign in the margin.
    fn warn(&mut self, seen: &RowFacts, y: f64) {
        let tone = match metrics(seen.partition).first().map(|worst| worst.kind()) {
            _ if self.is_faulty => Ink::Bad,
            Some(Kind::Bad) => Ink::Bad,
            Some(Kind::Warn) => Ink::Warn,
            _ => return,
        };
        let sign = Label::new(self.rect.x - 8.0, y, 11.0, tone, "!");
        self.labels.push(sign.strong());
    }
}

fn word_hot(x: f64, y: f64) -> Label {
    Label::new(x, y, 10.5, Ink::Warn, "hot")
        .strong()
        .detail(lesson::Detail::Load.name())
}

/// A subject as a dot with its letter. A subject with salted or compound keys is still one dot.
#[derive(Debug, Clone, PartialEq)]
pub struct Chip {
    /// The subject. A lesson can point at it.
    pub key: KeyId,
    /// In the head of the row.
    pub centre: Point,
    /// In units of the drawing.
    pub radius: f64,
    /// The same as on the subject's records.
    pub colour: Colour,
    /// The letters of the subject: `A`.
    pub label: String,
}

impl Chip {
    /// The square around the dot.
    pub fn rect(&self) -> Rect {
        Rect::new(self.centre.x, self.centre.y, 0.0, 0.0).inset(-self.radius)
    }
}

/// The most frequent subjects of a partition, as many as fit.
pub(super) fn chips(view: &PartitionView, palette: &Palette, first: Point, radius: f64, width: f64) -> Vec<Chip> {
    let step = 2.0 * radius + 5.0;
    let space = ((width + 5.0) / step).floor() as usize;
    let chip = |(i, (key, _)): (usize, &(_, u64))| Chip {
        key: *key,
        centre: Point::new(first.x + step * i as f64, first.y),
        radius,
        colour: palette.colour(*key),
        label: palette.label(*key).to_owned(),
    };
    view.top.iter().take(space).enumerate().map(chip).collect()
}

/// Whether a partition asks for most of what its leader can do. Without such a limit: whether it gets well over twice
/// its fair share of the latest records (with two partitions, nine tenths).
pub fn is_hot(partition: &PartitionView, rows: usize) -> bool {
    if partition.heat_permille.is_some() {
        return Warmth::from_permille(partition.heat_permille).is_hot();
    }
    let even = 1000 / rows.max(1) as u32;
    rows > 1 && partition.sent >= 50 && partition.recent_permille >= (even * 11 / 5).min(900)
}

/// The share that rows show: of the latest records, as in [`is_hot`]; of all records if nothing was sent lately.
pub fn share_of(view: &ClusterView) -> impl Fn(&PartitionView) -> u32 + Copy + use<> {
    let lately = view.partitions.iter().any(|partition| partition.recent_permille > 0);
    move |partition| {
        if lately {
            partition.recent_permille
        } else {
            partition.share_permille
        }
    }
}

/// `14 %`; below one percent, `<1 %`.
pub fn percent(permille: u32) -> String {
    match permille {
        0 => "0\u{a0}%".to_owned(),
        1..10 => "<1\u{a0}%".to_owned(),
        _ => format!("{}\u{a0}%", (permille + 5) / 10),
    }
}

/// `hot: 1 key, 63 %`.
pub(super) fn why_hot(view: &PartitionView) -> String {
    let share = percent(view.recent_permille);
    match view.top.first() {
        Some((_, count)) if count * 10 >= view.sent * 8 => format!("hot: 1 key, {share}"),
        _ => format!("hot: {share}"),
    }
}

pub(super) fn title(seen: &RowFacts, hot: bool, palette: &Palette) -> String {
    let view = seen.partition;
    let keys: Vec<&str> = view.top.iter().take(4).map(|(key, _)| palette.text(*key)).collect();
    let leader = view.leader.map_or_else(
        || "no leader".to_owned(),
        |broker| format!("led by broker {}", seen.ids.of(broker)),
    );
    let mut counted = String::new();
    for metric in metrics(view) {
        counted += &format!(" {}: {}.", metric.short_name(), metric.meaning());
    }
    if let Some(since) = view.unavailable_since_us {
        counted += &format!(" No writes for {}.", seconds(seen.now_us.saturating_sub(since)));
    }
    if let Some(trouble) = seen.trouble.filter(|trouble| trouble.is_fault()) {
        counted += &format!(" {}.", trouble.sentence);
    }
    if seen.failover.lost > 0 {
        counted += &format!(" Acknowledged records lost: {}.", grouped(seen.failover.lost));
    }
    if view.heat_permille.is_some() {
        counted += &format!(" Load: {} of what its leader can write.", load(view.heat_permille));
    }
    let lag = seen
        .drain
        .map_or_else(|| format!("lag {}", grouped(view.lag)), drains::said);
    format!(
        "Partition {}: {} of all records ({}), {} of the latest, {leader}, {} of {} replicas in sync, {lag}{}{}{}.{counted}",
        view.index,
        percent(view.share_permille),
        grouped(view.sent),
        percent(view.recent_permille),
        view.isr.len(),
        view.replicas.len(),
        if hot { ", hot" } else { "" },
        if keys.is_empty() { "" } else { ", top keys: " },
        keys.join(", "),
    )
}
