//! A drawing: one view of a run at one moment, as shapes. Each drawn view draws on a [`Sheet`].
//!
//! A drawing says what is true at its moment, and does not know whether the run is playing. An [`Animator`] blends
//! drawings into frames. The page, its export and the command line all show the same shapes.
//!
//! **Invariant:** each tile and each dot stands for records of the run. The only exception is a key that a person types.

mod animator;
mod captions;
mod consumer_look;
mod delayed;
mod edge;
#[cfg(test)]
pub(crate) mod film;
mod followed;
mod held_labels;
mod hotspot;
mod legend;
mod marks;
#[cfg(test)]
mod motion_tests;
mod sheet;
mod slots;
mod state;
mod strip;
#[cfg(test)]
pub(crate) mod tests;
#[cfg(test)]
mod timing_tests;

pub use animator::Animator;
pub(crate) use captions::{CaptionStyle, LABEL_MS};
pub(crate) use consumer_look::ConsumerLook;
pub use delayed::Delayed;
pub use hotspot::{Click, Hotspot};
pub use legend::{LegendEntry, SAMPLE};
pub(crate) use legend::{entries, log_symbols, sample_tile, shared_symbols};
pub(crate) use sheet::Sheet;
pub use slots::Slot;
pub use state::ViewState;
pub(crate) use strip::{
    LogPicture, ProducerCard, ReaderLine, RowBounds, StoredRecord, StripContent, StuckRecords, band, ribbon_from,
    turn_into,
};

use crate::choices::Choices;
use crate::marks::MarkBounds;
use crate::shown::ShownRun;
use crate::style::Style;
use partitura_design_board::PartId;
use partitura_draw::{ArrowKey, Layer, Rect, Shape, StaticPicture, Tile, ungrouped};
use partitura_run::Run;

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

/// One picture at one moment.
#[derive(Clone, Default)]
pub struct Drawing {
    /// The width and height in CSS pixels. They exceed the requested size if not all parts fit.
    pub size: (f64, f64),
    /// The shapes, from back to front.
    pub layers: Vec<Layer>,
    /// Shapes that only show that an element can be clicked. Exports and printouts omit them.
    pub hints: Vec<Shape>,
    /// The labels of the current lesson step, drawn in front of everything.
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
    /// The places that are kept free for the controls of the stage.
    pub slots: Vec<(Slot, Rect)>,
    /// The path of a record that does not fail, as pairs of an element's id and the next element's id.
    pub(crate) main_path: Vec<(String, String)>,
    /// The tiles of the records that keep their identity from one drawing to the next.
    pub(crate) tiles: Vec<Tile>,
    /// The logs that are drawn as strips, for tests to compare with the run.
    #[cfg(test)]
    pub(crate) logs: Vec<strip::tests::DrawnLog>,
}

impl Drawing {
    /// Returns the index in `hotspots` of the element that `key` moves the focus to from the element `id`, if any. The
    /// right arrow follows the main path.
    pub fn neighbour(&self, id: &str, key: ArrowKey) -> Option<usize> {
        let index_of = |id: &str| self.hotspots.iter().position(|hotspot| hotspot.id == id);
        if key == ArrowKey::Right
            && let Some((_, next)) = self.main_path.iter().find(|(from, _)| from == id)
        {
            return index_of(next);
        }
        let from = self.hotspots[index_of(id)?].rect;
        key.next(from, self.hotspots.iter().map(|hotspot| hotspot.rect))
    }

    /// Returns all layers of the picture, given the shapes of its tiles and of their names.
    fn with_tiles(&self, [records, names]: [Vec<Shape>; 2]) -> Vec<Layer> {
        let front = [("tiles", records), ("labels", self.labels.clone()), ("names", names)];
        let front = front.map(|(id, shapes)| Layer {
            id: id.to_owned(),
            shapes,
        });
        [&self.layers[..], &front].concat()
    }

    /// Returns the drawing as a still picture, with each tile at its destination.
    pub fn still(&self) -> StaticPicture {
        let tiles = || self.tiles.iter().filter(|tile| tile.travel.is_some());
        let layers = self.with_tiles([Tile::shapes, Tile::name_shapes].map(|draw| tiles().flat_map(draw).collect()));
        StaticPicture {
            size: self.size,
            shapes: ungrouped(layers.iter().flat_map(|layer| &layer.shapes)),
            description: self.sentences.join(" "),
        }
    }
}
