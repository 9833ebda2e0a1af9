//! The handbook in the page. Its only source is the Markdown in `docs/handbook`, which the site has as `handbook/`.

mod address;
mod chapter;
mod moments;

pub use address::HandbookAddress;
pub use chapter::{Chapter, Section};
pub use moments::{Moment, Moments};
