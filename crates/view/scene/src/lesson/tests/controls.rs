//! What a control's outcome says about a lag must fit the caption and the labels in the picture.

use crate::playing::{go_to, open_step, scenario};
use crate::shown::ShownRun;
use partitura_lesson::{BUILT_IN, Control};
use partitura_run::Side;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::ControlInput;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::SymptomKind::{self, LagDrains, LagGrows, LagStays};

/// Words of an outcome, and the worst trends that contradict them. The first entry that matches counts.
const CLAIMS: [(&[&str], &[SymptomKind]); 5] = [
    (&["cannot keep up"], &[LagDrains]),
    (
        &["lag grows", "lag still grows", "backlog grows", "falls behind"],
        &[LagStays, LagDrains],
    ),
    (&["stopped growing", "stays behind"], &[LagGrows, LagDrains]),
    (&["lag shrinks", "catches up", "lag is gone in"], &[LagGrows, LagStays]),
    (
        &["keep up", "keeps up", "lag is gone"],
        &[LagGrows, LagStays, LagDrains],
    ),
];

fn contradicting(text: &str) -> &'static [SymptomKind] {
    let claim = CLAIMS
        .iter()
        .find(|(words, _)| words.iter().any(|words| text.contains(words)));
    claim.map_or(&[], |(_, trends)| trends)
}

/// Uses a control, and returns the first moment at which its outcome contradicts the trend.
fn first_contradiction(id: &str, step: usize, control: &Control, input: &ControlInput) -> Option<String> {
    let mut playback = open_step(id, step + 1, scenario(id).steps[step].at_us);
    for intent in [
        Intent::Answer(GivenAnswer::Pass),
        Intent::FinishClip,
        Intent::Control(input.clone()),
    ] {
        playback.execute(intent);
        while playback.seek().is_some() {
            playback.frame(0, || true);
        }
    }
    // A control that replays its clip needs a frame for that.
    playback.frame(0, || true);
    // The script's own value changes nothing, and has no outcome.
    let used_us = playback.control_use()?.at_us;

    (used_us + control.after_us..=used_us + control.run_us)
        .step_by(500_000)
        .find_map(|at_us| {
            go_to(&mut playback, at_us);
            let symptoms = ShownRun::from_playback(&playback, Side::Left, true, &ShownRun::default()).symptoms;
            let worst = [LagGrows, LagStays, LagDrains]
                .into_iter()
                .find_map(|kind| symptoms.of_kind(kind))?;
            let mut said = playback
                .control_outcomes()
                .into_iter()
                .map(|outcome| outcome.text.to_string());
            let text = said.find(|text| contradicting(text).contains(&worst.kind))?;
            Some(format!(
                "{id}, step {}, {input:?}, {} ms later: “{text}” and “{}”",
                step + 1,
                (at_us - used_us) / 1_000,
                worst.sentence
            ))
        })
}

mod sweep {
    use super::*;

    #[test]
    fn no_outcome_of_a_control_contradicts_the_trend() {
        let mut tried = 0;
        let mut wrong = Vec::new();
        for (id, _) in BUILT_IN {
            for (index, step) in scenario(id).steps.iter().enumerate() {
                let Some(control) = &step.control else { continue };
                if control
                    .outcomes
                    .iter()
                    .all(|outcome| contradicting(&outcome.text.to_string()).is_empty())
                {
                    continue;
                }
                let mut inputs = Vec::from_iter((0..control.values().len()).map(ControlInput::Value));
                if inputs.is_empty() {
                    inputs.push(ControlInput::Press);
                }
                tried += inputs.len();
                wrong.extend(
                    inputs
                        .iter()
                        .filter_map(|input| first_contradiction(id, index, control, input)),
                );
            }
        }
        assert!(wrong.is_empty() && tried > 30, "{tried} tried\n{}", wrong.join("\n"));
    }
}
