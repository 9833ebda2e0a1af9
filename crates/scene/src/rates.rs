//! Rates of records, for the widths of bands and for their labels.

use partitura_engine::sim::{Command, Focus};
use partitura_run::format::rate;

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

/// `600/s`. It has two figures that count, because it is a measurement.
pub(crate) fn rate_words(per_s: f64) -> String {
    if 0.05 < per_s && per_s < 0.95 {
        return format!("{per_s:.1}/s");
    }
    let whole = per_s.round() as u64;
    let unit = 10_u64.pow(whole.checked_ilog10().unwrap_or(0).saturating_sub(1));
    format!("{}/s", rate((whole + unit / 2) / unit * unit))
}
