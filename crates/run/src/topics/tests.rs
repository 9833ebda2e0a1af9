use crate::desk::{Answer, Desk};
use crate::intent::Intent;
use crate::link::Link;
use crate::{Plan, Session};
use partitura_engine::setup::{Scope, parse_action};
use partitura_engine::sim::{Command, Selection};
use partitura_lesson::Scenario;
use std::rc::Rc;

fn want(desk: &mut Desk, intent: Intent) {
    let answer = desk.execute(intent);
    assert!(!matches!(answer, Answer::Refused(_)), "{answer:?}");
    desk.frame(0, || true);
}

fn set(desk: &mut Desk, name: &'static str, value: &str) {
    want(desk, Intent::Set(name, value.to_owned()));
}

fn show_group(desk: &mut Desk, name: &str) {
    want(desk, Intent::Show(desk.session().with_group(name.to_owned())));
}

/// A run at 6 s, which shows its second topic.
fn with_payments() -> Desk {
    let mut desk = Desk::new(Session::open(Plan::of(Rc::new(Scenario::built_in("world-cup").unwrap()))).unwrap());
    want(&mut desk, Intent::GoTo(6_000_000));
    want(&mut desk, Intent::AddTopic);
    set(&mut desk, "rate", "30");
    desk
}

#[track_caller]
fn assert_link_opens_it(desk: &Desk) {
    let fragment = desk.link().to_fragment().unwrap();
    let (link, problems) = Link::parse(&fragment);
    assert_eq!(problems, [], "{fragment}");
    assert_eq!(&link.selection, desk.session().selection());
    let scenario = desk.session().scenario();
    let plans = [Some(link.plan(scenario.clone())), link.right_plan(scenario.clone())];
    for ((_, session), plan) in desk.sessions().iter().zip(plans) {
        let mut again = Session::open(plan.unwrap()).unwrap();
        again.run(session.now(), || true);
        assert_eq!(
            again.world().trace().digest(),
            session.world().trace().digest(),
            "{fragment}"
        );
    }
}

#[test]
fn a_change_is_only_for_the_topic_that_is_shown() {
    let mut desk = with_payments();
    want(
        &mut desk,
        Intent::Act(Command::Send {
            key: Some("a/b:c".to_owned()),
            value: "d/e".to_owned(),
            partition: None,
        }),
    );
    want(&mut desk, Intent::Show(Selection::default()));
    set(&mut desk, "partitions", "2");
    let counts: Vec<u16> = desk
        .session()
        .world()
        .topics()
        .map(|topic| topic.partition_count())
        .collect();
    assert_eq!(counts, [2, 4]);
    assert_link_opens_it(&desk);
}

#[test]
fn the_account_is_that_of_the_topic_and_the_group_that_are_shown() {
    let mut desk = with_payments();
    want(&mut desk, Intent::GoTo(7_000_000));
    want(&mut desk, Intent::Act(parse_action("group:audit:1").unwrap()));
    show_group(&mut desk, "audit");
    set(&mut desk, "processing.ms", "200");
    want(&mut desk, Intent::GoTo(15_000_000));
    let processed = ["payments-readers", "audit"].map(|group| {
        show_group(&mut desk, group);
        let (account, focus) = (desk.session().account(), desk.session().focus());
        assert_eq!(account.reading.processed(), focus.reads().processed);
        assert_eq!(account.lag(), focus.drain().iter().map(|drain| drain.lag).sum::<u64>());
        assert_eq!(
            account
                .history
                .buckets()
                .iter()
                .map(|bucket| bucket.records)
                .sum::<u64>(),
            focus.writes().acknowledged
        );
        focus.reads().processed
    });
    assert!(processed[1] > 0 && processed[0] > 4 * processed[1], "{processed:?}");
    assert_link_opens_it(&desk);
}

#[test]
fn two_runs_can_differ_in_one_topic() {
    let mut desk = with_payments();
    set(&mut desk, "acks", "1");
    want(&mut desk, Intent::Compare(None));
    set(&mut desk, "acks", "all");
    set(&mut desk, "group.protocol", "consumer");
    assert_link_opens_it(&desk);
}

#[test]
fn a_topic_takes_its_groups_settings_and_actions_with_it() {
    let mut desk = with_payments();
    set(&mut desk, "acks", "1");
    set(&mut desk, "consumers", "1");
    want(&mut desk, Intent::RemoveTopic);
    assert_eq!(desk.session().plan().changes(), 0);
    assert_eq!(desk.session().world().setup().names(Scope::Topic), ["match-events"]);
}

#[test]
fn another_group_is_there_before_the_next_frame() {
    let mut desk = with_payments();
    want(&mut desk, Intent::Act(parse_action("group:audit:1").unwrap()));
    desk.execute(Intent::Show(desk.session().with_group("audit".to_owned())));
    assert_eq!(
        (desk.session().focus().group().name(), desk.session().now()),
        ("audit", 6_000_000)
    );
}
