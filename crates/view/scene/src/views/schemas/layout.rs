//! The layout of the *Schemas* view: three columns, and the topic below them.

use crate::drawing::{ProducerCard, Sheet};
use partitura_draw::Rect;

const MARGIN: f64 = 5.0;
/// The lines of a column below its title: a heading, three fields, and a last line for a cache or a setting.
const LINES: f64 = 5.0;
/// The least height of the topic, in pixels.
const MIN_TOPIC_HEIGHT: f64 = 70.0;
const MAX_TOPIC_HEIGHT: f64 = 260.0;

pub(super) struct SchemasLayout {
    pub(super) service: Rect,
    pub(super) registry: Rect,
    pub(super) consumer: Rect,
    pub(super) topic: Rect,
    /// The height of a column's title, and of each line below it.
    title: f64,
    pub(super) line: f64,
}

impl SchemasLayout {
    /// Lays out three columns for the service, the registry and the consumer, with the topic below them. All are
    /// centred vertically, and the sheet grows if they do not fit.
    pub(super) fn new(sheet: &mut Sheet) -> Self {
        let (width, height) = sheet.size;
        // A title is as high as a producer's card with one line.
        let title = ProducerCard::height(sheet.font, false) + 2.0;
        let line = (height / 14.0).clamp(1.25 * sheet.font, 1.9 * sheet.font);
        let columns_height = title + LINES * line + 6.0;
        let topic_height = (height - columns_height - 2.0 * MARGIN).clamp(MIN_TOPIC_HEIGHT, MAX_TOPIC_HEIGHT);
        let top = ((height - columns_height - topic_height) / 2.0).max(MARGIN);
        sheet.grow_to((top + columns_height + topic_height).floor());

        // The widths of an outer column and of the gap beside it, as shares of the whole width.
        let (side, gap) = if sheet.is_narrow() { (0.26, 0.027) } else { (0.21, 0.07) };
        let column = |x: f64, w: f64| Rect::new(x, top, w, columns_height);
        let service = column(MARGIN, side * width);
        let left = service.right() + gap * width;
        Self {
            service,
            registry: column(left, width - 2.0 * left),
            consumer: column(width - service.right(), service.w),
            topic: Rect::new(MARGIN, service.bottom(), width - 2.0 * MARGIN, topic_height),
            title,
            line,
        }
    }

    /// Returns the bounds of the title of `column`.
    pub(super) fn title(&self, column: Rect) -> Rect {
        Rect {
            h: self.title,
            ..column
        }
    }

    /// Returns the bounds of the line at `index` below the title of `column`.
    pub(super) fn line(&self, column: Rect, index: usize) -> Rect {
        const PADDING: f64 = 6.0;
        let y = column.y + self.title + 3.0 + self.line * index as f64;
        Rect::new(column.x + PADDING, y, column.w - 2.0 * PADDING, self.line)
    }

    pub(super) fn last_line(&self, column: Rect) -> Rect {
        self.line(column, LINES as usize - 1)
    }
}
