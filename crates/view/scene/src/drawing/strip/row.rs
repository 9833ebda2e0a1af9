//! The three tiers of a log's row: the writers' ribbons, the strip, and the readers' lines.

use partitura_draw::Rect;

// The strip takes a share of its row, and a larger one in a low row.
const STRIP_SHARE: f64 = 0.36;
const STRIP_EXTRA: f64 = 7.0;
const MAX_STRIP_SHARE: f64 = 0.62;
const MAX_STRIP_HEIGHT: f64 = 92.0;
/// The share of the space above a strip that its ribbons may fill.
const RIBBON_SHARE: f64 = 0.76;
const MAX_RIBBON_WIDTH: f64 = 64.0;
/// The most space that a strip leaves free in a row that it fills.
const MAX_FILLED_MARGIN: f64 = 38.0;
/// The share of the space below a strip that lies above its reader's line.
const LINE_SHARE: f64 = 0.48;

/// The bounds of a log's row, and of the strip in it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct RowBounds {
    pub(crate) all: Rect,
    pub(crate) strip: Rect,
}

impl RowBounds {
    /// Puts a strip in the middle of `all`, with space above and below.
    pub(crate) fn new(all: Rect) -> Self {
        Self::with_strip(all, Self::strip_height(all.h), 0.5)
    }

    /// Fills `all` with the strip, but for a little space above and below.
    pub(crate) fn filled(all: Rect) -> Self {
        Self::with_strip(all, all.h - (0.24 * all.h).min(MAX_FILLED_MARGIN), 0.5)
    }

    /// Puts a strip of the height `h` into `all`, with `share_above` of the remaining space above it.
    pub(crate) fn with_strip(all: Rect, h: f64, share_above: f64) -> Self {
        let y = all.y + share_above * (all.h - h);
        Self {
            all,
            strip: Rect { y, h, ..all },
        }
    }

    /// Returns the usual height of the strip in a row of the height `row`.
    pub(crate) fn strip_height(row: f64) -> f64 {
        let height = (STRIP_SHARE * row + STRIP_EXTRA).min(MAX_STRIP_SHARE * row);
        height.min(MAX_STRIP_HEIGHT).round()
    }

    /// The height of the space above the strip.
    pub(crate) fn margin(&self) -> f64 {
        self.strip.y - self.all.y
    }

    /// The height of the space below the strip.
    pub(crate) fn margin_below(&self) -> f64 {
        self.all.bottom() - self.strip.bottom()
    }

    /// The most width that all ribbons into the strip may have together.
    pub(crate) fn ribbon_width(&self) -> f64 {
        (RIBBON_SHARE * self.margin()).min(MAX_RIBBON_WIDTH)
    }

    /// Returns the centre line of ribbons that are `width` pixels wide together.
    pub(crate) fn ribbon_y(&self, width: f64) -> f64 {
        self.strip.y - 0.42 * (self.margin() - width).max(2.0) - width / 2.0
    }

    /// Returns the y of the line to the reader `index` of `count`.
    pub(crate) fn line_y(&self, index: usize, count: usize) -> f64 {
        let share = LINE_SHARE * 2.0 * (index + 1) as f64 / (count + 1) as f64;
        self.strip.bottom() + share * self.margin_below()
    }
}
