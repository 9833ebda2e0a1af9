//! A drawing: one view of a run at one moment, as shapes. Each drawn view draws on a [`Sheet`].
//!
//! A drawing says where each record is now. [`Sprites`] move the records there, once a frame. The page, its export and
//! the command line all show the same shapes.
//!
//! **Invariant:** each tile and each dot stands for records of the run. The only exception is a key that a person types.

mod captions;
mod clock;
mod consumer_look;
mod edge;
mod hotspot;
mod legend;
mod marks;
mod sheet;
mod strip;
#[cfg(test)]
pub(crate) mod tests;

pub(crate) use captions::CaptionStyle;
pub(crate) use clock::WallClock;
pub(crate) use consumer_look::ConsumerLook;
pub use hotspot::{Click, Hotspot};
pub use legend::{LegendEntry, SAMPLE};
pub(crate) use legend::{entries, log_symbols, sample_tile, shared_symbols};
pub(crate) use sheet::Sheet;
pub(crate) use strip::{LogPicture, ProducerCard, ReaderLine, RowBounds, StoredRecord, turn_into};

use crate::choices::Choices;
use crate::marks::MarkBounds;
use crate::shown::ShownRun;
use crate::style::Style;
use edge::Stream;
use partitura_board::PartId;
use partitura_draw::{ArrowKey, Dot, Layer, Rect, Shape, Sprites, StaticPicture, Tile, TileId, around, draw_tiles};
use partitura_run::Run;
use std::rc::Rc;

/// The inputs for drawing one view.
#[derive(Clone, Copy)]
pub struct DrawingRequest<'a> {
    /// The run to draw.
    pub run: &'a Run,
    /// How to draw it.
    pub style: Style<'a>,
    /// The current moment of the run to draw.
    pub shown: &'a ShownRun,
    /// The space available for the picture, in CSS pixels.
    pub size: (f64, f64),
    /// The user's choices of what to show.
    pub choices: &'a Choices,
    /// Whether the caller reads [`Drawing::sentences`]. If not, a view may skip building them.
    pub wants_description: bool,
}

/// Custom animation for a view whose records do not just follow the edges of its sheet and the routes of its tiles.
pub(crate) trait Movement {
    /// Adds the records and messages in flight at the run's current time, which may be later than the drawing's.
    fn add_under_way(&self, run: &Run, under_way: &mut MovingShapes);
}

/// The records and messages in flight, whose positions follow from the run's clock.
#[derive(Debug, Clone, Default)]
pub struct MovingShapes {
    /// Records drawn as dots, because there are too many to follow individually.
    pub dots: Vec<Dot>,
    /// Messages, such as heartbeats.
    pub shapes: Vec<Shape>,
}

impl MovingShapes {
    /// Removes all dots and shapes, but keeps the allocations.
    pub fn clear(&mut self) {
        self.dots.clear();
        self.shapes.clear();
    }
}

/// One picture at one moment.
#[derive(Clone, Default)]
pub struct Drawing {
    /// The width and height in CSS pixels. They exceed the requested size if not all parts fit.
    pub size: (f64, f64),
    /// The static shapes, from back to front.
    pub layers: Vec<Layer>,
    /// Shapes that only show that an element can be clicked. Exports and printouts omit them.
    pub hints: Vec<Shape>,
    /// The highlight rings and labels of the current lesson step, drawn in front of everything.
    pub labels: Vec<Shape>,
    /// The elements that can be clicked or have a tooltip. A later element covers an earlier one.
    pub hotspots: Vec<Hotspot>,
    /// A text description of the picture, in whole sentences.
    pub sentences: Vec<String>,
    /// The names and bounds of the elements that a lesson step can highlight.
    pub targets: Vec<MarkBounds>,
    /// The names of the elements that the current step highlights but the picture lacks.
    pub missing: Vec<String>,
    /// The parts of the design board, each with the bounds of a node that represents it. A part's first entry is its
    /// own node.
    pub board_bounds: Vec<(PartId, Rect)>,
    /// The path of a record that does not fail, as pairs of an element's id and the next element's id.
    pub(crate) main_path: Vec<(String, String)>,
    /// The tiles of the records that keep their identity from one drawing to the next.
    pub(crate) tiles: Vec<Tile>,
    /// The ids of the tiles that are part of their strips, and do not travel.
    pub(crate) at_rest: Vec<TileId>,
    /// The bounds of labels that lie on the path of dots. The dots are hidden while they pass.
    pub(crate) before_dots: Vec<Rect>,
    pub(crate) movement: Option<Rc<dyn Movement>>,
    /// Whether the previous drawing showed a distant moment, as when seeking to the step of a link.
    has_jumped: bool,
    streams: Vec<Stream>,
    /// The logs that are drawn as strips, for tests to compare with the run.
    #[cfg(test)]
    pub(crate) logs: Vec<strip::tests::DrawnLog>,
}

impl Drawing {
    /// Returns the index in `hotspots` of the element that `key` moves the focus to from the element `id`, if any. The
    /// right arrow follows the main path.
    pub fn neighbour(&self, id: &str, key: ArrowKey) -> Option<usize> {
        let index_of = |id: &str| self.hotspots.iter().position(|hotspot| hotspot.id == id);
        match self
            .main_path
            .iter()
            .find(|(from, _)| from == id && key == ArrowKey::Right)
        {
            Some((_, next)) => index_of(next),
            None => key.next(
                self.hotspots[index_of(id)?].rect,
                self.hotspots.iter().map(|hotspot| hotspot.rect),
            ),
        }
    }

    /// Adds the records and messages in flight at the run's current time, which may be later than the drawing's.
    pub fn add_under_way(&self, run: &Run, under_way: &mut MovingShapes) {
        under_way
            .dots
            .extend(self.streams.iter().flat_map(|stream| stream.dots(run.now())));
        self.movement
            .iter()
            .for_each(|movement| movement.add_under_way(run, under_way));
        let is_behind = |dot: &Dot, text: &Rect| text.overlaps(&around(dot.centre, 8.0, 6.0));
        under_way
            .dots
            .retain(|dot| !self.before_dots.iter().any(|text| is_behind(dot, text)));
    }

    /// Gives the sprites their new positions and routes. While the run is paused, a new record appears at its position
    /// at once.
    pub fn update_sprites(&self, sprites: &mut Sprites, is_playing: bool) {
        if self.has_jumped {
            sprites.clear();
        }
        // The records in the first drawing arrived earlier, so they are not animated.
        let is_playing = is_playing && sprites.has_followed(self.size.0);
        sprites.follow_tiles(self.size.0, &self.tiles, is_playing);
        sprites.drop_leaving(&self.at_rest);
    }

    /// Draws the travelling tiles that `is_chosen` accepts at their final positions. Returns the records, and then
    /// their names.
    pub fn draw_travellers(&self, is_chosen: impl Fn(&Tile) -> bool) -> [Rc<[Shape]>; 2] {
        let travellers = self.tiles.iter().filter(|tile| tile.travel.is_some());
        let tiles: Vec<&Tile> = travellers.filter(|tile| !tile.merges && is_chosen(tile)).collect();
        let names = tiles.iter().flat_map(|tile| tile.name_shapes());
        [draw_tiles(tiles.iter().copied()).into(), names.collect()]
    }

    /// Renders the whole drawing as a still picture, with each record at its final position. `run` is the run that it
    /// was drawn from.
    pub fn still(&self, run: &Run) -> StaticPicture {
        let mut shapes: Vec<Shape> = self
            .layers
            .iter()
            .flat_map(|layer| layer.shapes.iter().cloned())
            .collect();
        let mut under_way = MovingShapes::default();
        let [records, names] = self.draw_travellers(|_| true);
        self.add_under_way(run, &mut under_way);
        shapes.extend(under_way.dots.iter().map(Dot::shape).chain(under_way.shapes));
        shapes.extend(records.iter().chain(&self.labels).chain(&*names).cloned());
        StaticPicture {
            size: self.size,
            shapes,
            description: self.sentences.join(" "),
        }
    }
}
