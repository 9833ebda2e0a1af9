//! The controls show what the run has, and stand where the picture keeps space for them.

use super::*;
use crate::drawing::film::{Film, SECOND};
use crate::drawing::tests::drawing;
use crate::playing::{open_link, open_step};
use partitura_draw::{RecordLook, Shape};
use partitura_lesson::Scenario;
use partitura_run::Side;
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::{KeyChange, StageLink};
use partitura_run::plan::free_mode::FREE_MODE;
use partitura_run::playback::IntentOutcome;

const DESKTOP: (f64, f64) = (1280.0, 480.0);
const PHONE: (f64, f64) = (390.0, 400.0);

fn stage(tab: StageTab, settings: &str) -> Playback {
    let mut playback = open_link(&format!("{FREE_MODE}{settings}"), None, Some(6 * SECOND));
    playback.open_stage(StageLink {
        tab,
        ..StageLink::default()
    });
    playback
}

fn controls_of(playback: &Playback) -> Vec<Control> {
    controls(
        playback,
        &ShownRun::from_playback(playback, Side::Left, false, &ShownRun::default()),
    )
}

/// Returns the value that a control shows, and the intents that change it.
fn read(control: &Control) -> (String, Vec<Intent>) {
    match control.widget.clone() {
        Widget::Switch { is_on, toggle } => (is_on.to_string(), Vec::from_iter(toggle)),
        Widget::Stepper { value, less, more, .. } => {
            let nearest = less.into_iter().take(1).chain(more.into_iter().take(1));
            (value, nearest.map(|(_, intent)| intent).collect())
        }
        Widget::Slider { value, max, set } => (value.to_string(), vec![set(max)]),
        Widget::Name { value, set, .. } if !value.is_empty() => (value, vec![set("mine".to_owned())]),
        Widget::Choice(options) => {
            let (chosen, others): (Vec<_>, _) = options.into_iter().partition(|(_, is_chosen, _)| *is_chosen);
            (
                chosen[0].0.to_owned(),
                others.into_iter().map(|(.., intent)| intent).collect(),
            )
        }
        _ => Default::default(),
    }
}

#[test]
fn each_control_shows_the_value_that_it_was_given() {
    for tab in StageTab::ALL {
        let open = || stage(tab, ";failure.policy=in-place;commit=each-record");
        for control in controls_of(&open()) {
            let (before, intents) = read(&control);
            for intent in intents {
                let mut film = Film::new(open(), PHONE);
                let outcome = film.playback.execute(intent.clone()).outcome;
                assert!(!matches!(outcome, IntentOutcome::Refused(_)), "{intent:?}: {outcome:?}");
                (0..5).for_each(|_| film.wait(SECOND / 10));
                let after = controls_of(&film.playback)
                    .into_iter()
                    .find(|one| one.id == control.id)
                    .unwrap();
                assert_ne!(read(&after).0, before, "{intent:?}");
            }
        }
    }
}

#[test]
fn a_wide_picture_has_a_slot_of_its_own_for_each_control_that_names_one() {
    let full = ";partitions=12;consumers=12;own.keys=a,b,c,d,e,f,g,a-very-long-name-of-a-customer,tail-1;key=salt:4:a";
    for (tab, settings) in StageTab::ALL
        .map(|tab| (tab, ""))
        .into_iter()
        .chain([(StageTab::Keys, full)])
    {
        let playback = stage(tab, settings);
        for size in [(860.0, 440.0), DESKTOP] {
            let picture = drawing(&playback, tab.view(), size);
            assert_eq!(picture.faults(), [""; 0]);
            for slot in controls_of(&playback).into_iter().filter_map(|control| control.slot) {
                assert!(picture.slots.iter().any(|(other, _)| *other == slot), "{slot:?}");
            }
            for (index, (slot, rect)) in picture.slots.iter().enumerate() {
                assert!(
                    picture.slots[..index].iter().all(|(_, other)| !other.overlaps(rect)),
                    "{slot:?} at {size:?}"
                );
            }
        }
    }
}

#[test]
fn no_slot_moves_while_a_key_is_turned_up() {
    let mut film = Film::new(stage(StageTab::Keys, ""), DESKTOP);
    let slots = film.drawing.slots.clone();
    for change in [StageChange::Key(2, KeyChange::Rate(40)), StageChange::TailRate(20)] {
        film.press(Intent::Adjust(change));
        for _ in 0..150 {
            film.wait(SECOND / 10);
            assert_eq!(film.drawing.slots, slots);
        }
    }
}

#[test]
fn the_counters_follow_a_poison_pill() {
    let values = |settings: &str| {
        let playback = stage(
            StageTab::Retries,
            &format!(";rate=0;poison=key:a;{settings};@3=send:a:x;@3=send:lamp:x"),
        );
        Vec::from_iter(
            counters(playback.run(), StageTab::Retries)
                .iter()
                .map(|counter| counter.value),
        )
    };
    assert_eq!(values("failure.policy=stop"), [1, 1, 0, 0, 0, 0]);
    assert_eq!(values("failure.policy=skip"), [1, 0, 0, 1, 0, 0]);
    assert_eq!(values("failure.policy=retry-topics"), [1, 1, 0, 0, 0, 0]);
    assert_eq!(
        values("failure.policy=retry-topics;retry.delays.ms=500"),
        [1, 0, 0, 0, 1, 0]
    );
}

#[test]
fn only_a_record_that_is_lost_looks_lost_also_after_an_earlier_loss() {
    let mut film = Film::new(stage(StageTab::Failover, ";acks=1;rate=0"), DESKTOP);
    let mut looks_after = |intents: &[Intent]| {
        for intent in intents {
            film.press(intent.clone());
            (0..200).for_each(|_| film.wait(SECOND / 10));
        }
        let leader = film.playback.run().focus().view().partitions[0].leader.unwrap();
        film.press(Intent::CrashAtWorstMoment(leader));
        (0..150).for_each(|_| film.wait(SECOND / 10));
        let has = |look| film.drawing.logs.iter().any(|log| log.looks.contains(&look));
        [RecordLook::Lost, RecordLook::Void].map(has)
    };
    assert!(looks_after(&[])[0]);
    let repair = [Intent::Try(Preset::RestartBroker), set(Setting::ACKS, "all")];
    assert_eq!(looks_after(&repair), [false, true]);
}

#[test]
fn the_calculation_never_shows_one_key_with_the_hash_of_another() {
    let mut film = Film::new(stage(StageTab::Keys, ""), DESKTOP);
    film.press(Intent::TogglePlay);
    for (index, key) in [(1, "\"lamp\""), (2, "\"pen\""), (3, "\"mug\"")] {
        film.press(Intent::ChooseKey(index));
        (0..6).for_each(|_| film.wait(SECOND / 10));
        let quoted = film.frame().into_iter().filter_map(|one| match &*one.shape {
            Shape::Text(label) if label.text.starts_with('"') => Some(label.text.clone()),
            _ => None,
        });
        assert_eq!(Vec::from_iter(quoted), [key]);
    }
}

mod sweep {
    use super::*;

    #[test]
    fn each_tab_can_be_drawn_on_the_run_of_each_lesson() {
        for (lesson, _) in partitura_lesson::BUILT_IN {
            let scenario = Scenario::built_in(lesson).unwrap();
            let Some(first) = scenario.steps.first() else { continue };
            let mut playback = open_step(lesson, 1, first.until_us());
            playback.enter_stage();
            for tab in StageTab::ALL {
                playback.execute(Intent::OpenTab(tab));
                for size in [PHONE, DESKTOP] {
                    assert_eq!(
                        drawing(&playback, tab.view(), size).faults(),
                        [""; 0],
                        "{lesson}, {tab:?}, {size:?}"
                    );
                }
            }
        }
    }
}
