//! `partitura storm --both-ways`: plays a storm with and without the engine's shortcuts, and compares the two runs.

use super::differences::{first_difference, outcome};
use crate::run::summary::Topic;
use partitura_engine::base::Micros;
use partitura_engine::node::Shortcut;
use partitura_engine::setup::Setup;
use partitura_engine::sim::{Focus, World};
use partitura_invariants::Storm;
use partitura_invariants::storm::StormOutcome;
use serde_json::{Value, json};

/// How long a storm is played after its faults have ended. This includes a redrive.
const CALM_US: Micros = 16_000_000;
/// The time between two comparisons of the traces. The run with shortcuts continues from a keyframe each time.
const STEP_US: Micros = 3_700_000;

/// Plays a storm with and without the engine's shortcuts, which are optimisations that must not change a run. Reports a
/// difference as a violation of `shortcuts-are-invisible`.
pub(super) fn play(storm: &Storm) -> StormOutcome {
    let setup = storm.setup();
    let mut fast = World::new(&setup);
    let mut plain = World::new(&Setup {
        takes_shortcuts: false,
        ..setup
    });

    // `calm_us` is the time at which the faults end.
    let end_us = storm.calm_us + CALM_US;
    while fast.now() < end_us && fast.trace().digest() == plain.trace().digest() {
        let until_us = end_us.min(fast.now() + STEP_US);
        fast.run_until(until_us);
        plain.run_until(until_us);
        // Read a metric, as the page does. That fills caches, which must not change the final report.
        for group in fast.topics().flat_map(Focus::groups) {
            _ = group.lost_in_retry();
        }
        // Replace the world with its own keyframe, so that a keyframe that lacks some state shows as a difference, too.
        let keyframe = fast.keyframe();
        fast.share_memory_with(&keyframe);
    }

    // Find the first difference: in the traces, else in the logs, else in the reports.
    let difference = in_traces(&fast, &plain)
        .or_else(|| in_logs(&fast, &plain))
        .or_else(|| first_difference(&report(&fast), &report(&plain), &[]));
    let mut outcome = outcome(storm, &fast, "shortcuts-are-invisible", difference);
    // Record which shortcuts this storm has exercised.
    for shortcut in Shortcut::ALL {
        outcome.coverage.entry(shortcut.name()).or_default().applied = fast.has_taken(shortcut).into();
    }
    outcome
}

fn in_traces(fast: &World, plain: &World) -> Option<String> {
    if fast.trace().digest() == plain.trace().digest() {
        return None;
    }
    let mut pairs = fast
        .trace()
        .since(0)
        .filter_map(|own| Some((own, plain.trace().get(own.id)?)));
    let first = pairs.find(|(own, other)| own != other);
    Some(first.map_or_else(
        || "the traces differ".to_owned(),
        |(own, other)| format!("the trace has {own:?}, and without shortcuts {other:?}"),
    ))
}

fn in_logs(fast: &World, plain: &World) -> Option<String> {
    fast.brokers().zip(plain.brokers()).find_map(|(broker, other)| {
        let (partition, _) = broker.replicas().find(|(partition, replica)| {
            other
                .replica(*partition)
                .is_none_or(|other| !replica.log.has_same_contents(&other.log, fast.now()))
        })?;
        let partition = fast.names().partition(partition);
        Some(format!("the logs of {partition} on {} differ", broker.id()))
    })
}

fn report(world: &World) -> Value {
    json!(world.topics().map(Topic::of).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::server::broker::Broker;
    use partitura_engine::server::coordinator::OFFSETS_TOPIC;
    use rayon::prelude::*;

    fn assert_pass(seeds: std::ops::Range<u64>) {
        let seeds = seeds.into_par_iter();
        assert_eq!(
            seeds.find_map_any(|seed| play(&Storm::of_any_length(seed)).violation),
            None
        );
    }

    #[test]
    fn shortcuts_are_invisible_in_storms() {
        assert_pass(0..10);
    }

    #[test]
    fn a_heartbeat_comes_between_records_that_take_no_time() {
        assert_pass(45_200_376..45_200_377);
    }

    #[test]
    fn long_storms_have_their_faults_after_each_shortcut_is_taken() {
        let before_faults = |seed| {
            let storm = Storm::of_any_length(seed);
            let mut world = World::new(&storm.setup());
            world.run_until(storm.faults[0].0 - 1);
            world
        };
        let worlds = [10, 20, 30, 120].map(before_faults);
        for shortcut in Shortcut::ALL {
            assert!(
                worlds.iter().any(|world| world.has_taken(shortcut)),
                "{}",
                shortcut.name()
            );
        }

        let has_many_commits = |world: &World| {
            let mut replicas = world.brokers().flat_map(Broker::replicas);
            replicas.any(|(partition, replica)| {
                world.names().partition(partition).starts_with(OFFSETS_TOPIC) && replica.log.bytes() > 1 << 20
            })
        };
        assert!(worlds.iter().any(has_many_commits));
    }

    mod sweep {
        #[test]
        fn shortcuts_are_invisible_in_storms() {
            super::assert_pass(10..100);
        }
    }
}
