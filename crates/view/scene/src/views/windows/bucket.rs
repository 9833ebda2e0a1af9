//! The shape of a window's bucket, its lid, and the positions of the records in it.

use partitura_draw::{Ink, PathData, Point, Rect, Shape};

/// A bucket for more records than this shows a fill level instead of tiles.
const MAX_TILES: u64 = 64;
/// The angle of an open half of the lid, in radians from its closed position.
const OPEN: f64 = 1.95;
/// The space between the records and the bucket's wall, in pixels.
const WALL: f64 = 4.0;

/// A bucket that gets narrower towards its floor.
pub(super) struct Bucket {
    /// The bounding box, which is as wide as the bucket's opening.
    pub(super) rect: Rect,
    /// The horizontal distance by which each wall slopes inwards, from top to floor.
    lean: f64,
    /// The number of records that fill the bucket.
    capacity: u64,
    /// The side of the square for one record.
    cell: f64,
}

impl Bucket {
    pub(super) fn new(rect: Rect, capacity: u64) -> Self {
        let mut bucket = Self {
            rect,
            lean: (0.07 * rect.w).min(0.2 * rect.h),
            capacity,
            cell: 40.0,
        };
        // Shrink the tiles until all of them fit.
        while bucket.cell > 3.0 && bucket.columns().sum::<u64>() < capacity.min(MAX_TILES) {
            bucket.cell -= 0.5;
        }
        bucket
    }

    /// Whether the bucket shows a tile for each record, and not a fill level.
    pub(super) fn has_tiles(&self) -> bool {
        self.capacity <= MAX_TILES
    }

    pub(super) fn cell(&self) -> f64 {
        self.cell
    }

    /// Returns how far a wall is inset at `height` above the floor.
    fn lean_at(&self, height: f64) -> f64 {
        self.lean * (1.0 - height / self.rect.h)
    }

    /// The number of records in each layer, from the floor up.
    fn columns(&self) -> impl Iterator<Item = u64> {
        let layers = ((self.rect.h - 2.0 * WALL) / self.cell) as u32;
        (0..layers).map(|layer| {
            let width = self.rect.w - 2.0 * (WALL + self.lean_at(f64::from(layer) * self.cell));
            (width / self.cell) as u64
        })
    }

    /// Returns the centre of the record at index `number`. If the bucket shows a fill level, the point is on that
    /// level.
    pub(super) fn record_centre(&self, number: u64) -> Point {
        let middle = self.rect.centre().x;
        let floor = self.rect.bottom() - WALL;
        if self.has_tiles() {
            // Tiles fill the bucket in centred layers, from the floor up. `columns` is how many fit into a layer.
            let mut rest = number;
            for (layer, columns) in self.columns().enumerate() {
                if rest < columns {
                    let cells_from_middle = rest as f64 - (columns as f64 - 1.0) / 2.0;
                    return Point::new(
                        middle + cells_from_middle * self.cell,
                        floor - (layer as f64 + 0.5) * self.cell,
                    );
                }
                rest -= columns;
            }
        }
        Point::new(middle, floor - self.level(number) - self.cell / 2.0)
    }

    /// Returns the point nearest to `position` at which a square of size `side` fits between the walls and below the
    /// lid.
    pub(super) fn clamp_inside(&self, position: Point, side: f64) -> Point {
        let bounds = self.rect.inset(side / 2.0 + WALL + 2.0);
        let x = position.x.min(bounds.right() - self.lean).max(bounds.x + self.lean);
        Point::new(x, position.y.max(bounds.y).min(bounds.bottom()))
    }

    fn level(&self, count: u64) -> f64 {
        (count as f64 / self.capacity as f64).min(1.0) * (self.rect.h - 2.0 * WALL)
    }

    /// Returns the outline of the floor and the walls, up to `height`.
    fn outline(&self, height: f64, inset: f64) -> PathData {
        let rect = self.rect.inset(inset);
        let lean = self.lean_at(height);
        let top = rect.bottom() - height;
        let corners = [
            Point::new(rect.x + lean, top),
            Point::new(rect.x + self.lean, rect.bottom()),
            Point::new(rect.right() - self.lean, rect.bottom()),
            Point::new(rect.right() - lean, top),
        ];
        PathData::rounded(&corners, 7.0)
    }

    /// Draws the bucket's walls and floor. They are only a dashed outline until the window has begun.
    pub(super) fn body(&self, has_begun: bool, shut: f64) -> Vec<Shape> {
        let outline = self.outline(self.rect.h, 0.0);
        if !has_begun {
            return vec![Ink::Edge.stroke(1.5).dashed().path(outline)];
        }
        let ground = if shut > 0.5 { Ink::Cell } else { Ink::Panel };
        vec![ground.fill().edged(Ink::Soft, 2.5).path(outline)]
    }

    /// Fills the bucket up to the level of `count` records.
    pub(super) fn fill(&self, count: u64, ink: Ink) -> Shape {
        ink.fill()
            .faded(0.7)
            .path(self.outline(self.level(count).max(2.0), WALL))
    }

    /// Draws the two halves of the lid. `shut` goes from 0 (open) to 1 (closed). An open half is shortened to `reach`,
    /// so that it fits.
    pub(super) fn lid(&self, shut: f64, reach: f64) -> Shape {
        let angle = OPEN * (1.0 - shut);
        let rect = self.rect;
        let length = reach + (rect.w / 2.0 - reach) * shut.powi(3);
        let mut halves = PathData::default();
        for (hinge, inwards) in [(rect.x, 1.0), (rect.right(), -1.0)] {
            let tip = (hinge + inwards * length * angle.cos(), rect.y - length * angle.sin());
            halves.add_lines(&[(hinge, rect.y), tip]);
        }
        let ink = if shut > 0.0 { Ink::Text } else { Ink::Soft };
        ink.stroke(self.lid_width()).path(halves)
    }

    pub(super) fn lid_width(&self) -> f64 {
        (0.05 * self.rect.h).clamp(4.0, 9.0)
    }
}
