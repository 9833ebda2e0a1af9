//! The handbook as the app shows it. Its only source is the Markdown in `docs/handbook`, which the site serves as
//! `handbook/`.

mod address;
mod chapter;
mod moments;

pub use address::HandbookAddress;
pub use chapter::{Chapter, Section};
pub use moments::{HandbookStep, HandbookSteps};
