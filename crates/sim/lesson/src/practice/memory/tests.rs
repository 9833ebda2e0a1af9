use super::super::sample;
use super::*;
use partitura_engine::base::Random;

fn read_memory(text: &str) -> PracticeMemory {
    serde_json::from_str::<PracticeMemory>(text)
        .unwrap()
        .fitted_to(&sample::bank())
}

fn drawn(memory: &mut PracticeMemory, seed: u64) -> Vec<String> {
    memory.start_round(&sample::bank(), &mut Random::named(seed, "practice"));
    memory.round().unwrap().waiting.clone()
}

#[test]
fn a_missed_question_must_be_known_twice_in_a_row() {
    use QuestionStatus::{Known, Missed, New};
    let mut memory = PracticeMemory::default();
    assert_eq!(memory.status("a1"), New);
    let statuses = [true, false, true, false, true, true].map(|is_known| {
        memory.answer("a1", is_known);
        memory.status("a1")
    });
    assert_eq!(statuses, [Known, Missed, Missed, Missed, Missed, Known]);
}

#[test]
fn a_round_takes_missed_questions_first_and_known_ones_last() {
    let mut memory = PracticeMemory::default();
    memory.options.subject = Some("a".to_owned());
    for (id, is_known) in [("a1", true), ("a2", true), ("a3", true), ("a6", false), ("b1", false)] {
        memory.answer(id, is_known);
    }
    for seed in 0..20 {
        for (size, expected) in [(1, "a6"), (3, "a4 a5 a6"), (0, "a1 a2 a3 a4 a5 a6")] {
            memory.options.size = size;
            let mut ids = drawn(&mut memory, seed);
            ids.sort();
            assert_eq!(ids.join(" "), expected);
        }
    }
}

#[test]
fn the_choice_and_the_order_are_random() {
    let mut memory = PracticeMemory::default();
    memory.options.size = 2;
    memory.answer("a1", false);
    let firsts: std::collections::BTreeSet<String> = (0..400).map(|seed| drawn(&mut memory, seed).remove(0)).collect();
    assert_eq!(firsts.len(), 12);
}

#[test]
fn all_missed_questions_are_repeated_whatever_the_options_are() {
    let mut memory = PracticeMemory::default();
    (memory.options.subject, memory.options.size) = (Some("a".to_owned()), 1);
    for (id, is_known) in [("a1", false), ("a2", true), ("b1", false)] {
        memory.answer(id, is_known);
    }
    memory.repeat_missed(&sample::bank(), &mut Random::named(1, "practice"));
    for _ in 0..2 {
        memory.answer_in_round(true);
    }
    let mut round = memory.round().unwrap().clone();
    round.known.sort();
    assert_eq!((round.current(), round.known.join(" ")), (None, "a1 b1".to_owned()));
    assert_eq!(memory.missed(&sample::bank()).count(), 2, "once is not enough");
}

#[test]
fn a_card_lasts_until_it_is_answered_or_another_one_is_used() {
    let mut memory = PracticeMemory::default();
    memory.card_mut("a1").notes = "mine".to_owned();
    assert_eq!([memory.card("a1").notes, memory.card("a2").notes], ["mine", ""]);
    memory.card_mut("a2").revealed = true;
    assert_eq!(memory.card("a1").notes, "");
    memory.answer("a2", true);
    assert!(!memory.card("a2").revealed);
}

#[test]
fn a_question_that_is_gone_is_not_asked_but_keeps_its_answer() {
    let memory = read_memory(
        r#"{"options":{"subject":"gone"},"owed":{"a1":2,"gone":1},"round":{"waiting":["gone"],"known":["gone","b1"]}}"#,
    );
    assert_eq!(memory.options, RoundOptions::default());
    assert_eq!(memory.missed(&sample::bank()).collect::<Vec<_>>(), ["a1"]);
    assert_eq!(memory.status("gone"), QuestionStatus::Missed);
    assert_eq!(memory.round().unwrap().known, ["b1"]);
    assert_eq!(memory.round().unwrap().current(), None);
}

#[test]
fn another_tab_brings_its_answers_but_not_its_round() {
    let mut here = PracticeMemory::default();
    let mut there = PracticeMemory::default();
    let waiting = drawn(&mut here, 1);
    drawn(&mut there, 2);
    there.answer("b3", false);
    here = there.with_round(here.open_round());
    assert_eq!(here.status("b3"), QuestionStatus::Missed);
    assert_eq!(here.round().unwrap().waiting, waiting);
}

#[test]
fn a_tab_stores_only_what_it_has_changed() {
    let mut stored = PracticeMemory::default();
    let idle_tab = stored.clone();
    drawn(&mut stored, 1);
    stored.answer_in_round(true);
    let expected = stored.clone();

    let mut changed = idle_tab.clone();
    changed.options.seconds = 30;
    stored.take_change(&idle_tab, &changed);
    assert_eq!(stored.options.seconds, 30);
    assert_eq!(stored.open_round(), expected.open_round());
    assert!(stored.has_answers());
}

#[test]
fn forgetting_keeps_the_options_and_can_be_undone() {
    let mut memory = PracticeMemory::default();
    memory.options.size = 5;
    drawn(&mut memory, 1);
    memory.answer_in_round(false);
    let mut before = memory.clone();
    memory.forget();
    assert_eq!(
        (memory.has_answers(), memory.round(), memory.options.size),
        (false, None, 5)
    );
    memory.options.size = 20;
    memory.restore(before.clone());
    before.options.size = 20;
    assert_eq!(memory, before);
}

#[test]
fn the_first_guess_and_the_ticks_stay_across_a_reload() {
    let mut memory = PracticeMemory::default();
    memory.guess("a1", false);
    memory.guess("a1", true);
    memory.card_mut("a1").points = MadePoints([true, false, true]);
    let card = read_memory(&serde_json::to_string(&memory).unwrap()).card("a1");
    assert_eq!(card.points.count(), 2);
    assert_eq!((card.guess, card.revealed), (Some(false), true));
    assert_eq!(memory.card("a2").guess, None);
}

#[test]
fn a_round_on_lessons_has_one_question_on_each_and_a_missed_one_first() {
    let mut memory = PracticeMemory::default();
    let mut random = Random::named(1, "practice");
    memory.answer("a1", true);
    memory.answer("b3", false);
    memory.start_round_on(&["about-a", "about-b", "no-questions"], &sample::bank(), &mut random);
    let mut asked = memory.round().unwrap().waiting.clone();
    asked.sort();
    assert_eq!(asked, ["a4", "b3"]);
}
