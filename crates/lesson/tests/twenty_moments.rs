//! Losing records can depend on milliseconds. Some lessons therefore tell how many of 20 crash times lose
//! records. This test plays all 20.

use partitura_engine::base::Micros;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::World;
use partitura_lesson::Scenario;

/// Returns whether acknowledged records are lost if broker 3 is killed at a given time.
fn loses(scenario: &Scenario, acks: &str, crash_us: Micros) -> bool {
    let mut setup = scenario.setup.clone();
    for (name, value) in [("acks", acks), ("rate", "240"), ("network.latency.ms", "20")] {
        Setting::named(name).unwrap().apply(value, &mut setup).unwrap();
    }
    let crash = setup.commands.iter_mut().find(|(at_us, _)| *at_us == 6_000_000);
    crash.unwrap().0 = crash_us;
    let mut world = World::new(&setup);
    world.run_until(20_000_000);
    assert_eq!(
        Metric::named("live_brokers").unwrap().read(world.first(), None, None),
        2
    );
    Metric::named("lost").unwrap().read(world.first(), None, None) > 0
}

#[test]
fn the_number_of_crash_times_that_lose_records_matches_the_lesson() {
    let scenario = Scenario::built_in("broker-dies").unwrap();
    let losing = |acks| {
        let moments = (0..20).map(|moment| 6_000_000 + moment * 37_000);
        moments.filter(|at| loses(&scenario, acks, *at)).count()
    };
    assert_eq!(losing("all"), 0);
    let text = include_str!("../../../scenarios/broker-dies.toml");
    let said = format!("acknowledged records were lost {} times", losing("1"));
    assert!(text.contains(&said), "broker-dies.toml does not say: {said}");
}
