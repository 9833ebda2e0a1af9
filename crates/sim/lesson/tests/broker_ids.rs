//! Brokers with ids of their own.

use partitura_engine::base::{MS, SECOND};
use partitura_engine::trace::readable;
use partitura_harness::TestSetup;
use partitura_lesson::Scenario;

/// The scenario file of these tests, with these ids for its three brokers.
fn file([a, b, c]: [u32; 3]) -> String {
    format!(
        r#"format = 1
id = "ids"
title = "Ids"
summary = "Brokers have ids."
until = 20

[settings]
broker.ids = "{a},{b},{c}"

[script]
actions = [
  {{ at = 1, do = "reassign:0:{c},{a}" }},
  {{ at = 2, do = "cut:b{a},b{b}:p" }},
  {{ at = 3, do = "slow-disk:b{b}:1001" }},
  {{ at = 4, do = "crash:b{a}" }},
]

[[step]]
at = 19
title = "One copy is left"
text = "It leads."
highlight = ["broker {c}", "replica 0@{c}"]
expect = [{{ observe = "leader", partition = 0, equals = {c} }}]
"#
    )
}

#[test]
fn other_ids_change_no_run() {
    let plain = Scenario::parse(&file([1, 2, 3])).unwrap();
    for ids in [[0, 1, 2], [11, 16, 1001]] {
        let own = Scenario::parse(&file(ids)).unwrap();
        assert_eq!(own.verify().unwrap().digest, plain.verify().unwrap().digest);
        assert_eq!(own.steps[0].highlight, plain.steps[0].highlight);
        assert_eq!(Scenario::parse(&own.to_toml()).unwrap().setup, own.setup);
    }
}

#[test]
fn the_trace_names_brokers_only_by_their_ids() {
    let world = TestSetup::from(Scenario::parse(&file([70, 80, 90])).unwrap().setup).play(20 * SECOND);
    let trace: String = world
        .trace()
        .since(0)
        .map(|event| readable(event, &world.names()))
        .collect();
    for named in ["crash b70", "cut b70,b80", "[90,70]"] {
        assert!(trace.contains(named), "{named}");
    }
    for place in ["b1", "b2", "b3", "[1", "[2", "[3"] {
        assert!(!trace.contains(place), "{place}");
    }
}

#[test]
fn a_wrong_id_is_told_with_permission_ones() {
    let wrong = |right, wrong| {
        Scenario::parse(&file([70, 80, 90]).replace(right, wrong))
            .unwrap_err()
            .to_string()
    };
    assert!(wrong("crash:b70", "crash:b1").contains("there is no broker 1, only [70,80,90]"));
    assert!(wrong("broker 90", "broker 3").contains("there is no broker 3"));
    assert!(wrong("70,80,90", "80,70,90").contains("ascending"));
}

#[test]
fn replicas_can_be_placed_by_their_ids_unless_the_list_does_not_fit() {
    let placed = |partitions: u16| {
        let settings = format!(
            "[settings]\npartitions = {partitions}\nreplication.factor = 2\nreplica.assignment = \"16:11,12:16\""
        );
        let scenario = Scenario::parse(&file([11, 12, 16]).replace("[settings]", &settings)).unwrap();
        let world = TestSetup::from(scenario.setup.clone()).play(900 * MS);
        let (topic, _) = world.metadata().topic(&scenario.setup.topics[0].name).unwrap();
        let ids = |replicas: &[_]| scenario.setup.broker_ids.list(&mut replicas.iter().copied());
        world
            .metadata()
            .partitions_of(topic)
            .map(|(_, state)| ids(&state.replicas))
            .collect::<Vec<_>>()
    };
    assert_eq!(placed(2), ["[16,11]", "[12,16]"]);
    assert_eq!(placed(3).len(), 3);
}
