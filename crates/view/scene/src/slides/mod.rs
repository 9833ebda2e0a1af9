//! A run as a slide, for a projector or an iframe: the picture, one caption and one number.
//!
//! [`beat`] leads through a lesson with two keys, and [`number`] chooses the number. `src/slides` draws the parts
//! around the picture.

pub mod beat;
pub mod number;
