//! Lays out the timeline. Positions are fractions of its width.

use partitura_engine::base::{Micros, SECOND};
use partitura_engine::trace::MarkKind;
use partitura_run::derived::history::{Bucket, History, Mark};

/// Returns the times of the axis ticks, from 0 to `span` at a round interval. There are at most `max_ticks` ticks,
/// where a limit below 2 counts as 2.
pub fn ticks(span: Micros, max_ticks: u64) -> Vec<Micros> {
    const STEPS_S: [Micros; 15] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600];
    let max_ticks = max_ticks.max(2);
    let fits = |step: &Micros| span / step < max_ticks;
    let step = STEPS_S
        .iter()
        .map(|s| s * SECOND)
        .find(fits)
        .unwrap_or(span / max_ticks + 1);
    (0..=span / step).map(|n| n * step).collect()
}

/// Returns the position of `at` on an axis of length `span`, from 0 to 1.
pub fn position(at: Micros, span: Micros) -> f64 {
    if span == 0 {
        0.0
    } else {
        (at.min(span) as f64) / (span as f64)
    }
}

/// Returns the position of `at` on an axis of length `span`, in percent, for use in CSS.
pub fn percent(at: Micros, span: Micros) -> f64 {
    position(at, span) * 100.0
}

/// The throughput and lag curves of the timeline, as points with coordinates from 0 to 1 and y pointing up.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Curves {
    /// The throughput curve, scaled so that 1 is `max_per_second`.
    pub throughput: Vec<(f64, f64)>,
    /// The highest lag of the shown group in each bucket.
    pub lag: Vec<(f64, f64)>,
    /// The top of the throughput scale, in records per second.
    pub max_per_second: u64,
    /// The top of the lag scale, in records.
    pub max_lag: u64,
}

/// Computes the throughput and lag curves up to `now`, on a time axis of length `span`. The points are fractions of
/// the axes. Throughput is a moving average, because at 20 records per second a bucket of 50 ms holds one record or
/// none.
pub fn curves(history: &History, now: Micros, span: Micros) -> Curves {
    let buckets = history.buckets();
    let bucket_us = history.width_us();
    let complete_buckets = usize::try_from(now / bucket_us).unwrap_or(0).min(buckets.len());
    // The average reaches back by a quarter of a second, in buckets.
    let lookback = usize::try_from((SECOND / 4).div_ceil(bucket_us)).unwrap_or(1).max(1);
    let moving_average = |index: usize| {
        let from = index.saturating_sub(lookback);
        let window = &buckets[from..=index];
        window.iter().map(|b| b.records).sum::<u64>().saturating_mul(SECOND) / (bucket_us * window.len() as u64)
    };
    let per_second: Vec<u64> = (0..complete_buckets).map(moving_average).collect();
    // `nice` rounds up to 1, 2, 5, 10, 20 …, so that the scales seldom change.
    let max_per_second = nice(per_second.iter().copied().max().unwrap_or(0));
    let lags = buckets[..complete_buckets].iter().map(|b: &Bucket| b.lag);
    // The scale is at least 10, so that a lag of a few records does not fill the chart.
    let max_lag = nice(lags.max().unwrap_or(0)).max(10);

    // A bucket is plotted at its end.
    let x = |index: usize| position((index as u64 + 1) * bucket_us, span);
    let scaled = |value: u64, max: u64| if max == 0 { 0.0 } else { value as f64 / max as f64 };
    Curves {
        throughput: per_second
            .iter()
            .enumerate()
            .map(|(i, n)| (x(i), scaled(*n, max_per_second)))
            .collect(),
        lag: buckets[..complete_buckets]
            .iter()
            .enumerate()
            .map(|(i, b)| (x(i), scaled(b.lag, max_lag)))
            .collect(),
        max_per_second,
        max_lag,
    }
}

/// Scales the curves of two runs alike.
pub fn to_one_scale(one: &mut Curves, other: &mut Curves) {
    let per_second = one.max_per_second.max(other.max_per_second);
    let lag = one.max_lag.max(other.max_lag);
    for curves in [one, other] {
        squeeze(&mut curves.throughput, curves.max_per_second, per_second);
        squeeze(&mut curves.lag, curves.max_lag, lag);
        curves.max_per_second = per_second;
        curves.max_lag = lag;
    }
}

/// Rescales `points` from a scale whose top is `max` to one whose top is `to`.
fn squeeze(points: &mut [(f64, f64)], max: u64, to: u64) {
    if max < to {
        let by = max as f64 / to as f64;
        points.iter_mut().for_each(|(_, y)| *y *= by);
    }
}

/// Rounds `n` up to the series 1, 2, 5, 10, 20, 50 …, so that the scale seldom changes.
fn nice(n: u64) -> u64 {
    let mut unit: u64 = 1;
    while unit.saturating_mul(10) < n {
        unit = unit.saturating_mul(10);
    }
    let mut round = [1, 2, 5, 10].into_iter().map(|k| unit.saturating_mul(k));
    round.find(|k| *k >= n).unwrap_or(n)
}

/// An event marker with its position on the timeline.
#[derive(Debug, Clone, PartialEq)]
pub struct PlacedMark {
    /// The marker to draw. If several overlap, this is the first one, or the symptom.
    pub mark: Mark,
    /// The number of further markers that are merged into this one.
    pub more: usize,
    /// The position of the marker's stem on the time axis, from 0 to 1.
    pub x: f64,
    /// How far the symbol and label are shifted to the right of the stem to avoid other symbols, in pixels.
    pub shift_px: f64,
    /// The marker's row, where 0 is the upper one.
    pub row: usize,
    /// Whether there is space for the marker's label.
    pub labelled: bool,
    /// The width to which the label is cut because a later symptom needs the space, in pixels.
    pub label_px: Option<f64>,
}

/// Width of a symbol, and of a letter of a label.
const SYMBOL_PX: f64 = 25.0;
const LETTER_PX: f64 = 6.4;
/// The minimum width of a cut label. A label that would be narrower is omitted.
const SHORTEST_LABEL_PX: f64 = 44.0;
/// Number of rows of marks.
pub const ROWS: usize = 2;

/// Places the marks on an axis of `width` pixels: with labels if there is space, and else as symbols. Marks that would
/// overlap share a symbol, but symptoms and faults always have their own.
pub fn place_marks(marks: &[Mark], span: Micros, width: f64) -> Vec<PlacedMark> {
    // `free` is the x from which each row is still empty.
    let mut rows = Rows {
        placed: Vec::new(),
        free: [f64::NEG_INFINITY; ROWS],
        width,
    };
    for (index, mark) in marks.iter().enumerate() {
        let left = position(mark.at_us, span) * width - SYMBOL_PX / 2.0;
        let spot = if is_symptom(mark) {
            rows.spot_for_symptom(mark, left)
        } else {
            rows.free_row(left).map(|row| Spot { row, left, more: 0 })
        };
        // A mark without a spot is merged into the last one, whose count goes up.
        let Some(spot) = spot else {
            if let Some(last) = rows.placed.last_mut() {
                last.more += 1;
            }
            continue;
        };

        // Decide whether the mark gets a label. It must not take the place of the next mark, so that one must be far
        // enough away, or able to use the other row. A symptom gets its label anyway.
        let other_is_free = (0..ROWS).any(|other| other != spot.row && rows.free[other] <= left);
        let next_x = marks[index + 1..]
            .iter()
            .map(|next| position(next.at_us, span) * width)
            .find(|next_x| *next_x > left + SYMBOL_PX);
        let label_end = spot.left + SYMBOL_PX + 6.0 + mark.label.chars().count() as f64 * LETTER_PX;
        let next_is_far = next_x.is_none_or(|next_x| label_end < next_x - SYMBOL_PX / 2.0);
        let labelled = label_end <= width && (other_is_free || next_is_far || is_symptom(mark));
        rows.free[spot.row] = if labelled { label_end } else { spot.left + SYMBOL_PX };
        rows.placed.push(PlacedMark {
            mark: mark.clone(),
            more: spot.more,
            x: position(mark.at_us, span),
            shift_px: spot.left - left,
            label_px: None,
            row: spot.row,
            labelled,
        });
    }
    rows.placed
}

/// Whether the marker is a symptom, a fault or a fencing. These always stay visible.
fn is_symptom(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::Symptom | MarkKind::Fault | MarkKind::Fenced)
}

/// Whether both markers are faults at the same time, which share one symbol.
fn is_at_once(one: &Mark, other: &Mark) -> bool {
    one.at_us == other.at_us && one.kind == MarkKind::Fault && other.kind == MarkKind::Fault
}

/// The position of a marker, and the number of markers that it replaces.
struct Spot {
    row: usize,
    left: f64,
    more: usize,
}

/// The markers placed so far, and the x coordinate from which each row is free.
struct Rows {
    placed: Vec<PlacedMark>,
    free: [f64; ROWS],
    width: f64,
}

impl Rows {
    fn free_row(&self, left: f64) -> Option<usize> {
        (0..ROWS).find(|row| self.free[*row] <= left)
    }

    /// Finds a spot for a symptom's marker, whose symbol should begin at `left`. If no row is free, an ordinary marker
    /// loses its label or its place. If other symptoms occupy both rows, the new symbol moves to their right.
    ///
    /// Returns `None` if the marker is to be merged into an equal symptom or a simultaneous fault.
    fn spot_for_symptom(&mut self, mark: &Mark, left: f64) -> Option<Spot> {
        if let Some(row) = self.free_row(left) {
            return Some(Spot { row, left, more: 0 });
        }
        let last_in_rows: Vec<usize> = (0..ROWS)
            .filter_map(|row| self.placed.iter().rposition(|placed| placed.row == row))
            .collect();
        let width = self.width;
        let symbol_end = |placed: &PlacedMark| placed.x * width + placed.shift_px + SYMBOL_PX / 2.0;
        let is_symptom = |placed: &PlacedMark| is_symptom(&placed.mark);

        // Drop the label of an ordinary marker.
        let fits_without_label =
            |index: &&usize| symbol_end(&self.placed[**index]) <= left && !is_symptom(&self.placed[**index]);
        if let Some(index) = last_in_rows.iter().find(fits_without_label).copied() {
            self.placed[index].labelled = false;
            let row = self.placed[index].row;
            return Some(Spot { row, left, more: 0 });
        }

        // Replace an ordinary marker.
        if let Some(index) = last_in_rows
            .iter()
            .find(|index| !is_symptom(&self.placed[**index]))
            .copied()
        {
            let replaced = self.placed.remove(index);
            return Some(Spot {
                row: replaced.row,
                left,
                more: replaced.more + 1,
            });
        }

        // Merge with an equal marker. It moves to the end of `placed`, because the caller merges into the last one.
        let is_same = |index: &&usize| {
            let last = &self.placed[**index];
            last.mark.label == mark.label || is_at_once(&last.mark, mark)
        };
        if let Some(index) = last_in_rows.iter().find(is_same) {
            let same = self.placed.remove(*index);
            self.placed.push(same);
            return None;
        }

        // Move to the right of the symptom that ends first, and cut its label.
        let earliest = last_in_rows
            .into_iter()
            .min_by(|a, b| symbol_end(&self.placed[*a]).total_cmp(&symbol_end(&self.placed[*b])))?;
        let before = &mut self.placed[earliest];
        // Leave space for the earlier marker's count of merged markers.
        let count_px = if before.more > 0 { SYMBOL_PX } else { 0.0 };
        let left = (symbol_end(before) + count_px).min(width - SYMBOL_PX).max(left);
        let label_space = left - symbol_end(before) - count_px - 8.0;
        before.labelled &= label_space >= SHORTEST_LABEL_PX;
        before.label_px = before.labelled.then_some(label_space);
        Some(Spot {
            row: before.row,
            left,
            more: 0,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_runs_have_the_scale_of_the_higher_one() {
        let curve = |most, y| Curves {
            throughput: vec![(0.5, y)],
            lag: vec![(0.5, y)],
            max_per_second: most,
            max_lag: 10,
        };
        let mut low = curve(100, 0.8);
        let mut high = curve(400, 0.5);
        to_one_scale(&mut low, &mut high);
        assert_eq!((low.throughput[0].1, high.throughput[0].1), (0.2, 0.5));
        assert_eq!((low.lag[0].1, low.max_per_second), (0.8, 400));
    }

    #[test]
    fn ticks_fit_on_the_axis() {
        assert_eq!(ticks(30 * SECOND, 16).len(), 16);
        assert_eq!(ticks(30 * SECOND, 8).last(), Some(&(30 * SECOND)));
        assert!(ticks(10 * 86_400 * SECOND, 10).len() <= 11);
    }

    #[test]
    fn the_curves_stay_between_0_and_1() {
        let mut history = History::default();
        for at in 0..1000 {
            history.acknowledged(at * 10_000, (at % 3) as u32);
            history.lag(at * 10_000, at / 5);
        }
        let curves = curves(&history, 9_995_000, 10 * SECOND);
        assert_eq!(
            curves.throughput.len(),
            999,
            "the bucket that is not over yet is left out"
        );
        assert!(
            curves
                .throughput
                .iter()
                .chain(&curves.lag)
                .all(|(x, y)| (0.0..=1.0).contains(x) && (0.0..=1.0).contains(y))
        );
        assert_eq!(curves.max_per_second, 200);
        assert_eq!(curves.max_lag, 200);
    }

    #[test]
    fn scales_are_round_numbers() {
        assert_eq!(
            [0, 1, 3, 7, 19, 240, 1_000_001].map(nice),
            [1, 1, 5, 10, 20, 500, 2_000_000]
        );
    }

    fn mark(at_s: u64, label: &str) -> Mark {
        Mark {
            at_us: at_s * SECOND,
            kind: MarkKind::You,
            label: label.to_owned(),
            event: None,
        }
    }

    #[test]
    fn distant_marks_share_the_upper_row() {
        let placed = place_marks(&[mark(1, "one"), mark(20, "two")], 30 * SECOND, 1000.0);
        assert!(placed.iter().all(|p| p.row == 0 && p.labelled && p.more == 0));
    }

    #[test]
    fn close_marks_use_the_lower_row_and_then_share_a_symbol() {
        let marks = [mark(10, "a rebalance"), mark(10, "another"), mark(10, "a third")];
        let placed = place_marks(&marks, 30 * SECOND, 1000.0);
        assert_eq!(placed.iter().map(|p| p.row).collect::<Vec<_>>(), [0, 1]);
        assert_eq!(placed[1].more, 1);
    }

    #[test]
    fn labels_do_not_overlap() {
        let marks: Vec<Mark> = (0..30).map(|n| mark(n, "something with words")).collect();
        let placed = place_marks(&marks, 30 * SECOND, 1000.0);
        for row in 0..ROWS {
            let mut end = f64::NEG_INFINITY;
            for mark in placed.iter().filter(|p| p.row == row) {
                let left = mark.x * 1000.0 - SYMBOL_PX / 2.0;
                assert!(left >= end, "row {row}: {left} is left of {end}");
                end = left
                    + if mark.labelled {
                        SYMBOL_PX + 6.0 + 20.0 * LETTER_PX
                    } else {
                        SYMBOL_PX
                    };
                assert!(end <= 1000.0 + SYMBOL_PX);
            }
        }
    }

    fn symptom(at_s: u64, label: &str) -> Mark {
        Mark {
            kind: MarkKind::Symptom,
            ..mark(at_s, label)
        }
    }

    #[test]
    fn symptom_has_a_symbol_of_its_own() {
        let mut marks = vec![mark(10, "a rebalance"); 9];
        marks.push(symptom(10, "record limit"));
        marks.push(mark(10, "stable"));
        let placed = place_marks(&marks, 30 * SECOND, 1000.0);
        let symbols: Vec<(&str, bool, usize)> = placed
            .iter()
            .map(|p| (p.mark.label.as_str(), p.labelled, p.more))
            .collect();
        assert_eq!(placed.iter().map(|p| p.more + 1).sum::<usize>(), marks.len());
        assert!(symbols.contains(&("record limit", true, 2)), "{symbols:?}");
    }

    #[test]
    fn a_pin_stands_at_its_time_however_long_the_labels_before_it_are() {
        let long = "alert: UnderReplicatedPartitions";
        let marks = [
            (14, long),
            (15, "broker 2 stops for good"),
            (20, "crash broker 3"),
            (20, "P0 offline"),
            (20, "P1 offline"),
            (27, "an alert"),
        ];
        let marks = marks.map(|(at_s, label)| symptom(at_s, label));
        let placed = place_marks(&marks, 90 * SECOND, 1200.0);
        assert_eq!(placed.len(), marks.len());
        for pin in &placed {
            assert!((pin.x - position(pin.mark.at_us, 90 * SECOND)).abs() < 1e-9, "{pin:?}");
        }
        let shifted: Vec<_> = placed.iter().filter(|pin| pin.shift_px > 0.0).collect();
        assert!(
            shifted.len() == 1 && shifted[0].shift_px <= SYMBOL_PX + 1e-9,
            "only the third of one moment"
        );
        assert!(placed[0].label_px.is_some_and(|px| px < 80.0), "the label gives way");
    }

    #[test]
    fn faults_of_one_moment_stay_at_their_time() {
        let fault = |label: &str| Mark {
            kind: MarkKind::Fault,
            ..mark(10, label)
        };
        let marks = ["crash consumer 2", "crash worker 2", "crash share consumer 2"].map(fault);
        let placed = place_marks(&marks, 30 * SECOND, 1000.0);
        assert_eq!(placed.iter().map(|p| p.more + 1).sum::<usize>(), marks.len());
        assert!(placed.iter().all(|p| (p.x - 1.0 / 3.0).abs() < 0.02), "{placed:?}");
    }

    #[test]
    fn different_symptom_stays_visible_and_equal_symptom_is_counted() {
        let marks = ["records failed", "records failed", "record limit", "records failed"].map(|l| symptom(10, l));
        let placed = place_marks(&marks, 30 * SECOND, 1000.0);
        assert_eq!(placed.iter().filter(|p| p.mark.label == "record limit").count(), 1);
        assert_eq!(placed.iter().map(|p| p.more + 1).sum::<usize>(), marks.len());
        assert!(placed.iter().all(|p| p.mark.label != "record limit" || p.more == 0));
    }
}
