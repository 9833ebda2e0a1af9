//! The layout of the picture *Outbox*.

use crate::drawing::{ProducerCard, Sheet};
use partitura_draw::{Point, Rect, Tile};

const MARGIN: f64 = 6.0;
/// The space between two tiles.
const GAP: f64 = 5.0;
/// The lowest picture that has room for all parts, and the highest that they fill.
const MIN_HEIGHT: f64 = 236.0;
const MAX_HEIGHT: f64 = 600.0;

// Widths, in multiples of the font size.
const TRUNK_EMS: f64 = 2.0;
const TABLE_NAME_EMS: f64 = 4.3;
const CARD_EMS: f64 = 7.6;

// The top and the height of each part, as shares of the picture's height.
const DATABASE: (f64, f64) = (0.115, 0.315);
const CONNECT: (f64, f64) = (0.49, 0.085);
const TOPIC: (f64, f64) = (0.66, 0.15);
const GROUP: (f64, f64) = (0.89, 0.11);

pub(super) struct Layout {
    pub(super) service: ProducerCard,
    pub(super) database: Rect,
    /// The line with the database's name.
    pub(super) title: Rect,
    /// The cells of the service's table, and of the outbox table below it.
    pub(super) rows: Rect,
    pub(super) outbox: Rect,
    pub(super) connect: Rect,
    /// The space for the topic's strips.
    pub(super) topic: Rect,
    pub(super) consumer: Rect,
    /// The space for what the group has done.
    pub(super) effects: Rect,
    /// The distance from one tile to the next.
    pub(super) pitch: f64,
}

impl Layout {
    /// Lays out the picture from top to bottom: the service, the database, Kafka Connect, the topic, and the group with
    /// its effects. The sheet grows if it is too low.
    pub(super) fn new(sheet: &mut Sheet) -> Self {
        sheet.grow_to(MIN_HEIGHT);
        let font = sheet.font;
        let full_height = sheet.size.1.max(MIN_HEIGHT);
        let height = full_height.min(MAX_HEIGHT) - 2.0 * MARGIN;
        let top = (full_height - height) / 2.0;
        let right = sheet.size.0 - MARGIN;
        // A part reaches from `left` to the right margin. Its top and its height are fractions of the picture's height.
        let part = |left: f64, (y, h): (f64, f64)| Rect::new(left, top + y * height, right - left, h * height);

        // The service's ribbon runs down on the left of the database.
        let left = MARGIN + TRUNK_EMS * font;
        let database = part(left, DATABASE);
        // The database has a title, and below it two tables of equal height, whose cells begin right of their names.
        let title = Rect::new(left + GAP, database.y, database.w - 2.0 * GAP, 0.27 * database.h);
        let x = left + TABLE_NAME_EMS * font;
        let table_height = (database.h - title.h - GAP) / 2.0;
        let rows = Rect::new(x, title.bottom(), right - GAP - x, table_height);
        let card_width = CARD_EMS * font;
        let group = part(MARGIN, GROUP);
        // A tile must have room for a short name.
        let narrowest = Tile::width_for("Anna", sheet.min_font) + 2.0 * GAP;
        Self {
            service: ProducerCard::named(sheet, Point::new(MARGIN, top), "service"),
            database,
            title,
            rows,
            outbox: Rect {
                y: rows.bottom(),
                ..rows
            },
            connect: part(right - card_width, CONNECT),
            topic: part(left, TOPIC),
            consumer: Rect { w: card_width, ..group },
            effects: part(MARGIN + card_width + GAP, GROUP),
            pitch: (1.4 * table_height).max(narrowest),
        }
    }

    /// The number of requests that fit into the database.
    pub(super) fn max_columns(&self) -> usize {
        self.capacity(self.rows)
    }

    /// Returns the number of tiles that fit into `row`.
    pub(super) fn capacity(&self, row: Rect) -> usize {
        ((row.w / self.pitch) as usize).max(1)
    }

    /// Returns the bounds of the tile at `index` in `row`.
    pub(super) fn cell(&self, row: Rect, index: usize) -> Rect {
        let slot = Rect::new(self.border(row, index), row.y, self.pitch, row.h);
        slot.inset(0.7 * GAP)
    }

    /// Returns the x in front of the tile at `index` in `row`.
    pub(super) fn border(&self, row: Rect, index: usize) -> f64 {
        row.x + self.pitch * index as f64
    }

    /// Returns the corners of the service's way to the database's column at `index`.
    pub(super) fn way_to_column(&self, index: usize) -> [Point; 3] {
        let card = self.service.rect;
        let x = self.cell(self.rows, index).centre().x.max(card.right() + 3.0 * card.h);
        let y = card.centre().y;
        [
            Point::new(card.right(), y),
            Point::new(x, y),
            Point::new(x, self.database.y),
        ]
    }

    /// The x at which the service's ribbon passes the database.
    pub(super) fn trunk_x(&self) -> f64 {
        MARGIN.midpoint(self.database.x)
    }
}
