use super::*;
use crate::playing::{open_link, open_scenario};
use partitura_engine::base::SECOND;
use partitura_engine::setup::parse_action;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;

fn arrive(playback: &mut Playback) {
    let mut frames = 0..;
    while playback.seek().is_some() {
        playback.frame(frames.next().unwrap() * SECOND, || true);
    }
}

fn line(playback: &Playback) -> Option<StatusLine> {
    StatusLine::from_playback(playback, Side::Left, &Symptoms::from_run(playback.run()))
}

fn free(parts: &str, seconds: u64) -> StatusLine {
    let link = format!("v1;scenario=empty-cluster;{parts}");
    line(&open_link(&link, None, Some(seconds * SECOND))).unwrap()
}

#[test]
fn a_new_leader_is_no_good_news_while_its_partition_stores_nothing() {
    let line = free("rate=20;@18=cut:b1:all", 32);
    assert_eq!(line.tone, HeadlineTone::Bad);
    assert!(line.text.ends_with(" records wait for broker 1"), "{line:?}");
    assert_eq!(line.beside.as_deref(), Some("Broker 2 now leads P1"));
    assert_eq!(line.announcement, "Problem: Writes wait. Broker 2 now leads P1.");
}

#[test]
fn an_announcement_names_its_subject_and_stays_the_same() {
    for (parts, expected) in [
        (
            "rate=220;processing.ms=8;keys=hot:80",
            "Problem: P1 falls behind. The key anna is hot.",
        ),
        ("rate=20;@5=crash:b2", "Problem: Broker 2 is down."),
    ] {
        for seconds in [30, 35] {
            assert_eq!(free(parts, seconds).announcement, expected);
        }
    }
}

#[test]
fn an_announcement_counts_the_lost_records() {
    let line = free("rate=20;acks=1;@5=cut:b1:b2,b3;@8=crash:b1", 22);
    assert!(
        line.text.contains("lost") && line.text.contains(char::is_numeric),
        "{line:?}"
    );
    assert!(line.announcement.contains(&line.text), "{line:?}");
}

#[test]
fn catching_up_is_not_announced_as_a_problem() {
    let line = free("rate=220;processing.ms=8;keys=hot:80;@30=rate:100", 42);
    assert_eq!(line.announcement, "P1 catches up.");
}

#[test]
fn it_says_that_the_cluster_is_down_or_that_a_design_falls_behind() {
    let down = free("rate=20;@10=crash:b1;@10=crash:b2;@10=crash:b3", 40);
    assert!(down.text.starts_with("The cluster is down"), "{down:?}");
    let behind = free("rate=90;processing.ms=50", 15);
    assert!(behind.text.starts_with("This design falls behind: P"), "{behind:?}");
    assert_eq!((down.tone, behind.tone), (HeadlineTone::Bad, HeadlineTone::Bad));
}

#[test]
fn it_names_the_hot_key_of_a_click_counter() {
    let design = "topic=clicks;more.topics=counts;partitions=6;processing.ms=1;stream.operation=count;\
                  window.size.ms=60000;app/output.topic=counts;@3=rate:10000;@3=keys:hot:60";
    let line = free(design, 6);
    assert_eq!(line.tone, HeadlineTone::Bad);
    assert!(
        line.text.starts_with("This design falls behind: anna is hot. P"),
        "{line:?}"
    );
}

#[test]
fn it_has_the_rates_that_the_picture_has() {
    let playback = crate::playing::open("empty-cluster;rate=220;processing.ms=8;keys=hot:80", 15_000_000);
    let texts = crate::drawing::tests::drawing(&playback, ViewId::Flow, crate::playing::WIDE).texts();
    let rate = |suffix| texts.iter().find_map(|text| text.strip_suffix(suffix)).unwrap();
    let rates = format!("{} a second, and {}", rate("/s in"), rate("/s out"));
    assert!(line(&playback).unwrap().text.contains(&rates), "{rates}");
}

#[test]
fn it_speaks_of_a_group_that_is_not_shown_and_of_brokers_at_their_limit() {
    let line = free("rate=30;more.groups=billing:1:100", 12);
    assert!(
        line.text.starts_with("This design falls behind at billing: "),
        "{line:?}"
    );
    let line = free("rate=200;broker.records.per.second=100", 12);
    assert!(line.text.starts_with("This design falls behind: broker "), "{line:?}");
}

#[test]
fn it_is_amber_for_a_warning_and_green_in_a_healthy_run() {
    assert_eq!(free("rate=20;@5=stop:b1", 12).tone, HeadlineTone::Warn);
    assert_eq!(free("rate=20", 12).tone, HeadlineTone::Good);
}

#[test]
fn a_step_keeps_its_own_caption_until_the_run_is_changed() {
    let mut playback = open_link("v1;scenario=broker-dies", Some(3), None);
    playback.execute(Intent::Answer(GivenAnswer::Pass));
    arrive(&mut playback);
    let step = playback.step().unwrap();
    let end_us = step.until_us();
    let own = step.shows.iter().rev().find_map(|shown| shown.caption.clone());
    let mut playback = open_link("v1;scenario=broker-dies", Some(3), Some(end_us));
    assert!(Symptoms::from_run(playback.run()).worst().unwrap().is_fault());
    assert_eq!(line(&playback).map(|line| line.text), Some(own.unwrap()));
    playback.execute(Intent::Act(parse_action("heal").unwrap()));
    assert_eq!(line(&playback).unwrap().tone, HeadlineTone::Bad);
}

#[test]
fn it_gives_nothing_away_while_a_question_is_open() {
    let playback = open_link("v1;scenario=broker-dies", Some(2), None);
    assert!(playback.is_asking() && !Symptoms::from_run(playback.run()).is_empty());
    assert_eq!(line(&playback), None);
}

#[test]
fn a_poison_pill_behind_workers_is_a_fault() {
    let parts = "rate=20;partitions=1;consumers=1;own.keys=k1,k2,k3,k4;workers=4;@10=poison:key:k1";
    assert!(
        free(parts, 30)
            .text
            .starts_with("A failing record blocks its key in P0: ")
    );
    assert!(
        free(parts, 150).text.starts_with("A failing record blocks P0: "),
        "the workers are full"
    );
}

#[test]
fn an_action_without_effect_says_why() {
    let parts = "rate=20;failure.policy=retry-topics;@10=redrive:all";
    assert_eq!(free(parts, 11).text, "No effect: the DLQ has no dead letters");
    let later = free(parts, 20).text.to_lowercase();
    assert!(!later.contains("effect") && !later.contains("redrive"), "{later}");
}

#[test]
fn a_dead_letter_that_never_arrives_is_reported_as_lost() {
    let link = "v1;scenario=retry-topics;retry.commit=before-ack;dead.letter.max.message.bytes=200";
    let playback = open_link(link, None, Some(8 * SECOND));
    assert_eq!(
        line(&playback).unwrap().text,
        "A failed record is lost: no retry topic or DLQ has it"
    );
    assert_eq!(
        playback.run().projections().headline().unwrap().text,
        "A record cannot be written to the DLQ"
    );
}

#[test]
fn batches_that_keep_up_do_not_fall_behind() {
    let falls_behind = |size: u32, second: u64| {
        let link =
            format!("v1;scenario=poison-record;retry.poison=off;processing.batch.size={size};processing.call.ms=500");
        let playback = open_link(&link, None, Some(second * SECOND));
        let in_report = !playback.run().focus().waits().unwrap().growing.is_empty();
        [
            Symptoms::from_run(playback.run())
                .of_kind(SymptomKind::LagGrows)
                .is_some(),
            in_report,
        ]
    };
    for second in (20..=56).step_by(3) {
        assert_eq!(falls_behind(20, second), [false; 2], "at {second} s");
    }
    assert_eq!(falls_behind(5, 30), [true; 2]);
}

#[test]
fn a_share_group_that_is_stuck_or_loses_dead_letters_is_not_healthy() {
    let group =
        "rate=5;own.keys=a,b;partitions=1;consumers=0;share.groups=workers:1;share.acknowledgement.mode=explicit";
    let slow = free(&format!("{group};processing.ms=400"), 50);
    assert!(
        slow.text.starts_with("The share group “workers” is behind in P0"),
        "{slow:?}"
    );

    let skips = free(&format!("{group};poison=key:a"), 20);
    assert!(skips.text.starts_with("A share group has skipped "), "{skips:?}");

    let rejects = format!("{group};poison=key:a;errors.deadletterqueue.topic.name=dlq.a;@20=delete-topic:dlq.a");
    assert_eq!(free(&rejects, 19).text, "A record is given up: it goes to the DLQ");
    assert!(free(&rejects, 22).text.starts_with("A share group has lost "));
}

#[test]
fn beside_a_share_group_it_names_the_consumer_group() {
    let mut playback = open_scenario("two-kinds-of-group", None, 15 * SECOND);
    playback.execute(Intent::Show(playback.run().with_group("pickers".to_owned())));
    arrive(&mut playback);
    assert_eq!(
        line(&playback).unwrap().text,
        "Consumer 2 crashed: P1 waits (group shipping)"
    );
}
