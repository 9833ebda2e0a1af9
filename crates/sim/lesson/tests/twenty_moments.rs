//! Losing records can depend on milliseconds. Some lessons therefore tell how many of 20 crash times lose
//! records. This test plays all 20.

use partitura_engine::base::{MS, Micros, SECOND};
use partitura_harness::{TestSetup, metric};
use partitura_lesson::Scenario;

/// Returns whether acknowledged records are lost if broker 3 is killed at a given time.
fn loses(scenario: &Scenario, acks: &str, crash_us: Micros) -> bool {
    let settings = [("acks", acks), ("rate", "240"), ("network.latency.ms", "20")];
    let mut setup = TestSetup::from(scenario.setup.clone()).settings(&settings);
    let crash = setup.commands.iter_mut().find(|(at_us, _)| *at_us == 6 * SECOND);
    crash.unwrap().0 = crash_us;
    let world = setup.play(20 * SECOND);
    assert_eq!(metric(&world, "live_brokers"), 2);
    metric(&world, "lost") > 0
}

#[test]
fn the_number_of_crash_times_that_lose_records_matches_the_lesson() {
    let scenario = Scenario::built_in("broker-dies").unwrap();
    let losing = |acks| {
        let moments = (0..20).map(|moment| 6 * SECOND + moment * 37 * MS);
        moments.filter(|at| loses(&scenario, acks, *at)).count()
    };
    assert_eq!(losing("all"), 0);
    let text = include_str!("../../../../scenarios/broker-dies.toml");
    let said = format!("acknowledged records were lost {} times", losing("1"));
    assert!(text.contains(&said), "broker-dies.toml does not say: {said}");
}
