//! The length of the timeline.

use partitura_engine::base::{Micros, SECOND};

/// The possible lengths of the timeline, in seconds. They are round times, so that the length rarely changes.
const SPANS_S: [Micros; 22] = [
    10, 12, 15, 20, 25, 30, 40, 50, 60, 90, 120, 180, 240, 300, 600, 900, 1_200, 1_800, 3_600, 7_200, 21_600, 86_400,
];

/// Returns the length of the timeline: a round time that covers `planned`, or a little more than `now` once the run has
/// passed that.
pub(crate) fn span(now: Micros, planned: Micros) -> Micros {
    let min_span = if now < planned {
        planned
    } else {
        now.saturating_add(now / 50)
    };
    if let Some(span) = SPANS_S.iter().map(|s| s * SECOND).find(|span| *span >= min_span) {
        return span;
    }
    let day = 86_400 * SECOND;
    min_span.div_ceil(day) * day
}

/// Converts a position from 0 to 1 on the timeline to a time, rounded to whole milliseconds. The result stays below the
/// time at which the timeline grows, because otherwise a drag to its end would keep extending it.
pub(crate) fn moment_at(position: f64, span: Micros, planned: Micros) -> Micros {
    // `span` adds a fiftieth to the current time, so the timeline grows beyond 50/51 of its length.
    let last = (span / 51 * 50).max(planned.saturating_sub(1));
    // The cast saturates: negative values and NaN become 0.
    ((position * span as f64 + 500.0) as Micros).min(last) / 1_000 * 1_000
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_timeline_is_longer_than_the_run_and_the_plan() {
        assert_eq!(span(0, 0), 10 * SECOND);
        assert_eq!(span(9_000_000, 0), 10 * SECOND);
        assert_eq!(span(9_900_000, 0), 12 * SECOND);
        assert_eq!(span(0, 28 * SECOND), 30 * SECOND);
        assert_eq!(span(0, 30 * SECOND), 30 * SECOND);
        assert_eq!(span(89 * SECOND, 90 * SECOND), 90 * SECOND);
        assert_eq!(span(90 * SECOND, 90 * SECOND), 120 * SECOND);
        assert_eq!(span(200_000 * SECOND, 0), 3 * 86_400 * SECOND);
    }

    #[test]
    fn a_click_at_the_end_does_not_make_the_timeline_longer() {
        for planned in [0, 28, 30, 90, 600].map(|seconds| seconds * SECOND) {
            let length = span(0, planned);
            assert_eq!(span(moment_at(1.0, length, planned), planned), length);
            assert_eq!(moment_at(0.5, length, planned), length / 2);
            assert_eq!(moment_at(f64::NAN, length, planned), 0);
        }
    }
}
