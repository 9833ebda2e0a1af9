mod second_topic;

use super::*;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::setup::{Scope, ScopedSetting, Setting};
use partitura_lesson::BUILT_IN;
use partitura_run::plan::link::Link;
use partitura_run::{Plan, Run};
use proptest::prelude::*;
use proptest::sample::Index;

const FREE: &str = "empty-cluster;rate=20";

fn open(link: &str) -> Plan {
    let (link, problems) = Link::parse(&format!("v1;scenario={link}"));
    assert_eq!(problems, []);
    link.plan(link.lesson())
}

fn id(plan: &Plan, name: &str) -> PartId {
    let mut parts = Board::from_plan(plan).unwrap().parts.into_iter();
    parts.find(|part| part.id.name == name).expect(name).id
}

/// Follows orders such as `topic totals`, `events > app`, `events / app`, `- app`, `app = b` and `app consumers 2`.
fn build(mut plan: Plan, orders: &str) -> Result<Plan, String> {
    for order in orders.split(", ") {
        let edit = match order.split(' ').collect::<Vec<_>>()[..] {
            ["-", name] => Edit::Remove(id(&plan, name)),
            [kind, name] => Edit::Add(PartId::new(
                PartKind::ALL.into_iter().find(|k| k.name() == kind).unwrap(),
                name,
            )),
            [from, ">", to] => {
                let offers = ConnectionCandidate::all(&plan, &id(&plan, from), Direction::Out);
                let offer = offers.into_iter().find(|offer| offer.part.name == to).unwrap();
                offer.edit.ok_or(offer.note)?
            }
            [from, "/", to] => Edit::Disconnect(Direction::Out.connection(&id(&plan, from), &id(&plan, to))),
            [name, "=", new] => Edit::Rename(id(&plan, name), new.to_owned()),
            [name, setting, value] => {
                let setting = ScopedSetting::named(setting)?.setting;
                Edit::Choose(Some(id(&plan, name)), vec![(setting, value.to_owned())])
            }
            _ => panic!("{order}"),
        };
        plan = edit.applied_to(&plan)?;
        assert_link_holds(&plan);
    }
    Ok(plan)
}

#[track_caller]
fn assert_link_holds(plan: &Plan) {
    let fragment = Link::from_plan(plan, None, None).to_fragment().unwrap();
    let (link, problems) = Link::parse(&fragment);
    assert_eq!(problems, [], "{fragment}");
    assert!(link.plan(link.lesson()).setup() == plan.setup(), "{fragment}");
}

fn value(plan: &Plan, setting: &str) -> String {
    ScopedSetting::named(setting).unwrap().read(&plan.setup().unwrap())
}

fn connections(plan: &Plan) -> Vec<String> {
    let connections = Board::from_plan(plan).unwrap().connections.into_iter();
    let mut all: Vec<String> = connections
        .map(|one| format!("{} > {}", one.from.name, one.to.name))
        .collect();
    all.sort();
    all
}

#[test]
fn a_pipeline_with_retries_in_its_middle_is_built_and_carries_records() {
    let orders = "topic paid, app > paid, consumers shipper, database parcels, shipper > parcels, paid > shipper, \
                  app failure.policy retry-topics";
    let mut run = Run::open(build(open(FREE), orders).unwrap()).unwrap();
    run.advance_to(8_000_000, || true);
    let shipper = run.world().on(TopicIndex(1), GroupIndex(1));
    assert_eq!(shipper.group().downstream.name, "parcels");
    assert!(shipper.sink().applied > 100);
}

#[test]
fn a_new_part_brings_nothing_along() {
    let before = open(FREE);
    for kind in PartKind::ALL.into_iter().filter(|kind| *kind != PartKind::Service) {
        let plan = build(before.clone(), &format!("{} new", kind.name())).unwrap();
        let setup = plan.setup().unwrap();
        assert_eq!(
            Board::from_plan(&plan).unwrap().parts.len(),
            Board::from_plan(&before).unwrap().parts.len() + 1
        );
        assert_eq!(connections(&plan), connections(&before));
        assert_eq!((setup.producer_count(), setup.names(Scope::Group)), (2, vec!["app"]));
    }
}

#[test]
fn a_part_keeps_its_values_when_it_is_renamed_or_moved_or_becomes_the_first() {
    let orders = "producers acks 1, app consumers 5, topic orders, orders partitions 7, producers > orders, \
                  orders > app, - events, app = billing, orders = sales";
    let plan = build(open(FREE), orders).unwrap();
    assert_eq!(connections(&plan), ["producers > sales", "sales > billing"]);
    let values = ["sales/acks", "sales/rate", "sales/partitions", "billing/consumers"].map(|name| value(&plan, name));
    assert_eq!(values, ["1", "20", "7", "5"]);
}

#[test]
fn actions_follow_their_part_and_a_choice_replaces_them() {
    let plan = open("empty-cluster;more.topics=second;@4=second/rate:9;@5=crash:b1;@6=consumers:1");
    let times = |plan: &Plan| {
        plan.actions
            .iter()
            .map(|action| action.at_us / 1_000_000)
            .collect::<Vec<_>>()
    };
    let renamed = build(plan.clone(), "second = other").unwrap();
    assert_eq!(renamed.actions[0].command.split().0, Some("other"));
    assert_eq!(times(&build(plan.clone(), "- second").unwrap()), [5, 6]);
    assert_eq!(times(&build(plan, "app consumers 2").unwrap()), [4, 5]);
}

#[test]
fn what_cannot_be_done_says_why() {
    let plan = build(
        open(FREE),
        "topic out, app > out, stream-step count, database rows, producers more",
    )
    .unwrap();
    for (orders, why) in [
        ("events > rows", "A database does not read Kafka"),
        ("events > out", "A topic passes nothing on"),
        ("out > app", "round in a circle"),
        ("app > count", "talk through a topic"),
        ("count > rows", "A stream step writes topics"),
        ("more > app", "only to topics"),
        ("more > events", "has its producers"),
        ("events > app", "connected already"),
        ("app = rows", "Another part is called “rows”"),
        ("app = a/b", "A name has"),
        ("count consumers 2", "Connect “count” first"),
        ("events replication.factor 4", "brokers"),
        ("events > count, count stream.operation merge", "adds up counts"),
        ("- out, - events", "needs a topic"),
    ] {
        let problem = build(plan.clone(), orders).unwrap_err();
        assert!(problem.contains(why), "{orders}: {problem}");
    }
}

#[test]
fn a_group_that_can_read_only_one_topic_is_offered_another_in_its_place() {
    let plan = build(open(FREE), "topic other, app failure.policy retry-topics").unwrap();
    let offer = ConnectionCandidate::all(&plan, &id(&plan, "app"), Direction::In).remove(0);
    assert_eq!(
        (&*offer.part.name, &*offer.note),
        ("other", "In place of events → app.")
    );
    assert_eq!(
        value(&offer.edit.unwrap().applied_to(&plan).unwrap(), "app/failure.policy"),
        "retry-topics"
    );
}

#[test]
fn a_challenge_keeps_what_it_gives() {
    let plan = build(
        open("ad-clicks"),
        "topic raw, web-servers > raw, consumers w, raw > w, w > billing",
    )
    .unwrap();
    let values = ["raw/rate", "clicks/rate", "clicks/producers", "w/processing.ms"].map(|name| value(&plan, name));
    assert_eq!(values, ["1000", "0", "0", "3"]);
    for orders in [
        "- billing",
        "- raw",
        "web-servers = few",
        "web-servers / raw",
        "producers more",
        "web-servers rate 1",
        "w processing.ms 0",
    ] {
        assert!(build(plan.clone(), orders).is_err(), "{orders}");
    }
    let (_, problems) = Link::parse("v1;scenario=ad-clicks;rate=1;broker.session.timeout.ms=100");
    assert_eq!(problems.len(), 2);
}

#[test]
fn a_part_that_is_added_and_removed_leaves_each_lesson_as_it_was() {
    for (lesson, _) in BUILT_IN {
        let before = open(lesson);
        let after = build(before.clone(), "database spare, - spare").unwrap_or_else(|why| panic!("{lesson}: {why}"));
        assert_eq!(connections(&after), connections(&before), "{lesson}");
        // These only write down what the board shows: an idle producer is none, and a sink has a name.
        let spelled_out = ["producers", "rate", "sink.name", "group.topics", "more.groups"];
        let others = after
            .settings
            .iter()
            .filter(|(scoped, _)| !spelled_out.contains(&scoped.setting.name));
        for (scoped, value) in others {
            assert_eq!(*value, scoped.read(&before.scenario.setup), "{lesson}: {scoped}");
        }
    }
}

#[test]
fn each_option_of_each_choice_is_a_value_of_its_setting() {
    let orders = "topic out, stream-step count, events > count, count > out, count window.size.ms 5000, \
                  count processing.guarantee exactly_once_v2, out > app, events / app, \
                  app failure.policy retry-topics, database rows, app > rows";
    for plan in [build(open(FREE), orders).unwrap(), open("orders;service.writes=outbox")] {
        let run = Run::open(plan).unwrap();
        let board = Board::from_run(&run);
        for part in board.parts.iter().filter(|part| part.home.is_some()) {
            let choices = Choice::all(&run, Some(&part.id));
            assert!(!choices.is_empty(), "{}", part.id.name);
            for choice in choices {
                let ChoiceControl::List { options, .. } = choice.control else {
                    continue;
                };
                for (setting, value) in options.into_iter().flat_map(|option| option.values) {
                    assert_eq!(setting.canonical(&value), Ok(value));
                }
            }
        }
    }
}

#[test]
fn the_current_amount_is_listed_once_and_with_its_unit() {
    let listed = |link: &str, part: &str, setting: &Setting| {
        let plan = open(link);
        let choices = Choice::all(&Run::open(plan.clone()).unwrap(), Some(&id(&plan, part)));
        let choice = choices.into_iter().find(|choice| choice.setting == setting).unwrap();
        let ChoiceControl::List { options, current } = choice.control else {
            panic!("{setting} is no list");
        };
        let mut labels: Vec<_> = options.into_iter().map(|option| option.label).collect();
        labels[current] = format!("[{}]", labels[current]);
        labels.join(", ")
    };
    let session = |link| listed(link, "billing", Setting::SESSION_TIMEOUT_MS);
    assert_eq!(session("stage"), "45 s, 10 s, [6 s]");
    assert_eq!(session("stage;session.timeout.ms=20000"), "45 s, 10 s, 6 s, [20 s]");

    let producers = Board::from_plan(&open("stage")).unwrap().parts.into_iter();
    let mut producers = producers.filter(|part| part.id.kind == PartKind::Producers);
    let producer = producers.next().unwrap().id.name;
    assert!(listed("stage", &producer, Setting::RATE).ends_with("[12 a second]"));
    let timeouts = listed("stage;request.timeout.ms=1500", &producer, Setting::REQUEST_TIMEOUT_MS);
    assert_eq!(timeouts, "30 s, 5 s, 2 s, [1.5 s]");
}

#[test]
fn a_choice_says_what_follows_from_it() {
    let orders =
        "consumers w, clicks > w, w > billing, w consumers 3, billing sink.dedup on, w failure.policy in-place";
    let plan = build(open("ad-clicks"), orders).unwrap();
    let run = Run::open(plan.clone()).unwrap();
    let notes = |name| {
        let choices = Choice::all(&run, Some(&id(&plan, name))).into_iter();
        choices.map(|choice| choice.note).collect::<String>()
    };
    assert!(notes("w").starts_with("Each handles 250 a second. They share 1 partition, so 2 have no work."));
    assert!(notes("w").contains("given up after 36 s. Its consumer does nothing else"));
    assert!(notes("billing").ends_with("handles 250 a second, not 333 a second."));
    assert_eq!(notes("clicks"), "One ad stays in one partition, and in order.");
}

/// An edit of that plan, from random numbers.
fn drawn_edit(plan: &Plan, kind: u8, [first, second, third]: [Index; 3]) -> Option<Edit> {
    let board = Board::from_plan(plan).unwrap();
    let part = first.get(&board.parts).id.clone();
    let choices = Choice::all(&Run::open(plan.clone()).unwrap(), Some(&part));
    Some(match kind {
        0 | 1 => Edit::Add(board.spare_id(*second.get(&PartKind::ALL))),
        2 => Edit::Remove(part),
        3 => Edit::Rename(part, format!("part-{}", second.index(5))),
        4 if !board.connections.is_empty() => Edit::Disconnect(second.get(&board.connections).clone()),
        5 | 6 if !choices.is_empty() => {
            let choice = second.get(&choices);
            let values = match &choice.control {
                ChoiceControl::Number { .. } => vec![(choice.setting, third.index(4).to_string())],
                ChoiceControl::List { options, .. } => third.get(options).values.clone(),
            };
            Edit::Choose(Some(part), values)
        }
        _ => {
            let offers = ConnectionCandidate::all(plan, &part, *second.get(&[Direction::In, Direction::Out]));
            offers.into_iter().next()?.edit?
        }
    })
}

/// Whether an edit adds a part. So does the choice of a DLQ for Kafka Streams, if its topic is missing.
fn adds_a_part(edit: &Edit, board: &Board) -> bool {
    let Edit::Choose(_, values) = edit else {
        return matches!(edit, Edit::Add(_));
    };
    values.iter().any(|(setting, name)| {
        let is_missing = !name.is_empty() && board.parts.iter().all(|part| part.id.name != *name);
        *setting == Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME && is_missing
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn whatever_is_built_is_what_was_asked_for_and_fits_in_a_link(
        start in prop::sample::select(vec![FREE, "ad-clicks", "orders", "sensors"]),
        edits in prop::collection::vec((0_u8..11, any::<[Index; 3]>()), 25),
    ) {
        let mut plan = open(start);
        for (kind, numbers) in edits {
            let Some(edit) = drawn_edit(&plan, kind, numbers) else { continue };
            let Ok(edited) = edit.applied_to(&plan) else { continue };
            assert_link_holds(&edited);
            let before = Board::from_plan(&plan).unwrap();
            let after = Board::from_plan(&edited).unwrap();
            let parts = before.parts.len() + usize::from(adds_a_part(&edit, &before));
            prop_assert_eq!(after.parts.len(), parts - usize::from(matches!(edit, Edit::Remove(_))), "{:?}", edit);
            match &edit {
                Edit::Connect(connection, _) => prop_assert!(after.connections.contains(connection), "{edit:?}"),
                Edit::Disconnect(connection) => prop_assert!(!after.connections.contains(connection), "{edit:?}"),
                Edit::Add(_) | Edit::Choose(..) => prop_assert_eq!(connections(&edited), connections(&plan)),
                Edit::Rename(..) | Edit::Remove(_) => {}
            }
            plan = edited;
        }
        Run::open(plan).unwrap().advance_to(3_000_000, || true);
    }
}
