use super::*;
use crate::plan::link::{Link, Task};
use partitura_engine::observe::Metric;

fn script() -> Script {
    let mut script = Script::default();
    script.set_named("orders/min.insync.replicas", 3);
    script.set_named("topic", "orders");
    script.set_named("broker.ids", "11,12,16");
    script.set_named("process.roles", "controller");
    script.set_named("rate", 20);
    script.act(8_000, "start:b12");
    script.act(5_000, "stop:b12");
    script
}

#[test]
fn a_stop_counts_only_between_its_two_readings() {
    let moments_us = vec![4_000_000, 7_000_000, 20_000_000, 25_000_000];
    let readings = Trial {
        script: script(),
        moments_us,
    }
    .play()
    .unwrap();
    let writes: Vec<WriteAvailability> = readings.iter().map(|reading| reading.partitions[0].writes).collect();
    assert_eq!(
        writes,
        [
            WriteAvailability::Accepted,
            WriteAvailability::Refused,
            WriteAvailability::Accepted,
            WriteAvailability::Accepted
        ]
    );
    assert!(!readings[1].partitions[0].isr.contains(&12));
    assert!((1_800_000..=2_000_000).contains(&readings[1].stopped_us()));
    // The broker registers once its old session has expired, 9 s after the stop.
    assert!((7_000_000..12_000_000).contains(&readings[2].stopped_us()));
    assert_eq!(
        (readings[3].stopped_us(), readings[3].metric(Metric::LIVE_BROKERS)),
        (0, 3)
    );
}

#[test]
fn a_wrong_part_is_an_error_and_not_left_out() {
    for (name, value, named) in [
        ("acks", "2", "acks"),
        ("brokers", "2", "only 2 brokers"),
        ("luck", "1", "no such"),
    ] {
        let mut script = script();
        script.set_named(name, value);
        assert!(script.plan().unwrap_err().contains(named));
    }
    let mut script = script();
    script.act(1, "crash:b2");
    assert!(script.plan().unwrap_err().contains("no broker 2"));
}

#[test]
fn the_link_has_both_runs() {
    let mut right = script();
    right.set_named("orders/min.insync.replicas", 1);
    right.act(6_000, "crash:b16");
    let fragment = script().link(Some(&right), 9_000_000, &Task::default()).unwrap();
    let (link, problems) = Link::parse(&fragment);
    assert_eq!((problems, link.at_us), (Vec::new(), Some(9_000_000)));
    let setup = |plan: crate::Plan| plan.scripted().unwrap().setup;
    assert!(setup(link.plan(link.lesson())) == setup(script().plan().unwrap()));
    assert!(setup(link.right_plan(link.lesson()).unwrap()) == setup(right.plan().unwrap()));
}
