//! A drawing: one view of a run at one moment, as shapes. Each drawn view draws on a [`Sheet`].
//!
//! A drawing says where each record is now. [`Sprites`] move the records there, once a frame. The page, its export and
//! the command line all show the same shapes.
//!
//! **Invariant:** each tile and each dot stands for records of the run. The only exception is a key that a person types.

mod consumer_look;
mod edge;
mod legend;
mod marks;
mod sheet;
#[cfg(test)]
pub(crate) mod tests;
mod thing;

pub(crate) use consumer_look::ConsumerLook;
pub use legend::{LegendEntry, SAMPLE};
pub(crate) use legend::{entries, sample_tile, shared_symbols};
pub(crate) use sheet::Sheet;
pub use thing::{Click, Thing};

use crate::choices::Choices;
use crate::marks::MarkPlace;
use crate::shown::ShownRun;
use edge::Stream;
use partitura_board::PartId;
use partitura_draw::{ArrowKey, Dot, Layer, Point, Rect, Shape, Sprites, Still, Tile, around, draw_tiles};
use partitura_run::playback::Playback;
use partitura_run::{Run, Side};
use std::rc::Rc;

/// What the page asks for.
#[derive(Clone, Copy)]
pub struct DrawingRequest<'a> {
    /// The runs, their speed and the open step.
    pub playback: &'a Playback,
    /// The run to draw.
    pub side: Side,
    /// The current moment of the run to draw.
    pub shown: &'a ShownRun,
    /// The room for the picture, in CSS pixels.
    pub size: (f64, f64),
    /// What a person has chosen to see.
    pub choices: &'a Choices,
    /// Whether [`Drawing::sentences`] will be read. Otherwise a view may save the time for them.
    pub wants_words: bool,
}

/// How the records of a view move, if the edges of its sheet and the routes of its tiles do not say it.
pub(crate) trait Movement {
    /// Adds what is under way at the run's present moment, which may be later than the drawing's.
    fn add_under_way(&self, run: &Run, under_way: &mut UnderWay);

    /// The points that a tile passes from that stop to its place.
    fn way(&self, from: usize, tile: &Tile) -> Vec<Point> {
        tile.route_from(from)
    }
}

/// What moves with the run's clock, and has no place of its own.
#[derive(Debug, Clone, Default)]
pub struct UnderWay {
    /// Records that are too many to follow.
    pub dots: Vec<Dot>,
    /// Messages, such as heartbeats.
    pub shapes: Vec<Shape>,
}

impl UnderWay {
    /// Empties it, and keeps its memory.
    pub fn clear(&mut self) {
        self.dots.clear();
        self.shapes.clear();
    }
}

/// One picture at one moment.
#[derive(Clone, Default)]
pub struct Drawing {
    /// Width and height in CSS pixels. It is larger than its room if that has no place for all parts.
    pub size: (f64, f64),
    /// All that stands still, from the back to the front.
    pub layers: Vec<Layer>,
    /// What only says that a thing can be clicked. Files and paper leave it out.
    pub hints: Vec<Shape>,
    /// The rings and the labels of the open step. They are in front of everything.
    pub labels: Vec<Shape>,
    /// What can be clicked, or has a tooltip. A later thing covers an earlier one.
    pub things: Vec<Thing>,
    /// The picture in words, in whole sentences.
    pub sentences: Vec<String>,
    /// What a step can mark.
    pub targets: Vec<MarkPlace>,
    /// The names of what the open step marks, and the picture does not have.
    pub missing: Vec<String>,
    /// The parts of the board, each with the place of a node that stands for it. The first one of a part is its own.
    pub board_places: Vec<(PartId, Rect)>,
    /// The way of a record that does not fail: the ids of a thing, and of the next one.
    pub(crate) main_path: Vec<(String, String)>,
    /// The records that keep their identity.
    pub(crate) tiles: Vec<Tile>,
    /// The places of texts that lie on the way of dots. The dots pass behind them.
    pub(crate) before_dots: Vec<Rect>,
    pub(crate) movement: Option<Rc<dyn Movement>>,
    /// Whether the drawing before it was of a distant moment, as on the way to the step of a link.
    has_jumped: bool,
    streams: Vec<Stream>,
}

impl Drawing {
    /// The place in `things` of what an arrow key leads to from the thing with that id. The right one follows the main path.
    pub fn neighbour(&self, id: &str, key: ArrowKey) -> Option<usize> {
        let place = |id: &str| self.things.iter().position(|thing| thing.id == id);
        match self
            .main_path
            .iter()
            .find(|(from, _)| from == id && key == ArrowKey::Right)
        {
            Some((_, next)) => place(next),
            None => key.next(self.things[place(id)?].rect, self.things.iter().map(|thing| thing.rect)),
        }
    }

    /// Adds what is under way at the present moment of its run, which may be later than the drawing's.
    pub fn add_under_way(&self, run: &Run, under_way: &mut UnderWay) {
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

    /// Gives the sprites their new places and ways. While the run is paused, a new record is at its place at once.
    pub fn lead(&self, sprites: &mut Sprites, is_playing: bool) {
        if self.has_jumped {
            sprites.clear();
        }
        // The records of the first moment have come before it.
        let is_playing = is_playing && sprites.has_followed(self.size);
        sprites.follow_tiles(self.size, &self.tiles, is_playing, |from, tile| match &self.movement {
            Some(movement) => movement.way(from, tile),
            None => tile.route_from(from),
        });
    }

    /// The chosen travellers at their places: first the records and their own names, then the labels of a lesson.
    pub fn draw_travellers(&self, is_chosen: impl Fn(&Tile) -> bool) -> [Rc<[Shape]>; 2] {
        let travellers = self.tiles.iter().filter(|tile| tile.travel.is_some());
        let tiles: Vec<&Tile> = travellers.filter(|tile| !tile.merges && is_chosen(tile)).collect();
        let names = |is_label: bool| {
            let named = tiles.iter().filter(move |tile| tile.has_label() == is_label);
            named.flat_map(|tile| tile.name_shapes())
        };
        let records = draw_tiles(tiles.iter().copied());
        [records.into_iter().chain(names(false)).collect(), names(true).collect()]
    }

    /// All that it shows, with each record at its place. `run` is the run that it was drawn from.
    pub fn still(&self, run: &Run) -> Still {
        let mut shapes: Vec<Shape> = self
            .layers
            .iter()
            .flat_map(|layer| layer.shapes.iter().cloned())
            .collect();
        let (mut under_way, [records, names]) = (UnderWay::default(), self.draw_travellers(|_| true));
        self.add_under_way(run, &mut under_way);
        shapes.extend(under_way.dots.iter().map(Dot::shape).chain(under_way.shapes));
        shapes.extend(records.iter().chain(&self.labels).chain(&*names).cloned());
        Still {
            size: self.size,
            shapes,
            description: self.sentences.join(" "),
        }
    }
}
