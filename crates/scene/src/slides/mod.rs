//! A run as a slide, for a projector or an iframe: the picture, one caption and one number.
//!
//! [`beat`] leads through a lesson with two keys, and [`number`] chooses the number. `view` has the parts around the
//! picture. `static/tools/slide.js` enlarges the slide to the size of the window.

pub mod beat;
pub mod number;
