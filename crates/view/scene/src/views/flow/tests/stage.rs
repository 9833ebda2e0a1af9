//! What the picture shows on the stage's tabs.

use super::*;
use crate::drawing::film::Film;
use partitura_format::grouped;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{StageChange, StageTab};

const LAPTOP: (f64, f64) = (1280.0, 530.0);
const HOT_KEY: &str = "keys=weights;own.weights=40,2,2,2;rate=46";

fn on_stage(tab: StageTab, settings: &str, at_us: Micros) -> Playback {
    let mut playback = open(&format!("{};{settings}", tab.scenario_id()), at_us);
    playback.enter_stage();
    playback.execute(Intent::OpenTab(tab));
    playback
}

fn texts(playback: &Playback) -> Vec<String> {
    drawing(playback, ViewId::Flow, LAPTOP).texts()
}

#[test]
fn only_the_chosen_key_shows_its_hash() {
    let texts = texts(&on_stage(StageTab::Keys, HOT_KEY, 8 * SECOND));
    let is_hash = |text: &&String| text.len() > 10 && text.chars().all(|one| one.is_ascii_digit() || one == ' ');
    assert_eq!(Vec::from_iter(texts.iter().filter(is_hash)), ["1 593 247 217"]);
}

#[test]
fn the_partial_counts_of_a_salted_key_add_up() {
    let playback = on_stage(StageTab::Keys, &format!("{HOT_KEY};@5=key:salt:3:book"), 15 * SECOND);
    let texts = texts(&playback);
    let sum = texts.iter().find_map(|text| text.strip_prefix("partial counts: "));
    let counts = Vec::from_iter(sum.unwrap().split(" + ").map(|count| count.parse::<u64>().unwrap()));
    let focus = playback.run().focus();
    let processed = focus.reads().about(focus.keys()[0]).processed;
    assert!(counts.len() >= 4, "{counts:?}");
    assert_eq!(counts.iter().sum::<u64>(), processed);
    assert!(texts.contains(&format!("total {}", grouped(processed))), "{texts:?}");
}

#[test]
fn long_keys_differ_and_keep_their_salt() {
    let keys = "own.keys=tenant:acme-corporation:eu-west-1,customer-00000017,customer-00000018,mug";
    let settings = format!("{keys};{HOT_KEY};@3=key:salt:4:tenant:acme-corporation:eu-west-1");
    let texts = texts(&on_stage(StageTab::Keys, &settings, 12 * SECOND));
    for end in ["00017", "00018"] {
        assert!(texts.iter().any(|text| text.ends_with(end)), "{texts:?}");
    }
    let hashed = texts.iter().find(|text| text.starts_with("\"tenant")).unwrap();
    assert!(hashed.contains('…') && hashed.contains('#'), "{hashed}");
}

#[test]
fn squares_keep_moving_however_large_the_backlog_is() {
    let [early, late] = [5, 300].map(|seconds| {
        let mut film = Film::new(on_stage(StageTab::Keys, HOT_KEY, seconds * SECOND), LAPTOP);
        film.play_until((seconds + 3) * SECOND, |_| {});
        let records_per_square = film.drawing.log("lane-0").strip.squares.unwrap().records;
        (records_per_square, film.drawing.dots().len())
    });
    assert_eq!((early.0, late.0), (1, 100));
    assert!(early.1 > 20 && 2 * late.1 > early.1, "{early:?}, {late:?}");
}

#[test]
fn a_second_group_leaves_the_tiles_as_they_are() {
    let mut playback = on_stage(StageTab::Consumers, "seed=42", 60 * SECOND);
    playback.execute(Intent::Adjust(StageChange::SecondGroup(true)));
    go_to(&mut playback, 62 * SECOND);
    let picture = drawing(&playback, ViewId::Flow, LAPTOP);
    assert!(picture.logs.iter().all(|log| log.strip.squares.is_none()));
    assert!(picture.texts().iter().any(|text| text.starts_with("lag ")));
}

#[test]
fn what_a_replay_repeats_is_not_marked_as_stored_twice() {
    let mut playback = on_stage(StageTab::Consumers, "seed=42", 20 * SECOND);
    playback.execute(Intent::Replay);
    go_to(&mut playback, 35 * SECOND);
    assert!(playback.run().focus().effects().repeated > 0);
    assert!(!texts(&playback).concat().contains("twice"));
}
