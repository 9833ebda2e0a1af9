//! Chooses the single metric that a slide shows.

use partitura_engine::observe::Metric;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::{capitalised, grouped};
use partitura_run::Run;
use partitura_run::derived::units::with_unit;

/// The metrics that a teacher can show instead of the lag, each with its label on the slide.
const OTHERS: [(&str, &Metric); 4] = [
    (DeliveryOutcome::Lost.label(), Metric::LOST),
    (DeliveryOutcome::StoredTwice.label(), Metric::DUPLICATED),
    ("Out of order", Metric::OUT_OF_ORDER),
    ("Latency p99", Metric::P99_US),
];

/// Returns the label and value of the slide's metric after `turns` presses of its button. The metrics cycle, starting
/// with the lag.
pub fn chosen(run: &Run, turns: usize) -> (String, String) {
    let other = (turns % (OTHERS.len() + 1)).checked_sub(1).map(|index| OTHERS[index]);
    match other {
        Some((name, metric)) => (
            capitalised(name),
            with_unit(metric.read(run.focus(), None, None), metric.unit),
        ),
        None => (
            "Lag".to_owned(),
            grouped(Metric::UNPROCESSED.read(run.focus(), None, None)),
        ),
    }
}
