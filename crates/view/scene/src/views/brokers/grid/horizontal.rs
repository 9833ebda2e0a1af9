//! The horizontal layout of the grid. From left to right: producers, partition names, brokers, and consumers.

use super::extent::Extent;
use super::layout::Parts;

// The widths from which a picture counts as medium or wide.
const MEDIUM: f64 = 480.0;
const WIDE: f64 = 640.0;

const MIN_BROKER_WIDTH: f64 = 36.0;
const MAX_BROKER_WIDTH: f64 = 420.0;

// The columns on either side of the brokers.
const MAX_SIDE_WIDTH: f64 = 190.0;
const PRODUCERS: Extent = Extent::new(0.08, 30.0, MAX_SIDE_WIDTH);
const PRODUCERS_WITH_BUFFER: Extent = Extent::new(0.1, 44.0, MAX_SIDE_WIDTH);
const PRODUCERS_IN_CLOSE_UP: Extent = Extent::new(0.14, 44.0, MAX_SIDE_WIDTH);
const NARROW_CONSUMERS: Extent = Extent::new(0.13, 40.0, MAX_SIDE_WIDTH);
const MEDIUM_CONSUMERS_WIDTH: f64 = 84.0;
const WIDE_CONSUMERS: Extent = Extent::new(0.15, 112.0, MAX_SIDE_WIDTH);

/// The fixed widths between and around the columns, in pixels.
#[derive(Clone, Copy)]
struct Spacing {
    margin: f64,
    names_width: f64,
    after_names: f64,
    gap: f64,
    before_consumers: f64,
}

impl Spacing {
    const NARROW: Self = Self {
        margin: 4.0,
        names_width: 22.0,
        after_names: 2.0,
        gap: 4.0,
        before_consumers: 10.0,
    };
    const WIDE: Self = Self {
        margin: 18.0,
        names_width: 30.0,
        after_names: 12.0,
        gap: 14.0,
        before_consumers: 26.0,
    };
    const WIDE_WITH_MANY_BROKERS: Self = Self { gap: 6.0, ..Self::WIDE };
    const MANY_BROKERS: usize = 6;

    fn new(is_wide: bool, brokers: usize) -> Self {
        if !is_wide {
            Self::NARROW
        } else if brokers >= Self::MANY_BROKERS {
            Self::WIDE_WITH_MANY_BROKERS
        } else {
            Self::WIDE
        }
    }
}

/// The left edges and widths of the columns, in pixels.
pub(super) struct HorizontalLayout {
    /// The total width. It exceeds the available width if the brokers do not fit.
    pub(super) width: f64,
    pub(super) is_wide: bool,
    /// The left edge of the producers.
    pub(super) left: f64,
    pub(super) producers_width: f64,
    pub(super) names_left: f64,
    pub(super) names_width: f64,
    pub(super) brokers_left: f64,
    pub(super) brokers_right: f64,
    pub(super) broker_width: f64,
    gap: f64,
    /// The left edge of the last column, which has the consumers.
    pub(super) last_left: f64,
    pub(super) last_width: f64,
}

impl HorizontalLayout {
    /// Divides the `available` width between the producers, the names, a column for each broker, and the consumers.
    pub(super) fn new(parts: Parts, brokers: usize, available: f64) -> Self {
        let is_wide = available >= WIDE;
        let Spacing {
            margin,
            names_width,
            after_names,
            gap,
            before_consumers,
        } = Spacing::new(is_wide, brokers);

        // Each of these constants yields a width for the available space. A picture without consumers is a close-up.
        let producers_width = if !parts.buffer {
            PRODUCERS.of(available)
        } else if is_wide && !parts.consumers {
            PRODUCERS_IN_CLOSE_UP.of(available)
        } else {
            PRODUCERS_WITH_BUFFER.of(available)
        };
        // The last column is that of the consumers, with a gap before it.
        let (before_last, last_width) = if parts.consumers {
            (before_consumers, consumers_width(available))
        } else {
            (0.0, 0.0)
        };

        // The brokers share the remaining width. If it is too small, the picture grows.
        let count = brokers as f64;
        let before_brokers = producers_width + gap + names_width + after_names;
        let fixed_width = 2.0 * margin + before_brokers + gap * (count - 1.0) + before_last + last_width;
        let broker_width = ((available - fixed_width) / count)
            .clamp(MIN_BROKER_WIDTH, MAX_BROKER_WIDTH)
            .floor();
        let width = available.max(fixed_width + broker_width * count);

        // Centre the columns in any width that is left over.
        let left = (margin + (width - fixed_width - broker_width * count) / 2.0).floor();
        let brokers_left = left + before_brokers;
        let brokers_right = brokers_left + (broker_width + gap) * count - gap;
        Self {
            width,
            is_wide,
            left,
            producers_width,
            names_left: brokers_left - after_names - names_width,
            names_width,
            brokers_left,
            brokers_right,
            broker_width,
            gap,
            last_left: brokers_right + before_last,
            last_width,
        }
    }

    /// Returns the left edge of the broker at `index`, which counts from 0.
    pub(super) fn broker_left(&self, index: usize) -> f64 {
        self.brokers_left + (self.broker_width + self.gap) * index as f64
    }
}

fn consumers_width(available: f64) -> f64 {
    if available >= WIDE {
        WIDE_CONSUMERS.of(available)
    } else if available >= MEDIUM {
        MEDIUM_CONSUMERS_WIDTH
    } else {
        NARROW_CONSUMERS.of(available)
    }
}
