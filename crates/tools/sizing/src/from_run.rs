//! Fills in the calculator from a run.

use crate::inputs::{SizingInput, SizingInputs};
use crate::load::DAY_S;
use partitura_format::round_to_digits;
use partitura_run::Run;

impl SizingInputs {
    /// Derives the inputs from the topic and group that `run` has in focus, with default assumptions. Also returns a
    /// remark for each value that needs explaining, such as a substitute for a rate of 0.
    pub fn from_run(run: &Run) -> (Self, Vec<&'static str>) {
        let focus = run.focus();
        let topic = focus.topic();
        let mut remarks = Vec::new();
        let mut inputs = Self {
            rate: focus.rate().into(),
            record_bytes: topic.workload.value_bytes.into(),
            copies: topic.replication_factor.into(),
            groups: focus.groups().count() as f64,
            processing_ms: focus.group().application.processing_us as f64 / 1000.0,
            ..Self::default()
        };

        let rate = &topic.workload.rate;
        let is_burst = (rate.bursts.iter())
            .any(|burst| (burst.from_us..burst.until_us).contains(&run.now()) && burst.per_second == focus.rate());
        // `peak` is the ratio of the peak to the average, so it needs a usual rate between 0 and that of the burst.
        if is_burst && (1..focus.rate()).contains(&rate.per_second) {
            inputs.rate = rate.per_second.into();
            inputs.peak = round_to_digits(f64::from(focus.rate()) / inputs.rate, 3);
            remarks.push("The run is in a burst. That is the peak, and the usual rate is the average.");
        } else if focus.rate() == 0 {
            inputs.rate = Self::default().rate;
            remarks.push("The run sends nothing, so the rate is an example.");
        }

        inputs.retention_days = match topic.log.retention.0 {
            Some(us) => round_to_digits(us as f64 / 1e6 / DAY_S, 3),
            None => {
                remarks.push("The run keeps records for ever, so this is for one year.");
                365.0
            }
        };
        if inputs.processing_ms == 0.0 {
            remarks.push("The run has no time per record. Enter yours.");
        }

        // `set` clamps each value to the range of its input.
        for input in SizingInput::ALL {
            let value = input.get(&inputs);
            input.set(&mut inputs, value);
        }
        (inputs, remarks)
    }
}
