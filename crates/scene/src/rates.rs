//! Rates of records, for the widths of bands and for their labels.

use partitura_engine::sim::{Command, Focus};
use partitura_format::two_digits_rounded;

/// Returns the highest produce rate of the scenario in records per second, or the current rate if that is higher. This
/// keeps the scales stable during playback.
pub(crate) fn usual_rate(world: Focus) -> f64 {
    let later = world
        .setup()
        .commands_for(world.topic)
        .filter_map(|(_, command)| match command {
            Command::Rate(rate) => Some(*rate),
            _ => None,
        });
    let rates = later.chain([world.topic().workload.rate.per_second, world.rate()]);
    rates.max().unwrap_or(0).into()
}

/// Formats a rate, such as `600/s`. It is rounded to two significant digits, because it is a measurement.
pub(crate) fn rate_text(per_s: f64) -> String {
    two_digits_rounded(per_s) + "/s"
}
