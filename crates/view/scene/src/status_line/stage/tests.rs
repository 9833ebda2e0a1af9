//! The words and the pictures of the stage. `partitura storm --screen` checks that the words are true.

use super::*;
use crate::drawing::tests::drawing;
use crate::playing::{go_to, open};
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::playback::Playback;

/// The picture on a slide of 1280 × 720, and on a phone.
const SIZES: [(f64, f64); 2] = [(711.0, 300.0), (390.0, 420.0)];

fn stage() -> Playback {
    let mut playback = open("empty-cluster;rate=20;processing.ms=8", 5_000_000);
    playback.enter_stage();
    playback
}

fn after(playback: &mut Playback, preset: Preset, seconds: u64) -> StatusLine {
    assert!(preset.is_offered(playback.run()), "{preset:?}");
    playback.execute(Intent::Try(preset));
    go_to(playback, playback.moment() + seconds * 1_000_000);
    for size in SIZES {
        let picture = drawing(playback, playback.stage_view(), size);
        assert_eq!((picture.faults(), picture.size), (vec![], size), "{preset:?}");
    }
    StatusLine::from_playback(playback, Side::Left, &Symptoms::from_run(playback.run())).unwrap()
}

#[test]
fn each_headline_gives_the_consequence_of_the_last_action() {
    let expected = [
        (5, "P1 falls behind, because it gets the hot key anna"),
        (6, "The added consumer does not help: a partition has one reader"),
        (25, "The salt spreads anna over 3 partitions, so P1 has caught up"),
        (12, "Broker 3 crashed, so broker 1 now leads P0"),
        (10, "Broker 3 has restarted, and is back in the ISR"),
        (4, "A poison pill blocks P0, because it fails again and again"),
        (12, "The retry topics lead the pill to the DLQ, so P0 continues"),
        (2, "The bug is fixed, but the dead letter still waits in the DLQ"),
        (3, "The redrive copies the dead letter back for another attempt"),
    ];
    let mut playback = stage();
    for (preset, (seconds, text)) in Preset::ALL.into_iter().zip(expected) {
        assert_eq!(after(&mut playback, preset, seconds).text, text);
    }
}

#[test]
fn a_fault_that_stands_becomes_a_badge_and_no_election_is_announced() {
    let mut playback = stage();
    let crash = after(&mut playback, Preset::CrashLeader, 4);
    assert_eq!(
        crash.text,
        "Broker 3 crashed, so writes wait until a controller notices"
    );
    assert_eq!(crash.badges, []);

    let pill = after(&mut playback, Preset::PoisonPill, 15);
    assert!(pill.text.starts_with("A poison pill blocks P0"));
    assert!(
        pill.badges.len() == 1 && pill.badges[0].label.starts_with("Broker 3"),
        "{pill:?}"
    );
}

#[test]
fn the_retry_topics_fold_away_when_another_subject_follows() {
    let mut playback = stage();
    let logs = [Preset::PoisonPill, Preset::RetryTopics, Preset::FixBug, Preset::HotKey].map(|preset| {
        after(&mut playback, preset, 8);
        drawing(&playback, playback.stage_view(), SIZES[0]).logs.len()
    });
    assert_eq!(logs, [3, 6, 6, 3]);
}
