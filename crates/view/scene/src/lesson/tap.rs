//! A tap in the picture does the same as the open step's button, or as one of its answers.

use crate::palette::Palette;
use crate::target::Target;
use partitura_engine::base::BrokerId;
use partitura_lesson::Tap;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;

/// Returns what a tap on `target` does in the open step. `None` if the step does not wait for a tap there.
pub fn intent(playback: &Playback, target: Target, palette: &Palette) -> Option<Intent> {
    let mut offered = offered(playback).into_iter();
    let (_, intent) = offered.find(|(tap, _)| is_on(tap, target, palette))?;
    Some(intent)
}

/// Returns the line that invites a tap, such as `Tap broker 3, or press the button`. `None` once the reader has acted.
pub fn hint(playback: &Playback) -> Option<String> {
    let names = Vec::from_iter(offered(playback).iter().map(|(tap, _)| name(tap, playback)));
    if names.is_empty() {
        return None;
    }

    let names = names.join(" or ");
    if playback.is_asking() {
        Some(format!("Tap {names}, or choose an answer"))
    } else if playback.awaited_button().is_some() {
        Some(format!("Tap {names}, or press the button"))
    } else {
        None
    }
}

/// Returns the elements of the picture that the reader may tap instead of the open step's button or one of its answers,
/// each with the intent that the tap triggers.
fn offered(playback: &Playback) -> Vec<(&Tap, Intent)> {
    let Some(step) = playback.step() else {
        return Vec::new();
    };
    if !playback.is_lesson() || playback.has_left_lesson() {
        return Vec::new();
    }

    let mut offered = Vec::new();
    if playback.awaited_button().is_some() {
        offered.extend(step.tap.iter().map(|tap| (tap, Intent::PlayClip)));
    }
    // After a wrong answer, the reader can try another one in the same way, once its clip has shown the result.
    let is_choosing = playback.is_asking() || (playback.is_trying_answers() && !playback.awaits_verdict());
    if is_choosing && let Some(ask) = &step.ask {
        for (index, choice) in ask.choices().iter().enumerate() {
            let answer = |tap| (tap, Intent::Answer(GivenAnswer::Choice(index)));
            offered.extend(choice.tap.iter().map(answer));
        }
    }
    offered
}

fn is_on(tap: &Tap, target: Target, palette: &Palette) -> bool {
    match (tap, target) {
        (Tap::Broker(number), Target::Broker(broker) | Target::Replica(_, broker)) => broker.0 == *number,
        (Tap::Consumer(number), Target::Consumer(tapped)) => tapped == *number,
        (Tap::Key(text), Target::Key(key)) => palette.text(key) == text,
        (Tap::Producers, Target::Producers)
        | (Tap::RetryTopic, Target::RetryTopic)
        | (Tap::DeadLetterQueue, Target::DeadLetterQueue) => true,
        _ => false,
    }
}

/// Returns what the hint calls the element that `tap` refers to, such as `broker 3`.
fn name(tap: &Tap, playback: &Playback) -> String {
    let scenario = playback.run().scenario();
    match tap {
        Tap::Producers => format!("the {}", scenario.producer_name.as_deref().unwrap_or("producer")),
        Tap::Broker(number) => format!("broker {}", scenario.setup.broker_ids.of(BrokerId(*number))),
        // The card of a lone consumer has the name of its group.
        Tap::Consumer(_) if playback.run().focus().view().consumers.len() == 1 => {
            playback.run().focus().group().name().to_owned()
        }
        Tap::Consumer(number) => format!("consumer {number}"),
        Tap::Key(key) => key.clone(),
        Tap::RetryTopic => "the retry topic".to_owned(),
        Tap::DeadLetterQueue => "the DLQ".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::film::{Film, story_steps};
    use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE};
    use crate::shown::ShownRun;
    use partitura_run::Side;

    /// Returns what a tap on each element of the picture does.
    fn intents(film: &Film) -> Vec<Intent> {
        let shown = ShownRun::from_playback(&film.playback, Side::Left, true, &ShownRun::default());
        let targets = film.drawing.hotspots.iter().filter_map(|hotspot| hotspot.click.target);
        targets
            .filter_map(|target| intent(&film.playback, target, &shown.palette))
            .collect()
    }

    #[test]
    fn each_tap_of_the_story_is_in_its_picture() {
        let mut count = 0;
        for (lesson, step) in story_steps() {
            for size in [PHONE_SIZE, PROJECTOR_SIZE] {
                let film = Film::of_step(lesson, step, size);
                for (tap, intent) in offered(&film.playback) {
                    assert!(intents(&film).contains(&intent), "{lesson} {step}: {tap:?}");
                    count += 1;
                }
            }
        }
        assert!(count >= 30, "{count}");
    }

    #[test]
    fn a_hint_never_names_only_one_answer() {
        for (lesson, step) in story_steps() {
            let lesson = partitura_lesson::Scenario::built_in(lesson).unwrap();
            let choices = lesson.steps[step - 1]
                .ask
                .iter()
                .flat_map(partitura_lesson::Ask::choices);
            assert_ne!(
                choices.filter(|choice| choice.tap.is_some()).count(),
                1,
                "{} {step}",
                lesson.id
            );
        }
    }

    #[test]
    fn a_tap_is_offered_only_until_the_reader_has_acted() {
        let mut film = Film::of_step("broker-dies", 2, PHONE_SIZE);
        assert_eq!(hint(&film.playback).unwrap(), "Tap broker 3, or press the button");
        film.play_clip(|film| assert_eq!((hint(&film.playback), intents(film)), (None, Vec::new())));
    }
}
