//! East is above west. The records of east are in the left column, and those of west in the right one.

use crate::drawing::Sheet;
use crate::views::regions::symbols::{Client, client_size};
use partitura_draw::{Point, Rect};
use partitura_engine::command::Region;

/// The minimum height of the picture. Below it, the names of the topics do not fit between their lanes and the edge of
/// the region.
const MIN_HEIGHT: f64 = 236.0;
/// The maximum height of the picture. More would only add empty space.
const MAX_HEIGHT: f64 = 580.0;
/// The share of the width for the column of the topic that is shown, if there are two.
const MAIN_SHARE: f64 = 0.6;

/// The rows of both regions, and the two columns.
pub(super) struct Layout {
    pub(super) font: f64,
    /// The bounds of the whole picture.
    bounds: Rect,
    band_height: f64,
    /// The margin inside a region's band.
    pad: f64,
    /// The centre x and the width of the gap between the two columns.
    pub(super) aisle: (f64, f64),
}

impl Layout {
    /// Lays out the picture. `main` is the region whose records get the wider column, or `None` while only east has
    /// records.
    pub(super) fn new(sheet: &mut Sheet, main: Option<Region>) -> Self {
        sheet.grow_to(MIN_HEIGHT);
        let full_height = sheet.size.1.max(MIN_HEIGHT);
        let width = sheet.size.0;
        let height = (full_height - 12.0).min(MAX_HEIGHT);
        let bounds = Rect::new(6.0, (full_height - height) / 2.0, width - 12.0, height);
        let (pad, aisle_width) = if sheet.is_narrow() { (7.0, 18.0) } else { (18.0, 44.0) };
        // The aisle is the gap between the two columns. Without a column for west, it is at the right edge.
        let aisle_x = match main {
            None => bounds.right() - pad,
            Some(Region::East) => bounds.x + MAIN_SHARE * bounds.w,
            Some(Region::West) => bounds.right() - MAIN_SHARE * bounds.w,
        };
        Self {
            font: sheet.font,
            bounds,
            band_height: 0.39 * height,
            pad,
            aisle: (aisle_x, aisle_width),
        }
    }

    /// Returns the y at the fraction `share` of a region's band, measured from its outer edge. The two bands mirror
    /// each other.
    pub(super) fn y(&self, region: Region, share: f64) -> f64 {
        match region {
            Region::East => self.bounds.y + share * self.band_height,
            Region::West => self.bounds.bottom() - share * self.band_height,
        }
    }

    fn row(&self, region: Region, (left, right): (f64, f64), outer: f64, inner: f64) -> Rect {
        let one = self.y(region, outer);
        let other = self.y(region, inner);
        Rect::new(left, one.min(other), (right - left).max(1.0), (one - other).abs())
    }

    pub(super) fn band(&self, region: Region) -> Rect {
        self.row(region, (self.bounds.x, self.bounds.right()), 0.0, 1.0)
    }

    /// Returns the left and the right edge of the column for the records that were produced in `origin`.
    pub(super) fn column(&self, origin: Region) -> (f64, f64) {
        let (x, width) = self.aisle;
        match origin {
            Region::East => (self.bounds.x + self.pad, x - width / 2.0),
            Region::West => (x + width / 2.0, self.bounds.right() - self.pad),
        }
    }

    /// The lane in `region` for the records that were written in `origin`.
    pub(super) fn lane(&self, region: Region, origin: Region) -> Rect {
        self.row(region, self.column(origin), 0.52, 0.79)
    }

    /// The centre y of the row with the names of a region's topics.
    pub(super) fn name_y(&self, region: Region) -> f64 {
        self.y(region, 0.905)
    }

    /// The centre y of the caption row in the gap between the regions, next to `region`.
    pub(super) fn gap_y(&self, region: Region) -> f64 {
        self.y(region, 1.0 + 0.62 * self.font / self.band_height)
    }

    /// The rows for a caption about a log in `region`, the best first. The last is between the log and the clients.
    pub(super) fn caption_rows(&self, region: Region) -> [f64; 3] {
        [self.name_y(region), self.gap_y(region), self.y(region, 0.42)]
    }

    /// The centre y of the gap between the regions.
    pub(super) fn middle_y(&self) -> f64 {
        self.bounds.centre().y
    }

    /// The point at which a region's title begins, in the row of its clients.
    pub(super) fn title(&self, region: Region) -> Point {
        Point::new(self.bounds.x + self.pad, self.y(region, 0.19))
    }

    /// Returns the bounds of a client's card. The group is always left of the producer, and with two columns the gap
    /// between the columns separates them. Within these rules, the producer is as close as possible to the end of its
    /// topic.
    pub(super) fn client(&self, region: Region, kind: Client) -> Rect {
        let (width, height) = client_size(self.font, 0.25 * self.band_height);
        let left = self.column(Region::East).1 - width;
        let (right, end) = self.column(Region::West);
        let fits_in_right_column = right + width <= end;
        let x = match (kind, fits_in_right_column) {
            (Client::Consumer, false) => left - width - self.aisle.1,
            (Client::Consumer, true) | (Client::Producer, false) => left,
            (Client::Producer, true) if region == Region::East => right,
            (Client::Producer, true) => end - width,
        };
        Rect::new(x, self.title(region).y - height / 2.0, width, height)
    }
}

/// The point of a rectangle's edge at `x` that faces the other region.
pub(super) fn inner_edge(rect: Rect, region: Region, x: f64) -> Point {
    Point::new(x, if region == Region::East { rect.bottom() } else { rect.y })
}

/// The point of a rectangle's edge at `x` that faces away from the other region.
pub(super) fn outer_edge(rect: Rect, region: Region, x: f64) -> Point {
    inner_edge(rect, region.other(), x)
}
