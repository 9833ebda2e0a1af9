//! Times, counts, bytes, shares and lists as people read them, on the page and in the command line.
//!
//! A name says the rounding: `_down`, `_up`, `_rounded` to the nearest, or `_exact`. Times are in microseconds, and
//! shares in thousandths. A plain space stands before a unit, and [`THIN`] between the thousands.
//!
//! **Invariant:** nothing here writes what a program reads. Links, files, traces and Kafka's tools have their own forms.

mod count;
mod estimate;
mod names;
mod share;
mod size;
mod table;
mod text;
mod time;

pub use count::{THIN, compact_down, counted, for_count, grouped, grouped_ascii, ordinal, signed, two_digits_rounded};
pub use estimate::{bytes_rounded, dollars_rounded, four_digits_rounded, round_to_digits};
pub use names::shortened_among;
pub use share::{percent_exact, percent_rounded, ratio_rounded};
pub use size::bytes_down;
pub use text::{capitalised, joined, listed, listed_up_to, shortened};
pub use time::{clock_ms, clock_s, clock_us, seconds_down, seconds_rounded, time_down, time_exact, time_up};
