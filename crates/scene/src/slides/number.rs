//! The one number of a slide.

use partitura_engine::observe::Measure;
use partitura_engine::trace::RecordFate;
use partitura_run::Run;
use partitura_run::format::{capitalised, grouped, with_unit};

/// What a teacher can choose besides the lag: the name on the slide, and the measure.
const OTHERS: [(&str, &str); 4] = [
    (RecordFate::Lost.words(), "lost"),
    (RecordFate::StoredTwice.words(), "duplicated"),
    ("Out of order", "out_of_order"),
    ("Delay p99", "p99_us"),
];

/// Name and value of the number after `turns` presses of its button. The lag is first, and follows the last one again.
pub fn chosen(run: &Run, turns: usize) -> (String, String) {
    let other = (turns % (OTHERS.len() + 1)).checked_sub(1).map(|place| OTHERS[place]);
    match other.and_then(|(name, measure)| Some((name, Measure::named(measure).ok()?))) {
        Some((name, measure)) => (
            capitalised(name),
            with_unit(measure.read(run.focus(), None, None), measure.unit),
        ),
        None => ("Lag".to_owned(), grouped(run.account().lag())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_choice_is_a_measure() {
        for (_, name) in OTHERS {
            assert!(Measure::named(name).is_ok(), "{name}");
        }
    }
}
