//! The producers: who they are or what holds them up, and how the last key found its partition.

use super::failover::piles::ProducerBuffer;
use super::grid::Grid;
use super::label::{grouped, seconds};
use super::layout::Captions;
use crate::trouble_marks::trouble_ink;
use partitura_draw::{Ink, Label, Rect};
use partitura_engine::observe::ClusterView;
use partitura_run::trouble::{Trouble, TroubleKind};

/// The strip below the brokers. It stands for all producers of the shown topic.
#[derive(Debug, Clone, PartialEq)]
pub struct ProducerStrip {
    /// Its frame.
    pub rect: Rect,
    /// Its name, and who the producers are or what holds them up.
    pub labels: Vec<Label>,
    /// How full `buffer.memory` is; `None` while that does not matter.
    pub buffer: Option<Buffer>,
    /// At most two lines on how the last key found its partition. The last one is the result.
    pub computation: Vec<Label>,
    /// The place of those lines, for a ring. It is the whole strip if they have no space.
    pub computation_rect: Rect,
    /// The records that wait for each partition; `None` if the grid has no place for them.
    pub vessels: Option<ProducerBuffer>,
    /// Records are stuck in the producers, or fail there.
    pub is_stuck: bool,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

/// How full the fullest `buffer.memory` is.
#[derive(Debug, Clone, PartialEq)]
pub struct Buffer {
    /// The whole bar, which stands for all of `buffer.memory`.
    pub track: Rect,
    /// The used part, from the left.
    pub part: Rect,
    /// `buffer 87 %`.
    pub label: Option<Label>,
    /// Nearly full: the next `send()` may block.
    pub full: bool,
}

/// A fuller buffer is always shown, in thousandths.
const BUFFER_TO_SHOW: u64 = 200;
/// Smallest font of the computation.
const SMALLEST: f64 = 9.5;
/// In thousandths.
const NEARLY_FULL: u64 = 900;

/// What holds the producers up, the worst first: a blocked `send()`, records in front of it, a quota.
pub fn producers(view: &ClusterView) -> Vec<String> {
    let of = view.producers.len();
    let mut said = Vec::new();
    let blocked = view.producers.iter().filter(|producer| producer.blocked).count();
    if blocked > 0 {
        said.push(match of {
            1 => "send() blocks".to_owned(),
            _ => format!("send() blocks {blocked} of {of}"),
        });
    }
    let waits: u64 = view.producers.iter().map(|producer| producer.backlog).sum();
    if waits > blocked as u64 {
        said.push(format!("{} to send", grouped(waits)));
    }
    let until = view.producers.iter().filter_map(|producer| producer.throttled_until_us);
    let left = until.max().map_or(0, |until| until.saturating_sub(view.now_us));
    if left > 0 {
        said.push(format!("throttled {}", seconds(left)));
    }
    said
}

/// In thousandths, of the fullest buffer.
fn filled(view: &ClusterView, captions: &Captions) -> Option<u64> {
    let most = view.producers.iter().map(|producer| producer.buffered_bytes).max()?;
    let whole = Some(captions.buffer_memory).filter(|bytes| *bytes > 0)?;
    Some((most.saturating_mul(1000) / whole).min(1000))
}

impl ProducerStrip {
    /// Lays out [`Grid::strip`], and the vessels of the buffer.
    pub fn new(view: &ClusterView, captions: &Captions, grid: &Grid) -> Self {
        let mut strip = Self::texts(view, captions, grid);
        if grid.buffer == Some(strip.rect) {
            (strip.labels, strip.buffer, strip.computation) = Default::default();
            strip.computation_rect = strip.rect;
        }
        strip.vessels = ProducerBuffer::new(view, &captions.failover, grid);
        strip.is_stuck = captions.troubles.of_producers().is_some_and(Trouble::is_fault);
        strip
    }

    /// The size of the strip decides whether the texts are beside or below each other.
    fn texts(view: &ClusterView, captions: &Captions, grid: &Grid) -> Self {
        let rect = grid.strip;
        let in_one = rect.w >= Grid::STRIP_IN_ONE;
        let pad = if in_one { 14.0 } else { 10.0 };
        let (left, space) = (rect.x + pad, rect.w - 2.0 * pad);
        let is_held_up = !producers(view).is_empty();
        let kinds = [
            TroubleKind::RecordsWait,
            TroubleKind::SendsFail,
            TroubleKind::SlowWrites,
        ];
        let worst = kinds.into_iter().filter_map(|kind| captions.troubles.of_kind(kind));
        let worst = worst.map(|trouble| captions.troubles.summed_up(trouble));
        let troubles: Vec<String> = worst.chain(producers(view)).collect();
        let filled = filled(view, captions);
        let is_shown = |filled: &u64| grid.limited || is_held_up || *filled >= BUFFER_TO_SHOW;
        let shown = filled.filter(is_shown);
        if rect.h <= Grid::STRIP_LINE {
            return Self::line(rect, captions, &troubles, filled, shown);
        }
        let name_y = rect.y + if in_one { 22.0 } else { 20.0 };
        let name = Label::new(left, name_y, 12.5, Ink::Text, "Producers").strong();
        let mut labels = Vec::with_capacity(2);
        let about_space = if captions.no_computation {
            space - 24.0
        } else {
            (space * 0.42).min(270.0)
        };
        let (x, width, first, step) = if in_one {
            (left + about_space + 12.0, space - about_space - 12.0, 22.0, 18.0)
        } else {
            (left, space, 42.0, 17.0)
        };
        let beside = name.bounds().right() + 8.0;
        labels.push(if in_one {
            about(&troubles, captions, 11.0, about_space).at(left, rect.y + 40.0)
        } else {
            let space = left + space - beside;
            about(&troubles, captions, 10.5, space).at(beside, rect.y + 20.0)
        });
        let buffer = shown.map(|filled| {
            if in_one {
                Buffer::beside(filled, beside, left + about_space, rect.y + 22.0)
            } else {
                Buffer::beneath(filled, left, left + space, rect.bottom() - 6.0)
            }
        });
        labels.push(name);
        let title = title(captions, &troubles, filled);
        Self {
            rect,
            labels,
            buffer,
            computation: computation(captions, x, rect.y + first, width, step),
            computation_rect: Rect::new(x - 8.0, rect.y + first - 16.0, width + 12.0, step + 24.0),
            vessels: None,
            is_stuck: false,
            title,
        }
    }

    /// One line, without the computation. `shown` is how full the buffer is, if that matters.
    fn line(rect: Rect, captions: &Captions, troubles: &[String], filled: Option<u64>, shown: Option<u64>) -> Self {
        let (y, right) = (rect.y + 16.0, rect.right() - 10.0);
        let name = Label::new(rect.x + 10.0, y, 11.0, Ink::Text, "Producers").strong();
        let left = name.bounds().right() + 8.0;
        let end = right - shown.map_or(0.0, |_| rect.w * 0.3);
        Self {
            rect,
            labels: vec![about(troubles, captions, 11.0, end - left - 4.0).at(left, y), name],
            buffer: shown.map(|filled| Buffer::beside(filled, end, right, y)),
            computation: Vec::new(),
            computation_rect: rect,
            vessels: None,
            is_stuck: false,
            title: title(captions, troubles, filled),
        }
    }
}

impl Buffer {
    fn new(filled: u64, track: Rect, label: Option<Label>) -> Self {
        let part = track.w * filled as f64 / 1000.0;
        Self {
            track,
            part: Rect::new(track.x, track.y, part, track.h),
            label,
            full: filled >= NEARLY_FULL,
        }
    }

    /// The last line of a narrow strip: the bar, with its figure to the right.
    fn beneath(filled: u64, left: f64, right: f64, middle: f64) -> Self {
        let tone = if filled >= NEARLY_FULL { Ink::Bad } else { Ink::Soft };
        let label = Label::new(right, middle + 3.0, 9.0, tone, format!("buffer {}\u{a0}%", filled / 10));
        let longest = 12.0 * 9.0 * 0.58;
        let track = Rect::new(left, middle - 1.5, right - left - longest - 6.0, 3.0);
        Self::new(filled, track, Some(label.end()))
    }

    /// Between the name and the computation: the bar, with its figure to the right.
    fn beside(filled: u64, left: f64, right: f64, baseline: f64) -> Self {
        let tone = if filled >= NEARLY_FULL { Ink::Bad } else { Ink::Soft };
        let label = |text: String| Label::new(right, baseline, 10.5, tone, text).mono().end();
        let figure = format!("{}\u{a0}%", filled / 10);
        let long = label(format!("buffer {figure}"));
        let longest = label("buffer 100\u{a0}%".to_owned()).width();
        let (label, width) = if right - left >= longest + 30.0 {
            (long, longest)
        } else {
            (label(figure), label("100\u{a0}%".to_owned()).width())
        };
        let end = right - width - 6.0;
        Self::new(
            filled,
            Rect::new(left, baseline - 6.0, (end - left).max(0.0), 4.0),
            Some(label),
        )
    }
}

/// Who the producers are, or what holds them up. A long text gets a slightly smaller font, and then loses whole parts.
fn about(troubles: &[String], captions: &Captions, size: f64, space: f64) -> Label {
    let (text, tone) = if troubles.is_empty() {
        (captions.producers.clone(), Ink::Soft)
    } else {
        let worst = captions.troubles.of_producers();
        (
            troubles.join(" · "),
            worst.map_or(Ink::Warn, |worst| trouble_ink(worst.severity)),
        )
    };
    let mut label = Label::new(0.0, 0.0, size, tone, text);
    label.size = (0.999 * space / label.width() * size).clamp(size - 1.0, size);
    while label.width() > space
        && let Some(end) = label.text.rfind(" · ")
    {
        label.text.truncate(end);
    }
    label.fit(space)
}

/// How the last key found its partition, in the largest font that fits.
fn computation(captions: &Captions, x: f64, y: f64, width: f64, step: f64) -> Vec<Label> {
    let space = width / 0.603;
    // If a line is too long, its beginning is left out, because the result is at the end.
    let end = |line: &'_ String| match line.split_once(" = ") {
        Some((_, end)) if line.chars().count() as f64 * SMALLEST > 0.999 * space => end.to_owned(),
        _ => line.clone(),
    };
    let lines: Vec<String> = captions.computation.iter().take(2).map(end).collect();
    let last = lines.len().saturating_sub(1);
    let longest = lines.iter().map(|line| line.chars().count()).max().unwrap_or(0);
    // A little less than fits, or rounding cuts the last letter.
    let size = (0.999 * space / longest as f64).clamp(SMALLEST, 11.5);
    let label = |(i, line): (usize, &String)| {
        let tone = if i == last { Ink::Text } else { Ink::Soft };
        let label = Label::new(x, y + step * i as f64, size, tone, line.as_str()).mono();
        label.fit(width).strong_if(i == last)
    };
    lines.iter().enumerate().map(label).collect()
}

fn title(captions: &Captions, troubles: &[String], filled: Option<u64>) -> String {
    let mut title = format!("Producers: {}.", captions.producers);
    if !troubles.is_empty() {
        title += &format!(" {}.", troubles.join(", "));
    }
    if let Some(filled) = filled.filter(|filled| *filled > 0) {
        title += &format!(" buffer.memory is {}\u{a0}% full.", filled.div_ceil(10));
    }
    if !captions.computation.is_empty() {
        title += &format!(" {}", captions.computation.join(", "));
    }
    title
}
