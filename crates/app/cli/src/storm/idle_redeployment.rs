//! `partitura storm --redeploy`: redeploys all clients once a storm is over and they are idle. That must change no
//! count and no cause in the report.

use super::differences::{first_difference, outcome};
use crate::run::outcome::Outcome;
use partitura_engine::base::{Micros, Offset};
use partitura_engine::sim::{Focus, World};
use partitura_invariants::Storm;
use partitura_invariants::storm::{StormOutcome, redeploy_all};
use serde_json::{Value, json};

const INVARIANT: &str = "idle-redeployment-changes-nothing";
/// The time after the end of the faults at which the clients are redeployed. The last redrive is over by then.
const IDLE_AFTER_US: Micros = 45_000_000;
/// The time that the new clients get to start.
const START_US: Micros = 8_000_000;
/// The fields of the report that a redeployment does change.
const MAY_CHANGE: [&str; 3] = ["rebalances", "unowned_us", "unowned_partition"];

/// Checks that redeploying idle clients changes nothing in the report. Plays a storm until it is calm, and then
/// continues it with and without redeploying all clients. A storm that does not become idle passes unchecked.
pub(super) fn play(storm: &Storm) -> StormOutcome {
    let mut world = World::new(&storm.setup());
    world.run_until(storm.calm_us + IDLE_AFTER_US);
    let before = report(&world);
    let mut redeployed = world.clone();
    // The storm counts as idle only if its report stays the same for as long as new clients would need to start.
    world.run_until(world.now() + START_US);
    let is_idle = report(&world) == before && world.topics().flat_map(Focus::groups).all(has_committed_all);
    if !is_idle {
        return outcome(storm, &world, INVARIANT, None);
    }

    let commands = redeploy_all(redeployed.setup());
    commands.iter().for_each(|command| redeployed.command(command));
    redeployed.run_until(world.now());
    // The redeployment counts only if each of its commands had an effect.
    let is_done = !commands.is_empty() && redeployed.actions_without_effect() == world.actions_without_effect();
    let difference = if is_done {
        first_difference(&report(&redeployed), &before, &MAY_CHANGE)
    } else {
        None
    };
    let difference = difference.map(|difference| format!("{difference}, after {commands:?}"));
    let mut outcome = outcome(storm, &redeployed, INVARIANT, difference);
    outcome.coverage.entry(INVARIANT).or_default().applied = is_done.into();
    outcome
}

/// Whether all consumers of the group run, and new ones would have nothing to read.
fn has_committed_all(group: Focus) -> bool {
    let world = group.world();
    let has_committed = |id: &String| {
        let mut owned = world.consumers_of(id).flat_map(|(_, consumer)| consumer.owned());
        let coordinator = world.group_named(id).map(|(_, group)| group);
        // Without a commit, only a consumer that is still at offset 0 has nothing to commit.
        owned.all(|owned| {
            let committed = coordinator.and_then(|group| group.committed(owned.partition));
            committed.unwrap_or(Offset::ZERO) == owned.processed
        })
    };
    // `ids` has the group itself, and the groups that read its retries and dead letters.
    world.fatal_errors().is_empty()
        && group.balance().is_some_and(|balance| balance.waiting == 0)
        && group.group().ids().iter().all(has_committed)
}

fn report(world: &World) -> Value {
    json!(world.topics().map(Outcome::of).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use rayon::prelude::*;

    fn assert_pass(seeds: std::ops::Range<u64>) {
        let outcomes: Vec<StormOutcome> = seeds
            .into_par_iter()
            .map(|seed| play(&Storm::from_seed(seed)))
            .collect();
        assert_eq!(outcomes.iter().find_map(|outcome| outcome.violation.as_ref()), None);
        let is_checked = |outcome: &StormOutcome| outcome.coverage.get(INVARIANT).is_some_and(|own| own.applied > 0);
        assert!(outcomes.iter().any(is_checked));
    }

    #[test]
    fn redeploying_idle_clients_changes_no_result() {
        assert_pass(0..10);
    }

    mod sweep {
        #[test]
        fn redeploying_idle_clients_changes_no_result() {
            super::assert_pass(10..100);
        }
    }
}
