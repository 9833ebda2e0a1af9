//! The chart: lanes over time, bands for rebalances, and the axis.

use super::lanes::{ChartLane, of_members, of_partitions};
use super::scene::{ChartHistory, ExplainedRebalance};
use partitura_engine::base::{EventId, Micros};
use partitura_format::{clock_s, time_down};
use partitura_run::controls::chart::ChartLanes;

/// The chart of one group, in CSS pixels from its upper left corner.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Chart {
    /// The width that the page gives the chart.
    pub(crate) width: f64,
    /// The total height of the lanes, the labels above them and the time axis below.
    pub(crate) height: f64,
    /// Upper edge of the lanes.
    pub(crate) top: f64,
    /// Lower edge of the lanes.
    pub(crate) bottom: f64,
    /// The time axis, which runs from left to right.
    pub(crate) axis: Axis,
    /// The x and the label of each tick on the time axis.
    pub(crate) ticks: Vec<(f64, String)>,
    /// The lanes, from top to bottom.
    pub(crate) lanes: Vec<ChartLane>,
    /// The bands that mark the rebalances, oldest first.
    pub(crate) bands: Vec<RebalanceBand>,
}

/// The width of the lane names in a wide chart.
const WIDE_NAMES: f64 = 112.0;
/// The width of the lane names in a narrow chart.
const NARROW_NAMES: f64 = 94.0;
/// Below this width, a chart is narrow.
const NARROW: f64 = 560.0;
/// Margin on the right.
const EDGE: f64 = 18.0;
/// Height of the texts below the lanes.
const FOOT: f64 = 20.0;
/// The minimum width of the time axis, and the height of the plot while it has no lanes.
const MIN_PLOT_SIZE: f64 = 40.0;

impl Chart {
    /// Lays out a group's history in a chart that is `width` pixels wide. The time axis runs from `x0` to `x1`, right
    /// of the lanes' names.
    pub(crate) fn new(history: &ChartHistory, lane_kind: ChartLanes, width: f64) -> Self {
        let names_width = if width < NARROW { NARROW_NAMES } else { WIDE_NAMES };
        let (from_us, until_us) = history.window.at(history.now_us);
        let axis = Axis {
            from_us,
            until_us,
            now_us: history.now_us,
            x0: names_width,
            x1: (width - EDGE).max(names_width + MIN_PLOT_SIZE),
        };
        // The rows of the rebalance labels are above the lanes.
        let top = f64::from(ROWS) * ROW + 6.0;
        let lanes = match lane_kind {
            ChartLanes::Members => of_members(history, &axis, top),
            ChartLanes::Partitions => of_partitions(history, &axis, top),
        };
        let bottom = lanes.last().map_or(top + MIN_PLOT_SIZE, |lane| lane.y + lane.h + 6.0);
        Self {
            width,
            height: bottom + FOOT,
            top,
            bottom,
            ticks: axis.ticks(),
            bands: bands(history, &axis),
            lanes,
            axis,
        }
    }
}

/// The chart's time axis, which maps times to x coordinates.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Axis {
    /// The virtual time at the left end.
    pub(crate) from_us: Micros,
    /// The virtual time at the right end. Early in a run it lies in the future.
    pub(crate) until_us: Micros,
    /// The current virtual time. Nothing is drawn beyond it.
    pub(crate) now_us: Micros,
    /// The x of `from_us`, in pixels.
    pub(crate) x0: f64,
    /// The x of `until_us`, in pixels.
    pub(crate) x1: f64,
}

/// The minimum distance between two ticks, in pixels.
const APART: f64 = 64.0;

impl Axis {
    /// Returns the x of a time, clamped to the axis.
    pub(crate) fn x(&self, at: Micros) -> f64 {
        let at = at.clamp(self.from_us, self.until_us);
        let span = (self.until_us - self.from_us).max(1);
        self.x0 + (self.x1 - self.x0) * (at - self.from_us) as f64 / span as f64
    }

    /// Returns the x range of the visible part of a time span, or `None` if it lies outside the axis.
    pub(crate) fn visible_range(&self, from: Micros, until: Micros) -> Option<(f64, f64)> {
        (until >= self.from_us && from <= self.until_us).then(|| (self.x(from), self.x(until)))
    }

    /// Returns the x and the label of each tick. The ticks are at multiples of a step that keeps them `APART` pixels
    /// apart: the smallest such round step, or any number of seconds if the axis is too long for those.
    pub(crate) fn ticks(&self) -> Vec<(f64, String)> {
        const STEPS_S: [Micros; 10] = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600];
        let span_us = (self.until_us - self.from_us).max(1);
        let max_ticks = ((self.x1 - self.x0) / APART).max(1.0) as Micros;
        let is_wide_enough = |step_s: &Micros| span_us / (step_s * 1_000_000) < max_ticks;
        let step_s = STEPS_S
            .into_iter()
            .find(is_wide_enough)
            .unwrap_or(span_us / 1_000_000 / max_ticks + 1);
        let step = step_s * 1_000_000;

        let first = self.from_us.div_ceil(step);
        (first..=self.until_us / step)
            .map(|n| (self.x(n * step), clock_s(n * step)))
            .collect()
    }
}

/// A rebalance, or several that are too short to show apart.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct RebalanceBand {
    /// The band's left edge, in pixels.
    pub(crate) x: f64,
    /// The band's width in pixels, at least [`NARROWEST`].
    pub(crate) w: f64,
    /// The event that triggered the rebalance.
    pub(crate) reason: EventId,
    /// The group's generation after the rebalance.
    pub(crate) generation: u32,
    /// Whether the rebalance is still in progress.
    pub(crate) is_open: bool,
    /// The number of rebalances merged into the band.
    pub(crate) count: u32,
    /// The band's label; `None` if the labels of newer rebalances have taken the space.
    pub(crate) label: Option<RebalanceLabel>,
    /// Text for the tooltip and for screen readers.
    pub(crate) title: String,
}

/// The two-line label above the band of a rebalance.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct RebalanceLabel {
    /// The label's left edge, in pixels.
    pub(crate) x: f64,
    /// The label's estimated width, in pixels.
    pub(crate) w: f64,
    /// Whether the label extends to the left of its band instead of to the right.
    pub(crate) is_left: bool,
    /// The label's row, where 0 is the row next to the lanes.
    pub(crate) row: u8,
    /// The first line: `gen 3`, or `gen 3 · 2.9 s · 5 moved` if there is space.
    pub(crate) first: String,
    /// The second line: the reason for the rebalance, or empty if it does not fit.
    pub(crate) second: String,
}

/// The number of rows for rebalance labels.
pub(crate) const ROWS: u8 = 2;
/// The height of a row of rebalance labels, in pixels.
pub(crate) const ROW: f64 = 32.0;
const NARROWEST: f64 = 2.0;
/// The estimated width of a letter. `AROUND` is the padding around a text.
const LETTER: f64 = 6.1;
const AROUND: f64 = 12.0;

/// Returns the visible rebalance bands, oldest first. Newer bands have priority for label space.
pub(crate) fn bands(history: &ChartHistory, axis: &Axis) -> Vec<RebalanceBand> {
    let mut bands: Vec<(RebalanceBand, &ExplainedRebalance)> = Vec::new();
    for explained in &history.rebalances {
        let rebalance = &explained.rebalance;
        let until_us = rebalance.until_us.unwrap_or(history.now_us);
        let Some((left, right)) = axis.visible_range(rebalance.from_us, until_us) else {
            continue;
        };
        let w = (right - left).max(NARROWEST);
        let generation = rebalance.generation;

        // A rebalance that starts too close to the last band joins it. The band then stands for the newer one.
        if let Some((last, newest)) = bands.last_mut()
            && left < last.x + NARROWEST
        {
            last.w = (left + w - last.x).max(last.w);
            last.count += 1;
            last.reason = rebalance.reason;
            last.generation = generation;
            last.is_open = rebalance.until_us.is_none();
            *newest = explained;
            continue;
        }
        let band = RebalanceBand {
            x: left,
            w,
            reason: rebalance.reason,
            generation,
            is_open: rebalance.until_us.is_none(),
            count: 1,
            label: None,
            title: String::new(),
        };
        bands.push((band, explained));
    }

    // The x of the leftmost label in each row of labels, which fill from right to left.
    let mut left_edges: [f64; ROWS as usize] = [f64::INFINITY; ROWS as usize];
    for (band, explained) in bands.iter_mut().rev() {
        band.title = title(band, explained, history);
        band.label = label(band, explained, history, axis, &mut left_edges);
    }
    bands.into_iter().map(|(band, _)| band).collect()
}

/// Lays out a band's label in the lowest row with space beside the existing labels. Returns `None` if it fits nowhere.
/// `left_edges` has the x of the leftmost label in each row, the lowest row first. A vertical line leads from each
/// label down to its band.
fn label(
    band: &RebalanceBand,
    explained: &ExplainedRebalance,
    history: &ChartHistory,
    axis: &Axis,
    left_edges: &mut [f64; ROWS as usize],
) -> Option<RebalanceLabel> {
    let (short, long) = first_line(band, explained, history);
    let width_of = |text: &str| text.chars().count() as f64 * LETTER + AROUND;
    let full_width = width_of(&long).max(width_of(&explained.why));
    let why = explained.why.as_str();
    let brief_width = width_of(&short).max(width_of(why));

    // Each variant is two lines of text and their width. They go from the most text to the least.
    for (first, second, w) in [
        (&long, why, full_width),
        (&short, why, brief_width),
        (&short, "", width_of(&short)),
    ] {
        // If the label does not fit to the right of its band, it ends at the band's right edge.
        let is_left = band.x + w > axis.x1;
        let x = if is_left { band.x + band.w - w } else { band.x };
        // The label must be left of all labels in its row and above, because their lines go down through its row. Its
        // own line must be left of the labels below.
        let line_x = if is_left { x + w } else { x };
        let is_free = |row: &usize| {
            left_edges[*row..].iter().all(|edge| x + w + 4.0 <= *edge)
                && left_edges[..*row].iter().all(|edge| line_x + 2.0 <= *edge)
        };
        if x >= axis.x0
            && let Some(row) = (0..left_edges.len()).find(is_free)
        {
            left_edges[row] = x;
            return Some(RebalanceLabel {
                x,
                w,
                is_left,
                row: row as u8,
                first: first.clone(),
                second: second.to_owned(),
            });
        }
    }
    None
}

/// Returns the first line of a rebalance's label, in a short form and with all metrics.
fn first_line(band: &RebalanceBand, explained: &ExplainedRebalance, history: &ChartHistory) -> (String, String) {
    let rebalance = &explained.rebalance;
    // The classic protocol knows the new generation only when all members have joined. The modern one (KIP-848) has
    // an epoch instead. `until_us` is `None` while the rebalance is in progress.
    let short = match rebalance.until_us {
        None if !history.is_modern => "rebalance".to_owned(),
        _ => format!(
            "{} {}",
            if history.is_modern { "epoch" } else { "gen" },
            band.generation
        ),
    };
    let time = time_down(rebalance.until_us.unwrap_or(history.now_us) - rebalance.from_us);
    let long = match rebalance.until_us {
        _ if band.count > 1 => format!("{short} · {} rebalances", band.count),
        None => format!("{short} · {time} so far"),
        Some(_) => format!("{short} · {time} · {} moved", rebalance.moved),
    };
    (short, long)
}

fn title(band: &RebalanceBand, explained: &ExplainedRebalance, history: &ChartHistory) -> String {
    format!("{} · {}. Why?", first_line(band, explained, history).1, explained.why)
}

#[cfg(test)]
mod tests;
