//! The layout inside a replica's cell: the crown, the labels beside it, and the slots for records.

use partitura_draw::{Point, Rect, Tile};

const PADDING_SHARE: f64 = 0.05;
const MAX_PADDING: f64 = 12.0;
const SLOT_PITCH: f64 = 21.0;
const MAX_SLOTS: usize = 6;

// A flat cell.
const MIN_HEIGHT_FOR_HEADER: f64 = 34.0;
const FLAT_CROWN_SHARE: f64 = 0.25;
const MAX_FLAT_CROWN: f64 = 14.0;
const FLAT_SLOT_TOP_SHARE: f64 = 0.09;
const FLAT_SLOT_HEIGHT_SHARE: f64 = 0.82;
const FLAT_SLOT_DENSITY: f64 = 0.8;

// The header of a cell, with the crown and the labels.
const HEADER_HEIGHT_SHARE: f64 = 0.4;
const HEADER_WIDTH_SHARE: f64 = 0.27;
const MIN_HEADER: f64 = 14.0;
const MAX_HEADER: f64 = 62.0;
const CROWN_SHARE: f64 = 0.66;
const MIN_CROWN: f64 = 11.0;
const CROWN_CENTRE_SHARE: f64 = 0.54;
const FONT_SHARE: f64 = 0.32;
pub(super) const MIN_FONT: f64 = 10.0;
const MAX_FONT: f64 = 16.0;

// The slots for records below the header.
const SLOT_SQUEEZE: f64 = 20.0;
const SLOT_HEIGHT_SHARE: f64 = 0.7;
const MAX_SLOT_ASPECT: f64 = 2.6;
const MIN_SLOT_HEIGHT: f64 = 14.0;
const SLOT_TOP_SHARE: f64 = 0.25;
const SLOT_GAP_SHARE: f64 = 0.1;
const MAX_SLOT_GAP: f64 = 3.0;

/// The layout inside a replica's cell.
pub(super) struct CellLayout {
    pub(super) rect: Rect,
    /// The centre and the width of the crown.
    pub(super) crown: (Point, f64),
    /// The font size of the labels beside the crown; `None` in a cell of only one line.
    pub(super) font: Option<f64>,
    /// The bounds of the row of record tiles.
    pub(super) slots: Rect,
    /// The number of slots.
    pub(super) count: usize,
}

impl CellLayout {
    pub(super) fn new(rect: Rect) -> Self {
        let pad = (rect.w * PADDING_SHARE).clamp(2.0, MAX_PADDING);
        let even_count = |width: f64| ((width / SLOT_PITCH) as usize).clamp(2, MAX_SLOTS) / 2 * 2;

        // A flat cell has no header, so the crown sits beside the records.
        if rect.h < MIN_HEIGHT_FOR_HEADER {
            let crown = (FLAT_CROWN_SHARE * rect.w).min(MAX_FLAT_CROWN);
            let left = rect.x + pad + crown + 2.0;
            let slots = Rect::new(
                left,
                rect.y + FLAT_SLOT_TOP_SHARE * rect.h,
                rect.right() - pad - left,
                FLAT_SLOT_HEIGHT_SHARE * rect.h,
            );
            return Self {
                rect,
                crown: (Point::new(rect.x + pad + crown / 2.0, rect.centre().y), crown),
                font: None,
                slots,
                count: even_count(FLAT_SLOT_DENSITY * slots.w),
            };
        }

        let header = (rect.h * HEADER_HEIGHT_SHARE)
            .min(rect.w * HEADER_WIDTH_SHARE)
            .clamp(MIN_HEADER, MAX_HEADER);
        let width = rect.w - 2.0 * pad;
        let below = rect.h - header;
        let crown = (header * CROWN_SHARE).max(MIN_CROWN);
        let count = even_count(width + SLOT_SQUEEZE);
        let height = (below * SLOT_HEIGHT_SHARE)
            .min(MAX_SLOT_ASPECT * width / count as f64)
            .max(MIN_SLOT_HEIGHT);
        Self {
            rect,
            crown: (
                Point::new(rect.x + pad + crown / 2.0 + 2.0, rect.y + header * CROWN_CENTRE_SHARE),
                crown,
            ),
            font: Some((header * FONT_SHARE).clamp(MIN_FONT, MAX_FONT).floor()),
            slots: Rect::new(
                rect.x + pad,
                rect.y + header + (below - height) * SLOT_TOP_SHARE,
                width,
                height,
            ),
            count,
        }
    }

    /// Returns the layout with up to a third fewer tiles, so that the digits of `offset` fit on a tile.
    pub(super) fn with_space_for(self, offset: u64) -> Self {
        let width = Tile::width_for(&offset.to_string());
        let fewest = self.count - self.count / 3;
        let mut layouts = (fewest..=self.count).rev().map(|count| Self { count, ..self });
        layouts
            .find(|layout| layout.slot(0).w >= width)
            .unwrap_or(Self { count: fewest, ..self })
    }

    /// Returns the x coordinate of the left border of the slot at `index`.
    pub(super) fn border(&self, index: usize) -> f64 {
        self.slots.x + self.slots.w * index as f64 / self.count as f64
    }

    pub(super) fn slot(&self, index: usize) -> Rect {
        let pitch = self.slots.w / self.count as f64;
        let gap = (pitch * SLOT_GAP_SHARE).clamp(1.0, MAX_SLOT_GAP);
        Rect::new(self.border(index) + gap / 2.0, self.slots.y, pitch - gap, self.slots.h)
    }

    /// The height that is left below the tiles.
    pub(super) fn below(&self) -> f64 {
        self.rect.bottom() - self.slots.bottom()
    }
}
