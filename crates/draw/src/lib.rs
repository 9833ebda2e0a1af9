//! Drawing primitives for all diagrams: geometry, shapes, animation, and shared symbols such as a producer or a
//! partition.
//!
//! All positions and sizes are in CSS pixels, and y grows downwards.
//!
//! **Invariant:** nothing here depends on a run, the engine or a browser.

mod arrow_keys;
mod colour;
mod course;
mod dot;
mod geometry;
mod ink;
mod label;
mod length;
mod motion;
mod path;
mod shape;
mod sprites;
mod strip;
mod svg;
pub mod symbols;
mod tag_layout;
mod theme;
mod tile;

pub use arrow_keys::ArrowKey;
pub use colour::{Colour, KeyMark};
pub use course::{Course, path_along, point_along};
pub use dot::Dot;
pub use geometry::{Point, Rect, around, between, on_curve};
pub use ink::{Ink, Paint};
pub use label::{Align, Label, text_at, text_on_baseline};
pub use length::px;
pub use motion::Motion;
pub use path::{EllipseArc, PathData, Segment, Sweep};
pub use shape::{Layer, Outline, Shape};
pub use sprites::Sprites;
pub use strip::{Section, Strip, StripContent};
pub use svg::{StaticPicture, escaped, svg_elements, svg_file};
pub use tag_layout::{TagLayout, TagPositions};
pub use theme::Theme;
pub use tile::{Peg, PegForm, READ_OPACITY, RecordLook, Tile, TileId, Travel, draw_tiles, pegged};
