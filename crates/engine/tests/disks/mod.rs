//! What is on the brokers' disks: after deletions, after a power cut, and when brokers come and go.

mod membership;
mod power;

use partitura_engine::base::SECOND;
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Setting, Setup, parse_action, validate};
use partitura_engine::sim::World;

/// Three brokers and one partition that gets 10 records a second, with further settings, and actions at their seconds.
fn setup(settings: &str, actions: &[(u64, &str)]) -> Setup {
    let mut setup = Setup::new(5, "orders");
    let usual = "partitions=1 producers=1 consumers=1 own.keys=a,b,c,d,e,f,g,h rate=10 start.producers.ms=1000 \
        min.insync.replicas=2 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0";
    for (name, value) in usual
        .split(' ')
        .chain(settings.split(' '))
        .filter_map(|one| one.split_once('='))
    {
        Setting::find(name).unwrap().apply(value, &mut setup).unwrap();
    }
    let commands = actions
        .iter()
        .map(|(at, text)| (at * SECOND, parse_action(text).unwrap()));
    setup.commands.extend(commands);
    setup
}

fn play(settings: &str, actions: &[(u64, &str)], until_s: u64) -> World {
    let setup = setup(settings, actions);
    validate(&setup).unwrap();
    let mut world = World::new(&setup);
    world.run_until(until_s * SECOND);
    world
}

fn metric(world: &World, name: &str) -> u64 {
    Metric::named(name).unwrap().read(world.first(), None, None)
}

fn refusal(settings: &str, actions: &[(u64, &str)]) -> String {
    validate(&setup(settings, actions)).unwrap_err().message
}

#[test]
fn a_deleted_topic_keeps_its_space_for_a_minute() {
    let mut world = play(
        "consumers=0 value.bytes=1000 disk.bytes=1000000",
        &[(11, "delete-topic:orders")],
        70,
    );
    assert_eq!(metric(&world, "disk_percent"), 10);
    world.run_until(72 * SECOND);
    assert_eq!(metric(&world, "disk_percent"), 0);
}

#[test]
fn a_broker_removes_deleted_segments_when_it_starts() {
    let settings = "consumers=0 value.bytes=1000 disk.bytes=1000000 retention.ms=1000 log.initial.task.delay.ms=15000";
    let world = play(settings, &[(11, "rate:0"), (16, "crash:b1"), (17, "start:b1")], 18);
    let used = [1, 2].map(|n| world.disk_percent(partitura_engine::base::BrokerId(n)));
    assert_eq!(used, [Some(0), Some(10)]);
}
