//! Client features in a storm: fetching from followers, quotas for one client id, two producers with one transactional
//! id, and leaders that resign late. Drawn from a random stream of its own, so that the rest of the storm does not
//! change.

use super::Storm;
use super::draw::StormRng;
use super::systems::set_for_run;
use super::topics::set;
use partitura_engine::base::{EventId, Micros};
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::Fact;

/// The `client.id` that gets a quota.
const CLIENT_ID: &str = "shared";

/// Randomly adds follower fetching, a client id quota, a shared transactional id and late leader resignation to the
/// storm. Their actions come before `calm_us`.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm clients");
    let mut actions = Vec::new();
    if draw.percent(30) {
        actions.push(followers(setup, &mut draw));
    }
    if draw.percent(15) {
        actions.push(quota(setup, &mut draw));
    }
    if draw.percent(30) {
        actions.push(one_transactional_id(setup));
    }
    if draw.percent(15) {
        busy_brokers_and_other_libraries(setup, &mut draw);
    }
    // Each feature's actions keep their order, at random times from 3 s after the start to 3 s before the faults end.
    for in_order in actions {
        let mut at = 3_000_000;
        for action in in_order {
            at = draw.between(at, calm_us - 3_000_000);
            faults.push((at, parse_action(&action).expect("invariant storm-has-valid-actions")));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Makes leaders resign late, which loses records with `acks=1`. Also gives clients the quirks of non-Java libraries,
/// but keeps the short timeouts of a storm.
fn busy_brokers_and_other_libraries(setup: &mut Setup, draw: &mut StormRng) {
    set_for_run(setup, "broker.resign.delay.ms", &draw.between(20, 300));
    set_for_run(setup, "metadata.after.timeout", &draw.percent(50));
    set_for_run(setup, "truncation.detection", &draw.one_of(&["true", "while-running"]));
}

/// Makes the consumers fetch from followers. Returns an action that changes the `client.rack` of one group later.
fn followers(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    if setup.racks.is_empty() {
        let rack = |broker: u8| char::from(b'a' + broker % 3).to_string();
        setup.racks = (0..setup.brokers).map(rack).collect();
    }
    setup.broker.is_rack_aware = true;
    let groups: Vec<String> = setup.groups.iter().map(|group| group.name().to_owned()).collect();
    for group in &groups {
        set(setup, group, "client.rack", &draw.one_of(&["own", "own", "a"]));
    }
    vec![format!("client.rack:{}", draw.one_of(&["own", "a", ""]))]
}

/// Gives some topics and groups the same `client.id`, and returns the actions that set its quotas. These are as low as
/// the default quotas of a storm.
fn quota(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    let topics = setup.topics.iter().map(|topic| (topic.name.clone(), "client.id"));
    let groups = setup
        .groups
        .iter()
        .map(|group| (group.name().to_owned(), "group.client.id"));
    for (name, setting) in topics.chain(groups).collect::<Vec<_>>() {
        if draw.percent(60) {
            set(setup, &name, setting, &CLIENT_ID);
        }
    }
    let kinds = ["producer_byte_rate", "consumer_byte_rate"];
    let action = |kind| {
        format!(
            "alter-configs:clients/{CLIENT_ID}:{kind}={}",
            draw.one_of(&[20_000, 60_000])
        )
    };
    kinds.map(action).into()
}

/// Returns actions that give the last transactional producer the `transactional.id` of the first, and later one of its
/// own again. Empty if there are not two such producers.
fn one_transactional_id(setup: &Setup) -> Vec<String> {
    let mut topics = setup
        .topic_indexes()
        .filter(|topic| !setup.topics[*topic].producer.transactional_id.is_empty());
    let Some(first_topic) = topics.next() else {
        return Vec::new();
    };
    // Producers are numbered across all topics, and `producers_of` is an exclusive range of those numbers.
    let last_producer = setup.producers_of(topics.next_back().unwrap_or(first_topic)).end - 1;
    if last_producer <= setup.producers_of(first_topic).start {
        return Vec::new();
    }
    let id = &setup.topics[first_topic].producer.transactional_id;
    vec![
        // The producers of a topic number their ids from 1, so `<id>-1` is that of the first.
        format!("transactional-id:p{last_producer}:{id}-1"),
        format!("transactional-id:p{last_producer}:{id}-own"),
    ]
}

/// Returns the latest end of any throttling that began after the event `seen`, while a quota could be in force, or 0.
/// Lifting a quota does not shorten a throttle time, which can be minutes: if a client id loses its own quota before
/// the lower default is lifted, its recent traffic counts against the default.
pub(super) fn throttled_until(world: &World, seen: EventId, storm: &Storm) -> Micros {
    let lifted_us = storm.calm_us + Storm::STARTED_AGAIN_US[2];
    let events = world.trace().since(seen).filter(|event| event.at <= lifted_us);
    let ends = events.filter_map(|event| match event.fact {
        Fact::Throttled { throttle_ms, .. } => Some(event.at + 1_000 * Micros::from(throttle_ms)),
        _ => None,
    });
    ends.max().unwrap_or(0)
}

/// Returns the command that removes the quotas of the shared client id, or `None` if no fault sets one.
pub(super) fn quotas_lifted(faults: &[(Micros, Command)]) -> Option<Command> {
    let resource = format!("clients/{CLIENT_ID}");
    let sets_one = |(_, command): &(Micros, Command)| match command {
        Command::Admin { resource: own, .. } => own.0 == resource,
        _ => false,
    };
    let action = format!("alter-configs:{resource}:producer_byte_rate,consumer_byte_rate");
    faults
        .iter()
        .any(sets_one)
        .then(|| parse_action(&action).expect("invariant storm-has-valid-actions"))
}
