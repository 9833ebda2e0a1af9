//! Moves a run through time: forwards at a speed, back to a keyframe, and ahead on a clone.

pub mod forecast;
pub mod heap;
pub mod holds;
pub(crate) mod keyframes;
pub mod landmark;
pub mod legs;
pub mod live;
pub mod lookahead;
pub(crate) mod outlook;
pub(crate) mod pair;
pub(crate) mod player;
pub mod redraw;
pub(crate) mod span;
pub mod speed;
pub mod stops;
pub(crate) mod travel;
