use super::*;
use crate::{Plan, Run};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{Micros, Offset};
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use std::rc::Rc;

fn lesson_at(id: &str, at_us: Micros) -> Run {
    let mut run = Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap();
    assert!(run.advance_to(at_us, || true));
    run
}

fn routes_of(run: &Run, subject: &str) -> Vec<Route> {
    let subject = run.world().dictionary().find_key(subject);
    let all = run.projections().traffic.routes.all(run.now());
    all.filter(|route| route.subject == subject).collect()
}

#[test]
fn a_salt_splits_one_route_into_eight_with_the_same_rate() {
    let busy = Scenario::parse(include_str!("../../../../../../../benches/hot-key.toml")).unwrap();
    let mut run = Run::open(Plan::new(Rc::new(busy))).unwrap();
    run.advance_to(19_000_000, || true);
    let before = routes_of(&run, "ad-1");
    assert_eq!((before.len(), before[0].partition), (1, 3));
    assert!((before[0].per_s - 600.0).abs() < 40.0, "{before:?}");

    run.advance_to(20_300_000, || true);
    let after = routes_of(&run, "ad-1");
    assert_eq!(after.len(), 8, "{after:?}");
    assert!(after.iter().all(|route| matches!(route.key, RouteKey::Part(_))));
    assert!((after.iter().map(|route| route.per_s).sum::<f64>() - 600.0).abs() < 90.0);
}

#[test]
fn the_first_record_without_a_key_ends_the_route_of_the_key() {
    let mut run = lesson_at("hot-partition", 12_000_000);
    run.act(Command::Key(KeyRule::None)).unwrap();
    run.advance_to(12_180_000, || true);
    let keys = Vec::from_iter(routes_of(&run, "book").iter().map(|route| route.key));
    assert_eq!(keys, [RouteKey::None]);
}

#[test]
fn a_key_that_moves_leaves_its_old_partition() {
    let run = lesson_at("twelve-instead-of-six", 17_000_000);
    let routes = routes_of(&run, "order-1");
    assert_eq!(routes.iter().map(|route| route.partition).collect::<Vec<_>>(), [10]);
}

#[test]
fn the_counts_of_the_consumers_make_the_total() {
    let run = lesson_at("salting", 54_000_000);
    let traffic = &run.projections().traffic;
    let book = run.focus().keys()[0];
    let index = traffic.routes.index_of(book).unwrap();
    let count = |number| traffic.work.count(Handler::Node(NodeId::Consumer(number)), index);
    assert_eq!((1..=3).map(count).sum::<u64>(), run.focus().reads().total_about(book).0);
    assert!(routes_of(&run, "book").iter().all(|route| route.per_s == 0.0));
}

#[test]
fn listed_events_are_named_and_know_their_turn() {
    let run = lesson_at("world-cup", 2_300_000);
    let named = run.projections().traffic.named.all();
    let turn = |start: &str| {
        let has_text = |record: &&NamedRecord| record.text.as_ref().is_some_and(|text| text.starts_with(start));
        named.iter().find(has_text).unwrap().turn
    };
    assert!(0 < turn("23' GOAL") && turn("23' GOAL") < turn("Kick-off"));
}

#[test]
fn a_record_that_workers_have_overtaken_is_not_processed_again() {
    let mut work = ConsumerActivity::default();
    work.has_workers = true;
    let again = [0, 4, 2, 3, 2, 1, 4, 5].map(|offset| work.pass(0, Offset(offset)));
    assert_eq!(again, [false, false, false, false, true, false, true, false]);
    let run = lesson_at("many-workers", 80_000_000);
    let mut last = run.projections().traffic.work.last(Handler::Node(NodeId::Consumer(1)));
    assert!(last.all(|record| record.outcome == HandlingOutcome::Done));
}
