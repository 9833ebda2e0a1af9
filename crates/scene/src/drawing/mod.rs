//! The pictures of the view *System*: the map of all parts, and the scenes for what a map cannot show.
//!
//! A [`Drawing`] is one of them at one moment. Each picture draws on a `Sheet`, with the shapes, the tiles and the dots
//! of *Flow*. It says where each record is now. [`Sprites`] move the records there, once a frame.
//!
//! **Invariant:** each tile and each dot is a record of the run.

mod edge;
mod marks;
mod pictures;
pub(crate) mod sheet;
#[cfg(test)]
pub(crate) mod tests;

pub use pictures::{PICTURES, Picture};

use crate::shown::ShownRun;
use crate::trouble_marks::TroubleMark;
use crate::views::flow::{Animated, FlowThing};
use edge::Stream;
use partitura_draw::{Dot, Layer, Motion, Rect, Shape, Sprites, Tile};
use partitura_engine::base::Micros;
use partitura_run::board::PartId;
use partitura_run::playback::Playback;
use partitura_run::view_id::ViewId;
use partitura_run::{RecordName, Side};
use sheet::Sheet;

/// What the page asks for.
#[derive(Clone, Copy)]
pub struct DrawingRequest<'a> {
    /// The picture. A view that is none of [`PICTURES`] gets the map.
    pub view: ViewId,
    /// The runs, their speed and the open step.
    pub playback: &'a Playback,
    /// The run to draw.
    pub side: Side,
    /// That run now.
    pub shown: &'a ShownRun,
    /// The room for the picture, in CSS pixels.
    pub size: (f64, f64),
    /// A record that a person follows.
    pub record: Option<&'a RecordName>,
}

/// One picture at one moment.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Drawing {
    /// Width and height in CSS pixels. It is higher than its room if that has no place for all parts.
    pub size: (f64, f64),
    /// All that stands still, from the back to the front.
    pub layers: Vec<Layer>,
    /// The rings and the labels of the open step. They are in front of everything.
    pub labels: Vec<Shape>,
    /// What can be clicked, or has a tooltip. A later thing covers an earlier one.
    pub things: Vec<FlowThing>,
    /// The picture in words, in whole sentences.
    pub sentences: Vec<String>,
    /// The worst trouble of the run.
    pub mark: Option<TroubleMark>,
    /// What a step can mark: each name as a lesson writes it, such as `part db` or `consumer 2`, with its place.
    pub targets: Vec<(String, Rect)>,
    /// The targets of the open step that the picture does not have, by those names.
    pub missing: Vec<String>,
    /// The parts of the board, each with the place of a node that stands for it. The first one of a part is its own.
    pub board_places: Vec<(PartId, Rect)>,
    tiles: Vec<Tile>,
    /// Whether the drawing before it was of a distant moment, as on the way to the step of a link.
    has_jumped: bool,
    streams: Vec<Stream>,
}

impl Drawing {
    /// Draws that moment. `motion` remembers the last layout, and moves each part from there.
    pub fn new(request: DrawingRequest, motion: &mut Motion) -> Self {
        let mut sheet = Sheet::new(request, motion);
        (Picture::of(request.view).draw)(&mut sheet);
        sheet.finish()
    }

    /// Fills `dots` for that moment, which may be later than the drawing's.
    pub fn dots(&self, now: Micros, dots: &mut Vec<Dot>) {
        dots.clear();
        dots.extend(self.streams.iter().flat_map(|stream| stream.dots(now)));
    }
}

impl Animated for Drawing {
    fn size(&self) -> (f64, f64) {
        self.size
    }

    fn tiles(&self) -> &[Tile] {
        &self.tiles
    }

    fn lead(&self, sprites: &mut Sprites, is_playing: bool) {
        if self.has_jumped {
            sprites.clear();
        }
        // A drawing does not know how old its records are. Those of its first moment have come before it.
        let is_playing = is_playing && sprites.has_followed(self.size);
        sprites.follow_tiles(self.size, &self.tiles, is_playing, |from, tile| tile.route_from(from));
    }
}
