//! The one number of a slide.

use partitura_engine::observe::Measure;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::{capitalised, grouped};
use partitura_run::Run;
use partitura_run::units::with_unit;

/// What a teacher can choose besides the lag: the name on the slide, and the measure.
const OTHERS: [(&str, &Measure); 4] = [
    (DeliveryOutcome::Lost.words(), Measure::LOST),
    (DeliveryOutcome::StoredTwice.words(), Measure::DUPLICATED),
    ("Out of order", Measure::OUT_OF_ORDER),
    ("Latency p99", Measure::P99_US),
];

/// Name and value of the number after `turns` presses of its button. The lag is first, and follows the last one again.
pub fn chosen(run: &Run, turns: usize) -> (String, String) {
    let other = (turns % (OTHERS.len() + 1)).checked_sub(1).map(|index| OTHERS[index]);
    match other {
        Some((name, measure)) => (
            capitalised(name),
            with_unit(measure.read(run.focus(), None, None), measure.unit),
        ),
        None => ("Lag".to_owned(), grouped(run.projections().lag())),
    }
}
