use super::*;
use crate::controls::intent::Intent;
use crate::playback::{IntentOutcome, Playback};
use partitura_engine::base::{BrokerId, SECOND};
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::World;
use partitura_engine::wire::{ExternalInput, ExternalRequest, SocketId};
use partitura_lesson::journal::JournalHeader;

const SCENARIO: &str = include_str!("../../../../../../scenarios/empty-cluster.toml");

/// A journal of ten seconds with a real client, a crash at 5 s and a digest in each second.
fn journal(spoils_digest: bool) -> Vec<u8> {
    let header = JournalHeader::new(SCENARIO.to_owned(), vec![("rate".into(), "2000".into())], 0);
    let mut bytes = header.to_bytes();
    let mut world = World::new(&header.to_scenario().unwrap().setup);
    for second in 1..=10 {
        let at_us = second * SECOND;
        let socket = SocketId(1);
        world.run_until(at_us);
        let digest = JournalInput::Digest(world.trace().digest() ^ u64::from(spoils_digest && second == 7));
        let input = match second {
            1 => JournalInput::Client(ExternalInput::Open {
                socket,
                broker: BrokerId(1),
                client_id: "shop".into(),
            }),
            5 => JournalInput::Action("crash:b2".to_owned()),
            _ => JournalInput::Client(ExternalInput::Request(socket, ExternalRequest::Metadata)),
        };
        for input in [digest, input] {
            let entry = JournalEntry { at_us, input };
            entry.write(&mut bytes);
            assert!(entry.apply(&mut world).is_ok() || spoils_digest);
        }
    }
    bytes
}

fn follow(bytes: &[u8], complete_until_us: Option<Micros>) -> (Feed, Playback) {
    let feed = Feed::default();
    feed.receive(bytes, complete_until_us).unwrap();
    let mut playback = Playback::following(feed.open().unwrap().unwrap());
    play(&mut playback);
    (feed, playback)
}

/// Frames for a second.
fn play(playback: &mut Playback) {
    (0..=10).for_each(|frame| _ = playback.frame(frame * 100_000, || true));
}

#[test]
fn the_run_follows_the_journal_and_never_passes_its_horizon() {
    let bytes = journal(false);
    let (first, rest) = bytes.split_at(bytes.len() - 1);
    let (feed, mut playback) = follow(first, None);
    assert_eq!(playback.run().now(), 10 * SECOND - 1);
    feed.receive(rest, Some(20 * SECOND)).unwrap();
    play(&mut playback);
    assert_eq!(playback.run().now(), 20 * SECOND);
    playback.execute(Intent::StepEvent);
    playback.execute(Intent::GoTo(30 * SECOND));
    play(&mut playback);
    assert_eq!((playback.run().now(), playback.seek()), (20 * SECOND, None));
    assert_eq!((feed.agreed_us(), feed.disagreement()), (Some(10 * SECOND), None));
}

#[test]
fn after_a_rewind_the_way_back_to_the_present_is_the_same_run() {
    let (feed, mut playback) = follow(&journal(false), Some(10 * SECOND));
    let digest = playback.run().world().trace().digest();
    assert!(playback.run().keyframe_bytes() > 0 || playback.run().travel.keyframes.all().len() > 1);
    playback.execute(Intent::GoTo(4 * SECOND));
    play(&mut playback);
    assert_eq!((playback.run().now(), playback.is_at_present()), (4 * SECOND, false));
    playback.execute(Intent::GoToPresent);
    play(&mut playback);
    assert_eq!(
        (playback.run().world().trace().digest(), feed.disagreement()),
        (digest, None)
    );
}

#[test]
fn another_digest_is_reported() {
    let (feed, _) = follow(&journal(true), Some(10 * SECOND));
    assert!(feed.disagreement().unwrap().starts_with("at 7 s"));
}

#[test]
fn an_action_goes_to_the_server_and_nothing_else_changes_the_run() {
    let (_, mut playback) = follow(&journal(false), Some(10 * SECOND));
    let digest = playback.run().world().trace().digest();
    playback.execute(Intent::Act(parse_action("crash:b1").unwrap()));
    for intent in [
        Intent::Compare(None),
        Intent::Set(Setting::BROKERS, "5".into()),
        Intent::Forget,
    ] {
        assert_eq!(
            playback.execute(intent).outcome,
            IntentOutcome::Refused(Run::ONLY_ONCE.to_owned())
        );
    }
    assert_eq!(playback.take_outgoing(), ["crash:b1"]);
    assert_eq!(playback.run().world().trace().digest(), digest);
}
