//! What the page shows of a lesson, besides its text.
//!
//! [`points`] finds on the page what a step points at, and [`order`] has the order of the lessons. [`live`] is the
//! picture on the start page.

pub mod live;
pub mod marks;
pub mod order;
pub mod points;
