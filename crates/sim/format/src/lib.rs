//! Formats times, counts, bytes, percentages and lists for people to read, on the page and on the command line.
//!
//! It also [decodes](decode()) the files that people choose.
//!
//! A function's suffix shows how it rounds: `_down`, `_up`, `_rounded` to the nearest, or `_exact`. Times
//! are passed in microseconds, and ratios in thousandths. A plain space precedes a unit, and [`THIN_SPACE`] separates
//! the thousands.
//!
//! **Invariant:** this crate's output is never parsed by a program. Links, files, traces and Kafka's tools have their
//! own formats.

mod count;
mod decode;
mod estimate;
mod names;
mod sentence;
mod share;
mod size;
mod table;
mod text;
mod time;
mod typed;

pub use count::{
    THIN_SPACE, compact_down, counted, for_count, grouped, grouped_ascii, ordinal, signed, two_digits_rounded,
};
pub use decode::{Charset, Decoder, decode, decode_lossy, to_utf8};
pub use estimate::{bytes_rounded, dollars_rounded, four_digits_rounded, round_to_digits};
pub use names::shortened_among;
pub use sentence::split_at_names;
pub use share::{percent_exact, percent_rounded, ratio_rounded};
pub use size::bytes_down;
pub use text::{capitalised, joined, listed, listed_up_to, shortened};
pub use time::{
    MS, SECOND, clock_ms, clock_s, clock_us, seconds_down, seconds_rounded, time_down, time_exact, time_up,
};
pub use typed::typed_decimal;
