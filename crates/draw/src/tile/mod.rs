//! A record at its place. All pictures draw their records as tiles.
//!
//! **Invariant:** the colour and the letters of a tile are its key, and a number on it is its offset.

mod outline;
mod peg;
mod shapes;

pub use outline::empty_places;
pub use peg::{Peg, PegForm, pegged};
pub(crate) use shapes::NAME_SIZE;
pub use shapes::{READ_OPACITY, draw_tiles};

use crate::{KeyMark, Point, Rect};
use std::iter::once;

/// Tells the tiles of a picture apart. It is the same from one moment to the next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct TileId {
    /// The number of the record's subject.
    pub subject: u32,
    /// The record's number within its subject.
    pub sequence: u32,
    /// Tells apart several tiles of one record, such as its row and its event.
    pub copy: u16,
}

/// The state of a record, as its tile shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordLook {
    /// Nothing is special about it.
    Plain,
    /// The record's reader has passed it, and it stays in its log.
    Read,
    /// The record is read, or was read, for the second time.
    Again,
    /// The record was read after a later one.
    Late,
    /// The record was committed, and never processed.
    Skipped,
    /// The record's last attempt has failed.
    Failed,
    /// The record is in the dead letters.
    Dead,
    /// A member of a share group holds it.
    Acquired(u8),
    /// Consumers may not read it yet: it is above the high watermark, or its transaction is open.
    Uncommitted,
    /// The record's transaction was aborted, or its log is about to drop it.
    Void,
    /// The record was acknowledged, and the leader does not have it.
    Lost,
    /// The record has no value, and deletes its key.
    Tombstone,
    /// The tile is no record, only a key.
    Typed,
}

/// The name of a record of the story.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordTitle {
    /// The text beside the record, unless it is empty.
    pub words: String,
    /// Whether a step of the lesson has written the words.
    pub is_label: bool,
    /// The record's place among the named records in the order of sending, from 1; `None` if it is the only one.
    pub rank: Option<usize>,
}

/// How far a tile has come. The picture numbers the stops, and knows the ways between them.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Travel {
    /// Where it is.
    pub stop: usize,
    /// An earlier stop, and how long ago it has left that, in milliseconds of wall time.
    pub came: (usize, f64),
    /// The points that it has passed, if its stops are the points of one route.
    pub route: Vec<Point>,
    /// The tile has a long way, and little time for it.
    pub hurries: bool,
}

/// A record at its place.
#[derive(Debug, Clone, PartialEq)]
pub struct Tile {
    /// No other tile of the picture has it.
    pub id: TileId,
    /// The tile's place.
    pub rect: Rect,
    /// The tile's letters and its colour.
    pub mark: KeyMark,
    /// The tile's offset. It stands below the letters, or in their place if the tile is too low for both.
    pub offset: Option<u64>,
    /// The tile's state.
    pub look: RecordLook,
    /// The tile is not of the story, and steps back.
    pub is_quiet: bool,
    /// The tile's name, if it is of the story.
    pub title: Option<RecordTitle>,
    /// The share of its wait that is left, from 0 to 1. It is a ring around it.
    pub timer: Option<f64>,
    /// The tile's fields. They stand out on the right of its place.
    pub pegs: Vec<Peg>,
    /// The frame of its name, and the words that fit into it.
    pub callout: Option<(Rect, String)>,
    /// `None` if the eye cannot follow it. It is then at its place at once.
    pub travel: Option<Travel>,
    /// The batch in which it waits. The tiles of a batch lie on top of each other, and set off one after the other.
    pub batch: Option<u16>,
    /// The tile has no place of its own, and vanishes into the bar of a pile.
    pub merges: bool,
}

impl Tile {
    /// A plain tile that fills the rectangle. It glides when its place changes.
    pub fn new(id: TileId, mark: KeyMark, rect: Rect) -> Self {
        Self {
            id,
            rect,
            mark,
            offset: None,
            look: RecordLook::Plain,
            is_quiet: false,
            title: None,
            timer: None,
            pegs: Vec::new(),
            callout: None,
            travel: Some(Travel::default()),
            batch: None,
            merges: false,
        }
    }

    /// With a frame, as a record of the story. Words that are not empty stand beside it, and travel with it.
    pub fn named(mut self, words: String) -> Self {
        self.is_quiet = false;
        self.title = Some(RecordTitle {
            words,
            is_label: true,
            rank: None,
        });
        self
    }

    /// Without the words beside it, for a further copy of a named record.
    pub fn without_name(mut self) -> Self {
        self.title.iter_mut().for_each(|title| title.words.clear());
        self
    }

    /// Makes the tile step back, if the condition holds.
    pub fn quiet_if(self, is_quiet: bool) -> Self {
        Self { is_quiet, ..self }
    }

    /// In that state.
    pub fn looking(self, look: RecordLook) -> Self {
        Self { look, ..self }
    }

    /// With this text in place of the letter of its key, if it fits: `Anna: Bern`.
    pub fn reading(mut self, text: &str) -> Self {
        if Self::width_for(text) <= self.rect.w {
            text.clone_into(&mut self.mark.letters);
        }
        self
    }

    /// The least width of a tile that shows that text.
    pub fn width_for(text: &str) -> f64 {
        1.1 + shapes::MIN_SIZE * text.chars().map(shapes::em).sum::<f64>()
    }

    /// With that offset.
    pub fn numbered(self, offset: u64) -> Self {
        Self {
            offset: Some(offset),
            ..self
        }
    }

    /// Whether a tile of that size has room for its letters above its offset.
    pub fn has_two_lines(rect: Rect) -> bool {
        rect.h >= 25.0 && rect.w >= Self::width_for("100")
    }

    /// The offset as far as it fits. An ellipsis stands for the other digits: `…64`.
    fn offset_text(&self) -> Option<String> {
        let text = self.offset?.to_string();
        let cut = (1..text.len()).map(|left_out| format!("…{}", &text[left_out..]));
        once(text.clone())
            .chain(cut)
            .find(|text| Self::width_for(text) <= self.rect.w)
    }

    /// With its fields as pegs on its right side.
    pub fn with_pegs(self, pegs: Vec<Peg>) -> Self {
        Self { pegs, ..self }
    }

    /// With a ring around it, of which that share is left.
    pub fn timed(mut self, left: f64) -> Self {
        self.timer = Some(left);
        self
    }

    /// With all points that it has passed on the way to its place, its origin first. A new tile travels along all of
    /// them. When its route gets longer, it travels along the points that were added.
    pub fn along(mut self, route: impl IntoIterator<Item = Point>) -> Self {
        let route: Vec<Point> = route.into_iter().collect();
        self.travel = Some(Travel {
            stop: route.len(),
            route,
            ..Travel::default()
        });
        self
    }

    /// The points of its route that it had not passed at that stop.
    pub fn route_from(&self, stop: usize) -> Vec<Point> {
        let route = self.travel.iter().flat_map(|travel| &travel.route);
        route.skip(stop).copied().collect()
    }

    /// Whether it is of the story.
    pub fn is_named(&self) -> bool {
        self.title.is_some()
    }

    /// Whether a step of the lesson has written its name.
    pub fn has_label(&self) -> bool {
        self.title.as_ref().is_some_and(|title| title.is_label)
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
