//! The tile: a small box that represents one record. All pictures draw their records as tiles.
//!
//! **Invariant:** the colour and the letters of a tile show its key, and a number on it is its offset.

mod outline;
mod shapes;

pub use outline::empty_slots;
pub use shapes::{READ_OPACITY, draw_tiles};

use crate::font::{Weight, steady_width};
use crate::{KeyMark, Point, Rect};
use std::iter::once;

/// Identifies a tile within a picture. The id is stable over time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct TileId {
    /// The id of the record's subject, the entity that the record is about.
    pub subject: u32,
    /// The record's sequence number within its subject.
    pub sequence: u32,
    /// Distinguishes several tiles of the same record, such as its database row and its event.
    pub instance: u16,
}

impl TileId {
    /// Added to the instance of a tile whose record is in its log more than once.
    pub const REPEATED: u16 = 1 << u8::BITS;
}

/// The state of a record, as its tile shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordLook {
    /// The record is in no special state.
    Plain,
    /// The record has been consumed, and remains in its log.
    Read,
    /// The record is read, or was read, for the second time.
    Again,
    /// The record was read out of order, after a later record.
    Late,
    /// The record's offset was committed, but the record was never processed.
    Skipped,
    /// The record's last attempt has failed.
    Failed,
    /// The record is in the dead-letter topic.
    Dead,
    /// The share group member with this number has acquired the record.
    Acquired(u8),
    /// Consumers may not read the record yet: it is above the high watermark, or its transaction is open.
    Uncommitted,
    /// The record's transaction was aborted, or its log is about to drop it.
    Void,
    /// The record was acknowledged, and the leader does not have it.
    Lost,
    /// The record has no value, and deletes its key.
    Tombstone,
    /// The tile is the slot that a typed key would take, not a record.
    Typed,
}

impl RecordLook {
    /// Returns the state of a stored record that has no other than being read or not.
    pub fn read_if(is_read: bool) -> Self {
        if is_read { Self::Read } else { Self::Plain }
    }
}

/// How the attempt to process a record has just ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Verdict {
    Success,
    Failure,
}

/// The route of a moving tile.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Travel {
    /// The points that the tile has passed, starting with its origin.
    pub route: Vec<Point>,
    #[allow(missing_docs)] // Plain data.
    pub timing: Timing,
}

/// When a tile is where on its route.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Timing {
    /// The tile moves to its place in about a second.
    Tween {
        /// How long ago it set off, in milliseconds on the screen.
        age_ms: f64,
    },
    /// The tile is that of a followed record. Its route is that of the present leg only.
    Schedule(Schedule),
    /// The view moves the tile itself, so it is always at its place. Its route only says where it first comes from.
    Placed,
}

impl Default for Timing {
    fn default() -> Self {
        Self::Tween { age_ms: 0.0 }
    }
}

/// Where a tile is whose legs have known times.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Schedule {
    /// Tells the present leg from the tile's earlier ones.
    pub leg: u64,
    /// The share of that leg that lies behind the tile, from 0 to 1.
    pub progress: f64,
    /// Whether the event of the leg has happened. The tile is at its end a little earlier.
    pub has_ended: bool,
}

impl Travel {
    /// How long ago the tile's tween began, in milliseconds on the screen; 0 if it has none.
    pub fn age_ms(&self) -> f64 {
        match self.timing {
            Timing::Tween { age_ms } => age_ms,
            Timing::Schedule(_) | Timing::Placed => 0.0,
        }
    }

    /// The number of points that the tile has passed. It has left its origin, even if the picture does not know one.
    pub(crate) fn passed(&self) -> usize {
        self.route.len().max(1)
    }
}

/// One record in a picture: a small box with the colour and letters of its key.
#[derive(Debug, Clone, PartialEq)]
pub struct Tile {
    /// The tile's id, which is unique within the picture.
    pub id: TileId,
    /// The tile's position and size.
    pub rect: Rect,
    /// The tile's letters and its colour.
    pub mark: KeyMark,
    /// The record's offset, shown below the letters, or instead of them if the tile is too low for both.
    pub offset: Option<u64>,
    /// The tile's state.
    pub look: RecordLook,
    /// The number of the record's failed attempts, each drawn as a small cross.
    pub failures: usize,
    /// The end of the present attempt, drawn as a large tick or cross.
    pub verdict: Option<Verdict>,
    /// Whether the tile is dimmed, because the picture highlights other records.
    pub is_dimmed: bool,
    /// The record's name, if the record is highlighted. An empty name gets no callout.
    pub title: Option<String>,
    /// The remaining fraction of the record's wait, from 0 to 1, drawn as a ring around the tile.
    pub timer: Option<f64>,
    /// The frame of the callout with the record's name, and the text as shortened to fit.
    pub callout: Option<(Rect, String)>,
    /// The tile's progress along its route. `None` if the tile is not animated, and appears at its position at once.
    pub travel: Option<Travel>,
    /// The smallest font size on the tile, in pixels. Text that would have to be smaller is left out.
    pub min_font: f64,
}

impl Tile {
    /// The default of [`Tile::min_font`].
    pub const MIN_FONT: f64 = 10.0;

    /// Creates a plain tile that fills `rect`.
    pub fn new(id: TileId, mark: KeyMark, rect: Rect) -> Self {
        Self {
            id,
            rect,
            mark,
            offset: None,
            look: RecordLook::Plain,
            failures: 0,
            verdict: None,
            is_dimmed: false,
            title: None,
            timer: None,
            callout: None,
            travel: Some(Travel::default()),
            min_font: Self::MIN_FONT,
        }
    }

    /// Highlights the tile with a frame. Unless `text` is empty, it is shown beside the tile and moves with it.
    pub fn named(mut self, text: String) -> Self {
        self.is_dimmed = false;
        self.title = Some(text);
        self
    }

    /// Removes the text beside the tile but keeps its highlight, for an additional tile of a named record.
    pub fn without_name(mut self) -> Self {
        self.title.iter_mut().for_each(String::clear);
        self
    }

    /// Sets whether the tile is dimmed.
    pub fn quiet_if(self, is_dimmed: bool) -> Self {
        Self { is_dimmed, ..self }
    }

    /// Sets the record state that the tile shows.
    pub fn with_look(self, look: RecordLook) -> Self {
        Self { look, ..self }
    }

    /// Shows `text`, such as `Anna: Bern`, instead of the key's letters, if it fits into the tile.
    pub fn with_text(mut self, text: &str) -> Self {
        if self.fits(text) {
            text.clone_into(&mut self.mark.letters);
        }
        self
    }

    /// Returns the minimum width of a tile that shows `text` in the font size `font`, in pixels.
    pub fn width_for(text: &str, font: f64) -> f64 {
        shapes::min_margin(text) + 0.1 + font * steady_width(text, Weight::Strong)
    }

    fn fits(&self, text: &str) -> bool {
        Self::width_for(text, self.min_font) <= self.rect.w
    }

    /// Sets the offset that the tile shows.
    pub fn numbered(self, offset: u64) -> Self {
        Self {
            offset: Some(offset),
            ..self
        }
    }

    /// Whether the tile has space for its letters above its offset.
    pub fn has_two_lines(&self) -> bool {
        self.rect.h >= 2.0 * self.min_font + 5.0
    }

    /// Formats the offset, and replaces leading digits with an ellipsis until it fits: `…64`. `None` if the tile has no
    /// offset, or nothing fits.
    fn offset_text(&self) -> Option<String> {
        let text = self.offset?.to_string();
        let cut = (1..text.len()).map(|left_out| format!("…{}", &text[left_out..]));
        once(text.clone()).chain(cut).find(|text| self.fits(text))
    }

    /// Adds a countdown ring around the tile. `left` is the remaining fraction, from 0 to 1.
    pub fn timed(mut self, left: f64) -> Self {
        self.timer = Some(left);
        self
    }

    /// Sets the tile's route: all points that it has passed on the way to its position, starting with its origin. A new
    /// tile is animated along all of them, and an existing tile along the added points.
    pub fn along(mut self, route: impl IntoIterator<Item = Point>) -> Self {
        self.travel = Some(Travel {
            route: route.into_iter().collect(),
            ..Travel::default()
        });
        self
    }

    /// Marks a tile that its view moves from drawing to drawing, and that has come from `origin`.
    pub fn placed_from(mut self, origin: Point) -> Self {
        self.travel = Some(Travel {
            route: vec![origin],
            timing: Timing::Placed,
        });
        self
    }

    /// The schedule that the tile of a followed record has.
    pub fn schedule(&self) -> Option<Schedule> {
        match self.travel.as_ref()?.timing {
            Timing::Schedule(schedule) => Some(schedule),
            Timing::Tween { .. } | Timing::Placed => None,
        }
    }

    /// Whether the tile is highlighted as a named record.
    pub fn is_named(&self) -> bool {
        self.title.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_offset_is_never_cut_without_a_symbol() {
        let tile = |width| Tile::new(TileId::default(), KeyMark::blank(), Rect::new(0.0, 0.0, width, 20.0));
        let letters =
            [28.0, 25.0, 18.0, 12.0].map(|width| tile(width).numbered(1428).offset_text().unwrap_or_default());
        assert_eq!(letters, ["1428", "…28", "…8", ""]);
    }
}
