//! Drawing primitives for all diagrams: geometry, shapes, animation, and shared symbols such as a producer or a
//! partition.
//!
//! All positions and sizes are in CSS pixels, and y grows downwards.
//!
//! **Invariant:** nothing here depends on a run, the engine or a browser.

mod animation;
mod arrow_keys;
mod colour;
mod course;
pub mod font;
mod geometry;
mod ink;
mod label;
mod length;
mod moving_tiles;
mod path;
mod route;
mod shape;
mod squares;
mod strip;
mod svg;
pub mod symbols;
mod tag_layout;
mod theme;
mod tile;
mod tween;

pub use animation::{Animation, Backdrop, FrameKey, FrameShape, Repaint, Transition};
pub use arrow_keys::ArrowKey;
pub use colour::{Colour, KeyMark};
pub use course::{Course, path_along, point_along};
pub use geometry::{Point, Rect, around, between, on_curve};
pub use ink::{Ink, Paint};
pub use label::{Align, Label, text_at, text_on_baseline, words};
pub use length::px;
pub use moving_tiles::{MovingTiles, TileMotion};
pub use path::{EllipseArc, PathData, Segment, Sweep};
pub use route::Route;
pub use shape::{Group, Layer, Outline, Placement, Scale, Shape, Transit, id_of, ungrouped};
pub use squares::Squares;
pub use strip::{Pitch, Strip};
pub use svg::{StaticPicture, escaped, svg_elements, svg_file};
pub use tag_layout::{TagLayout, TagPositions};
pub use theme::Theme;
pub use tile::{READ_OPACITY, RecordLook, Schedule, Tile, TileId, Timing, Travel, Verdict, draw_tiles};
pub use tween::Tween;
