//! Two runs side by side, and the table of their metrics.

mod pair;
mod table;

pub use pair::{Pair, SideStatus};
pub use table::{ChosenMetrics, ComparisonTable};
