//! East is above west. The records of east are in the left column, and those of west in the right one.

use crate::drawing::Sheet;
use crate::views::regions::symbols::{Client, client_size};
use partitura_draw::{Point, Rect};
use partitura_engine::trace::Region;

/// In a lower picture, the names of the topics do not fit between their lanes and the edge of the region.
const MIN_HEIGHT: f64 = 270.0;
/// A picture that is higher would only have more empty room.
const MAX_HEIGHT: f64 = 580.0;
/// The share of the width for the column of the topic that is shown, if there are two.
const MAIN_SHARE: f64 = 0.6;

/// The rows of both regions, and the two columns.
pub(super) struct Layout {
    pub(super) font: f64,
    /// All of the picture.
    room: Rect,
    band_height: f64,
    /// The margin inside a band.
    pad: f64,
    /// The middle of the aisle between the columns, and its width.
    pub(super) aisle: (f64, f64),
}

impl Layout {
    /// `main` is the region whose records get the wider column; `None` while only east has records.
    pub(super) fn new(sheet: &mut Sheet, main: Option<Region>) -> Self {
        sheet.grow_to(MIN_HEIGHT);
        let full_height = sheet.size.1.max(MIN_HEIGHT);
        let (width, height) = (sheet.size.0, (full_height - 12.0).min(MAX_HEIGHT));
        let room = Rect::new(6.0, (full_height - height) / 2.0, width - 12.0, height);
        let (pad, aisle_width) = if sheet.is_narrow() { (7.0, 18.0) } else { (18.0, 44.0) };
        let aisle_x = match main {
            None => room.right() - pad,
            Some(Region::East) => room.x + MAIN_SHARE * room.w,
            Some(Region::West) => room.right() - MAIN_SHARE * room.w,
        };
        Self {
            font: sheet.font,
            room,
            band_height: 0.39 * height,
            pad,
            aisle: (sheet.ease(0, "aisle", aisle_x), aisle_width),
        }
    }

    /// The height at that share of a region's band, from its outer edge. The two bands mirror each other.
    pub(super) fn y(&self, region: Region, share: f64) -> f64 {
        match region {
            Region::East => self.room.y + share * self.band_height,
            Region::West => self.room.bottom() - share * self.band_height,
        }
    }

    fn row(&self, region: Region, (left, right): (f64, f64), outer: f64, inner: f64) -> Rect {
        let (one, other) = (self.y(region, outer), self.y(region, inner));
        Rect::new(left, one.min(other), (right - left).max(1.0), (one - other).abs())
    }

    pub(super) fn band(&self, region: Region) -> Rect {
        self.row(region, (self.room.x, self.room.right()), 0.0, 1.0)
    }

    /// The left and the right edge of the column with the records that were written in that region.
    pub(super) fn column(&self, origin: Region) -> (f64, f64) {
        let (x, width) = self.aisle;
        match origin {
            Region::East => (self.room.x + self.pad, x - width / 2.0),
            Region::West => (x + width / 2.0, self.room.right() - self.pad),
        }
    }

    /// The lane in `region` for the records that were written in `origin`.
    pub(super) fn lane(&self, region: Region, origin: Region) -> Rect {
        self.row(region, self.column(origin), 0.5, 0.81)
    }

    /// The middle of the row with the names of a region's topics.
    pub(super) fn name_y(&self, region: Region) -> f64 {
        self.y(region, 0.905)
    }

    /// The middle of a row for captions in the gap, next to that region.
    pub(super) fn gap_y(&self, region: Region) -> f64 {
        self.y(region, 1.0 + 0.85 * self.font / self.band_height)
    }

    /// The middle of the gap between the regions.
    pub(super) fn middle_y(&self) -> f64 {
        self.room.centre().y
    }

    /// Where the title of a region begins, in the row of its clients.
    pub(super) fn title(&self, region: Region) -> Point {
        Point::new(self.room.x + self.pad, self.y(region, 0.19))
    }

    /// The card of a client. The group is always left of the producer. The aisle is between them, unless there is only
    /// one column. A producer is as near to the end of its topic as that allows.
    pub(super) fn client(&self, region: Region, kind: Client) -> Rect {
        let (width, height) = client_size(self.font, 0.25 * self.band_height);
        let (left, (right, end)) = (self.column(Region::East).1 - width, self.column(Region::West));
        let x = match (kind, right + width <= end) {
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
