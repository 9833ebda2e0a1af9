//! Lessons: steps with a question, a clip of the run and a text, and what they point at.
//!
//! [`points`] finds on the page what a step points at, and [`lessons`] has the order of the lessons. `reader` shows
//! questions and texts, and `caption_view` the line above the picture. [`live`] is the picture on the start page.

pub mod live;
pub mod order;
pub mod points;
