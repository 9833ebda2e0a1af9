//! Chooses the single metric that a slide shows.

use partitura_engine::observe::Measure;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::{capitalised, grouped};
use partitura_run::Run;
use partitura_run::units::with_unit;

/// The metrics that a teacher can show instead of the lag, each with its label on the slide.
const OTHERS: [(&str, &Measure); 4] = [
    (DeliveryOutcome::Lost.label(), Measure::LOST),
    (DeliveryOutcome::StoredTwice.label(), Measure::DUPLICATED),
    ("Out of order", Measure::OUT_OF_ORDER),
    ("Latency p99", Measure::P99_US),
];

/// Returns the label and value of the slide's metric after `turns` presses of its button. The metrics cycle, starting
/// with the lag.
pub fn chosen(run: &Run, turns: usize) -> (String, String) {
    let other = (turns % (OTHERS.len() + 1)).checked_sub(1).map(|index| OTHERS[index]);
    match other {
        Some((name, measure)) => (
            capitalised(name),
            with_unit(measure.read(run.focus(), None, None), measure.unit),
        ),
        None => (
            "Lag".to_owned(),
            grouped(Measure::UNPROCESSED.read(run.focus(), None, None)),
        ),
    }
}
