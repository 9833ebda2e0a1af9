//! Rates of records, for the widths of bands and for their labels.

use partitura_engine::sim::{Command, Focus};
use partitura_format::two_digits_rounded;

/// The highest rate of the scenario, so that the scales stay while it plays. A higher rate of now takes its place.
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

/// `600/s`. It has two significant digits, because it is a measurement.
pub(crate) fn rate_text(per_s: f64) -> String {
    two_digits_rounded(per_s) + "/s"
}
