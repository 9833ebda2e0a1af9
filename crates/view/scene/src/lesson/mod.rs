//! What the page shows of a lesson, besides its text.
//!
//! [`order`] has the order of the lessons, and [`still`] the picture of a step. [`live`] is the picture on the start page.
//! [`tap`] lets the reader act in the picture.

pub mod live;
pub mod order;
pub mod still;
pub mod tap;

#[cfg(test)]
mod tests;
