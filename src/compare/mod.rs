//! Two runs side by side, and the table of their figures.

mod pair;
mod table;

pub use pair::{Pair, SideStatus};
pub use table::{ChosenFigures, ComparisonTable};
